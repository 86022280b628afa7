/** Tests what a user other than root can change in the CIB and learn from it, and that every commit is logged. */
import { describe, expect, it } from 'vitest';
import type { Problem, Result } from '../../../src/core/base/result.ts';
import { parseCib, printCib } from '../../../src/core/cib/xml.ts';
import { decide } from '../../../src/core/scheduler/simulate.ts';
import { createPlainFiles } from '../../../src/io/files/plain-files.ts';
import type { FromPlanner } from '../../../src/io/planner/messages.ts';
import { CibService, type CibUser } from '../../../src/planner/cib-service.ts';
import { ConfigurationManager } from '../../../src/planner/configuration-manager.ts';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { PlannerProcess } from '../../../src/planner/planner-process.ts';
import type { CibRead } from '../../../src/protocol/cib-messages.ts';
import { doublingRules } from '../../support/limits/documents.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { ask, cibOf, dummy, environment, node, nowS } from './cluster.ts';

const root: CibUser = { name: 'root', isRoot: true };
const alice: CibUser = { name: 'alice', isRoot: false };
const names = { node: 'node1', peer: 'node2' };

const pair = (id: string, name: string, value: string): string =>
  `<nvpair id="${id}" name="${name}" value="${value}"/>`;
const set = (kind: string, id: string, content: string): string =>
  `<${kind}_attributes id="${id}">${content}</${kind}_attributes>`;
const location = (id: string, expression: string): string =>
  `<rsc_location id="${id}" rsc="db"><rule id="${id}-r" score="1"><expression id="${id}-e" ${expression}/></rule></rsc_location>`;

/** A CIB in which root has used secrets, references, a template and a pattern. */
function configuration(secret: string, properties: Record<string, string> = {}): string {
  const parameters = `${pair('db-pass', 'passwd', secret)}${pair('db-url', 'url', `https://me:${secret}@db/`)}<nvpair id-ref="shared" name="state"/>`;
  const resources = `<template id="base" class="ocf" provider="heartbeat" type="Dummy"/>${dummy(
    'db',
    set('instance', 'db-p', parameters) +
      set('meta', 'db-m', pair('db-role', 'target-role', 'Started') + pair('shared', 'path', '/run/db')),
  )}`;
  const constraints = `<rsc_location id="all" rsc-pattern="^d" node="node1" score="1"/>${location('sized', 'attribute="size" operation="eq" value="state" value-source="param"')}`;
  const alerts = `<alerts><alert id="chat" path="/bin/true"><recipient id="to" value="https://chat/${secret}"/></alert></alerts>`;
  const attributes = `${pair('bmc', 'ipmi_password', secret)}<nvpair id-ref="db-pass" name="alias"/>`;
  const dormant = `<rule id="never" score="0"><expression id="never-e" attribute="x" operation="defined"/></rule>${pair('t', 'terminate', 'true')}`;
  return printCib(cibOf(resources, properties, constraints, alerts)).replace(
    'uname="node1"/>',
    `uname="node1">${set('instance', 'n1', attributes)}${set('instance', 'n1-t', dormant)}</node>`,
  );
}

function valueIn<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

async function cluster(text = configuration('s3cret'), attributes: Record<string, string> = {}) {
  const folder = temporaryDirectory();
  const log: Problem[] = [];
  const write = (line: Problem): void => void log.push(line);
  const manager = new ConfigurationManager(createPlainFiles(folder), {
    changed() {},
    problem() {},
    send() {},
    committed: write,
  });
  await manager.open(names);
  const service = new CibService({
    store: manager.store!,
    commit: (candidate) => manager.commit(candidate),
    confirmationLeftMs: () => 0,
    situation: () =>
      Promise.resolve(ask(node('node1', { db: 'running' }, { attributes }), node('node2', { db: 'stopped' }))),
    withStatus: (cib, situation) => new PlanService(cib, environment).withStatus(cib, situation, nowS),
    nodes: ['node1', 'node2'],
    now: () => '2026-01-01T00:00:00Z',
    log: write,
  });
  const read = async (user: CibUser): Promise<CibRead> => valueIn(await service.read(user));
  const commit = (document: string, base: string, user: CibUser, tool = 'crm') =>
    service.answer({ ask: 'commit', text: document, base, tool }, user);
  /** Commits one replacement as alice, and returns `ok` or the code of the refusal. */
  const edit = async (from: string | RegExp, to: string): Promise<string> => {
    const { text: before, base } = await read(alice);
    expect(before).toMatch(from);
    const result = await commit(before.replace(from, to), base, alice);
    return result.ok ? 'ok' : result.problem.code;
  };
  valueIn(await commit(text, '', root));
  return { folder, log, read, commit, edit };
}

const onNode2 = (content: string) => ['uname="node2"/>', `uname="node2">${content}</node>`] as const;
const constraint = (content: string) => ['</constraints>', `${content}</constraints>`] as const;

describe('a permanent attribute that the cluster maintains', () => {
  it.each([
    [pair('s', 'check-db', 'passing'), alice],
    [pair('s', 'fail-count-db#stop_0', 'INFINITY'), alice],
    [pair('s', '#kept-off-db', 'x'), root],
    ['<nvpair id-ref="shared" name="check-db"/>', root],
  ])('cannot be added as %s', async (content, user) => {
    const { read, commit } = await cluster(undefined, { '#checks': '[db]' });
    const { text, base } = await read(user);
    const answer = await commit(text.replace(...onNode2(set('instance', 'n2', content))), base, user);
    expect(answer).toMatchObject({ problem: { code: 'attribute-reserved' } });
  });

  it('can be added by root if it is a fail count, as in release 1.0.0', async () => {
    const { read, commit } = await cluster();
    const { text, base } = await read(root);
    const added = onNode2(set('instance', 'n2', pair('s', 'fail-count-db#start_0', '1')));
    expect(await commit(text.replace(...added), base, root)).toMatchObject({ ok: true });
  });

  it('may stay or be deleted if it is older than the check', async () => {
    const transient: Record<string, string> = {};
    const { edit } = await cluster(undefined, transient);
    expect(await edit(...onNode2(set('instance', 'n2', pair('s', 'check-db', 'mine'))))).toBe('ok');
    transient['#checks'] = '[db]';
    expect(await edit('value="Started"', 'value="Stopped"')).toBe('ok');
    expect(await edit('"mine"', '"passing"')).toBe('attribute-reserved');
    expect(await edit(pair('s', 'check-db', 'mine'), '')).toBe('ok');
  });
});

describe('an operator', () => {
  it.each<readonly [string, string | RegExp, string]>([
    ['stops a resource', 'value="Started"', 'value="Stopped"'],
    ['sets a node attribute', ...onNode2(set('instance', 'n2', pair('s', 'standby', 'on')))],
    ['adds a rule', ...constraint(location('l', 'attribute="#uname" operation="eq" value="node2"'))],
    ['deletes a pattern', /<rsc_location id="all"[^>]*>/, ''],
  ])('%s, and all secrets stay', async (_, from, to) => {
    const { edit, read } = await cluster();
    expect(await edit(from, to)).toBe('ok');
    expect((await read(root)).text.match(/s3cret/g)).toHaveLength(4);
  });

  it.each<readonly [string, string | RegExp, string]>([
    [
      'a pattern, which is refused before the rest is validated',
      ...constraint('<rsc_location id="p" rsc-pattern="^([a-z]+_?)+-ip$" node="node1" score="wrong"/>'),
    ],
    ['references that multiply', ...constraint(doublingRules(40, 'db'))],
    ['terminate by a reference', ...onNode2(set('instance', 'n2', '<nvpair id-ref="t"/>'))],
    ['a reference to a set', ...onNode2('<instance_attributes id-ref="n1-t"/>')],
    ['a reference to a password', ...onNode2(set('instance', 'n2', '<nvpair id-ref="db-pass" name="x"/>'))],
    ['a meta attribute that refers to a password', '<nvpair id="db-role"', '<nvpair id-ref="db-pass" name="x"/>$&'],
    ['the rule that keeps terminate from applying', 'operation="defined"', 'operation="not_defined"'],
    ['an internal node attribute', ...onNode2(set('instance', 'n2', pair('s', '#kind', 'remote')))],
    ['a pair that a parameter refers to', 'value="/run/db"', 'value="/etc/other"'],
    [
      'a rule on a parameter',
      ...constraint(location('l', 'attribute="x" operation="lt" value="passwd" value-source="param"')),
    ],
    ["the parameter in root's rule", 'value="state"', 'value="passwd"'],
    [
      'a rule on a secret attribute',
      ...constraint(location('l', 'attribute="ipmi_password" operation="lt" value="m"')),
    ],
    ['a rule on an alias of a secret', ...constraint(location('l', 'attribute="alias" operation="lt" value="m"'))],
    ['a secret in another set', '<instance_attributes id="n1">', '<instance_attributes id="moved">'],
    [
      'a pair that a parameter refers to, and repeat its old value in the status',
      /(<configuration>.*)value="\/run\/db"(.*<\/configuration>).*<\/status>/s,
      `<status><node_state id="1">${pair('shared', 'path', '/run/db')}</node_state></status>$1value="/etc/other"$2`,
    ],
    ['an alert', '</alerts>', '<alert id="own" path="/bin/sh"/>$&'],
    ['the agent of an alert', 'path="/bin/true"', 'path="/bin/sh"'],
    ['a variable of an alert', '<recipient ', `${set('instance', 'chat-i', pair('e', 'ENV', '/tmp/x'))}$&`],
    ['a meta attribute of an alert', '<recipient ', `${set('meta', 'chat-m', pair('e', 'timestamp-format', 'x'))}$&`],
    ['the name of a secret', 'name="ipmi_password"', 'name="plain"'],
    ['a template', /(<template [^>]*)\/>/, `$1>${set('meta', 'base-m', pair('b', 'priority', '1'))}</template>`],
    ['a constraint on a template', ...constraint('<rsc_location id="l" rsc="base" node="node1" score="1"/>')],
    ['a new pattern', ...constraint('<rsc_location id="l" rsc-pattern="b$" node="node1" score="1"/>')],
    ["root's pattern", 'rsc-pattern="^d"', 'rsc-pattern="^db"'],
    ['admin_epoch', 'admin_epoch="0"', 'admin_epoch="9"'],
  ])('cannot write %s', async (_, from, to) => {
    expect(await (await cluster()).edit(from, to)).toBe('cib-root-needed');
  });

  it.each([
    ['a parameter', /(name="passwd" value=")\*+/, '$1GUESS'],
    ['a URL', /https:\/\/\*+@/, 'https://me:GUESS@'],
    ['a recipient', /(id="to" value=")\*+/, '$1https://chat/GUESS'],
    ['a node attribute', /(name="ipmi_password" value=")\*+/, '$1GUESS'],
  ])('gets the same answer for a right and a wrong guess of the secret in %s', async (_, from, to) => {
    const { edit } = await cluster();
    for (const guess of ['s3cret', 'wrong'])
      expect(await edit(from, to.replace('GUESS', guess))).toBe('cib-root-needed');
  });

  it("cannot test a guess of the document's digest", async () => {
    const { read, commit } = await cluster();
    const { text } = await read(alice);
    expect(await commit(text, (await read(root)).base, alice)).toEqual(await commit(text, '0'.repeat(64), alice));
  });

  it('reads the same text, with its digests, whatever the secrets are', async () => {
    const texts = async (user: CibUser): Promise<string[]> => {
      const clusters = [await cluster(configuration('s3cret')), await cluster(configuration('other'))];
      return Promise.all(clusters.map(async ({ read }) => (await read(user)).text));
    };
    expect(new Set(await texts(alice)).size).toBe(1);
    expect(new Set((await texts(root)).map((text) => /op-digest="\w+"/.exec(text)?.[0])).size).toBe(2);
  });

  it('reads a CIB in which the scheduler finds nothing to restart', async () => {
    const { text } = await (await cluster()).read(alice);
    const { transition } = decide(valueIn(parseCib(text)).cib, environment);
    expect(transition.filter(({ task }) => task === 'stop' || task === 'start')).toEqual([]);
  });
});

describe('with enable-acl=true', () => {
  const text = configuration('s3cret', { 'enable-acl': 'true' });

  it('only root commits', async () => {
    const { edit, read, commit } = await cluster(text);
    expect(await edit('value="Started"', 'value="Stopped"')).toBe('cib-read-only');
    const roots = await read(root);
    valueIn(await commit(roots.text.replace('"enable-acl" value="true"', '"enable-acl" value="no"'), roots.base, root));
    expect(await edit('value="Started"', 'value="Stopped"')).toBe('ok');
  });

  it('the planner tells the daemon that operators are read-only', async () => {
    const sent: FromPlanner[] = [];
    await new PlannerProcess(
      createPlainFiles((await cluster(text)).folder),
      names,
      (message) => void sent.push(message),
    ).open();
    expect(sent[0]).toMatchObject({ configured: { areOperatorsReadOnly: true } });
  });
});

it('logs each commit, taken or refused, with its user and version and nothing of its text', async () => {
  const { log, edit, commit } = await cluster();
  await edit('value="Started"', 'value="Stopped"');
  await edit(/\*{8}/, 'guess');
  await commit('<cib s3cret', '', root, 'crm\nUser: bob');
  const refused = { code: 'configuration-commit-refused' };
  expect(log).toEqual([
    { code: 'configuration-committed', fields: { who: 'root', version: '0.2.0', tool: 'crm' } },
    { code: 'configuration-committed', fields: { who: 'alice', version: '0.4.0', tool: 'crm' } },
    { ...refused, fields: { who: 'alice', version: '0.4.0', tool: 'crm', reason: 'cib-root-needed' } },
    {
      ...refused,
      fields: { who: 'root', version: '0.4.0', tool: 'crm_User_ bob', reason: expect.stringMatching(/^[a-z-]+$/) },
    },
  ]);
});
