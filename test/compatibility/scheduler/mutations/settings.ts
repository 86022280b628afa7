/** Changes that an administrator makes to values: options, meta attributes, operations, nodes and constraints. */
import { childrenNamed, type Element, el, everyElement } from '../xml-tree.ts';
import { type Change, idOf, oneOf, resourcesOf, section, setPair } from './elements.ts';

const yesOrNo = ['true', 'false'];

const options: readonly (readonly [string, readonly string[]])[] = [
  ['no-quorum-policy', ['stop', 'freeze', 'ignore', 'demote', 'suicide']],
  ['stonith-enabled', yesOrNo],
  ['stonith-enabled', yesOrNo],
  ['stonith-action', ['off', 'reboot']],
  ['startup-fencing', yesOrNo],
  ['concurrent-fencing', yesOrNo],
  ['priority-fencing-delay', ['0', '15s']],
  ['have-watchdog', yesOrNo],
  ['symmetric-cluster', yesOrNo],
  ['maintenance-mode', yesOrNo],
  ['stop-all-resources', yesOrNo],
  ['stop-orphan-resources', yesOrNo],
  ['stop-orphan-actions', yesOrNo],
  ['start-failure-is-fatal', yesOrNo],
  ['enable-startup-probes', yesOrNo],
  ['remove-after-stop', yesOrNo],
  ['shutdown-lock', yesOrNo],
  ['shutdown-lock-limit', ['0', '5min']],
  ['placement-strategy', ['default', 'utilization', 'minimal', 'balanced']],
  ['node-health-strategy', ['none', 'migrate-on-red', 'only-green', 'progressive', 'custom']],
  ['node-pending-timeout', ['0', '2h']],
];

const metaOfAll: readonly (readonly [string, readonly string[]])[] = [
  ['target-role', ['Started', 'Stopped', 'Stopped', 'Slave', 'Master']],
  ['is-managed', ['true', 'false', 'false']],
  ['maintenance', yesOrNo],
  ['resource-stickiness', ['0', '1', '100', 'INFINITY', '-1']],
  ['migration-threshold', ['0', '1', '2', '3', 'INFINITY']],
  ['failure-timeout', ['0', '60s', '10min']],
  ['priority', ['0', '1', '10', '-5']],
  ['critical', yesOrNo],
  ['allow-migrate', yesOrNo],
  ['multiple-active', ['stop_start', 'stop_only', 'block', 'stop_unexpected']],
  ['requires', ['nothing', 'quorum', 'fencing', 'unfencing']],
];

const metaOfClones: typeof metaOfAll = [
  ['clone-max', ['0', '1', '2', '3']],
  ['clone-node-max', ['1', '2']],
  ['clone-min', ['1', '2']],
  ['interleave', yesOrNo],
  ['ordered', yesOrNo],
  ['notify', yesOrNo],
  ['globally-unique', yesOrNo],
  ['promotable', yesOrNo],
  ['promoted-max', ['0', '1', '2']],
  ['promoted-node-max', ['1', '2']],
];

const scores = ['INFINITY', '-INFINITY', '100', '-100', '1', '0', '2000'];

export const changeOption: Change = (draw, cib) => {
  const [name, values] = draw.pick(options);
  const value = draw.pick(values);
  setPair(section(cib, 'crm_config'), 'cluster_property_set', name, value);
  return `${name}=${value}`;
};

export const changeMeta: Change = (draw, cib) => {
  const resource = oneOf(draw, resourcesOf(cib))?.resource;
  if (resource === undefined) return undefined;
  const clone = resource.name === 'clone' || resource.name === 'master';
  const [name, values] = draw.pick(clone && draw.chance(0.7) ? metaOfClones : metaOfAll);
  const value = draw.pick(values);
  setPair(resource, 'meta_attributes', name, value);
  // The two Pacemaker versions have different defaults for globally-unique if a node may have several instances.
  if (name === 'clone-node-max') setPair(resource, 'meta_attributes', 'globally-unique', String(value !== '1'));
  return `${idOf(resource)}: ${name}=${value}`;
};

/** Changes a parameter, which the scheduler detects by its digest. */
export const changeParameter: Change = (draw, cib) => {
  const pairs = resourcesOf(cib).flatMap(({ resource }) =>
    childrenNamed(resource, 'instance_attributes').flatMap((set) => childrenNamed(set, 'nvpair')),
  );
  const pair = oneOf(draw, pairs);
  if (pair === undefined) return undefined;
  pair.attributes['value'] = `${pair.attributes['value']}-changed`;
  return `${idOf(pair)} changed`;
};

export const changeOperation: Change = (draw, cib) => {
  const owners = resourcesOf(cib).filter(({ resource }) => resource.name === 'primitive');
  const primitive = oneOf(draw, owners)?.resource;
  if (primitive === undefined) return undefined;
  const known = [...everyElement(primitive)].filter(({ name }) => name === 'op');
  const operation = draw.chance(0.6) ? oneOf(draw, known) : undefined;
  if (operation === undefined) return addOperation(draw, primitive);
  const [name, values] = draw.pick<readonly [string, readonly string[]]>([
    ['on-fail', ['ignore', 'block', 'stop', 'restart', 'standby', 'fence', 'demote']],
    ['on-fail', ['ignore', 'block', 'stop', 'restart', 'standby', 'fence', 'demote']],
    ['enabled', yesOrNo],
    ['interval', ['15s', '0']],
    ['role', ['Master', 'Slave', 'Started', 'Stopped']],
  ]);
  operation.attributes[name] = draw.pick(values);
  return `${idOf(operation)}: ${name}=${operation.attributes[name]}`;
};

const addOperation = (draw: Parameters<Change>[0], primitive: Element): string => {
  const name = draw.pick(['monitor', 'monitor', 'start', 'stop', 'promote', 'demote']);
  const interval = name === 'monitor' ? draw.pick(['10s', '20s', '61s']) : '0';
  const choices = ['ignore', 'block', 'stop', 'restart', 'standby', 'fence', 'demote'];
  const onFail = draw.chance(0.7) ? draw.pick(choices) : undefined;
  const role = name === 'monitor' && draw.chance(0.3) ? draw.pick(['Master', 'Slave', 'Stopped']) : undefined;
  const id = `changed-op-${idOf(primitive)}`;
  let operations = childrenNamed(primitive, 'operations')[0];
  if (operations === undefined) {
    operations = el('operations');
    primitive.children.push(operations);
  }
  operations.children.push(
    el('op', { id: `${id}-${operations.children.length}`, name, interval, 'on-fail': onFail, role }),
  );
  return `${idOf(primitive)}: ${name} every ${interval}, on-fail ${onFail ?? '-'}, role ${role ?? '-'}`;
};

export const changeNode: Change = (draw, cib) => {
  const node = oneOf(draw, childrenNamed(section(cib, 'nodes'), 'node'));
  if (node === undefined) return undefined;
  const [name, values] = draw.pick<readonly [string, readonly string[]]>([
    ['standby', ['on', 'on', 'off']],
    ['maintenance', ['true', 'true', 'false']],
    ['#health-disk', ['red', 'yellow', 'green']],
  ]);
  const value = draw.pick(values);
  setPair(node, 'instance_attributes', name, value);
  return `${idOf(node)}: ${name}=${value}`;
};

/** The score of a constraint or a rule, the kind of an ordering, a role, one of its flags. */
export const changeConstraint: Change = (draw, cib) => {
  const constraint = oneOf(draw, section(cib, 'constraints').children);
  if (constraint === undefined) return undefined;
  const [name, values] = draw.pick(valuesOf[constraint.name] ?? []) ?? [];
  if (name === undefined || values === undefined) return undefined;
  // A constraint with resource sets has these attributes on each set.
  if (/-action$|role$/.test(name) && constraint.children.some((child) => child.name === 'resource_set'))
    return undefined;
  const ruled = [...everyElement(constraint)].find((element) => element.name === 'rule');
  const where = name === 'score' && ruled !== undefined ? ruled : constraint;
  const value = draw.pick(values);
  if (value === '') delete where.attributes[name];
  else where.attributes[name] = value;
  if (name === 'kind') delete where.attributes['score'];
  if (name === 'score') delete where.attributes['score-attribute'];
  return `${idOf(constraint)}: ${name}=${value}`;
};

const roles = ['Master', 'Slave', 'Started', ''];
const steps = ['start', 'stop', 'promote', 'demote', ''];
const valuesOf: Record<string, readonly (readonly [string, readonly string[]])[]> = {
  rsc_location: [
    ['score', scores],
    ['score', scores],
    ['resource-discovery', ['always', 'never', 'exclusive']],
  ],
  rsc_colocation: [
    ['score', scores],
    ['score', scores],
    ['rsc-role', roles],
    ['with-rsc-role', roles],
    ['influence', yesOrNo],
  ],
  rsc_order: [
    ['kind', ['Mandatory', 'Optional', 'Serialize']],
    ['kind', ['Mandatory', 'Optional', 'Serialize']],
    ['symmetrical', yesOrNo],
    ['first-action', steps],
    ['then-action', steps],
  ],
  rsc_ticket: [
    ['loss-policy', ['stop', 'demote', 'fence', 'freeze']],
    ['rsc-role', roles],
  ],
};
