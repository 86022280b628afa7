/**
 * An in-memory agent host that also tracks which resources really run. Its time is virtual, so a deadline of thirty
 * seconds costs nothing. It passes the same contract as the real host (`test/compatibility/contract/agent-host-contract.ts`).
 */

import type { Guardian } from '../../../src/agent-host/guardian/guardian.ts';
import type {
  AgentHost,
  AgentHostHandlers,
  FenceCall,
  FenceProbe,
  FenceResult,
  GuardianSettings,
  HostHello,
  InventoryEntry,
  Operation,
  OperationOutcome,
  OperationResult,
} from '../../../src/ports/agents.ts';
import { guardianOnVirtualTime } from './virtual-guardian.ts';

export interface VirtualTime {
  nowUs(): number;
  /** Runs the task after the virtual delay. The returned function cancels it. */
  after(delayUs: number, task: () => void): () => void;
}

/** How an agent behaves. `start-lies` reports success without starting the resource. */
export type Behaviour =
  'normal' | 'start-fails' | 'start-hangs' | 'stop-fails' | 'stop-hangs' | 'start-lies' | 'stop-lies';

/**
 * How a fence device behaves. `fails` reports a failure and does nothing. `hangs` does not answer, and may have acted.
 * `lies` acknowledges the power-off while its status stays ON.
 */
export type FenceBehaviour = 'works' | 'fails' | 'hangs' | 'lies';

export interface FakeAgentHost {
  /** Creates the client of one daemon. A second one supersedes the first. */
  createHost(): AgentHost;
  behave(type: string, behaviour: Behaviour): void;
  /** Returns whether the resource really runs, whatever the agents and the host report. */
  runs(written: string): boolean;
  running(): readonly string[];
  /** Sets the behaviour of all fence devices. The default is `works`. */
  behaveFence(behaviour: FenceBehaviour): void;
  /** Returns the nodes that were really powered off, in order. */
  switchedOff(): readonly string[];
  /** Simulates the death of the host process. A connected daemon starts another. */
  killHost(): void;
  /** Sets how long one operation takes. */
  setDuration(durationUs: number): void;
}

interface Flight {
  readonly operation: Operation;
  readonly cancel: () => void;
  readonly startedUs: number;
}

interface Daemon {
  readonly guardianSettings: GuardianSettings;
  readonly handlers: AgentHostHandlers;
}

export function createFakeAgentHost(time: VirtualTime): FakeAgentHost {
  const truth = new Set<string>();
  const behaviours = new Map<string, Behaviour>();
  let daemon: Daemon | undefined;
  let durationUs = 1000;
  let fenceBehaviour: FenceBehaviour = 'works';
  const switchedOff: string[] = [];

  const isAddress = (operation: Pick<Operation, 'resource'>): boolean =>
    /^IP(v6)?addr2?$/.test(operation.resource.type);
  /** The guardian's operations, whose results go to it and not to the daemon. */
  const guardianAnswers = new Map<Operation, (result: OperationResult) => void>();
  const answer = (
    operation: Operation,
    outcome: OperationOutcome,
    startedUs: number,
    more: Partial<OperationResult> = {},
  ): void => {
    const result = { id: operation.id, outcome, startedUs, finishedUs: time.nowUs(), ...more };
    const toGuardian = guardianAnswers.get(operation);
    guardianAnswers.delete(operation);
    if (toGuardian === undefined) daemon?.handlers.result(result);
    else toGuardian(result);
  };

  /** Applies the operation's effect, and returns the agent's result. */
  const act = (
    operation: Operation,
  ): { readonly outcome: OperationOutcome; readonly exitCode?: number; readonly reason?: string } => {
    const { written, type } = operation.resource;
    const behaviour = behaviours.get(type) ?? 'normal';
    if (operation.action === 'announce') return { outcome: 'done' };
    if (operation.action === 'status') return { outcome: truth.has(written) ? 'running' : 'not-running' };
    if (operation.action === 'start') {
      if (behaviour === 'start-fails') return { outcome: 'failed', exitCode: 3, reason: 'start refused' };
      if (behaviour !== 'start-lies') truth.add(written);
      return behaviour === 'start-hangs' ? { outcome: 'timeout' } : { outcome: 'done', exitCode: 0 };
    }
    if (behaviour === 'stop-fails') return { outcome: 'failed', exitCode: 1, reason: 'stop refused' };
    if (behaviour === 'stop-hangs') return { outcome: 'timeout' };
    if (behaviour !== 'stop-lies') truth.delete(written);
    return { outcome: 'done', exitCode: 0 };
  };

  const hangs = (operation: Operation): boolean =>
    behaviours.get(operation.resource.type) === `${operation.action}-hangs`;

  const begin = (operation: Operation): void => {
    const startedUs = time.nowUs();
    if (operation.action === 'start') host.inventory.set(keyOf(operation), entryOf(operation, 'unknown'));
    // A hanging start may already have done its work. So its effect is immediate, and its result comes at the timeout.
    const result = hangs(operation) ? act(operation) : undefined;
    const cancel = time.after(result === undefined ? durationUs : operation.timeoutMs * 1000, () =>
      finish(operation, result ?? act(operation), startedUs),
    );
    host.flights.set(keyOf(operation), { operation, cancel, startedUs });
  };

  const finish = (operation: Operation, result: ReturnType<typeof act>, startedUs: number): void => {
    const key = keyOf(operation);
    host.flights.delete(key);
    note(host.inventory, operation, result.outcome);
    const announced = isAddress(operation) && result.outcome === 'done' && operation.action !== 'stop';
    answer(operation, result.outcome, startedUs, { ...result, ...(announced ? { announcedUs: time.nowUs() } : {}) });
    const waiting = host.lanes.get(key);
    const next = waiting?.shift();
    if (next === undefined) host.lanes.delete(key);
    else begin(next);
  };

  const submit = (operation: Operation): void => {
    const key = keyOf(operation);
    if (operation.action === 'start') host.guardian.startBegins();
    if (operation.action === 'start' && host.guardian.hasActed()) {
      answer(operation, 'failed', time.nowUs(), { reason: 'the guardian has stopped everything' });
    } else if (host.flights.has(key)) {
      host.lanes.set(key, [...(host.lanes.get(key) ?? []), operation]);
    } else {
      begin(operation);
    }
  };

  const release = (operations: readonly Operation[]): void => {
    for (const operation of operations) {
      const key = keyOf(operation);
      for (const waiting of host.lanes.get(key) ?? [])
        answer(waiting, 'unknown', time.nowUs(), {
          reason: 'cancelled because the address is being released',
        });
      host.lanes.delete(key);
      const flight = host.flights.get(key);
      flight?.cancel();
      host.flights.delete(key);
      if (flight !== undefined) answer(flight.operation, 'unknown', flight.startedUs, { reason: 'cancelled' });
      const result = act(operation);
      note(host.inventory, operation, result.outcome);
      answer(operation, result.outcome, time.nowUs(), result);
    }
  };

  const fence = (call: FenceCall): void => {
    const { attempt, target, timeoutMs } = call;
    const here = host;
    const behaviour = fenceBehaviour;
    const answer = (result: Omit<FenceResult, 'attempt'>): void => {
      if (!here.attempts.delete(attempt)) return;
      if (behaviour === 'works') switchedOff.push(target);
      daemon?.handlers.fenced?.({ attempt, ...result });
    };
    host.attempts.add(attempt);
    time.after(behaviour === 'hangs' ? timeoutMs * 1000 : durationUs, () => answer(fenceAnswers[behaviour]));
  };

  /** Cancels an attempt before the device has acted. It still gets a result. */
  const endFence = (attempt: number): void => {
    if (!host.attempts.delete(attempt)) return;
    daemon?.handlers.fenced?.({ attempt, outcome: 'unknown', verified: false, detail: 'the attempt was cancelled' });
  };

  const probeFence = ({ device, power }: FenceProbe): void => {
    const here = host;
    time.after(durationUs, () => {
      if (here !== host) return;
      const ok = fenceBehaviour !== 'fails';
      daemon?.handlers.fenceDeviceProbed?.({
        device,
        ok,
        detail: ok ? '' : 'power switch refused',
        ...(power === true ? { power: 'unknown' } : {}),
      });
    });
  };

  const killInFlight = (): void => {
    const flights = [...host.flights.values()];
    const killed = [...flights.map(({ operation }) => operation), ...[...host.lanes.values()].flat()];
    for (const flight of flights) flight.cancel();
    host.flights.clear();
    host.lanes.clear();
    for (const operation of killed) answer(operation, 'unknown', time.nowUs(), { reason: 'stopped by the guardian' });
  };

  const newHost = (entries: readonly InventoryEntry[]): FakeHostState => {
    pids += 1;
    const inventory = new Map(entries.map((entry) => [keyOf(entry), entry]));
    const guardian = guardianOnVirtualTime(time, {
      isAlive: () => host.inventory === inventory,
      inventory: { entries: () => [...inventory.values()], isEmpty: () => inventory.size === 0 },
      executor: {
        submit(operation, answered) {
          guardianAnswers.set(operation, answered);
          submit(operation);
        },
        release(operations, answered) {
          for (const operation of operations) guardianAnswers.set(operation, answered);
          release(operations);
        },
        killInFlight,
        isBusy: () => host.flights.size > 0,
      },
      isAddress,
      isConnected: () => daemon !== undefined,
      acted(remaining) {
        daemon?.handlers.guardianActed(remaining);
        if (daemon !== undefined) guardian.actionAcknowledged();
      },
    });
    const work = { flights: new Map(), lanes: new Map(), attempts: new Set<number>() };
    return { pid: pids, inventory, guardian, spokenTo: false, ...work };
  };
  let host = newHost([]);

  const greet = ({ deadtimeMs, marginMs }: GuardianSettings): HostHello => {
    const hello = {
      hostPid: host.pid,
      adopted: host.spokenTo,
      inventory: [...host.inventory.values()].map((entry) =>
        host.flights.has(keyOf(entry)) ? { ...entry, state: 'unknown' as const } : entry,
      ),
      guardianActed: host.guardian.hasActedSinceKeepalive(),
      lastBeatUs: host.guardian.lastKeepaliveUs(),
      promisedDeadtimeMs: host.guardian.promisedDeadtimeMs(),
    };
    host.spokenTo = true;
    host.guardian.daemonConnected(deadtimeMs, marginMs);
    return hello;
  };

  const killHost = (): void => {
    const dead = host;
    for (const flight of dead.flights.values()) flight.cancel();
    const left = [...dead.inventory.values()].map((entry) => ({
      ...entry,
      state: entry.state === 'stop-failed' ? ('stop-failed' as const) : ('unknown' as const),
    }));
    host = newHost(left);
    if (daemon === undefined) return;
    for (const flight of dead.flights.values())
      answer(flight.operation, 'unknown', flight.startedUs, { reason: 'the agent host ended' });
    for (const operation of [...dead.lanes.values()].flat())
      answer(operation, 'unknown', time.nowUs(), { reason: 'the agent host ended' });
    const { guardianSettings, handlers } = daemon;
    for (const attempt of dead.attempts)
      handlers.fenced?.({ attempt, outcome: 'unknown', verified: false, detail: 'the agent host ended' });
    dead.attempts.clear();
    handlers.lost('the agent host ended');
    handlers.ready(greet(guardianSettings));
  };

  return {
    createHost() {
      let mine: Daemon | undefined;
      const isCurrent = (): boolean => mine !== undefined && daemon === mine;
      return {
        async connect(guardianSettings, handlers) {
          daemon = mine = { guardianSettings, handlers };
          return greet(guardianSettings);
        },
        run(operation) {
          if (isCurrent()) submit(operation);
        },
        runHook: () => undefined,
        outdate: () => undefined,
        endFence(attempt) {
          if (isCurrent()) endFence(attempt);
        },
        fence(call) {
          if (isCurrent()) fence(call);
        },
        probeFenceDevice(probe) {
          if (isCurrent()) probeFence(probe);
        },
        setRespawnPrograms: () => undefined,
        retryRespawnPrograms: () => undefined,
        releaseAddresses(operations) {
          if (isCurrent()) release(operations);
        },
        reconfigure({ guardianSettings }) {
          if (!isCurrent() || mine === undefined || guardianSettings === undefined) return;
          daemon = mine = { ...mine, guardianSettings };
          host.guardian.setDeadtime(guardianSettings.deadtimeMs, guardianSettings.marginMs);
        },
        reorder(group, resources) {
          for (const [key, entry] of host.inventory) {
            const index = resources.findIndex(({ written }) => written === entry.resource.written);
            if (isCurrent() && entry.group === group && index >= 0) host.inventory.set(key, { ...entry, index });
          }
        },
        rename({ from, group, resources }) {
          for (const [key, entry] of host.inventory)
            if (isCurrent() && entry.group === from)
              host.inventory.set(key, { ...entry, group, resource: resources[entry.index] ?? entry.resource });
        },
        setLease: () => undefined,
        setGuardianCredentials: () => undefined,
        keep(operations) {
          if (!isCurrent()) return;
          host.guardian.startBegins();
          for (const { group, index, resource } of operations)
            if (!host.inventory.has(resource.written))
              host.inventory.set(resource.written, { group, index, resource, state: 'running', found: true });
        },
        keepaliveSent(sentUs) {
          if (isCurrent()) host.guardian.keepaliveSent(sentUs);
        },
        dismiss(keep) {
          if (!isCurrent()) return;
          daemon = undefined;
          if (keep || host.inventory.size > 0) return;
          host = newHost([]);
        },
      };
    },
    behave: (type, behaviour) => void behaviours.set(type, behaviour),
    runs: (written) => truth.has(written),
    running: () => [...truth].sort(),
    behaveFence(behaviour) {
      fenceBehaviour = behaviour;
    },
    switchedOff: () => switchedOff,
    killHost,
    setDuration(value) {
      durationUs = value;
    },
  };
}

const fenceAnswers: Readonly<Record<FenceBehaviour, Omit<FenceResult, 'attempt'>>> = {
  works: { outcome: 'confirmed', verified: true, detail: '' },
  fails: { outcome: 'failed', verified: false, detail: 'power switch refused' },
  hangs: { outcome: 'unknown', verified: false, detail: 'timed out' },
  lies: { outcome: 'failed', verified: false, detail: 'its status is still ON' },
};

interface FakeHostState {
  readonly pid: number;
  readonly inventory: Map<string, InventoryEntry>;
  readonly flights: Map<string, Flight>;
  readonly lanes: Map<string, Operation[]>;
  /** The fencing attempts that have no result yet. */
  readonly attempts: Set<number>;
  readonly guardian: Guardian;
  spokenTo: boolean;
}

let pids = 0;

function note(inventory: Map<string, InventoryEntry>, operation: Operation, outcome: OperationOutcome): void {
  if (operation.action !== 'start' && operation.action !== 'stop') return;
  if (operation.action === 'stop' && outcome === 'done') return void inventory.delete(keyOf(operation));
  const state = operation.action === 'stop' ? 'stop-failed' : outcome === 'done' ? 'running' : 'unknown';
  inventory.set(keyOf(operation), entryOf(operation, state));
}

function entryOf(operation: Operation, state: InventoryEntry['state']): InventoryEntry {
  return { group: operation.group, index: operation.index, resource: operation.resource, state };
}

function keyOf(item: Pick<Operation, 'group' | 'resource'>): string {
  return `${item.group} ${item.resource.written}`;
}
