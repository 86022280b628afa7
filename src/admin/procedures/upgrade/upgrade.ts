/**
 * `pairbeat upgrade`: gives a pair what a new one has, after the packages are installed. It needs no record and no undo,
 * because each run plans only what is still missing.
 */

import { failure, type Result, success } from '../../../core/base/result.ts';
import { hasSystemd } from '../../../io/agents/unit-drop-in.ts';
import { installedBuild } from '../../../io/files/installed-build.ts';
import { modelOf } from '../../../protocol/model-of-status.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { featureNames } from '../../../protocol/upgrade.ts';
import { checkReadiness, isFullyChecked } from '../../readiness.ts';
import { chooseRequests, nodeAsker } from '../../requests.ts';
import { planOf } from '../patch/plan.ts';
import { movableFrom, readModel, waitUntilReady } from '../rolling/ready.ts';
import { activitySteps, refuseBesideTask } from '../runner/activity.ts';
import { type Checked, inOrder, type RunResult, runProcedure } from '../runner/run-procedure.ts';
import { plainOutcome, type TaskOutcome, type TaskParts } from '../runner/run-task.ts';
import { checkOnline } from '../runner/wait.ts';
import { changesFor } from './changes.ts';
import { featureSteps } from './features.ts';
import { awaitStatus, renewAgentHost, renewDaemon, upgradeSteps } from './renew.ts';

type Check = Promise<Result<Checked<TaskOutcome>>>;

const settleMs = 60_000;
/** Only the readiness checks find an open page, a plain volume or an exempt Compose unit. */
const uncheckedText = 'A readiness check did not finish, so more may be left. Repeat the command after these steps.';
const codes = { interrupted: 'procedure-interrupted', notConfirmed: 'procedure-not-confirmed' } as const;

/** This run leaves the features in `skipped` off. */
export async function upgrade(parts: TaskParts, skipped: readonly string[] = []): Promise<RunResult<TaskOutcome>> {
  const indented = { ...parts, progress: (line: string) => parts.progress(`  ${line}`) };
  const result = await runProcedure({ codes, check: () => check(indented, skipped) }, parts);
  return result.ok || !result.problem.rollback
    ? result
    : { ok: false, problem: { ...result.problem, rollback: 'kept' } };
}

async function check(parts: TaskParts, skipped: readonly string[]): Check {
  const { pair } = parts;
  const [self, peer] = pair.nodes;
  const idle = await inOrder(
    () => checkOnline(pair),
    async () => {
      const activity = await pair.on(peer, activitySteps).read({});
      return activity.ok && activity.value.isRunning ? failure('procedure-busy', { node: peer }) : success(undefined);
    },
    () => refuseBesideTask(pair, 'upgrade'),
  );
  if (!idle.ok) return idle;
  const isChecked = await isFullyChecked(pair.directories.runDir);
  // A daemon that has just restarted does not know its settings yet.
  const status = await awaitStatus(parts, self, settleMs, ({ upgrade, unitGuard, rehearsal, resourceManager }) =>
    upgrade && ((!unitGuard && hasSystemd(pair.directories.runDir)) || (!rehearsal && resourceManager === 'crm'))
      ? 'The daemon has not read its settings. See "pairbeat status".'
      : undefined,
  );
  if (!status.ok) return status;
  const isCurrent = (node: string): boolean => status.value.upgrade?.builds[node] === installedBuild();
  return pair.nodes.every(isCurrent) ? plan(parts, status.value, skipped, isChecked) : planDaemons(parts, isCurrent);
}

/** The package normally does this. The rest of the plan needs the new daemons. */
async function planDaemons(parts: TaskParts, isCurrent: (node: string) => boolean): Check {
  const { pair } = parts;
  const [self, peer] = pair.nodes;
  const hasPackage = async (): Promise<boolean> => {
    const build = await pair.on(peer, upgradeSteps).readBuild({});
    return build.ok && build.value === installedBuild();
  };
  if (isCurrent(self) && !(await hasPackage())) return failure('upgrade-releases-differ', { node: peer });
  const explanation = `The daemon on ${isCurrent(self) ? peer : self} still runs an earlier release.`;
  return success({
    kind: 'unfinished',
    explanation,
    question: 'Restart such daemons first? The services keep running.',
    dryOutcome: plainOutcome('unfinished', `${explanation} Run "heartbeat -R" there to see the plan.`),
    async end() {
      const own = isCurrent(self) ? await pair.status() : await renewDaemon(parts, self);
      await checkReadiness(pair.directories.runDir);
      const status = own.ok ? await pair.status() : own;
      if (!status.ok || status.value.upgrade?.builds[peer] === installedBuild()) return status;
      return (await hasPackage()) ? renewDaemon(parts, peer) : failure('upgrade-releases-differ', { node: peer });
    },
  });
}

/** Returns the nodes that need a restart, the passive one first. */
async function planRestarts(parts: TaskParts, status: StatusReport): Promise<Result<readonly string[]>> {
  const { pair } = parts;
  const outdated = status.upgrade?.outdated ?? [];
  if (outdated.length === 0) return success([]);
  const rolling = planOf({ command: [], reboots: false, watchSeconds: 0 }, modelOf(status), pair.nodes);
  if (!rolling.ok) return failure('upgrade-refused', rolling.problem.fields);
  const order = rolling.value.order.filter((node) => outdated.includes(node));
  for (const node of order) {
    const checked = await pair.on(node, upgradeSteps).checkService({});
    if (!checked.ok)
      return checked.problem.code === 'procedure-weak-key' ? failure('upgrade-restart-by-hand', { node }) : checked;
  }
  const ready = await waitUntilReady(parts, rolling.value.order[0], settleMs);
  return ready.ok ? success(order) : ready;
}

function clientsText(status: StatusReport, restarts: readonly string[]): { isInterrupting: boolean; text: string } {
  const cluster = modelOf(status);
  const failsBack = status.resourceManager !== 'crm' && status.configuration.autoFailback !== 'off';
  const isInterrupting = restarts.some(
    (node) => movableFrom(cluster, node).length > 0 || (failsBack && status.groups.some(({ owner }) => owner === node)),
  );
  const moves = isInterrupting
    ? `Clients are interrupted briefly while the services move to the other host${failsBack ? ', and again by auto_failback' : ''}.`
    : 'No service moves, so clients are not interrupted.';
  const replicas = cluster.resources.some(({ clone }) => clone)
    ? ' Its replicas and clones restart, so writes may wait.'
    : '';
  return {
    isInterrupting,
    text: restarts.length === 0 ? moves : `${moves} While a node restarts, the pair cannot fail over.${replicas}`,
  };
}

async function plan(parts: TaskParts, status: StatusReport, skipped: readonly string[], isChecked: boolean): Check {
  const { pair } = parts;
  const { runDir } = pair.directories;
  const lacks = status.upgrade?.lacks ?? [];
  const features = lacks.filter((one) => !skipped.includes(one));
  const ordered = await planRestarts(parts, status);
  if (!ordered.ok) return ordered;
  const restarts = ordered.value;
  const settings = {
    guard: status.unitGuard,
    health: status.healthFailover,
    rehearsal: status.rehearsal?.isChosen ? status.rehearsal : undefined,
  };
  const declined = (['guard', 'health', 'rehearsal'] as const).filter(
    (one) => settings[one]?.isOn === false && !lacks.includes(one),
  );
  const stays = [
    ...changesFor(status, restarts).concat(isChecked ? [] : uncheckedText),
    ...declined.map((one) => `You have turned ${featureNames[one]} off, and it stays off.`),
    ...lacks.flatMap((one) => (skipped.includes(one) ? `You have skipped ${featureNames[one]}.` : [])),
  ];
  const chosen = features.includes('requests') ? await chooseRequests(nodeAsker(runDir), pair.nodes, {}) : success([]);
  if (!chosen.ok) return chosen;
  const { isInterrupting, text } = clientsText(status, restarts);
  const data = { restarts, features, declined, interruptsClients: isInterrupting };
  let failed: Result<unknown> | undefined;
  const steps = [
    ...restarts.map((node) => ({
      title: `Restart Pairbeat on ${node}, to renew its agent host`,
      perform: () => renewAgentHost(parts, node, modelOf(status).verdict.canFailOver),
    })),
    ...features.map((feature) => ({
      title: `Turn on ${featureNames[feature]}`,
      // The features are independent, so one that fails its test must not keep the others off.
      async perform() {
        const result = await featureSteps[feature].turnOn(parts, chosen.value);
        if (!result.ok && failed !== undefined) parts.warn(result.problem);
        else if (!result.ok) {
          failed = result;
          parts.progress('This step has failed. The reason follows after the last step.');
        }
        return feature === features.at(-1) ? (failed ?? result) : success(undefined);
      },
    })),
  ];
  const titles = steps.map(({ title }) => title);
  const outcome = (kind: TaskOutcome['outcome'], ...lines: string[]): TaskOutcome => ({
    outcome: kind,
    lines,
    data,
    steps: titles,
  });
  if (steps.length === 0 && !isChecked) return failure('readiness-unfinished');
  if (steps.length === 0)
    return success({
      kind: 'unchanged',
      outcome: outcome('unchanged', 'Both nodes run this release, and there is nothing to do.', ...stays),
    });
  return success({
    kind: 'planned',
    question: 'Finish the upgrade?',
    show() {
      const effects = features.flatMap((one) => [`With ${featureNames[one]}, ${featureSteps[one].effect}`, ' ']);
      const requests = chosen.value.map(({ unit, url }) => `${unit} is to be monitored with ${url}`);
      parts.showPlan([...effects, ...requests, ...stays, text], titles);
      return outcome('dry-run', 'This was a dry run, so nothing was changed.');
    },
    run: {
      task: 'upgrade',
      steps,
      begin: async () => success(undefined),
      undo: async (cause) => ({ ...cause, rollback: 'kept' }),
      async finish() {
        await checkReadiness(runDir);
        const cluster = await readModel(pair);
        const reasons = cluster.ok ? cluster.value.verdict.reasons : [];
        const head = isChecked ? 'The upgrade is finished.' : uncheckedText;
        return outcome('done', head, ...reasons.map((reason) => `Note: ${reason.text}`));
      },
    },
  });
}
