/**
 * Tells the scheduler about unfencing, which gives a node access to shared storage. Each daemon unfences its own node
 * and holds its starts back until then (core/node/fencing/unfencing.ts). So the status section shows the nodes as
 * unfenced, and the scheduler plans no such step. Only a node whose unfencing has failed is avoided.
 */

import type { Cib, LocationConstraint, NvSet, ResourceDefinition } from '../core/cib/model.ts';
import { instanceOf } from '../core/config/crm-configuration.ts';
import type { CrmQuestion } from '../core/node/crm-plan.ts';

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

/** Bans from each node the resources that cannot start there, so that the plan does not wait for them. */
export function withUnfencingBans(cib: Cib, { nodes }: CrmQuestion): Cib {
  const bans = nodes.flatMap(({ name, notUnfencedFor = [] }) =>
    [...new Set(notUnfencedFor.map((key) => instanceOf(key).replace(/:\d+$/, '')))].map(
      (resource): LocationConstraint => ({
        kind: 'location',
        id: `unfencing-failed-on-${name}-${resource}`,
        resource,
        node: name,
        score: '-INFINITY',
        sets: [],
        rules: [],
      }),
    ),
  );
  if (bans.length === 0) return cib;
  return { ...cib, configuration: { ...cib.configuration, constraints: [...cib.configuration.constraints, ...bans] } };
}
