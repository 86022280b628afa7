/** The changes that `pairbeat add postgresql` makes to the CIB, and their reversal. */
import { removeById, replaceById } from '../../../core/cib/edit.ts';
import { completeIds } from '../../../core/cib/ids.ts';
import type { Cib, Clone, Configuration, Constraint, NvSet, Operation, Primitive } from '../../../core/cib/model.ts';
import { parseBoolean } from '../../../core/cib/values.ts';
import { emptyAttributeSets, toNvSets } from '../../../core/migration/attribute-sets.ts';
import { addressPrimitive, operation } from '../../setup-files.ts';
import { valueIn } from './configured.ts';
import type { AddPlan } from './plan.ts';

const banPrefix = 'pairbeat-add-postgresql-stop-';

export const operations: readonly Operation[] = [
  operation('start', '0', '60s'),
  operation('stop', '0', '120s'),
  operation('promote', '0', '300s'),
  operation('demote', '0', '120s'),
  operation('monitor', '3s', '30s'),
  { ...operation('monitor', '2s', '30s'), attributes: { timeout: '30s', role: 'Promoted' } },
];

const changed = (cib: Cib, parts: Partial<Configuration>): Cib => ({
  ...cib,
  configuration: { ...cib.configuration, ...parts },
});

const withoutPairs = (sets: readonly NvSet[], names: readonly string[]): NvSet[] =>
  sets.map((set) => ({ ...set, pairs: set.pairs.filter(({ name = '' }) => !names.includes(name)) }));

const locations = (prefix: string, resource: string, nodes: readonly string[], score: string): Constraint[] =>
  nodes.map((node) => ({ kind: 'location', id: prefix + node, resource, node, score, sets: [], rules: [] }));

function cloneOf({ resource, clone, cluster, nodes, hosts, isStrict, origin }: AddPlan, password: string): Clone {
  const former = origin.kind === 'converted' ? origin.former : undefined;
  const formerMeta = former?.primitive.meta ?? [];
  // Without a failure timeout, one failure could keep a node from rejoining for good.
  const recovery = Object.entries({ 'migration-threshold': '3', 'failure-timeout': '60s' }).filter(
    ([name]) => valueIn([...formerMeta, ...(former?.clone.meta ?? [])], name) === undefined,
  );
  const child: Primitive = {
    ...emptyAttributeSets,
    ...former?.primitive,
    kind: 'primitive',
    id: resource,
    class: 'ocf',
    provider: 'pairbeat',
    type: 'PostgreSQL',
    params: toNvSets({
      pgdata: cluster.pgdata,
      config: cluster.config,
      // Outside Debian's layout, an empty data directory does not tell the version.
      ...(cluster.debianCluster === undefined && { bindir: cluster.bindir }),
      ...(cluster.systemUser !== 'postgres' && { system_user: cluster.systemUser }),
      hosts: `${nodes[0]}=${hosts[0].join(',')} ${nodes[1]}=${hosts[1].join(',')}`,
      replication_password: password,
      ...(isStrict && { strict: 'true' }),
    }),
    meta: [...formerMeta, ...toNvSets(Object.fromEntries(recovery))],
    operations,
  };
  if (former !== undefined) return { ...former.clone, meta: withoutPairs(former.clone.meta, ['notify']), child };
  return {
    ...emptyAttributeSets,
    kind: 'clone',
    id: clone,
    legacyMaster: false,
    meta: toNvSets({ promotable: 'true' }),
    child,
  };
}

const newResources = ({ origin, clone, address }: AddPlan): string[] => [
  ...(origin.kind === 'converted' ? [] : [clone]),
  ...(address.state === 'new' ? [address.resource] : []),
];

function constraintsOf(cib: Cib, plan: AddPlan): Constraint[] {
  const { resource, clone, address, nodes } = plan;
  if (address.state === 'attached') return [];
  const isOptIn = parseBoolean(valueIn(cib.configuration.properties, 'symmetric-cluster')) === false;
  return [
    {
      kind: 'colocation',
      id: `${resource}-address-with-primary`,
      score: 'INFINITY',
      dependent: address.resource,
      primary: clone,
      primaryRole: 'Promoted',
      sets: [],
    },
    {
      kind: 'order',
      id: `${resource}-promote-then-address`,
      orderKind: 'Mandatory',
      first: clone,
      firstAction: 'promote',
      then: address.resource,
      thenAction: 'start',
      symmetrical: 'false',
      sets: [],
    },
    // Clients keep writing during the checkpoint of a demotion, and then see their connections close.
    {
      kind: 'order',
      id: `${resource}-demote-then-address`,
      orderKind: 'Optional',
      first: clone,
      firstAction: 'demote',
      then: address.resource,
      thenAction: 'stop',
      symmetrical: 'false',
      sets: [],
    },
    ...(isOptIn ? newResources(plan).flatMap((id) => locations(`${id}-on-`, id, nodes, '0')) : []),
  ];
}

export const addedIds = (cib: Cib, plan: AddPlan): string[] => [
  ...constraintsOf(cib, plan).map(({ id }) => id),
  ...newResources(plan),
  ...(plan.origin.kind === 'converted' ? [] : [plan.resource]),
];

/** PAF's permanent scores would compete with those of the new agent. */
const formerAttributes = ({ resource }: AddPlan): string[] => [
  `master-${resource}`,
  `${resource}-data-status`,
  `${resource}-last-alone`,
];

/** A converted database keeps its IDs, and so its constraints. */
export function withDatabase(cib: Cib, plan: AddPlan, password: string): Cib {
  const { address, origin } = plan;
  const { resources, constraints, nodes } = withoutBan(cib).configuration;
  const clone = cloneOf(plan, password);
  return completeIds(
    changed(cib, {
      resources: [
        ...(origin.kind === 'converted'
          ? resources.map((old) => (old.id === clone.id ? clone : old))
          : [...resources, clone]),
        ...(address.state === 'new' ? [addressPrimitive(address.resource, address)] : []),
      ],
      constraints: [...constraints, ...constraintsOf(cib, plan)],
      nodes: nodes.map((node) => ({ ...node, attributes: withoutPairs(node.attributes, formerAttributes(plan)) })),
    }),
  );
}

/** `before` is the CIB to which the database was added. A converted database stays banned. */
export function withoutDatabase(cib: Cib, plan: AddPlan, before: Cib): Cib {
  const rest = addedIds(before, plan).reduce(removeById, cib);
  if (plan.origin.kind !== 'converted') return withoutBan(rest);
  return changed(replaceById(rest, plan.clone, plan.origin.former.clone), { nodes: before.configuration.nodes });
}

/** Stops the database. Unlike a target role, a later run can recognize these constraints as its own. */
export const withBan = (cib: Cib, { clone, nodes }: AddPlan): Cib =>
  changed(cib, {
    constraints: [...withoutBan(cib).configuration.constraints, ...locations(banPrefix, clone, nodes, '-INFINITY')],
  });

export const hasBan = (cib: Cib): boolean => cib.configuration.constraints.some(({ id }) => id.startsWith(banPrefix));

export const isBannedFrom = (cib: Cib, node: string): boolean =>
  cib.configuration.constraints.some(({ id }) => id === banPrefix + node);

export const withoutBanFrom = (cib: Cib, node: string): Cib => removeById(cib, banPrefix + node);

export const withoutBan = (cib: Cib): Cib =>
  hasBan(cib)
    ? changed(cib, { constraints: cib.configuration.constraints.filter(({ id }) => !id.startsWith(banPrefix)) })
    : cib;
