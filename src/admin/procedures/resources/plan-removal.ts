/** Decides what becomes of each resource that `pairbeat remove` takes out of the cluster. */
import { traitsOf } from '../../../core/agent-kit/traits.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Cib, Constraint } from '../../../core/cib/model.ts';
import { hasCibErrors, validateCib } from '../../../core/cib/validate.ts';
import { parseBoolean, parseScore } from '../../../core/cib/values.ts';
import { describe } from '../../../messages/catalogue.ts';
import type { ClusterResource } from '../../../protocol/cluster-model.ts';
import { isChanging } from '../../drill/plan.ts';
import { actionsCausedBy, actionText, previewCluster } from '../../preview/preview.ts';
import { clusterStateOf } from '../../resource-locations.ts';
import { parentsOf, primitivesWithin, resourcesNamed, withoutInstanceNumber } from '../../resources.ts';
import { partsOf, type RemovedData, removalOf } from '../features.ts';
import { databasesIn } from '../postgresql/configured.ts';
import { withoutResources } from './delete.ts';
import { checkManaged, type Situation, stateOf, unitOf } from './situation.ts';

export interface RemovedUnit {
  readonly kind: 'unit';
  readonly id: string;
  readonly unit: string;
  readonly node: string;
  readonly isRunning: boolean;
  readonly isCloned: boolean;
  /** A clone that runs on one node only must not start on a host before the other has stopped it. */
  readonly isOnBoth: boolean;
  /** Nothing shows where the unit ran last, so `node` is the host of the command. */
  readonly isNodeAssumed: boolean;
  /** The removed volumes that it needs. It stays with them, and restarts when systemd has mounted them. */
  readonly volumes?: readonly string[];
}

export type Removed =
  | RemovedData
  | RemovedUnit
  | { readonly kind: 'address'; readonly id: string; readonly ip: string }
  | { readonly kind: 'other'; readonly id: string; readonly storage?: string };

export interface Removal {
  readonly resources: readonly Removed[];
  /** The resources that stay in the cluster, and that depend on one of the removed services. */
  readonly dependents: readonly string[];
  /** The resources that stay, and that follow one of the removed addresses. */
  readonly addressUsers: readonly string[];
  /** What the scheduler would do to the resources that stay. */
  readonly effects: readonly string[];
}

const isMountUnit = ({ agent }: ClusterResource): boolean => traitsOf(agent).mounts === 'unit';
const isStorage = ({ agent }: ClusterResource): boolean => traitsOf(agent).storage !== undefined;

function neededBy(constraint: Constraint, isOwn: (id: string | undefined) => boolean): string[] {
  const inSets = constraint.sets.flatMap(({ members }) => members);
  if (constraint.kind === 'order')
    return isOwn(constraint.then) ? [constraint.first ?? ''] : inSets.slice(0, Math.max(0, inSets.findIndex(isOwn)));
  const isTogether = constraint.kind === 'colocation' && (parseScore(constraint.score) ?? 0) > 0;
  if (!isTogether) return [];
  if (isOwn(constraint.dependent)) return [constraint.primary ?? ''];
  // A member follows the earlier ones of a sequential set, and all later sets.
  const [own, ...later] = constraint.sets.filter((_, at, sets) =>
    sets.slice(0, at + 1).some(({ members }) => members.some(isOwn)),
  );
  const earlier = parseBoolean(own?.sequential) === false ? [] : own?.members.slice(0, own.members.findIndex(isOwn));
  return [...(earlier ?? []), ...later.flatMap(({ members }) => members)];
}

/** Returns the primitives that a primitive follows, through groups, orders and colocations. */
export function prerequisitesOf(cib: Cib, root: string): string[] {
  const primitivesOf = (name: string): string[] => {
    const named = resourcesNamed(cib, name);
    return named.ok ? named.value.flatMap(primitivesWithin).map(({ id }) => id) : [];
  };
  const found = new Set([root]);
  for (const id of found) {
    const [parent] = parentsOf(cib, id);
    const members = parent === undefined ? [id] : primitivesOf(parent.id);
    const isOwn = (name = ''): boolean => primitivesOf(name).includes(id);
    const named = cib.configuration.constraints.flatMap((constraint) => neededBy(constraint, isOwn));
    for (const other of [...members.slice(0, members.indexOf(id)), ...named.flatMap(primitivesOf)]) found.add(other);
  }
  return [...found].slice(1);
}

export const isData = (removed: Removed): removed is RemovedData =>
  partsOf('remove').some(({ kind }) => kind === removed.kind);

function fateOf(situation: Situation, resource: ClusterResource, ids: readonly string[]): Result<Removed> {
  const { cib, cluster } = situation;
  const id = withoutInstanceNumber(resource.id);
  for (const part of partsOf('remove')) {
    const found = part.find(cib, id);
    if (found === undefined) continue;
    const keeper = part.keeperOf(id, resource);
    return keeper.ok ? success({ ...found, node: keeper.value } as RemovedData) : keeper;
  }
  const [node] = resource.servingOn;
  if (resource.address !== undefined) return success({ kind: 'address', id, ip: resource.address });
  const unit = unitOf(resource);
  if (unit === undefined) return success({ kind: 'other', id });
  const twin = cluster.resources.find(
    (other) => unitOf(other) === unit && !ids.includes(withoutInstanceNumber(other.id)),
  );
  // systemd and the cluster would each run the unit, perhaps on different hosts.
  if (twin !== undefined) return failure('remove-still-referenced', { reason: `${twin.id} also runs ${unit}.` });
  const needed = prerequisitesOf(cib, id).flatMap((other) => stateOf(cluster, other) ?? []);
  const active = node ?? resource.data?.node ?? needed.flatMap(({ servingOn }) => servingOn)[0];
  const isKeptVolume = ({ agent, servingOn }: ClusterResource): boolean =>
    traitsOf(agent).feature === 'volume' && servingOn[0] === active && resource.clone === undefined;
  // A mount unit or volume that is removed too stays mounted.
  const storage = needed.filter(
    (other) => isStorage(other) && !((isMountUnit(other) || isKeptVolume(other)) && ids.includes(other.id)),
  );
  if (storage.length > 0) return success({ kind: 'other', id, storage: storage.map((other) => other.id).join(', ') });
  if (isChanging(resource)) return failure('remove-changing', { id });
  const volumes = needed.filter(isKeptVolume).map((other) => other.id);
  return success({
    kind: 'unit',
    id,
    unit,
    node: active ?? cluster.nodes[0]!.name,
    isRunning: node !== undefined,
    isCloned: resource.clone !== undefined,
    isOnBoth: resource.clone !== undefined && resource.servingOn.length > 1,
    isNodeAssumed: active === undefined,
    ...(volumes.length > 0 && { volumes }),
  });
}

function effectsOf(cib: Cib, ids: readonly string[]): Result<string[]> {
  const [before, after] = [previewCluster(cib), previewCluster(withoutResources(cib, ids))];
  if (!before.ok) return before;
  if (!after.ok) return after;
  const actions = actionsCausedBy(before.value, after.value);
  return success(actions.filter(({ resource = '' }) => !ids.includes(withoutInstanceNumber(resource))).map(actionText));
}

/** `named` are primitives. The address that `add postgresql` has created goes with its database, unless it has dependents. */
export function planRemoval(situation: Situation, named: readonly string[]): Result<Removal> {
  const { cib, cluster } = situation;
  const all = [...new Set(cluster.resources.map(({ id }) => withoutInstanceNumber(id)))];
  const dependentsOf = (needed: readonly string[], gone: readonly string[]): string[] =>
    all.filter((id) => !gone.includes(id) && prerequisitesOf(cib, id).some((other) => needed.includes(other)));
  const isDatabaseAddress = (id: string): boolean =>
    databasesIn(cib).some(({ primitive }) => named.includes(primitive.id) && id === `${primitive.id}-address`) &&
    dependentsOf([id], named).length === 0;
  const ids = all.filter((id) => named.includes(id) || isDatabaseAddress(id));
  const managed = checkManaged(situation, ids);
  if (!managed.ok) return managed;
  if (ids.length > 0 && clusterStateOf(cib)?.options.stopRemovedResources === false)
    return failure('remove-orphans-kept');
  const resources: Removed[] = [];
  for (const id of ids) {
    const resource = stateOf(cluster, id)!;
    const [user] = isStorage(resource) ? dependentsOf([id], ids) : [];
    if (user !== undefined) return failure('remove-storage-in-use', { id, user });
    const fate = fateOf(situation, resource, ids);
    if (!fate.ok) return fate;
    resources.push(fate.value);
  }
  const findings = validateCib(withoutResources(cib, ids), undefined, false);
  if (hasCibErrors(findings)) return failure('remove-still-referenced', { reason: describe(findings[0]!).what });
  const effects = effectsOf(cib, ids);
  if (!effects.ok) return effects;
  const usersOf = (...kinds: Removed['kind'][]): string[] =>
    dependentsOf(
      resources.filter(({ kind }) => kinds.includes(kind)).map(({ id }) => id),
      ids,
    );
  return success({
    resources,
    dependents: usersOf('database', 'unit'),
    addressUsers: usersOf('address'),
    effects: effects.value,
  });
}

function fateText(removed: Removed): string {
  const { id } = removed;
  if (removed.kind === 'address') return `The address ${removed.ip} (${id}) is removed, so its clients get no answer.`;
  if (isData(removed)) return removalOf(removed).describe(removed);
  if (removed.kind === 'other')
    return `${id} is stopped${removed.storage === undefined ? '' : `, and is not enabled at boot, because it needs the storage ${removed.storage}`}.`;
  const running = removed.isCloned || removed.volumes ? 'It restarts there once' : 'It keeps running there';
  const assumed = removed.isNodeAssumed
    ? ' If its current data is on the other host, run this command there instead.'
    : '';
  return `${removed.unit} goes back to systemd on ${removed.node}. ${removed.isRunning ? running : 'It is not running, and is not started now'}.${assumed}`;
}

const listLine = (text: string, items: readonly string[]): string[] =>
  items.length === 0 ? [] : [`${text}: ${items.join(', ')}.`];

export const removalLines = ({ resources, dependents, addressUsers, effects }: Removal): string[] => [
  ...resources.map(fateText),
  ...listLine('These stay in the cluster, and can move to a host that lacks what is removed', dependents),
  ...listLine(
    'These no longer follow the address, get no requests through it, and fail at their next start if they bind to it',
    addressUsers,
  ),
  ...listLine('Warning: The removal also affects other resources', effects),
  'No data is deleted.',
];
