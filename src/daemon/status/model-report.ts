/**
 * Builds the model of the cluster (protocol/cluster-model.ts) and its one verdict. The `condition` and `protection`
 * sections of the status are two views of that verdict. An alarm is a lasting problem, such as a full disk.
 */
import type { Problem } from '../../core/base/result.ts';
import type { Engine } from '../../core/engine.ts';
import { protectionOf } from '../../core/node/status/protection.ts';
import { describe } from '../../messages/catalogue.ts';
import type { Survival, VerdictReason } from '../../protocol/cluster-model.ts';
import type { GroupReport, NodeReport, StatusReport } from '../../protocol/status.ts';
import { presentTroubles } from './condition-report.ts';
import { modelNodes, modelResources } from './model-resources.ts';

export interface ModelInputs {
  readonly engine: Pick<Engine, 'node' | 'transport'>;
  readonly nodes: readonly NodeReport[];
  readonly groups: readonly GroupReport[];
  readonly alarms: readonly Problem[];
  readonly nowUs: number;
}

/** The alarms which mean that clients cannot reach a service. */
const outageAlarms: ReadonlySet<string> = new Set(['address-unreachable', 'no-carrier']);

export function modelReport(inputs: ModelInputs): Required<Pick<StatusReport, 'cluster' | 'condition' | 'protection'>> {
  const { engine, nodes, groups, alarms, nowUs } = inputs;
  const { node } = engine;
  const protection = protectionOf(node);
  const { text, advice } = reasonOf('degraded', protection);
  const canFailOver = protection.state !== 'CANNOT FAIL OVER' && node.peer.presence === 'up';
  const survival: Survival = canFailOver ? { answer: 'yes' } : { answer: 'no', reason: text };
  const all: VerdictReason[] = [
    ...presentTroubles(engine, nodes, nowUs).map(({ state, problem }) => reasonOf(state, problem)),
    ...(canFailOver ? [] : [{ ...reasonOf('degraded', protection), blocksFailover: true as const }]),
    ...(node.split === undefined
      ? []
      : [reasonOf('degraded', { code: 'split-record', fields: { groups: node.split.groups.join(' ') } })]),
    ...alarms.map((alarm) => reasonOf(outageAlarms.has(alarm.code) ? 'down' : 'degraded', alarm)),
  ];
  const reasons = all.sort((left, right) => Number(right.state === 'down') - Number(left.state === 'down'));
  const resources = modelResources(node, groups).map((resource) => ({
    ...resource,
    survivesLossOf: resource.shouldRun ? Object.fromEntries(nodes.map(({ name }) => [name, survival])) : {},
  }));
  return {
    cluster: {
      nodes: modelNodes(node),
      resources,
      verdict: { state: reasons[0]?.state ?? 'ok', canFailOver, reasons },
    },
    condition: {
      state: reasons[0]?.state ?? 'healthy',
      troubles: reasons.map(({ blocksFailover: _, ...trouble }) => trouble),
    },
    protection: { state: protection.state, reason: text, advice },
  };
}

function reasonOf(state: VerdictReason['state'], problem: Problem): VerdictReason {
  const { what, advice } = describe(problem);
  return { state, code: problem.code, text: what, advice };
}
