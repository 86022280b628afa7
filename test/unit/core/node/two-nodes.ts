/**
 * Two complete engines connected by one in-memory link under a virtual clock, each with a fake agent host. Nothing is
 * random: by default a packet takes 0.1 ms, an operation 5 ms, and a write 2 ms.
 */

import type { Problem } from '../../../../src/core/base/result.ts';
import {
  type Engine,
  type EngineEffect,
  type EngineEvent,
  engineDeadline,
  stepEngine,
  stepTimers,
} from '../../../../src/core/engine.ts';
import { leaseCapability } from '../../../../src/core/lease/message.ts';
import { createLease } from '../../../../src/core/lease/state.ts';
import type { HostHello, InventoryEntry, Operation, OperationOutcome } from '../../../../src/core/node/agents.ts';
import type { NodeCommand, NodeEvent } from '../../../../src/core/node/events.ts';
import type { FenceProof } from '../../../../src/core/node/evidence.ts';
import type { FencingRule } from '../../../../src/core/node/fencing/fencing-report.ts';
import { intentCapability } from '../../../../src/core/node/fencing/intent-report.ts';
import type { FencePower } from '../../../../src/core/node/fencing/settings.ts';
import type { UnfenceAction, UnfenceOutcome } from '../../../../src/core/node/fencing/unfencing-state.ts';
import type { NodeOptions } from '../../../../src/core/node/settings.ts';
import { createNode } from '../../../../src/core/node/state.ts';
import type { PersistedPeer } from '../../../../src/core/transport/settings.ts';
import { createTransport } from '../../../../src/core/transport/state.ts';
import { linkA, optionsFor } from '../transport/harness.ts';
import { emptyHello, ms, nodeOptions, type Untimed, wordsOf } from './lone-node.ts';

export type Name = 'node1' | 'node2';
const names = ['node1', 'node2'] as const;

interface Member {
  engine: Engine;
  generation: number;
  /** The daemon runs. */
  alive: boolean;
  /** The resources that the host has started and not stopped, such as `vip#0`. */
  readonly running: Set<string>;
  /** Generations of the other node that are on this node's disk. */
  readonly peers: Map<string, PersistedPeer>;
  readonly replies: string[];
  readonly problems: Problem[];
  readonly log: string[];
}

export type Inheritance = Pick<Extract<NodeEvent, { type: 'boot' }>, 'peerContact' | 'predecessor' | 'leaseRecord'>;

export type FenceEffect = Extract<EngineEffect, { type: 'fence' }>;

export interface DeviceDeed {
  readonly kills: boolean;
  readonly says: 'confirmed' | 'failed' | 'unknown' | 'never';
  readonly afterMs: number;
  readonly verified?: boolean;
}

export class TwoNodes {
  nowUs = ms(10_000);
  /** Whether a packet of that node arrives. */
  network: (from: Name) => boolean = () => true;
  /** Whether a ping node answers that node. */
  reaches: (node: Name, address: string) => boolean = () => true;
  /** The exit code of drbdadm on that node. */
  drbdadm: (node: Name, resource: string) => number | undefined | 'never' = () => 0;
  /**
   * The behaviour and, independently, the reply of a fence device. By default it powers the target off and confirms
   * that.
   */
  device: (node: Name, effect: FenceEffect) => DeviceDeed = () => ({ kills: true, says: 'confirmed', afterMs: 20 });
  /** The answer of a device that acts on the asking node itself, for storage fencing. */
  ownDevice: (node: Name, action: UnfenceAction) => UnfenceOutcome | 'never' = () => 'failed';
  /** Whether a device replies to that node's probe. */
  answers: (node: Name, device: string) => boolean = () => true;
  probeMs: (device: string) => number = () => 1;
  /** The true power state of a machine, which may be on although its daemon is dead. */
  power: (node: Name) => FencePower = (node) => (this.members[node].alive ? 'on' : 'off');
  private readonly cancelledAttempts = new Set<string>();
  outcome: (node: Name, operation: Operation) => OperationOutcome = (node, { action, group, index }) =>
    action !== 'status' ? 'done' : this.members[node].running.has(`${group}#${index}`) ? 'running' : 'not-running';
  durationMs: (node: Name, operation: Operation) => number = () => 5;
  readonly members: Record<Name, Member>;
  /** The events in order, with milliseconds since the start: `10005 node1 start vip#0`. */
  readonly timeline: string[] = [];
  /** The records written to disk, in order. A write takes `diskMs`. */
  readonly records: string[] = [];
  diskMs = 2;
  /** The resources that have run on both nodes at once. */
  readonly ranTwice = new Set<string>();
  private readonly changes: Partial<Record<Name, Partial<NodeOptions>>>;
  private readonly planned: { atUs: number; order: number; act: () => void }[] = [];
  private order = 0;

  /** `node2` holds the settings that differ on that node. */
  constructor(changes: Partial<NodeOptions> = {}, node2: Partial<NodeOptions> = {}) {
    this.changes = { node1: changes, node2: { ...changes, ...node2 } };
    this.members = { node1: this.member('node1', 100), node2: this.member('node2', 100) };
  }

  boot(...which: Name[]): this {
    for (const name of which) {
      this.members[name].alive = true;
      this.bootNode(name, emptyHello);
    }
    return this;
  }

  /** Returns an idle pair in which each node runs its own groups. */
  static settled(changes: Partial<NodeOptions> = {}, node2: Partial<NodeOptions> = {}): TwoNodes {
    const pair = new TwoNodes(changes, node2).boot('node1', 'node2').run(500);
    pair.timeline.length = 0;
    return pair;
  }

  /** The machine dies: nothing runs there any more. */
  crash(name: Name): this {
    this.members[name].alive = false;
    this.members[name].running.clear();
    return this;
  }

  /** Restarts only the daemon. The agent host keeps the resources and reports them to the new daemon. */
  restartDaemon(name: Name, hello: Partial<HostHello> = {}, fencedPeer?: FenceProof, more: Inheritance = {}): this {
    const { generation, running, peers } = this.members[name];
    const reborn = this.member(name, generation + 1, [...peers.values()]);
    const { groups } = reborn.engine.node.options;
    const inventory: InventoryEntry[] = groups.flatMap(({ key, resources }) =>
      resources.flatMap((resource, index) =>
        running.has(`${key}#${index}`) ? [{ group: key, index, resource, state: 'running' as const }] : [],
      ),
    );
    for (const each of running) reborn.running.add(each);
    this.members[name] = reborn;
    reborn.alive = true;
    this.bootNode(
      name,
      { ...emptyHello, adopted: inventory.length > 0, inventory, lastBeatUs: this.nowUs, ...hello },
      fencedPeer,
      more,
    );
    return this;
  }

  /** Boots the machine with an older state directory, with the given generation and stored peers. */
  restore(name: Name, generation: number, peers: readonly PersistedPeer[] = []): this {
    this.members[name] = this.member(name, generation, peers, `entropy of ${name} after ${this.nowUs}`);
    return this.boot(name);
  }

  command(name: Name, command: NodeCommand, requestId = 1): this {
    this.give(name, { to: 'node', event: { type: 'command', nowUs: this.nowUs, requestId, command, who: 'root' } });
    return this;
  }

  sendEvent(name: Name, event: Untimed<NodeEvent>): this {
    this.give(name, { to: 'node', event: { ...event, nowUs: this.nowUs } as NodeEvent });
    return this;
  }

  run(durationMs: number): this {
    const endUs = this.nowUs + ms(durationMs);
    for (;;) {
      const next = this.planned.toSorted((left, right) => left.atUs - right.atUs || left.order - right.order)[0];
      const timers = names.flatMap((name) => {
        const member = this.members[name];
        const atUs = member.alive ? engineDeadline(member.engine) : undefined;
        return atUs === undefined ? [] : [{ atUs, name }];
      });
      const timer = timers.sort((left, right) => left.atUs - right.atUs)[0];
      const atUs = Math.min(next?.atUs ?? Number.POSITIVE_INFINITY, timer?.atUs ?? Number.POSITIVE_INFINITY);
      if (atUs > endUs) break;
      this.nowUs = Math.max(this.nowUs, atUs);
      if (next?.atUs === atUs) {
        this.planned.splice(this.planned.indexOf(next), 1);
        next.act();
      } else {
        const { engine } = this.members[timer!.name];
        this.carryOutAll(timer!.name, stepTimers(engine, this.nowUs));
      }
    }
    this.nowUs = endUs;
    return this;
  }

  /** The ownership states on node1, then on node2: `running stopped | stopped running`. */
  get states(): string {
    return names
      .map((name) => this.members[name].engine.node.groups.map(({ ownership }) => ownership).join(' '))
      .join(' | ');
  }

  stage(name: Name): string {
    return this.members[name].engine.node.membership.value;
  }

  /** The operations on resources, without times. */
  get operations(): string[] {
    return this.timeline.map((line) => line.slice(line.indexOf(' ') + 1));
  }

  private member(
    name: Name,
    generation: number,
    peers: readonly PersistedPeer[] = [],
    entropy = `entropy of ${name}`,
  ): Member {
    const options = nodeOptions(name, this.changes[name]);
    const { keepaliveMs, deadtimeMs, initdeadMs } = options;
    const timing = { keepaliveMs, deadtimeMs, warntimeMs: 200, initdeadMs, deadpingMs: deadtimeMs };
    const usual = optionsFor(name, { generation, persistedPeers: peers, timing, entropy });
    const transport = createTransport({
      ...usual,
      capabilities: [...usual.capabilities, leaseCapability, intentCapability],
    });
    return {
      engine: { transport, node: createNode(options, generation), lease: createLease() },
      generation,
      alive: false,
      running: new Set(),
      peers: new Map(peers.map((peer) => [peer.uuid, peer])),
      replies: [],
      problems: [],
      log: [],
    };
  }

  protected bootNode(name: Name, hello: HostHello, fencedPeer?: FenceProof, more: Inheritance = {}): void {
    const { nowUs } = this;
    const { generation } = this.members[name];
    this.give(name, {
      to: 'node',
      event: {
        type: 'boot',
        nowUs,
        generation,
        hello,
        stickyStopFailures: [],
        ...(fencedPeer === undefined ? {} : { fencedPeer }),
        ...this.rule(name),
        ...more,
      },
    });
    this.give(name, { to: 'transport', event: { type: 'start', nowUs } });
  }

  /** Returns the fencing rule on the node's disk. */
  private rule(name: Name): { readonly fencingRule?: FencingRule } {
    const written = this.records.findLast((record) => record.startsWith(`${name} fencing-rule.json `));
    return written === undefined
      ? {}
      : { fencingRule: JSON.parse(written.split(' ').slice(2).join(' ')) as FencingRule };
  }

  protected give(name: Name, event: EngineEvent): void {
    const { engine, alive } = this.members[name];
    if (alive) this.carryOutAll(name, stepEngine(engine, event, this.nowUs));
  }

  private carryOutAll(name: Name, effects: readonly EngineEffect[]): void {
    for (const effect of effects) this.carryOut(name, effect);
  }

  protected carryOut(name: Name, effect: EngineEffect): void {
    const member = this.members[name];
    const { engine } = member;
    /** Delivers a result only to this daemon, not to a later one. */
    const answer = (delayMs: number, event: () => EngineEvent) =>
      this.plan(delayMs, () => {
        if (this.members[name].engine === engine) this.give(name, event());
      });
    switch (effect.type) {
      case 'transmit': {
        if (!this.network(name)) return;
        const other = name === 'node1' ? 'node2' : 'node1';
        const { bytes } = effect;
        this.plan(0.1, () =>
          this.give(other, {
            to: 'transport',
            event: { type: 'datagram', nowUs: this.nowUs, link: linkA, bytes, source: name },
          }),
        );
        return;
      }
      case 'drainSockets':
        return answer(0, () => ({
          to: 'transport',
          event: { type: 'socketsDrained', nowUs: this.nowUs, token: effect.token },
        }));
      case 'persistPeerGeneration':
        member.peers.set(effect.uuid, effect);
        return answer(2, () => ({
          to: 'transport',
          event: { type: 'peerGenerationPersisted', nowUs: this.nowUs, requestId: effect.requestId },
        }));
      case 'operation':
        return this.operate(name, effect.operation, answer);
      case 'fence': {
        const { kills, says, afterMs, verified = false } = this.device(name, effect);
        this.tellStory(name, `fence ${effect.target} with ${effect.device}`);
        if (kills)
          this.plan(afterMs, () => {
            if (!this.cancelledAttempts.has(`${name} ${effect.attempt}`)) this.crash(effect.target as Name);
          });
        if (says === 'never') return;
        return answer(afterMs, () => ({
          to: 'node',
          event: {
            type: 'fenceResult',
            nowUs: this.nowUs,
            attempt: effect.attempt,
            outcome: says,
            verified,
            detail: '',
          },
        }));
      }
      case 'resetByWatchdog':
        return this.tellStory(name, 'stops feeding its watchdog');
      case 'unfence': {
        const outcome = this.ownDevice(name, effect.action);
        if (outcome === 'never') return;
        const result = { id: effect.id, device: effect.device, outcome, detail: '' };
        return answer(5, () => ({ to: 'node', event: { type: 'unfenceResult', nowUs: this.nowUs, ...result } }));
      }
      case 'endFence':
        this.cancelledAttempts.add(`${name} ${effect.attempt}`);
        return;
      case 'probeFenceDevice': {
        const { device, target } = effect;
        const ok = this.answers(name, device);
        const detail = ok ? '' : 'no route';
        const is = ok ? this.power(target as Name) : 'unknown';
        const power = effect.power === true ? { power: is } : {};
        return answer(this.probeMs(device), () => ({
          to: 'node',
          event: { type: 'fenceDeviceProbed', nowUs: this.nowUs, device, ok, detail, ...power },
        }));
      }
      case 'persist':
        this.records.push(`${name} ${effect.name} ${effect.content}`);
        return answer(this.diskMs, () => ({
          to: 'node',
          event: { type: 'recordPersisted', nowUs: this.nowUs, recordId: effect.recordId, ok: true },
        }));
      case 'outdate': {
        const exitCode = this.drbdadm(name, effect.resource);
        this.tellStory(name, `drbdadm outdate ${effect.resource}`);
        if (exitCode === 'never') return;
        return answer(5, () => ({
          to: 'node',
          event: { type: 'outdateDone', nowUs: this.nowUs, id: effect.id, exitCode },
        }));
      }
      case 'ping':
        for (const { address } of effect.targets)
          if (this.reaches(name, address))
            answer(0.2, () => ({ to: 'node', event: { type: 'pingAnswer', nowUs: this.nowUs, address } }));
        return;
      case 'releaseAddresses':
        for (const { group, index } of effect.operations) {
          this.tellStory(name, `release ${group}#${index}`);
          member.running.delete(`${group}#${index}`);
        }
        return;
      case 'rejoin':
        member.generation = Math.max(member.generation + 1, effect.atLeast ?? 0);
        answer(2, () => ({
          to: 'transport',
          event: { type: 'rejoin', nowUs: this.nowUs, generation: member.generation },
        }));
        return answer(2, () => ({
          to: 'node',
          event: { type: 'rejoined', nowUs: this.nowUs, generation: member.generation },
        }));
      case 'reply':
        if (effect.problem !== undefined) member.problems.push(effect.problem);
        member.replies.push(
          `${effect.requestId} ${effect.ok ? 'ok' : effect.problem?.code}${effect.final ? ' final' : ''}`,
        );
        return;
      case 'log':
        member.log.push(effect.message.code);
        return;
      case 'exit':
        this.plan(0, () => {
          member.alive = false;
        });
        return;
    }
  }

  private operate(name: Name, operation: Operation, answer: (delayMs: number, event: () => EngineEvent) => void): void {
    const { running } = this.members[name];
    const resource = `${operation.group}#${operation.index}`;
    const outcome = this.outcome(name, operation);
    const startedUs = this.nowUs;
    if (operation.action !== 'status') this.tellStory(name, wordsOf(operation));
    if (operation.action === 'start') {
      running.add(resource);
      if (this.members[name === 'node1' ? 'node2' : 'node1'].running.has(resource)) this.ranTwice.add(resource);
    }
    if (operation.action === 'announce') return;
    answer(this.durationMs(name, operation), () => {
      const { action } = operation;
      if ((action === 'stop' && outcome === 'done') || (action === 'start' && outcome === 'failed'))
        running.delete(resource);
      const result = { id: operation.id, outcome, startedUs, finishedUs: this.nowUs };
      return { to: 'node', event: { type: 'operationResult', nowUs: this.nowUs, result } };
    });
  }

  private tellStory(name: Name, words: string): void {
    this.timeline.push(`${this.nowUs / 1000} ${name} ${words}`);
  }

  protected plan(delayMs: number, act: () => void): void {
    this.planned.push({ atUs: this.nowUs + ms(delayMs), order: this.order++, act });
  }
}
