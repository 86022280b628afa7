/**
 * Builds the CIB of a two-node cluster from a short description, and runs the scheduler on it, for the scheduler's
 * tests.
 */
import { createHash } from 'node:crypto';
import { parseCib } from '../../../../src/core/cib/xml.ts';
import { readClusterState } from '../../../../src/core/scheduler/cluster-state/read-cluster-state.ts';
import type { ClusterState, Placement, Primitive } from '../../../../src/core/scheduler/model.ts';
import { assignResources } from '../../../../src/core/scheduler/placement/assign.ts';
import { actionEntries } from '../../../../src/core/scheduler/report/action-entries.ts';
import type { SimulationReport } from '../../../../src/core/scheduler/report/report.ts';
import { simulate } from '../../../../src/core/scheduler/simulate.ts';
import { buildTransition } from '../../../../src/core/scheduler/transition/build-transition.ts';

export const nowS = 1_700_000_000;
export const md5 = (text: string): string => createHash('md5').update(text).digest('hex');
/** The digest of an operation without parameters. */
export const noParameters = md5(' <parameters/>\n');

export interface Cluster {
  resources: string;
  constraints?: string;
  /** Cluster properties. Fencing is off by default. */
  options?: Record<string, string>;
  defaults?: string;
  /** By node: `{ web: 'start=0 monitor/10000=7' }`, and transient attributes. */
  one?: State;
  two?: State;
  tickets?: string;
  nodes?: readonly ('one' | 'two')[];
  quorum?: boolean;
}

export interface State {
  did?: Record<string, string>;
  attributes?: Record<string, string>;
  /** The attributes of `<node_state>`. By default, the node is a member. */
  is?: string;
}

export function clusterStateOf(cluster: Cluster): ClusterState {
  const parsed = parseCib(xmlOf(cluster));
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problem));
  return readClusterState(parsed.value.cib, { nowS, md5 });
}

export function assignmentsOf(cluster: Cluster): Record<string, string> {
  const facts = clusterStateOf(cluster);
  return assignmentsIn(facts, assignResources(facts));
}

export function assignmentsIn(facts: ClusterState, { assignments }: Placement): Record<string, string> {
  return Object.fromEntries(
    facts.primitives.map((primitive) => {
      const assignment = assignments.get(primitive);
      return [
        primitive.id,
        assignment?.node === undefined ? '-' : `${assignment.node.name}${assignment.role === 2 ? '+' : ''}`,
      ];
    }),
  );
}

/** Returns the transition summary without reasons: `restart a one, start b one blocked`. */
export function actionsOf(cluster: Cluster): string {
  const facts = clusterStateOf(cluster);
  return actionEntries(buildTransition(facts, assignResources(facts)))
    .map(({ action, resource, instance, node, from, to, blocked }) =>
      [action, instance ?? resource ?? node, ...new Set([from, to]), blocked && 'blocked'].filter(Boolean).join(' '),
    )
    .join(', ');
}

export const reportOf = (cluster: Cluster): SimulationReport =>
  simulate(clusterStateOf(cluster).cib, { nowS, md5 }).report;

/** The operations of the transition: `stop a one, start a two`. */
export const transitionOf = (cluster: Cluster): string =>
  reportOf(cluster)
    .transition.flatMap((entry) =>
      'op' in entry ? [entry.op, entry.resource, entry.node].filter(Boolean).join(' ') : [],
    )
    .join(', ');

export function primitiveOf(facts: ClusterState, id: string): Primitive {
  const found = facts.resourceById.get(id);
  if (found?.kind !== 'primitive') throw new Error(`no primitive ${id}`);
  return found;
}

const pairs = (owner: string, values: Record<string, string>): string =>
  Object.entries(values)
    .map(([name, value]) => `<nvpair id="${owner}-${name}" name="${name}" value="${value}"/>`)
    .join('');

function xmlOf({
  resources,
  constraints = '',
  options = {},
  defaults = '',
  one,
  two,
  tickets = '',
  nodes = ['one', 'two'],
  quorum = true,
}: Cluster): string {
  const states = { one, two };
  return `<cib validate-with="pacemaker-3.9" have-quorum="${Number(quorum)}"><configuration>
    <crm_config><cluster_property_set id="cib-bootstrap-options">${pairs('o', { 'stonith-enabled': 'false', ...options })}</cluster_property_set></crm_config>
    <nodes>${nodes.map((name) => `<node id="id-${name}" uname="${name}"/>`).join('')}</nodes>
    <resources>${resources}</resources><constraints>${constraints}</constraints>${defaults}
    </configuration><status>${nodes.map((name) => stateOf(name, states[name] ?? {})).join('')}${tickets}</status></cib>`;
}

const member = 'in_ccm="true" crmd="online" join="member" expected="member"';

function stateOf(name: string, { did = {}, attributes = {}, is = member }: State): string {
  const histories = Object.entries(did).map(
    ([id, operations]) =>
      `<lrm_resource id="${id}" class="ocf" provider="pacemaker" type="Dummy">${operations.split(' ').map(operationOf(id)).join('')}</lrm_resource>`,
  );
  return `<node_state id="id-${name}" uname="${name}" ${is}><transient_attributes id="id-${name}">
    <instance_attributes id="s-${name}">${pairs(`s-${name}`, attributes)}</instance_attributes></transient_attributes>
    <lrm id="id-${name}"><lrm_resources>${histories.join('')}</lrm_resources></lrm></node_state>`;
}

/**
 * Parses a short form of a recorded operation: `start=0`, `monitor/10000=7`, `stop=1@1699999000` (with a time),
 * `start=-1` (pending), `start=0~` (reloadable), `start=1!` (not kept as the last failure), `monitor/17000=7?`
 * (expected). Migrations go from one to two.
 */
const operationOf =
  (resource: string) =>
  (text: string, call: number): string => {
    const [, name, interval = '0', code = '0', at = String(nowS - 10), reloads, unkept, asked] =
      /^([a-z_]+)(?:\/(\d+))?=(-?\d+)(?:@(\d+))?(~)?(!)?(\?)?$/.exec(text) ?? [];
    const pending = code === '-1';
    const moved = name?.startsWith('migrate_') ? 'migrate_source="one" migrate_target="two"' : '';
    const restart = reloads ? `op-force-restart=" fixed " op-restart-digest="${noParameters}"` : '';
    const expected = asked ? Number(code) : name === 'monitor' && interval === '0' ? 7 : 0;
    const kept = pending || unkept || Number(code) === expected ? '' : '_last_failure_0';
    return `<lrm_rsc_op id="${resource}-${call}${kept}" operation="${name}" interval="${interval}" call-id="${pending ? -1 : call + 1}"
    rc-code="${pending ? 193 : code}" op-status="${pending ? -1 : 0}" last-rc-change="${at}" transition-key="1:1:${expected}:x" ${moved} ${restart} op-digest="${noParameters}"/>`;
  };

export const dummy = (id: string, inside = ''): string =>
  `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy">${inside}</primitive>`;
export const meta = (owner: string, values: Record<string, string>): string =>
  `<meta_attributes id="${owner}-meta">${pairs(`${owner}-meta`, values)}</meta_attributes>`;
export const location = (resource: string, node: string, score: string | number): string =>
  `<rsc_location id="l-${resource}-${node}" rsc="${resource}" node="${node}" score="${score}"/>`;
export const order = (first: string, then: string, more = ''): string =>
  `<rsc_order id="o-${first}-${then}" first="${first}" then="${then}" ${more}/>`;
export const clone = (id: string, inside: string, options: Record<string, string> = {}): string =>
  `<clone id="${id}">${meta(id, options)}${inside}</clone>`;
export const colocation = (
  dependent: string,
  primary: string,
  score: string | number = 'INFINITY',
  more = '',
): string =>
  `<rsc_colocation id="c-${dependent}-${primary}" rsc="${dependent}" with-rsc="${primary}" score="${score}" ${more}/>`;
