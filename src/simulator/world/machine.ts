/**
 * One simulated computer: its power, clock, disk and configuration files, and its two processes, the daemon and the
 * agent host. Faults call its methods to cut the power, freeze it, or kill and restart a process.
 *
 * The agent host is the separate process that runs resource agents; its guardian stops the resources if the daemon dies
 * or hangs. An incarnation is one run of a daemon; a guardian ends it when it tells the peer that the daemon is gone.
 * World time is the simulation's own time.
 */

import { type LinkId, type NodeName, usPerMs } from '../../core/base/types.ts';
import type { Authentication } from '../../core/config/configuration.ts';
import type { InventoryEntry } from '../../ports/agents.ts';
import { ReplayChecker } from '../checkers/s15-no-effect.ts';
import { AgentHost } from './agent-host.ts';
import { Agents } from './agents.ts';
import { MachineClock } from './clock.ts';
import { Daemon } from './daemon.ts';
import { SimDisk } from './disk.ts';
import { Draw } from './draw.ts';
import { type FenceLines, firstFenceLines } from './fence-devices.ts';
import { MachineHistory } from './history.ts';
import { Kernel } from './kernel.ts';
import { firstKeys } from './keys.ts';
import { nodeNames, type Setup } from './setup.ts';
import { type Streams, streamsOf } from './streams.ts';
import type { Version } from './versions.ts';
import { firstWitnessName } from './witness.ts';
import type { World } from './world.ts';

/** The delay after which the init system restarts a daemon that has failed. */
const restartUs = 1_000_000;

export class Machine {
  readonly world: World;
  readonly index: number;
  readonly name: NodeName;
  readonly uuid: string;
  readonly streams: Streams;
  readonly disk: SimDisk;
  readonly agents: Agents;
  readonly kernel: Kernel;
  readonly history: MachineHistory = new MachineHistory(this);
  /** The release that the next daemon on this machine runs. */
  version: Version;
  /** Checks that no datagram takes effect twice on this machine, in runs with an attacker. */
  readonly replayChecker = new ReplayChecker();
  /** The contents of its authkeys. */
  keys: Authentication;
  /** The configuration on its disk. */
  files: Setup;
  /** The fence lines of its ha.cf. */
  fenceLines: FenceLines;
  /** Whether the daemon has a CIB, in crm mode. It is always true in haresources mode. */
  isConfigured = true;
  /** The pair's name in its `witness` line, if it has one. */
  witnessName: string | undefined;
  /** Without a power supply, nothing can power the machine on. */
  hasPowerSupply = true;
  /** If this is set, nothing starts the daemon. */
  isServiceDisabled = false;
  powered = false;
  /** Whether no process runs: the machine is suspended like a virtual machine, or all of our processes hang. */
  frozen = false;
  /** A physical host is never suspended. Its daemon reads this when it starts. */
  isPhysical: boolean;
  daemon: Daemon | undefined;
  /** The last daemon of this boot that has finished booting. While a daemon boots, this is its predecessor. */
  lastBooted: Daemon | undefined;
  host: AgentHost | undefined;
  /** The world time of the last keepalive that a daemon here reported to the agent host. */
  lastBeatUs: number | undefined;
  /** The machine's own clock, which is unrelated to the other machine's. */
  readonly #clock = new MachineClock();
  boots = 0;
  /** The number of daemons that have started on this machine. */
  daemonStarts = 0;
  /** The last incarnation that a guardian here ended. The real record is in /run, so a power loss clears it. */
  endedIncarnation: string | undefined;
  /** The world time at which the machine last resumed from a freeze. */
  thawedUs = 0;
  /** The random source for the order in which the machine handles its backlog after a suspension. */
  pauseDraw: Draw;
  #waiting: (() => void)[] = [];

  constructor(world: World, index: number) {
    this.pauseDraw = new Draw(1, 'pause');
    this.world = world;
    this.index = index;
    this.name = nodeNames[index]!;
    this.uuid = world.setup.uuids[index]!;
    this.files = world.setup;
    this.isPhysical = world.setup.physical?.[index] === true;
    this.fenceLines = firstFenceLines(world.setup, this.name);
    this.version = world.setup.versions[index]!;
    this.streams = streamsOf(world.seed, this.name);
    this.disk = new SimDisk(this);
    this.agents = new Agents(world, this.streams, index);
    this.kernel = new Kernel(this);
    this.witnessName = world.setup.witness && firstWitnessName;
    this.keys = firstKeys(world.macMethod);
  }

  get other(): Machine {
    return this.world.machines[1 - this.index]!;
  }

  clock(): number {
    return this.#clock.read(this.world.nowUs);
  }

  clockOf(worldUs: number): number {
    return this.#clock.read(worldUs);
  }

  /** Converts a duration on this machine's clock into world time. */
  worldUsFor(us: number): number {
    return this.#clock.worldUsFor(us);
  }

  /** The drift of its clock, in parts per million. A positive value is fast. */
  speed = 0;

  drift(ppm: number): void {
    this.speed = ppm;
    this.#clock.drift(this.world.nowUs, ppm);
    this.daemon?.rearm();
  }

  /** Powers the machine on and starts the daemon. */
  powerOn(): void {
    if (this.powered || !this.hasPowerSupply) return;
    this.powered = true;
    this.frozen = false;
    this.boots++;
    // The clock starts at a random value on each boot, so that times of different boots or machines are not comparable.
    this.#clock.begin(this.world.nowUs, this.streams.clock.between(0, 1_000_000_000));
    this.lastBeatUs = undefined;
    this.endedIncarnation = undefined;
    this.lastBooted = undefined;
    this.startDaemon();
  }

  /** Cuts the power without warning. Only the disk keeps its state. */
  crash(): void {
    if (!this.powered) return;
    this.world.trace(this, 'fault', () => 'power lost');
    this.powered = false;
    this.frozen = false;
    this.#waiting = [];
    this.daemon?.end();
    this.daemon = undefined;
    this.host?.kill();
    this.host = undefined;
    this.disk.powerLost();
    this.kernel.powerLost();
    this.world.complaints?.powerLost(this);
    this.world.configurations?.powerLost(this);
    // The machine is now really off, so an earlier false confirmation no longer excuses anything.
    this.world.fences.falseConfirmations.powerLost(this);
    // `truth` is the record of what really runs. Nothing runs on this machine any more.
    this.world.truth.clear(this.index);
  }

  /** Writes new configuration files. A running daemon reloads them at once. */
  write(files: Setup): void {
    this.files = files;
    this.daemon?.reload();
  }

  /** Changes the fence lines of its ha.cf. A running daemon reloads them at once. */
  writeFenceLines(lines: FenceLines): void {
    this.fenceLines = lines;
    this.daemon?.reload();
  }

  /** Changes or removes its `witness` line. A running daemon reloads it at once. */
  writeWitnessLine(name: string | undefined): void {
    if (name === this.witnessName) return;
    this.witnessName = name;
    this.daemon?.reload();
  }

  startDaemon(): void {
    if (!this.powered || this.isServiceDisabled || this.daemon !== undefined) return;
    // A daemon that started on a frozen machine would get a lease and feed the watchdog.
    if (this.frozen && this.world.witness !== undefined) return this.runUnlessFrozen(() => this.startDaemon());
    const opened = this.disk.open();
    if (opened === undefined) return this.#startAgain();
    // In crm mode, the store of the CIB now loads the configuration from this machine's disk.
    this.world.configurations?.begins(this);
    // A new daemon adopts a surviving agent host. Otherwise a new host starts with the old one's list of resources.
    let adopted = true;
    if (this.host === undefined || !this.host.alive) {
      adopted = false;
      this.host = new AgentHost(this, this.host?.inventory ?? new Map<string, InventoryEntry>());
    }
    // In crm mode, the CIB may reach the daemon only some time after its start, or never.
    const configuredInMs = this.world.configuredInMs(this);
    this.isConfigured = configuredInMs === 0;
    const daemon = new Daemon(this, opened.generation, opened.written);
    this.daemon = daemon;
    daemon.boot(this.host.connect(daemon, adopted));
    this.lastBooted = daemon;
    if (configuredInMs > 0 && Number.isFinite(configuredInMs))
      this.world.schedule(configuredInMs * usPerMs, () => daemon === this.daemon && this.#configure(daemon));
  }

  #configure(daemon: Daemon): void {
    this.isConfigured = true;
    daemon.reload();
  }

  /** Starts the daemon again after a delay, as an init system does after a failure. */
  #startAgain(): void {
    const { boots, powered } = this;
    if (!powered) return;
    this.world.schedule(restartUs, () =>
      this.runUnlessFrozen(() => {
        if (this.boots === boots) this.startDaemon();
      }),
    );
  }

  /** Simulates SIGKILL of the daemon alone. */
  killDaemon(): void {
    if (this.daemon === undefined) return;
    this.world.trace(this, 'fault', () => 'daemon killed');
    this.daemon.end();
    this.daemon = undefined;
    this.host?.disconnect();
  }

  /** Simulates SIGKILL of the agent host. A live daemon starts a new one after `delayUs`. */
  killHost(delayUs: number): void {
    const { host, daemon } = this;
    if (host === undefined || !host.alive) return;
    this.world.trace(this, 'fault', () => 'agent host killed');
    host.kill();
    if (daemon === undefined) return;
    daemon.deliver('host', () => daemon.hostLost('killed'));
    this.world.schedule(delayUs, () => {
      this.runUnlessFrozen(() => {
        if (this.daemon !== daemon || this.host !== host) return;
        this.host = new AgentHost(this, host.inventory);
        const hello = this.host.connect(daemon, false);
        daemon.deliver('host', () => daemon.hostReady(hello));
      });
    });
  }

  /**
   * Simulates the clean exit of the daemon. With `keepHost`, the agent host and the resources keep running for the next
   * daemon.
   */
  daemonExited(keepHost: boolean): void {
    this.daemon?.end();
    this.daemon = undefined;
    if (this.host === undefined) return;
    this.host.disconnect();
    if (!keepHost) {
      this.history.daemonGone();
      // `sender` sends the guardian's reports to the peer.
      this.host.sender.stopSending();
      if (this.host.alive) this.host.leasing?.enforcer.daemonLeft();
      this.host.exit();
      // The inventory of unmanaged resources stays for the next agent host.
      if (this.host.inventory.size === 0) this.host = undefined;
    }
  }

  freeze(): void {
    if (!this.powered || this.frozen) return;
    if (this.isPhysical) return this.hang();
    this.world.trace(this, 'fault', () => 'machine frozen');
    this.frozen = true;
    this.kernel.suspend();
  }

  /** Freezes all of our processes, while the kernel and the watchdog keep running. */
  hang(): void {
    this.world.trace(this, 'fault', () => 'all processes hang');
    this.frozen = true;
  }

  /** Sets the random source for the next resume. `order` is a seed, or the exact values to draw. */
  drawAfterPause(order: number | readonly number[]): void {
    this.pauseDraw = typeof order === 'number' ? new Draw(order, `pause of ${this.name}`) : Draw.ofValues(order);
  }

  thaw(): void {
    if (!this.frozen) return;
    this.world.trace(this, 'fault', () => 'machine runs on');
    this.frozen = false;
    this.kernel.resume();
    this.thawedUs = this.world.nowUs;
    const waiting = this.pauseDraw.shuffled(this.#waiting);
    this.#waiting = [];
    const hostFirst = this.pauseDraw.chance(0.5);
    if (hostFirst) for (const run of waiting) run();
    this.daemon?.catchUp();
    if (!hostFirst) for (const run of waiting) run();
  }

  /**
   * Runs work of a process other than the daemon. The work is delayed while the machine is frozen, and dropped while it
   * is off.
   */
  runUnlessFrozen(run: () => void): void {
    if (!this.powered) return;
    if (this.frozen) this.#waiting.push(run);
    else run();
  }

  /**
   * Delivers a datagram to the daemon. `forged` marks one that was made without the key, or in this machine's own name.
   * `intact` marks an undamaged one from the peer. Both flags are only for the checkers.
   */
  receive(link: LinkId, bytes: Uint8Array, intact: boolean, forged = false): void {
    const { daemon } = this;
    if (!this.powered || daemon === undefined) return;
    daemon.arrive(link, bytes, intact, forged);
  }
}
