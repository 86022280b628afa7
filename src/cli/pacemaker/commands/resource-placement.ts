/** `crm_resource -M -B -U`: constraints by which an administrator moves a resource, and how they go again. */

import { commitTree, ensureSection, type MutableElement } from '../../../admin/cib-session.ts';
import { type ClusterView, findResource } from '../../../admin/cluster-view.ts';
import { type NodeView, primitivesIn } from '../../../admin/status-view.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../../common/pacemaker/command.ts';

export async function moveResource(call: Call, cluster: ClusterView, resource: string): Promise<number> {
  const target = nodeAsked(call, cluster);
  if (typeof target === 'number') return target;
  const active = nodesOf(cluster, resource, call.options.has('promoted'));
  if (target === undefined) return banResource(call, cluster, resource);
  if (active.length > 0 && active.every(({ name }) => name === target.name)) return call.fail(exitCodes.exists);
  removeConstraints(cluster, resource, target.name);
  const until = endOfLifetime(call);
  const where = { rsc: resource, role: roleOf(call) };
  const id = `cli-prefer-${resource}`;
  addConstraint(cluster, id, where, target.name, 'INFINITY', until, {
    rule: `cli-prefer-rule-${resource}`,
    expression: `cli-prefer-expr-${resource}`,
    end: `cli-prefer-lifetime-end-${resource}`,
  });
  const [here] = active;
  if (call.options.has('force') && here !== undefined) addBan(call, cluster, resource, here.name, until);
  return commit(call, cluster);
}

export function banResource(call: Call, cluster: ClusterView, resource: string): Promise<number> {
  const target = nodeAsked(call, cluster);
  if (typeof target === 'number') return Promise.resolve(target);
  const active = nodesOf(cluster, resource, call.options.has('promoted'));
  const promoted = nodesOf(cluster, resource, true);
  const one = target ?? (active.length === 1 ? active[0] : promoted.length === 1 ? promoted[0] : undefined);
  if (one === undefined) {
    call.printError(`${call.name}: Resource '${resource}' not moved: active in ${active.length} locations.`);
    call.printError(`To prevent '${resource}' from running on a specific location, specify a node.`);
    return Promise.resolve(exitCodes.usage);
  }
  addBan(call, cluster, resource, one.name, endOfLifetime(call));
  return commit(call, cluster);
}

export async function clearResource(call: Call, cluster: ClusterView, resource: string): Promise<number> {
  const target = nodeAsked(call, cluster);
  if (typeof target === 'number') return target;
  const removed = removeConstraints(cluster, resource, target?.name);
  if (removed.length === 0) return exitCodes.ok;
  const code = await commit(call, cluster);
  if (code === exitCodes.ok && !call.options.has('quiet'))
    for (const id of removed) call.print(`Removing constraint: ${id}`);
  return code;
}

async function commit(call: Call, { tree }: ClusterView): Promise<number> {
  const committed = await commitTree(tree, call);
  return committed.ok ? exitCodes.ok : call.failWithProblem(committed.problem);
}

function nodeAsked(call: Call, { view }: ClusterView): NodeView | undefined | number {
  const name = call.options.get('node');
  if (name === undefined) return undefined;
  const node = view.nodes.find((each) => each.name === name);
  if (node !== undefined) return node;
  call.printError(`${call.name}: Node '${name}' not found`);
  call.printError('Error performing operation: No such object');
  return exitCodes['no-such-object'];
}

function nodesOf({ view }: ClusterView, id: string, isPromoted: boolean): NodeView[] {
  const found = findResource(view.resources, id)?.found;
  const running = found === undefined ? [] : primitivesIn(found).filter((each) => each.active);
  return [...new Set(running.filter((each) => !isPromoted || each.isPromoted).flatMap(({ nodes }) => nodes))];
}

const roleOf = ({ options }: Call): string => (options.has('promoted') ? 'Promoted' : 'Started');

/** ISO 8601: how long it is to hold. */
function endOfLifetime(call: Call): string | undefined {
  const lifetime = call.options.get('lifetime');
  if (lifetime === undefined) return undefined;
  const match = /^P(?:(\d+)W)?(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:(\d+)S)?)?$/.exec(lifetime);
  const [weeks = 0, days = 0, hours = 0, minutes = 0, seconds = 0] = (match ?? []).slice(1).map((n) => Number(n ?? 0));
  const lengthMs = ((((weeks * 7 + days) * 24 + hours) * 60 + minutes) * 60 + seconds) * 1000;
  const end = new Date(Date.now() + lengthMs).toISOString().slice(0, 19).replace('T', ' ');
  call.print(`Migration will take effect until: ${end}Z`);
  return `${end}Z`;
}

function addBan(call: Call, cluster: ClusterView, resource: string, node: string, until: string | undefined): void {
  const id = `cli-ban-${resource}-on-${node}`;
  removeConstraints(cluster, resource, node);
  addConstraint(cluster, id, { rsc: resource, role: roleOf(call) }, node, '-INFINITY', until, {
    rule: `${id}-rule`,
    expression: `${id}-expr`,
    end: `${id}-lifetime`,
  });
  if (call.options.has('quiet')) return;
  const what = call.options.has('promoted') ? 'being promoted' : 'running';
  call.print(
    [
      `WARNING: Creating rsc_location constraint '${id}' with a score of -INFINITY for resource ${resource} on ${node}.`,
      `\tThis will prevent ${resource} from ${what} on ${node} until the constraint is removed using the clear option or by editing the CIB with an appropriate tool`,
      `\tThis will be the case even if ${node} is the last node in the cluster`,
    ].join('\n'),
  );
}

interface RuleIds {
  readonly rule: string;
  readonly expression: string;
  readonly end: string;
}

function addConstraint(
  { tree }: ClusterView,
  id: string,
  where: Record<string, string>,
  node: string,
  score: string,
  until: string | undefined,
  ids: RuleIds,
): void {
  const constraints = ensureSection(tree.root, 'constraints').children;
  const leaf = (name: string, attributes: Record<string, string>): MutableElement => ({
    name,
    attributes,
    children: [],
  });
  if (until === undefined) {
    constraints.push(leaf('rsc_location', { id, ...where, node, score }));
    return;
  }
  const isThere = { attribute: '#uname', operation: 'eq', value: node, type: 'string' };
  const expressions = [
    leaf('expression', { id: ids.expression, ...isThere }),
    leaf('date_expression', { id: ids.end, operation: 'lt', end: until }),
  ];
  const rule = { name: 'rule', attributes: { id: ids.rule, score, 'boolean-op': 'and' }, children: expressions };
  constraints.push({ name: 'rsc_location', attributes: { id, ...where }, children: [rule] });
}

/** Those that these commands have made, of one node or of all. */
function removeConstraints({ tree }: ClusterView, resource: string, node: string | undefined): string[] {
  const constraints = ensureSection(tree.root, 'constraints');
  const isMeant = ({ attributes, children }: MutableElement): boolean => {
    const { id = '', node: to = children[0]?.children[0]?.attributes['value'] } = attributes;
    const isOurs =
      id === `cli-prefer-${resource}` || id === `cli-standby-${resource}` || id === `cli-ban-${resource}-on-${to}`;
    return isOurs && (node === undefined || to === node);
  };
  const gone = constraints.children.filter(isMeant);
  constraints.children = constraints.children.filter((each) => !gone.includes(each));
  return gone.map(({ attributes }) => attributes['id'] ?? '');
}
