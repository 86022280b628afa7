import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { parseCib } from '../../../../../src/core/cib/xml.ts';
import { type Simulation, simulate } from '../../../../../src/core/scheduler/simulate.ts';
import type { OperationSpec } from '../../../../../src/core/scheduler/simulation/operation-spec.ts';
import { type Cluster, clone, clusterStateOf, dummy, meta } from '../cluster.ts';

const xml = `<cib have-quorum="1"><configuration>
  <crm_config><cluster_property_set id="p"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
  <nodes><node id="1" uname="one"/></nodes>
  <resources>
    <primitive id="disk" class="ocf" provider="heartbeat" type="Filesystem"/>
    <primitive id="web" class="ocf" provider="heartbeat" type="apache"><operations><op id="m" name="monitor" interval="10s"/></operations></primitive>
  </resources>
  <constraints><rsc_order id="o" first="disk" then="web"/></constraints>
</configuration><status><node_state id="1" uname="one" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>`;

const environment = { nowS: 1_700_000_000, md5: (text: string) => createHash('md5').update(text).digest('hex') };

function simulated(failures: OperationSpec[] = []): Simulation {
  const parsed = parseCib(xml);
  if (!parsed.ok) throw new Error(parsed.problem.code);
  return simulate(parsed.value.cib, environment, failures);
}

test('everything runs afterwards, and the next decision finds nothing to do', () => {
  const { applied, report } = simulated();
  expect(report.revised.resources).toEqual({ disk: { one: 'Started' }, web: { one: 'Started' } });
  expect(applied).toMatchObject({ failed: [], skipped: [] });
  expect(simulate(applied.cib, environment).report.transition).toEqual([]);
});

test('a requested failure ends the transition', () => {
  const { applied, report } = simulated([{ resource: 'disk', task: 'start', intervalMs: 0, node: 'one', rc: 1 }]);
  expect(applied.failed.map(({ key }) => key)).toEqual(['disk_start_0 one']);
  expect(applied.skipped.map(({ key }) => key)).toEqual(['web_start_0 one', 'web_monitor_10000 one']);
  expect(report.revised.resources['web']).toEqual({});
});

const afterwards = (cluster: Cluster): unknown =>
  simulate(clusterStateOf(cluster).cib, environment).report.revised.resources;

test('the last result of a monitor stays valid when it is cancelled', () => {
  const resources = dummy('web', meta('web', { maintenance: 'true' }));
  expect(afterwards({ resources, one: { did: { web: 'monitor/10000=0' } } })).toEqual({ web: { one: 'Started' } });
});

test('an action replaces the record of a numbered instance of an anonymous clone', () => {
  const resources = `<clone id="c">${dummy('web', meta('web', { 'target-role': 'Stopped' }))}</clone>`;
  const did = { 'web:0': 'start=0', 'web:1': 'start=0 stop=0' };
  expect(afterwards({ resources, one: { did } })).toEqual({ web: {} });
});

test('a resource that runs on two nodes is shown with its highest role on both', () => {
  const resources = dummy('web', meta('web', { 'is-managed': 'false' }));
  const both = { one: { did: { web: 'start=0' } }, two: { did: { web: 'promote=0' } } };
  expect(afterwards({ resources, ...both })).toEqual({ web: { one: 'Promoted', two: 'Promoted' } });
});

test('an instance that starts where a probe is still pending is known to run there', () => {
  const resources = clone('c', dummy('web'));
  const clusters = { one: { did: { web: 'monitor=-1' } }, two: { did: { web: 'monitor=7' } } };
  expect(afterwards({ resources, ...clusters })).toEqual({ web: { one: 'Started', two: 'Started' } });
});

test('the stop of one numbered instance leaves the record of another on the same node', () => {
  const did = { 'web:0': 'start=0', 'web:1': 'start=0' };
  expect(afterwards({ resources: clone('c', dummy('web')), nodes: ['one'], one: { did } })).toEqual({
    web: { one: 'Started' },
  });
});
