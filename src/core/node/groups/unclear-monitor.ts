/**
 * Weighs a monitor's result against the health of the hosts. A failure on a stalled host counts as unknown for a while,
 * because a restart would stall too. A result that stays unknown on a healthy host becomes a failure.
 */

import type { Problem } from '../../base/result.ts';
import { usPerSecond } from '../../base/types.ts';
import { hostHealthOf, isStall, sicknessOf } from '../../health/report.ts';
import type { OperationOutcome } from '../agents.ts';
import { isLeftHere } from '../common-fault.ts';
import type { NodeState } from '../state.ts';
import type { Watch, WatchState } from './monitor-state.ts';

const reportSeconds = 30;
const escalateSeconds = 120;
const excuseSeconds = { suspect: 60, relapsing: 60, sick: escalateSeconds, recovering: 10 } as const;

/** It is called before the result is stored in the watch. */
export function weighResult(
  state: NodeState,
  watch: Watch,
  result: WatchState,
  outcome: OperationOutcome,
  type: string,
): WatchState {
  const isClear = result === 'running' || result === 'stopped';
  if (watch.unclear !== undefined && (isClear || watch.resultCount === 0)) watch.unclear = undefined;
  if (isClear) return result;
  const { nowUs, attributes } = state;
  const { own, peer, isFailoverOn } = hostHealthOf(attributes.hidden, attributes.peerHidden);
  if (result === 'failed' && own === undefined) return result;
  const isSick = own?.stage === 'sick';
  watch.unclear ??= {
    sinceUs: own === undefined ? watch.checkedUs : nowUs,
    wasSick: isSick,
    wasClear: watch.resultCount > 0,
  };
  const { unclear } = watch;
  const areBothSlow = isStall(own) && isStall(peer) && own?.stage === 'suspect' && peer?.stage === 'suspect';
  if (areBothSlow || isLeftHere(state) || (unclear.wasSick && (!isSick || peer !== undefined))) unclear.sinceUs = nowUs;
  unclear.wasSick = isSick;
  const seconds = (nowUs - unclear.sinceUs) / usPerSecond;
  // If a restart has not made the result clear, another one would not either.
  if (own === undefined)
    return isFailoverOn && watch.proven && unclear.wasClear && seconds >= escalateSeconds ? 'failed' : result;
  if (!isFailoverOn && peer === undefined) return result;
  if (
    own.kind === 'systemd' &&
    own.stage !== 'recovering' &&
    outcome === 'timeout' &&
    /^(systemd|service|lsb)\b/.test(type)
  )
    return 'unknown';
  return isStall(own) && seconds < excuseSeconds[own.stage] ? 'unknown' : result;
}

/** That is often the first sign of a sick host. */
export const hasNewlyUnclearMonitor = ({ groups, nowUs }: NodeState): boolean =>
  groups.some(({ monitor }) =>
    monitor.watches.some(({ unclear }) => unclear && nowUs - unclear.sinceUs < reportSeconds * usPerSecond),
  );

/** Returns a problem for each monitor that has long had no clear result, unless a sickness explains that. */
export function unclearMonitors({ groups, attributes, options, nowUs }: NodeState): Problem[] {
  if ((sicknessOf(attributes.hidden)?.stage ?? 'suspect') !== 'suspect') return [];
  const isOverdue = ({ lastResult, proven, unclear, dueUs, check }: Watch): boolean =>
    lastResult === 'unknown' &&
    proven &&
    (dueUs ?? check) !== undefined &&
    nowUs - (unclear?.sinceUs ?? nowUs) >= reportSeconds * usPerSecond;
  return groups
    .filter(({ monitor }) => monitor.watches.some(isOverdue))
    .map(({ key }) => ({ code: 'monitor-unclear', fields: { group: key, node: options.self } }));
}
