/** Waits for a state of the pair. */
import { failure, type Problem, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import type { RunningPair } from './running-pair.ts';
import type { Held, TaskContext } from './task.ts';

const pollMs = 500;

/** Repeats `look` until it succeeds. After the timeout, its last failure tells what was missing. */
export async function waitFor<Value>(
  { pair, interrupted }: Pick<TaskContext, 'pair' | 'interrupted'>,
  timeoutMs: number,
  look: () => Promise<Result<Value>>,
): Promise<Result<Value>> {
  for (let waitedMs = 0; ; waitedMs += pollMs) {
    const startMs = performance.now();
    const result = await look();
    waitedMs += performance.now() - startMs;
    if (result.ok || waitedMs >= timeoutMs) return result;
    if (interrupted.aborted) return failure('procedure-interrupted');
    await pair.pause(pollMs);
  }
}

/** After a boot, the daemon needs a moment to serve the CIB. Ctrl-C does not end this wait. */
export const awaitCib = ({ pair }: Pick<TaskContext, 'pair'>): Promise<Result<Cib>> =>
  waitFor({ pair, interrupted: new AbortController().signal }, 60_000, pair.readCib);

/** For `holdsService`. */
export const cibShows = (context: TaskContext, test: (cib: Cib) => boolean): Promise<Held> =>
  awaitCib(context).then((cib) => (cib.ok ? test(cib.value) : 'unknown'));

/** Returns whether a step has failed because a node was away. After a short loss, that node is online again already. */
export const isNodeLoss = async (pair: RunningPair, { code }: Problem): Promise<boolean> =>
  code === 'procedure-node-unavailable' || code === 'configuration-outcome-unknown' || !(await checkOnline(pair)).ok;

export async function checkOnline(pair: RunningPair): Promise<Result<void>> {
  const status = await pair.status();
  const known = status.ok ? (status.value.cluster?.nodes ?? []) : [];
  const node = pair.nodes.find((name) => !known.some((one) => one.name === name && one.online));
  return node === undefined ? success(undefined) : failure('procedure-node-unavailable', { node, state: 'offline' });
}
