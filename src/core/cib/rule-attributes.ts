/**
 * Finds the node attributes on which a location constraint depends, and the resources that set them. `crm explain` uses
 * this to trace a ban such as `rule -inf: not_defined pingd` to its cause, and `crm doctor` to find a rule on an
 * attribute that nothing sets.
 */
import { primitivesIn } from './ignored-settings.ts';
import type { Cib, LocationConstraint, NvSet, Rule } from './model.ts';

export interface AttributeSetter {
  /** The ID of the primitive. */
  readonly id: string;
  /** The hosts that it pings, if it is a ping resource. */
  readonly pingTargets?: string;
  /** The name of the attribute, if the agent is known to set exactly one. */
  readonly attribute?: string;
}

/** Returns the attributes that rules test or use as a score. Built-in ones such as `#uname` always have a value. */
export function attributesUsedBy(cib: Cib, rules: readonly Rule[]): readonly string[] {
  const namesIn = (rule: Rule): string[] => [
    ...(rule.scoreAttribute === undefined ? [] : [rule.scoreAttribute]),
    ...rule.expressions.flatMap((expression) => {
      if (expression.kind === 'rule') return namesIn(expression);
      return expression.kind === 'attribute' ? [expression.attribute] : [];
    }),
  ];
  const resolved = (rule: Rule): Rule =>
    rule.idRef === undefined
      ? rule
      : (locationsIn(cib)
          .flatMap((location) => location.rules)
          .find(({ id }) => id === rule.idRef) ?? rule);
  const names = rules.map(resolved).flatMap(namesIn);
  return [...new Set(names)].filter((name) => !name.startsWith('#') || name.startsWith('#health'));
}

export const locationsIn = ({ configuration }: Cib): readonly LocationConstraint[] =>
  configuration.constraints.filter((constraint) => constraint.kind === 'location');

/**
 * Returns the resource that sets `attribute`. No meta-data declares that, so for an unknown agent it is inferred from
 * two conventions: a parameter has the attribute's name as its value, or the name contains the resource's ID, as in
 * `db-status` and `master-db`.
 */
export function setterOf(cib: Cib, attribute: string): AttributeSetter | undefined {
  const candidates = candidatesIn(cib);
  const isInferred = ({ id, attribute: known, values }: Candidate): boolean =>
    known === undefined && (values.includes(attribute) || `-${attribute}-`.includes(`-${id}-`));
  return candidates.find((candidate) => candidate.attribute === attribute) ?? candidates.find(isInferred);
}

/** Returns what to do about an attribute that no resource sets. It never suggests removing the rule. */
export function adviceForUnsetAttribute(cib: Cib, attribute: string): string {
  const isForPing = /ping|connect|gateway/i.test(attribute);
  const unusedPing = candidatesIn(cib).find(
    (candidate) =>
      candidate.pingTargets !== undefined &&
      !locationsIn(cib).some(({ rules }) => attributesUsedBy(cib, rules).includes(candidate.attribute ?? '')),
  );
  if (unusedPing !== undefined)
    return `The ping resource ${unusedPing.id} sets ${unusedPing.attribute}, which no rule uses. If the rule means that attribute, make the names agree: "crm resource param ${unusedPing.id} set name ${attribute}".`;
  if (!isForPing)
    return `Set the attribute ("crm node attribute NODE set ${attribute} VALUE"), add the resource that sets it, or correct its name in the rule.`;
  return `Add a ping clone that sets it: "crm configure primitive ping ocf:pacemaker:ping params name=${attribute} host_list=ROUTER op monitor interval=10s", then "crm configure clone ping-clone ping".`;
}

interface Candidate extends AttributeSetter {
  /** The values of all its parameters. */
  readonly values: readonly string[];
}

function candidatesIn({ configuration }: Cib): readonly Candidate[] {
  return configuration.resources.flatMap(primitivesIn).map((primitive) => {
    const { id } = primitive;
    const template = configuration.templates.find((candidate) => candidate.id === primitive.template);
    const params = valuesOf([...(template?.params ?? []), ...primitive.params]);
    const type = (template ?? primitive).type ?? '';
    const isPing = type === 'ping' || type === 'pingd';
    const defaultName = isPing
      ? 'pingd'
      : new Map([
          ['ethmonitor', `ethmonitor-${params.get('interface')}`],
          ['attribute', `opa-${id}`],
        ]).get(type);
    return {
      id,
      values: [...params.values()],
      ...(defaultName === undefined ? {} : { attribute: params.get('name') ?? defaultName }),
      ...(isPing ? { pingTargets: params.get('host_list') ?? '' } : {}),
    };
  });
}

const valuesOf = (sets: readonly NvSet[]): ReadonlyMap<string, string> =>
  new Map(sets.flatMap(({ pairs }) => pairs.map(({ name = '', value = '' }) => [name, value] as const)));
