/** Deletes resources, and starts the services that go back to systemd. A host can do both without its peer. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { describeWithAdvice } from '../../../messages/catalogue.ts';
import type { InstallationHints } from '../../../postgresql/server/types.ts';
import { handOverName, statusNote } from '../../../protocol/procedures.ts';
import { findDefinition } from '../../resources.ts';
import { partsOf } from '../features.ts';
import type { NodeStep, StepTable } from '../runner/node-steps.ts';
import { resumedRecords } from '../runner/resume-unit.ts';
import { inOrder } from '../runner/run-procedure.ts';
import { type RunningPair, runningPair } from '../runner/running-pair.ts';
import type { Notes } from '../runner/task.ts';
import type { TaskRecords } from '../runner/task-record.ts';
import { waitFor } from '../runner/wait.ts';
import type { KeptVolume } from '../volume/give-back.ts';
import { checkReleased, withoutResources } from './delete.ts';
import { hostSteps } from './host-steps.ts';

export interface Deletion {
  readonly ids: readonly string[];
  /** The commit is refused unless each of these resources is still banned from that node. */
  readonly bans: readonly { readonly id: string; readonly node: string }[];
}

/** What systemd runs on one host afterwards. */
export interface HostServices {
  readonly ids: readonly string[];
  readonly volumes: readonly KeptVolume[];
  readonly databases: readonly InstallationHints[];
  readonly units: readonly string[];
}

export interface HandOver {
  readonly peer: string;
  readonly deletion: Deletion;
  readonly services: HostServices;
}

/** A server can need this long to boot. */
export const hostWaitMs: number = 600_000;

export const banId = (id: string): string => `pairbeat-remove-${id}`;

export const bannedNode = ({ configuration }: Cib, id: string): string | undefined =>
  configuration.constraints.filter((one) => one.kind === 'location').find((one) => one.id === banId(id))?.node;

const isLeft = (cib: Cib, id: string): boolean => findDefinition(cib, id) !== undefined;

export async function areDeleted(pair: RunningPair, ids: readonly string[]): Promise<boolean> {
  const cib = await pair.readCib();
  return cib.ok && !ids.some((id) => isLeft(cib.value, id));
}

export async function deleteBanned(pair: RunningPair, { ids, bans }: Deletion): Promise<Result<unknown>> {
  const committed = await pair.changeCib((cib) => {
    const free = bans.find(({ id, node }) => isLeft(cib, id) && bannedNode(cib, id) !== node);
    return free === undefined ? success(withoutResources(cib, ids)) : failure('remove-changing', { id: free.id });
  });
  // A commit can take effect although the loss of the peer has made it fail.
  return committed.ok || (await areDeleted(pair, ids)) ? success(undefined) : committed;
}

/** Ctrl-C does not end the wait, because it would leave a service that nobody starts. */
export async function startReleased(
  pair: RunningPair,
  node: string,
  services: HostServices,
  startUnit: (unit: string) => Promise<Result<unknown>>,
): Promise<Result<unknown>> {
  const { ids, units } = services;
  const steady = { pair, interrupted: new AbortController().signal };
  const released = await inOrder(
    () => waitFor(steady, hostWaitMs, () => checkReleased(pair, node, ids, units)),
    () => pair.on(node, hostSteps).giveBack({ units: [] }),
  );
  if (!released.ok) return released;
  // A service that fails to start must not keep the others stopped.
  const results: Result<unknown>[] = [];
  const blocked = new Set<string>();
  const enable = (unit: string): Promise<Result<unknown>> =>
    pair.on(node, hostSteps).setEnabled({ unit, isEnabled: true });
  // Volumes are mounted before a database starts.
  for (const part of partsOf('remove').toReversed())
    results.push(...(await part.start(pair, node, services, { blocked, enable })));
  for (const unit of units.filter((one) => !blocked.has(one))) results.push(await startUnit(unit));
  return results.find(({ ok }) => !ok) ?? released;
}

/** A unit that fails to start is systemd's from now on. */
export function startHere(pair: RunningPair, services: HostServices): Promise<Result<unknown>> {
  const [node] = pair.nodes;
  const startUnit = async (unit: string): Promise<Result<unknown>> =>
    success(await pair.on(node, hostSteps).start({ unit, watchMs: 0 }));
  return startReleased(pair, node, services, startUnit);
}

/** Only the administrator can decide on such a disk, and nobody sees the output of an unattended run. */
export function noteUndecided(notes: Notes, result: Result<unknown>): Result<unknown> {
  const isUndecided = !result.ok && result.problem.code.startsWith('volume-kept-disk-');
  if (isUndecided || (result.ok && notes.get(statusNote)))
    notes.set(statusNote, result.ok ? '' : describeWithAdvice(result.problem));
  return result;
}

/**
 * It returns the result of the commit. The command repeats the starts, and reports their failures. Because the command's
 * host can be lost, this host keeps a record of its own until the services run.
 */
export async function deleteAndStart(
  pair: RunningPair,
  plan: HandOver,
  records: TaskRecords,
): Promise<Result<unknown>> {
  const earlier = records.read();
  if (earlier.ok && earlier.value !== undefined && earlier.value.task !== handOverName)
    return failure('procedure-unfinished', { node: pair.nodes[0], task: earlier.value.task });
  records.write({
    task: handOverName,
    nodes: pair.nodes,
    request: {},
    plan,
    begun: 1,
    direction: 'perform',
    notes: {},
  });
  const deleted = await deleteBanned(pair, plan.deletion);
  const started = deleted.ok ? await startHere(pair, plan.services).catch(() => undefined) : deleted;
  if (deleted.ok && !started?.ok) await records.watch?.();
  else records.remove();
  return deleted;
}

export const handOverSteps: StepTable<{ readonly deleteAndStart: NodeStep<HandOver, unknown> }> = {
  name: 'handOver',
  on: (context) => ({
    deleteAndStart: (input) =>
      deleteAndStart(
        runningPair(context, [context.node, input.peer], 'remove'),
        input,
        resumedRecords(context.stateDir),
      ),
  }),
};
