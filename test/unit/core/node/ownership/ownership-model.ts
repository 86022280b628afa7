/**
 * A small model of two nodes and one group, with which gate.test.ts tries every order of events. A report may reach the
 * peer at any later time, in any order, or never. The only real code in the model is the ownership gate. Silence is
 * left out, because it permits both nodes to start (`unprotected`).
 *
 * `Limits` enables more events:
 * - `deaths`: a daemon dies while the group runs. Its guardian stops the group later, and the peer may start it on the
 *   guardian's reports.
 * - `owners`: a node changes the owner, as after a reload or a change of coordinator.
 * - `configurations`: a node switches between a configuration that shares the group and one that does not. The fault is
 *   then a start next to a group that was never shared.
 * - `migrations`: the group migrates live, so it is on the target before the target reports it.
 */

import { nodeName } from '../../../../../src/core/base/types.ts';
import { evidenceFor, evidenceForArrival, type OwnershipFacts } from '../../../../../src/core/node/ownership/gate.ts';

/** `starting` stands for every held state except those of a migration. */
type ModelState = 'stopped' | 'offered' | 'starting' | 'migrating' | 'migrated';

interface Report {
  readonly generation: number;
  readonly version: number;
  readonly ownership: ModelState;
  readonly owner: 0 | 1;
  readonly shares: boolean;
  readonly ack: number;
  readonly ackGeneration: number;
}

/** A report of the guardian of a dead daemon. */
interface GuardianReport {
  readonly generation: number;
  /** The generation of the receiver that the daemon knew. */
  readonly to: number;
  readonly held: boolean;
}

interface Side {
  /** `dying` means that the daemon is gone, but its group still runs. */
  readonly daemon: 'up' | 'dying' | 'over';
  readonly guardianReports: readonly GuardianReport[];
  /** The last report of the guardian of the peer's current incarnation. */
  readonly guardianState: 'stopping' | 'stopped' | undefined;
  readonly generation: number;
  readonly version: number;
  readonly ownership: ModelState;
  /** The owner of the group according to this node. */
  readonly owner: 0 | 1;
  /** Whether the configuration of this node lets the group run on both nodes. */
  readonly shares: boolean;
  /** Whether the group runs here, and was shared at some time since its start. */
  readonly open: boolean;
  /** Whether the group really runs here, whatever this node reports. A `guest` has migrated here unnoticed. */
  readonly runs: boolean | 'guest';
  /** The version with which this node first announced a migration. */
  readonly announcedAt: number;
  readonly withdrawnAt: number;
  readonly peerGeneration: number;
  /** The last accepted report of the peer, or `undefined` before a fresh one was read. */
  readonly view: Report | undefined;
  /** Every report that was sent and may still matter to the peer. */
  readonly sent: readonly Report[];
}

type World = readonly [Side, Side];

export interface Rules {
  /** Passes the gate's facts through, or falsifies them to show that a rule is needed. */
  readonly facts: (facts: OwnershipFacts) => OwnershipFacts;
  /** Whether a report counts that was written for an earlier incarnation of its reader. */
  readonly acceptsEveryReport: boolean;
  /** Whether a guardian's report counts whatever incarnations it names. */
  readonly acceptsEveryGuardianReport?: boolean;
  /** Whether the guardian reports the group as stopped before it is. */
  readonly reportsTooEarly?: boolean;
  /** Whether a daemon that only hung continues as the incarnation that its guardian has ended. */
  readonly startsAfterItsEnd?: boolean;
  /** Whether a change of owner does not count as a withdrawn offer. */
  readonly forgetsOwners?: boolean;
  /** Whether the end of sharing does not count as a withdrawn offer. */
  readonly forgetsSharing?: boolean;
  /** Whether a migration begins before the target has acknowledged it. */
  readonly leavesAtOnce?: boolean;
  /** Whether the target ignores an announced migration that does not complete. */
  readonly forgetsGuests?: boolean;
}

/** The bounds of the search. A pair of numbers is for the owner and for the other node. */
export interface Limits {
  readonly versions: readonly [number, number];
  readonly generations: readonly [number, number];
  /** Whether daemons die while they hold the group. */
  readonly deaths?: boolean;
  /** Whether the nodes change the owner at any moment. */
  readonly owners?: boolean;
  /** Whether the nodes change their configuration at any moment. */
  readonly configurations?: boolean;
  readonly migrations?: boolean;
}

export interface Exploration {
  readonly states: number;
  /** The steps that lead to both nodes holding the group, if there are any. */
  readonly doubleStart: readonly string[] | undefined;
  readonly starts: number;
}

/** The second configuration lets the group run on both nodes. */
const configurations = ['alone', 'shared'] as const;
const names = [nodeName('node1'), nodeName('node2')] as const;

/** Explores every state that can be reached within the limits. The first node owns the group. */
export function explore(rules: Rules, limits: Limits): Exploration {
  const first: World = [newSide(1), newSide(1)];
  const cameFrom = new Map<string, { readonly before: string; readonly step: string } | undefined>();
  cameFrom.set(keyOf(first), undefined);
  let frontier: World[] = [first];
  let starts = 0;
  while (frontier.length > 0) {
    const next: World[] = [];
    for (const world of frontier) {
      const before = keyOf(world);
      for (const { step, after } of successors(world, rules, limits)) {
        const key = keyOf(after);
        if (cameFrom.has(key)) continue;
        cameFrom.set(key, { before, step });
        if (step.endsWith('starts')) starts++;
        if (runsTwice(after, limits)) return { states: cameFrom.size, starts, doubleStart: stepsTo(key, cameFrom) };
        next.push(after);
      }
    }
    frontier = next;
  }
  return { states: cameFrom.size, starts, doubleStart: undefined };
}

function runsTwice(world: World, { migrations }: Limits): boolean {
  if (migrations === true) return world.every(({ runs }) => runs !== false);
  return world.every(({ ownership }) => ownership === 'starting') && world.some(({ open }) => !open);
}

function newSide(generation: number): Side {
  const side: Side = {
    daemon: 'up',
    guardianReports: [],
    guardianState: undefined,
    generation,
    version: 0,
    ownership: 'stopped',
    owner: 0,
    shares: false,
    open: false,
    runs: false,
    announcedAt: 0,
    withdrawnAt: 0,
    peerGeneration: 0,
    view: undefined,
    sent: [],
  };
  return publish(side, 'stopped');
}

function* successors(world: World, rules: Rules, limits: Limits): Generator<{ step: string; after: World }> {
  for (const index of [0, 1] as const) {
    const side = world[index];
    const other = world[index === 0 ? 1 : 0];
    const name = names[index];
    const become = (changed: Side): World => (index === 0 ? [changed, other] : [other, changed]);
    if (side.daemon === 'dying') {
      const { generation, peerGeneration: to, guardianReports: words } = side;
      const stopped: Side = {
        ...side,
        daemon: 'over',
        ownership: 'stopped',
        runs: false,
        guardianReports: [...words, { generation, to, held: false }],
      };
      yield { step: `${name}'s guardian has stopped it`, after: become(stopped) };
    }
    const mayContinue = side.daemon === 'up' || (side.daemon === 'over' && rules.startsAfterItsEnd === true);
    if (!mayContinue) {
      if (side.daemon === 'over' && side.generation < limits.generations[index])
        yield { step: `${name} comes back`, after: become(restartDaemon(side)) };
      continue;
    }
    if (limits.deaths === true && side.ownership === 'starting' && side.daemon === 'up')
      yield { step: `${name}'s daemon dies`, after: become(dies(side, rules)) };
    for (const guardianReport of other.guardianReports) {
      const after = receiveGuardianReport(side, guardianReport, rules);
      if (after !== side) yield { step: `${name} hears ${JSON.stringify(guardianReport)}`, after: become(after) };
    }
    for (const report of other.sent) {
      const after = read(side, report, rules);
      if (after !== side) yield { step: `${name} reads ${JSON.stringify(report)}`, after: pruned(become(after)) };
    }
    if (side.version < limits.versions[index]) {
      const evidence = evidenceFor(rules.facts(factsOf(side, index)));
      if (evidence.ok) yield { step: `${name} starts`, after: become(publish({ ...side, runs: true }, 'starting')) };
      if (side.ownership === 'starting')
        yield { step: `${name} yields`, after: become(publish({ ...side, runs: false }, 'stopped')) };
      if (limits.migrations === true) yield* migrations(side, other, index, rules);
      // Offers are explored only without these events, which keeps the search small.
      const isPlain = limits.migrations !== true && limits.configurations !== true;
      if (isPlain && side.ownership !== 'offered')
        yield { step: `${name} offers`, after: become(publish({ ...side, runs: false }, 'offered')) };
      if (side.ownership === 'offered') yield { step: `${name} withdraws`, after: become(publish(side, 'stopped')) };
      if (limits.configurations === true)
        yield { step: `${name} goes by the other configuration`, after: become(reconfigured(side, rules)) };
      if (limits.owners === true) yield { step: `${name} names the other owner`, after: become(renamed(side, rules)) };
    }
    const isHeld = side.ownership !== 'stopped' && side.ownership !== 'offered';
    if (!isHeld && side.generation < limits.generations[index])
      yield { step: `${name} comes back`, after: become(restartDaemon(side)) };
    // A power loss ends everything here, but a resource that was migrating is on the peer.
    if (isMigrating(side) && side.generation < limits.generations[index])
      yield { step: `${name} loses its power in the middle`, after: become(restartDaemon({ ...side, runs: false })) };
  }
}

const isMigrating = ({ ownership }: Pick<Side, 'ownership'>): boolean =>
  ownership === 'migrating' || ownership === 'migrated';

/** Models groups/migration.ts. A resource that leaves is on the peer at once, and no longer here. */
function* migrations(side: Side, other: Side, index: 0 | 1, rules: Rules): Generator<{ step: string; after: World }> {
  const name = names[index];
  const become = (changed: Side, there = other): World => (index === 0 ? [changed, there] : [there, changed]);
  if (side.ownership === 'starting' && side.runs === true) {
    const after = publish(side, 'migrating');
    yield { step: `${name} is about to send it`, after: become({ ...after, announcedAt: after.version }) };
  }
  const isExpected = rules.leavesAtOnce === true || (side.view?.ack ?? 0) >= side.announcedAt;
  if (side.ownership === 'migrating' && isExpected) {
    const sent = publish({ ...side, runs: false }, 'migrated');
    const after = become({ ...sent, announcedAt: sent.version }, { ...other, runs: 'guest' });
    yield { step: `${name} sends it`, after };
  }
  // A migrated resource is given up only once the peer knows of it.
  const isKnown = side.ownership === 'migrated' && side.view !== undefined && side.view.ack >= side.announcedAt;
  if (side.ownership === 'migrating' || isKnown)
    yield { step: `${name} stops it`, after: become(publish({ ...side, runs: false }, 'stopped')) };
  // The agent fails if nothing has arrived. The group is then held, and stopped again.
  if (evidenceForArrival(factsOf(side, index)).ok)
    yield { step: `${name} takes it in`, after: become(publish({ ...side, runs: side.runs === 'guest' }, 'starting')) };
}

/** Restarts the daemon. Its probe finds a guest, which is held until it is stopped. */
function restartDaemon(side: Side): Side {
  const fresh = newSide(side.generation + 1);
  const isReset = side.runs === false ? fresh : publish({ ...fresh, runs: side.runs }, 'starting');
  return { ...isReset, sent: [...side.sent, ...isReset.sent], guardianReports: side.guardianReports };
}

/**
 * Changes the owner, as coordinator.ts and reconfigure.ts do. Earlier reports may have permitted the peer to start the
 * group.
 */
function renamed(side: Side, rules: Rules): Side {
  const owner = side.owner === 0 ? 1 : 0;
  const after = publish({ ...side, owner }, side.ownership);
  return rules.forgetsOwners === true ? after : { ...after, withdrawnAt: after.version };
}

/** Changes the configuration, as reconfigure.ts does. The peer may be starting the group because it was shared. */
function reconfigured(side: Side, rules: Rules): Side {
  const shares = !side.shares;
  const after = publish({ ...side, shares }, side.ownership);
  return shares || rules.forgetsSharing === true ? after : { ...after, withdrawnAt: after.version };
}

function dies(side: Side, rules: Rules): Side {
  const guardianReport = { generation: side.generation, to: side.peerGeneration, held: rules.reportsTooEarly !== true };
  return { ...side, daemon: 'dying', guardianReports: [...side.guardianReports, guardianReport] };
}

/**
 * Models guardian-report.ts of the transport: a report must come from the accepted incarnation, be addressed to this
 * one, and not be older than the last.
 */
function receiveGuardianReport(side: Side, guardianReport: GuardianReport, rules: Rules): Side {
  const isAddressed = guardianReport.generation === side.peerGeneration && guardianReport.to === side.generation;
  if ((!isAddressed && rules.acceptsEveryGuardianReport !== true) || side.guardianState === 'stopped') return side;
  const heard = guardianReport.held ? 'stopping' : 'stopped';
  return heard === side.guardianState ? side : { ...side, guardianState: heard };
}

function publish(side: Side, ownership: ModelState): Side {
  const version = side.version + 1;
  const wasOffered = side.ownership === 'offered' || side.ownership === 'migrating' || side.ownership === 'migrated';
  const isOver = wasOffered && ownership !== 'offered' && ownership !== 'migrating' && ownership !== 'migrated';
  const withdrawnAt = isOver ? version : side.withdrawnAt;
  const open = ownership === 'starting' && (side.shares || (side.ownership === 'starting' && side.open));
  return said({ ...side, version, ownership, withdrawnAt, open });
}

function said(side: Side): Side {
  const { generation, version, ownership, owner, shares, view, peerGeneration } = side;
  const ack = view?.version ?? 0;
  const report = { generation, version, ownership, owner, shares, ack, ackGeneration: peerGeneration };
  return { ...side, sent: [...side.sent, report] };
}

/** Models membership.ts: a new incarnation is noticed first, and its reports count once they are addressed to ours. */
function read(side: Side, report: Report, rules: Rules): Side {
  // Late reports of an incarnation whose guardian has reported are ignored.
  if (side.guardianState !== undefined && report.generation <= side.peerGeneration) return side;
  if (report.generation < side.peerGeneration) return side;
  let after = side;
  const wasComing =
    (side.view?.ownership === 'migrating' || side.view?.ownership === 'migrated') && rules.forgetsGuests !== true;
  if (report.generation > side.peerGeneration) {
    const isReset: Side = { ...side, peerGeneration: report.generation, view: undefined, guardianState: undefined };
    after = wasComing && side.ownership === 'stopped' ? publish(isReset, 'starting') : said(isReset);
  }
  if (report.ackGeneration !== after.generation && !rules.acceptsEveryReport) return after;
  const { view } = after;
  if (view !== undefined && (report.version < view.version || report.ack < view.ack)) return after;
  if (view?.version === report.version && view.ack === report.ack) return after;
  const isNewer = view?.version !== report.version;
  const isComing = report.ownership === 'migrating' || report.ownership === 'migrated';
  if (wasComing && !isComing && after.ownership === 'stopped') return publish({ ...after, view: report }, 'starting');

  return isNewer ? said({ ...after, view: report }) : { ...after, view: report };
}

function factsOf(side: Side, index: 0 | 1): OwnershipFacts {
  const { view } = side;
  return {
    mayAct: true,
    ownState: side.ownership,
    withdrawnAtVersion: side.withdrawnAt,
    ownerByUs: names[side.owner],
    self: names[index],
    confirmedStoppedBy: undefined,
    sharedBy: side.shares ? configurations[1] : undefined,
    peer: {
      presence: side.guardianState !== undefined ? 'silent' : side.peerGeneration === 0 ? 'never' : 'up',
      generation: side.peerGeneration,
      fresh: view !== undefined,
      reportVersion: view?.version ?? 0,
      ack: view?.ack ?? 0,
      configuration: configurations[view?.shares === true ? 1 : 0],
      statement: view === undefined ? undefined : { ownership: view.ownership, owner: names[view.owner] },
      failedStop: false,
      guardian: side.guardianState ?? 'unknown',
      guardianIncarnation: '',
      silentSinceUs: 0,
      deadtimeMs: 300,
      linkViewVersion: 1,
      initdeadPassed: false,
      // Silence alone permits nothing here.
      fencingRequired: side.guardianState !== undefined,
      proof: undefined,
    },
  };
}

/** Drops the reports that their receiver will never read again, because they only multiply the states. */
function pruned([first, second]: World): World {
  return [withoutUseless(first, second), withoutUseless(second, first)];
}

function withoutUseless(side: Side, reader: Side): Side {
  const { peerGeneration, view } = reader;
  const sent = side.sent.filter(
    ({ generation, version, ack }) =>
      generation > peerGeneration ||
      (generation === peerGeneration && (view === undefined || (version >= view.version && ack >= view.ack))),
  );
  return { ...side, sent };
}

function keyOf(world: World): string {
  return JSON.stringify(world, (name, value: unknown) =>
    name === 'sent' ? [...new Set((value as Report[]).map((report) => Object.values(report).join(' ')))].sort() : value,
  );
}

function stepsTo(key: string, cameFrom: ReadonlyMap<string, { before: string; step: string } | undefined>): string[] {
  const steps: string[] = [];
  for (let at = cameFrom.get(key); at !== undefined; at = cameFrom.get(at.before)) steps.unshift(at.step);
  return steps;
}
