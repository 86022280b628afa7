/**
 * The findings of `crm doctor` about resources that serve now, but that nothing would take over. They render the model in
 * the daemon's status, which has the scheduler's answer for the loss of each node. running-cluster.ts adds them.
 */
import type { ClusterResource } from '../../../protocol/cluster-model.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import type { Finding } from './checked-configuration.ts';

/** Returns one finding for each node and reason. A daemon of an earlier release has no model, and gives none. */
export function failoverFindings({ cluster, resourceManager }: StatusReport): Finding[] {
  const serving = cluster?.resources.filter(({ servingOn }) => servingOn.length > 0) ?? [];
  const online = cluster?.nodes.filter((node) => node.online) ?? [];
  const adviceFor = (reason: string): string | undefined =>
    cluster?.verdict.reasons.find(({ text, advice }) => text === reason && advice !== '')?.advice;
  return online.flatMap(({ name }) =>
    [...lostWith(name, serving)].map(([reason, keys]) => ({
      id: 'no-failover',
      severity: 'error',
      about: [...keys].join(', '),
      reason: reason.startsWith(`If ${name} fails`) ? reason : `If ${name} fails, nothing takes over. ${reason}`,
      fix: adviceFor(reason) ?? (resourceManager === 'crm' ? `crm what-if node-down ${name}` : 'pairbeat status'),
    })),
  );
}

/** Returns the keys of the resources that would not survive the loss of the node, by reason. */
function lostWith(node: string, resources: readonly ClusterResource[]): Map<string, Set<string>> {
  const keysByReason = new Map<string, Set<string>>();
  for (const { key, survivesLossOf } of resources) {
    const survival = survivesLossOf[node];
    if (survival?.answer !== 'no') continue;
    keysByReason.set(survival.reason, (keysByReason.get(survival.reason) ?? new Set<string>()).add(key));
  }
  return keysByReason;
}

/** Reports the red health attributes that agents such as `HealthCPU` or `SysInfo` have set. */
export function healthFindings({ nodes }: StatusReport): Finding[] {
  return nodes.flatMap(({ name, attributes = {} }) =>
    Object.entries(attributes).flatMap(([attribute, value]) => redHealth(name, attribute, value, 'transient')),
  );
}

/** Returns a finding if this is a health attribute with the value `red`. */
export function redHealth(node: string, attribute: string, value: string, kind: 'transient' | 'permanent'): Finding[] {
  if (!attribute.startsWith('#health') || value.toLowerCase() !== 'red') return [];
  const command = kind === 'transient' ? 'status-attr' : 'attribute';
  return [
    {
      id: 'node-health-red',
      severity: 'warning',
      about: node,
      reason: `${attribute} is red. With a node-health-strategy, that keeps resources off ${node}.`,
      fix: `Repair the node. If no agent resets the attribute: crm node ${command} ${node} delete '${attribute}'`,
    },
  ];
}
