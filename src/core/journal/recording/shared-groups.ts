/**
 * Packs and unpacks a `reconfigure` event for the journal. A reload may pass groups and resources that are the same
 * objects as those in the node's state, and some rules compare them by identity. The record refers to such objects by
 * index, so that a replay sees the same identities.
 *
 * The journal is the daemon's flight recorder, whose events `pairbeat replay` feeds to the same logic again. A
 * `reconfigure` event carries the new settings of a reload.
 */
import type { NodeEvent } from '../../node/events.ts';
import type { NodeState } from '../../node/state.ts';

type Reconfigure = Extract<NodeEvent, { type: 'reconfigure' }>;

/** `{"$known": n}` refers to the n-th object of `knownObjects`. */
const known = '$known';

export function packReconfigure(state: NodeState, event: Reconfigure): unknown {
  const places = new Map(knownObjects(state).map((object, place) => [object, place]));
  const pack = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    const place = places.get(value);
    if (place !== undefined) return { [known]: place };
    if (Array.isArray(value)) return value.map(pack);
    return Object.fromEntries(Object.entries(value).map(([name, held]) => [name, pack(held)]));
  };
  const { groups, ...settings } = event.settings;
  return { ...event, settings: { ...settings, groups: groups.map(pack) } };
}

/** `state` must be the state before the step of this event. */
export function unpackReconfigure(state: NodeState, event: Reconfigure): Reconfigure {
  const objects = knownObjects(state);
  const unpack = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map(unpack);
    if (known in value) return objects[value[known] as number];
    return Object.fromEntries(Object.entries(value).map(([name, held]) => [name, unpack(held)]));
  };
  const groups = event.settings.groups.map(unpack) as Reconfigure['settings']['groups'];
  return { ...event, settings: { ...event.settings, groups } };
}

/**
 * Lists the group definitions in the state, their resource lists and their resources, in a fixed order. A group has two
 * definitions: the one in use (`configuration`), and the configured one (`wanted`), which is absent if it was removed.
 */
function knownObjects({ options, groups }: NodeState): object[] {
  const all = new Set<object>();
  // `options.groups` are the definitions in the node's settings, and `groups` are the groups' runtime states.
  const configurations = [...options.groups, ...groups.flatMap(({ configuration, wanted }) => [configuration, wanted])];
  for (const configuration of configurations) {
    if (configuration === undefined) continue;
    all.add(configuration);
    all.add(configuration.resources);
    for (const resource of configuration.resources) all.add(resource);
  }
  return [...all];
}
