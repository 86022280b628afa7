/** `pairbeat add fencing AGENT`: resets each node through a stock agent, and only then configures the devices. */
import { failure, type Result, success } from '../../../../core/base/result.ts';
import { toNvSets } from '../../../../core/migration/attribute-sets.ts';
import { inOrder } from '../../runner/run-procedure.ts';
import { onBoth, peerOf, type RunningPair } from '../../runner/running-pair.ts';
import type { Notes, Summary, Task, TaskContext, TaskStep } from '../../runner/task.ts';
import { waitFor } from '../../runner/wait.ts';
import { addingTexts, delaySeconds } from '../add-common.ts';
import { checkResettable } from '../add-plan.ts';
import { agentIdsOf, credentialsIdOf, devicePrimitive, isEnabled, valuesOf, withSetup } from '../devices.ts';
import { discardUnused, fencingSteps } from '../host-steps.ts';
import { reportProtection } from '../protection.ts';
import { fencingMsNote, resetStep } from '../reset-test.ts';
import { agentSteps } from './host-steps.ts';
import { outletOf } from './parameters.ts';
import { type AgentPlan, type AgentRequest, makePlan, type Target } from './plan.ts';

const labelOf = ({ supplies }: Target): string => supplies.map(outletOf).join(' and ');
const idsOf = ({ node, supplies }: Target): string[] => agentIdsOf(node).slice(0, supplies.length);
const unproved = ({ targets }: AgentPlan): Target[] => targets.filter(({ wasProved }) => !wasProved);

/** Without a new reset, the time that an earlier one has measured stays. */
function delayOf(plan: AgentPlan, notes: Notes): number {
  const kept = unproved(plan).length < 2 ? plan.former.devices.map((one) => valuesOf(one)['pcmk_delay_max']) : [];
  return Math.max(delaySeconds(plan.targets, notes), ...kept.map((text) => Number.parseInt(text ?? '', 10) || 0));
}

const checkDevices = ({ targets }: AgentPlan, pair: RunningPair): Promise<Result<unknown>> =>
  onBoth(pair, fencingSteps, (on, node) => {
    const target = targets.find((one) => one.node !== node)!;
    return on.checkDevice({ target: target.node, name: idsOf(target).join('+') });
  });

function commit(plan: AgentPlan, pair: RunningPair, notes: Notes): Promise<Result<unknown>> {
  const delay = { pcmk_delay_max: `${delayOf(plan, notes)}s` };
  const devices = plan.targets.toReversed().flatMap(({ node, supplies, proof }) =>
    supplies.map((values, at) => ({
      ...devicePrimitive(agentIdsOf(node)[at]!, plan.agent, { ...values, ...delay }, proof),
      // The reset has proved the outlet, and the delay leaves time to wait for the BMC's answer.
      meta: toNvSets({ 'skip-silent-devices': 'true' }),
    })),
  );
  const setup = { ...plan.former, devices, enabled: 'true', whenReady: plan.former.whenReady && 'false' };
  return pair.changeCib((cib) => withSetup(cib, pair.nodes, setup, agentIdsOf));
}

/** The codes of the reset test, and those that name their causes for an outlet. */
const causes: Readonly<Record<string, string>> = {
  'fencing-reset-peer': 'fencing-outlets-swapped',
  'fencing-no-reset': 'fencing-stayed-up',
  'fencing-not-back': 'fencing-not-booted',
};

function testStep(plan: AgentPlan, target: Target, context: TaskContext): TaskStep {
  const { pair, progress } = context;
  const { node } = target;
  async function restart(notes: Notes): Promise<Result<unknown>> {
    progress(`If ${node} stays off, the test has failed: set its firmware to boot when the power returns.`);
    // This ends with the node's power, unless the outlet is not its own.
    void pair.on(node, agentSteps).restore({ ...target, id: plan.id });
    await pair.pause(2000);
    const cycled = await pair.on(peerOf(pair, node), agentSteps).cycle(target);
    if (cycled.ok) notes.set(fencingMsNote, String(Math.max(cycled.value, Number(notes.get(fencingMsNote) ?? 0))));
    return cycled;
  }
  const switchOn = (): Promise<unknown> => pair.on(peerOf(pair, node), agentSteps).switchOn(target);
  const step = resetStep({ how: 'restart', node, label: labelOf(target), isOutlet: true, restart, switchOn }, context);
  return {
    ...step,
    async perform(notes) {
      const result = await step.perform(notes);
      if (result.ok || 'detail' in result.problem.fields) return result;
      const { code, fields } = result.problem;
      return code in causes ? failure(causes[code]!, { ...fields, command: plan.swappedCommand }) : result;
    },
  };
}

function steps(plan: AgentPlan, context: TaskContext): TaskStep[] {
  const { pair } = context;
  const { id, secrets, former } = plan;
  return [
    {
      title: 'Store the credentials on both nodes, readable only by root',
      perform: async () =>
        secrets === undefined
          ? failure('procedure-interrupted')
          : onBoth(pair, agentSteps, (on) => on.store({ id, secrets: secrets() })),
      undo: () => discardUnused(pair),
    },
    // The peer comes first. If the hosts stay off when their power returns, this one can still report that.
    ...unproved(plan).map((target) => testStep(plan, target, context)),
    {
      title: `Configure ${plan.targets.flatMap(idsOf).sort().join(', ')}, turn fencing on, and check them`,
      perform: (notes) =>
        inOrder(
          () => commit(plan, pair, notes),
          () => waitFor(context, 30_000, () => checkDevices(plan, pair)),
        ),
      undo: () => pair.changeCib((cib) => withSetup(cib, pair.nodes, former, agentIdsOf)),
    },
    ...(former.devices.length > 0
      ? [{ title: 'Delete the former credentials', isIrreversible: true as const, perform: () => discardUnused(pair) }]
      : []),
  ];
}

const limits =
  'A device that has failed, or that the peer cannot reach, confirms nothing. It must not depend on the power of the host that it switches.';

function describe(plan: AgentPlan): Summary {
  const { agent, targets, former, earlierDevices } = plan;
  const tested = unproved(plan).map(({ node }) => node);
  const test = [
    `THE POWER OF ${tested.join(' AND THEN OF ')} IS CUT without a shutdown. The services move to the other node first, which interrupts them briefly. Writes to a volume or a strict database can wait until the node is back.`,
    'If the outlets are swapped, the test cuts the power of the active node instead. Its peer then restores the power, and the command undoes its changes. A wrong outlet resets a machine outside the pair.',
  ];
  const lines = [
    ...targets.toReversed().map((target) => `${target.node} is switched by ${agent}, through ${labelOf(target)}.`),
    ...(former.devices.length > 0 ? [`This replaces ${former.devices.map(({ id }) => id).join(', ')}.`] : []),
    ...(earlierDevices.length > 0 ? [`These devices stay, as the first level: ${earlierDevices.join(', ')}.`] : []),
    ...(tested.length > 0 ? test : ['An earlier reset has proved these devices, so no node is reset.']),
    limits,
  ];
  const devices = targets.toReversed().flatMap((target) =>
    target.supplies.map((values, at) => ({
      id: idsOf(target)[at],
      node: target.node,
      machine: outletOf(values),
      evidence: target.wasProved ? 'reset' : 'none',
    })),
  );
  return { lines, data: { agent, devices, resets: tested.length > 0, limits } };
}

async function isInPlace(plan: AgentPlan, pair: RunningPair): Promise<boolean> {
  const stored = { id: credentialsIdOf(plan.former) ?? '', secrets: plan.secrets?.() ?? {} };
  const held = await onBoth(pair, agentSteps, (on) => on.holds(stored));
  return isEnabled(plan.former) && held.ok && held.value.every(Boolean) && (await checkDevices(plan, pair)).ok;
}

export const addAgentFencing: Task<AgentRequest, AgentPlan> = {
  name: 'add fencing AGENT',
  ...addingTexts,
  async check(request, { pair }) {
    const made = await makePlan(request, pair);
    if (!made.ok) return made;
    const plan = made.value;
    const [target] = unproved(plan);
    if (target === undefined) {
      const lines = ['The fence devices are already configured, and they answer.'];
      const unchanged = { lines, data: { ...describe(plan).data, proved: true } };
      return success((await isInPlace(plan, pair)) ? { unchanged } : { plan });
    }
    if (!request.resets) return failure('fencing-needs-reset', { node: target.node, machine: labelOf(target) });
    const resettable = await checkResettable(pair);
    return resettable.ok ? success({ plan }) : resettable;
  },
  describe,
  steps,
  async report(plan, context, notes) {
    const protection = await reportProtection(context, 'PROTECTED');
    const delay = delayOf(plan, notes);
    const lines = [
      ...protection.lines,
      'Each node has cut the power of its peer, which booted again and rejoined.',
      `In a split, the node with fewer resources waits at least ${delay} s before it fences.`,
      limits,
    ];
    return { lines, data: { ...protection.data, proved: true, delaySeconds: delay } };
  },
};
