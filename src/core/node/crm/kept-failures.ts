/**
 * Keeps a failure beyond its `failure-timeout` while the peer fails too. Otherwise the failures of the two nodes would
 * expire in turn, and each expiry would move the healthy resources that must run with the failed one.
 */

import { type Microseconds, usPerSecond } from '../../base/types.ts';
import type { CrmResource } from '../../config/crm-configuration.ts';
import { countTry, isPeerSick, isServiceAgent, nextTryUs } from '../common-fault.ts';
import { findGroup } from '../groups/find-group.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { isHeld, type OwnershipState } from '../ownership/ownership-state.ts';
import type { NodeState } from '../state.ts';
import type { OwnFailure } from './crm-state.ts';
import { colocatedSets } from './services.ts';

/** A restart on the peer leaves a service stopped for a moment. */
const restartGapUs = 2 * usPerSecond;

/** Notes the peer's state, and returns when the failure expires. Without a healthy peer, nothing is kept. */
export function expiryOf(state: NodeState, { resource, task, lastUs }: OwnFailure, timeoutUs: number): Microseconds {
  const { nowUs, peer, options } = state;
  const usualUs = lastUs + timeoutUs;
  const group = findGroup(state, resource);
  if (group === undefined || options.crm === undefined || task === 'stop' || isPeerSick(state)) return usualUs;
  const together = colocatedSets(options.crm).get(resource) ?? [];
  const services = together.filter(({ agent }) => isServiceAgent(agent));
  if (services.length < 2 || peer.presence !== 'up' || peer.report?.stage !== 'member') return usualUs;

  const atPeer = ({ id }: CrmResource): OwnershipState => {
    const member = findGroup(state, id);
    return (member && peerStatementOf(state, member)?.ownership) ?? 'stopped';
  };
  const failing = new Set(peer.report.crm?.failures.filter(({ count }) => count > 0).map((one) => one.resource));
  const isInDoubt = together.some((member) => failing.has(member.id) || atPeer(member) === 'starting');
  const isServing = services.some((member) => isHeld(atPeer(member)));
  const { healthySinceUs = nowUs, idleSinceUs = nowUs } = group.seenOnPeer ?? { healthySinceUs: 0, idleSinceUs: 0 };
  group.seenOnPeer = { ...(!isInDoubt && { healthySinceUs }), ...(!isServing && { idleSinceUs }) };
  const keptUs = Math.min(
    nextTryUs(state, group, lastUs),
    isInDoubt ? Number.POSITIVE_INFINITY : healthySinceUs + timeoutUs,
    isServing ? Number.POSITIVE_INFINITY : idleSinceUs + restartGapUs,
  );
  if (keptUs > usualUs) countTry(state, group, lastUs);
  return Math.max(usualUs, keptUs);
}
