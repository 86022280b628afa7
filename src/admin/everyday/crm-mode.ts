/** The everyday commands in crm mode, where each is a change of the CIB. */
import type { CibReading, CibSource, CommitRequestOptions } from '../../client/cib-source.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { Cib } from '../../core/cib/model.ts';
import { infinity, parseBoolean, parseScore } from '../../core/cib/values.ts';
import { noCarrierAttribute } from '../../core/scheduler/cluster-state/carrier.ts';
import type { ClusterModel, ClusterResource } from '../../protocol/cluster-model.ts';
import {
  type AttributeChange,
  hasTransientStandby,
  readAttribute,
  setTransientAttribute,
  withAttributeChanges,
} from '../attributes.ts';
import { type CibSnapshot, commitCib, commitEdit, isUnchanged, readSnapshot } from '../cib-session.ts';
import { cleanupAdvice } from '../drill/plan.ts';
import { findNode } from '../nodes.ts';
import { openCib } from '../open-cib.ts';
import { moveConstraintId, withoutMove } from '../placement.ts';
import { unsafeMovesBy } from '../preview/unsafe-moves.ts';
import { readProgress } from '../progress.ts';
import { unsafeMoves } from '../replication.ts';
import { readOption, setMaintenance, setManaged, stillUnmanaged, withMembers } from '../resource-options.ts';
import { keeping, keptByAttribute, temporaryChange } from '../temporary-change.ts';
import { holding, moveConstraintIds, preferring, requestFor, wouldBeAbsent } from './crm-placement.ts';
import type { MaintenanceChange, Mode, Pair } from './mode.ts';
import { type Obstacle, replicationObstacle } from './obstacles.ts';
import { isManaged, isProbing, namesOf, peerOf, type Unit, unitsOf } from './units.ts';

interface CrmPair extends Omit<Pair, 'mode'> {
  readonly source: CibSource;
  /** The CIB at the beginning of the command. */
  readonly first: CibSnapshot;
}

export async function openCrmMode(context: Omit<Pair, 'mode'>): Promise<Result<Mode>> {
  const { runDir, before } = context;
  // The empty environment ignores `CIB_file`, because these commands are only for the running cluster.
  const source = await openCib({ environment: {}, directories: { runDir } });
  if (!source.ok) return source;
  if (!source.value.isLive) return failure('planner-gone');
  const first = await readSnapshot(source.value);
  if (!first.ok) return first;
  const { cib } = first.value;
  const pair = { ...context, source: source.value, first: first.value };
  const spelled = (node: string): string => findNode(cib, node)?.uname ?? node;
  return success({
    name: 'crm',
    isSettling: isProbing(before) || before.nodes.some(({ name }) => awaitsCarrier(cib, unitsOf(before), name)),
    obstacleToMove(units, to) {
      const moved = preferring(cib, units, spelled(to));
      return (
        replicationObstacle(units, [
          ...unsafeMoves(primariesOf(cib, before, units), peerOf(before, to)),
          ...unsafeMovesBy(before.resources, cib, moved, true),
        ]) ??
        refusalBy(cib, wouldBeAbsent(moved, units, spelled(to)), to) ??
        displacement(units, wouldBeAbsent(moved, unitsOf(before)))
      );
    },
    obstacleToStandby: (units, node) =>
      refusalBy(
        cib,
        wouldBeAbsent(withAttributeChanges(cib, [standbyChange(cib, node, true)]), units),
        peerOf(before, node),
      ),
    move: (units, to, arrive) => move(pair, units, spelled(to), arrive),
    setStandby: (node, isOn) => setStandby(pair, node, isOn),
    setMaintenance: (unit, isOn) => changeMaintenance(pair, unit, isOn),
    async hasPlans({ nodes }) {
      const stage = (await readProgress(runDir))?.stage;
      // Without the peer, a plan may wait for an administrator.
      return stage === 'planned' ? nodes.every(({ online }) => online) : stage !== 'settled';
    },
  });
}

/** Returns the clones whose promoted instance the units must run with. If that cannot move, a preview shows no action. */
function primariesOf({ configuration }: Cib, { resources }: ClusterModel, units: readonly Unit[]): ClusterResource[] {
  const names = units.flatMap(({ name, members }) => [name, ...members.map(({ id }) => id)]);
  const clones = configuration.constraints
    .filter((constraint) => constraint.kind === 'colocation')
    .filter(({ dependent = '', score }) => names.includes(dependent) && parseScore(score) === infinity)
    .flatMap(({ primary, primaryRole = '' }) => (/^(promoted|master)$/i.test(primaryRole) ? (primary ?? []) : []));
  return resources.filter(({ clone = '' }) => clones.includes(clone));
}

/** An address avoids a node until its carrier has been back for a while, which also happens after a boot. */
function awaitsCarrier(cib: Cib, units: readonly Unit[], node: string): boolean {
  const location = { scope: 'status', nodeId: nodeIdOf(cib, node) } as const;
  return units.some(({ members }) =>
    members.some(({ id }) => readAttribute(cib, location, noCarrierAttribute(id)) !== undefined),
  );
}

function refusalBy(cib: Cib, absent: readonly Unit[], to: string): Obstacle | undefined {
  if (awaitsCarrier(cib, absent, to))
    return {
      resources: namesOf(absent),
      reason: `The network device on ${to} has no carrier, or has only just regained it`,
      remedy: `Check the cable of ${to}, and try again in a minute`,
    };
  const [first] = absent;
  const advice = cleanupAdvice(
    absent.flatMap(({ members }) => members),
    to,
  );
  return (
    first && {
      resources: namesOf(absent),
      reason: `A constraint, a score or a failure keeps it off ${to}`,
      remedy: `"crm explain ${first.name} --on ${to}" shows the reason${advice === undefined ? '' : `. ${advice}`}`,
    }
  );
}

function displacement(units: readonly Unit[], stopping: readonly Unit[]): Obstacle | undefined {
  if (stopping.length === 0) return undefined;
  return {
    resources: namesOf(units),
    reason: `${namesOf(stopping)} would then run on no node`,
    remedy: 'To accept that, use "crm resource move"',
  };
}

/** Returns whether it has committed. `options` concern a temporary change, so they need a commit even without an edit. */
async function commit(
  { source, tool, note }: CrmPair,
  edit: (cib: Cib, reading: CibReading) => Result<Cib>,
  options?: CommitRequestOptions,
): Promise<Result<boolean>> {
  const read = (): Promise<Result<CibSnapshot>> => readSnapshot(source);
  const write = async (before: CibSnapshot, after: Cib): Promise<Result<boolean>> => {
    if (options === undefined && isUnchanged(before.cib, after)) return success(false);
    const committed = await commitCib(source, before, after, { tool, ...options });
    if (!committed.ok) return committed;
    if (committed.value.notice !== undefined) note(committed.value.notice);
    return success(true);
  };
  const current = await read();
  return current.ok ? commitEdit({ read, commit: write }, current.value, edit) : current;
}

/** The constraints are a temporary change, so the cluster removes them if this command is killed. */
async function move(
  pair: CrmPair,
  units: readonly Unit[],
  to: string,
  arrive: () => Promise<Result<ClusterModel>>,
): Promise<Result<ClusterModel>> {
  const change = temporaryChange(pair.source);
  const withoutMoves = (cib: Cib, moved: readonly Unit[]): Cib =>
    moved.reduce((rest, unit) => withoutMove(rest, requestFor(unit, to)), cib);
  try {
    // Only a new constraint ends a hold of the arbiter, so one that an earlier move has left goes first.
    const cleared = await commit(pair, (cib) => success(withoutMoves(cib, units)));
    const begun = cleared.ok ? await commit(pair, (cib) => success(preferring(cib, units, to)), change.begin) : cleared;
    if (!begun.ok) return begun;
    change.noteBegun(await pair.source.read());
    const arrived = await arrive();
    let held: readonly Unit[] = [];
    const end = (cib: Cib, reading: CibReading): Result<Cib> => {
      const own = units.filter(({ name }) => !change.isOverruled(reading, moveConstraintId(name)));
      const free = withoutMoves(cib, own);
      if (!arrived.ok) return success(withEarlierMoves(free, pair.first.cib, own));
      const final = holding(free, own, to);
      held = final.held;
      return success(final.cib);
    };
    const ended = await commit(pair, end, change.end);
    if (!ended.ok) return ended;
    for (const { name } of held.filter(({ members }) => !members.some(({ data }) => data)))
      pair.note(
        `${name} would move back at once, so it keeps a preference for ${to}. That does not prevent a failover. "crm resource clear ${name}" removes it.`,
      );
    return arrived;
  } finally {
    await change.stopRenewing();
  }
}

/** Restores the constraints that a failed move has replaced. */
function withEarlierMoves(cib: Cib, earlier: Cib, units: readonly Unit[]): Cib {
  const { constraints } = cib.configuration;
  const missing = moveConstraintIds(cib, units).filter((id) => !constraints.some((one) => one.id === id));
  const restored = earlier.configuration.constraints.filter(({ id }) => missing.includes(id));
  return { ...cib, configuration: { ...cib.configuration, constraints: [...constraints, ...restored] } };
}

const nodeIdOf = (cib: Cib, node: string): string => findNode(cib, node)?.id ?? node;

const standbyChange = (cib: Cib, node: string, isOn: boolean): AttributeChange => ({
  location: { scope: 'nodes', nodeId: nodeIdOf(cib, node) },
  name: 'standby',
  value: isOn ? 'on' : undefined,
});

async function setStandby(pair: CrmPair, node: string, isOn: boolean): Promise<Result<unknown>> {
  const { first, runDir } = pair;
  const change = standbyChange(first.cib, node, isOn);
  const done = await commit(
    pair,
    (cib) => success(withAttributeChanges(cib, [change])),
    keeping(first, keptByAttribute(change)),
  );
  if (!done.ok || !hasTransientStandby(first.cib, nodeIdOf(first.cib, node))) return done;
  // `hb_standby` and `hb_takeover` leave a transient value, which would override the permanent one.
  return setTransientAttribute(runDir, node, 'standby', undefined);
}

async function changeMaintenance(
  pair: CrmPair,
  unit: Unit | undefined,
  isOn: boolean,
): Promise<Result<MaintenanceChange>> {
  const units = unit === undefined ? unitsOf(pair.before) : [unit];
  const names = units.map(({ name }) => name);
  const edit = (cib: Cib): Result<Cib> => {
    if (!isOn)
      return managedAgain(unit === undefined ? withoutClusterMaintenance(cib) : cib, names, unit !== undefined);
    return unit === undefined
      ? success(withAttributeChanges(cib, [clusterMaintenance('true')]))
      : setMaintenance(cib, names, true);
  };
  const committed = await commit(pair, edit);
  if (!committed.ok) return committed;
  const after = await readSnapshot(pair.source);
  if (!after.ok) return after;
  const { cib } = after.value;
  const isLeft = ({ name }: Unit): boolean => stillUnmanaged(cib, withMembers(cib, [name])).length > 0;
  const left = isOn ? [] : units.filter((one) => !isManaged(one) && isLeft(one));
  if (left.length > 0) pair.note(`Another setting keeps ${namesOf(left)} unmanaged. "crm explain RESOURCE" names it.`);
  const awaited = units.filter((one) => one.nodes.length > 0 && !left.includes(one));
  return success({ changed: committed.value, awaited: awaited.map(({ name }) => name) });
}

const clusterMaintenance = (value: string | undefined): AttributeChange => ({
  location: { scope: 'crm_config' },
  name: 'maintenance-mode',
  value,
});

function withoutClusterMaintenance(cib: Cib): Cib {
  const ofNodes = cib.configuration.nodes.map(
    ({ id }): AttributeChange => ({ location: { scope: 'nodes', nodeId: id }, name: 'maintenance', value: undefined }),
  );
  return withAttributeChanges(cib, [clusterMaintenance(undefined), ...ofNodes]);
}

/** `is-managed=false` may be meant to last, so it ends only for a resource that the administrator has named. */
function managedAgain(cib: Cib, resources: readonly string[], areNamed: boolean): Result<Cib> {
  const having = (name: string, value: boolean): string[] =>
    withMembers(cib, resources).filter(
      (owner) => parseBoolean(readOption(cib, { owner, kind: 'meta', name })) === value,
    );
  const ended = setMaintenance(cib, having('maintenance', true), false);
  return ended.ok && areNamed ? setManaged(ended.value, having('is-managed', false), true) : ended;
}
