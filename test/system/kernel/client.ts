/** The HTTP clients of the service address: single requests, and a writer that remembers what was acknowledged. */
import { request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { serviceAddress, until } from './pair.ts';

/** Sends a request on a new connection. Returns the body of a successful answer, and otherwise undefined. */
export function send(method: 'GET' | 'PUT', path: string, body = ''): Promise<string | undefined> {
  return new Promise((resolve) => {
    const options = { host: serviceAddress, method, path, agent: false, signal: AbortSignal.timeout(5000) };
    const sent = request(options, (answer) => {
      let text = '';
      answer.setEncoding('utf8').on('data', (part: string) => {
        text += part;
      });
      answer.on('error', () => {});
      answer.on('close', () => resolve(answer.complete && answer.statusCode! < 300 ? text : undefined));
    });
    sent.on('error', () => resolve(undefined)).end(body);
  });
}

/** Stores numbered files, one after the other, until it is stopped. Each file contains its own name. */
export class Writer {
  readonly acknowledged: string[] = [];
  /** The longest time between two acknowledgements. */
  longestGapMs = 0;
  #isStopped = false;
  readonly #ended: Promise<void>;

  constructor(prefix: string) {
    this.#ended = this.#write(prefix);
  }

  /** Waits for 20 more acknowledged writes. */
  progress(where: string): Promise<void> {
    const goal = this.acknowledged.length + 20;
    return until(`writes succeed ${where}`, () => this.acknowledged.length >= goal, 5);
  }

  stop(): Promise<void> {
    this.#isStopped = true;
    return this.#ended;
  }

  async #write(prefix: string): Promise<void> {
    let lastMs: number | undefined;
    for (let number = 1; !this.#isStopped; number++) {
      const name = `${prefix}-${number}`;
      if ((await send('PUT', `/${name}`, `${name}\n`)) !== undefined) {
        const nowMs = performance.now();
        this.longestGapMs = Math.max(this.longestGapMs, nowMs - (lastMs ?? nowMs));
        lastMs = nowMs;
        this.acknowledged.push(name);
      }
      await sleep(250);
    }
  }
}
