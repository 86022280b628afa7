/**
 * The keyboard of an interactive `crm_mon`. Most keys toggle one command-line option, and so show or hide a part of the
 * status. The caller handles `?`, which lists the keys, and `q`, which quits.
 */
import type { ReadStream } from 'node:tty';
import { type ParsedOptions, parsedOptionsOf } from '../../common/options.ts';

const toggles: Readonly<Record<string, readonly [option: string, words: string]>> = {
  c: ['tickets', 'tickets'],
  f: ['failcounts', 'fail counts'],
  n: ['group-by-node', 'group resources by node'],
  o: ['operations', 'operation history'],
  r: ['inactive', 'inactive resources'],
  t: ['timing-details', 'operation history with times'],
  A: ['show-node-attributes', 'node attributes'],
  L: ['neg-locations', 'negative location constraints'],
  D: ['hide-headers', 'hide the summary'],
  R: ['show-detail', 'node IDs and each clone instance'],
  b: ['brief', 'one line per agent'],
  m: ['fence-history', 'fencing sections'],
};

/** Returns the options after a key press, or undefined to quit. An unknown key only refreshes the status. */
export function applyKey(options: ParsedOptions, key: string): ParsedOptions | undefined {
  if (key === 'q' || key === '\u0003' || key === '\u0004') return undefined;
  const option = toggles[key]?.[0];
  if (option === undefined) return options;
  const isOn = options.has(option);
  const order = options.order.filter(({ long }) => long !== option);
  return parsedOptionsOf(isOn ? order : [...order, { long: option, value: '' }], options.words);
}

/** Returns the list of keys, with `*` before those that are on. */
export function keysText(options: ParsedOptions): string {
  const rows = Object.entries(toggles).map(
    ([key, [option, description]]) => `${options.has(option) ? '*' : ' '} ${key}: ${description}`,
  );
  return `Press a key to toggle:\n\n${rows.join('\n')}\n\n  q: quit\n\nPress any key to return.\n`;
}

/** Splits input into keys. An escape sequence such as an arrow is one key, although it contains letters. */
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

  /** Returns the next key, or undefined if none is pressed within `waitMs`. */
  async next(waitMs: number, signal: AbortSignal): Promise<string | undefined> {
    if (this.#pressed.length === 0 && !signal.aborted)
      await new Promise<void>((resolve) => {
        const wake = (): void => {
          clearTimeout(timer);
          signal.removeEventListener('abort', wake);
          resolve();
        };
        const timer = setTimeout(wake, waitMs);
        signal.addEventListener('abort', wake);
        this.#wake = wake;
      });
    return this.#pressed.shift();
  }

  close(): void {
    this.#input.off('data', this.#take);
    this.#input.setRawMode(false);
    this.#input.pause();
  }
}
