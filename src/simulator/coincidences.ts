/**
 * Defines the coverage points (named counters) for coincidences in a simulation run: two faults at once, or a fault in
 * the middle of an operation. A batch of runs must reach each of them (`coverage.ts`). They are detected from the state
 * of the simulated world, mostly here; `world/world.ts` counts 'stopped by hand', and `faults/nodes.ts` the two kinds
 * of pause.
 *
 * A machine is frozen while it is suspended as a whole. A node is `paused` after it has noticed that it did not run for
 * longer than the deadtime, until it joins again. "Files" are the configuration files. The agent host is the separate
 * process that runs resource agents and outlives the daemon. `world.truth` is what really runs, as opposed to what the
 * daemons believe. `written` is a resource as the configuration spells it, and serves as its ID.
 */

import { isHandingOver } from '../core/node/groups/handover-phase.ts';
import { type NodeState, stageOf } from '../core/node/state.ts';
import { type CounterName, counterNames } from '../core/transport/accounts-state.ts';
import type { Checker } from './checkers/checker.ts';
import type { FaultName } from './faults/kinds.ts';
import { type Phase, phaseOf } from './phase.ts';
import type { Daemon } from './world/daemon.ts';
import type { Machine } from './world/machine.ts';
import { ownershipOf } from './world/versions.ts';
import type { World } from './world/world.ts';

/** The combinations of a fault and a phase that have their own coverage point. */
export const faultInPhaseNames = [
  'power lost in the middle of a start',
  'power lost in the middle of a stop',
  'power lost during a handover',
  'power lost while joining',
  'daemon killed in the middle of a start',
  'daemon killed in the middle of a stop',
  'daemon killed during a handover',
  'agent host killed in the middle of a start',
  'agent host killed in the middle of a stop',
  'agent host killed during a handover',
  'cut during a handover',
  'cut while joining',
  'frozen during a handover',
  'frozen while joining',
  'files edited during a handover',
  'files edited in the middle of a start',
  'service died during a handover',
  'stop asked for during a handover',
  'operator in the middle of a start',
  'power lost in the middle of fencing',
  'daemon killed in the middle of fencing',
  'agent host killed in the middle of fencing',
  'frozen in the middle of fencing',
  'files edited in the middle of fencing',
  'operator in the middle of fencing',
  'disk failing in the middle of fencing',
  'bit flipped in the middle of fencing',
  'fence device lost in the middle of fencing',
] as const;

const faultsInPhase: Partial<Record<FaultName, Partial<Record<Phase, (typeof faultInPhaseNames)[number]>>>> = {
  powerLoss: {
    start: 'power lost in the middle of a start',
    stop: 'power lost in the middle of a stop',
    handover: 'power lost during a handover',
    join: 'power lost while joining',
    fencing: 'power lost in the middle of fencing',
  },
  daemonKill: {
    start: 'daemon killed in the middle of a start',
    stop: 'daemon killed in the middle of a stop',
    handover: 'daemon killed during a handover',
    fencing: 'daemon killed in the middle of fencing',
  },
  hostKill: {
    start: 'agent host killed in the middle of a start',
    stop: 'agent host killed in the middle of a stop',
    handover: 'agent host killed during a handover',
    fencing: 'agent host killed in the middle of fencing',
  },
  cut: { handover: 'cut during a handover', join: 'cut while joining' },
  freeze: {
    handover: 'frozen during a handover',
    join: 'frozen while joining',
    fencing: 'frozen in the middle of fencing',
  },
  reload: {
    handover: 'files edited during a handover',
    start: 'files edited in the middle of a start',
    fencing: 'files edited in the middle of fencing',
  },
  failingDisk: { fencing: 'disk failing in the middle of fencing' },
  bitRot: { fencing: 'bit flipped in the middle of fencing' },
  fenceUnreachable: { fencing: 'fence device lost in the middle of fencing' },
  death: { handover: 'service died during a handover' },
  gracefulStop: { handover: 'stop asked for during a handover' },
  operator: { start: 'operator in the middle of a start', fencing: 'operator in the middle of fencing' },
};

export const coincidenceNames = [
  ...faultInPhaseNames,
  // both nodes
  'both daemons dead at once',
  'both machines off at once',
  'both machines frozen at once',
  'both nodes joining at once',
  'both nodes paused at once',
  'one joins while the other leaves',
  'one joins while the other starts something',
  'files differ between the nodes',
  'clocks at different speeds',
  // wires
  'cut too short to be noticed',
  'cut repaired while both ran something',
  'cut repaired in the middle of a start',
  'cut repaired in the middle of fencing',
  'only one of two links works',
  'only one direction works',
  'peer does not receive our packets',
  // takeovers
  'takeover with other files than the peer',
  'takeover while the own disk fails',
  'takeover by a node that has just booted',
  'takeover at another speed of the clock',
  'takeover while a service of it is broken',
  'taken over twice within a minute',
  // stops that fail
  'failed stop and silence',
  'failed stop on both nodes',
  'joined beside a failed stop',
  'stopped by hand',
  // restarts
  'restarted before the peer noticed',
  'restarted while the peer was starting',
  'pause longer than the deadtime while owner',
  'pause shorter than the deadtime',
  'split being settled',
  'restart in the middle of a split',
  'restart in the middle of a handover',
  // Packets that the transport refused, by the name of its counter. `stale-generation` and `stale-incarnation` belong
  // to an earlier run of a daemon, `generation-waiting` came while the sender's new run number was being written to
  // disk, and `unheard` is a message other than a keepalive from a peer that was not in contact.
  'refused: bad-mac',
  'refused: replay',
  'refused: duplicate',
  'refused: stale-generation',
  'refused: stale-incarnation',
  'refused: generation-waiting',
  'refused: unheard',
  'message asked for again',
  'message sent again',
] as const;

export type Coincidence = (typeof coincidenceNames)[number];

/** Counts the coverage points of an injected fault. `phase` is what the pair was doing then, such as a handover. */
export function countInjection(world: World, kind: FaultName, phase: Phase): void {
  const name = faultsInPhase[kind]?.[phase];
  if (name !== undefined) world.count(name);
  if (bothAre(world, ({ daemon }) => daemon === undefined)) world.count('both daemons dead at once');
  if (bothAre(world, ({ powered }) => !powered)) world.count('both machines off at once');
  if (bothAre(world, ({ frozen }) => frozen)) world.count('both machines frozen at once');
  if (world.machines[0].files !== world.machines[1].files) world.count('files differ between the nodes');
  // `speed` is the drift of a machine's clock.
  if (world.machines[0].speed !== world.machines[1].speed) world.count('clocks at different speeds');
  countLinkStates(world);
}

const cuts: ReadonlySet<string> = new Set(['cut', 'oneWay', 'oneLink']);

/** Counts the coverage points of a repair. It is called just before the fault is repaired. */
export function countRepair(world: World, kind: FaultName): void {
  if (!cuts.has(kind)) return;
  if (phaseOf(world) === 'fencing') world.count('cut repaired in the middle of fencing');
  const hasLostPeer = ({ daemon }: Machine) => daemon?.engine.node.peer.presence !== 'up';
  if (kind === 'cut' && bothAre(world, ({ daemon }) => daemon?.engine.node.peer.presence === 'up'))
    world.count('cut too short to be noticed');
  if (!world.machines.some(hasLostPeer)) return;
  const [here, there] = world.machines;
  for (const { written } of world.truth.all(here.index))
    if (world.truth.find(there.index, written) !== undefined) world.count('cut repaired while both ran something');
  if (world.machines.some(({ host }) => host?.isDoing('start') === true))
    world.count('cut repaired in the middle of a start');
}

function countLinkStates({ network, setup, coverage }: World): void {
  // `paths` has one list for each direction, with the state of each link.
  const [out, back] = network.paths;
  const works = setup.links.map((_, link) => !out[link]!.cut && !back[link]!.cut);
  if (works.length > 1 && works.filter((whole) => whole).length === 1) coverage.count('only one of two links works');
  const allCut = (direction: typeof out) => direction.every(({ cut }) => cut);
  if (allCut(out) !== allCut(back)) coverage.count('only one direction works');
}

/** Creates the observer that counts coverage points after every step that does more than send a keepalive. */
export function createCoincidenceObserver(): Checker {
  const takenUs = new Map<string, number>();
  return {
    effect(world, daemon, effect) {
      if (effect.type !== 'log' || effect.message.code !== 'group-starting') return;
      const { evidence, group } = effect.message.fields;
      // A takeover is a start that is justified by the peer's silence alone (`unprotected`) or by fencing.
      if (evidence !== 'unprotected' && evidence !== 'peerFenced') return;
      countTakeover(world, daemon, String(group));
      const lastUs = takenUs.get(String(group));
      if (lastUs !== undefined && world.nowUs - lastUs < 60_000_000) world.count('taken over twice within a minute');
      takenUs.set(String(group), world.nowUs);
    },
    stepped(world, daemon, event, effects) {
      if (!effects.some(({ type }) => type === 'log' || type === 'operation' || type === 'persist')) return;
      countStages(world);
      countFailedStops(world, daemon);
      if (daemon.engine.node.peer.notReceivingSinceUs !== undefined) world.count('peer does not receive our packets');
      if (isResolvingSplit(daemon.engine.node)) world.count('split being settled');
      if (event?.to === 'node' && event.event.type === 'boot') countBoot(world, daemon);
    },
  };
}

/** Counts the kinds of packets that the final two daemons refused or retransmitted. */
export function countFinalCounters(world: World): void {
  const named: readonly string[] = coincidenceNames;
  for (const { daemon } of world.machines) {
    const counters = daemon?.engine.transport.accounts.counters ?? {};
    const seen = (name: CounterName) => (counters[name] ?? 0) > 0;
    for (const name of counterNames)
      if (seen(name) && named.includes(`refused: ${name}`)) world.count(`refused: ${name}` as Coincidence);
    if (seen('retransmit-requests')) world.count('message asked for again');
    if (seen('retransmitted')) world.count('message sent again');
  }
}

function countTakeover(world: World, { machine, engine, bootedUs }: Daemon, group: string): void {
  const { node } = engine;
  if (machine.files !== machine.other.files) world.count('takeover with other files than the peer');
  if (machine.disk.faults.fails > 0) world.count('takeover while the own disk fails');
  if (world.nowUs - bootedUs < 3 * node.options.deadtimeMs * 1000)
    world.count('takeover by a node that has just booted');
  if (machine.speed !== machine.other.speed) world.count('takeover at another speed of the clock');
  // `broken` lists the resources whose start or stop always fails on this machine, as `GROUP#INDEX`.
  if ([...machine.agents.broken.keys()].some((key) => key.startsWith(`${group}#`)))
    world.count('takeover while a service of it is broken');
}

function countStages(world: World): void {
  const [first, second] = world.machines.map(({ daemon }) =>
    daemon === undefined ? undefined : stageOf(daemon.engine.node),
  );
  if (first === 'joining' && second === 'joining') world.count('both nodes joining at once');
  if (first === 'paused' && second === 'paused') world.count('both nodes paused at once');
  for (const [one, other, there] of [
    [first, second, world.machines[1]],
    [second, first, world.machines[0]],
  ] as const) {
    if (one !== 'joining') continue;
    if (other === 'leaving') world.count('one joins while the other leaves');
    if (there.host?.isDoing('start') === true) world.count('one joins while the other starts something');
    if (hasFailedStop(there)) world.count('joined beside a failed stop');
  }
}

function countFailedStops(world: World, { machine, engine }: Daemon): void {
  if (!hasFailedStop(machine)) return;
  if (engine.node.peer.presence === 'silent') world.count('failed stop and silence');
  if (hasFailedStop(machine.other)) world.count('failed stop on both nodes');
}

function countBoot(world: World, { machine }: Daemon): void {
  const peer = machine.other.daemon;
  // A boot in the first second of the run is the initial one, and no restart.
  if (peer === undefined || world.nowUs < 1_000_000 || machine.boots === 0) return;
  const { node } = peer.engine;
  if (node.peer.presence === 'up') world.count('restarted before the peer noticed');
  if (machine.other.host?.isDoing('start') === true) world.count('restarted while the peer was starting');
  if (isResolvingSplit(node)) world.count('restart in the middle of a split');
  if (isHandingOver(node)) world.count('restart in the middle of a handover');
}

function hasFailedStop({ daemon }: Machine): boolean {
  return daemon?.engine.node.groups.some((group) => ownershipOf(group) === 'stopFailed') === true;
}

/**
 * Returns whether the node has found a group running on both nodes (`disputedSinceUs`) and has not resolved that yet.
 */
function isResolvingSplit({ groups }: NodeState): boolean {
  return groups.some(({ disputedSinceUs }) => disputedSinceUs !== undefined);
}

function bothAre(world: World, is: (machine: Machine) => boolean): boolean {
  return world.machines.every(is);
}
