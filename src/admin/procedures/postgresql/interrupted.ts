/** Ends an interrupted `pairbeat add postgresql`. A task record lets `pairbeat resume` do that unattended while the database is stopped. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import type { Both } from '../init/host.ts';
import { inOrder } from '../runner/run-procedure.ts';
import { plainOutcome, type TaskOutcome, type TaskParts } from '../runner/run-task.ts';
import type { Held, RecordedTask, TaskContext } from '../runner/task.ts';
import type { TaskRecord } from '../runner/task-record.ts';
import { checkOnline } from '../runner/wait.ts';
import { isConfigured, undoOnNodes } from './apply-plan.ts';
import type { Location, Survey } from './node/steps.ts';
import { onBoth, type Pair, runningPair } from './pair.ts';
import type { AddPlan } from './plan.ts';
import { hasBan, isBannedFrom, withoutBan, withoutBanFrom } from './resources.ts';

interface Remains {
  readonly cib: Cib;
  readonly surveys: Both<Survey>;
}

interface RecordedPlan {
  /** The server that the run takes away from the init system. */
  readonly takenOver?: Location;
  /** Both copies were stopped under the ban, and the peer's was not ahead. The new agent has not run since. */
  readonly isCurrent?: boolean;
}

export const taskName = 'add postgresql';

export const needsUndo = ({ surveys, cib }: { readonly surveys: readonly Survey[]; readonly cib: Cib }): boolean =>
  surveys.some(({ unfinished }) => unfinished !== undefined && !isConfigured(cib, unfinished));

/** The cluster cannot lift the ban by itself, because the former agent must not start on half-changed settings. */
export async function endRun(pair: Pair, remains: Remains): Promise<Result<unknown>> {
  // A node that the run never reached may have the log of an older, completed one.
  const cleared = await onBoth(pair, async (node, side) =>
    remains.surveys[side].unfinished === undefined ? node('finish', {}) : success(undefined),
  );
  if (!cleared.ok) return cleared;
  return needsUndo(remains) ? undoOnNodes(pair) : pair.changeCib(withoutBan);
}

async function readRemains(pair: Pair, { takenOver }: RecordedPlan): Promise<Result<Remains>> {
  const surveys = await onBoth(pair, (node) => node('survey', { hints: takenOver }));
  if (!surveys.ok) return surveys;
  const [, there] = surveys.value;
  if (there.isCommandRunning) return failure('postgresql-busy', { node: there.networks.name });
  const cib = await pair.readCib();
  return cib.ok ? success({ cib: cib.value, surveys: surveys.value }) : cib;
}

function isStopped(remains: Remains, { takenOver }: RecordedPlan): boolean {
  if (hasBan(remains.cib)) return true;
  const [{ named }, { clusters }] = remains.surveys;
  // If the peer has a copy, the records are from a backup, and that copy may be the current one.
  const isOnlyCopy = clusters.every(({ data }) => data?.systemId !== named?.data?.systemId);
  return takenOver !== undefined && needsUndo(remains) && named?.isRunning === false && isOnlyCopy;
}

async function isPeerLost({ pair }: TaskContext): Promise<boolean> {
  const online = await checkOnline(pair);
  return !online.ok && online.problem.fields['node'] === pair.nodes[1];
}

/** The peer stays banned until it is restored too, so only this node's copy can start. */
const release = (pair: Pair, node: string, undoes: boolean): Promise<Result<unknown>> =>
  inOrder(
    async () => (undoes ? pair.nodes[0]('undo', {}) : success(undefined)),
    () => pair.changeCib((current) => withoutBanFrom(current, node)),
  );

async function releaseAlone(pair: Pair, context: TaskContext): Promise<Result<unknown>> {
  const { nodes } = context.pair;
  const [isLost, cib] = [await isPeerLost(context), await pair.readCib()];
  return isLost && cib.ok && nodes.every((node) => isBannedFrom(cib.value, node)) ? release(pair, nodes[0], true) : cib;
}

/** Nothing proves that this copy is current, so the administrator decides. It needs no record, which the lost host may have had. */
export async function undoAlone(
  parts: TaskParts,
  pair: Pair = runningPair(parts.pair.directories.runDir),
): Promise<Result<TaskOutcome>> {
  const [node, peer] = parts.pair.nodes;
  const [survey, cib] = [await pair.nodes[0]('survey', { hints: undefined }), await pair.readCib()];
  if (!survey.ok) return survey;
  if (!cib.ok) return cib;
  const isChanged = needsUndo({ surveys: [survey.value], cib: cib.value });
  if (!isChanged && !isBannedFrom(cib.value, node))
    return success(
      plainOutcome('unchanged', `No interrupted "pairbeat ${taskName}" keeps a database stopped on ${node}.`),
    );
  if (!(await isPeerLost(parts))) return failure('postgresql-peer-not-lost', { peer });
  const risk = `The copy on ${node} may lack the last writes of ${peer}, which must stay off.`;
  if (parts.isDryRun) return success(plainOutcome('dry-run', `Without --dry-run, the database could start. ${risk}`));
  if (!(await parts.confirm(`${risk} Let the database start on ${node}?`))) return failure('procedure-not-confirmed');
  const released = await release(pair, node, isChanged);
  if (!released.ok) return released;
  const record = parts.records.read();
  if (record.ok && record.value?.task === taskName) parts.records.remove();
  const line = `The database may start on ${node} again. Check "pairbeat status". After you have replaced ${peer}, repeat "pairbeat ${taskName}".`;
  return success(plainOutcome('done', line));
}

/** The record can only be undone, because each node keeps the log of its changes. */
export const recordOf = ({ nodes, origin, cluster }: AddPlan, isCurrent: boolean): TaskRecord => ({
  task: taskName,
  nodes,
  request: {},
  plan: (origin.kind === 'existing' ? { takenOver: cluster } : { isCurrent }) satisfies RecordedPlan,
  begun: 1,
  direction: 'undo',
  notes: {},
});

const summary = { lines: [], data: {} };

export const interruptedRun = (
  pairOf = ({ pair }: TaskContext): Pair => runningPair(pair.directories.runDir),
): RecordedTask<RecordedPlan> => ({
  name: taskName,
  question: 'Undo that run?',
  undoneText:
    'The interrupted "pairbeat add postgresql" does not keep the database stopped. Check "pairbeat status", and repeat that command to complete the set-up.',
  describe: () => summary,
  report: async () => summary,
  steps(plan, context) {
    const pair = pairOf(context);
    async function undo(): Promise<Result<unknown>> {
      const remains = await readRemains(pair, plan);
      const released = !remains.ok && plan.isCurrent ? await releaseAlone(pair, context) : remains;
      if (!released.ok) return released;
      // The files of a server that runs again must not change unasked.
      return remains.ok && isStopped(remains.value, plan) ? endRun(pair, remains.value) : remains;
    }
    async function holdsService(): Promise<Held> {
      const remains = await readRemains(pair, plan);
      if (remains.ok) return isStopped(remains.value, plan);
      const cib = await pair.readCib();
      return (cib.ok && hasBan(cib.value)) || 'unknown';
    }
    return [{ title: 'Let the database start again', worksWithoutPeer: true, perform: undo, undo, holdsService }];
  },
});
