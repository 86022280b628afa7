/**
 * The work of `pairbeat add witness` on one host: the steps of `pairbeat witness`, and a file with the former and the new
 * settings. These have secrets, so they stay out of the task's record.
 */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { ask } from '../../../client/connection.ts';
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import { failure, success } from '../../../core/base/result.ts';
import { removeDurably, replaceDurably } from '../../../durable/files.ts';
import { hasSystemd } from '../../../io/agents/unit-drop-in.ts';
import { textAt } from '../../../io/health/kernel-files.ts';
import { preparationFaults, preparedWatchdog } from '../../../readiness/host/watchdog-check.ts';
import { runProgram } from '../init/systemd.ts';
import type { NodeStep, StepTable } from '../runner/node-steps.ts';
import { localNode } from '../witness/local-node.ts';
import type { PairNode, WitnessChoice } from '../witness/steps.ts';
import { credentialsIn, type WitnessFiles } from '../witness/witness-files.ts';
import { type FoundWatchdog, findWatchdog } from './find-watchdog.ts';
import { prepareWatchdog, removePreparation } from './prepare-watchdog.ts';

/** The files at the begin, with the watchdog, and with the witness too. */
export type Stages = { readonly [Name in 'before' | 'armed' | 'after']: WitnessFiles };
export type Stage = keyof Stages;

export interface HostWatchdog {
  readonly found: FoundWatchdog;
  /** The device of an earlier preparation. */
  readonly prepared: string | undefined;
  readonly isReady: boolean;
}

interface WitnessSteps extends PairNode {
  readonly find: NodeStep<{ readonly device: string }, HostWatchdog>;
  /** Without a device, it removes the preparation. */
  readonly prepare: NodeStep<{ readonly device: string | undefined }, unknown>;
  readonly checkArmed: NodeStep<object, unknown>;
  readonly stage: NodeStep<Stages>;
  readonly apply: NodeStep<{ readonly from: Stage; readonly to: Stage }, unknown>;
  /** Deletes the file. Before that, it deletes the record at an unused witness, and returns false if that has failed. */
  readonly discard: NodeStep<{ readonly unused?: WitnessChoice | undefined; readonly of?: Stage }, boolean>;
}

export const parseStages: JsonParser<Stages> = jsonParser({ type: 'object', required: ['before', 'armed', 'after'] });

export const witnessSteps: StepTable<WitnessSteps> = {
  name: 'witness',
  on({ node, runDir, stateDir }) {
    const [steps, path] = [localNode(runDir), join(stateDir, 'witness-change.json')];
    return {
      ...steps,
      async find({ device }) {
        const status = await ask(runDir, 'status', {});
        if (!status.ok) return status;
        const { watchdog } = status.value;
        const isArmed = watchdog?.device === device && watchdog.state === 'armed';
        const file = statSync(device, { throwIfNoEntry: false });
        if (file === undefined && !hasSystemd(runDir)) return failure('witness-watchdog-needs-systemd', { node });
        if (file?.isCharacterDevice() === false && !isArmed) return failure('witness-watchdog-missing', { device });
        const found = await findWatchdog(runProgram, device, status.value.hostPid);
        if (!found.ok) return found;
        const prepared = preparedWatchdog();
        const isPrepared = !hasSystemd(runDir) || (prepared === device && preparationFaults(device).length === 0);
        const isReady = isArmed && isPrepared && watchdog.doubt !== 'test-failed';
        return success({ found: found.value, prepared, isReady });
      },
      async prepare({ device }) {
        if (!hasSystemd(runDir)) return success(undefined);
        if (device === undefined) return removePreparation(runProgram);
        const status = await ask(runDir, 'status', {});
        return status.ok ? prepareWatchdog(runProgram, device, status.value.hostPid) : status;
      },
      async checkArmed() {
        const status = await ask(runDir, 'status', {});
        if (!status.ok) return status;
        const { device = 'The watchdog', state, reason = '' } = status.value.watchdog ?? {};
        return state === 'armed' ? success(undefined) : failure('witness-watchdog-missing', { device, reason });
      },
      stage: async (stages) => success(replaceDurably(path, JSON.stringify(stages), 0o600)),
      async apply({ from, to }) {
        const stages = parseStages(textAt(path));
        if (!stages.ok) return failure('procedure-step-failed', { node, reason: `${path} is missing or damaged.` });
        return steps.install({ from: stages.value[from], to: stages.value[to] });
      },
      async discard({ unused, of = 'after' }) {
        const stages = parseStages(textAt(path));
        const access = unused && stages.ok && { witness: unused, credentials: credentialsIn(stages.value[of]) };
        const isForgotten = !access || (await steps.forget(access)).ok;
        removeDurably(path);
        return success(isForgotten);
      },
    };
  },
};
