/**
 * Computes what each primitive of a CIB asks of a cluster, with all that it gets from its template, group, clone and the
 * defaults. Rules are not evaluated: every set counts, because a date or a node attribute can make it apply later.
 */
import type { RawElement } from '../model.ts';
import { namesOf, optionNamed } from '../options.ts';
import { parseBoolean, parseInteger } from '../values.ts';
import type { ExpandedSizes } from './expanded-size.ts';

/** The limit on `clone-max`. Each instance costs time and memory, and no small cluster needs more. */
export const cloneInstancesMax = 1000;
/** The number of actions that get `op_defaults` without having an `<op>`. */
const implicitOperations = 9;

export interface ResourceDemand {
  readonly primitive: RawElement;
  /** The instances that the scheduler places, and their elements. */
  readonly instances: number;
  readonly elements: number;
  /** The instances and promoted roles that a node manages. */
  readonly keys: number;
  /** The bytes of the variables for one run of the agent, and of those that the agent host keeps for all runs. */
  readonly environmentBytes: number;
  readonly keptBytes: number;
}

/** The highest values that any set gives to the options of a clone. */
interface CloneOptions {
  readonly max: number;
  readonly isUnique: boolean;
  readonly isPromotable: boolean;
}

interface Inherited {
  readonly bytes: number;
  readonly elements: number;
  readonly clone?: CloneOptions;
}

const noOptions: CloneOptions = { max: 0, isUnique: false, isPromotable: false };
const isResource = ({ name }: RawElement): boolean => ['primitive', 'group', 'clone', 'master'].includes(name);

/** @param section - returns the children of a section of the configuration. */
export function resourceDemands(section: (name: string) => RawElement[], sizes: ExpandedSizes): ResourceDemand[] {
  const plus = (outer: Inherited, parts: readonly RawElement[]): Inherited => ({
    ...outer,
    bytes: parts.reduce((sum, part) => sum + sizes.of(part).bytes, outer.bytes),
    elements: parts.reduce((sum, part) => sum + sizes.of(part).elements, outer.elements),
  });
  const optionsIn = cached((set) => set.children.map((pair) => optionOf(pair, sizes)).reduce(highest, noOptions));
  const optionsOf = (parts: readonly RawElement[]): CloneOptions =>
    parts
      .filter(({ name }) => name === 'meta_attributes')
      .map((set) => optionsIn(sizes.resolved(set)))
      .reduce(highest, noOptions);
  const operationsOf = cached(({ children }) =>
    children.reduce((sum, child) => sum + (child.name === 'operations' ? sizes.resolved(child).children.length : 0), 0),
  );
  const defaultOptions = optionsOf(section('rsc_defaults'));
  const perOperation = plus({ bytes: 0, elements: 0 }, section('op_defaults'));

  const demandOf = (primitive: RawElement, outer: Inherited): ResourceDemand => {
    const template = sizes.withId(primitive.attributes['template']);
    const definitions = template === undefined ? [primitive] : [primitive, template];
    const { bytes, elements, clone } = plus(outer, definitions);
    const operations = definitions.reduce((sum, part) => sum + operationsOf(part), implicitOperations);
    const instances = clone === undefined ? 1 : Math.min(clone.max || 2, cloneInstancesMax);
    const calls = clone?.isUnique ? instances : 1;
    const isDevice = (primitive.attributes['class'] ?? template?.attributes['class']) === 'stonith';
    return {
      primitive,
      instances,
      elements: instances * elements + calls * operations * perOperation.elements,
      keys: isDevice ? 0 : calls * (clone?.isPromotable ? 2 : 1),
      environmentBytes: bytes + perOperation.bytes,
      keptBytes: calls * (bytes + operations * perOperation.bytes),
    };
  };
  const visit = (resource: RawElement, outer: Inherited): ResourceDemand[] => {
    if (resource.name === 'primitive') return [demandOf(resource, outer)];
    const sets = resource.children.filter((child) => !isResource(child));
    const own = [optionsOf(sets), { ...noOptions, isPromotable: resource.name === 'master' }];
    const inner = plus(
      resource.name === 'group' ? outer : { ...outer, clone: own.reduce(highest, defaultOptions) },
      sets,
    );
    return resource.children.filter(isResource).flatMap((child) => visit(child, inner));
  };
  const defaults = plus({ bytes: 0, elements: 0 }, section('rsc_defaults'));
  return section('resources')
    .filter(isResource)
    .flatMap((resource) => visit(resource, defaults));
}

function optionOf(pair: RawElement, sizes: ExpandedSizes): CloneOptions {
  const { name = '', value } = sizes.resolved(pair).attributes;
  const valueFor = (wanted: string): string | undefined => {
    const option = optionNamed('clone', wanted);
    return option !== undefined && namesOf(option).includes(pair.attributes['name'] ?? name) ? value : undefined;
  };
  return {
    max: parseInteger(valueFor('clone-max')) ?? 0,
    isUnique: parseBoolean(valueFor('globally-unique')) === true || (parseInteger(valueFor('clone-node-max')) ?? 0) > 1,
    isPromotable: parseBoolean(valueFor('promotable')) === true,
  };
}

const highest = (left: CloneOptions, right: CloneOptions): CloneOptions => ({
  max: Math.max(left.max, right.max),
  isUnique: left.isUnique || right.isUnique,
  isPromotable: left.isPromotable || right.isPromotable,
});

/** Many references may lead to one large element, which is then examined only once. */
export function cached<Value>(compute: (element: RawElement) => Value): (element: RawElement) => Value {
  const known = new Map<RawElement, Value>();
  return (element) => {
    const value = known.get(element) ?? compute(element);
    known.set(element, value);
    return value;
  };
}
