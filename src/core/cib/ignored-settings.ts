/**
 * Finds the settings of a CIB that the scheduler ignores or replaces with a default, so that the user can be warned.
 *
 * Examples are an invalid value of a cluster property, a constraint on an unknown resource and a duplicate operation.
 * Each result has a problem code whose text is in src/messages. validate.ts is stricter and decides whether a
 * configuration may be committed; this file serves tools that run the scheduler on any CIB.
 */
import type { Cib, Constraint, NvSet, Primitive, ResourceDefinition } from './model.ts';
import { isValidValue, optionNamed } from './options.ts';
import { parseDurationMs, parseRole } from './values.ts';

export interface IgnoredSetting {
  readonly code: string;
  readonly fields: Readonly<Record<string, string>>;
}

export function ignoredSettingsIn({ configuration }: Cib): IgnoredSetting[] {
  const { properties, resources, templates, tags, constraints } = configuration;
  const primitives = resources.flatMap(primitivesIn);
  const ids = new Set([...resources, ...primitives, ...templates, ...tags].map(({ id }) => id));
  for (const resource of resources) if (resource.kind === 'clone') ids.add(resource.child.id);
  return [
    ...(hasHeartbeat2Layout([...properties, ...resources.flatMap(setsOf)])
      ? [{ code: 'cib-of-heartbeat-2', fields: {} }]
      : []),
    ...properties.flatMap(({ pairs }) => pairs.flatMap(({ name, value }) => invalidClusterOption(name, value))),
    ...primitives.flatMap((primitive) => ignoredInPrimitive(primitive, ids)),
    ...constraints.flatMap((constraint) => ignoredInConstraint(constraint, ids)),
  ];
}

/**
 * Detects the format of Heartbeat 2 (until 2008), which put nvpairs inside an `<attributes>` element. Those pairs are
 * not read.
 */
function hasHeartbeat2Layout(sets: readonly NvSet[]): boolean {
  return sets.some(({ rest }) => rest?.children?.some(({ element }) => element.name === 'attributes') === true);
}

function setsOf(resource: ResourceDefinition): readonly NvSet[] {
  if (resource.kind === 'bundle') return [];
  const own = [...resource.meta, ...resource.params];
  return resource.kind === 'primitive' ? own : [...own, ...primitivesIn(resource).flatMap(setsOf)];
}

export function primitivesIn(resource: ResourceDefinition): readonly Primitive[] {
  if (resource.kind === 'primitive') return [resource];
  if (resource.kind === 'group') return resource.members;
  return resource.kind === 'clone' ? primitivesIn(resource.child) : [];
}

function invalidClusterOption(name: string | undefined, value: string | undefined): IgnoredSetting[] {
  const option = name === undefined ? undefined : optionNamed('cluster', name);
  if (option === undefined || value === undefined || isValidValue(option, value)) return [];
  const { default: defaultValue } = option;
  const fields = { option: name ?? '', value, ...(defaultValue === undefined ? {} : { default: defaultValue }) };
  return [{ code: 'cluster-option-not-understood', fields }];
}

function ignoredInPrimitive(
  { id: resource, template, operations, meta }: Primitive,
  ids: ReadonlySet<string>,
): IgnoredSetting[] {
  const seen = new Set<string>();
  const duplicates = operations.filter(({ name, interval }) => {
    const intervalMs = parseDurationMs(interval) ?? 0;
    const key = `${name} ${intervalMs}`;
    const isRepeated = seen.has(key);
    seen.add(key);
    return isRepeated && intervalMs !== 0;
  });
  const role = meta.flatMap(({ pairs }) => pairs).find(({ name }) => name === 'target-role')?.value;
  return [
    ...(template === undefined || ids.has(template) ? [] : [{ code: 'template-missing', fields: { resource } }]),
    // In Pacemaker, the value `#default` means that the option is not set.
    ...(role === undefined || role === '#default' || parseRole(role) !== undefined
      ? []
      : [{ code: 'target-role-not-valid', fields: { resource, role } }]),
    ...duplicates.map(({ name: operation, interval = '' }) => {
      const seconds = String((parseDurationMs(interval) ?? 0) / 1000);
      return { code: 'operation-duplicate', fields: { resource, operation, interval: seconds } };
    }),
  ];
}

/** Returns the resources that a constraint names in its attributes, as opposed to its sets. */
function resourcesNamedBy(constraint: Constraint): readonly (string | undefined)[] {
  if (constraint.kind === 'colocation') return [constraint.dependent, constraint.primary];
  if (constraint.kind === 'order') return [constraint.first, constraint.then];
  return [constraint.resource];
}

function ignoredInConstraint(definition: Constraint, ids: ReadonlySet<string>): IgnoredSetting[] {
  const { id: constraint, kind, sets } = definition;
  const unknown = [...resourcesNamedBy(definition), ...sets.flatMap(({ members }) => members)].filter(
    (id) => id !== undefined && !ids.has(id),
  );
  const order = kind === 'order' ? definition.orderKind : undefined;
  const known = order === undefined || /^(mandatory|optional|serialize)$/i.test(order);
  return [
    ...unknown.map((id) => ({ code: 'constraint-resource-unknown', fields: { constraint, resource: id ?? '' } })),
    ...(known ? [] : [{ code: 'order-kind-not-valid', fields: { constraint, kind: order } }]),
  ];
}
