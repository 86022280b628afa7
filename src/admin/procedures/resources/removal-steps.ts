/** The steps that take resources out of the cluster. Each service is first tied to its host, so no failover can interfere. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { removeById } from '../../../core/cib/edit.ts';
import type { Cib, Constraint } from '../../../core/cib/model.ts';
import { findDefinition } from '../../resources.ts';
import { databaseSteps } from '../postgresql/node/give-back.ts';
import { readModel } from '../rolling/ready.ts';
import { inOrder } from '../runner/run-procedure.ts';
import { onBoth } from '../runner/running-pair.ts';
import type { Notes, Summary, TaskContext, TaskStep } from '../runner/task.ts';
import { waitFor } from '../runner/wait.ts';
import { deleteResources, withoutResources } from './delete.ts';
import { hostSteps } from './host-steps.ts';
import type { Removal, RemovedDatabase, RemovedUnit } from './plan-removal.ts';
import { readSituation, stateOf } from './situation.ts';
import { replaceRequests } from './unit-request.ts';

type Service = RemovedUnit | RemovedDatabase;

const timeoutMs = 300_000;

const banId = ({ id }: Service): string => `pairbeat-remove-${id}`;
const bannedNode = ({ configuration }: Cib, service: Service): string | undefined =>
  configuration.constraints.filter((one) => one.kind === 'location').find(({ id }) => id === banId(service))?.node;
const hostOf = (notes: Notes, { id, node }: Service): string => notes.get(`host ${id}`) ?? node;
const otherThan = ({ pair }: TaskContext, node: string): string => pair.nodes.find((name) => name !== node)!;
const namesOf = (removed: readonly { readonly id: string }[]): string => removed.map(({ id }) => id).join(', ');
const staysRunning = ({ isRunning, isCloned }: RemovedUnit): boolean => isRunning && !isCloned;
const each = <Item>(items: readonly Item[], act: (item: Item) => Promise<Result<unknown>>): Promise<Result<unknown>> =>
  inOrder(...items.map((item) => () => act(item)));

function withBan(cib: Cib, service: Service, node: string): Cib {
  // The replica keeps running, because a primary that has lost power needs its answer to be promoted again.
  const target = service.kind === 'unit' ? { resource: service.id } : { resource: service.clone, role: 'Promoted' };
  const ban: Constraint = {
    kind: 'location',
    id: banId(service),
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
function holdPrimary(context: TaskContext, notes: Notes, database: RemovedDatabase): Promise<Result<unknown>> {
  const { pair } = context;
  const { id } = database;
  return waitFor<unknown>(context, timeoutMs, async () => {
    const situation = await readSituation(pair);
    if (!situation.ok || findDefinition(situation.value.cib, id) === undefined) return situation;
    const [node] = stateOf(situation.value.cluster, id)?.servingOn ?? [];
    const pending = failure('remove-no-primary', { id });
    if (node === undefined) return pending;
    const other = otherThan(context, node);
    if (bannedNode(situation.value.cib, database) === other) return success(notes.set(`host ${id}`, node));
    const banned = await pair.changeCib((cib) => success(withBan(cib, database, other)));
    return banned.ok ? pending : banned;
  });
}

/** The unit leaves its group and its constraints in the same commit, so that its ban holds nothing else. */
async function holdUnit(context: TaskContext, notes: Notes, removed: RemovedUnit): Promise<Result<unknown>> {
  const { pair } = context;
  const { id, unit } = removed;
  const cluster = await readModel(pair);
  if (!cluster.ok) return cluster;
  return inOrder(
    () =>
      pair.changeCib((cib) => {
        const primitive = findDefinition(cib, id);
        if (primitive === undefined || !staysRunning(removed) || bannedNode(cib, removed)) return success(cib);
        const node = stateOf(cluster.value, id)?.servingOn[0] ?? removed.node;
        notes.set(`host ${id}`, node);
        const { configuration } = withoutResources(cib, [id]);
        const resources = [...configuration.resources, primitive];
        return success(
          withBan({ ...cib, configuration: { ...configuration, resources } }, removed, otherThan(context, node)),
        );
      }),
    () => pair.on(otherThan(context, hostOf(notes, removed)), hostSteps).setEnabled({ unit, isEnabled: false }),
    async () => {
      const enabled = await pair.on(hostOf(notes, removed), hostSteps).setEnabled({ unit, isEnabled: true });
      if (enabled.ok) notes.set(`enabled ${id}`, String(enabled.value));
      return enabled;
    },
  );
}

/** The start is needed for a clone, after a reboot, and under an agent host of an earlier release. */
async function releaseUnit(context: TaskContext, notes: Notes, removed: RemovedUnit): Promise<Result<unknown>> {
  const { pair, warn } = context;
  const { id, unit, isRunning } = removed;
  const node = hostOf(notes, removed);
  const stopped = await pair.on(otherThan(context, node), hostSteps).stop({ unit });
  if (!stopped.ok || !isRunning) return stopped;
  const started = await pair.on(node, hostSteps).start({ unit, watchMs: 0 });
  notes.set(`running ${id}`, String(started.ok));
  if (started.ok || started.problem.code !== 'service-start-failed') return started;
  return success(warn(started.problem));
}

const startDatabase = ({ pair }: TaskContext, notes: Notes, database: RemovedDatabase): Promise<Result<unknown>> =>
  pair.on(hostOf(notes, database), databaseSteps).startAlone({ hints: database.hints });

function endReplication(context: TaskContext, notes: Notes, database: RemovedDatabase): Promise<Result<unknown>> {
  const { pair } = context;
  const { id, hints } = database;
  const node = hostOf(notes, database);
  return inOrder(
    () => waitFor(context, timeoutMs, () => pair.on(node, databaseSteps).dropReplication({ hints })),
    async () => {
      const retired = await pair.on(otherThan(context, node), databaseSteps).retire({ hints });
      if (retired.ok) notes.set(`copy ${id}`, retired.value);
      return retired;
    },
  );
}

/** It ignores Ctrl-C, because a stop in its middle would leave a service that nobody starts. */
async function handOver(outer: TaskContext, notes: Notes, { resources }: Removal): Promise<Result<unknown>> {
  const context = { ...outer, interrupted: new AbortController().signal };
  const units = resources.filter((one) => one.kind === 'unit');
  const databases = resources.filter((one) => one.kind === 'database');
  const giveBack = (given: readonly RemovedUnit[]): Promise<Result<unknown>> =>
    onBoth(context.pair, hostSteps, (steps, node) =>
      steps.giveBack({ units: given.filter((one) => hostOf(notes, one) === node).map(({ unit }) => unit) }),
    );
  return inOrder(
    () => giveBack(units.filter(staysRunning)),
    () =>
      deleteResources(
        context,
        resources.map(({ id }) => id),
      ),
    () => each(databases, (database) => startDatabase(context, notes, database)),
    () => giveBack([]),
    () => each(units, (unit) => releaseUnit(context, notes, unit)),
  );
}

export function removalSteps(removal: Removal, context: TaskContext): TaskStep[] {
  const { pair } = context;
  const { resources } = removal;
  const units = resources.filter((one) => one.kind === 'unit');
  const databases = resources.filter((one) => one.kind === 'database');
  const holdPrimaries = (notes: Notes) => each(databases, (database) => holdPrimary(context, notes, database));
  const steps: (TaskStep | false)[] = [
    databases.length > 0 && {
      title: `Keep the primary of ${namesOf(databases)} on its host`,
      perform: holdPrimaries,
      undo: () => pair.changeCib((cib) => success(databases.map(banId).reduce(removeById, cib))),
    },
    units.length > 0 && {
      title: `Keep ${namesOf(units)} on one host, and enable the start at boot only there`,
      isIrreversible: true,
      perform: (notes) => each(units, (unit) => holdUnit(context, notes, unit)),
    },
    resources.length > 0 && {
      title: `Remove ${namesOf(resources)} from the cluster`,
      isIrreversible: true,
      // Much time may have passed since the first step.
      perform: (notes) =>
        inOrder(
          () => holdPrimaries(notes),
          () => handOver(context, notes, removal),
        ),
    },
    databases.length > 0 && {
      title: 'Remove the role for replication, and keep the other copy from starting',
      perform: (notes) => each(databases, (database) => endReplication(context, notes, database)),
    },
    units.length > 0 && {
      title: `Remove the requests of ${namesOf(units)}`,
      perform: () =>
        replaceRequests(
          context,
          units.map(({ unit }) => unit),
        ),
    },
  ];
  return steps.filter((step) => step !== false);
}

export function removalReport({ resources }: Removal, context: TaskContext, notes: Notes): Summary {
  const lines = resources.flatMap((removed): string[] => {
    const { id } = removed;
    if (removed.kind === 'address') return [`Neither host has the address ${removed.ip} now.`];
    if (removed.kind === 'other') return [`${id} is stopped on both hosts.`];
    const node = hostOf(notes, removed);
    const other = otherThan(context, node);
    if (removed.kind === 'database')
      return [
        `PostgreSQL runs on ${node} without a replica, and starts at boot there. Its clients need an address of ${node}.`,
        `The copy on ${other} no longer follows it. If you do not need that copy, ${notes.get(`copy ${id}`)} there.`,
      ];
    const state = notes.get(`running ${id}`) === 'true' ? 'runs' : 'is stopped';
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
