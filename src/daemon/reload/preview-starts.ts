/**
 * Predicts for a dry run which groups a reload would start on this node. That includes indirect starts: a newly added
 * fence device may fence a silent peer, after which its groups start here. Two copies of the node machine are
 * simulated, one with the new settings and one without, and the difference is the result. The real node is not
 * affected.
 *
 * The node machine is the daemon's pure state machine for membership, fencing and resources: it takes events and
 * returns effects. `fenced` in the result means that the start follows a fencing or a power query of the peer.
 */

import { type Microseconds, usPerSecond } from '../../core/base/types.ts';
import { dumpNode, restoreNode } from '../../core/journal/recording/checkpoint.ts';
import type { NodeEffect } from '../../core/node/effects.ts';
import type { NodeEvent } from '../../core/node/events.ts';
import type { NodeSettings } from '../../core/node/settings.ts';
import type { NodeState } from '../../core/node/state.ts';
import { nodeDeadline, stepNode } from '../../core/node/step.ts';
import type { ReloadStartReport } from '../../protocol/schemas.ts';

/** The simulated time. Later starts are not attributed to the reload. */
const horizonUs = 30 * usPerSecond;
/** Limits the work of one simulation, because it blocks the daemon. */
const stepsMax = 2000;

export function previewStarts(node: NodeState, settings: NodeSettings, nowUs: Microseconds): ReloadStartReport[] {
  // Each `restoreNode` builds an independent copy from this snapshot.
  const before = dumpNode(node);
  const startsWithoutReload = simulateStarts(restoreNode(before), { type: 'timer', nowUs });
  const startsWithReload = simulateStarts(restoreNode(before), { type: 'reconfigure', nowUs, settings });
  return startsWithReload.filter(({ group }) => !startsWithoutReload.some((start) => start.group === group));
}

function simulateStarts(node: NodeState, first: NodeEvent): ReloadStartReport[] {
  const starts: ReloadStartReport[] = [];
  const queue: NodeEvent[] = [first];
  const untilUs = first.nowUs + horizonUs;
  let nowUs = first.nowUs;
  let fenced = false;
  for (let steps = 0; steps < stepsMax; steps++) {
    const event = queue.shift();
    if (event === undefined) {
      // No event is waiting, so time jumps to the node machine's next timer.
      const dueUs = nodeDeadline(node);
      if (dueUs === undefined || dueUs > untilUs) break;
      nowUs = Math.max(nowUs, dueUs);
    }
    for (const effect of stepNode(node, event ?? { type: 'timer', nowUs })) {
      // With `power`, the probe asks the device whether the peer is powered off. For a peer that is up, that only tests the device.
      const asksIfOff = effect.type === 'probeFenceDevice' && effect.power === true && node.peer.presence !== 'up';
      if (effect.type === 'fence' || asksIfOff) fenced = true;
      const group = startedBy(effect);
      if (group !== undefined && !starts.some((start) => start.group === group)) starts.push({ group, fenced });
      const answer = answerTo(effect, nowUs);
      if (answer !== undefined) queue.push(answer);
    }
  }
  return starts;
}

/**
 * Returns the group that the effect starts. A start carries evidence, the reason why it is safe. The evidence
 * `heldHere` means that the group already runs on this node, so that start does not count.
 */
const startedBy = (effect: NodeEffect): string | undefined =>
  effect.type === 'operation' && effect.operation.action === 'start' && effect.evidence?.kind !== 'heldHere'
    ? effect.operation.group
    : undefined;

/**
 * Returns the result of an effect, assuming that every operation and device succeeds and that the silent peer is off.
 */
function answerTo(effect: NodeEffect, nowUs: Microseconds): NodeEvent | undefined {
  switch (effect.type) {
    case 'operation': {
      const { id, action } = effect.operation;
      // Announcing an address again (gratuitous ARP) has no result.
      if (action === 'announce') return undefined;
      const result = {
        id,
        outcome: action === 'status' ? 'running' : 'done',
        startedUs: nowUs,
        finishedUs: nowUs,
      } as const;
      return { type: 'operationResult', nowUs, result };
    }
    case 'fence':
      return { type: 'fenceResult', nowUs, attempt: effect.attempt, outcome: 'confirmed', verified: true, detail: '' };
    case 'probeFenceDevice': {
      const power = effect.power === true ? { power: 'off' as const } : {};
      return { type: 'fenceDeviceProbed', nowUs, device: effect.device, ok: true, detail: '', ...power };
    }
    case 'unfence':
      return { type: 'unfenceResult', nowUs, id: effect.id, device: effect.device, outcome: 'open', detail: '' };
    // The node machine waits for the confirmation that a state file has been written.
    case 'persist':
      return { type: 'recordPersisted', nowUs, recordId: effect.recordId, ok: true };
    default:
      return undefined;
  }
}
