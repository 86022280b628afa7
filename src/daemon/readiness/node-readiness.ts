/** Connects the readiness checks to the running daemon. */

import { mkdirSync, watch } from 'node:fs';
import { join } from 'node:path';
import { usPerMs } from '../../core/base/types.ts';
import { peerStatementOf } from '../../core/node/ownership/facts.ts';
import type { NodeState } from '../../core/node/state.ts';
import { packText } from '../../io/system/packing.ts';
import type { ClusterResource } from '../../protocol/cluster-model.ts';
import type { StepRequest } from '../../protocol/procedures.ts';
import {
  type CheckOutcomes,
  type CheckRequest,
  comparedFolder,
  type UnitObservation,
} from '../../protocol/readiness.ts';
import type { Activity } from '../activity.ts';
import type { NodeParts } from '../node-parts.ts';
import type { PeerChannel } from '../peer/channel.ts';
import { CheckProgram } from './check-program.ts';
import { Readiness, type RunInputs } from './readiness.ts';
import { describeResources, digestKeysOf, localAddresses } from './request.ts';

export interface ReadinessLinks {
  readonly activity: Activity;
  readonly channel: PeerChannel;
  readonly resources: () => readonly ClusterResource[];
  readonly observe: (observations: readonly UnitObservation[]) => void;
  readonly performStep: (request: StepRequest) => Promise<unknown>;
}

/** One copy runs, and one waits in the agent host's queue for the changes that the first has missed. */
const copiesMax = 2;
const rehearsalPauseMs = { min: 60_000, max: 3_600_000 };

export function nodeReadiness(
  parts: NodeParts,
  { activity, channel, resources, observe, performStep }: ReadinessLinks,
): Readiness {
  const { engine, clock, directories, host } = parts;
  const { self, peer } = engine.node.options;
  const program = new CheckProgram(host, directories.runDir, () => readiness.noteChange());
  let copies = 0;
  let isRehearsing = false;
  let attempt: { readonly lastMs: number; readonly pauseMs: number } | undefined;
  const inBackground = async (table: string): Promise<void> => {
    await performStep({ table, step: 'background', packed: packText('{}') });
    readiness.noteChange();
  };
  const copyFiles = (): void => {
    copies += 1;
    void inBackground('fileSync').then(() => (copies -= 1));
  };
  const rehearse = (): void => {
    isRehearsing = true;
    // The pause doubles while the attempts leave no result.
    const lastMs = readiness.rehearsal?.lastMs ?? 0;
    const pauseMs =
      lastMs === attempt?.lastMs ? Math.min(2 * attempt.pauseMs, rehearsalPauseMs.max) : rehearsalPauseMs.min;
    attempt = { lastMs, pauseMs };
    void inBackground('automaticRehearsal').then(() => setTimeout(() => (isRehearsing = false), pauseMs).unref());
  };
  const run = async (inputs: RunInputs): Promise<CheckOutcomes> => {
    const described = describeResources(engine.node, resources(), parts.crm?.calls ?? {});
    const digestKeys = digestKeysOf(engine.transport.authentication);
    const hasDiskAlarm = parts.journal.trouble()?.code.startsWith('disk-');
    const request: CheckRequest = {
      ...inputs,
      ...described,
      self,
      peer,
      directories,
      digestKeys,
      localAddresses: localAddresses(),
      hasDiskAlarm,
    };
    const placement = placementOf(engine.node);
    const outcomes = await program.run(request);
    if (placement === placementOf(engine.node))
      observe(Object.values(outcomes).flatMap((one) => ('error' in one ? [] : (one.units ?? []))));
    if (copies < copiesMax && Object.values(outcomes).some((one) => 'asksForCopy' in one && one.asksForCopy))
      copyFiles();
    if (!isRehearsing && Object.values(outcomes).some((one) => 'asksForRehearsal' in one && one.asksForRehearsal))
      rehearse();
    return outcomes;
  };
  const readiness = new Readiness({
    channel,
    placement: () => placementOf(engine.node),
    run: (inputs) => run(inputs).catch(({ message }: Error) => ({ program: { error: message } })),
    endProgram: () => program.close(),
    watchAgents: (changed) => watchFolder(join(directories.runDir, comparedFolder), changed),
    mask: parts.maskOutput ?? String,
    nowMs: () => clock.nowUs() / usPerMs,
    activity,
    log: parts.log,
  });
  return readiness;
}

function placementOf(node: NodeState): string | undefined {
  if (!node.hostReady || node.options.awaitsCib === true) return undefined;
  const groups = node.groups.map((group) => [
    group.key,
    group.ownership,
    peerStatementOf(node, group)?.ownership,
    group.configuration.resources,
  ]);
  return JSON.stringify([node.peer.presence, groups]);
}

/** If the kernel has no watch left, the next regular run finds the change. */
function watchFolder(folder: string, changed: () => void): () => void {
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const watcher = watch(folder, { persistent: false }, changed).on('error', () => {});
    return () => watcher.close();
  } catch {
    return () => {};
  }
}
