/**
 * Raises an alarm if the two nodes have different CIBs for too long. While they differ, other rules start and move
 * nothing; this file only reports it. That is harmless for the moment that a commit takes, but the administrator must
 * learn of a lasting difference before a takeover is needed.
 */
import { arm, disarm } from '../../base/timers.ts';
import { usPerSecond } from '../../base/types.ts';
import { endAlarm, hasAlarm, raiseAlarm } from '../alarms.ts';
import { digestDigits } from '../ownership/crm-report.ts';
import type { NodeState } from '../state.ts';
import { peerCrmReport } from './coordinator.ts';
import type { CrmState } from './crm-state.ts';

const code = 'crm-configurations-differ';
const timerName = 'crm difference';
/** Long enough for a commit, or for an administrator to copy a file to the other node. */
const gracePeriodUs = 10 * usPerSecond;

/**
 * Raises the alarm once the CIBs have differed for the grace period, and ends it when they agree or the peer is absent.
 * It runs after each event, so its timer only has to wake the daemon when the period is over.
 */
export function settleConfigurationDifference(state: NodeState, crm: CrmState): void {
  // The peer's keepalives carry the first `digestDigits` digits of the digest of its CIB. An absent peer has no digest.
  const peerDigest = peerCrmReport(state)?.configuration;
  const ownDigest = state.options.crm?.digest.slice(0, digestDigits);
  if (peerDigest === undefined || peerDigest === ownDigest) {
    if (crm.differsSinceUs === undefined) return;
    crm.differsSinceUs = undefined;
    disarm(state.timers, timerName);
    return endAlarm(state, code);
  }
  crm.differsSinceUs ??= state.nowUs;
  const dueUs = crm.differsSinceUs + gracePeriodUs;
  if (state.nowUs < dueUs) return arm(state.timers, timerName, dueUs);
  if (hasAlarm(state, code)) return;
  const problem = { code, fields: { peer: state.options.peer } };
  raiseAlarm(state, problem);
  state.effects.push({ type: 'log', level: 'error', message: problem });
}
