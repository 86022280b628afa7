/**
 * The simulator's model of the agent host, the process that runs resource agents for the daemon. It runs the operations
 * of each resource in order, applies their results to the ground truth (`truth.ts`), and keeps the inventory of started
 * resources. Its guardian is the product's real one, connected by `guardian.ts`: it stops the resources if the daemon
 * dies or hangs, and `sender` reports its progress to the peer.
 *
 * An incarnation is one run of a daemon. `written` is a resource as the configuration spells it, and serves as its ID.
 * A start carries evidence: the reason for which the node believes that its peer does not run the resource.
 */

import type { Guardian } from '../../agent-host/guardian/guardian.ts';
import {
  createGuardianSender,
  type GuardianSender,
  type GuardianSenderSystem,
} from '../../agent-host/guardian/guardian-sender.ts';
import { groupsLeftRunning, markLeftRunning } from '../../agent-host/guardian/left-running.ts';
import type { GroupKey } from '../../core/base/types.ts';
import { type StopOrderTable, withUnmanagedFlag } from '../../core/config/resources/stop-order.ts';
import type { StartEvidence } from '../../core/node/evidence.ts';
import { keptForUnmanaged } from '../../core/node/groups/maintenance.ts';
import type {
  GroupRenamed,
  GuardianCredentials,
  HostHello,
  InventoryEntry,
  Operation,
  OperationOutcome,
} from '../../ports/agents.ts';
import { isRefused, migrate, roleCodeOf } from './clones.ts';
import type { Daemon } from './daemon.ts';
import { createSimulatedGuardian, guardianMarginOf } from './guardian.ts';
import { guardianSenderSystemOf } from './guardian-sender.ts';
import { HostLeasing } from './host-leasing.ts';
import type { Machine } from './machine.ts';
import type { ScheduledEvent } from './queue.ts';
import { startedInstance } from './started-instance.ts';

/** Converts an entry of a dead agent host. Its successor cannot know whether the resource still runs. */
function leftBehind(entry: InventoryEntry): InventoryEntry {
  if (entry.state === 'stop-failed') return entry;
  return { ...entry, state: 'unknown', ...(entry.state === 'running' ? { wasRunning: true } : {}) };
}

const isStart = ({ action }: Operation): boolean => action === 'start' || action === 'migrate_from';

interface Job {
  readonly operation: Operation;
  readonly evidence: StartEvidence | undefined;
  /** The daemon that gets the result. It is `undefined` for an operation of the guardian. */
  readonly client: Daemon | undefined;
  readonly done: (outcome: OperationOutcome) => void;
}

/** The queue of one resource. `finishing` is the scheduled end of the current job. */
interface Lane {
  current: Job | undefined;
  finishing: ScheduledEvent | undefined;
  readonly waiting: Job[];
}

export class AgentHost {
  alive = true;
  daemon: Daemon | undefined;
  /** Whether a daemon is connected that will fail to start. */
  hasStartingDaemon = false;
  /** For the checkers: the incarnation that last knew of a peer that reads the guardian's reports. */
  incarnationWithListener: string | undefined;
  /** For the checkers: the world time of the guardian's last report. */
  reportedUs = Number.NEGATIVE_INFINITY;
  readonly inventory: Map<string, InventoryEntry>;
  readonly sender: GuardianSender;
  /** Enforces the lease, in a pair with a witness. */
  readonly leasing: HostLeasing | undefined;
  readonly #guardian: Guardian;
  readonly #machine: Machine;
  readonly #lanes = new Map<string, Lane>();
  #stopOrder: StopOrderTable | undefined;

  /**
   * Creates a host with the inventory that its predecessor recorded. The record does not show whether those resources
   * still run.
   */
  constructor(machine: Machine, recorded: ReadonlyMap<string, InventoryEntry>) {
    this.#machine = machine;
    this.inventory = new Map([...recorded].map(([key, entry]) => [key, leftBehind(entry)]));
    this.#stopOrder = machine.host?.stopOrder;
    this.leasing = machine.world.witness && new HostLeasing(machine, this, machine.host?.leasing);
    const leftRunning = (): Set<GroupKey> => groupsLeftRunning([...this.inventory.values()], this.stopOrder);
    this.sender = createGuardianSender({ ...this.#senderSystem(), leftRunning });
    this.#guardian = createSimulatedGuardian(machine, this, {
      submit: (operation, done) => this.#enqueue({ operation, evidence: undefined, client: undefined, done }),
      killInFlight: () => this.#killInFlight(),
    });
  }

  /**
   * Whether the guardian has stopped everything and no daemon has acknowledged that yet. Starts are refused meanwhile.
   */
  get acted(): boolean {
    return this.#guardian.hasActed();
  }

  /** The time of the last keepalive that the daemon reported to this process, or 0. */
  get lastBeatUs(): number {
    return this.#guardian.lastKeepaliveUs();
  }

  /** The stop order that a daemon last sent. The guardian knows only configurations that a daemon has read. */
  get stopOrder(): StopOrderTable | undefined {
    const node = this.daemon?.engine.node;
    const table = node?.options.crm?.stopOrder;
    if (node === undefined || table === undefined) return this.#stopOrder;
    return withUnmanagedFlag(table, keptForUnmanaged(node), true);
  }

  /**
   * Connects a daemon and returns the greeting for it. `adopted` is true if this host was already running before that
   * daemon started.
   */
  connect(daemon: Daemon, adopted: boolean): HostHello {
    this.daemon = daemon;
    this.hasStartingDaemon = false;
    this.sender.daemonConnected(daemon.guardianCredentials);
    // `isLeftRunning` marks the unmanaged resources, which the guardian does not stop.
    const inventory = markLeftRunning(markLeftRunning([...this.inventory.values()], this.#stopOrder), this.stopOrder);
    const needsOrder = !this.#machine.isConfigured || inventory.some(({ isLeftRunning }) => isLeftRunning);
    const stopOrder = needsOrder ? this.stopOrder : undefined;
    // A daemon repeats its last order in its greeting to a new host.
    const { lease } = daemon.leaseOrder ?? this.leasing?.enforcer ?? {};
    const hello = {
      ...(lease === undefined ? {} : { lease }),
      hostPid: 1,
      adopted,
      inventory,
      ...(stopOrder === undefined ? {} : { stopOrder }),
      // The next three tell the daemon whether the guardian has intervened, when the previous daemon last sent a
      // keepalive, and which deadtime that keepalive announced to the peer.
      guardianActed: this.#guardian.hasActedSinceKeepalive() || this.sender.isIncarnationEnded(),
      lastBeatUs: this.lastBeatUs,
      promisedDeadtimeMs: this.#guardian.promisedDeadtimeMs(),
    };
    const { deadtimeMs } = daemon.engine.transport.ownDeadtime;
    this.#guardian.daemonConnected(deadtimeMs, guardianMarginOf(this.#machine, deadtimeMs));
    this.leasing?.daemonConnected();
    if (daemon.leaseOrder !== undefined) this.leasing?.order(lease);
    return hello;
  }

  /** Simulates the connection of a daemon that will exit before it sends anything. */
  connectWithoutBoot(): void {
    const { deadtimeMs } = this.#machine.files;
    this.hasStartingDaemon = true;
    this.leasing?.daemonConnected();
    this.sender.daemonConnected(undefined);
    this.#guardian.daemonConnected(deadtimeMs, guardianMarginOf(this.#machine, deadtimeMs));
  }

  /** Stores what the guardian needs to send reports in the daemon's name. `listener` is set if the peer reads them. */
  setGuardianCredentials(credentials: GuardianCredentials): void {
    if (credentials.listener !== undefined) this.incarnationWithListener = credentials.incarnation;
    else if (credentials.incarnation === this.incarnationWithListener) this.incarnationWithListener = undefined;
    this.sender.setCredentials(credentials);
  }

  /** Simulates the exit of the daemon's process. */
  disconnect(): void {
    this.hasStartingDaemon = false;
    this.#stopOrder = this.stopOrder;
    this.daemon = undefined;
    if (this.alive) this.#guardian.disconnected();
  }

  keepaliveSent(): void {
    if (!this.alive) return;
    this.#machine.lastBeatUs = this.#machine.world.nowUs;
    this.#guardian.keepaliveSent(this.#machine.clock());
    this.leasing?.enforcer.keepaliveSent();
  }

  /** Records that the daemon has acknowledged the guardian's action. */
  acknowledgeGuardianAction(): void {
    this.#guardian.actionAcknowledged();
  }

  run(operation: Operation, evidence: StartEvidence | undefined, client: Daemon): void {
    const done = (outcome: OperationOutcome): void => {
      const nowUs = this.#machine.clock();
      this.#machine.history.operationEnded(operation, outcome);
      // The monitor of a running instance reports its role in the exit code, which is 8 if it is promoted.
      const code = outcome === 'running' ? roleCodeOf(this.#machine.world.truth, this.#machine.index, operation) : {};
      client.deliver('host', () =>
        client.operationResult({ id: operation.id, outcome, ...code, startedUs: nowUs, finishedUs: nowUs }),
      );
    };
    // `startBegins` arms the guardian's deadline, even if the daemon has sent no keepalive yet or is late with one.
    if (this.alive && isStart(operation)) this.#guardian.startBegins();
    // Once the guardian has stopped everything, or has told the peer that this incarnation is over, starts fail.
    const refused = !this.alive
      ? 'unknown'
      : isStart(operation) && (this.acted || this.sender.isIncarnationEnded())
        ? 'failed'
        : undefined;
    if (refused === undefined) this.#enqueue({ operation, evidence, client, done });
    else this.#machine.world.schedule(100, () => this.#machine.runUnlessFrozen(() => done(refused)));
  }

  /** Adds resources that were found running to the inventory, without touching them. */
  keep(operations: readonly Operation[]): void {
    this.#guardian.startBegins();
    for (const operation of operations) {
      const { group, index, resource } = operation;
      // `isAdopted`: the daemon has accepted the resource as its own. Otherwise it is only `found`, and the decision is
      // open.
      if (operation.isAdopted === true) this.#setEntry(operation, 'running');
      else if (!this.inventory.has(resource.written))
        this.inventory.set(resource.written, { group, index, resource, state: 'running', found: true });
    }
  }

  /** Removes addresses at once, ahead of all queued operations. */
  release(operations: readonly Pick<Operation, 'group' | 'resource'>[]): void {
    for (const { group, resource } of operations) {
      this.#machine.world.stopOrdered(this.#machine, group);
      const lane = this.#lanes.get(resource.written);
      const overtaken = [lane?.current, ...(lane?.waiting.splice(0) ?? [])];
      if (lane?.current !== undefined) this.#abandon(lane, lane.current);
      this.#machine.world.truth.stop(this.#machine.index, resource.written);
      this.inventory.delete(resource.written);
      for (const job of overtaken) job?.done(job.operation.action === 'stop' ? 'unknown' : 'failed');
    }
  }

  /** Ends the process in order. */
  exit(): void {
    if (this.alive) this.leasing?.hostExits();
    this.kill();
  }

  /** Simulates SIGKILL. An operation in flight may or may not have taken effect. */
  kill(): void {
    if (!this.alive) return;
    this.alive = false;
    this.#machine.kernel.hostEnded();
    for (const lane of this.#lanes.values()) {
      const job = lane.current;
      if (job !== undefined) {
        this.#abandon(lane, job);
        job.done('unknown');
      }
      for (const waiting of lane.waiting) waiting.done('unknown');
    }
    this.#lanes.clear();
  }

  /** Updates the inventory after the resources of a group were reordered. */
  reorder(group: string, resources: readonly { readonly written: string }[]): void {
    for (const [key, entry] of this.inventory) {
      const index = resources.findIndex(({ written }) => written === key);
      if (entry.group === group && index >= 0) this.inventory.set(key, { ...entry, index });
    }
  }

  /** Moves the running resources of a renamed group to its new name. */
  rename({ from, group }: GroupRenamed): void {
    for (const [key, entry] of this.inventory) if (entry.group === from) this.inventory.set(key, { ...entry, group });
    this.#machine.world.truth.rename(this.#machine.index, from, group);
  }

  /** Sets the deadtime that the peer now applies to this node. */
  setDeadtime(deadtimeMs: number): void {
    this.#guardian.setDeadtime(deadtimeMs, guardianMarginOf(this.#machine, deadtimeMs));
  }

  /** Returns whether an operation on this resource is in flight. */
  isBusyWith(written: string): boolean {
    return this.#lanes.get(written)?.current !== undefined;
  }

  /** Returns whether the resource is being started or stopped, and so may not be serving. */
  isChanging(written: string): boolean {
    const action = this.#lanes.get(written)?.current?.operation.action;
    return action === 'start' || action === 'stop';
  }

  isDoing(action: Operation['action']): boolean {
    for (const { current } of this.#lanes.values()) if (current?.operation.action === action) return true;
    return false;
  }

  /** Returns the groups for which an operation that changes their state is in flight or queued. */
  changingGroups(): GroupKey[] {
    return [...this.#lanes.values()]
      .flatMap(({ current, waiting }) => (current === undefined ? waiting : [current, ...waiting]))
      .flatMap(({ operation: { action, group } }) =>
        ['status', 'announce', 'notify'].includes(action) ? [] : [group],
      );
  }

  get busy(): boolean {
    return [...this.#lanes.values()].some((lane) => lane.current !== undefined);
  }

  #senderSystem(): GuardianSenderSystem {
    return guardianSenderSystemOf(this.#machine, {
      isAlive: () => this.alive,
      reported: () => {
        this.reportedUs = this.#machine.world.nowUs;
        this.#machine.history.daemonGone();
      },
      held: () => [...this.inventory.values()].map(({ group }) => group),
      busy: () =>
        [...this.#lanes.values()].flatMap(({ current, waiting }) =>
          [...(current === undefined ? [] : [current]), ...waiting].map(({ operation }) => operation.group),
        ),
    });
  }

  #killInFlight(): void {
    for (const lane of this.#lanes.values()) {
      const jobs = [lane.current, ...lane.waiting.splice(0)];
      if (lane.current !== undefined) {
        this.#machine.world.coverage.count('guardian killed an operation');
        this.#abandon(lane, lane.current);
      }
      for (const job of jobs) job?.done('unknown');
    }
  }

  #enqueue(job: Job): void {
    if (job.operation.action === 'stop') this.#machine.world.stopOrdered(this.#machine, job.operation.group);
    const key = job.operation.resource.written;
    let lane = this.#lanes.get(key);
    if (lane === undefined) {
      lane = { current: undefined, finishing: undefined, waiting: [] };
      this.#lanes.set(key, lane);
    }
    // An announcement of an address or a clone notification changes no state, so the status checks stay valid.
    if (!['announce', 'notify'].includes(job.operation.action)) this.#overtakeStatus(lane, job.operation);
    lane.waiting.push(job);
    this.#next(lane);
  }

  /** Cancels the status checks of a resource when a start or stop is queued for it, as the real host does. */
  #overtakeStatus(lane: Lane, { action, resource }: Operation): void {
    if (action === 'status' || resource.type === 'IPaddr') return;
    const isStatus = (job: Job): boolean => job.operation.action === 'status';
    const overtaken = lane.waiting.filter(isStatus);
    lane.waiting.splice(0, lane.waiting.length, ...lane.waiting.filter((job) => !isStatus(job)));
    if (lane.current !== undefined && isStatus(lane.current)) {
      overtaken.push(lane.current);
      this.#abandon(lane, lane.current);
    }
    for (const job of overtaken) job.done('unknown');
  }

  #next(lane: Lane): void {
    if (lane.current !== undefined || !this.alive) return;
    const job = lane.waiting.shift();
    if (job === undefined) return;
    lane.current = job;
    const machine = this.#machine;
    const { world } = machine;
    const { operation } = job;
    if (this.leasing?.enforcer.admit(operation) !== undefined) return this.#refuse(lane, job);
    // This draws how long the agent takes, what it reports, and whether the resource really runs afterwards.
    const behaviour = machine.agents.behave(operation);
    if (operation.action === 'start') {
      this.#setEntry(operation, 'unknown');
      // A resource counts as running from the beginning of its start, unless the agent refuses the start outright.
      if (behaviour.isRefused !== true)
        world.truth.start(machine.index, startedInstance(machine, operation, job.evidence));
      this.leasing?.added(operation);
    }
    const held = this.inventory.get(operation.resource.written);
    if (operation.action === 'stop' && held?.state === 'running') this.#setEntry(operation, 'unknown');
    lane.finishing = world.schedule(behaviour.tookUs, () =>
      machine.runUnlessFrozen(() => {
        if (!this.alive || lane.current !== job) return;
        lane.current = undefined;
        job.done(this.#finish(job, behaviour.outcome, behaviour.runsAfterwards));
        this.#next(lane);
      }),
    );
  }

  /** Ends a start for which the lease is too short. Nothing has run. */
  #refuse(lane: Lane, job: Job): void {
    const machine = this.#machine;
    machine.world.count('start refused without a lease');
    lane.current = undefined;
    machine.world.schedule(100, () => machine.runUnlessFrozen(() => job.done('unknown')));
    this.#next(lane);
  }

  #finish(job: Job, outcome: OperationOutcome, runsAfterwards: boolean): OperationOutcome {
    const { operation, evidence } = job;
    const { world, index: node } = this.#machine;
    const { written } = operation.resource;
    this.#machine.history.operationEnded(operation, outcome);
    world.trace(this.#machine, 'agent', () => `${operation.action} ${operation.resource.written}: ${outcome}`);
    if (operation.action === 'status') {
      const reported = this.#machine.agents.statusOf(operation, world.truth.find(node, written) !== undefined);
      const held = this.inventory.get(written);
      // `statusSeenRunning` shows that the agent's status action works, so a later "not running" can be trusted.
      if (reported === 'running' && held !== undefined)
        this.inventory.set(written, { ...held, statusSeenRunning: true });
      // `endsHold` marks the check after a failed stop: a resource that is gone needs no further stop.
      if (reported === 'not-running' && operation.endsHold === true) this.inventory.delete(written);
      return reported;
    }
    if (operation.action === 'reload-agent') {
      const held = this.inventory.get(written);
      // Half of the parameter changes can be reloaded, and the others fail and need a restart.
      if (held?.state !== 'running' || this.#machine.streams.failures.chance(0.5)) return 'failed';
      this.inventory.set(written, { ...held, resource: operation.resource });
      return 'done';
    }
    if (operation.action === 'migrate_to') return migrate(this.#machine, operation);
    if (operation.action === 'migrate_from') {
      const isThere = world.truth.find(node, written) !== undefined;
      this.#setEntry(operation, isThere ? 'running' : 'unknown');
      return isThere ? 'done' : 'failed';
    }
    if (operation.action === 'start') {
      const instance = startedInstance(this.#machine, operation, evidence);
      // Like the stock agents, the simulated one refuses to promote an instance that is stopped.
      if (isRefused(world.truth, node, operation)) return 'failed';
      // An address whose lifetime has ended during a slow start cannot be added again without a lease.
      if (this.leasing?.mayAdd(operation) === false) return 'failed';
      if (runsAfterwards) world.truth.start(node, instance);
      else world.truth.stop(node, written);
      this.leasing?.added(operation);
      if (outcome === 'done') this.#setEntry(operation, 'running');
    }
    if (operation.action === 'stop') {
      if (!runsAfterwards) world.truth.stop(node, written);
      if (outcome === 'done') this.inventory.delete(written);
      else this.#setEntry(operation, 'stop-failed');
    }
    return outcome;
  }

  /** Kills the operation in flight. Whether the resource still runs afterwards is random. */
  #abandon(lane: Lane, { operation }: Job): void {
    if (lane.finishing !== undefined) lane.finishing.cancelled = true;
    lane.current = undefined;
    const { world, streams } = this.#machine;
    const { resource, action } = operation;
    if (['status', 'announce', 'notify', 'reload-agent'].includes(action)) return;
    if (this.inventory.has(resource.written)) this.#setEntry(operation, 'unknown');
    if (streams.failures.chance(0.5)) world.truth.stop(this.#machine.index, resource.written);
  }

  /** Records the state of the operation's resource in the inventory. */
  #setEntry({ group, index, resource }: Operation, state: InventoryEntry['state']): void {
    const seen = this.inventory.get(resource.written)?.statusSeenRunning === true;
    const entry = { group, index, resource, state };
    this.inventory.set(resource.written, seen ? { ...entry, statusSeenRunning: true } : entry);
  }
}
