/** `pairbeat add fencing`: gives each node a fence device for its peer, and turns fencing on. */
import { type Result, success } from '../../../core/base/result.ts';
import { inOrder } from '../runner/run-procedure.ts';
import { onBoth, peerOf, type RunningPair } from '../runner/running-pair.ts';
import type { Notes, Summary, Task, TaskContext, TaskStep } from '../runner/task.ts';
import { waitFor } from '../runner/wait.ts';
import { addingTexts, delaySeconds } from './add-common.ts';
import {
  accessesOf,
  checkDevices,
  checkResettable,
  type FencingPlan,
  type FencingRequest,
  isInPlace,
  makePlan,
  parametersFor,
  proofOf,
  type Target,
  wasProved,
} from './add-plan.ts';
import { credentialsIdOf, deviceIdOf, devicePrimitive, withSetup } from './devices.ts';
import { discardUnused, fencingSteps } from './host-steps.ts';
import { addressOf, isHypervisor } from './kinds/kind.ts';
import { kinds } from './kinds/kinds.ts';
import { type Evidence, labelOf } from './match.ts';
import { reportProtection } from './protection.ts';
import { type ResetTest, resetStep } from './reset-test.ts';

const evidenceTexts: Readonly<Record<Evidence, string>> = {
  uuid: 'which has its UUID',
  mac: 'which has its MAC address',
  reset: 'as an earlier reset has shown',
  none: 'which only a reset can confirm',
};

function commit(plan: FencingPlan, pair: RunningPair, notes: Notes, isProvedNow: boolean): Promise<Result<unknown>> {
  const devices = plan.targets.map((target) => {
    const values = { ...parametersFor(plan, target), pcmk_delay_max: `${delaySeconds(plan.targets, notes)}s` };
    const proof = isProvedNow || wasProved(plan, target) ? proofOf(plan, target) : undefined;
    return devicePrimitive(deviceIdOf(target.node), kinds[plan.kind].agent, values, proof);
  });
  const setup = { ...plan.former, devices, enabled: 'true', whenReady: plan.former.whenReady && 'false' };
  return pair.changeCib((cib) => withSetup(cib, pair.nodes, setup));
}

function steps(plan: FencingPlan, context: TaskContext): TaskStep[] {
  const { pair } = context;
  const { kind, id, targets, resets, former } = plan;
  const test = (how: ResetTest['how']) => (target: Target) => {
    const { node, access, machine } = target;
    const issuer = pair.on(peerOf(pair, node), fencingSteps);
    const restart = (): Promise<Result<unknown>> => issuer.restart({ kind, access, machine });
    const isOff = (): Promise<Result<boolean>> => issuer.isOff({ kind, access, machine, target: node });
    return resetStep({ how, node, label: labelOf(target), restart, isOff }, context);
  };
  const finish: TaskStep = {
    title: resets ? 'Record the result, and set the delay from the measured time' : 'Delete the former credentials',
    isIrreversible: true,
    perform: (notes) =>
      inOrder(
        async () => (resets ? commit(plan, pair, notes, true) : success(undefined)),
        () => discardUnused(pair),
        () => waitFor(context, 30_000, () => checkDevices(pair)),
      ),
  };
  return [
    {
      title: 'Store the credentials on both nodes, readable only by root',
      perform: () => onBoth(pair, fencingSteps, (on) => on.store({ kind, id, accesses: accessesOf(plan) })),
      undo: () => discardUnused(pair),
    },
    // This host comes first. Swapped machines then reset the peer, and the terminal shows the result.
    ...targets.filter(({ evidence }) => evidence === 'none').map(test('restart')),
    {
      title: `Configure ${targets.map(({ node }) => deviceIdOf(node)).join(' and ')}, turn fencing on, and check them`,
      perform: (notes) =>
        inOrder(
          () => commit(plan, pair, notes, false),
          () => waitFor(context, 30_000, () => checkDevices(pair)),
        ),
      undo: () => pair.changeCib((cib) => withSetup(cib, pair.nodes, former)),
    },
    ...(resets ? targets.toReversed().map(test('fence')) : []),
    ...(resets || credentialsIdOf(former) !== undefined ? [finish] : []),
  ];
}

/** The result leaves this out, because it has the status's line about the same loss. */
function lossOf({ kind, hasWitness, hasSecondLevel }: FencingPlan): string {
  const loss = isHypervisor(kind)
    ? 'A hypervisor that has failed, or that the peer cannot reach, cannot confirm that its guest is off.'
    : 'A BMC that loses its power or its network together with its host cannot confirm that the host is off.';
  if (hasSecondLevel) return `${loss} The second level is then used.`;
  if (hasWitness) return `${loss} The witness covers that case if both nodes have a watchdog.`;
  return `${loss} The peer then takes nothing over until you run "pairbeat confirm-off". To survive that, run "pairbeat add witness".`;
}

function furtherLimitsOf({ kind, targets }: FencingPlan): string[] {
  const [address, otherAddress] = targets.map(({ access }) => addressOf(access));
  const [host, otherHost] = targets.map(({ access, machine }) => machine.hypervisor ?? addressOf(access));
  const isShared = isHypervisor(kind) && host === otherHost;
  return [
    ...(isShared ? ['Both nodes run on one hypervisor, so its failure ends both.'] : []),
    ...(kind === 'proxmox' && !isShared && address === otherAddress
      ? [`Both devices fail while ${address} is down. With NODE=ADDRESS, each can use another host.`]
      : []),
    ...(kind === 'libvirt'
      ? ['A guest that moves to another hypervisor is unprotected until you repeat this command.']
      : []),
  ];
}

const limitsOf = (plan: FencingPlan): string => [lossOf(plan), ...furtherLimitsOf(plan)].join(' ');

const isProvedBy = (plan: FencingPlan): boolean => plan.targets.every((target) => wasProved(plan, target));

const unprovedText =
  'Not proved: that the account may switch the power, and that the nodes boot and rejoin after a fencing. To prove it, repeat the command with --reset.';

function describe(plan: FencingPlan): Summary {
  const { kind, targets, resets, former, otherDevices } = plan;
  const risk = `If the machines are swapped, the test resets the active node instead. It then boots again, and the command undoes its changes.`;
  const lines = [
    ...targets.map(
      (target) =>
        `${target.node} is ${isHypervisor(kind) ? '' : 'controlled by '}${labelOf(target)}, ${evidenceTexts[target.evidence]}.`,
    ),
    ...(former.devices.length > 0
      ? [`The present definition of ${former.devices.map(({ id }) => id).join(' and ')} is replaced.`]
      : []),
    ...(otherDevices.length > 0 ? [`These devices stay, and may be tried first: ${otherDevices.join(', ')}.`] : []),
    resets
      ? 'EACH NODE IS RESET without a shutdown, this host too. Its services move to the peer first, which interrupts them briefly.'
      : 'No node is reset, and the services keep running.',
    ...(resets && plan.hasStrictDatabase
      ? ['Writes to the strict database wait until its replica has booted again.']
      : []),
    ...(targets.some(({ evidence }) => evidence === 'none')
      ? [
          `An unidentified machine is reset twice, and the first reset identifies it. ${risk} A wrong address resets a machine outside the pair.`,
        ]
      : []),
    limitsOf(plan),
  ];
  const devices = targets.map((target) => ({
    id: deviceIdOf(target.node),
    node: target.node,
    machine: labelOf(target),
    evidence: target.evidence,
  }));
  return { lines, data: { agent: kinds[kind].agent, devices, resets, limits: limitsOf(plan) } };
}

export const addFencing: Task<FencingRequest, FencingPlan> = {
  name: 'add fencing',
  ...addingTexts,
  async check(request, { pair }) {
    const made = await makePlan(request, pair);
    if (!made.ok) return made;
    const plan = made.value;
    if (await isInPlace(plan, pair)) {
      const proved = isProvedBy(plan);
      const lines = ['Both fence devices are already configured, and they answer.', ...(proved ? [] : [unprovedText])];
      return success({ unchanged: { lines, data: { ...describe(plan).data, resets: false, proved } } });
    }
    const resettable = plan.resets ? await checkResettable(pair) : made;
    return resettable.ok ? success({ plan }) : resettable;
  },
  describe,
  steps,
  async report(plan, context, notes) {
    const protection = await reportProtection(context, 'PROTECTED');
    const proved = plan.resets || isProvedBy(plan);
    const proof = proved ? 'Each node has fenced its peer, which booted again and rejoined.' : unprovedText;
    const delay = delaySeconds(plan.targets, notes);
    return {
      lines: [
        ...protection.lines,
        proof,
        `In a split, the node with fewer resources waits ${delay} s before it fences.`,
        ...furtherLimitsOf(plan),
      ],
      data: { ...protection.data, proved, delaySeconds: delay },
    };
  },
};
