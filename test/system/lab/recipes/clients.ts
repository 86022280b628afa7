/** Measures what the web clients of a recipe see: errors, and the longest time without an answer. */
import { fileURLToPath } from 'node:url';
import { eventually } from '../../../../src/demo/lab/expect.ts';
import { bootTimeUs } from '../../../../src/demo/lab/libc.ts';
import type { Machine } from '../../../../src/demo/lab/machine.ts';

const main = fileURLToPath(new URL('./load-main.js', import.meta.url));

interface Answer {
  readonly isGood: boolean;
  readonly atUs: number;
  readonly said: string;
}

export class Clients {
  readonly #output: () => string;

  private constructor(output: () => string) {
    this.#output = output;
  }

  static async open(machine: Machine, url: string): Promise<Clients> {
    const load = await machine.spawn([process.execPath, main, url]);
    return new Clients(() => load.output());
  }

  answers(fromUs = 0): Answer[] {
    return this.#output()
      .split('\n')
      .slice(0, -1)
      .map((line) => {
        const [word, atUs, ...said] = line.split(' ');
        return { isGood: word === 'ok', atUs: Number(atUs), said: said.join(' ') };
      })
      .filter(({ atUs }) => atUs >= fromUs);
  }

  /** Waits until all recent requests have succeeded, and some of them after `sinceUs`. */
  async content(sinceUs = 0): Promise<void> {
    await eventually(
      'clients are answered',
      () => ({ recent: this.answers(bootTimeUs() - 1_000_000), since: this.answers(sinceUs) }),
      ({ recent, since }) => recent.length > 20 && since.length > 40 && recent.every(({ isGood }) => isGood),
    );
  }

  /** Performs an action and returns its effect on the clients. */
  async during(what: () => Promise<unknown>): Promise<string> {
    await this.content();
    const fromUs = bootTimeUs();
    await what();
    await this.content(bootTimeUs());
    const seen = this.answers(fromUs);
    const good = [fromUs, ...seen.filter(({ isGood }) => isGood).map(({ atUs }) => atUs)];
    const stallMs = Math.max(...good.slice(1).map((atUs, index) => atUs - good[index]!)) / 1000;
    const errors = seen.filter(({ isGood }) => !isGood).length;
    return `${errors} ${errors === 1 ? 'error' : 'errors'} of ${seen.length}, longest stall ${Math.round(stallMs)} ms`;
  }
}
