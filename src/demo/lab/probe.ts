/**
 * The lab's interfaces to its two measuring programs: the client's probe, which measures outages, and the observer,
 * which detects two owners.
 */
import { readFileSync } from 'node:fs';
import { waitTimeoutMs } from './expect.ts';
import type { Lab } from './lab.ts';
import { sleep } from './machine.ts';
import type { Announcement, DoubleOwnerSpell, OutageAnswer, OwnerSpell, ProbeEvent, Stall } from './measuring.ts';
import { type MeasuringChild, startMeasuring } from './measuring-child.ts';

export interface Outage extends Omit<OutageAnswer, 'before' | 'after'> {
  /** The names of the hosts that answered before and after the outage. */
  readonly before: string;
  readonly after: string;
}

export type NamedSpell = OwnerSpell & { readonly owner: string };

export class Probe {
  private readonly lab: Lab;
  private readonly child: MeasuringChild;

  private constructor(lab: Lab, child: MeasuringChild) {
    this.lab = lab;
    this.child = child;
  }

  static async start(
    lab: Lab,
    address: string,
    everyMs: number,
    onEvent?: (event: ProbeEvent) => void,
  ): Promise<Probe> {
    const args = ['eth0', address, String(Math.round(everyMs * 1000))];
    return new Probe(lab, await startMeasuring(lab.client, 'lab-probe', args, onEvent));
  }

  get realTime(): boolean {
    return this.child.realTime;
  }

  /** Returns the longest outage that overlaps the window. */
  async outage(fromUs: number, toUs = this.lab.nowUs()): Promise<Outage> {
    const answer = await this.child.ask<OutageAnswer>({ query: 'outage', fromUs, toUs });
    return { ...answer, before: this.lab.nameOf(answer.before), after: this.lab.nameOf(answer.after) };
  }

  /** Returns the last outage after which another host answered. */
  async move(fromUs: number, toUs = this.lab.nowUs()): Promise<Outage> {
    // The previous owner's last reply may be a little older than the window.
    const answers = await this.child.ask<OutageAnswer[]>({ query: 'moves', fromUs: fromUs - 100_000, toUs });
    const last = answers.at(-1);
    if (last === undefined) throw new Error('the address did not move');
    return { ...last, before: this.lab.nameOf(last.before), after: this.lab.nameOf(last.after) };
  }

  /** Returns the hosts that answered, in order. */
  async owners(fromUs: number, toUs = this.lab.nowUs()): Promise<NamedSpell[]> {
    const spells = await this.child.ask<OwnerSpell[]>({ query: 'owners', fromUs, toUs });
    return spells.map((spell) => ({ ...spell, owner: this.lab.nameOf(spell.mac) }));
  }

  /** Returns the ARP packets and neighbour advertisements that reached the client. */
  async claims(fromUs: number, toUs = this.lab.nowUs()): Promise<Array<Announcement & { owner: string }>> {
    const announcements = await this.child.ask<Announcement[]>({ query: 'claims', fromUs, toUs });
    return announcements.map((announcement) => ({ ...announcement, owner: this.lab.nameOf(announcement.mac) }));
  }

  /** Returns the longest stall of the probe itself, in milliseconds. */
  async longestStallMs(fromUs: number, toUs = this.lab.nowUs()): Promise<number> {
    const stalls = await this.child.ask<Stall[]>({ query: 'stalls', fromUs, toUs });
    return Math.max(0, ...stalls.map((stall) => stall.ms));
  }

  /** Returns how often a request was sent more than one interval late, which shows the quality of the measurement. */
  late(): Promise<number> {
    return this.child.ask<number>({ query: 'late', fromUs: 0, toUs: 0 });
  }

  /** Waits until `host` (any host if not given) answers without a gap for `steadyMs`. */
  async steady(options: { owner?: string; steadyMs?: number; timeoutMs?: number } = {}): Promise<string> {
    const steadyUs = (options.steadyMs ?? 50) * 1000;
    const giveUpAt = this.lab.nowUs() + (options.timeoutMs ?? waitTimeoutMs) * 1000;
    for (;;) {
      const now = this.lab.nowUs();
      const recent = await this.owners(now - steadyUs, now);
      const outage = await this.outage(now - steadyUs, now);
      const owner = recent.length === 1 ? recent[0]!.owner : undefined;
      const answered = owner !== undefined && recent[0]!.answers >= 2 && outage.ms * 1000 < steadyUs / 2;
      if (answered && (options.owner === undefined || options.owner === owner)) return owner;
      if (now > giveUpAt) {
        const seen = recent.map((spell) => spell.owner).join(', ') || 'nobody';
        throw new Error(`${options.owner ?? 'no host'} did not get the address in time; now answering: ${seen}`);
      }
      await sleep(5);
    }
  }

  stop(): Promise<void> {
    return this.child.stop();
  }
}

export class Observer {
  private readonly lab: Lab;
  private readonly child: MeasuringChild;

  private constructor(lab: Lab, child: MeasuringChild) {
    this.lab = lab;
    this.child = child;
  }

  static async start(lab: Lab, address: string, ownAddress: string, everyMs: number): Promise<Observer> {
    const mac = lab.observer.macAddress('eth0');
    const args = ['eth0', address, String(Math.round(everyMs * 1000)), mac, ownAddress];
    return new Observer(lab, await startMeasuring(lab.observer, 'lab-observer', args));
  }

  /** Returns the periods in which two hosts answered for the address. */
  async doubleOwners(fromUs = 0, toUs = this.lab.nowUs()): Promise<Array<DoubleOwnerSpell & { owners: string[] }>> {
    const spells = await this.child.ask<DoubleOwnerSpell[]>({ query: 'doubleOwners', fromUs, toUs });
    return spells.map((spell) => ({ ...spell, owners: spell.macs.map((mac) => this.lab.nameOf(mac)) }));
  }

  /** Returns the periods in which each host answered. Those of two hosts may overlap. */
  async owners(fromUs = 0, toUs = this.lab.nowUs()): Promise<NamedSpell[]> {
    const spells = await this.child.ask<OwnerSpell[]>({ query: 'owners', fromUs, toUs });
    return spells.map((spell) => ({ ...spell, owner: this.lab.nameOf(spell.mac) }));
  }

  stop(): Promise<void> {
    return this.child.stop();
  }
}

/** Returns the hardware address that the client's neighbour table has for an address. */
export async function neighbourOf(lab: Lab, address: string): Promise<string | undefined> {
  const result = await lab.client.exec(['ip', 'neigh', 'show', 'to', address]);
  const mac = /lladdr (\S+)/.exec(result.stdout)?.[1];
  return mac === undefined ? undefined : lab.nameOf(mac);
}

/** Returns the one-minute load average, which is printed with measurements. */
export function loadAverage(): number {
  return Number(readFileSync('/proc/loadavg', 'utf8').split(' ')[0]);
}
