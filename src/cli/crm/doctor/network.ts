/**
 * The rules of `crm doctor` about IP address resources and ping resources.
 *
 * A ping resource pings hosts outside the cluster and stores the result in a node attribute (`pingd` by default).
 * Location rules use that attribute to move resources away from a node that has lost its network. Each rule here
 * returns findings with a reason and a fix; doctor.ts runs them.
 */
import type { AttributeExpression, Rule as CibRule } from '../../../core/cib/model.ts';
import { adviceForUnsetAttribute, attributesUsedBy, locationsIn, setterOf } from '../../../core/cib/rule-attributes.ts';
import { parseScore } from '../../../core/cib/values.ts';
import { ruleHolds } from '../../../core/scheduler/cluster-state/rules.ts';
import type { CheckedConfiguration, CheckedPrimitive, DoctorRule } from './checked-configuration.ts';

/** Returns the address of an IP address resource, or undefined for any other primitive. */
const addressOf = ({ type, params }: CheckedPrimitive): string | undefined =>
  /^(IPaddr2?|IPv6addr)$/.test(type) ? (params['ip'] ?? params['ipv6addr']) : undefined;

const addressesIn = ({ primitives }: CheckedConfiguration): readonly CheckedPrimitive[] =>
  primitives.filter((primitive) => addressOf(primitive) !== undefined);

const pingsIn = ({ primitives }: CheckedConfiguration): readonly CheckedPrimitive[] =>
  primitives.filter(({ type }) => /^pingd?$/.test(type));
const targetsOf = ({ params }: CheckedPrimitive): readonly string[] =>
  (params['host_list'] ?? '').split(/\s+/).filter((item) => item !== '');

const ambiguousSubnet: DoctorRule = (checked) =>
  addressesIn(checked)
    .filter(
      ({ params }) => params['ip'] !== undefined && params['cidr_netmask'] === undefined && params['nic'] === undefined,
    )
    .map(({ id, params }) => ({
      id: 'address-without-network',
      severity: 'warning',
      about: id,
      reason: 'Neither cidr_netmask nor nic is set. The address cannot start on a node without a route to its network.',
      fix: `crm resource param ${id} set cidr_netmask ${params['ip']?.includes(':') ? 64 : 24}`,
    }));

const sameAddress: DoctorRule = (checked) => {
  const seen = new Map<string, string>();
  return addressesIn(checked).flatMap((primitive) => {
    const { id } = primitive;
    const ip = addressOf(primitive)!;
    const first = seen.get(ip);
    seen.set(ip, first ?? id);
    if (first === undefined) return [];
    return [
      {
        id: 'address-twice',
        severity: 'error' as const,
        about: `${first}, ${id}`,
        reason: `Both resources use the address ${ip}, so it may be active on both nodes.`,
        fix: `Give ${id} another address; or, if it is a duplicate of ${first}, crm configure delete ${id}`,
      },
    ];
  });
};

const pingsItself: DoctorRule = (checked) => {
  const own = new Map(addressesIn(checked).map((primitive) => [addressOf(primitive)!, primitive.id]));
  return pingsIn(checked).flatMap((ping) =>
    targetsOf(ping).flatMap((target) => {
      const address = own.get(target);
      if (address === undefined && !checked.nodes.includes(target)) return [];
      const what = address === undefined ? 'a node of the cluster' : `the address of resource ${address}`;
      return [
        {
          id: 'ping-target-in-cluster',
          severity: 'error' as const,
          about: ping.id,
          reason: `It pings ${target}, which is ${what}. That does not test the network, and fails when the peer fails.`,
          fix: `crm resource param ${ping.id} set host_list "ROUTER SWITCH"`,
        },
      ];
    }),
  );
};

const onePingTarget: DoctorRule = (checked) =>
  pingsIn(checked)
    .filter((ping) => targetsOf(ping).length === 1)
    .map((ping) => ({
      id: 'ping-target-single',
      severity: 'warning',
      about: ping.id,
      reason: `It pings only ${targetsOf(ping)[0]}. When that host restarts, both nodes count as disconnected.`,
      fix: `crm resource param ${ping.id} set host_list "${targetsOf(ping)[0]} SECOND"`,
    }));

const pingNotCloned: DoctorRule = (checked) =>
  pingsIn(checked)
    .filter(({ clone }) => clone === undefined)
    .map(({ id }) => ({
      id: 'ping-not-cloned',
      severity: 'error',
      about: id,
      reason: 'The ping resource is not cloned, so only one node measures its connectivity.',
      fix: `crm configure clone cl-${id} ${id}`,
    }));

/** Maps the name of each ping attribute to the ping resource that writes it. */
const attributesOf = (checked: CheckedConfiguration): ReadonlyMap<string, CheckedPrimitive> =>
  new Map(pingsIn(checked).map((ping) => [ping.params['name'] ?? 'pingd', ping]));

/**
 * Finds ban rules that test only the ping attribute's value. A node that has just joined has no value yet, so the rule
 * does not ban it.
 */
const pingRuleWithoutNotDefined: DoctorRule = (checked) => {
  const attributes = attributesOf(checked);
  return checked.cib.configuration.constraints.flatMap((constraint) =>
    constraint.kind !== 'location'
      ? []
      : constraint.rules
          .filter((rule) => /^-inf/i.test(rule.score ?? '') && ignoresUndefinedAttribute(rule, attributes))
          .map((rule) => ({
            id: 'ping-rule-without-not-defined',
            severity: 'error' as const,
            about: constraint.id,
            reason: 'The rule bans a node that reaches no ping target, but not a node that has no ping result yet.',
            fix: `crm configure edit ${constraint.id}, and add "or not_defined ${attributesUsedBy(checked.cib, [rule]).find((name) => attributes.has(name))}" to the rule`,
          })),
  );
};

/** Returns true if the rule tests a ping attribute, and only with `lt`, `lte` or `eq`, so without `not_defined`. */
function ignoresUndefinedAttribute({ expressions }: CibRule, attributes: ReadonlyMap<string, unknown>): boolean {
  const about = expressions.filter(
    (item): item is AttributeExpression => item.kind === 'attribute' && attributes.has(item.attribute),
  );
  return (
    about.length > 0 && about.every(({ operation }) => operation === 'lt' || operation === 'lte' || operation === 'eq')
  );
}

/**
 * Finds rules such as `rule pingd: defined pingd`, which use the ping attribute as a score, where that score cannot
 * exceed the stickiness.
 */
const pingOutweighedByStickiness: DoctorRule = (checked) => {
  const attributes = attributesOf(checked);
  return checked.cib.configuration.constraints.flatMap((constraint) => {
    if (constraint.kind !== 'location') return [];
    const ping = constraint.rules.flatMap((rule) => attributes.get(rule.scoreAttribute ?? '') ?? [])[0];
    const primitive = checked.primitives.find(({ id, group, clone }) =>
      [id, group?.id, clone?.id].includes(constraint.resource ?? ''),
    );
    if (ping === undefined || primitive === undefined) return [];
    // The attribute is the number of reachable targets times `multiplier`, so this is the score of one target.
    const weight = Number(ping.params['multiplier'] ?? 1);
    const stickiness = parseScore(primitive.meta['resource-stickiness'] ?? '0') ?? 0;
    if (weight > stickiness) return [];
    return [
      {
        id: 'ping-outweighed-by-stickiness',
        severity: 'warning' as const,
        about: constraint.id,
        reason: `Each ping target adds a score of ${weight}, but the stickiness is ${stickiness}. Losing a target does not move ${constraint.resource}.`,
        fix: `crm resource param ${ping.id} set multiplier ${Math.max(1000, stickiness * 2)}`,
      },
    ];
  });
};

/** Finds location rules on a node attribute that no node has and no resource sets, such as `pingd` without a ping resource. */
const ruleOnUnsetAttribute: DoctorRule = ({ cib }) => {
  const sets = [
    ...cib.configuration.nodes.flatMap(({ attributes }) => attributes),
    ...cib.status.nodes.flatMap(({ transientAttributes }) => transientAttributes),
  ];
  const present = new Set(sets.flatMap(({ pairs }) => pairs.map(({ name }) => name)));
  // A rule is evaluated as on a node without attributes, to see what the missing one does.
  const bareNode = { nowS: Date.now() / 1000, ruleById: new Map(), attributes: new Map<string, string>() };
  return locationsIn(cib).flatMap(({ id, rules }) =>
    attributesUsedBy(cib, rules)
      .filter((name) => !present.has(name) && setterOf(cib, name) === undefined)
      .map((name) => {
        const isBanning = rules.some(
          (rule) =>
            (parseScore(rule.score) ?? 0) < 0 &&
            attributesUsedBy(cib, [rule]).includes(name) &&
            ruleHolds(rule, bareNode),
        );
        const effect = isBanning ? 'So it keeps the resource off every node.' : 'So it never reacts to anything.';
        return {
          id: 'rule-on-unset-attribute',
          severity: isBanning ? ('error' as const) : ('warning' as const),
          about: id,
          reason: `The rule depends on the node attribute ${name}, which no node has and no resource sets. ${effect}`,
          fix: adviceForUnsetAttribute(cib, name),
        };
      }),
  );
};

export const networkRules: readonly DoctorRule[] = [
  ambiguousSubnet,
  sameAddress,
  pingsItself,
  onePingTarget,
  pingNotCloned,
  pingRuleWithoutNotDefined,
  pingOutweighedByStickiness,
  ruleOnUnsetAttribute,
];
