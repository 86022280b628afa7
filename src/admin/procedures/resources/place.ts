/** Chooses what a new resource runs with, and edits the CIB for that. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { idsOf, replaceById } from '../../../core/cib/edit.ts';
import { completeIds, newId } from '../../../core/cib/ids.ts';
import type { Cib, Constraint, Group, Primitive, ResourceDefinition } from '../../../core/cib/model.ts';
import { parseBoolean } from '../../../core/cib/values.ts';
import { toNvSets } from '../../../core/migration/attribute-sets.ts';
import { volumesIn } from '../../../core/volume/configured.ts';
import { actionsCausedBy, actionText, previewCluster } from '../../preview/preview.ts';
import { activeNodesOf } from '../../resource-locations.ts';
import { findDefinition, outermostParentOf, primitivesWithin } from '../../resources.ts';
import { failureSettings } from '../../setup-files.ts';
import { followsPrimary, valueIn } from '../postgresql/configured.ts';
import { withoutResources } from './delete.ts';
import { checkManaged, findNamed, namesIn, type Situation, stateOf } from './situation.ts';

/** `name` is the group, clone or single resource, and `anchor` the primitive whose node the new resource gets. */
export type Place = { readonly name: string; readonly anchor: string } & (
  | { readonly kind: 'group'; readonly side: 'before' | 'after' }
  | { readonly kind: 'database'; readonly addresses: readonly string[] }
  | { readonly kind: 'resource' }
  /** It is outside the group, and follows only the group's address. */
  | { readonly kind: 'beside' }
);

export interface Addition {
  readonly primitive: Primitive;
  readonly place: Place;
}

export interface PlaceRequest {
  readonly with?: string | undefined;
  readonly before?: string | undefined;
  readonly isBeside?: boolean | undefined;
}

const isAddress = ({ cluster }: Situation, { id }: { readonly id: string }): boolean =>
  stateOf(cluster, id)?.address !== undefined;

function findTarget(situation: Situation, name: string | undefined): Result<ResourceDefinition> {
  const { cib, cluster } = situation;
  if (name !== undefined) {
    const found = findNamed(situation, name);
    return found === undefined || !primitivesWithin(found).some(({ id }) => stateOf(cluster, id))
      ? failure('resource-unknown', { kind: 'resource', name, names: namesIn(cluster) })
      : success(outermostParentOf(cib, found.id) ?? found);
  }
  const all = cib.configuration.resources.filter(
    (one) => one.kind !== 'clone' && primitivesWithin(one).some((member) => isAddress(situation, member)),
  );
  const groups = all.filter(({ kind }) => kind === 'group');
  const candidates = groups.length > 0 ? groups : all;
  if (candidates.length === 1) return success(candidates[0]!);
  const names = candidates.map(({ id }) => id).join(', ');
  return failure('service-needs-with', { count: candidates.length, names: names || namesIn(cluster) });
}

function placeInGroup(situation: Situation, { id: name, members }: Group, isForAddress: boolean): Place {
  if (!isForAddress) return { kind: 'group', name, side: 'after', anchor: members.at(-1)!.id };
  // A service that binds to an address needs that address first.
  const first = members.findIndex((member) => isAddress(situation, member));
  if (first < 0) return { kind: 'group', name, side: 'before', anchor: members[0]!.id };
  const next = members.findIndex((member, at) => at > first && !isAddress(situation, member));
  return { kind: 'group', name, side: 'after', anchor: members.at(next < 0 ? -1 : next - 1)!.id };
}

function placeWith(situation: Situation, request: PlaceRequest, isForAddress: boolean): Result<Place> {
  const { cib, cluster } = situation;
  const target = findTarget(situation, request.with ?? request.before);
  if (!target.ok) return target;
  const { value: found } = target;
  const { id: name } = found;
  if (request.before !== undefined) {
    const anchor = findNamed(situation, request.before)?.id ?? '';
    return found.kind === 'group' && found.members.some(({ id }) => id === anchor)
      ? success({ kind: 'group', name, side: 'before', anchor })
      : failure('usage', { reason: `--before takes a member of a group, but ${request.before} is none of ${name}.` });
  }
  if (request.isBeside) {
    const anchor = found.kind === 'group' ? placeInGroup(situation, found, true).anchor : name;
    return found.kind !== 'clone' && isAddress(situation, { id: anchor })
      ? success({ kind: found.kind === 'group' ? 'beside' : 'resource', name, anchor })
      : failure('usage', { reason: `--beside needs a group with an address, but ${name} is none.` });
  }
  if (found.kind === 'group') return success(placeInGroup(situation, found, isForAddress));
  if (found.kind !== 'clone') return success({ kind: 'resource', name, anchor: name });
  const anchor = primitivesWithin(found)[0]!.id;
  if (stateOf(cluster, anchor)?.promotable !== true) return failure('service-with-clone', { name });
  const addresses = cluster.resources
    .filter((one) => !isForAddress && one.address !== undefined && followsPrimary(cib, one.id, { clone: found }))
    .map(({ id }) => id);
  return success({ kind: 'database', name, anchor, addresses });
}

export function findPlace(situation: Situation, request: PlaceRequest, isForAddress: boolean): Result<Place> {
  const place = placeWith(situation, request, isForAddress);
  if (!place.ok) return place;
  const { anchor } = place.value;
  const managed = checkManaged(situation, [anchor]);
  if (!managed.ok) return managed;
  const isRunning = stateOf(situation.cluster, anchor)?.servingOn.length === 1;
  return isRunning ? place : failure('service-anchor-stopped', { name: anchor });
}

/** `pairbeat remove` takes these words for something else. */
export const reservedIds: readonly string[] = ['alert', 'web', 'files', 'fencing'];

export const takenIds = (cib: Cib): Set<string> =>
  new Set([...idsOf(cib), ...cib.configuration.nodes.map(({ uname }) => uname), ...reservedIds]);

/** A pair that `init` has not set up may lack these defaults, and would then never give up on a node. */
export function withFailureSettings(primitive: Primitive, { configuration }: Cib): Primitive {
  const missing = Object.entries(failureSettings).filter(([name]) => !valueIn(configuration.resourceDefaults, name));
  return { ...primitive, meta: toNvSets(Object.fromEntries(missing)) };
}

/** Without influence, the failures of the new resource move nothing else. */
function withConstraints(cib: Cib, { primitive, place }: Addition, hasInfluence: boolean): Cib {
  const { id } = primitive;
  const { resources, constraints, properties, nodes } = cib.configuration;
  const taken = idsOf(cib);
  const common = (name: string): { id: string; sets: [] } => ({ id: newId(taken, `${id}-${name}`), sets: [] });
  const isDatabase = place.kind === 'database';
  const primary = isDatabase ? place.name : place.anchor;
  // An address outlasts a demotion, so that the clients see their connections close. A volume's users must stop before it.
  const mayOutlast = primitive.class === 'ocf' && isDatabase && !volumesIn(cib).some(({ id }) => id === place.anchor);
  const after = (first: string, firstAction: string): Constraint => ({
    kind: 'order',
    ...common(`after-${first}`),
    orderKind: 'Mandatory',
    first,
    firstAction,
    then: id,
    thenAction: 'start',
    ...(mayOutlast && { symmetrical: 'false' }),
  });
  const isOptIn = parseBoolean(valueIn(properties, 'symmetric-cluster')) === false;
  const beside = (other: string): Constraint => ({
    kind: 'colocation',
    ...common(`with-${other}`),
    score: 'INFINITY',
    dependent: id,
    primary: other,
    ...(isDatabase && other === primary && { primaryRole: 'Promoted' }),
    ...(!hasInfluence && { influence: 'false' }),
  });
  const added: Constraint[] = [
    beside(primary),
    after(primary, isDatabase ? 'promote' : 'start'),
    // A request goes only to an address that a colocation keeps with the unit.
    ...(isDatabase ? place.addresses.flatMap((address) => [beside(address), after(address, 'start')]) : []),
    ...(isOptIn ? nodes : []).map(
      ({ uname: node }): Constraint => ({
        kind: 'location',
        ...common(node),
        resource: id,
        node,
        score: '0',
        rules: [],
      }),
    ),
  ];
  const changes = { resources: [...resources, primitive], constraints: [...constraints, ...added] };
  return completeIds({ ...cib, configuration: { ...cib.configuration, ...changes } });
}

/** The first form of a new resource. It starts beside its anchor, and nothing depends on it. */
export const withFollower = (cib: Cib, addition: Addition): Cib => withConstraints(cib, addition, false);

/** The final form. The resource runs already, so no later member of a group has to restart for it. */
export function withMember(cib: Cib, addition: Addition): Result<Cib> {
  const { primitive, place } = addition;
  const rest = withoutResources(cib, [primitive.id]);
  if (place.kind !== 'group') return success(withConstraints(rest, addition, true));
  const group = findDefinition(rest, place.name);
  const at = group?.kind === 'group' ? group.members.findIndex(({ id }) => id === place.anchor) : -1;
  if (group?.kind !== 'group' || at < 0) return failure('service-anchor-stopped', { name: place.anchor });
  const members = group.members.toSpliced(place.side === 'after' ? at + 1 : at, 0, primitive);
  return success(completeIds(replaceById(rest, group.id, { ...group, members })));
}

/** Asks the scheduler whether each form would run, and would leave the other resources as they are. */
export function checkHarmless(cib: Cib, addition: Addition): Result<unknown> {
  const { id } = addition.primitive;
  let current = cib;
  for (const edit of [
    (before: Cib) => success(withFollower(before, addition)),
    (one: Cib) => withMember(one, addition),
  ]) {
    const edited = edit(current);
    const [before, after] = [previewCluster(current), edited.ok ? previewCluster(edited.value) : edited];
    if (!before.ok) return before;
    if (!after.ok) return after;
    const others = actionsCausedBy(before.value, after.value).filter(({ resource }) => resource !== id);
    current = after.value.simulation.applied.cib;
    const effects = activeNodesOf(current, id).length === 0 ? [`${id} stays stopped`] : others.map(actionText);
    if (effects.length > 0) return failure('service-would-disturb', { id, effects: effects.slice(0, 5).join(', ') });
  }
  return success(undefined);
}

export function placeText({ place }: Addition, node: string): string {
  if (place.kind === 'group') return `in the group ${place.name}, ${place.side} ${place.anchor}, now on ${node}`;
  if (place.kind === 'beside') return `beside the group ${place.name}, with ${place.anchor}, now on ${node}`;
  return `with ${place.kind === 'database' ? 'the primary of ' : ''}${place.name}, now on ${node}`;
}
