/**
 * Makes `requires=unfencing` act as `requires=fencing`. Unfencing gives a node access to shared storage again after a
 * fabric device has cut it off. Pairbeat uses no such device and unfences no node, but the scheduler would keep every
 * start waiting for that step. So the status section shows the nodes as unfenced, to the scheduler and the tools alike.
 */
import type { Cib, NvSet, ResourceDefinition } from '../core/cib/model.ts';

/** Returns the transient attributes that mark a node as unfenced, or none if no resource asks for unfencing. */
export function unfencedAttributes({ configuration }: Cib): Record<string, string> {
  const { resources, templates, resourceDefaults } = configuration;
  const sets = [...resources.flatMap(metaSetsIn), ...templates.flatMap(({ meta }) => meta), ...resourceDefaults];
  const isAskedFor = sets.some(({ pairs }) =>
    pairs.some(({ name, value }) => name === 'requires' && value?.toLowerCase() === 'unfencing'),
  );
  // The value is the time of the last unfencing, and 0 means never.
  return isAskedFor ? { '#node-unfenced': '1' } : {};
}

function metaSetsIn(resource: ResourceDefinition): readonly NvSet[] {
  if (resource.kind === 'bundle') return [];
  if (resource.kind === 'primitive') return resource.meta;
  const children = resource.kind === 'group' ? resource.members : [resource.child];
  return [...resource.meta, ...children.flatMap(metaSetsIn)];
}
