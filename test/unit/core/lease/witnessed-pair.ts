/**
 * Two complete engines (two-nodes.ts) with a witness in memory, and an agent host that ends every resource when the
 * lease ends. The deadtime is 1 s, so a lease lasts 1.5 s.
 */
import type { GroupConfiguration } from '../../../../src/core/config/configuration.ts';
import type { EngineEffect } from '../../../../src/core/engine.ts';
import type { LeaseEvent } from '../../../../src/core/lease/events.ts';
import type { HostLease } from '../../../../src/core/lease/host-lease.ts';
import type { LeaseRecord } from '../../../../src/core/lease/record.ts';
import type { WitnessAnswer, WitnessRequest } from '../../../../src/core/lease/witness-request.ts';
import type { HostHello } from '../../../../src/core/node/agents.ts';
import type { FenceProof } from '../../../../src/core/node/evidence.ts';
import type { FencingSettings } from '../../../../src/core/node/fencing/settings.ts';
import type { NodeOptions } from '../../../../src/core/node/settings.ts';
import { protectionOf } from '../../../../src/core/node/status/protection.ts';
import { resourceOf, type Untimed, vip } from '../node/lone-node.ts';
import { type Inheritance, type Name, TwoNodes } from '../node/two-nodes.ts';

export const address: GroupConfiguration = { ...vip, resources: [resourceOf('10.0.0.1')] };

export const noDevices: FencingSettings = {
  isWitnessOnly: true,
  devices: [],
  action: 'reset',
  timeoutMs: 1000,
  delayMs: 2000,
  waitForAll: true,
  probeIntervalMs: 0,
};

export const witnessOptions = (keepsState: boolean): Partial<NodeOptions> => ({
  groups: [address],
  deadtimeMs: 1000,
  initdeadMs: 2000,
  fencing: noDevices,
  witness: { id: 'the witness', keepsState },
});

export class WitnessedPair extends TwoNodes {
  holder: Name | 'nobody' | 'unrecorded' = 'nobody';
  reachesWitness: (node: Name) => boolean = () => true;
  answerMs = 2;
  watchdogMs: number | undefined;
  hostReplyMs = 1;
  isDiskFull: (node: Name) => boolean = () => false;
  readonly hostLeases: Partial<Record<Name, HostLease | undefined>> = {};
  private readonly leaseRecords: Partial<Record<Name, LeaseRecord>> = {};
  private readonly previousCopies: Partial<Record<Name, LeaseRecord | undefined>> = {};
  private readonly keepsState: boolean;
  private recordNumber = 0;

  constructor(keepsState: boolean, changes: Partial<NodeOptions> = {}) {
    super({ ...witnessOptions(keepsState), ...changes });
    this.keepsState = keepsState;
  }

  /** Returns an idle pair whose nodes are bound. */
  start(): this {
    this.boot('node1', 'node2').run(3000);
    this.timeline.length = 0;
    return this;
  }

  powerOff(name: Name): this {
    this.hostLeases[name] = undefined;
    if (!this.keepsState && this.holder === name) this.holder = 'nobody';
    return this.crash(name);
  }

  powerOn(name: Name): this {
    const { generation, peers } = this.members[name];
    return this.restore(name, generation + 1, [...peers.values()]);
  }

  protection(name: Name): string {
    const { state, code } = protectionOf(this.members[name].engine.node);
    return `${state} ${code}`;
  }

  reconfigure(name: Name, changes: Partial<NodeOptions>): this {
    return this.sendEvent(name, {
      type: 'reconfigure',
      settings: { ...this.members[name].engine.node.options, ...changes },
    });
  }

  protected override bootNode(name: Name, hello: HostHello, fencedPeer?: FenceProof, more: Inheritance = {}): void {
    const [lease, leaseRecord] = [this.hostLeases[name], this.leaseRecords[name]];
    super.bootNode(name, { ...hello, ...(lease && { lease }) }, fencedPeer, {
      ...more,
      ...(leaseRecord && { leaseRecord }),
    });
  }

  protected override carryOut(name: Name, effect: EngineEffect): void {
    const { engine } = this.members[name];
    const reply = (delayMs: number, event: Untimed<LeaseEvent>): void =>
      this.plan(delayMs, () => {
        if (this.members[name].engine === engine)
          this.give(name, { to: 'lease', event: { ...event, nowUs: this.nowUs } as LeaseEvent });
      });
    if (effect.type === 'askWitness') {
      const answer = this.ask(name, effect.request);
      reply(answer.ok ? this.answerMs : effect.timeoutMs, { type: 'witnessAnswer', id: effect.id, answer });
    } else if (effect.type === 'persistLease') {
      const ok = !this.isDiskFull(name);
      if (ok) this.store(name, JSON.parse(effect.content));
      reply(this.diskMs, { type: 'recordPersisted', ok });
    } else if (effect.type === 'hostLease') {
      this.enforce(name, effect.lease);
      const watchdog = this.watchdogMs === undefined ? {} : { watchdogMs: this.watchdogMs };
      const enforcement = { ...watchdog, limitsAddresses: effect.lease?.limitsAddresses === true };
      reply(this.hostReplyMs, { type: 'hostEnforcement', enforcement });
    } else super.carryOut(name, effect);
  }

  /** Replaces the node's record by its previous copy, as the daemon does with a damaged file. */
  damageRecord(name: Name): this {
    this.leaseRecords[name] = this.previousCopies[name]!;
    return this;
  }

  /** Makes the node's record look as it does beside a peer of release 1.0.0. */
  eraseSource(name: Name): this {
    const { source: _source, ...record } = this.leaseRecords[name]!;
    this.leaseRecords[name] = record;
    return this;
  }

  private store(name: Name, record: LeaseRecord): void {
    this.previousCopies[name] = this.leaseRecords[name];
    this.leaseRecords[name] = record;
  }

  /** Ends the resources as late as the enforcement may. */
  private enforce(name: Name, lease: HostLease | undefined): void {
    this.hostLeases[name] = lease;
    const lateMs = lease?.limitsAddresses === true ? 1250 : this.watchdogMs;
    if (lease === undefined || lateMs === undefined || lease.untilUs < this.nowUs) return;
    this.plan((lease.untilUs - this.nowUs) / 1000 + lateMs, () => {
      if (this.hostLeases[name] === lease) this.members[name].running.clear();
    });
  }

  private ask(name: Name, request: WitnessRequest): WitnessAnswer {
    if (this.holder === 'unrecorded') this.recordNumber++;
    const answer = this.answer(name, request);
    return answer.ok && answer.holder !== 'unrecorded'
      ? { ...answer, source: { id: `r${this.recordNumber}` } }
      : answer;
  }

  private answer(name: Name, request: WitnessRequest): WitnessAnswer {
    if (!this.reachesWitness(name)) return { ok: false, problem: { code: 'witness-no-answer', fields: {} } };
    const before = this.holder;
    if (request === 'claim' && before === 'nobody') this.holder = name;
    if (request === 'seize' && (this.keepsState || before === 'nobody')) this.holder = name;
    if (request === 'release' && before === name) this.holder = 'nobody';
    if (request === 'create' && (before === name || before === 'unrecorded')) this.holder = 'nobody';
    if (request === 'check' && before === name && !this.keepsState) this.holder = 'nobody';
    const { holder } = this;
    if (holder === 'nobody' || holder === 'unrecorded') return { ok: true, holder };
    return holder === name ? { ok: true, holder: 'self', isUnbroken: before === name } : { ok: true, holder: 'peer' };
  }
}
