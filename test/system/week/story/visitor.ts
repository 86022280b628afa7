/** The client of the story. It requests the page again and again, and each request writes its number to the database. */
import { get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

export interface Visit {
  readonly number: number;
  readonly endedAtMs: number;
  /** The node that confirmed the write, or nothing if the request failed. */
  readonly servedBy: string | undefined;
}

export class Visitor {
  readonly visits: Visit[] = [];
  timeoutMs = 2000;
  readonly #address: string;
  #isStopped = false;

  constructor(address: string) {
    this.#address = address;
  }

  async keepAsking(): Promise<void> {
    for (let number = 1; !this.#isStopped; number++) {
      const [node, echoed] = (await this.#request(number)).trim().split(' ');
      this.visits.push({
        number,
        endedAtMs: performance.now(),
        servedBy: echoed === String(number) ? node : undefined,
      });
      await sleep(200);
    }
  }

  stop(): void {
    this.#isStopped = true;
  }

  #request(number: number): Promise<string> {
    return new Promise((resolve) => {
      const options = { agent: false, signal: AbortSignal.timeout(this.timeoutMs) };
      get(`http://${this.#address}/?${number}`, options, (response) => {
        let body = '';
        response.on('data', (chunk: Buffer) => {
          body += chunk.toString();
        });
        response.on('error', () => resolve('')).on('end', () => resolve(response.statusCode === 200 ? body : ''));
      }).on('error', () => resolve(''));
    });
  }
}

/** The longest time between two successful visits. */
export function longestGapMs(visits: readonly Visit[]): number {
  const times = visits.filter((visit) => visit.servedBy !== undefined).map((visit) => visit.endedAtMs);
  return Math.max(0, ...times.slice(1).map((time, index) => time - times[index]!));
}

/** The numbers of confirmed visits that the database does not have. */
export function lostVisits(visits: readonly Visit[], stored: ReadonlySet<number>): number[] {
  return visits
    .filter((visit) => visit.servedBy !== undefined && !stored.has(visit.number))
    .map(({ number }) => number);
}
