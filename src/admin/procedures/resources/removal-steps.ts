/** The steps that take resources out of the cluster. Each service is first tied to its host, so no failover can interfere. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { removeById } from '../../../core/cib/edit.ts';
import type { Cib, Constraint } from '../../../core/cib/model.ts';
import { isChanging } from '../../drill/plan.ts';
import { findDefinition } from '../../resources.ts';
import { partsOf, type RemovalPart, type RemovedData, removalOf } from '../features.ts';
import { inOrder } from '../runner/run-procedure.ts';
import { onBoth, peerOf } from '../runner/running-pair.ts';
import type { Notes, Summary, TaskContext, TaskStep } from '../runner/task.ts';
import { checkOnline, cibShows, isNodeLoss, waitFor } from '../runner/wait.ts';
import { releaseSteps } from './compose-steps.ts';
import { awaitDeleted, withoutResources } from './delete.ts';
import {
  areDeleted,
  banId,
  bannedNode,
  deleteBanned,
  type HostServices,
  handOverSteps,
  hostWaitMs,
  noteUndecided,
  startReleased,
} from './hand-over.ts';
import { hostSteps } from './host-steps.ts';
import { isData, type Removal, type RemovedUnit } from './plan-removal.ts';
import { awaitJoin, isDeleted, isMarked, setMark } from './removal-mark.ts';
import { readSituation, stateOf } from './situation.ts';
import { replaceRequests } from './unit-request.ts';

type Service = RemovedUnit | RemovedData;

const timeoutMs = 300_000;
/** It is stored before the attribute is deleted, so that a power cut between the two leaves no outdated record. */
const releasedNote = 'released';

const hostOf = (notes: Notes, service: Service): string =>
  notes.get(`host ${(service.kind === 'unit' && service.volumes?.[0]) || service.id}`) ?? service.node;
const namesOf = (removed: readonly { readonly id: string }[]): string => removed.map(({ id }) => id).join(', ');
/** The service was seen running on its host while it was banned from the other. */
const isHeld = (notes: Notes, { id }: Service): boolean => notes.get(`held ${id}`) === 'true';
const each = <Item>(items: readonly Item[], act: (item: Item) => Promise<Result<unknown>>): Promise<Result<unknown>> =>
  inOrder(...items.map((item) => () => act(item)));

function withBan(cib: Cib, service: Service, node: string): Cib {
  // The replica keeps running, because a primary that has lost power needs its answer to be promoted again.
  const target = service.kind === 'unit' ? { resource: service.id } : { resource: service.clone, role: 'Promoted' };
  const ban: Constraint = {
    kind: 'location',
    id: banId(service.id),
    ...target,
    node,
    score: '-INFINITY',
    sets: [],
    rules: [],
  };
  const { configuration } = removeById(cib, ban.id);
  return { ...cib, configuration: { ...configuration, constraints: [...configuration.constraints, ban] } };
}

/** A copy that is the primary while its peer cannot be promoted has every acknowledged write. */
function holdPrimary(context: TaskContext, notes: Notes, data: RemovedData): Promise<Result<unknown>> {
  const { pair } = context;
  const { id } = data;
  return waitFor<unknown>(context, timeoutMs, async () => {
    const situation = await readSituation(pair);
    if (!situation.ok || findDefinition(situation.value.cib, id) === undefined) return situation;
    const keeper = removalOf(data).keeperOf(id, stateOf(situation.value.cluster, id));
    if (!keeper.ok) return keeper;
    const other = peerOf(pair, keeper.value);
    if (bannedNode(situation.value.cib, id) === other) return success(notes.set(`host ${id}`, keeper.value));
    const banned = await pair.changeCib((cib) => success(withBan(cib, data, other)));
    // The next attempt checks that the primary has not moved before the ban.
    return banned.ok ? removalOf(data).keeperOf(id, undefined) : banned;
  });
}

/** The unit leaves its group and its constraints in the same commit, so that its ban holds nothing else. */
function withHeldUnit(cib: Cib, removed: RemovedUnit, node: string, other: string): Cib {
  const { id } = removed;
  const primitive = findDefinition(cib, id);
  if (primitive === undefined) return cib;
  const { configuration } = withoutResources(cib, [id]);
  // With symmetric-cluster=false, a resource without a location is stopped.
  const kept: Constraint = {
    kind: 'location',
    id: `pairbeat-keep-${id}`,
    resource: id,
    node,
    score: 'INFINITY',
    sets: [],
    rules: [],
  };
  const changes = {
    resources: [...configuration.resources, primitive],
    constraints: [...configuration.constraints, kept],
  };
  return withBan({ ...cib, configuration: { ...configuration, ...changes } }, removed, other);
}

/** The unit may have started, failed or moved since the plan, and its ban may have been deleted. */
function banUnit(context: TaskContext, notes: Notes, removed: RemovedUnit): Promise<Result<unknown>> {
  const { pair } = context;
  const { id } = removed;
  return waitFor<unknown>(context, timeoutMs, async () => {
    const situation = await readSituation(pair);
    if (!situation.ok || findDefinition(situation.value.cib, id) === undefined) return situation;
    const state = stateOf(situation.value.cluster, id);
    const pending = failure('remove-changing', { id });
    if (state === undefined || isChanging(state)) return pending;
    const [serving] = state.servingOn;
    if (serving === undefined && !removed.isRunning && notes.get(`host ${id}`) === undefined) return situation;
    const node = serving ?? hostOf(notes, removed);
    const other = peerOf(pair, node);
    notes.set(`host ${id}`, node);
    if (bannedNode(situation.value.cib, id) === other)
      return success(notes.set(`held ${id}`, String(state.servingOn.length === 1)));
    notes.set(`held ${id}`, 'false');
    const banned = await pair.changeCib((cib) => success(withHeldUnit(cib, removed, node, other)));
    return banned.ok ? pending : banned;
  });
}

function enableOnHost(context: TaskContext, notes: Notes, removed: RemovedUnit): Promise<Result<unknown>> {
  const { pair } = context;
  const { id, unit } = removed;
  const node = hostOf(notes, removed);
  return inOrder(
    () => pair.on(peerOf(pair, node), hostSteps).setEnabled({ unit, isEnabled: false }),
    async () => {
      const enabled = await pair.on(node, hostSteps).setEnabled({ unit, isEnabled: true });
      if (enabled.ok) notes.set(`enabled ${id}`, String(enabled.value));
      return enabled;
    },
  );
}

/** A unit that the cluster could still start on the other host is enabled only after its deletion. */
async function holdUnit(context: TaskContext, notes: Notes, removed: RemovedUnit): Promise<Result<unknown>> {
  const banned = removed.isCloned || removed.volumes ? success(undefined) : await banUnit(context, notes, removed);
  return banned.ok && (removed.isOnBoth || isHeld(notes, removed)) ? enableOnHost(context, notes, removed) : banned;
}

/** The last member of a group comes first, so that no service can fail over without a mount that has left its group. */
const holdUnits = (context: TaskContext, notes: Notes, units: readonly RemovedUnit[]): Promise<Result<unknown>> =>
  each(units.toReversed(), (unit) => holdUnit(context, notes, unit));

/** The start is needed for a clone, after a reboot, and under an agent host of an earlier release. */
async function startUnit(context: TaskContext, notes: Notes, removed: RemovedUnit): Promise<Result<unknown>> {
  const { id, unit } = removed;
  const started = await context.pair.on(hostOf(notes, removed), hostSteps).start({ unit, watchMs: 0 });
  if (!started.ok && started.problem.code !== 'service-start-failed') return started;
  notes.set(`running ${id}`, String(started.ok));
  return started.ok ? started : success(context.warn(started.problem));
}

function releaseUnit(context: TaskContext, notes: Notes, removed: RemovedUnit): Promise<Result<unknown>> {
  const { id, unit, isRunning } = removed;
  const isStartDue = (isRunning || notes.get(`host ${id}`) !== undefined) && notes.get(`running ${id}`) === undefined;
  return inOrder(
    () => context.pair.on(peerOf(context.pair, hostOf(notes, removed)), hostSteps).stop({ unit }),
    async () => (notes.get(`enabled ${id}`) === undefined ? enableOnHost(context, notes, removed) : success(undefined)),
    async () => (isStartDue ? startUnit(context, notes, removed) : success(undefined)),
  );
}

const unitsIn = ({ resources }: Removal): RemovedUnit[] => resources.filter((one) => one.kind === 'unit');
const dataOf = ({ resources }: Removal, part: RemovalPart): RemovedData[] =>
  resources.filter(isData).filter(({ kind }) => kind === part.kind);
const primariesOf = (removal: Removal): RemovedData[] => partsOf('remove').flatMap((part) => dataOf(removal, part));
const idsIn = ({ resources }: Removal): string[] => resources.map(({ id }) => id);

/** Repeats `act` while it fails because a node is away. */
async function despiteReboots(context: TaskContext, act: () => Promise<Result<unknown>>): Promise<Result<unknown>> {
  const outcome = await waitFor(context, hostWaitMs, async (): Promise<Result<Result<unknown>>> => {
    const result = await act();
    if (result.ok) return success(result);
    return (await isNodeLoss(context.pair, result.problem)) ? result : success(result);
  });
  return outcome.ok ? outcome.value : outcome;
}

function giveBack(
  { pair }: TaskContext,
  notes: Notes,
  node: string,
  units: readonly RemovedUnit[],
): Promise<Result<unknown>> {
  const held = units.filter((one) => isHeld(notes, one) && hostOf(notes, one) === node);
  return pair.on(node, hostSteps).giveBack({ units: held.map(({ unit }) => unit) });
}

function servicesOn(notes: Notes, removal: Removal, node: string): HostServices {
  const isHere = (service: Service): boolean => hostOf(notes, service) === node;
  const own = unitsIn(removal).filter(isHere);
  const units = own.filter((one) => one.isOnBoth || isHeld(notes, one) || (one.volumes && one.isRunning));
  const usersOf = (id: string): string[] => own.flatMap((one) => (one.volumes?.includes(id) ? one.unit : []));
  const ids = [...primariesOf(removal).filter(isHere), ...units].map(({ id }) => id);
  const services: HostServices = { ids, volumes: [], databases: [], units: units.map(({ unit }) => unit) };
  for (const part of partsOf('remove'))
    Object.assign(services, part.handOver(dataOf(removal, part).filter(isHere), usersOf));
  return services;
}

function markedStep(context: TaskContext, ids: readonly string[]): Pick<TaskStep, 'isOutdated' | 'abandon'> {
  return {
    async isOutdated(notes) {
      if (notes[releasedNote] !== undefined) return false;
      await awaitJoin(context);
      return cibShows(context, (cib) => isDeleted(cib, ids) && !isMarked(cib, context.pair.nodes[0], ids));
    },
    abandon: () => setMark(context, undefined),
  };
}

/** Much time may have passed since the first step, so each service is held again. */
async function commitDeletion(context: TaskContext, notes: Notes, removal: Removal): Promise<Result<unknown>> {
  const { pair } = context;
  const [here, there] = pair.nodes;
  const [units, primaries] = [unitsIn(removal), primariesOf(removal)];
  const held = await inOrder(
    () => checkOnline(pair),
    () => each(primaries, (primary) => holdPrimary(context, notes, primary)),
    () => holdUnits(context, notes, units),
    () => setMark(context, idsIn(removal).join()),
    () => onBoth(pair, hostSteps, (_, node) => giveBack(context, notes, node, units)),
  );
  if (!held.ok) return held;
  const banned = [...primaries, ...units.filter((unit) => isHeld(notes, unit))];
  const bans = banned.map((one) => ({ id: one.id, node: peerOf(pair, hostOf(notes, one)) }));
  const deletion = { ids: idsIn(removal), bans };
  const services = servicesOn(notes, removal, there);
  // If the peer keeps a service, the peer commits. So the service starts even if this host fails after the commit.
  const committed = await (services.ids.length === 0
    ? deleteBanned(pair, deletion)
    : pair.on(there, handOverSteps).deleteAndStart({ peer: here, deletion, services }));
  if (committed.ok || (await areDeleted(pair, deletion.ids))) return success(undefined);
  await onBoth(pair, hostSteps, (steps) => steps.giveBack({ units: [] }));
  return committed;
}

async function handOver(context: TaskContext, notes: Notes, removal: Removal): Promise<Result<unknown>> {
  const { pair } = context;
  if (notes.get('deleted') === undefined && !(await areDeleted(pair, idsIn(removal)))) {
    if (!(await checkOnline(pair)).ok)
      context.progress(`Waiting up to ${hostWaitMs / 60_000} minutes for both nodes to be online ...`);
    const deleted = await despiteReboots(context, () => commitDeletion(context, notes, removal));
    if (!deleted.ok) return deleted;
  }
  notes.set('deleted', 'true');
  const startNamed = (name: string): Promise<Result<unknown>> =>
    startUnit(context, notes, unitsIn(removal).find(({ unit }) => unit === name)!);
  // Neither host needs the other, which has either the bans or no resources.
  const result = await onBoth(pair, hostSteps, async (_, node) => {
    const services = servicesOn(notes, removal, node);
    if (services.ids.length === 0) return success(undefined);
    const start = (): Promise<Result<unknown>> => startReleased(pair, node, services, startNamed);
    const started = await start();
    // A second attempt waits for a host that was lost during the first.
    return started.ok || started.problem.code !== 'procedure-node-unavailable' ? started : start();
  });
  return noteUndecided(notes, result);
}

function release(context: TaskContext, notes: Notes, removal: Removal): Promise<Result<unknown>> {
  const units = unitsIn(removal);
  const unitNames = units.map(({ unit }) => unit);
  const releaseData = async (one: RemovedData): Promise<Result<unknown>> =>
    removalOf(one).release?.(context.pair, one, hostOf(notes, one)) ?? success(undefined);
  return inOrder(
    () => awaitDeleted(context, idsIn(removal), unitNames),
    () => each(units, (unit) => releaseUnit(context, notes, unit)),
    () => each(primariesOf(removal), releaseData),
    async () => success(notes.set(releasedNote, 'true')),
  );
}

export function removalSteps(removal: Removal, context: TaskContext): TaskStep[] {
  const { pair } = context;
  const { resources } = removal;
  const [units, primaries] = [unitsIn(removal), primariesOf(removal)];
  const unitNames = units.map(({ unit }) => unit);
  const held = units.filter((unit) => unit.volumes === undefined);
  const ids = idsIn(removal);
  const marked = markedStep(context, ids);
  const steps: (TaskStep | false)[] = [
    primaries.length > 0 && {
      ...marked,
      title: `Keep the primary of ${namesOf(primaries)} on its host`,
      perform: (notes) => each(primaries, (primary) => holdPrimary(context, notes, primary)),
      undo: () => pair.changeCib((cib) => success(primaries.map(({ id }) => banId(id)).reduce(removeById, cib))),
    },
    held.length > 0 && {
      ...marked,
      title: `Keep ${namesOf(held)} on one host, and enable the start at boot only there`,
      isIrreversible: true,
      perform: (notes) => holdUnits(context, notes, units),
    },
    resources.length > 0 && {
      ...marked,
      title: `Remove ${namesOf(resources)} from the cluster${primaries.some(({ kind }) => kind === 'volume') ? ', and let systemd mount the data' : ''}`,
      isIrreversible: true,
      worksWithoutPeer: true,
      perform: (notes) => handOver(context, notes, removal),
      holdsService: () => cibShows(context, (cib) => isDeleted(cib, ids) && isMarked(cib, pair.nodes[0], ids)),
    },
    resources.length > 0 && {
      ...marked,
      title: 'Wait until both nodes have stopped what was removed',
      perform: (notes) =>
        inOrder(
          async () => (notes.get(releasedNote) === undefined ? release(context, notes, removal) : success(undefined)),
          () => setMark(context, undefined),
        ),
    },
    ...partsOf('remove').map((part) => {
      const ones = dataOf(removal, part);
      return ones.length > 0 && (part.lastStep?.(ones, context, hostOf) ?? false);
    }),
    units.length > 0 && {
      title: `Remove the requests of ${namesOf(units)}`,
      perform: () => replaceRequests(context, unitNames),
    },
    ...releaseSteps(context, units),
  ];
  return steps.filter((step) => step !== false);
}

export function removalReport({ resources }: Pick<Removal, 'resources'>, { pair }: TaskContext, notes: Notes): Summary {
  const lines = resources.flatMap((removed): string[] => {
    const { id } = removed;
    if (removed.kind === 'address') return [`Neither host has the address ${removed.ip} now.`];
    if (removed.kind === 'other') return [`${id} is stopped on both hosts.`];
    const node = hostOf(notes, removed);
    const other = peerOf(pair, node);
    if (isData(removed)) return removalOf(removed).report(removed, node, other, notes);
    const state = notes.get(`running ${id}`) === 'true' ? 'runs' : 'is stopped';
    if (notes.get(`compose ${id}`) !== undefined)
      return [
        `The project of ${removed.unit} ${state} on ${node}, where its own restart policies apply again. It is stopped on ${other}. The unit is removed.`,
      ];
    const boot =
      notes.get(`enabled ${id}`) === 'true'
        ? 'starts at boot there'
        : 'does not start at boot, because systemd cannot enable it';
    return [`${removed.unit} ${state} on ${node}, and ${boot}. It is stopped and disabled on ${other}.`];
  });
  const removed = resources.map((one) => ({
    id: one.id,
    kind: one.kind,
    ...('node' in one && { node: hostOf(notes, one) }),
    ...('ip' in one && { ip: one.ip }),
  }));
  return { lines, data: { removed } };
}
