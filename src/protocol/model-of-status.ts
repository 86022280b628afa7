/**
 * Returns the model of the cluster (cluster-model.ts) from a status report, for the commands that render it. During an
 * upgrade a new command may meet a daemon of an earlier release, which sends no model. One is then put together from the
 * other fields. It knows no groups, clones or standby of crm mode, and judges a failover only for the pair as a whole.
 */
import type { ClusterModel, ClusterResource, ResourceOnNode, Survival } from './cluster-model.ts';
import { healthOf } from './health.ts';
import type { GroupReport, StatusReport } from './status.ts';

export function modelOf(status: StatusReport): ClusterModel {
  return status.cluster ?? modelOfEarlierRelease(status);
}

export function servingNodesOf({ resources }: ClusterModel): string[] {
  // A plain clone runs on both nodes, so it counts only where there is nothing else to go by.
  const exclusive = resources.filter(({ clone, promotable }) => clone === undefined || promotable);
  return [...new Set((exclusive.length > 0 ? exclusive : resources).flatMap(({ servingOn }) => servingOn))].sort();
}

function modelOfEarlierRelease(status: StatusReport): ClusterModel {
  const nodes = status.nodes.map(({ name, status: membership }) => ({
    name,
    online: membership === 'up' || membership === 'active',
    standby: false,
    maintenance: false,
  }));
  const canFailOver = status.protection.state !== 'CANNOT FAIL OVER' && nodes.every(({ online }) => online);
  const survival: Survival = canFailOver ? { answer: 'yes' } : { answer: 'no', reason: status.protection.reason };
  const survivesLossOf = Object.fromEntries(nodes.map(({ name }) => [name, survival]));
  const { state, reasons } = healthOf(status);
  const severity = state === 'down' ? 'down' : 'degraded';
  return {
    nodes,
    resources: status.groups.flatMap((group) =>
      group.resources.map((id) => ({ ...resourceOf(group, id), survivesLossOf })),
    ),
    verdict: {
      state,
      canFailOver,
      reasons: reasons.map((text) => ({ state: severity, code: severity, text, advice: '' })),
    },
  };
}

function resourceOf(
  { key, holdings, unmanaged, monitoring }: GroupReport,
  id: string,
): Omit<ClusterResource, 'survivesLossOf'> {
  const failures = {
    failCount: monitoring?.failures ?? 0,
    ...(monitoring === undefined ? {} : { failureThreshold: monitoring.failuresMax }),
  };
  const on = Object.entries(holdings).map(([node, holding]) => [node, { state: stateOf(holding), ...failures }]);
  return {
    id,
    key,
    agent: id.split('::')[0] ?? id,
    group: key,
    shouldRun: true,
    managed: unmanaged === undefined,
    servingOn: Object.keys(holdings).filter((node) => holdings[node] === 'running'),
    on: Object.fromEntries(on),
  };
}

function stateOf(holding: string): ResourceOnNode['state'] {
  if (holding.endsWith('-failed')) return 'failed';
  return (['running', 'starting', 'stopping', 'stopped'] as const).find((state) => state === holding) ?? 'unknown';
}
