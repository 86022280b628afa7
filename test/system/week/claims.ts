/** Compares what the daemons claim about the pair with what the outside observer sees. All of it is pure. */
import { healthOf } from '../../../src/protocol/health.ts';
import type { StatusReport } from '../../../src/protocol/status.ts';
import { describeNode, type NodeView } from './service.ts';

/** The verdict of one daemon, as monitoring receives it. */
export interface Claim {
  readonly node: string;
  readonly state: 'ok' | 'degraded' | 'down';
  readonly canFailOver: boolean;
  readonly reasons: readonly string[];
}

export function claimOf(status: StatusReport): Claim {
  const { state, reasons } = healthOf(status);
  return { node: status.node, state, canFailOver: status.protection.state !== 'CANNOT FAIL OVER', reasons };
}

/**
 * Names a claim that is better than the facts. `claims` has an entry for each daemon that answers, and `missingService`
 * says why the client is not served, if it is not.
 */
export function findFalseClaim(
  claims: readonly Claim[],
  nodes: readonly NodeView[],
  missingService: string | undefined,
): string | undefined {
  const content = claims.find(({ state }) => state === 'ok');
  if (content !== undefined && missingService !== undefined) return `${content.node} says OK, but ${missingService}`;
  const confident = claims.find(({ canFailOver }) => canFailOver);
  if (confident === undefined) return undefined;
  const claim = `${confident.node} says that the pair can fail over`;
  const silent = nodes.find(({ name }) => !claims.some(({ node }) => node === name));
  if (silent !== undefined) return `${claim}, but the daemon on ${silent.name} does not answer`;
  const withoutDatabase = nodes.find(({ running }) => !running.has('db'));
  return withoutDatabase && `${claim}, but ${describeNode(withoutDatabase)}`;
}

/** Names a claim that is worse than the facts of a pair on which everything runs. A warning may remain from the event. */
export function findFalseAlarm(claims: readonly Claim[]): string | undefined {
  const alarmed = claims.find(({ state }) => state === 'down');
  return alarmed && `${alarmed.node} says DOWN although everything runs: ${alarmed.reasons[0]}`;
}
