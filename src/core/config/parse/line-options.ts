/**
 * Reads the `NAME=VALUE` options of a `check`, `priority` or `notify` line (check-line.ts). An unknown, repeated or
 * invalid option is reported as an error, and reading continues with its default.
 */

import { parseMilliseconds } from '../../base/duration.ts';
import type { Reporter } from '../findings.ts';
import type { Word } from '../syntax/lexer.ts';
import { nearestWord } from '../syntax/nearest.ts';
import { readBoolean } from '../syntax/values.ts';

const longestMs = 86_400_000;

export const isOption = ({ text }: Word): boolean => /^[\w.-]+=/.test(text);

export class LineOptions {
  readonly #reporter: Reporter;
  /** The `text` of each word is the option's value. */
  readonly #values = new Map<string, Word>();

  /** Without `known`, every name is accepted. */
  constructor(reporter: Reporter, words: readonly Word[], known?: readonly string[]) {
    this.#reporter = reporter;
    for (const word of words) {
      const at = word.text.indexOf('=');
      const option = word.text.slice(0, at).toLowerCase();
      if (known !== undefined && !known.includes(option)) {
        const nearest = nearestWord(option, known) ?? '';
        reporter.report('check-option-unknown', word, { option, nearest, known: known.join(', ') });
      } else if (this.#values.has(option))
        reporter.report('check-option-value', word, { option, expected: 'given once' });
      else this.#values.set(option, { ...word, text: word.text.slice(at + 1) });
    }
  }

  get names(): string[] {
    return [...this.#values.keys()];
  }

  word(option: string): Word | undefined {
    return this.#values.get(option);
  }

  text(option: string, pattern: RegExp, expected: string): string | undefined {
    return this.#read(option, expected, (text) => (pattern.test(text) ? text : undefined));
  }

  boolean(option: string): boolean | undefined {
    return this.#read(option, 'yes or no', readBoolean);
  }

  integer(option: string, least: number, most: number): number | undefined {
    return this.#read(option, `a whole number from ${least} to ${most}`, (text) =>
      /^[+-]?\d+$/.test(text) && Number(text) >= least && Number(text) <= most ? Number(text) : undefined,
    );
  }

  /** A number without a unit is in seconds. */
  timeMs(option: string, leastMs: number): number | undefined {
    return this.#read(option, `a time from ${leastMs}ms to a day, such as 2s or 500ms`, (text) => {
      const ms = parseMilliseconds(text);
      return ms !== undefined && ms >= leastMs && ms <= longestMs ? ms : undefined;
    });
  }

  #read<Value>(option: string, expected: string, read: (text: string) => Value | undefined): Value | undefined {
    const word = this.#values.get(option);
    if (word === undefined) return undefined;
    const value = read(word.text);
    if (value === undefined) this.#reporter.report('check-option-value', word, { option, expected });
    return value;
  }
}
