/** Watches the pair from outside during one round: what the clients get, what each host runs, and what each status claims. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { AnyHost } from '../hosts/any-host.ts';
import { isExpected } from '../tasks/web-pair.ts';
import type { RandomPair, Service } from './pair.ts';

export interface Claim {
  readonly isHealthy: boolean;
  readonly isProtected: boolean;
  readonly reasons: readonly string[];
}

const everyMs: number = 200;

export class Observer {
  /** The story of the round, for the report. */
  readonly notes: string[] = [];
  /** The parts that were on both hosts at once. */
  readonly doubled = new Set<string>();
  /** How often each part has changed its host, and how often each host has gone down. */
  readonly changes = new Map<string, number>();
  /** Since when each service has failed its clients. One that answers has no entry. */
  readonly failingSinceMs = new Map<string, number>();
  longestOutageMs: number = 0;
  /** The longest time for which one status has been healthy while a service failed. */
  falselyHealthyMs: number = 0;
  /** When each host went down, unless its status has been healthy since, and so the nodes were in contact. */
  readonly apartSinceMs = new Map<AnyHost, number>();
  /** The last answer of each daemon. One that does not answer has no entry. */
  readonly claims = new Map<AnyHost, Claim>();
  readonly beganMs: number = performance.now();
  readonly #pair: RandomPair;
  readonly #isVerbose: boolean;
  readonly #ended = new AbortController();
  readonly #holders = new Map<string, AnyHost>();
  readonly #healthySinceMs = new Map<AnyHost, number>();

  constructor(pair: RandomPair, isVerbose: boolean) {
    this.#pair = pair;
    this.#isVerbose = isVerbose;
    for (const [name, service] of pair.services) {
      void this.#repeat(everyMs, () => this.#findParts(service));
      void this.#repeat(everyMs, () => this.#request(name, service));
    }
    for (const host of pair.site.hosts) {
      void this.#repeat(1000, () => this.#readStatus(host));
      const down = (): void => {
        this.apartSinceMs.set(host, performance.now());
        this.#count(host.name, `${host.name} is down`);
      };
      this.#ended.signal.addEventListener('abort', () => host.off('down', down));
      host.on('down', down);
    }
  }

  note(text: string): void {
    this.notes.push(`${((performance.now() - this.beganMs) / 1000).toFixed(1).padStart(6)} s  ${text}`);
    if (this.#isVerbose) console.log(this.notes.at(-1));
  }

  end(): void {
    this.#ended.abort();
  }

  async #repeat(pauseMs: number, work: () => unknown): Promise<void> {
    for (; !this.#ended.signal.aborted; await sleep(pauseMs * this.#pair.slowness)) await work();
  }

  #count(name: string, text: string): void {
    this.changes.set(name, (this.changes.get(name) ?? 0) + 1);
    this.note(text);
  }

  /** It reads the first host again, because a part may move between two readings. */
  async #findParts({ partsOn }: Service): Promise<void> {
    const { hosts } = this.#pair.site;
    const read = async (host: AnyHost): Promise<string[]> =>
      host.hasPower ? (await partsOn(host)).filter((part) => part !== false) : [];
    const found = [await read(hosts[0]), await read(hosts[1])];
    for (const [index, host] of hosts.entries())
      for (const part of found[index]!) {
        if (found[1 - index]!.includes(part)) {
          if (this.doubled.has(part) || !(await read(hosts[0])).includes(part)) continue;
          this.doubled.add(part);
          this.note(`${part} is on both hosts`);
          continue;
        }
        if ((this.#holders.get(part) ?? host) !== host) this.#count(part, `${part} is on ${host.name}`);
        this.#holders.set(part, host);
      }
  }

  async #request(name: string, { answers }: Service): Promise<void> {
    const [askedMs, sinceMs] = [performance.now(), this.failingSinceMs.get(name)];
    const isServed = (await answers?.()) !== false;
    if (isServed) this.failingSinceMs.delete(name);
    else this.failingSinceMs.set(name, sinceMs ?? askedMs);
    if (isServed !== (sinceMs === undefined)) this.note(`${name} ${isServed ? 'answers' : 'fails'}`);
    this.longestOutageMs = Math.max(this.longestOutageMs, askedMs - (sinceMs ?? askedMs));
  }

  async #readStatus(host: AnyHost): Promise<void> {
    const askedMs = performance.now();
    const status = await host.status();
    const verdict = status?.cluster?.verdict;
    const reasons = verdict?.reasons.map(({ text }) => text).filter((text) => !isExpected(text));
    const former = this.claims.get(host)?.reasons[0] ?? (this.claims.has(host) ? 'healthy' : 'no answer');
    const present = reasons === undefined ? 'no answer' : (reasons[0] ?? 'healthy');
    // The texts have times and counts, which change with each answer.
    if (present.replace(/\d/g, '') !== former.replace(/\d/g, '')) this.note(`status of ${host.name}: ${present}`);
    if (reasons?.length !== 0) this.#healthySinceMs.delete(host);
    if (status === undefined || reasons === undefined) return void this.claims.delete(host);
    const isProtected = status.protection.state === 'PROTECTED' && verdict!.canFailOver;
    this.claims.set(host, { isHealthy: reasons.length === 0, isProtected, reasons });
    if (reasons.length > 0) return;
    if (askedMs > (this.apartSinceMs.get(host) ?? 0)) this.apartSinceMs.delete(host);
    const healthySinceMs = this.#healthySinceMs.get(host) ?? askedMs;
    this.#healthySinceMs.set(host, healthySinceMs);
    const sinceMs = Math.max(healthySinceMs, Math.min(askedMs, ...this.failingSinceMs.values()));
    this.falselyHealthyMs = Math.max(this.falselyHealthyMs, askedMs - sinceMs);
  }
}
