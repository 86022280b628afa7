/** `pairbeat patch`: runs a command on the passive host, moves the services there, and then runs it on the other host. */

import { ask } from '../../../client/connection.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { plainText } from '../../../messages/plain-text.ts';
import { copyForPatch } from '../files/lifecycle.ts';
import { rebootOnce } from '../rolling/boot.ts';
import { returnToData } from '../rolling/move-all.ts';
import { awaitReady, readModel } from '../rolling/ready.ts';
import { inOrder } from '../runner/run-procedure.ts';
import type { Notes, Summary, Task, TaskContext, TaskStep } from '../runner/task.ts';
import { waitFor } from '../runner/wait.ts';
import { commandSteps } from './command-unit.ts';
import { awaitService, handOver, moveBack, recordFailure, vacate } from './hand-over.ts';
import { makePlan, type PatchPlan, type PatchRequest } from './plan.ts';
import { outdateRehearsal, rehearsalStep } from './rehearsal-step.ts';
import { restartClones } from './restart-clones.ts';
import { hasStarted, leaveCommand, runCommand } from './run-command.ts';

const settleMsMax = 90_000;

const isNeedless = (notes: Notes): boolean => notes.get('packages') === 'unchanged';

/** The host is not put in standby, so that it still takes over if its peer fails meanwhile. */
function commandStep(plan: PatchPlan, context: TaskContext, node: string): TaskStep {
  return {
    title: `Run the command on ${node}`,
    async perform(notes) {
      if (!hasStarted(notes, plan.order[0])) await copyForPatch(context);
      const ran = await runCommand(context, node, plan, notes, () => vacate(context, node, plan.order));
      if (!ran.ok || plan.packages === undefined || node !== plan.order[0]) return ran;
      const packages = await context.pair.on(node, commandSteps).readPackages({});
      if (packages.ok && packages.value === plan.packages) notes.set('packages', 'unchanged');
      return packages;
    },
    undo: () => leaveCommand(context, node, plan),
  };
}

function restartSteps({ reboots, clones, order }: PatchPlan, context: TaskContext, node: string): TaskStep[] {
  const free = (): Promise<Result<unknown>> => vacate(context, node, order);
  if (reboots) return [{ title: `Reboot ${node}`, perform: (notes) => rebootOnce(context, node, notes, free) }];
  const perform = (): Promise<Result<unknown>> => inOrder(free, () => restartClones(context, node, clones));
  return clones.length === 0 ? [] : [{ title: `Restart ${clones.join(', ')} on ${node}`, perform }];
}

async function awaitPatched(plan: PatchPlan, context: TaskContext, node: string): Promise<Result<unknown>> {
  const { clones, rehearses, skipsRehearsal } = plan;
  const { pair } = context;
  const before = await readModel(pair);
  if (!before.ok) return before;
  // The patch may have repaired what failed there earlier.
  const failed = before.value.resources.filter(({ on }) => (on[node]?.failCount ?? 0) > 0);
  for (const { key } of failed) await ask(pair.directories.runDir, 'cleanup', { group: key, node });
  if (rehearses || skipsRehearsal) await outdateRehearsal(context);
  const clonesRun = (): Promise<Result<unknown>> =>
    waitFor(context, settleMsMax, async () => {
      const now = await readModel(pair);
      const stopped =
        now.ok && now.value.resources.find(({ key, on }) => clones.includes(key) && on[node]?.state !== 'running');
      return stopped ? failure('patch-host-not-ready', { node, reason: `${stopped.key} does not run there` }) : now;
    });
  const ready = await inOrder(
    () => awaitReady(context, node),
    clonesRun,
    () => awaitService(context),
  );
  if (ready.ok || ready.problem.code !== 'move-refused') return ready;
  return failure('patch-host-not-ready', { node, reason: String(ready.problem.fields['reason']) });
}

function hostSteps(plan: PatchPlan, context: TaskContext, node: string): TaskStep[] {
  return [
    ...(plan.command.length === 0 ? [] : [commandStep(plan, context, node)]),
    ...restartSteps(plan, context, node),
    { title: `Wait until ${node} can take over`, perform: () => awaitPatched(plan, context, node) },
  ];
}

function moveStep({ order: [first, second], services, watchSeconds }: PatchPlan, context: TaskContext): TaskStep {
  return {
    title: `Move ${services} to ${first}, and watch for failures`,
    async perform(notes) {
      const moved = await handOver(context, first, watchSeconds);
      if (moved.ok) notes.set('move', 'passed');
      return moved;
    },
    async undo(notes) {
      const resource = notes.get('failed');
      const isSuspect = notes.get('move') !== 'passed' || resource !== undefined;
      // Once the command has begun on the second host, that one is no better.
      if (!isSuspect || isNeedless(notes) || hasStarted(notes, second)) return success(undefined);
      const returned = await moveBack(context, second);
      if (resource) await recordFailure(context, first, resource);
      return returned;
    },
  };
}

function describe({
  command,
  reboots,
  order: [first, second],
  services,
  watchSeconds,
  folders,
  staying,
}: PatchPlan): Summary {
  const typed = command
    .map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`))
    .join(' ');
  const ofCommand = [
    `This command runs as root, first on ${first} and then on ${second}:`,
    `    ${plainText(typed)}`,
    'It has no terminal. apt answers yes, and keeps the configuration files that you have changed. If a power cut ends the command, it runs once more. Pairbeat cannot undo it.',
    ...(folders ? [`It sees an empty, temporary folder in place of ${folders.join(' and ')}.`] : []),
  ];
  const ofMove = `Clients are interrupted while the services move to ${first}, where they stay. If one fails there within ${watchSeconds} s, they move back, and ${second} stays as it is.`;
  return {
    lines: [
      ...(command.length > 0 ? ofCommand : []),
      ...(services === '' ? [] : [ofMove]),
      ...(staying
        ? [`Because of its local data, ${staying} is stopped from then on, until its group returns at the end.`]
        : []),
      ...(reboots
        ? ['While a host reboots, the pair cannot fail over. This command continues after the reboot of this host.']
        : []),
    ],
    data: { command, reboot: reboots, order: [first, second] },
  };
}

async function report(
  { order: [first, second], services, staying }: PatchPlan,
  context: TaskContext,
  notes: Notes,
): Promise<Summary> {
  if (isNeedless(notes)) {
    await copyForPatch(context);
    const line = `No package has changed on ${first}, and ${second} has the same packages. So nothing was moved, and the command did not run on ${second}.`;
    return { lines: [line], data: { patched: [] }, isUnchanged: true };
  }
  // The fence devices and the witness need a moment after a reboot.
  await waitFor(context, 20_000, async () => {
    const now = await readModel(context.pair);
    return now.ok && (staying || now.value.verdict.canFailOver) ? now : failure('procedure-step-failed');
  });
  await copyForPatch(context, first);
  const cluster = await readModel(context.pair);
  const reasons = cluster.ok ? cluster.value.verdict.reasons : [];
  return {
    lines: [
      `Both hosts are patched.${services === '' || staying ? '' : ` The services run on ${first}; "pairbeat move ${second}" would move them back.`}`,
      ...reasons.map(({ text }) => `Note: ${text}`),
    ],
    data: { patched: [first, second] },
  };
}

export const patchTask: Task<PatchRequest, PatchPlan> = {
  name: 'patch',
  question: 'Patch both hosts?',
  undoneText:
    'The patch has stopped here. What its command has changed so far stays. "pairbeat status" shows where the services run.',
  async check(request, context) {
    const plan = await makePlan(request, context);
    return plan.ok ? success({ plan: plan.value }) : plan;
  },
  describe,
  steps(plan, context) {
    const [first, second] = plan.order;
    const moves = plan.services === '' ? [] : [moveStep(plan, context)];
    const rehearsals = plan.rehearses ? [rehearsalStep(context, first)] : [];
    const steps = [...hostSteps(plan, context, first), ...rehearsals, ...moves, ...hostSteps(plan, context, second)];
    if (plan.staying)
      steps.push({ title: `Start ${plan.staying} again`, perform: () => returnToData(context, 'pairbeat patch') });
    return steps.map((step) => ({
      ...step,
      async perform(notes) {
        if (isNeedless(notes)) return success(context.progress('This is not necessary.'));
        const result = await step.perform(notes);
        if (!result.ok && result.problem.code === 'patch-service-failed')
          notes.set('failed', String(result.problem.fields['resource']));
        return result;
      },
    }));
  },
  report,
};
