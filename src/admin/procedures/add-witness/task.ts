/** `pairbeat add witness`: the work of `pairbeat witness add` as a task, which needs no ssh and also finds the watchdog. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { witnessLine } from '../../../core/config/runtime/witness.ts';
import { isWitnessInEffect } from '../../witness-state.ts';
import { isEnabled, readSetup, withSetup } from '../fencing/devices.ts';
import { reportProtection } from '../fencing/protection.ts';
import { inOrder } from '../runner/run-procedure.ts';
import type { Task, TaskCheck, TaskContext, TaskStep } from '../runner/task.ts';
import { waitFor } from '../runner/wait.ts';
import {
  type AddOptions,
  checkRestart,
  findingsOf,
  isOwnName,
  isReplaced,
  surveyPair,
  testAccess,
} from '../witness/add.ts';
import { onEach, onNode, type PairResult, type SurveyedNode } from '../witness/pair-change.ts';
import { checkServer } from '../witness/secure-server.ts';
import type { WitnessAccess } from '../witness/steps.ts';
import { sameFiles, withCredentials, withDirective } from '../witness/witness-files.ts';
import { type Stage, type Stages, witnessSteps } from './host-steps.ts';
import { chooseDevice, describePlan, failoverLine, rebootLines, type WitnessPlan } from './plan.ts';

export type WitnessRequest = Pick<AddOptions, 'kind' | 'addresses' | 'name' | 'watchdog' | 'qnetdLogin'>;
type Given = AddOptions['given'];

/** An agent host tries a missing watchdog again after a minute. */
const settleMs = 120_000;

/** The options leave out the watchdog, because the task's own steps test a device that may not exist yet. */
function optionsOf({ watchdog: _, ...request }: WitnessRequest, given: Given, context: TaskContext): AddOptions {
  const { pair, interrupted, progress } = context;
  const peerSteps = pair.on(pair.nodes[1], witnessSteps);
  const warn = (text: string): void => progress(`Warning: ${text}`);
  const { runDir } = pair.directories;
  return { ...request, given, runDir, peerSteps, interrupted, progress, warn, isLocal: false, localCommand: () => '' };
}

function stagesOf({ files }: SurveyedNode, { witness, credentials }: WitnessAccess, device?: string): Stages {
  const armed = device === undefined ? files : withDirective(files, 'ha.cf', 'watchdog', `watchdog ${device}`);
  const after = withDirective(withCredentials(armed, credentials), 'pairbeat.conf', 'witness', witnessLine(witness));
  return { before: files, armed, after };
}

async function check(
  request: WitnessRequest,
  given: Given,
  context: TaskContext,
): Promise<PairResult<TaskCheck<WitnessPlan>>> {
  const { pair } = context;
  const options = optionsOf(request, given, context);
  const surveyed = await surveyPair(options);
  if (!surveyed.ok) return surveyed;
  const { nodes, witness } = surveyed.value;
  const { status, witness: former } = nodes[0]!;
  const cib = status.resourceManager === 'crm' ? await pair.readCib() : undefined;
  if (cib?.ok === false) return cib;
  const watchdog = chooseDevice(request.watchdog, status);
  const restartable = checkRestart(nodes, watchdog);
  if (!restartable.ok) return restartable;
  const found =
    watchdog === undefined
      ? success([])
      : await onEach(nodes, ({ name }) => pair.on(name, witnessSteps).find({ device: watchdog }));
  if (!found.ok) return found;
  const hasGiven = Object.keys(given).length > 0;
  // To have a certificate signed is a change, which the first step makes.
  const tested =
    witness.kind === 'qnetd' && !hasGiven
      ? await checkServer(witness, options)
      : await testAccess(nodes, witness, options);
  if (!tested.ok) return tested;
  const fencing = cib && readSetup(cib.value, pair.nodes);
  const plan: WitnessPlan = {
    ...{ witness, former, watchdog, hasGiven, qnetdLogin: request.qnetdLogin },
    securesServer: tested.value === true,
    isOwnName: isOwnName(nodes[0]!, witness),
    restarts: watchdog !== undefined && nodes.some((node) => node.status.watchdog?.device !== watchdog),
    hosts: nodes.map(({ name, status }, at) => ({ node: name, present: status.watchdog, ...found.value[at] })),
    hasOnlyAddresses: status.hasOnlyAddresses === true,
    hasDevices: (status.fencing?.devices.length ?? 0) > 0,
    deadtimeMs: status.configuration.deadtimeMs,
    awaitsFencing: fencing?.ok === true && fencing.value.whenReady === 'true' && !isEnabled(fencing.value),
  };
  const accessOf = tested.value;
  const isInPlace =
    typeof accessOf === 'function' &&
    status.protection.state === 'PROTECTED' &&
    found.value.every(({ isReady }) => isReady) &&
    nodes.every((node) => sameFiles(node.files, stagesOf(node, accessOf(node), watchdog).after));
  const lines = ['Both nodes use this witness already, and it answers.'];
  if (status.watchdog === undefined) lines.push('To add watchdogs, repeat the command with "--watchdog auto".');
  return success(isInPlace ? { unchanged: { lines, data: describePlan(plan).data } } : { plan });
}

/** The runner does not print on which node a problem has occurred. */
function located<Value>({ progress }: TaskContext, result: PairResult<Value>): Result<Value> {
  if (result.ok || result.problem.node === undefined) return result;
  progress(`This has failed on ${result.problem.node}.`);
  return failure(result.problem.code, { ...result.problem.fields, onNode: result.problem.node });
}

async function stage(plan: WitnessPlan, given: Given, context: TaskContext): Promise<PairResult<unknown>> {
  const { witness, watchdog, qnetdLogin } = plan;
  if (plan.hasGiven && Object.keys(given).length === 0) return failure('witness-credentials-lost');
  const maySecure = async (): Promise<boolean> => plan.securesServer === true;
  const options = { ...optionsOf({ ...witness, qnetdLogin }, given, context), maySecure };
  const surveyed = await surveyPair(options);
  if (!surveyed.ok) return surveyed;
  const restartable = checkRestart(surveyed.value.nodes, watchdog);
  const tested = restartable.ok ? await testAccess(surveyed.value.nodes, witness, options) : restartable;
  if (!tested.ok) return tested;
  return onEach(surveyed.value.nodes, (node) =>
    context.pair.on(node.name, witnessSteps).stage(stagesOf(node, tested.value(node), watchdog)),
  );
}

function steps(plan: WitnessPlan, given: Given, context: TaskContext): TaskStep[] {
  const { pair, progress } = context;
  const { witness, former, watchdog, hosts } = plan;
  const [here, there] = pair.nodes;
  const on = (node: string) => pair.on(node, witnessSteps);
  const inTurn = (step: (host: WitnessPlan['hosts'][number]) => Promise<Result<unknown>>) => () =>
    inOrder(...hosts.map((host) => async () => located(context, onNode({ name: host.node }, await step(host)))));
  /** A daemon that restarts cannot pass on the answer, so the step is repeated until the daemon is back. */
  const apply = (from: Stage, to: Stage) =>
    inTurn(async ({ node }) => {
      const answer = await waitFor(context, settleMs, async () => {
        const applied = await on(node).apply({ from, to });
        const isAway =
          !applied.ok && /^(procedure-node-unavailable|witness-restart-timeout|daemon-)/.test(applied.problem.code);
        return isAway ? applied : success(applied);
      });
      return answer.ok ? answer.value : answer;
    });
  const waitUntil = (isBound: boolean) => inTurn(({ node }) => on(node).wait({ isBound }));
  async function discard(unused: WitnessPlan['former'], of: Stage): Promise<Result<unknown>> {
    const own = await on(here).discard({ unused, of });
    if (own.ok && !own.value) progress(`The key /pairbeat/${unused?.name} remains in etcd.`);
    return own.ok ? on(there).discard({}) : own;
  }
  // Without the witness, a pair with `stonith-enabled=true` and no device would start nothing.
  const awaitFencingAgain = (): Promise<Result<unknown>> =>
    pair.changeCib((cib) => {
      const setup = readSetup(cib, pair.nodes);
      return setup.ok ? withSetup(cib, pair.nodes, { ...setup.value, enabled: 'false', whenReady: 'true' }) : setup;
    });
  const nothing = async (): Promise<Result<unknown>> => success(undefined);
  const all: (TaskStep | false)[] = [
    {
      title: `${witness.kind === 'qnetd' && !plan.hasGiven ? 'Have qnetd sign a certificate over ssh, and store it' : 'Store the credentials'} on both nodes`,
      perform: async () => located(context, await stage(plan, given, context)),
      undo: () => discard(plan.isOwnName ? undefined : witness, 'after'),
    },
    watchdog !== undefined && {
      title: `Provide ${watchdog} on both nodes, also after a boot, and take it from systemd`,
      perform: inTurn(({ node }) => on(node).prepare({ device: watchdog })),
      undo: inTurn(async ({ node, prepared }) => {
        const restored = await (prepared === watchdog ? nothing() : on(node).prepare({ device: prepared }));
        // The former files are back by then, and that setting is not the work of this task.
        return !restored.ok && restored.problem.code === 'witness-watchdog-overridden' ? nothing() : restored;
      }),
    },
    watchdog !== undefined && {
      title: plan.restarts
        ? 'Add the watchdog to ha.cf, and restart each daemon in place'
        : 'Check that the watchdog is armed',
      perform: () =>
        inOrder(
          apply('before', 'armed'),
          inTurn(({ node }) => waitFor(context, settleMs, () => on(node).checkArmed({}))),
        ),
      undo: apply('armed', 'before'),
    },
    {
      title: 'Add the witness to pairbeat.conf, and wait until both nodes use it',
      perform: () => inOrder(apply('armed', 'after'), waitUntil(true)),
      undo: () =>
        inOrder(
          apply('after', 'armed'),
          former ? nothing : waitUntil(false),
          plan.awaitsFencing ? awaitFencingAgain : nothing,
        ),
    },
    {
      title: 'Delete the copy of the former settings',
      isIrreversible: true,
      perform: () => discard(isReplaced(former, witness) ? former : undefined, 'before'),
    },
  ];
  return all.flatMap((step) => (step ? { ...step, abandon: () => discard(undefined, 'after') } : []));
}

/** `given` has the credentials that the options name. A resumed task has none. */
export const addWitnessTask = (given: Given = {}): Task<WitnessRequest, WitnessPlan> => ({
  name: 'add witness',
  question: 'Add the witness?',
  check: async (request, context) => located(context, await check(request, given, context)),
  describe: describePlan,
  steps: (plan, context) => steps(plan, given, context),
  async report({ watchdog, hosts }, context) {
    const { lines, data } = await reportProtection(context, 'PROTECTED');
    const status = await context.pair.status();
    const witness = status.ok && isWitnessInEffect(status.value) ? status.value.witness : undefined;
    const failoverMs = witness && Math.max(...witness.nodes.map((node) => node.failoverMs ?? 0));
    const findings = await findingsOf(context.pair.directories.haDir);
    return {
      lines: [
        ...lines,
        ...(failoverMs ? [failoverLine(failoverMs, witness?.fenceWaitMs)] : []),
        ...rebootLines({ hosts, watchdog }),
        ...findings.map((text) => `Warning: ${text}.`),
        ...(watchdog === undefined
          ? []
          : ['To prove that the watchdog resets its host, run "pairbeat watchdog-test" on the passive node.']),
      ],
      data: { ...data, failoverMs },
    };
  },
});
