/**
 * Runs the steps of a switch between Pacemaker and Pairbeat (steps.ts) from the one that the record names, and keeps
 * the record (switch-state.ts) up to date. A failed step leaves everything as it is, in maintenance mode: the user
 * decides whether to continue or to go back.
 */
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { type Machine, onEach, removeFile } from './machine.ts';
import { checkInstalled, type ManagerName, managers, otherThan } from './managers.ts';
import { markerPathIn } from './marker.ts';
import { type StepContext, steps } from './steps.ts';
import { type StepName, type SwitchState, stepNames } from './switch-state.ts';

export interface SwitchEnvironment {
  readonly machines: readonly [Machine, Machine];
  readonly acceptsActions: boolean;
  readonly interrupted: AbortSignal;
  /** How long one step waits for the cluster. */
  readonly waitMs: number;
  convertCib(cib: Cib): Result<string>;
  save(state: SwitchState | undefined): Result<void>;
  onStep(step: StepName, from: ManagerName, to: ManagerName): void;
}

const pollMs = 1000;

/** Returns the state in which the way back begins. */
export function turnBack(state: SwitchState): SwitchState {
  if (state.isGoingBack) return state;
  const returnsAgentFiles = stepNames.indexOf(state.step) >= stepNames.indexOf('start');
  // The first manager has not been stopped yet, so only its maintenance is left to end.
  return {
    ...state,
    isGoingBack: true,
    returnsAgentFiles,
    step: state.step === 'maintenance' ? 'manage' : 'maintenance',
  };
}

/** Returns the manager that runs the resources at the end. */
export async function runSwitch(initial: SwitchState, environment: SwitchEnvironment): Promise<Result<ManagerName>> {
  let state = initial;
  const to = state.isGoingBack ? otherThan(state.target) : managers[state.target];
  const from = otherThan(to.name);
  const { machines, acceptsActions, interrupted, convertCib } = environment;
  const update = (change: Partial<SwitchState>): Result<void> => {
    state = { ...state, ...change };
    return environment.save(state);
  };
  // This comes before the record changes, so that a switch whose way back is refused can still be continued.
  const installed = await onEach(machines, (machine) => checkInstalled(machine, to));
  if (!installed.ok) return installed;
  // A node may have rebooted during an interruption, and has then lost its manager and its attributes.
  const first = stepNames.indexOf(state.step === 'probe' || state.step === 'manage' ? 'start' : state.step);
  for (const step of stepNames.slice(first)) {
    const saved = update({ step });
    if (!saved.ok) return saved;
    if (interrupted.aborted) return failure('switch-interrupted');
    environment.onStep(step, from.name, to.name);
    const endMs = performance.now() + environment.waitMs;
    const context: StepContext = {
      state,
      machines,
      from,
      to,
      acceptsActions,
      convertCib,
      saveSnapshot: (snapshot) => update({ snapshot }),
      async pause() {
        if (interrupted.aborted || performance.now() >= endMs) return false;
        await sleep(pollMs);
        return true;
      },
    };
    const done = await steps[step](context);
    if (!done.ok) return interrupted.aborted ? failure('switch-interrupted') : done;
  }
  const unmarked = await onEach(machines, (machine) => removeFile(machine, markerPathIn()));
  if (!unmarked.ok) return unmarked;
  const removed = environment.save(undefined);
  return removed.ok ? success(to.name) : removed;
}

/** Admits one switch at a time on this node. The lock is an abstract socket, which ends with its process. */
export function lockSwitch(): Promise<Result<void>> {
  return new Promise((resolve) => {
    const server = createServer((connection) => connection.destroy()).unref();
    server.once('error', () => resolve(failure('switch-running')));
    server.listen('\0pairbeat-switch', () => resolve(success(undefined)));
  });
}
