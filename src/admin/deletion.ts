/**
 * Finds the running resources that a change of the configuration would delete.
 *
 * Deleting a running resource stops the service and loses its definition in one step, so a single mistyped name could
 * do both. `crm configure` uses this check to refuse such a deletion unless it is forced, as crmsh does.
 */
import { derived } from '../core/base/derived.ts';
import type { Cib, RawElement } from '../core/cib/model.ts';
import { previewCluster } from './preview/preview.ts';
import { locationsOf } from './resource-locations.ts';

export interface RunningResource {
  readonly id: string;
  readonly nodes: readonly string[];
}

/**
 * Returns the IDs of the primitives and clones that are in `before` but not in `after`. A group does not count, because
 * its members keep running without it. Neither does a resource that only got another ID.
 * @param before - the `<configuration>` element before the change, or an element with the parts that were removed.
 */
export function deletedResources(before: RawElement, after: RawElement): readonly string[] {
  const previous = resourcesIn(before);
  const remaining = resourcesIn(after);
  const added = [...remaining].filter(([id]) => !previous.has(id));
  const addedDefinitions = new Set(added.map(([, resource]) => definitionOf(resource)));
  return [...previous]
    .filter(([id, resource]) => !remaining.has(id) && !addedDefinitions.has(definitionOf(resource)))
    .map(([id]) => id);
}

/** It is cached, because a script may delete thousands of resources, one in each line. */
const previewOf = derived((cib: Cib) => previewCluster(cib));

/**
 * Returns those of the resources that are running. One that the cluster is about to stop anyway does not count.
 * @param cib - the cluster's current CIB, with its status section.
 */
export function runningResources(cib: Cib, ids: readonly string[]): readonly RunningResource[] {
  const preview = previewOf(cib);
  if (!preview.ok) return [];
  const { decision, after: planned } = preview.value.simulation;
  return ids
    .map((id) => ({ id, nodes: locationsOf(decision.cluster, id).map(({ node }) => node) }))
    .filter(({ id, nodes }) => nodes.length > 0 && locationsOf(planned, id).length > 0);
}

/** Returns the primitives and clones below an element, by ID. */
function resourcesIn(parent: RawElement, found = new Map<string, RawElement>()): ReadonlyMap<string, RawElement> {
  for (const child of parent.children) {
    if (/^(primitive|clone|master)$/.test(child.name)) found.set(child.attributes['id'] ?? '', child);
    if (/^(resources|group|clone|master)$/.test(child.name)) resourcesIn(child, found);
  }
  return found;
}

/** Returns a text that is equal for resources with the same agents and parameters, whatever their IDs. */
function definitionOf({ name, attributes, children }: RawElement): string {
  if (name !== 'primitive')
    return JSON.stringify(children.filter((child) => /^(primitive|group)$/.test(child.name)).map(definitionOf));
  const parameters = children
    .filter((child) => child.name === 'instance_attributes')
    .flatMap((set) => set.children.map((pair) => `${pair.attributes['name']}=${pair.attributes['value']}`));
  const { class: agentClass, provider, type, template } = attributes;
  return JSON.stringify([agentClass, provider, type, template, parameters.sort()]);
}
