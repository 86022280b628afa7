/**
 * The cursor with which the parsers of `crm configure` read the words of one statement, from left to right.
 *
 * A parser that meets a wrong word calls `fail`, which throws a `StatementError` worded like crmsh's ("syntax in
 * primitive: ... near <word>"). The cursor also records which words the parser would have accepted at the current
 * position. Error hints and tab completion both use that record, so neither needs a grammar of its own.
 */
import type { Word } from './tokenize.ts';

/** A word that is acceptable at some position: a literal (`params`), or a kind of name in angle brackets (`<node>`). */
export type Expected = string;

/** An informational message or a warning about a line that was accepted. */
export interface Remark {
  readonly level: 'INFO' | 'WARNING';
  readonly text: string;
}

/** An error in a statement. The parsers throw it, and `ConfigureSession` catches it for each line. */
export class StatementError extends Error {
  /** The offending word. It is undefined if the error is at the end of the line or concerns the whole line. */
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

  /**
   * @param words - the words of the statement, beginning with its keyword.
   * @param isCompleting - true during tab completion, when the line is unfinished and missing words are no error.
   */
  constructor(keyword: string, words: readonly Word[], isCompleting = false) {
    this.keyword = keyword;
    this.#words = words;
    this.#isCompleting = isCompleting;
  }

  /** Whether the line is unfinished, because it is parsed for tab completion. */
  get isCompleting(): boolean {
    return this.#isCompleting;
  }

  get isAtEnd(): boolean {
    return this.#next >= this.#words.length;
  }

  /** The next word, without consuming it. It is empty at the end of the line. */
  get nextWord(): string {
    return this.#words[this.#next]?.text ?? '';
  }

  /** The words that the parser has tried at the current position so far. */
  get expected(): readonly Expected[] {
    return [...new Set(this.#expected)];
  }

  /** Records further words that are acceptable at the current position. The methods below record their own. */
  expect(...expected: readonly Expected[]): void {
    this.#expected.push(...expected);
  }

  take(what: string, ...expected: readonly Expected[]): string {
    this.expect(...expected);
    if (this.isAtEnd) this.fail(`Expected ${what}`);
    return this.#advance();
  }

  /** Consumes and returns the next word if it is one of these keywords, ignoring case. */
  takeKeyword(...keywords: readonly string[]): string | undefined {
    this.expect(...keywords);
    if (this.isAtEnd) return undefined;
    const found = keywords.find((keyword) => keyword === this.nextWord.toLowerCase());
    if (found !== undefined) this.#advance();
    return found;
  }

  /** Consumes the next word if it matches the pattern, and returns the match. */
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

  /** Throws a syntax error that points at the next word, or at the end of the line. */
  fail(message: string): never {
    throw this.#syntaxError(message, this.#words[this.#next], this.expected);
  }

  /**
   * Throws a syntax error that points at the word that was consumed last. The text names the following word ("near
   * <...>"), as crmsh does.
   */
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
