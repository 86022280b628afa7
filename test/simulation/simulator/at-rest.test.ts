/**
 * Tests that the core's shortcuts for an idle node change nothing. Every step of simulated runs is taken twice:
 * normally, and with all cached results discarded. The effects and the state must be equal.
 */

import { isDeepStrictEqual } from 'node:util';
import { expect, it, vi } from 'vitest';
import type { NodeEvent } from '../../../src/core/node/events.ts';
import type { NodeState } from '../../../src/core/node/state.ts';
import { crmPlan, runCrm } from './crm-runs.ts';
import { skipIfPlanLacksCore } from './previous/skip.ts';
import { runPlan } from './run-seed.ts';
import { drawPlan } from './swarm.ts';

type NodeModule = typeof import('../../../src/core/node/step.ts');

const seen = { steps: 0, atRest: 0, answers: 0, different: [] as string[] };

vi.mock('../../../src/core/node/step.ts', async (importOriginal) => {
  const original = await importOriginal<NodeModule>();
  const stepNode: NodeModule['stepNode'] = (state, event) => {
    // Clone both in one call, because the core compares some lists by identity.
    const copy = structuredClone({ state, event });
    const restBefore = state.idle;
    const effects = original.stepNode(state, event);
    compare(state, effects, copy.state, original.stepInFull(forgetful(copy), copy.event), event);
    seen.steps++;
    const isAtRest = restBefore !== undefined && state.idle === restBefore;
    if (isAtRest) seen.atRest++;
    if (isAtRest && event.type === 'operationResult') seen.answers++;
    return effects;
  };
  return { ...original, stepNode };
});

function forgetful({ state, event }: { state: NodeState; event: NodeEvent }): NodeState {
  state.nowUs = event.nowUs;
  state.effects = [];
  state.idle = undefined;
  state.published.report = undefined;
  state.listsMemo = undefined;
  return state;
}

function compare(state: NodeState, effects: unknown, copy: NodeState, expected: unknown, event: NodeEvent): void {
  if (isDeepStrictEqual(effects, expected) && isDeepStrictEqual(known(state), known(copy))) return;
  const names = (Object.keys(state) as (keyof NodeState)[]).filter(
    (name) => !isDeepStrictEqual(state[name], copy[name]),
  );
  seen.different.push(`${event.type} at ${event.nowUs}: ${names.join(' ')}`);
}

/** Returns the state without its caches. */
const known = (state: NodeState): NodeState => ({ ...state, idle: undefined, listsMemo: undefined });

it.for([1, 3, 7])('seed %i: the skipped work would have changed nothing', (seed, context) => {
  skipIfPlanLacksCore(context, drawPlan(seed));
  Object.assign(seen, { steps: 0, atRest: 0, different: [] });
  expect(runPlan({ ...drawPlan(seed), faultsForMs: 20_000 }).violation).toBeUndefined();
  expect(seen.different.slice(0, 5)).toEqual([]);
  expect(seen.atRest).toBeGreaterThan(seen.steps / 10);
});

const monitoring = { intervalMs: 500, intervalsMs: {}, failuresMax: 2, failureWindowMs: 10_000 };

it.for([
  ['haresources', 3, drawPlan, runPlan],
  ['a chain in crm mode', 2, crmPlan, runCrm],
  ['a promotable clone', 9, crmPlan, runCrm],
] as const)(
  '%s: the work skipped after an unchanged monitor result would have changed nothing',
  ([, seed, draw, run], context) => {
    Object.assign(seen, { steps: 0, atRest: 0, answers: 0, different: [] });
    const plan = draw(seed);
    const setup = { ...plan.setup, monitoring, keepaliveMs: 100, versions: ['present', 'present'] } as const;
    skipIfPlanLacksCore(context, { ...plan, setup });
    const deaths = [6000, 9000, 12_000].flatMap((atMs) =>
      plan.faults
        .filter(({ kind }) => kind === 'death')
        .slice(0, 1)
        .map((fault) => ({ ...fault, atMs })),
    );
    expect(run({ ...plan, setup, faults: [...plan.faults, ...deaths], faultsForMs: 20_000 }).violation).toBeUndefined();
    expect(seen.different.slice(0, 5)).toEqual([]);
    expect(seen.answers).toBeGreaterThan(5);
  },
);
