/** Replaces the processes of a node that still run an earlier release. */
import { ask } from '../../../client/connection.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { installedBuild } from '../../../io/files/installed-build.ts';
import { modelOf } from '../../../protocol/model-of-status.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { daemonUnit, runProgram } from '../init/systemd.ts';
import { moveAllTo, returnToData } from '../rolling/move-all.ts';
import { awaitReady, movableFrom } from '../rolling/ready.ts';
import type { NodeStep, StepTable } from '../runner/node-steps.ts';
import { inOrder } from '../runner/run-procedure.ts';
import { peerOf } from '../runner/running-pair.ts';
import type { TaskContext } from '../runner/task.ts';
import { waitFor } from '../runner/wait.ts';

interface UpgradeSteps {
  readonly readBuild: NodeStep<object, string>;
  readonly restartDaemon: NodeStep<object, unknown>;
  /** systemd must run this daemon, or the restart would start a second one. */
  readonly checkService: NodeStep<object, unknown>;
  readonly restartService: NodeStep<object, unknown>;
}

export const upgradeSteps: StepTable<UpgradeSteps> = {
  name: 'upgrade',
  on: ({ node, runDir }) => ({
    readBuild: async () => success(installedBuild()),
    restartDaemon: () => ask(runDir, 'restart', {}, { timeoutMs: 60_000 }),
    async checkService() {
      const shown = await runProgram(['systemctl', 'show', '--property=MainPID', daemonUnit]);
      const status = await ask(runDir, 'status', {});
      const isService = status.ok && shown.ok && shown.value.trim() === `MainPID=${status.value.pid}`;
      return isService ? shown : failure('upgrade-restart-by-hand', { node });
    },
    restartService: () => runProgram(['systemctl', '--no-block', 'restart', daemonUnit]),
  }),
};

const restartMsMax = 300_000;

/** Waits until `missing` no longer returns a reason. */
export const awaitStatus = (
  context: TaskContext,
  node: string,
  timeoutMs: number,
  missing: (status: StatusReport) => string | undefined,
): Promise<Result<StatusReport>> =>
  waitFor(context, timeoutMs, async () => {
    const status = await context.pair.status();
    const reason = status.ok ? missing(status.value) : undefined;
    return reason === undefined ? status : failure('procedure-step-failed', { node, reason });
  });

async function restart(context: TaskContext, node: string, step: 'restartDaemon' | 'restartService') {
  if (step === 'restartService') await context.work?.expectAbsence(node);
  const asked = await context.pair.on(node, upgradeSteps)[step]({});
  // The peer's daemon may end before it has answered.
  if (!asked.ok && asked.problem.fields['state'] !== 'not answering') return asked;
  return awaitStatus(context, node, restartMsMax, ({ upgrade }) =>
    upgrade?.builds[node] === installedBuild() && (step === 'restartDaemon' || !upgrade.outdated.includes(node))
      ? undefined
      : 'It has not returned with the new release. See "journalctl -u heartbeat" there.',
  );
}

export const renewDaemon = (context: TaskContext, node: string): Promise<Result<unknown>> =>
  restart(context, node, 'restartDaemon');

async function vacate(context: TaskContext, node: string): Promise<Result<unknown>> {
  const peer = peerOf(context.pair, node);
  const ready = await awaitReady(context, peer);
  if (!ready.ok || movableFrom(ready.value, node).length === 0) return ready;
  context.progress(`Moving the services to ${peer} ...`);
  return moveAllTo(context, peer, 'pairbeat upgrade');
}

/** The pair must be as redundant as before, because the next step may stop the other node. */
export const renewAgentHost = (context: TaskContext, node: string, couldFailOver: boolean): Promise<Result<unknown>> =>
  inOrder(
    () => vacate(context, node),
    () => restart(context, node, 'restartService'),
    () => awaitReady(context, node),
    () => returnToData(context, 'pairbeat upgrade'),
    () =>
      awaitStatus(context, node, restartMsMax, (status) => {
        const { reasons } = modelOf(status).verdict;
        return reasons.find(({ state, blocksFailover }) => state === 'down' || (blocksFailover && couldFailOver))?.text;
      }),
  );
