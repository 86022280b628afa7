/** Seeded faults. They strike at random times and inside adapter calls. Each run leaves half of the kinds out. */
import { Draw } from '../../../src/simulator/world/draw.ts';
import { type Call, calls } from './adapters.ts';
import type { LastingFault, SimulatedNode } from './node.ts';
import type { Scheduler } from './scheduler.ts';
import { copyOf, type DataDirectory, isUsable, lsnOf } from './server.ts';
import { calm, type Disturbance, type World } from './world.ts';

/** Injects a fault, and may return its repair. Returns false if the fault is not possible now. */
type Fault = (node: SimulatedNode, faults: Faults) => unknown;

const lasting =
  (...kinds: readonly LastingFault[]): Fault =>
  ({ faults, daemon }) => {
    for (const kind of kinds) faults.add(kind);
    return () => {
      for (const kind of kinds) faults.delete(kind);
      if (kinds.includes('heartbeat')) daemon.exchange();
    };
  };

const symptom =
  (kind: 'unresponsive' | 'refusing'): Fault =>
  ({ server }) => {
    if (server.isWorking) server.symptom = { kind, isStandby: server.state === 'standby', reason: `It is ${kind}.` };
    return () => (server.symptom = undefined);
  };

const constraint =
  (kind: 'standby' | 'banned'): Fault =>
  (node, { scheduler }) => {
    scheduler[kind].add(node);
    return () => scheduler[kind].delete(node);
  };

const powerCut: Fault = (node, { scheduler }) => {
  node.powerOff();
  return () => scheduler.powerOn(node);
};

/** The data changes while the node is off. One usable copy always remains. */
const whileOff =
  (change: (node: SimulatedNode, backup: DataDirectory) => void): Fault =>
  (node, faults) => {
    const backup = faults.backups.get(node);
    if (backup === undefined || !isUsable(node.peer.server.data)) return false;
    const repair = powerCut(node, faults);
    change(node, backup);
    return repair;
  };

const reinstall: Fault = whileOff((node) => {
  node.replaceData(undefined);
  node.record = node.durableRecord = undefined;
});

const kinds = {
  'manager crash': ({ agent }) => agent.killManager(),
  'server crash': ({ server }) => server.kill(),
  'daemon crash': ({ daemon, boot }) => {
    daemon.isRunning = false;
    return () => boot.hasEnded || daemon.isRunning || daemon.start('unknown');
  },
  'power cut': powerCut,
  blackout: (node, faults) => {
    for (const victim of [node, node.peer]) faults.inject('power cut', victim);
  },
  'hung server': symptom('unresponsive'),
  'refusing server': symptom('refusing'),
  'cut replication': lasting('replication'),
  'cut heartbeat': lasting('heartbeat'),
  split: lasting('heartbeat', 'replication'),
  lag: lasting('lag'),
  'failing start': lasting('start'),
  'read-only record': lasting('record'),
  'uncertain record': lasting('fsync'),
  override: ({ server, markers }) => markers.has('promoted') && server.isWorking && server.configure('overridden'),
  checkpoint: ({ server }) => server.checkpoint(),
  move: constraint('banned'),
  standby: constraint('standby'),
  'outdated score': (node, { scheduler }) => scheduler.ignoreScore(node),
  maintenance: ({ daemon }) => {
    daemon.setFacts({ isManaged: false });
    return () => daemon.setFacts({ isManaged: true });
  },
  'lost data': whileOff((node) => node.replaceData(undefined)),
  reinstallation: (node, faults) => node === faults.losesRecord && reinstall(node, faults),
  'restored backup': whileOff((node, backup) => node.replaceData(copyOf(backup, { created: node.world.freshId() }))),
  'restored snapshot': whileOff((node, backup) => {
    // The guarantee excludes a snapshot that has the recorded checkpoint.
    if (lsnOf(backup.checkpoint) < BigInt(node.record?.checkpoint ?? 0)) node.replaceData(copyOf(backup));
  }),
} satisfies Record<string, Fault>;

type FaultKind = keyof typeof kinds;
export const faultKinds = Object.keys(kinds) as FaultKind[];

/** Without a lower weight, the calls of every round would attract nearly all faults. */
const weights: Partial<Record<string, number>> = {
  facts: 0.002,
  attribute: 0.002,
  observe: 0.01,
  publish: 0.2,
  wal: 0.2,
};

export class Faults implements Disturbance {
  readonly #world: World;
  readonly #draw: Draw;
  readonly #kinds: readonly FaultKind[];
  readonly #failing: readonly Call[];
  readonly #rates: Readonly<Record<'strike' | 'failure' | 'delay', number>>;
  readonly #repairs = new Set<() => void>();
  readonly scheduler: Scheduler;
  /** Only one node loses its record or fails to read it, because two nodes without records are a new pair. */
  readonly losesRecord: SimulatedNode;
  readonly backups = new Map<SimulatedNode, DataDirectory>();
  /** The kinds that have struck, and the calls that they have interrupted. */
  readonly covered = new Set<FaultKind | `in ${Call}`>();

  constructor(world: World, scheduler: Scheduler, seed: number) {
    const draw = new Draw(seed, 'faults');
    this.#world = world;
    this.#draw = draw;
    this.scheduler = scheduler;
    this.losesRecord = world.nodes[seed % 2]!;
    this.#kinds = [draw.pick(faultKinds), ...faultKinds.filter(() => draw.chance(0.5))];
    this.#failing = calls.filter(() => draw.chance(0.5));
    const rate = (most: number): number => draw.pick([0, most / 4, most]);
    this.#rates = { strike: rate(0.06), failure: rate(0.2), delay: rate(0.2) };
  }

  /** Injects faults for this long, and then repairs all except replaced data. */
  async run(seconds: number): Promise<void> {
    const world = this.#world;
    const endMs = world.time.nowMs + 1000 * seconds;
    // Replaced data often leaves no current copy, and the rest of such a run only waits.
    const replacesData = this.#draw.chance(0.3);
    world.disturbance = this;
    while (world.time.nowMs < endMs) {
      if (
        replacesData &&
        world.checks.redundantPrimary !== undefined &&
        (this.backups.size === 0 || this.#draw.chance(0.2))
      )
        for (const node of world.nodes) this.backups.set(node, copyOf(node.server.data!));
      this.inject(this.#draw.pick(this.#kinds), this.#draw.pick(world.nodes));
      await world.pass(this.#draw.logUniform(0.05, 20));
    }
    world.trace('the faults end');
    world.disturbance = calm;
    for (const repair of this.#repairs) repair();
    this.scheduler.reset();
  }

  inject(kind: FaultKind, node: SimulatedNode): void {
    node.trace(`FAULT ${kind}`);
    const undo: unknown = (kinds[kind] as Fault)(node, this);
    if (undo === false) node.trace('is not affected');
    else this.covered.add(kind);
    if (typeof undo !== 'function') return;
    const repair = (): void => {
      if (!this.#repairs.delete(repair)) return;
      node.trace(`REPAIR ${kind}`);
      undo();
    };
    this.#repairs.add(repair);
    this.#world.time.after(this.#draw.logUniform(300, 40_000), repair);
  }

  delayMs(of: Call | 'wal' | 'message'): number {
    const isSlow = this.#draw.chance(this.#rates.delay * (weights[of] ?? 1));
    return isSlow ? this.#draw.logUniform(50, 8000) : this.#draw.logUniform(1, 50);
  }

  fails(node: SimulatedNode, call: Call): boolean {
    if (call === 'read' && node !== this.losesRecord) return false;
    const fails = this.#failing.includes(call) && this.#draw.chance(this.#rates.failure);
    if (fails) node.trace(`FAULT ${call} fails`);
    return fails;
  }

  strike(node: SimulatedNode, call: Call): void {
    if (!this.#draw.chance(this.#rates.strike * (weights[call] ?? 1))) return;
    node.trace(`is in the call ${call}`);
    this.covered.add(`in ${call}`);
    node.server.commit();
    this.inject(this.#draw.pick(this.#kinds), this.#draw.chance(0.7) ? node : node.peer);
  }
}
