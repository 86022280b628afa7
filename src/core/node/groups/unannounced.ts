/**
 * Maintains the alarm for an address whose announcement could not be sent. The announcement is repeated with a growing
 * delay, and the alarm ends when it succeeds or the address leaves this node.
 */
import { arm, disarm } from '../../base/timers.ts';
import { usPerSecond } from '../../base/types.ts';
import type { OperationResult } from '../agents.ts';
import { endAlarm, raiseAlarm } from '../alarms.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import type { NodeState } from '../state.ts';
import { findGroup } from './find-group.ts';
import { operationFor } from './group-driver.ts';

const code = 'address-unannounced';
const timerName = 'announce again';
const firstDelayUs = 2 * usPerSecond;
const longestDelayUs = 60 * usPerSecond;

export function noteAnnouncement(state: NodeState, { id, outcome, unannounced }: OperationResult): void {
  if (unannounced === undefined) {
    for (const [written, { operation }] of state.unannounced ?? [])
      if (operation === id && outcome === 'done') forget(state, written);
    return;
  }
  const { group, index, resource, reason } = unannounced;
  const configured = findGroup(state, group)?.configuration.resources[index]?.written;
  state.unannounced ??= new Map();
  if (configured === undefined || state.unannounced.has(configured)) return;
  state.unannounced.set(configured, { resource, delayUs: firstDelayUs, dueUs: state.nowUs + firstDelayUs });
  const problem = { code, fields: { resource: resource.written, node: state.options.self, reason } };
  raiseAlarm(state, problem, subjectOf(configured));
  state.effects.push({ type: 'log', level: 'error', message: problem });
}

export function settleUnannounced(state: NodeState): void {
  const { unannounced, nowUs } = state;
  if (unannounced === undefined) return;
  for (const [written, { resource, delayUs: lastDelayUs, dueUs }] of unannounced) {
    const isIt = (one: typeof resource): boolean => one.written === written;
    const group = state.groups.find((one) => isHeld(one.ownership) && one.configuration.resources.some(isIt));
    if (group === undefined) forget(state, written);
    if (group === undefined || nowUs < dueUs) continue;
    const index = group.configuration.resources.findIndex(isIt);
    const operation = { ...operationFor(state, group, index, 'announce'), resource };
    const delayUs = Math.min(2 * lastDelayUs, longestDelayUs);
    unannounced.set(written, { resource, delayUs, dueUs: nowUs + delayUs, operation: operation.id });
    if (group.ownership === 'running') state.effects.push({ type: 'operation', operation });
  }
  if (unannounced.size === 0) disarm(state.timers, timerName);
  else arm(state.timers, timerName, Math.min(...[...unannounced.values()].map(({ dueUs }) => dueUs)));
}

function forget(state: NodeState, written: string): void {
  state.unannounced?.delete(written);
  endAlarm(state, code, subjectOf(written));
}

/** A group is named after its first resource, and this alarm must not be renamed with it. */
const subjectOf = (written: string): string => `(${written})`;
