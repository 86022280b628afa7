/**
 * The driver: feeds events to the pure core and carries out what it answers, in the order given; what nobody waits for
 * comes last. It is the only place in the daemon where the core meets time, sockets, disk and processes. It decides nothing.
 *
 * An exception anywhere in here is a broken invariant: the daemon says so and ends, the guardian releases what this
 * node holds, the peer takes over (S19).
 */

import { type Result, success } from '../../core/base/result.ts';
import {
  type Engine,
  type EngineEffect,
  type EngineEvent,
  engineDeadline,
  isKeepaliveDue,
  isUrgent,
  type Outlet,
  runEngine,
  runTimers,
} from '../../core/engine.ts';
import type { NetworkOutlook } from '../../core/network/outlook.ts';
import type { AttributeWish } from '../../core/node/attributes-state.ts';
import type { OwnFailure } from '../../core/node/crm/crm-state.ts';
import type { CrmQuestion } from '../../core/node/crm-plan.ts';
import type { ClusterEvent, SaidAttribute } from '../../core/node/effects.ts';
import type { NodeCommand } from '../../core/node/events.ts';
import type { FenceProof } from '../../core/node/evidence.ts';
import type { FencingRule } from '../../core/node/fencing/fencing-word.ts';
import type { PeerContact, Predecessor } from '../../core/node/fencing/predecessor-state.ts';
import type { UnmanagedGroup } from '../../core/node/groups/command-types.ts';
import type { FailoverRecord } from '../../core/node/milestones.ts';
import type { UnmanagedAtPeer } from '../../core/node/ownership/report-state.ts';
import type { Message } from '../../core/transport/codec/message.ts';
import type { GuardianIdentity } from '../../core/transport/liveness/guardian-state.ts';
import type { AgentHost, HostHello } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import type { Network } from '../../ports/network.ts';
import type { Ping } from '../../ports/ping.ts';
import { sendToAgentHost } from './agent-host-effects.ts';
import { DeferredEffects, deferrableEffectTypes } from './deferred-effects.ts';
import { type CommandProgress, PendingCommands } from './pending-commands.ts';
import { cancel, type WakeUp } from './wake-up.ts';

export interface DriverPorts {
  readonly clock: Clock;
  readonly network: Network;
  readonly host: AgentHost;
  readonly ping: Pick<Ping, 'send'>;
  readonly log: Log;
  readonly records: DurableRecords;
  readonly journal: DriverJournal;
  /** First line of /proc/loadavg, for the `ld` field. */
  readonly loadAverage: () => string;
  /** For hooks and other listeners; nothing comes back from there. */
  readonly clusterEvent: (event: ClusterEvent) => void;
  /** An attribute as tools are to see it. */
  readonly attributeChanged?: ((attribute: SaidAttribute) => void) | undefined;
  /** The planner of crm mode is asked. */
  readonly ask?: (question: CrmQuestion) => void;
  /** The peer's configuration store says something to the one here. */
  readonly storeMessage?: (message: Message) => void;
  /** A keepalive has gone out: the sign that the whole of this process is at work. */
  readonly keepaliveSent?: () => void;
  /** The silence after which the peer takes over is another one: the guardian counts by it. */
  readonly ownDeadtime: (deadtimeMs: number) => void;
  /** What the guardian has to know to speak for this daemon, once it is gone. */
  readonly guardianVoice: (voice: GuardianIdentity) => void;
  /** The node has left: end the process. */
  readonly exit: (code: number, keepHost: boolean) => void;
  /** An invariant is broken: end the process now and let the guardian act. */
  readonly fault: (error: unknown) => void;
}

/** Small files that decisions wait for. */
export interface DurableRecords {
  savePeerGeneration(node: string, uuid: string, generation: number, life?: string): Promise<Result<void>>;
  save(name: string, content: string): Promise<Result<void>>;
  /** `atLeast`: not below this number, which the peer has named. */
  nextGeneration(atLeast?: number): Promise<Result<number>>;
}

export interface DriverJournal {
  event(nowUs: number, event: EngineEvent): void;
  effect(nowUs: number, effect: EngineEffect): void;
  milestone(record: FailoverRecord): void;
  /** Everything was carried out and nothing is waiting: time for what may take a moment. */
  settled(nowUs: number): void;
}

/** What earlier daemons of this boot wrote down about the groups. */
export interface PersistedState {
  readonly firstStart?: boolean;
  readonly persistedPeers?: readonly unknown[];
  readonly stickyStopFailures: readonly string[];
  readonly takenOnSilence: readonly string[];
  readonly splitGroups: readonly string[];
  readonly stuckAtPeer: readonly string[];
  readonly unmanaged: readonly UnmanagedGroup[];
  readonly unmanagedAtPeer?: UnmanagedAtPeer;
  readonly crmFailures?: readonly OwnFailure[];
  readonly fencedPeer: FenceProof | undefined;
  readonly fencingRule: FencingRule | undefined;
  readonly peerContact?: PeerContact | undefined;
  readonly predecessor?: Predecessor | undefined;
  readonly attributes?: readonly AttributeWish[];
}

export interface Driver {
  boot(hello: HostHello, left: PersistedState, network?: NetworkOutlook): void;
  feed(event: EngineEvent): void;
  command(command: NodeCommand, who: string): CommandProgress;
  requestStop(): void;
  close(): void;
}

/** Wall clock and load, as messages tell them, are read with the next timer: also with keepalives of a second, each time. */
const environmentEveryUs = 900_000;

const turnByTurnMs = 2;
/** Node cannot wait longer than 2^31 ms. */
const bounded = (milliseconds: number): number => Math.min(Math.max(0, milliseconds), 0x7fffffff);

export function createDriver(engine: Engine, ports: DriverPorts): Driver {
  const requests = new PendingCommands();
  let timer: WakeUp | undefined;
  let armedForUs: number | undefined;
  let closed = false;
  let stepping = false;
  const steps: (() => void)[] = [];
  const later = new DeferredEffects(ports.clock, (effect) => take(() => carryOut(effect)));
  const effects: Outlet = {
    push(effect) {
      if (closed) return;
      if (!deferrableEffectTypes.has(effect.type)) return carryOut(effect);
      // Alerts keep the order in which things happened.
      if (effect.type !== 'ping') record(effect);
      later.add(effect);
    },
  };
  let environmentUs = 0;

  /** One step at a time: what a port answers while effects are carried out waits until all of them are. */
  function take(step: () => void): void {
    if (closed) return;
    steps.push(step);
    if (stepping) return;
    stepping = true;
    try {
      let nowUs = 0;
      for (let next = steps.shift(); next !== undefined && !closed; next = steps.shift()) {
        next();
        nowUs = ports.clock.nowUs();
        // Node takes up to 32 datagrams, or all that the host has written, before it looks at a timer.
        if (!closed && isKeepaliveDue(engine, nowUs))
          runEngine(engine, { to: 'transport', event: { type: 'timer', nowUs } }, nowUs, effects);
        for (let effect = later.takeOverdue(); effect !== undefined; effect = later.takeOverdue()) carryOut(effect);
      }
      if (!closed) later.scheduleNext();
      arm();
      ports.journal.settled(nowUs);
    } catch (error) {
      fail(error);
    } finally {
      stepping = false;
    }
  }

  /** Once: nothing is carried out any more, whatever still comes in. */
  function fail(error: unknown): void {
    if (closed) return;
    try {
      close();
    } finally {
      ports.fault(error);
    }
  }

  function close(): void {
    closed = true;
    disarm();
    // The log says what led to the end.
    for (const effect of later.close()) if (effect.type !== 'ping') carryOut(effect);
  }

  function feed(event: EngineEvent): void {
    take(() => {
      const nowUs = 'nowUs' in event.event ? event.event.nowUs : ports.clock.nowUs();
      ports.journal.event(nowUs, event);
      runEngine(engine, event, nowUs, effects);
    });
  }

  function onTimer(): void {
    armedForUs = undefined;
    timer = undefined;
    take(() => {
      const nowUs = ports.clock.nowUs();
      if (nowUs - environmentUs >= environmentEveryUs) sayEnvironment(nowUs);
      runTimers(engine, nowUs, effects);
    });
  }

  function arm(): void {
    const deadlineUs = engineDeadline(engine);
    if (deadlineUs === armedForUs && timer !== undefined) return;
    disarm();
    armedForUs = deadlineUs;
    if (deadlineUs !== undefined && !closed) timer = wakeUpAt(deadlineUs);
  }

  /** Node's timers are up to a millisecond late by design; the last stretch before an urgent deadline goes turn by turn. */
  function wakeUpAt(deadlineUs: number): WakeUp {
    const remainingMs = (deadlineUs - ports.clock.nowUs()) / 1000;
    if (!isUrgent(engine, deadlineUs)) return { timeout: setTimeout(onTimer, bounded(Math.ceil(remainingMs))) };
    if (remainingMs >= turnByTurnMs) return { timeout: setTimeout(lookAgain, bounded(Math.floor(remainingMs) - 1)) };
    return { immediate: setImmediate(remainingMs <= 0 ? onTimer : lookAgain) };
  }

  function lookAgain(): void {
    timer = undefined;
    take(() => undefined);
  }

  function disarm(): void {
    cancel(timer);
    timer = undefined;
  }

  function carryOut(effect: EngineEffect): void {
    switch (effect.type) {
      case 'transmit':
        record(effect);
        return ports.network.transmit(effect.link, effect.bytes, effect.to);
      case 'ask':
        record(effect);
        return ports.ask?.(effect.question);
      case 'attribute':
        return ports.attributeChanged?.(effect);
      case 'storeMessage':
        return ports.storeMessage?.(effect.message);
      case 'ping':
        return ports.ping.send(effect.targets);
      case 'keepaliveSent':
        ports.host.keepaliveSent(effect.sentUs);
        return ports.keepaliveSent?.();
      case 'ownDeadtime':
        record(effect);
        return ports.ownDeadtime(effect.deadtimeMs);
      case 'guardianVoice':
        record(effect);
        return ports.guardianVoice(effect.voice);
      case 'fence':
      case 'endFence':
      case 'probeFenceDevice':
      case 'outdate':
      case 'keep':
      case 'regroup':
      case 'rename':
      case 'operation':
      case 'releaseAddresses':
        record(effect);
        return sendToAgentHost(ports.host, effect);
      case 'drainSockets':
        return ports.network.drain(() => {
          feed({ to: 'transport', event: { type: 'socketsDrained', nowUs: ports.clock.nowUs(), token: effect.token } });
        });
      case 'log':
        return ports.log.write(effect.level, effect.message);
      case 'record':
        later.holdBackFrom(effect.record.us);
        return ports.journal.milestone(effect.record);
      case 'clusterEvent':
        return ports.clusterEvent(effect.event);
      case 'reply':
        return requests.answer(effect);
      case 'exit':
        record(effect);
        // There may be no later: hooks are run by the host, which is about to be let go.
        later.makeAllOverdue();
        return ports.exit(effect.code, effect.keepHost);
      default:
        record(effect);
        carryOutDurably(effect).catch(fail);
    }
  }

  async function carryOutDurably(
    effect: Extract<EngineEffect, { type: 'persistPeerGeneration' | 'persist' | 'rejoin' }>,
  ): Promise<void> {
    if (effect.type === 'persistPeerGeneration') {
      const saved = effect.unwritten
        ? success(undefined)
        : await ports.records.savePeerGeneration(effect.node, effect.uuid, effect.generation, effect.life);
      if (!saved.ok) ports.log.write('error', saved.problem);
      else
        feed({
          to: 'transport',
          event: { type: 'peerGenerationPersisted', nowUs: ports.clock.nowUs(), requestId: effect.requestId },
        });
      return;
    }
    if (effect.type === 'persist') {
      const saved = await ports.records.save(effect.name, effect.content);
      if (!saved.ok) ports.log.write('error', saved.problem);
      feed({
        to: 'node',
        event: { type: 'recordPersisted', nowUs: ports.clock.nowUs(), recordId: effect.recordId, ok: saved.ok },
      });
      return;
    }
    const generation = await ports.records.nextGeneration(effect.atLeast);
    if (!generation.ok) {
      ports.log.write('critical', generation.problem);
      fail(new Error(`no new generation: ${generation.problem.code}`));
      return;
    }
    const nowUs = ports.clock.nowUs();
    feed({ to: 'transport', event: { type: 'rejoin', nowUs, generation: generation.value } });
    feed({ to: 'node', event: { type: 'rejoined', nowUs: ports.clock.nowUs(), generation: generation.value } });
  }

  function record(effect: EngineEffect): void {
    ports.journal.effect(ports.clock.nowUs(), effect);
  }

  function sayEnvironment(nowUs: number): void {
    environmentUs = nowUs;
    const wallSeconds = ports.clock.wallSeconds();
    const event = { type: 'environment', wallSeconds, loadAverage: ports.loadAverage() } as const;
    runEngine(engine, { to: 'transport', event }, nowUs, effects);
  }

  function command(wanted: NodeCommand, who: string): CommandProgress {
    const { requestId, progress } = requests.begin();
    feed({ to: 'node', event: { type: 'command', nowUs: ports.clock.nowUs(), requestId, command: wanted, who } });
    return progress;
  }

  return {
    boot(hello, left, network) {
      const { stickyStopFailures, takenOnSilence, splitGroups, stuckAtPeer, unmanaged, fencedPeer } = left;
      // The first keepalive already says what this node holds: the node machine is heard before the transport starts.
      take(() => sayEnvironment(ports.clock.nowUs()));
      feed({
        to: 'node',
        event: {
          type: 'boot',
          nowUs: ports.clock.nowUs(),
          generation: engine.transport.generation,
          hello,
          firstStart: left.firstStart === true,
          peerNeverHeard: left.persistedPeers?.length === 0,
          stickyStopFailures,
          takenOnSilence,
          splitGroups,
          stuckAtPeer,
          unmanaged,
          ...(left.unmanagedAtPeer === undefined ? {} : { unmanagedAtPeer: left.unmanagedAtPeer }),
          ...(left.crmFailures === undefined ? {} : { crmFailures: left.crmFailures }),
          ...(fencedPeer === undefined ? {} : { fencedPeer }),
          ...(left.fencingRule === undefined ? {} : { fencingRule: left.fencingRule }),
          ...(left.peerContact === undefined ? {} : { peerContact: left.peerContact }),
          ...(left.predecessor === undefined ? {} : { predecessor: left.predecessor }),
          ...(left.attributes === undefined || left.attributes.length === 0 ? {} : { attributes: left.attributes }),
          ...(network === undefined ? {} : { network }),
        },
      });
      feed({ to: 'transport', event: { type: 'start', nowUs: ports.clock.nowUs() } });
    },
    feed,
    command,
    requestStop: () => feed({ to: 'node', event: { type: 'stopRequested', nowUs: ports.clock.nowUs() } }),
    close,
  };
}
