/** The changes that `pairbeat add volume` makes to the CIB. */
import { idsOf, removeById } from '../../../core/cib/edit.ts';
import { completeIds, newId } from '../../../core/cib/ids.ts';
import type { Cib, Clone, Constraint, Operation, Primitive } from '../../../core/cib/model.ts';
import { parseBoolean } from '../../../core/cib/values.ts';
import { emptyAttributeSets, toNvSets } from '../../../core/migration/attribute-sets.ts';
import { volumesIn } from '../../../core/volume/configured.ts';
import { parametersOf } from '../../../core/volume/settings.ts';
import { operation } from '../../setup-files.ts';
import { followsPrimary, valueIn } from '../postgresql/configured.ts';
import { withFailureSettings } from '../resources/place.ts';
import type { VolumePlan } from './plan.ts';

export const operations: readonly Operation[] = [
  ...['start', 'stop', 'promote', 'demote'].map((name) => operation(name, '0', '120s')),
  operation('monitor', '2s', '60s'),
  { ...operation('monitor', '3s', '60s'), attributes: { timeout: '60s', role: 'Promoted' } },
];

const banId = (node: string): string => `pairbeat-add-volume-${node}`;
const location = (id: string, resource: string, node: string, score: string): Constraint => ({
  ...{ kind: 'location', id, resource, node, score },
  ...{ sets: [], rules: [] },
});

export const isBanned = ({ configuration }: Cib, node: string): boolean =>
  configuration.constraints.some(({ id }) => id === banId(node));

/** Bans the user of the folder from exactly these nodes. Once the volume exists, it bans its promotion instead. */
export function withBans(cib: Cib, { nodes, user, settings }: VolumePlan, banned: readonly string[]): Cib {
  const { configuration } = nodes.map(banId).reduce(removeById, cib);
  const clone = volumesIn(cib).find(({ uuid }) => uuid === settings.uuid)?.clone;
  const bans = banned.map((node) => ({
    ...location(banId(node), clone ?? user, node, '-INFINITY'),
    ...(clone !== undefined && { role: 'Promoted' }),
  }));
  return { ...cib, configuration: { ...configuration, constraints: [...configuration.constraints, ...bans] } };
}

export function withVolume(cib: Cib, plan: VolumePlan): Cib {
  const { id, settings, user, nodes } = plan;
  const { resources, constraints, properties } = withBans(cib, plan, []).configuration;
  const taken = idsOf(cib);
  const agent = { class: 'ocf', provider: 'pairbeat', type: 'Volume' };
  const params = toNvSets(parametersOf(settings));
  const primitive: Primitive = { ...emptyAttributeSets, kind: 'primitive', id, ...agent, params, operations };
  const clone: Clone = {
    ...emptyAttributeSets,
    kind: 'clone',
    id: newId(taken, `${id}-clone`),
    legacyMaster: false,
    meta: toNvSets({ promotable: 'true' }),
    child: withFailureSettings(primitive, cib),
  };
  const withPrimary = (dependent: string, primary: string): Constraint => ({
    ...{ kind: 'colocation', id: newId(taken, `${dependent}-with-${primary}`), score: 'INFINITY', sets: [] },
    ...{ dependent, primary, primaryRole: 'Promoted', ...(dependent === clone.id && { dependentRole: 'Promoted' }) },
  });
  // Two primaries on different nodes would leave their common user no node.
  const others = resources.filter((other) => other.kind === 'clone' && followsPrimary(cib, user, { clone: other }));
  const isOptIn = parseBoolean(valueIn(properties, 'symmetric-cluster')) === false;
  const added: Constraint[] = [
    withPrimary(user, clone.id),
    {
      ...{ kind: 'order', id: newId(taken, `${user}-after-${clone.id}`), orderKind: 'Mandatory', sets: [] },
      ...{ first: clone.id, firstAction: 'promote', then: user, thenAction: 'start' },
    },
    ...others.slice(0, 1).map((other) => withPrimary(clone.id, other.id)),
    ...(isOptIn ? nodes : []).map((node) => location(newId(taken, `${clone.id}-on-${node}`), clone.id, node, '0')),
  ];
  const changes = { resources: [...resources, clone], constraints: [...constraints, ...added] };
  return completeIds({ ...cib, configuration: { ...cib.configuration, ...changes } });
}
