/** `pairbeat add volume`. Until its commit, the original folder on this host has the data, and every step can be undone. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Argv } from '../../firewall.ts';
import { findDefinition } from '../../resources.ts';
import { stateOf } from '../resources/situation.ts';
import { awaitReady, readModel } from '../rolling/ready.ts';
import { inOrder } from '../runner/run-procedure.ts';
import { onBoth } from '../runner/running-pair.ts';
import type { Summary, Task, TaskContext, TaskStep } from '../runner/task.ts';
import { checkOnline, waitFor } from '../runner/wait.ts';
import { volumesIn } from '../volume/configured.ts';
import { processesUsing } from '../volume/folder.ts';
import { volumeSteps } from '../volume/host-steps.ts';
import { checkVolume } from './check.ts';
import { describePlan, type VolumePlan, type VolumeRequest } from './plan.ts';
import { withBans, withVolume } from './resources.ts';
import { stagingOf } from './staging.ts';

const serviceMs = 300_000;
/** After a boot, the daemon needs a moment to meet its peer. */
const peerMs = 60_000;

const ban = ({ pair }: TaskContext, plan: VolumePlan, nodes: readonly string[]): Promise<Result<unknown>> =>
  pair.changeCib((cib) => success(withBans(cib, plan, nodes)));

/** Waits until no member of the folder's user runs on these nodes. */
const awaitStopped = (
  context: TaskContext,
  { members }: VolumePlan,
  nodes: readonly string[],
): Promise<Result<unknown>> =>
  waitFor(context, serviceMs, async () => {
    const cluster = await readModel(context.pair);
    if (!cluster.ok) return cluster;
    const mayRun = (id: string): boolean =>
      nodes.some((node) => {
        const there = stateOf(cluster.value, id)?.on[node];
        return there?.state !== 'stopped' && (there?.state !== 'failed' || there.isActive !== undefined);
      });
    const id = members.find(mayRun);
    return id === undefined ? cluster : failure('volume-user-runs', { id });
  });

function firewallSteps({ blocks, nodes, settings }: VolumePlan, { pair }: TaskContext): TaskStep[] {
  return nodes.flatMap((node, side) =>
    blocks[side]!.map(({ firewall, open, undo }) => {
      const run = (commands: readonly Argv[]) => pair.on(node, volumeSteps).changeFirewall({ commands });
      return {
        title: `Open TCP port ${settings.port} in ${firewall} on ${node}`,
        perform: () => run(open),
        // The rule may never have been added.
        undo: async () => success(await run(undo)),
      };
    }),
  );
}

function preparingSteps(plan: VolumePlan, context: TaskContext): TaskStep[] {
  const { pair } = context;
  const { settings, nodes, user, kept, isLogical, diskBytes } = plan;
  const [here, there] = nodes;
  const { directory } = settings;
  const staging = stagingOf(plan, context);
  const folderOn = (node: string) => ({
    setAside: () => pair.on(node, volumeSteps).setAside({ directory, kept }),
    putBack: () => pair.on(node, volumeSteps).putBack({ directory, kept }),
  });
  async function checkUnused(): Promise<Result<unknown>> {
    const processes = processesUsing(directory).slice(0, 5).join(', ');
    return processes === '' ? success(undefined) : failure('volume-folder-in-use', { directory, user, processes });
  }
  async function checkStillHere(): Promise<Result<unknown>> {
    const cluster = await readModel(pair);
    const hasMoved = cluster.ok && plan.members.some((id) => stateOf(cluster.value, id)?.servingOn.includes(there));
    return hasMoved ? failure('volume-not-active', { user, node: there }) : cluster;
  }
  const createLogicalVolumes = () =>
    onBoth(pair, volumeSteps, (steps) => steps.createLogicalVolume({ ...settings, bytes: diskBytes[0] }));
  return [
    {
      title: `Keep ${user} on ${here}, which has the data`,
      perform: () => inOrder(checkStillHere, () => ban(context, plan, [there])),
      undo: () => ban(context, plan, []),
    },
    ...firewallSteps(plan, context),
    {
      title: `Create ${isLogical ? 'the logical volumes, ' : ''}the DRBD device and its file system`,
      perform: (notes) => inOrder(...(isLogical ? [createLogicalVolumes] : []), () => staging.prepare(notes)),
      undo: () => inOrder(staging.unmount, ...nodes.map((node) => () => pair.on(node, volumeSteps).wipe(settings))),
    },
    {
      title: `Copy ${directory} while ${user} runs`,
      perform: (notes) => inOrder(() => staging.prepare(notes), staging.copy),
    },
    {
      title: `Keep the folder of ${there} in ${kept}, and make an empty mount point`,
      perform: () => inOrder(() => awaitStopped(context, plan, [there]), folderOn(there).setAside),
      undo: folderOn(there).putBack,
    },
    {
      title: `Stop ${user}, copy the last changes, verify the copy, and keep the original`,
      // The stopped service must not wait for a lost peer.
      worksWithoutPeer: true,
      perform: (notes) =>
        inOrder(
          folderOn(here).putBack,
          () => waitFor(context, peerMs, () => checkOnline(pair)),
          // After a reboot of either host the copy begins anew, and the service runs meanwhile.
          () => ban(context, plan, [there]),
          () => staging.prepare(notes),
          staging.copy,
          () => ban(context, plan, nodes),
          () => awaitStopped(context, plan, nodes),
          checkUnused,
          staging.copy,
          staging.verify,
          checkUnused,
          folderOn(here).setAside,
          staging.finish,
        ),
      undo: () => inOrder(folderOn(here).putBack, () => ban(context, plan, [there])),
    },
  ];
}

/** A record from a backup must not wipe a volume that has been in use since. */
function onlyBeforeCommit(step: TaskStep, { settings }: VolumePlan, { pair }: TaskContext): TaskStep {
  const guarded =
    (action: TaskStep['perform']): TaskStep['perform'] =>
    async (notes) => {
      const cib = await waitFor({ pair, interrupted: new AbortController().signal }, peerMs, pair.readCib);
      if (!cib.ok) return cib;
      const isInUse = volumesIn(cib.value).some(({ uuid }) => uuid === settings.uuid);
      return isInUse ? failure('procedure-record-unusable') : action(notes);
    };
  return { ...step, perform: guarded(step.perform), ...(step.undo && { undo: guarded(step.undo) }) };
}

function commitStep(plan: VolumePlan, context: TaskContext): TaskStep {
  const { pair } = context;
  const { id, user, settings } = plan;
  const commit = (): Promise<Result<unknown>> =>
    pair.changeCib((cib) => {
      if (volumesIn(cib).some(({ uuid }) => uuid === settings.uuid)) return success(cib);
      return findDefinition(cib, id) === undefined
        ? success(withVolume(cib, plan))
        : failure('service-id-taken', { id });
    });
  return {
    title: `Let the cluster mount the volume ${id}, and start ${user}`,
    isIrreversible: true,
    worksWithoutPeer: true,
    // Ctrl-C, or a commit that fails while the peer is being fenced, must not leave the service stopped.
    perform: () => waitFor({ pair, interrupted: new AbortController().signal }, peerMs, commit),
  };
}

async function report({ id, user, members, settings, kept }: VolumePlan, context: TaskContext): Promise<Summary> {
  const { pair } = context;
  const serving = await waitFor<string>(context, serviceMs, async () => {
    const cluster = await readModel(pair);
    if (!cluster.ok) return cluster;
    const states = [id, ...members].flatMap((one) => stateOf(cluster.value, one) ?? []);
    const node = states[0]?.id === id ? states[0].servingOn[0] : undefined;
    const isSettled = states.every(({ servingOn, shouldRun }) => !shouldRun || servingOn.length > 0);
    return node !== undefined && isSettled ? success(node) : failure('service-not-running', { id: user });
  });
  const ready = serving.ok ? await awaitReady(context, pair.nodes.find((node) => node !== serving.value)!) : serving;
  if (!ready.ok && !context.interrupted.aborted) context.warn(ready.problem);
  return {
    lines: [
      serving.ok
        ? `${settings.directory} is the volume ${id}, and ${user} runs on ${serving.value}.`
        : `${settings.directory} is the volume ${id}, but ${user} does not run yet. "pairbeat status" shows why.`,
      ...(ready.ok ? ['Both hosts have every write. To test the other one, run "pairbeat drill".'] : []),
      `When you no longer need the originals, delete ${kept} on both hosts.`,
    ],
    data: { node: serving.ok ? serving.value : undefined, isReady: ready.ok },
  };
}

export const addVolume: Task<VolumeRequest, VolumePlan> = {
  name: 'add volume',
  question: 'Add the volume?',
  check: (request, { pair }) => checkVolume(pair, request),
  describe: describePlan,
  steps: (plan, context) => [
    ...preparingSteps(plan, context).map((step) => onlyBeforeCommit(step, plan, context)),
    commitStep(plan, context),
  ],
  report,
};
