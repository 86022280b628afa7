/**
 * Runs one contender in one lab through repeated failover cycles. Every cycle begins and ends with both nodes up and
 * the address on node1, so that cycles can follow each other in any order.
 */
import { createLab, type Lab } from '../../src/demo/lab/lab.ts';
import { sleep } from '../../src/demo/lab/machine.ts';
import type { Observer, Probe } from '../../src/demo/lab/probe.ts';
import { type Contender, type ContenderFactory, sharedAddress, type Timers } from './contender.ts';
import { round } from './statistics.ts';

export type BenchEvent = 'crash' | 'failback' | 'standby' | 'stop';
export const benchEvents: readonly BenchEvent[] = ['crash', 'failback', 'standby', 'stop'];

export interface Sample {
  readonly event: BenchEvent;
  /** The client's longest outage. */
  readonly outageMs: number;
  /** The milliseconds in which two hosts answered for the address. */
  readonly doubleOwnerMs: number;
  /** Set if the address had moved by itself before the event began. Such a run does not count. */
  readonly strayed: boolean;
  /** The longest stall of the probe itself, despite its higher priority. */
  readonly stallMs: number;
  /** Whether the survivor said PROTECTED just before a crash, if the contender tells. */
  readonly wasProtected?: boolean | undefined;
  /** How long the fence agent ran after a crash, if the contender fences. */
  readonly fencingMs?: number | undefined;
}

export interface Standing {
  /** The number of times that the address moved without any event. */
  readonly moves: number;
  readonly longestMs: number;
  /** The longest stall of the probe itself, despite its higher priority. */
  readonly stallMs: number;
}

export class Bench {
  readonly lab: Lab;
  readonly contender: Contender;
  readonly timers: Timers;
  private readonly restMs: number;
  private readonly probe: Probe;
  /** The observer that checks for two owners every 2 ms, which costs CPU time. */
  private readonly observer: Observer | undefined;

  private constructor(
    lab: Lab,
    contender: Contender,
    timers: Timers,
    restMs: number,
    probe: Probe,
    observer: Observer | undefined,
  ) {
    this.restMs = restMs;
    this.lab = lab;
    this.contender = contender;
    this.timers = timers;
    this.probe = probe;
    this.observer = observer;
  }

  /** Opens the benchmark. `restMs` is the pause between a start of the pair and the next event. */
  static async open(factory: ContenderFactory, timers: Timers, { restMs = 0, isWatched = true } = {}): Promise<Bench> {
    const lab = await createLab(factory.labOptions);
    let contender: Contender | undefined;
    try {
      contender = await factory.create(lab, timers);
      const probe = await lab.probe(sharedAddress);
      const observer = isWatched ? await lab.observe(sharedAddress) : undefined;
      const bench = new Bench(lab, contender, timers, restMs, probe, observer);
      for (const host of lab.hosts) await contender.start(host);
      await bench.atHome();
      return bench;
    } catch (error) {
      await contender?.close?.();
      await lab.close();
      throw error;
    }
  }

  /** Runs one cycle: the event, and the failback after it. */
  async cycle(event: 'crash' | 'standby' | 'stop'): Promise<Sample[]> {
    if (event === 'crash') return this.crashCycle();
    return event === 'stop' ? this.stopCycle() : this.standbyCycle();
  }

  /** Waits without any event, and counts how often the address moves anyway. */
  async stand(durationMs: number): Promise<Standing> {
    const fromUs = this.lab.nowUs();
    await sleep(durationMs);
    const periods = await this.probe.owners(fromUs);
    const outage = await this.probe.outage(fromUs);
    const stallMs = round(await this.probe.longestStallMs(fromUs));
    return { moves: periods.length - 1, longestMs: round(outage.ms), stallMs };
  }

  async close(): Promise<void> {
    await this.contender.close?.();
    await this.lab.close();
  }

  private async crashCycle(): Promise<Sample[]> {
    const node1 = this.lab.host('node1');
    await this.anyMoment();
    const wasProtected = await this.contender.isProtected?.(this.lab.host('node2'));
    const atUs = node1.crash();
    await this.probe.steady({ owner: 'node2', timeoutMs: this.patienceMs() });
    const crash = await this.sample('crash', atUs);
    await sleep(this.timers.keepaliveMs * 2);
    const fencingMs = await this.contender.fencingMs?.(this.lab.host('node2'));
    await node1.boot();
    return [{ ...crash, wasProtected, fencingMs }, await this.failback()];
  }

  private async stopCycle(): Promise<Sample[]> {
    const node1 = this.lab.host('node1');
    await this.anyMoment();
    const atUs = this.lab.nowUs();
    const stopped = this.contender.stop(node1);
    await this.probe.steady({ owner: 'node2', timeoutMs: this.patienceMs() });
    await stopped;
    const stop = await this.sample('stop', atUs);
    return [stop, await this.failback()];
  }

  private async standbyCycle(): Promise<Sample[]> {
    if (this.contender.standby === undefined) return [];
    await this.anyMoment();
    const atUs = this.lab.nowUs();
    await this.contender.standby(this.lab.host('node1'));
    await this.probe.steady({ owner: 'node2', timeoutMs: this.patienceMs() });
    const sample = await this.sample('standby', atUs);
    await this.contender.takeBack?.(this.lab);
    await this.atHome();
    return [sample];
  }

  private async failback(): Promise<Sample> {
    const atUs = this.lab.nowUs();
    await this.contender.start(this.lab.host('node1'));
    await this.atHome();
    return this.sample('failback', atUs);
  }

  private async atHome(): Promise<void> {
    await this.probe.steady({ owner: 'node1', timeoutMs: this.patienceMs() });
    await this.contender.settled(this.lab);
    await this.probe.steady({ owner: 'node1', timeoutMs: this.patienceMs() });
  }

  private async sample(event: BenchEvent, fromUs: number): Promise<Sample> {
    await sleep(20);
    const outage = await this.probe.outage(fromUs);
    const before = (await this.probe.owners(fromUs - 50_000, fromUs)).at(-1)?.owner;
    const doubles = (await this.observer?.doubleOwners(fromUs)) ?? [];
    const doubleOwnerMs = doubles.reduce((sum, period) => sum + (period.toUs - period.fromUs) / 1000 + 2, 0);
    return {
      event,
      outageMs: outage.ms,
      doubleOwnerMs,
      stallMs: round(await this.probe.longestStallMs(fromUs)),
      strayed: before !== (event === 'failback' ? 'node2' : 'node1'),
    };
  }

  /** Waits a random time, so that events follow neither the start nor the rhythm of the keepalives. */
  private anyMoment(): Promise<void> {
    return sleep(this.restMs + Math.random() * this.timers.keepaliveMs);
  }

  private patienceMs(): number {
    return 60_000 + 20 * this.timers.deadtimeMs;
  }
}
