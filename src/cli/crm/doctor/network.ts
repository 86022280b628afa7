/** Mistakes with addresses and with the ping nodes that tell a node whether it is cut off. */
import type { AttributeExpression, Rule as CibRule } from '../../../core/cib/model.ts';
import { parseScore } from '../../../core/cib/values.ts';
import type { CheckedConfiguration, CheckedPrimitive, DoctorRule } from './checked-configuration.ts';

const addressesIn = ({ primitives }: CheckedConfiguration): readonly CheckedPrimitive[] =>
  primitives.filter(({ type, params }) => /^IPaddr2?$/.test(type) && params['ip'] !== undefined);
const pingsIn = ({ primitives }: CheckedConfiguration): readonly CheckedPrimitive[] =>
  primitives.filter(({ type }) => /^pingd?$/.test(type));
const targetsOf = ({ params }: CheckedPrimitive): readonly string[] =>
  (params['host_list'] ?? '').split(/\s+/).filter((item) => item !== '');

const ambiguousSubnet: DoctorRule = (checked) =>
  addressesIn(checked)
    .filter(({ params }) => params['cidr_netmask'] === undefined && params['nic'] === undefined)
    .map(({ id }) => ({
      id: 'address-without-network',
      severity: 'warning',
      about: id,
      reason: 'Neither cidr_netmask nor nic is given: on a node where no route leads to that network it cannot start.',
      fix: `crm resource param ${id} set cidr_netmask 24`,
    }));

const sameAddress: DoctorRule = (checked) => {
  const seen = new Map<string, string>();
  return addressesIn(checked).flatMap(({ id, params }) => {
    const ip = params['ip']!;
    const first = seen.get(ip);
    seen.set(ip, first ?? id);
    if (first === undefined) return [];
    return [
      {
        id: 'address-twice',
        severity: 'error' as const,
        about: `${first}, ${id}`,
        reason: `Both have the address ${ip}: it may end up on both nodes.`,
        fix: `crm configure delete ${id}`,
      },
    ];
  });
};

const pingsItself: DoctorRule = (checked) => {
  const own = new Map(addressesIn(checked).map(({ id, params }) => [params['ip']!, id]));
  return pingsIn(checked).flatMap((ping) =>
    targetsOf(ping).flatMap((target) => {
      const address = own.get(target);
      const what =
        address === undefined
          ? checked.nodes.includes(target)
            ? 'a node of the cluster'
            : undefined
          : `the address ${address}`;
      if (what === undefined) return [];
      return [
        {
          id: 'ping-target-in-cluster',
          severity: 'error' as const,
          about: ping.id,
          reason: `It pings ${target}, which is ${what}: that says nothing about the network, and is lost with the other node.`,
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
      reason: `It pings ${targetsOf(ping)[0]} only: when that is restarted, both nodes count as cut off.`,
      fix: `crm resource param ${ping.id} set host_list "${targetsOf(ping)[0]} SECOND"`,
    }));

const pingNotCloned: DoctorRule = (checked) =>
  pingsIn(checked)
    .filter(({ clone }) => clone === undefined)
    .map(({ id }) => ({
      id: 'ping-not-cloned',
      severity: 'error',
      about: id,
      reason: 'It runs on one node only, so the other one never knows whether it reaches the network.',
      fix: `crm configure clone cl-${id} ${id}`,
    }));

const attributesOf = (checked: CheckedConfiguration): ReadonlyMap<string, CheckedPrimitive> =>
  new Map(pingsIn(checked).map((ping) => [ping.params['name'] ?? 'pingd', ping]));

/** A node that has just joined has no value yet: a rule about the value alone lets everything start there. */
const pingRuleWithoutNotDefined: DoctorRule = (checked) => {
  const attributes = attributesOf(checked);
  return checked.cib.configuration.constraints.flatMap((constraint) =>
    constraint.kind !== 'location'
      ? []
      : constraint.rules
          .filter((rule) => /^-inf/i.test(rule.score ?? '') && ignoresUndefinedAttribute(rule, attributes))
          .map(() => ({
            id: 'ping-rule-without-not-defined',
            severity: 'error' as const,
            about: constraint.id,
            reason: 'It forbids a node that reaches nothing, and not one that has not measured yet.',
            fix: `crm configure delete ${constraint.id}; then crm configure location ${constraint.id} ${constraint.resource ?? 'RESOURCE'} rule -inf: not_defined pingd or pingd lte 0`,
          })),
  );
};

function ignoresUndefinedAttribute({ expressions }: CibRule, attributes: ReadonlyMap<string, unknown>): boolean {
  const about = expressions.filter(
    (item): item is AttributeExpression => item.kind === 'attribute' && attributes.has(item.attribute),
  );
  return (
    about.length > 0 && about.every(({ operation }) => operation === 'lt' || operation === 'lte' || operation === 'eq')
  );
}

/** `rule pingd: defined pingd`: what a node reaches counts as its score, and has to outweigh staying. */
const pingOutweighedByStickiness: DoctorRule = (checked) => {
  const attributes = attributesOf(checked);
  return checked.cib.configuration.constraints.flatMap((constraint) => {
    if (constraint.kind !== 'location') return [];
    const ping = constraint.rules.flatMap((rule) => attributes.get(rule.scoreAttribute ?? '') ?? [])[0];
    const primitive = checked.primitives.find(({ id, group, clone }) =>
      [id, group?.id, clone?.id].includes(constraint.resource ?? ''),
    );
    if (ping === undefined || primitive === undefined) return [];
    const weight = Number(ping.params['multiplier'] ?? 1);
    const stickiness = parseScore(primitive.meta['resource-stickiness'] ?? '0') ?? 0;
    if (weight > stickiness) return [];
    return [
      {
        id: 'ping-outweighed-by-stickiness',
        severity: 'warning' as const,
        about: constraint.id,
        reason: `A lost ping target counts ${weight}, staying where it is counts ${stickiness}: ${constraint.resource} never moves for it.`,
        fix: `crm resource param ${ping.id} set multiplier ${Math.max(1000, stickiness * 2)}`,
      },
    ];
  });
};

export const networkRules: readonly DoctorRule[] = [
  ambiguousSubnet,
  sameAddress,
  pingsItself,
  onePingTarget,
  pingNotCloned,
  pingRuleWithoutNotDefined,
  pingOutweighedByStickiness,
];
