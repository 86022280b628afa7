/**
 * Indexes the groups of haresources that have been read so far. A new group is compared only with the few that may
 * conflict with it, so that the time for a file grows linearly with its groups.
 */
import type { GroupConfiguration } from '../configuration.ts';
import type { Word } from '../syntax/lexer.ts';

export interface ParsedGroup {
  readonly group: GroupConfiguration;
  /** The group's resources as written, with their positions for findings. The node name is not included. */
  readonly words: readonly Word[];
}

/** A word that occurs in many groups is reported against only this many of them. */
const groupsOfWordMax = 10;

export class EarlierGroups {
  readonly all: ParsedGroup[] = [];
  readonly #byResource = new Map<string, ParsedGroup[]>();
  readonly #byKey = new Map<string, ParsedGroup[]>();
  /** The shapes of the keys, by length. A shape has the key's dots, and an `x` for each other character. */
  readonly #shapes = new Map<number, Set<string>>();
  /** The groups by each pattern of a known shape that matches one of their words. */
  readonly #byPattern = new Map<string, ParsedGroup[]>();

  add(parsed: ParsedGroup): void {
    const key = parsed.words[0]!.text;
    this.#addShapeOf(key);
    this.all.push(parsed);
    file(this.#byKey, key, parsed);
    for (const { text } of parsed.words) {
      file(this.#byResource, addressOf(text) ?? text, parsed);
      for (const pattern of this.#patternsMatching(text)) file(this.#byPattern, pattern, parsed);
    }
  }

  /** Returns the groups with this resource, or with its address, in the order of the file. */
  withResource(written: string): readonly ParsedGroup[] {
    return this.#byResource.get(addressOf(written) ?? written) ?? [];
  }

  /** Returns the groups that have a word that `key` matches as a pattern, or whose key matches one of `words`. */
  matching(key: string, words: readonly string[]): readonly ParsedGroup[] {
    this.#addShapeOf(key);
    const withMatchingKey = words
      .flatMap((word) => this.#patternsMatching(word))
      .flatMap((pattern) => this.#byKey.get(pattern) ?? []);
    const found = new Set([...(this.#byPattern.get(key) ?? []), ...withMatchingKey]);
    return [...found].sort((left, right) => left.group.index - right.group.index);
  }

  #patternsMatching(word: string): string[] {
    return [...(this.#shapes.get(word.length) ?? [])].map((shape) => patternOf(word, shape));
  }

  #addShapeOf(key: string): void {
    const shape = key.replace(/[^.]/g, 'x');
    const shapes = this.#shapes.get(key.length) ?? new Set();
    if (shapes.has(shape)) return;
    this.#shapes.set(key.length, shapes.add(shape));
    for (const parsed of this.all)
      for (const { text } of parsed.words)
        if (text.length === shape.length) file(this.#byPattern, patternOf(text, shape), parsed);
  }
}

/** Returns the word with a dot wherever the shape has one. */
const patternOf = (word: string, shape: string): string =>
  shape.replace(/x+/g, (run, at: number) => word.slice(at, at + run.length));

function file(index: Map<string, ParsedGroup[]>, name: string, parsed: ParsedGroup): void {
  const groups = index.get(name);
  if (groups === undefined) index.set(name, [parsed]);
  else if (groups.length < groupsOfWordMax && groups.at(-1) !== parsed) groups.push(parsed);
}

/**
 * Returns the IPv4 address in `10.0.0.1/24/eth0`, `IPaddr::10.0.0.1/24`, `IPaddr2::10.0.0.1` or
 * `CLUSTERIP::10.0.0.1/24`.
 */
export function addressOf(written: string): string | undefined {
  const match = /^(?:(?:IPaddr2?|CLUSTERIP)::)?(\d+\.\d+\.\d+\.\d+)(?:\/|::|$)/.exec(written);
  return match?.[1];
}
