/**
 * Reads the words of one statement from left to right, and says where one is wrong in the form that users of crmsh know. It also
 * remembers what could have stood at the place it has come to: that is what a message names and what completion offers, so
 * both follow from the readers themselves.
 */
import type { Word } from './tokenize.ts';

/** What may stand at a place: a word as it is written, or a kind of name in angle brackets (`<node>`). */
export type Expected = string;

/** What is to be said besides, though the line was taken. */
export interface Remark {
  readonly level: 'INFO' | 'WARNING';
  readonly text: string;
}

/** Thrown by the readers of statements, and caught where a line is read. */
export class StatementError extends Error {
  /** The word in question; undefined: the end of the line, or the line as a whole. */
  readonly word: Word | undefined;
  readonly expected: readonly Expected[];

  constructor(message: string, word?: Word, expected: readonly Expected[] = []) {
    super(message);
    this.word = word;
    this.expected = expected;
  }
}

export class Cursor {
  readonly keyword: string;
  readonly #words: readonly Word[];
  #next = 1;
  #expected: Expected[] = [];

  readonly #isCompleting: boolean;

  /** @param words - the keyword first. @param isOpen - more words are to come: none is missing yet. */
  constructor(keyword: string, words: readonly Word[], isCompleting = false) {
    this.keyword = keyword;
    this.#words = words;
    this.#isCompleting = isCompleting;
  }

  /** More words are to come. */
  get isCompleting(): boolean {
    return this.#isCompleting;
  }

  get isAtEnd(): boolean {
    return this.#next >= this.#words.length;
  }

  /** The next word, without taking it; empty at the end. */
  get nextWord(): string {
    return this.#words[this.#next]?.text ?? '';
  }

  /** What could stand at the present place, as far as anybody has looked. */
  get expected(): readonly Expected[] {
    return [...new Set(this.#expected)];
  }

  /** Says what could stand here besides what is asked for with the methods below. */
  expect(...expected: readonly Expected[]): void {
    this.#expected.push(...expected);
  }

  take(what: string, ...expected: readonly Expected[]): string {
    this.expect(...expected);
    if (this.isAtEnd) this.fail(`Expected ${what}`);
    return this.#advance();
  }

  /** Takes the next word if it is one of these keywords, in capitals too. */
  takeKeyword(...keywords: readonly string[]): string | undefined {
    this.expect(...keywords);
    if (this.isAtEnd) return undefined;
    const found = keywords.find((keyword) => keyword === this.nextWord.toLowerCase());
    if (found !== undefined) this.#advance();
    return found;
  }

  /** Takes the next word if it matches. */
  match(pattern: RegExp, ...expected: readonly Expected[]): RegExpExecArray | undefined {
    this.expect(...expected);
    const match = this.isAtEnd ? null : pattern.exec(this.nextWord);
    if (match === null) return undefined;
    this.#advance();
    return match;
  }

  requireArguments(count: number): void {
    if (!this.#isCompleting && this.#words.length - 1 < count)
      throw new StatementError(
        `syntax in ${this.keyword}: Expected at least ${count} arguments near <${this.keyword}>`,
        this.#words[0],
        this.expected,
      );
  }

  end(): void {
    if (this.isAtEnd) return;
    const rest = this.#words.slice(this.#next).map(({ text }) => text);
    this.fail(`Unknown arguments: ${rest.join(' ')}`);
  }

  /** The next word is wrong, or missing. */
  fail(message: string): never {
    throw this.#syntaxError(message, this.#words[this.#next], this.expected);
  }

  /** The word that was taken last is wrong. crmsh names the one behind it. */
  failAtPrevious(message: string, ...expected: readonly Expected[]): never {
    throw this.#syntaxError(message, this.#words[this.#next - 1], expected);
  }

  #syntaxError(message: string, word: Word | undefined, expected: readonly Expected[]): StatementError {
    const next = this.#words[this.#next];
    const near = next === undefined ? '' : ` near <${next.text}>`;
    return new StatementError(`syntax in ${this.keyword}: ${message}${near}`, word, expected);
  }

  #advance(): string {
    this.#expected = [];
    return this.#words[this.#next++]!.text;
  }
}
