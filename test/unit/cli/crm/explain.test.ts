/** Tests `crm explain` on common placement questions. Each case must name the real cause. */
import { expect, it } from 'vitest';
import { previewCluster } from '../../../../src/admin/preview/preview.ts';
import { ConfigureSession } from '../../../../src/cli/crm/configure/session.ts';
import { emptyConfiguration } from '../../../../src/cli/crm/configure/working-copy.ts';
import { explainPlacement, explanationText } from '../../../../src/cli/crm/preview/explanation.ts';
import type { Cib } from '../../../../src/core/cib/model.ts';
import { writeXml } from '../../../../src/core/cib/xml/write.ts';
import { parseCib } from '../../../../src/core/cib/xml.ts';
import { type Injection, inject } from '../../../../src/core/scheduler/simulation/inject.ts';
import { parseOperationSpec } from '../../../../src/core/scheduler/simulation/operation-spec.ts';

const nowS = 1_700_000_000;
const begun = [
  'node 1: alpha',
  'node 2: beta',
  'property stonith-enabled=false no-quorum-policy=ignore',
  'primitive vip Dummy op monitor interval=10s',
];

const replicated = [
  'primitive db ocf:pacemaker:Stateful',
  'clone db-clone db meta promotable=true notify=true target-role=Promoted',
];

/**
 * @param events - such as `alpha down` or `vip_start_0@alpha=1`. They are applied in order to a cluster with both nodes
 * up.
 */
function why(lines: readonly string[], events: readonly string[], resource = 'vip', node?: string): string {
  const session = new ConfigureSession(emptyConfiguration());
  for (const line of [...begun, ...lines]) expect(session.run(line).error?.message, line).toBeUndefined();
  const attributes = { 'have-quorum': '1', 'execution-date': String(nowS) };
  const parsed = parseCib(writeXml({ name: 'cib', attributes, children: [session.draft.root] }));
  if (!parsed.ok) throw new Error(parsed.problem.code);
  const injections: Injection[] = events.map((event) => {
    const [subject = '', state] = event.split(' ');
    if (subject === 'quorum') return { kind: 'quorum', have: state === 'yes' };
    if (state !== undefined) return { kind: 'node', node: subject, state: state as 'up' };
    const operation = parseOperationSpec(event);
    if (!operation.ok) throw new Error(event);
    return { kind: 'operation', operation: operation.value };
  });
  const ups: Injection[] = ['alpha', 'beta'].map((name) => ({ kind: 'node', node: name, state: 'up' }));
  const cib = inject(parsed.value.cib, [...ups, ...injections], nowS) as { ok: true; value: Cib };
  const preview = previewCluster(cib.value);
  if (!preview.ok) throw new Error(preview.problem.code);
  const found = explainPlacement(preview.value, resource, node);
  expect(found).toBeDefined();
  return explanationText(found!);
}

it.each<[string, Parameters<typeof why>, RegExp]>([
  [
    'It does not come back to its node since I moved it',
    [['location cli-ban-vip-on-alpha vip role=Started -inf: alpha'], ['vip_start_0@beta=0'], 'vip', 'alpha'],
    /Not on alpha: the location constraint cli-ban-vip-on-alpha forbids it/,
  ],
  [
    'One of two nodes is down, and the other one runs nothing',
    [['property no-quorum-policy=stop'], ['beta down', 'quorum no']],
    /stays stopped.*no quorum[\s\S]*no-quorum-policy/,
  ],
  [
    'Nothing is started in my new cluster',
    [['property stonith-enabled=true'], []],
    /fencing is on.*no fence device[\s\S]*Configure a fence device/,
  ],
  [
    'It stays stopped although both nodes are there',
    [['primitive web Dummy meta target-role=Stopped'], [], 'web'],
    /its target-role is Stopped[\s\S]*crm resource start web/,
  ],
  [
    'It is not restarted when it dies',
    [['primitive web Dummy meta is-managed=false'], ['web_monitor_10000@alpha=7'], 'web'],
    /does not act on it.*not managed[\s\S]*"crm resource manage web"/,
  ],
  [
    'It failed three times and went away',
    [
      ['primitive web Dummy op monitor interval=10s meta migration-threshold=1'],
      ['web_start_0@alpha=0', 'web_monitor_10000@alpha=7'],
      'web',
      'alpha',
    ],
    /has failed once on alpha, and 1 is allowed/,
  ],
  [
    'Why is it on the other node',
    [['location prefer vip 100: alpha', 'node 1: alpha attributes standby=on'], []],
    /starts on beta; alpha is in standby/,
  ],
  [
    'Everything is unmanaged',
    [['property maintenance-mode=true'], []],
    /maintenance-mode=true[\s\S]*"crm maintenance off"/,
  ],
  [
    'It waits for something that does not run',
    [['primitive db Dummy meta target-role=Stopped', 'colocation c inf: vip db', 'order o Mandatory: db vip'], []],
    /must be with db \(c\).*target-role is Stopped/,
  ],
  [
    'It does not start anywhere in my opt-in cluster',
    [['property symmetric-cluster=false'], []],
    /opt-in.*no location constraint[\s\S]*Add a location constraint/,
  ],
  [
    'It is gone since the router is',
    [['location net vip rule -inf: not_defined pingd or pingd lte 0'], []],
    /location constraint net forbids it/,
  ],
  [
    'The program is installed on one node only',
    [[], ['vip_start_0@alpha=5'], 'vip', 'alpha'],
    /its agent reports that it cannot run on alpha/,
  ],
  [
    'Why does it not go back to its preferred node',
    [['location prefer vip 100: alpha', 'rsc_defaults resource-stickiness=200'], ['vip_start_0@beta=0']],
    /runs on beta and stays there; resource-stickiness keeps it on beta, which outweighs the location constraint prefer \(its score there is 200, on alpha 100/,
  ],
  [
    'The database of the node that came back after a crash is not promoted',
    [
      [...replicated, 'location fence-by-handler db-clone rule $role=Master -inf: #uname ne beta'],
      ['beta down'],
      'db-clone',
    ],
    /promoted nowhere.*fence-by-handler/,
  ],
  [
    'Both database servers went down, the standby came back alone, and stays a standby',
    [replicated, ['beta down', 'db:0_start_0@alpha=0'], 'db-clone'],
    /promoted nowhere.*promotion score/,
  ],
  [
    'My database runs on both nodes and is promoted on none',
    [[...replicated, 'node 1: alpha attributes master-db=100', 'set db-clone.target-role Slave'], [], 'db-clone'],
    /promoted nowhere.*target-role is /,
  ],
  [
    'It is stuck: it neither stops nor starts, and status says blocked',
    [['primitive web Dummy'], ['web_start_0@alpha=0', 'web_stop_0@alpha=1'], 'web'],
    /could not be stopped|stop/,
  ],
  [
    'The last service of my group does not start, the others run',
    [
      ['primitive fs Dummy', 'primitive app Dummy', 'group g fs app'],
      ['fs_start_0@alpha=0', 'app_start_0@alpha=5', 'app_start_0@beta=5'],
      'app',
    ],
    /cannot run/,
  ],
  [
    'The web server waits for an address that cannot start',
    [['primitive web Dummy', 'group g vip web'], ['vip_start_0@alpha=6', 'vip_start_0@beta=6'], 'web'],
    /must be with vip.*not configured[\s\S]*Not on beta: it has to be with vip \(g\)/,
  ],
  [
    'A node is online and gets nothing, although nobody has put it to standby',
    [['property node-health-strategy=only-green', 'node 1: alpha attributes #health-smart=red'], [], 'vip', 'alpha'],
    /health/,
  ],
  [
    'Two services never run together any more',
    [['primitive web Dummy', 'colocation apart -inf: web vip'], ['beta down'], 'web'],
    /apart/,
  ],
  [
    'After I stopped the file system nothing above it comes back',
    [['primitive fs Dummy meta target-role=Stopped', 'primitive app Dummy', 'group g fs app'], [], 'app'],
    /must be with fs.*target-role is Stopped/,
  ],
  [
    'It may run for a time only, and the time is over',
    [['location night vip rule -inf: date gt 2001-01-01'], []],
    /night/,
  ],
])('%s', (_, question, answer) => {
  expect(why(...question)).toMatch(answer);
});

const pingRule = 'location net vip rule -inf: not_defined pingd or pingd lte 0';
const ping = ['primitive gw ocf:pacemaker:ping params host_list=192.0.2.1', 'clone gw-clone gw'];
const scores = ['node 1: alpha attributes master-db=10', 'node 2: beta attributes master-db=5'];
const dummies = (...ids: string[]): string[] => ids.map((id) => `primitive ${id} Dummy`);

it.each<[string, Parameters<typeof why>, RegExp, RegExp?]>([
  [
    'nothing sets the attribute of a ping rule',
    [[pingRule], []],
    /pingd is not set, and no resource sets it/,
    /ping clone/,
  ],
  [
    'the ping resource sets another attribute',
    [[...ping, 'location net vip rule -inf: not_defined pingdd'], []],
    /pingdd is not set/,
    /gw sets pingd/,
  ],
  [
    'the ping resource is stopped',
    [[pingRule, ping[0]!, 'clone gw-clone gw meta target-role=Stopped'], []],
    /gw, which sets it, does not run there: its target-role is Stopped/,
    /crm resource start gw-clone/,
  ],
  [
    'one node has lost the router',
    [[pingRule, ...ping, 'node 1: alpha attributes pingd=0', 'node 2: beta attributes pingd=1'], []],
    /cannot run on alpha: .*pingd is 0: gw reaches none of its targets/,
    /Repair the network between alpha and 192.0.2.1/,
  ],
  [
    'a chain of colocations and an order ends at a missing program',
    [
      [...dummies('a', 'b', 'c'), 'colocation va inf: vip a', 'colocation ab inf: a b', 'order cb Mandatory: c b'],
      ['c_start_0@alpha=5', 'c_start_0@beta=5'],
    ],
    /needs a .*needs b .*needs c .*not installed/,
    /Check the paths .*programs are installed.*cleanup c"/,
  ],
  [
    'a chain of colocations ends at a stopped group',
    [
      [
        ...dummies('a', 'b', 'c'),
        'group g b c meta target-role=Stopped',
        'colocation va inf: vip a',
        'colocation ag inf: a g',
      ],
      [],
    ],
    /with a \(va\).*with b \(ag\).*target-role is Stopped/,
    /crm resource start g"/,
  ],
  [
    'a later member has failed on the preferred node',
    [[...dummies('web'), 'group g vip web', 'location l g 100: alpha'], ['web_start_0@alpha=5']],
    /starts on beta; it has to stay with web, and web's agent reports that it cannot run on alpha/,
    /cleanup web/,
  ],
  [
    'a dependent prefers a node',
    [[...dummies('web'), 'colocation c inf: web vip', 'location l web 100: beta'], []],
    /starts on beta; the location constraint l of web .*favours beta/,
  ],
  [
    'the primary was moved by hand',
    [[...dummies('fs'), 'colocation c inf: vip fs', 'location cli-prefer-fs fs inf: beta'], []],
    /must be with fs \(c\), which is not on alpha: .*cli-prefer-fs favours beta/,
    /crm resource clear fs/,
  ],
  [
    'it and its primary are banned from different nodes',
    [[...dummies('fs'), 'colocation c inf: vip fs', 'location v vip -inf: alpha', 'location f fs -inf: beta'], []],
    /on alpha the location constraint v forbids it; it must be with fs.*constraint f forbids it/,
  ],
  [
    'a finite negative score leaves no node',
    [['location l vip -5: alpha'], ['beta down']],
    /l gives it a negative score \(-5\); beta is offline/,
    /Start the cluster on beta/,
  ],
  [
    'a health attribute is red',
    [['property node-health-strategy=migrate-on-red', 'node 1: alpha attributes #health-disk=red'], []],
    /#health-disk is red/,
    /Repair/,
  ],
  [
    'it follows the promoted instance',
    [[...replicated, ...scores, 'colocation c inf: vip db-clone:Promoted'], []],
    /not promoted on beta: its promotion score is 5 on beta, and 10 on alpha/,
  ],
  [
    'DRBD forbids the promotion that it waits for',
    [
      [
        ...replicated,
        ...scores,
        'order o Mandatory: db-clone:promote vip:start',
        'location drbd-fence-by-handler-r0 db-clone rule $role=Master -inf: #uname ne beta',
      ],
      ['beta down'],
    ],
    /needs db-clone promoted \(o\).*drbd-fence-by-handler-r0 forbids/,
    /Reconnect DRBD/,
  ],
  [
    'an interrupted "pairbeat add postgresql" bans it',
    [['location pairbeat-add-postgresql-stop-alpha vip -inf: alpha'], ['beta down']],
    /pairbeat-add-postgresql-stop-alpha forbids/,
    /start both hosts.*"pairbeat resume".*--peer-lost/s,
  ],
  [
    'the promotion has to be with a stopped resource',
    [
      [
        ...replicated,
        ...scores,
        'primitive fs Dummy meta target-role=Stopped',
        'colocation c inf: db-clone:Promoted fs',
      ],
      [],
      'db-clone',
    ],
    /promoted nowhere: it must be with fs \(c\).*target-role is Stopped/,
    /crm resource start fs/,
  ],
  [
    'its stop has failed',
    [[], ['vip_start_0@alpha=0', 'vip_stop_0@alpha=1']],
    /stop failed/,
    /crm resource cleanup vip"/,
  ],
  [
    'colocations form a cycle',
    [['primitive a Dummy meta target-role=Stopped', 'colocation x inf: vip a', 'colocation y inf: a vip'], []],
    /target-role is Stopped/,
    /crm resource start a/,
  ],
])('the first line has the root cause if %s', (_, question, cause, cure) => {
  const text = why(...question);
  const [sentence, advice] = text.split('\n');
  expect(sentence).toMatch(cause);
  if (cure !== undefined) expect(advice).toMatch(cure);
  expect(text).not.toMatch(/delete|remove|stonith-enabled=false|=ignore/i);
});

it('shortens a long chain, and keeps its root cause', () => {
  const ids = Array.from({ length: 40 }, (_, index) => `r${index}`);
  const chain = ids.map((id, index) => `colocation c${index} inf: ${ids[index - 1] ?? 'vip'} ${id}`);
  const [sentence = ''] = why([...dummies(...ids), ...chain, 'location l r39 rule -inf: not_defined ready'], []).split(
    '\n',
  );
  expect(sentence).toMatch(/with r0 .*with r39 .*ready is not set/);
  expect(sentence.length).toBeLessThan(400);
});

it('adds up the stickiness of all members of a group, to the score that the sentence names', () => {
  const lines = [...dummies('web'), 'group site vip web', 'location home site 50: alpha'];
  const running = ['vip_start_0@alpha=0', 'web_start_0@alpha=0'];
  const text = why([...lines, 'rsc_defaults resource-stickiness=100'], running, 'web');
  expect(text).toContain('its score there is 250');
  expect(text).toMatch(/alpha: \+50 by the location constraint home, \+200 because it runs there .*, together 250\./);
});
