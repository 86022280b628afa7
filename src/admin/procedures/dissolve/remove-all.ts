/** `pairbeat remove --all`. The pair gives up its resources, its fencing and its witness before either daemon stops. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { clusterStateOf } from '../../resource-locations.ts';
import { withoutInstanceNumber } from '../../resources.ts';
import { type Protection, partsOf } from '../features.ts';
import { planRemoval, type Removal, removalLines } from '../resources/plan-removal.ts';
import { removalReport, removalSteps } from '../resources/removal-steps.ts';
import { readSituation } from '../resources/situation.ts';
import type { Notes, Task, TaskContext, TaskStep } from '../runner/task.ts';
import { checkOnline, waitFor } from '../runner/wait.ts';
import { dissolveSteps } from './host-steps.ts';

interface DissolvePlan {
  /** Receives the configuration and the state on each host. */
  readonly folder: string;
  /** It is absent if only this host is left to dissolve. */
  readonly pair?: Protection & { readonly removal: Removal };
}

const name = 'remove --all';
const peerWaitMs = 120_000;
const formerPeerText =
  'Unless the other host has left the pair too, keep it off the network until "systemctl disable --now heartbeat" has run there. With its old configuration, it could fence this host or start the services a second time.';

/** A peer that stays silent may have finished after an interruption, so only the report mentions it. */
async function dismissPeer(context: TaskContext, folder: string, notes: Notes): Promise<Result<unknown>> {
  const { pair, interrupted } = context;
  const [here, there] = pair.nodes;
  await context.work?.expectAbsence(there);
  if (notes.get('peer') === undefined) {
    const plan: DissolvePlan = { folder };
    const record = {
      task: name,
      nodes: [there, here],
      request: {},
      plan,
      begun: 1,
      direction: 'perform',
      notes: {},
    } as const;
    const sent = await waitFor(context, peerWaitMs, () => pair.on(there, dissolveSteps).continueAlone({ record }));
    if (!sent.ok) return interrupted.aborted || (await checkOnline(pair)).ok ? sent : success(undefined);
    notes.set('peer', 'dismissed');
  }
  return waitFor(context, peerWaitMs, async () =>
    (await checkOnline(pair)).ok ? failure('remove-peer-stays', { node: there }) : success(undefined),
  );
}

function pairSteps({ folder, pair: shared }: DissolvePlan, context: TaskContext): TaskStep[] {
  const { pair } = context;
  if (shared === undefined) return [];
  return [
    ...partsOf('removeAll').flatMap((part) => part.beforeResources?.(context) ?? []),
    ...removalSteps(shared.removal, context),
    ...partsOf('removeAll').flatMap((part) => part.afterResources?.(context, shared) ?? []),
    {
      title: `Let ${pair.nodes[1]} perform the remaining steps too, and wait until its daemon has stopped`,
      worksWithoutPeer: true,
      perform: (notes) => dismissPeer(context, folder, notes),
    },
  ];
}

function ownSteps({ folder }: DissolvePlan, { pair, work }: TaskContext): TaskStep[] {
  const host = pair.on(pair.nodes[0], dissolveSteps);
  const steps: TaskStep[] = [
    {
      title: 'Stop and disable the daemon, which also disarms the watchdog',
      // On the peer, the answer to the previous step must leave before the daemon stops.
      perform: () => Promise.all([pair.pause(500), work?.end('last')]).then(() => host.stopUnits({})),
    },
    {
      title: 'Remove the firewall rules that "pairbeat init" has added',
      async perform(notes) {
        const failed = await host.closeFirewall({});
        if (failed.ok && failed.value.length > 0)
          notes.set('firewall', `Repeat what failed: ${failed.value.join('; ')}`);
        return failed;
      },
    },
    { title: `Move the configuration and the state to ${folder}`, perform: () => host.setAside({ folder }) },
  ];
  return steps.map((step) => ({ ...step, isIrreversible: true, worksWithoutPeer: true }));
}

export const removeAll: Task<object, DissolvePlan> = {
  name,
  question: 'Dissolve the pair?',
  worksWithoutPeer: true,
  async check(_, { pair }) {
    const [situation, status, online] = await Promise.all([readSituation(pair), pair.status(), checkOnline(pair)]);
    if (!situation.ok) return situation;
    if (!status.ok) return status;
    const ids = situation.value.cluster.resources.map(({ id }) => withoutInstanceNumber(id));
    // A peer that returned would fence this host, or start the services beside those that systemd runs here.
    if (!online.ok && (ids.length > 0 || clusterStateOf(situation.value.cib)?.options.fencing !== false))
      return failure('remove-peer-offline', { node: pair.nodes[1] });
    for (const node of pair.nodes.slice(0, online.ok ? 2 : 1)) {
      const checked = await pair.on(node, dissolveSteps).check({});
      if (!checked.ok) return checked;
    }
    const folder = `${pair.directories.stateDir}.removed-${new Date().toISOString().replace(/[-:]|\..*/g, '')}`;
    if (!online.ok) return success({ plan: { folder } });
    const removal = planRemoval(situation.value, ids);
    if (!removal.ok) return removal;
    const { witness, fencing } = status.value;
    const [hasWitness, hasFencing] = [witness !== undefined, (fencing?.devices.length ?? 0) > 0];
    return success({ plan: { folder, pair: { removal: removal.value, hasWitness, hasFencing } } });
  },
  describe: ({ folder, pair }) => ({
    lines: pair === undefined ? ['Only this host is changed.', formerPeerText] : removalLines(pair.removal),
    data: { folder, resources: pair?.removal.resources.map(({ id }) => id) ?? [] },
  }),
  steps: (plan, context) => [...pairSteps(plan, context), ...ownSteps(plan, context)],
  async report({ folder, pair }, context, notes) {
    const [here, there] = context.pair.nodes;
    const { lines, data } = removalReport(pair?.removal ?? { resources: [] }, context, notes);
    const isComplete = notes.get('peer') !== undefined;
    const remaining = [
      pair === undefined && formerPeerText,
      !isComplete && `If ${there} still has /etc/ha.d/ha.cf, run "pairbeat remove --all" there.`,
      pair?.removal.resources.some(({ kind }) => kind === 'address') &&
        'Point the clients to the host that runs their service, or add the address to its network configuration. A service that binds to the address needs it for its next start.',
      notes.get('firewall'),
      ...partsOf('removeAll').flatMap((part) => (pair && part.remaining?.(pair, notes)) ?? []),
      'Remove the firewall rules that you have added yourself, such as for UDP port 694.',
      `Delete ${folder} on each host when you no longer need it. It holds the key and passwords.`,
    ].filter((line) => typeof line === 'string');
    return {
      lines: [
        `${isComplete ? 'The pair is dissolved' : `${here} has left the pair`}. "pairbeat init" can set up a new one.`,
        ...lines,
        'Left to do:',
        ...remaining.map((line) => `- ${line}`),
      ],
      data: { ...data, remaining },
    };
  },
};
