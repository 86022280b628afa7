import { describe, expect, it } from 'vitest';
import { element } from '../../../../../src/cli/crm/configure/elements.ts';
import { load } from '../../../../../src/cli/crm/configure/load.ts';
import { ConfigureSession } from '../../../../../src/cli/crm/configure/session.ts';
import { configurationText } from '../../../../../src/cli/crm/configure/show.ts';
import { statements } from '../../../../../src/cli/crm/configure/statements.ts';
import { logicalLines } from '../../../../../src/cli/crm/configure/tokenize.ts';

const empty = element(
  'configuration',
  {},
  ['crm_config', 'nodes', 'resources', 'constraints'].map((name) => element(name, {})),
);

function sessionWith(...lines: readonly string[]): ConfigureSession {
  const session = new ConfigureSession(empty);
  for (const line of [
    'node 1: alpha',
    'node 2: beta',
    ...['a', 'b', 'c'].map((id) => `primitive ${id} Dummy`),
    ...lines,
  ])
    expect(session.run(line).error, line).toBeUndefined();
  return session;
}

const shown = ({ draft }: ConfigureSession, ...without: readonly string[]): string =>
  configurationText(draft)
    .split('\n')
    .filter((line) => !/^(node \d|primitive [abc] Dummy$)/.test(line) && !without.includes(line))
    .join('\n')
    .trim();

describe('a statement', () => {
  it.each([
    'primitive vip IPaddr2 \\\n\tparams ip=192.0.2.10 nic=eth0 \\\n\top monitor interval=10s timeout=20s \\\n\tmeta priority=3',
    'primitive vip6 IPaddr2 \\\n\tparams ip="2001:db8::10"',
    'primitive p ocf:pacemaker:ping \\\n\tparams host_list="192.0.2.1 192.0.2.2"',
    'primitive st stonith:external/sbd',
    'primitive d Dummy \\\n\tdescription="say \\"hello\\"" \\\n\tmeta target-role=Stopped',
    'primitive d Dummy \\\n\top monitor interval=60s \\\n\top_params OCF_CHECK_LEVEL=10',
    'primitive d Dummy \\\n\tmeta 2: rule date spec hours=9-17 weekdays=1-5 priority=1 \\\n\tmeta 1: priority=0',
    'group g a b \\\n\tmeta target-role=Started',
    'clone cl a \\\n\tmeta clone-max=2 interleave=true',
    'location l a 100: alpha',
    'location l a resource-discovery=never -inf: beta',
    'location l /vm-.*/ 100: beta',
    'location l a \\\n\trule -inf: not_defined pingd or pingd lte 0',
    'location l a \\\n\trule 200: defined pingd and pingd number:gte 1000 and #uname ne beta',
    'colocation co inf: a b',
    'colocation co inf: a b c',
    'colocation co 1000: ( a b ) c',
    'colocation co inf: [ a b sequential=true ] c',
    'order o Mandatory: a:start b:start',
    'order o Optional: a ( b c )',
    'order o a b symmetrical=false',
    'order o _rsc_set_ ( a ) b',
    'colocation co inf: _rsc_set_ a b',
    'rsc_ticket t ticketA: a loss-policy=stop',
    'tag day-shift a b',
    'fencing_topology a b',
    'fencing_topology \\\n\talpha: a b \\\n\tbeta: c',
    'fencing_topology \\\n\tattr:rack=1 a',
    'property night: \\\n\trule date spec hours=1-4 \\\n\tmaintenance-mode=true',
    'rsc_defaults rsc-options: \\\n\tresource-stickiness=100',
    'op_defaults op-options: \\\n\ttimeout=60s',
    'role r \\\n\twrite meta:a:target-role \\\n\tread ref:b \\\n\tread cib \\\n\tread node:alpha',
    'acl_target pete \\\n\tr1 \\\n\tr2',
    'alert al "/bin/true" \\\n\tselect attributes { pingd standby } \\\n\tto "ops@example.org" meta timeout=30s',
  ])('is shown as it was written: %s', (statement) => {
    const [line] = logicalLines(statement);
    expect(shown(sessionWith(line!.text))).toBe(statement);
  });

  it.each([
    ['PRIMITIVE d ocf:heartbeat:Dummy PARAMS fake=1', 'primitive d Dummy \\\n\tparams fake=1'],
    [
      'primitive d Dummy fake=1 op start timeout=5s',
      'primitive d Dummy \\\n\tparams fake=1 \\\n\top start timeout=5s interval=0',
    ],
    ['order o 0: a b', 'order o Optional: a b'],
    ['order o inf: a b', 'order o Mandatory: a b'],
    ['location l a INFINITY: alpha', 'location l a inf: alpha'],
    ['location l a mandatory: alpha', 'location l a inf: alpha'],
    ['colocation co advisory: a b', 'colocation co 0: a b'],
    ['order o a (b c)', 'order o a ( b c )'],
    ['colocation co inf: [a b] c', 'colocation co inf: [ a b ] c'],
    ['prim d Dummy', 'primitive d Dummy'],
    ['role r write tag:primitive ref:a attribute:id', 'role r \\\n\twrite ref:a \\\n\twrite attr:id type:primitive'],
    ['fencing_topology attr:rack=1 a b attr:rack=2 c', 'fencing_topology \\\n\tattr:rack=1 a b \\\n\tattr:rack=2 c'],
    ['primitive d Dummy params password=x', 'primitive d Dummy \\\n\tparams password="******"'],
  ])('%s is shown as crmsh shows it', (line, text) => {
    expect(shown(sessionWith(line))).toBe(text);
  });

  // These lines are from other manuals, after a system shell has removed their quotes.
  it.each([
    'primitive ip IPaddr2 meta target-role=Started operations $id=ip-operations op monitor interval=10s timeout=20s params ip=192.0.2.13',
    'primitive nc anything params binfile=/usr/bin/socat cmdline_options="-U TCP-LISTEN:61000,fork /dev/null" op monitor timeout=20s interval=10 depth=0',
    'primitive st stonith:external/sbd params pcmk_delay_max=15 op monitor interval=600 timeout=15',
    'primitive az stonith:fence_azure_arm params msi=true pcmk_host_map="alpha:vm1;beta:vm2" meta failure-timeout=120s op monitor interval=3600 timeout=120',
    'primitive fs Filesystem params device=/dev/drbd0 directory=/srv options="rw,noatime" op monitor interval=20s on-fail=fence op_params OCF_CHECK_LEVEL=20 op start interval=0 timeout=120',
    'ms m a meta master-max=1 master-node-max=1 clone-max=2 clone-node-max=1 notify=true interleave=true',
    'colocation co 4000: a:Started b:Master',
    'order o Optional: a b:stop symmetrical=false',
    'location l a rule 2000: runs_other eq 1',
    'location l /!health-.*/ rule #health-cloud: defined #uname',
    'location l a rule $id=l-rule $role=Master -inf: #uname ne alpha',
    'property $id=cib-bootstrap-options dc-version=1.1.18-3.el6 cluster-infrastructure=heartbeat expected-quorum-votes=2 stonith-enabled=false',
    'property default-resource-stickiness=1000',
    'rsc_defaults $id=rsc-options resource-stickiness=100',
    'op_defaults timeout=600 record-pending=true',
    'node $id=1702537408 gamma attributes standby=off',
  ])('is accepted, shown and accepted again: %s', (line) => {
    const session = sessionWith(line);
    const text = configurationText(session.draft);
    expect(load(session, 'replace', text).faults).toEqual([]);
    expect(configurationText(session.draft)).toBe(text);
  });

  it.each([
    ['order o Sometimes: a b', "syntax in order: Invalid kind: Sometimes near <a> parsing 'order o Sometimes: a b'"],
    ['order o a:jump b', "syntax in order: Invalid action 'jump' for 'a' near <b> parsing 'order o a:jump b'"],
    ['colocation co a b', "syntax in colocation: Expected <score>: near <a> parsing 'colocation co a b'"],
    [
      'colocation co inf: ( a b ]',
      "syntax in colocation: Mismatched closing bracket near <]> parsing 'colocation co inf: ( a b ]'",
    ],
    [
      'colocation co inf: a ( ) b',
      "syntax in colocation: Empty resource set near <)> parsing 'colocation co inf: a ( ) b'",
    ],
    ['order o a ) b', "syntax in order: Unmatched closing bracket near <)> parsing 'order o a ) b'"],
    [
      'order o a b symmetrical=maybe',
      "syntax in order: Unknown attribute near <symmetrical=maybe> parsing 'order o a b symmetrical=maybe'",
    ],
    ['colocation co inf', "syntax in colocation: Expected <score>: near <inf> parsing 'colocation co inf'"],
    ['location l { a b 10: alpha', "syntax in location: Expected } near <10:> parsing 'location l { a b 10: alpha'"],
    [
      'node 3: gamma:strange',
      "syntax in node: Expected uname[:type] near <gamma:strange> parsing 'node 3: gamma:strange'",
    ],
    ['group g', "syntax in group: Expected at least 2 arguments near <group> parsing 'group g'"],
    ['group g nosuch', 'g refers to missing object nosuch'],
    [
      'group g a utilization cpu=1',
      "syntax in group: Unknown arguments: utilization cpu=1 near <utilization> parsing 'group g a utilization cpu=1'",
    ],
    [
      'clone k a utilization cpu=1',
      "syntax in clone: Unknown arguments: utilization cpu=1 near <utilization> parsing 'clone k a utilization cpu=1'",
    ],
    [
      'role r write attr:id ref:a',
      "syntax in role: attribute is only valid in combination with tag/object-type parsing 'role r write attr:id ref:a'",
    ],
    [
      'primitive d ocf:heartbeat::Dummy',
      "syntax in primitive: Unknown resource type parsing 'primitive d ocf:heartbeat::Dummy'",
    ],
    ['node 1: gamma', "Cannot create node with ID '1': Found existing node with same ID."],
    ['monitor a 10s 5s', "syntax in monitor: Unknown arguments: 5s near <5s> parsing 'monitor a 10s 5s'"],
    ['co d Dummy', 'configure.co: No such command'],
    ['primitive a Stateful', "Cannot create primitive with ID 'a': Found existing primitive with same ID."],
    ['group g a b a', "syntax in group: child a listed more than once in group g parsing 'group g a b a'"],
    [
      'primitive d Dummy op interval=10s',
      "syntax in primitive: Expected identifier near <interval=10s> parsing 'primitive d Dummy op interval=10s'",
    ],
    ['primitve d Dummy', 'configure.primitve: No such command; did you mean "primitive"?'],
    ['primitive d Dummy params x="oops', 'No closing quotation'],
    ['rename a b', 'b: id is already in use'],
    ['show nosuch', 'object nosuch does not exist'],
  ])('%s changes nothing, and gives an error', (line, message) => {
    const session = sessionWith();
    const before = session.draft.root;
    expect(session.run(line).error?.message).toBe(message);
    expect(session.draft.root).toBe(before);
  });
});

it.each(statements.flatMap((statement) => statement.examples))('the example in the help is valid: %s', (example) => {
  const session = sessionWith('rsc_template vm Dummy', 'group web c', 'clone ms-drbd b');
  const { error: fault } = session.run(example);
  // Some examples name objects that do not exist here.
  expect(fault?.message ?? '').toMatch(/^$|refers to missing object|Found existing/);
});

describe('a change', () => {
  it('updates references when an object is renamed', () => {
    const session = sessionWith(
      'group g a b',
      'location l g 100: alpha',
      'order o g c',
      'rename g web',
      'rename a first',
    );
    expect(shown(session)).toBe('primitive first Dummy\ngroup web first b\nlocation l web 100: alpha\norder o web c');
  });

  it('keeps the members of a deleted group, and moves its constraints to the only member', () => {
    const session = sessionWith('group g a', 'clone cl g', 'location l g 10: alpha', 'delete g');
    expect(shown(session)).toBe('location l a 10: alpha');
  });

  it('shrinks a set, and turns the last two resources into a pair', () => {
    const session = sessionWith('colocation co inf: a b c', 'order o a ( b c )', 'delete c');
    expect(shown(session)).toBe('colocation co inf: b a\norder o a b');
  });

  it('keeps the ID of a node that is given by name', () => {
    const session = sessionWith('node beta attributes rack=2');
    expect(session.draft.find('2')?.attributes).toEqual({ id: '2', uname: 'beta' });
  });

  it('is all that "show changed" lists, even after the configuration is loaded again', () => {
    const session = sessionWith('group g a b');
    session.committed = session.draft.root;
    expect(load(session, 'replace', `${configurationText(session.draft)}primitive d Dummy\n`).faults).toEqual([]);
    expect(session.run('show changed').output).toBe('primitive d Dummy\n');
  });

  it('moves members of a group', () => {
    const session = sessionWith('group g a b', 'modgroup g add c before a', 'modgroup g remove b');
    expect(shown(session)).toBe('group g c a');
  });

  it('adds monitors and sets values', () => {
    const session = sessionWith('monitor a 30s:20s', 'set a.monitor.timeout 25s');
    expect(shown(session)).toBe('primitive a Dummy \\\n\top monitor interval=30s timeout=25s');
  });
});

describe('a reference', () => {
  const q = ({ draft }: ConfigureSession) => JSON.stringify(draft.find('q'));

  it('may name the resource that owns the set', () => {
    const session = sessionWith('primitive p Dummy meta $id=pm priority=1', 'primitive q Dummy meta $id-ref=p');
    expect(q(session)).toContain('"id-ref":"pm"');
  });

  it('finds a pair by its name, and a rule by the ID that show prints', () => {
    expect(q(sessionWith('primitive p Dummy params $fake=1', 'primitive q Dummy params @fake'))).toContain(
      '"id-ref":"fake"',
    );
    const ruled = sessionWith('location l a rule $id=r 10: #uname eq alpha', 'location l2 b rule $id-ref=r');
    expect(shown(ruled)).toContain('rule $id=r 10: #uname eq alpha');
  });
});

describe('the fencing topology', () => {
  it('can be defined once, and again after it is deleted', () => {
    const session = sessionWith('fencing_topology a');
    expect(session.run('fencing_topology b').error?.message).toContain('Found existing fencing_topology');
    expect(session.run('show fencing_topology').output).toBe('fencing_topology a\n');
    expect(session.run('delete fencing_topology').error).toBeUndefined();
    expect(session.run('fencing_topology b').error).toBeUndefined();
    expect(load(session, 'update', 'fencing_topology c\n').faults).toEqual([]);
    expect(shown(session)).toBe('fencing_topology c');
  });
});

it('shows the objects that match a pattern, and the default of an unset property', () => {
  const session = sessionWith('primitive web-1 Dummy', 'primitive web-2 Dummy');
  expect(session.run('show web-*').output).toBe('primitive web-1 Dummy\nprimitive web-2 Dummy\n');
  expect(session.run('show x*').error?.message).toBe('object x* does not exist');
  expect(session.run('get_property stonith-timeout').output).toBe('60s\n');
  expect(session.run('get_property nosuch').error?.message).toContain('Property not set');
});

it('deletes the primitives that use a deleted template', () => {
  const session = sessionWith('rsc_template t Dummy', 'primitive p @t', 'location l p 10: alpha');
  expect(session.run('delete t').remarks.map(({ text }) => text)).toContain('hanging primitive:p deleted');
  expect(shown(session)).toBe('');
});
