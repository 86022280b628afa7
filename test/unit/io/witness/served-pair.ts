/** Two complete engines whose witness is a real server. Their virtual clock stands still while a request is open. */
import { expect, onTestFinished } from 'vitest';
import type { WitnessConfiguration } from '../../../../src/core/config/runtime/witness.ts';
import type { EngineEffect } from '../../../../src/core/engine.ts';
import { openWitness } from '../../../../src/io/witness/open-witness.ts';
import type { Witness } from '../../../../src/ports/witness.ts';
import { soon } from '../../../support/soon.ts';
import { WitnessedPair } from '../../core/lease/witnessed-pair.ts';
import type { Name } from '../../core/node/two-nodes.ts';

const names = ['node1', 'node2'] as const;
const stepMs = 20;

export class ServedPair extends WitnessedPair {
  wasProtected = false;
  private readonly clients: Record<Name, Witness>;
  private readonly requests: Promise<void>[] = [];

  /** The engines take both configurations for the same `witness` line. */
  constructor(first: WitnessConfiguration, second: WitnessConfiguration) {
    super(first.kind === 'etcd');
    this.clients = {
      node1: openWitness(first, { self: 'node1', peer: 'node2' }, { joinsTrial: true }),
      node2: openWitness(second, { self: 'node2', peer: 'node1' }, { joinsTrial: true }),
    };
    for (const name of names) onTestFinished(() => this.clients[name].close());
    this.boot(...names);
  }

  async pass(durationMs: number): Promise<void> {
    for (let passedMs = 0; passedMs < durationMs; passedMs += stepMs) {
      this.run(stepMs);
      await Promise.all(this.requests.splice(0));
      this.wasProtected ||= names.some((name) => this.protection(name).startsWith('PROTECTED'));
    }
  }

  untilProtected(): Promise<void> {
    return this.untilBoth((name) => this.protection(name), 'PROTECTED protection-witness');
  }

  untilProblem(code: string): Promise<void> {
    return this.untilBoth((name) => this.members[name].engine.lease.witness.problem?.cause.code, code);
  }

  /** Cuts the links for longer than a takeover needs, and returns the nodes that then run the address. */
  async split(): Promise<Name[]> {
    this.network = () => false;
    await this.pass(8000);
    expect(this.ranTwice).toEqual(new Set());
    return names.filter((name) => this.members[name].running.size > 0);
  }

  async expectFailover(): Promise<void> {
    expect(this.operations.filter((line) => line.includes(' stop '))).toEqual([]);
    this.powerOff('node1').clients.node1.close();
    await soon(async () => {
      await this.pass(5000);
      expect(this.members.node2.running.size).toBe(1);
    });
  }

  protected override carryOut(name: Name, effect: EngineEffect): void {
    if (effect.type !== 'askWitness') return super.carryOut(name, effect);
    const { id, request, agreedId } = effect;
    const answered = this.clients[name].ask(request, 60_000, agreedId).then((answer) => {
      this.plan(1, () =>
        this.give(name, { to: 'lease', event: { type: 'witnessAnswer', nowUs: this.nowUs, id, answer } }),
      );
    });
    this.requests.push(answered);
  }

  private untilBoth(read: (name: Name) => string | undefined, expected: string): Promise<void> {
    return soon(async () => {
      await this.pass(6000);
      expect(names.map(read)).toEqual([expected, expected]);
    });
  }
}
