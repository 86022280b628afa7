/** Keys of a person who watches `crm_mon`: parts of the picture come and go. */
import type { ReadStream } from 'node:tty';
import { type ParsedOptions, parsedOptionsOf } from '../../common/options.ts';

const toggles: Readonly<Record<string, readonly [option: string, words: string]>> = {
  c: ['tickets', 'tickets'],
  f: ['failcounts', 'fail counts'],
  n: ['group-by-node', 'resources below their nodes'],
  o: ['operations', 'what was done with each resource'],
  r: ['inactive', 'what does not run'],
  t: ['timing-details', 'the same with times'],
  A: ['show-node-attributes', 'attributes of the nodes'],
  L: ['neg-locations', 'where resources may not run'],
  D: ['hide-headers', 'the picture without its summary'],
  R: ['show-detail', 'ids, and each instance of a clone'],
  b: ['brief', 'resources of one agent in one line'],
  m: ['fence-history', 'who was fenced'],
};

/** `undefined`: he wants to end. Any other key shows the newest state. */
export function applyKey(options: ParsedOptions, key: string): ParsedOptions | undefined {
  if (key === 'q' || key === '\u0003' || key === '\u0004') return undefined;
  const option = toggles[key]?.[0];
  if (option === undefined) return options;
  const isOn = options.has(option);
  const order = options.order.filter(({ long }) => long !== option);
  return parsedOptionsOf(isOn ? order : [...order, { long: option, value: '' }], options.words);
}

/** With a mark at what is shown now. */
export function keysText(options: ParsedOptions): string {
  const rows = Object.entries(toggles).map(
    ([key, [option, description]]) => `${options.has(option) ? '*' : ' '} ${key}: ${description}`,
  );
  return `Keys show and hide parts:\n\n${rows.join('\n')}\n\n  q: end\n\nAny key goes back.\n`;
}

/** An arrow is one key, though it comes as several characters, with letters among them. */
export const keysIn = (text: string): readonly string[] => text.match(/\u001b(?:\[[\d;]*.|O.|.)?|./gs) ?? [];

export class Keyboard {
  readonly #input: ReadStream;
  readonly #pressed: string[] = [];
  #wake = (): void => undefined;
  readonly #take = (chunk: Buffer): void => {
    this.#pressed.push(...keysIn(chunk.toString('latin1')));
    this.#wake();
  };

  constructor(input: ReadStream) {
    this.#input = input;
    input.setRawMode(true);
    input.on('data', this.#take);
  }

  /** The next one; `undefined`: none within that time. */
  async next(waitMs: number, signal: AbortSignal): Promise<string | undefined> {
    if (this.#pressed.length === 0 && !signal.aborted)
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, waitMs);
        signal.addEventListener('abort', () => resolve(), { once: true });
        this.#wake = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    return this.#pressed.shift();
  }

  close(): void {
    this.#input.off('data', this.#take);
    this.#input.setRawMode(false);
    this.#input.pause();
  }
}
