/** Reads the running pair for an everyday command, and chooses the steps of its mode. */
import { setTimeout as delay } from 'node:timers/promises';
import { ask } from '../../client/connection.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { StatusReport } from '../../protocol/status.ts';
import { assumingReady, checkBeforeMove, leavingData } from '../readiness.ts';
import { haresourcesMode } from './haresources-mode.ts';
import type { CommandContext, Pair } from './mode.ts';

const settleMsMax = 15_000;
const pollMs = 500;

/** Runs the command. A refusal changes nothing, so the command is repeated while a node that has returned settles. */
export async function withPair<Value>(
  context: CommandContext,
  operate: (pair: Pair) => Promise<Result<Value>>,
): Promise<Result<Value>> {
  if (context.readiness === 'checked' || context.readiness === 'leavesData') await checkBeforeMove(context.runDir);
  const deadlineMs = Date.now() + Math.min(settleMsMax, context.timeoutMs);
  for (;;) {
    const status = await ask(context.runDir, 'status', {});
    if (!status.ok) return status;
    const pair = await openPair(context, status.value);
    if (!pair.ok) return pair;
    const result = await operate(pair.value);
    const isRefused = !result.ok && ['move-refused', 'standby-refused'].includes(result.problem.code);
    const isSettling = pair.value.mode.isSettling || isReplicaReturning(pair.value);
    if (!isRefused || !isSettling || Date.now() >= deadlineMs) return result;
    await delay(pollMs);
    if (context.interrupted.aborted) return result;
  }
}

/** These states usually last only a moment, after a start or a move. */
const isReplicaReturning = ({ before }: Pair): boolean =>
  before.resources.some(
    ({ managed, replication }) => managed && ['unknown', 'catching-up', 'rewinding'].includes(replication?.state ?? ''),
  );

async function openPair(context: CommandContext, status: StatusReport): Promise<Result<Pair>> {
  const { node: self, cluster: before, resourceManager } = status;
  if (before === undefined) return failure('command-not-applied', { node: self });
  const view = context.readiness === 'leavesData' ? leavingData(before) : before;
  const pair = { ...context, self, before: context.readiness === 'ignored' ? assumingReady(before) : view };
  // Only crm mode needs the scheduler, which takes long to load.
  const mode =
    resourceManager === 'crm'
      ? await (await import('./crm-mode.ts')).openCrmMode(pair)
      : success(haresourcesMode(pair));
  return mode.ok ? success({ ...pair, mode: mode.value }) : mode;
}
