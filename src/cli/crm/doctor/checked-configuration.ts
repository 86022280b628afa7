/**
 * The input and output types of the rules of `crm doctor`, and the function that prepares the input from a CIB.
 *
 * `prepareCheck` flattens the resource tree into a list of primitives, and resolves templates, inherited meta
 * attributes and defaults. A rule can then read a primitive's effective values directly.
 */

import { pairNodesOf } from '../../../admin/nodes.ts';
import { writesSharedData } from '../../../core/agent-kit/traits.ts';
import type {
  Cib,
  Clone,
  Group,
  LocationConstraint,
  NvSet,
  Operation,
  Primitive,
  ResourceDefinition,
  Template,
} from '../../../core/cib/model.ts';
import { optionValue } from '../../../core/cib/options.ts';
import { isSameInterval } from '../../../core/cib/values.ts';
import type { AgentFacts } from '../configure/agents.ts';

export type Values = Readonly<Record<string, string>>;

export interface CheckedConfiguration {
  readonly cib: Cib;
  /** The nodes in the CIB, without former ones that ha.cf no longer names. */
  readonly nodes: readonly string[];
  readonly primitives: readonly CheckedPrimitive[];
  /** Returns the value of a cluster property, or its default. */
  option(name: string): string;
  /** Returns the location constraints that name the primitive, its group or its clone. */
  locationsOf(primitive: CheckedPrimitive): readonly LocationConstraint[];
}

export interface CheckedPrimitive {
  readonly id: string;
  readonly agent: string;
  readonly class: string;
  readonly type: string;
  readonly params: Values;
  /**
   * The effective meta attributes. The primitive's own override those of its template, group and clone, and the
   * defaults, in that order.
   */
  readonly meta: Values;
  readonly operations: readonly Operation[];
  readonly group?: Group;
  readonly clone?: Clone;
  /** The agent's meta-data. It is absent if the agent is not installed or has none. */
  readonly facts?: AgentFacts;
}

export interface Finding {
  /** The stable name of this kind of finding, which scripts can filter by. */
  readonly id: string;
  readonly severity: 'error' | 'warning';
  /** What the finding concerns, such as a resource ID, a node or a property. */
  readonly about: string;
  /** The problem and its consequence. */
  readonly reason: string;
  /** A command or an instruction that fixes the problem. */
  readonly fix: string;
}

export type DoctorRule = (checked: CheckedConfiguration) => readonly Finding[];

/** Returns the parameters and actions that an installed agent declares in its meta-data. */
type Ask = (agentClass: string, provider: string, type: string) => Partial<AgentFacts> | undefined;

export function prepareCheck(cib: Cib, ask: Ask): CheckedConfiguration {
  const { configuration } = cib;
  const properties = valuesOf(configuration.properties);
  const defaults = valuesOf(configuration.resourceDefaults);
  const templates = new Map(configuration.templates.map((template) => [template.id, template]));
  const checkedPrimitiveOf = (primitive: Primitive, group?: Group, clone?: Clone): CheckedPrimitive => {
    const template = templates.get(primitive.template ?? '');
    const { class: agentClass = '', provider = '', type = '' } = template ?? primitive;
    const facts = ask(agentClass, provider, type);
    const parents = [clone, group].filter((item) => item !== undefined);
    return {
      id: primitive.id,
      agent: [agentClass, provider, type].filter((part) => part !== '').join(':'),
      class: agentClass,
      type,
      params: Object.assign({}, ...[...parents, template, primitive].map((owner) => valuesOf(owner?.params ?? []))),
      meta: Object.assign(
        {},
        defaults,
        ...parents.map(({ meta }) => valuesOf(meta)),
        valuesOf(template?.meta ?? []),
        valuesOf(primitive.meta),
      ),
      operations: operationsOf(primitive, template),
      ...(group === undefined ? {} : { group }),
      ...(clone === undefined ? {} : { clone }),
      ...(facts?.parameters === undefined || facts.actions === undefined ? {} : { facts: facts as AgentFacts }),
    };
  };
  const checkedPrimitivesIn = (resource: ResourceDefinition, clone?: Clone): CheckedPrimitive[] => {
    if (resource.kind === 'primitive') return [checkedPrimitiveOf(resource, undefined, clone)];
    if (resource.kind === 'group') return resource.members.map((member) => checkedPrimitiveOf(member, resource, clone));
    // The remaining kind is a bundle, which Pairbeat stores but does not run.
    return resource.kind === 'clone' ? checkedPrimitivesIn(resource.child, resource) : [];
  };
  const locations = configuration.constraints.filter((item) => item.kind === 'location');
  return {
    cib,
    nodes: pairNodesOf(cib),
    primitives: configuration.resources.flatMap((resource) => checkedPrimitivesIn(resource)),
    option: (name) => optionValue('cluster', properties, name) ?? '',
    locationsOf: ({ id, group, clone }) =>
      locations.filter(({ resource }) => [id, group?.id, clone?.id].includes(resource ?? '')),
  };
}

/**
 * Merges attribute sets into one record. Sets with a rule are left out, because they apply only at certain times or on
 * certain nodes.
 */
export const valuesOf = (sets: readonly NvSet[]): Values =>
  Object.fromEntries(
    sets
      .filter(({ rule }) => rule === undefined)
      .flatMap(({ pairs }) => pairs.map(({ name = '', value = '' }) => [name, value])),
  );

/** Returns the primitive's operations, and those of its template that it does not override. */
function operationsOf({ operations }: Primitive, template: Template | undefined): readonly Operation[] {
  const isOverridden = ({ name, interval }: Operation): boolean =>
    operations.some((own) => own.name === name && isSameInterval(own.interval, interval));
  const more = template?.operations.filter((operation) => !isOverridden(operation)) ?? [];
  return [...operations, ...more];
}

export const isFenceDevice = ({ class: agentClass }: CheckedPrimitive): boolean => agentClass === 'stonith';

export const holdsData = ({ agent, params, clone }: CheckedPrimitive): boolean =>
  writesSharedData(agent, params, clone !== undefined);
