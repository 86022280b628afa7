/**
 * Which groups would be started here because of a reload, also by a way round (a device that is named now fences the silent
 * peer, and then what it ran is started). Played on a copy of the node, once with the new settings and once without them:
 * the difference is the reload's. Nothing leaves this file.
 */

import { type Microseconds, usPerSecond } from '../../core/base/types.ts';
import { dumpNode, restoreNode } from '../../core/journal/recording/checkpoint.ts';
import type { NodeEffect } from '../../core/node/effects.ts';
import type { NodeEvent } from '../../core/node/events.ts';
import type { NodeSettings } from '../../core/node/settings.ts';
import type { NodeState } from '../../core/node/state.ts';
import { nodeDeadline, stepNode } from '../../core/node/step.ts';
import type { ReloadStartReport } from '../../protocol/schemas.ts';

/** What comes later than that comes from something else. */
const horizonUs = 30 * usPerSecond;
const stepsMax = 2000;

export function previewStarts(node: NodeState, settings: NodeSettings, nowUs: Microseconds): ReloadStartReport[] {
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
      const dueUs = nodeDeadline(node);
      if (dueUs === undefined || dueUs > untilUs) break;
      nowUs = Math.max(nowUs, dueUs);
    }
    for (const effect of stepNode(node, event ?? { type: 'timer', nowUs })) {
      if (effect.type === 'fence' || (effect.type === 'probeFenceDevice' && effect.power === true)) fenced = true;
      const group = startedBy(effect);
      if (group !== undefined && !starts.some((start) => start.group === group)) starts.push({ group, fenced });
      const answer = answerTo(effect, nowUs);
      if (answer !== undefined) queue.push(answer);
    }
  }
  return starts;
}

const startedBy = (effect: NodeEffect): string | undefined =>
  effect.type === 'operation' && effect.operation.action === 'start' && effect.evidence?.kind !== 'heldHere'
    ? effect.operation.group
    : undefined;

/** Everything goes well, each device works, and the silent peer turns out to be off. */
function answerTo(effect: NodeEffect, nowUs: Microseconds): NodeEvent | undefined {
  switch (effect.type) {
    case 'operation': {
      const { id, action } = effect.operation;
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
    case 'persist':
      return { type: 'recordPersisted', nowUs, recordId: effect.recordId, ok: true };
    default:
      return undefined;
  }
}
