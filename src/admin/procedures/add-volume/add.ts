/** `pairbeat add volume`. Until its commit, the original folder on this host has the data, and every step can be undone. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import type { TemporaryStep } from '../../../core/cib/store/version-file.ts';
import { volumesIn } from '../../../core/volume/configured.ts';
import type { Argv } from '../../firewall.ts';
import { findDefinition } from '../../resources.ts';
import { keepRenewing } from '../../temporary-change.ts';
import { stateOf } from '../resources/situation.ts';
import { awaitReady, readModel } from '../rolling/ready.ts';
import { inOrder } from '../runner/run-procedure.ts';
import { type Both, onBoth, peerOf } from '../runner/running-pair.ts';
import type { Held, Notes, Summary, Task, TaskContext, TaskStep } from '../runner/task.ts';
import { awaitCib, checkOnline, cibShows, waitFor } from '../runner/wait.ts';
import { processesUsing } from '../volume/folder.ts';
import { volumeSteps } from '../volume/host-steps.ts';
import { checkVolume } from './check.ts';
import { describePlan, userText, type VolumePlan, type VolumeRequest } from './plan.ts';
import { isBanned, withBans, withVolume } from './resources.ts';
import { stagingOf } from './staging.ts';

const serviceMs = 300_000;
/** After a boot, the daemon needs a moment to meet its peer. */
const peerMs = 60_000;
const startMs = 60_000;
const startedHere = 'started here';

const isCommitted = (cib: Cib, { settings }: VolumePlan): boolean =>
  volumesIn(cib).some(({ uuid }) => uuid === settings.uuid);

/** If a ban is missing, the service may have written to a folder of which the run has no copy. */
function checkBanned(cib: Cib, { user, settings, kept }: VolumePlan, nodes: readonly string[]): Result<Cib> {
  const node = nodes.find((one) => !isBanned(cib, one));
  return node === undefined
    ? success(cib)
    : failure('volume-ban-lifted', { user, node, kept, directory: settings.directory });
}

/** Leaves exactly these bans, if the bans `since` still exist. It ends the temporary change of `whileBanned`. */
const ban = (
  { pair }: TaskContext,
  plan: VolumePlan,
  nodes: readonly string[],
  since: readonly string[] = [],
  temporaryStep: TemporaryStep = { ends: [plan.settings.uuid] },
): Promise<Result<unknown>> =>
  pair.changeCib(
    (cib) => {
      const checked = checkBanned(cib, plan, since);
      return checked.ok ? success(withBans(cib, plan, nodes)) : checked;
    },
    { temporaryStep },
  );

/** The cluster lifts the added ban if this command or its host dies before the next call of `ban`. */
function whileBanned(
  context: TaskContext,
  plan: VolumePlan,
  [nodes, since]: Both<readonly string[]>,
  ...actions: (() => Promise<Result<unknown>>)[]
): Promise<Result<unknown>> {
  const begins = plan.settings.uuid;
  const { stopRenewing } = keepRenewing(async () => context.pair.renew?.(begins));
  return inOrder(() => ban(context, plan, nodes, since, { begins }), ...actions).finally(stopRenewing);
}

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
    blocks[side]!.map(({ firewall, port, open, undo }) => {
      const run = (commands: readonly Argv[]) => pair.on(node, volumeSteps).changeFirewall({ commands });
      return {
        title: `Open ${port === 0 ? 'the protocol ESP' : `TCP port ${settings.port}`} in ${firewall} on ${node}`,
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
  const name = userText(plan);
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
      title: `Keep ${name} on ${here}, which has the data`,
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
      title: `Copy ${directory} while ${name} runs`,
      perform: (notes) => inOrder(() => staging.prepare(notes), staging.copy),
    },
    {
      title: `Keep the folder of ${there} in ${kept}, and make an empty mount point`,
      perform: () => inOrder(() => awaitStopped(context, plan, [there]), folderOn(there).setAside),
      undo: folderOn(there).putBack,
    },
    {
      title: `Stop ${name}, copy the last changes, verify the copy, and keep the original`,
      // The stopped service must not wait for a lost peer.
      worksWithoutPeer: true,
      holdsService: () => holdsService(plan, context),
      perform: (notes) =>
        inOrder(
          folderOn(here).putBack,
          () => waitFor(context, peerMs, () => checkOnline(pair)),
          // After a reboot of either host the copy begins anew, and the service runs meanwhile.
          () => ban(context, plan, [there], [there]),
          () => staging.prepare(notes),
          staging.copy,
          () =>
            whileBanned(
              context,
              plan,
              [nodes, [there]],
              () => awaitStopped(context, plan, nodes),
              checkUnused,
              staging.copy,
              staging.verify,
              checkUnused,
              staging.finish,
              // The service must not start on the empty mount point, so the ban becomes permanent.
              () => ban(context, plan, nodes, nodes),
            ),
          folderOn(here).setAside,
        ),
      undo: () =>
        inOrder(folderOn(here).putBack, async () => {
          const lifted = await ban(context, plan, [there], [there]);
          return !lifted.ok && lifted.problem.code === 'volume-ban-lifted' ? ban(context, plan, []) : lifted;
        }),
    },
  ];
}

const holdsService = (plan: VolumePlan, context: TaskContext): Promise<Held> =>
  cibShows(context, (cib) => !isCommitted(cib, plan) && plan.nodes.some((node) => isBanned(cib, node)));

/** A record from a backup must not wipe a volume that has been in use since. The first step bans the peer. */
function onlyBeforeCommit(step: TaskStep, isFirst: boolean, plan: VolumePlan, context: TaskContext): TaskStep {
  const guarded =
    (action: TaskStep['perform'], banned: readonly string[] = []): TaskStep['perform'] =>
    async (notes) => {
      const cib = await awaitCib(context);
      if (!cib.ok) return cib;
      if (isCommitted(cib.value, plan)) return failure('procedure-record-unusable');
      const checked = checkBanned(cib.value, plan, banned);
      return checked.ok ? action(notes) : checked;
    };
  const perform = guarded(step.perform, isFirst ? [] : [plan.nodes[1]]);
  return { ...step, perform, ...(step.undo && { undo: guarded(step.undo) }) };
}

/** Returns the node on which the volume is mounted, once all its users run. */
const awaitServing = ({ id, user, members }: VolumePlan, context: TaskContext, ms: number): Promise<Result<string>> =>
  waitFor<string>(context, ms, async () => {
    const cluster = await readModel(context.pair);
    if (!cluster.ok) return cluster;
    const states = [id, ...members].flatMap((one) => stateOf(cluster.value, one) ?? []);
    const node = states[0]?.id === id ? states[0].servingOn[0] : undefined;
    const isSettled = states.every(({ servingOn, shouldRun }) => !shouldRun || servingOn.length > 0);
    return node !== undefined && isSettled ? success(node) : failure('service-not-running', { id: user });
  });

/** Both copies get the same promotion score, so the copy whose monitor runs first would be promoted. */
async function startHere(plan: VolumePlan, context: TaskContext, notes: Notes): Promise<void> {
  const [here, there] = plan.nodes;
  await whileBanned(context, plan, [[there], []], async () => {
    const serving = await awaitServing(plan, context, startMs);
    return success(notes.set(startedHere, String(serving.ok && serving.value === here)));
  });
  // If this fails, the cluster lifts the ban.
  await ban(context, plan, []);
}

function commitStep(plan: VolumePlan, context: TaskContext): TaskStep {
  const { pair } = context;
  const { id, nodes } = plan;
  function withNewVolume(cib: Cib): Result<Cib> {
    if (isCommitted(cib, plan)) return success(cib);
    if (findDefinition(cib, id) !== undefined) return failure('service-id-taken', { id });
    const checked = checkBanned(cib, plan, nodes);
    return checked.ok ? success(withVolume(cib, plan)) : checked;
  }
  return {
    title: `Let the cluster mount the volume ${id}, and start ${userText(plan)}`,
    isIrreversible: true,
    worksWithoutPeer: true,
    holdsService: () => holdsService(plan, context),
    async perform(notes) {
      const before = await awaitCib(context);
      // A resumed run must not move a service that has failed over since.
      if (!before.ok || isCommitted(before.value, plan)) return before;
      // Ctrl-C, or a commit that fails while the peer is being fenced, must not leave the service stopped.
      const steady = { pair, interrupted: new AbortController().signal };
      const committed = await waitFor(steady, peerMs, () => pair.changeCib(withNewVolume));
      if (committed.ok) await startHere(plan, context, notes);
      return committed;
    },
  };
}

async function report(plan: VolumePlan, context: TaskContext, notes: Notes): Promise<Summary> {
  const { id, settings, kept, nodes } = plan;
  const [user, [here]] = [userText(plan), nodes];
  const first = await awaitServing(plan, context, serviceMs);
  const ready = first.ok ? await awaitReady(context, peerOf(context.pair, first.value)) : first;
  // A preference for the peer takes effect only after the ban has been lifted.
  const serving = first.ok ? await awaitServing(plan, context, serviceMs) : first;
  const whyMoved =
    notes.get(startedHere) === 'true'
      ? `It started on ${here}, and the cluster then moved it, for a constraint or after a failure. "crm resource scores" shows which.`
      : `It did not start on ${here} within ${startMs / 1000} s, or this command was interrupted meanwhile. "pairbeat status" shows any failure.`;
  if (!ready.ok && !context.interrupted.aborted) context.warn(ready.problem);
  return {
    lines: [
      serving.ok
        ? `${settings.directory} is the volume ${id}, and ${user} runs on ${serving.value}.`
        : `${settings.directory} is the volume ${id}, but ${user} does not run yet. "pairbeat status" shows why.`,
      ...(serving.ok && serving.value !== here ? [whyMoved] : []),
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
    ...preparingSteps(plan, context).map((step, at) => onlyBeforeCommit(step, at === 0, plan, context)),
    commitStep(plan, context),
  ],
  report,
};
