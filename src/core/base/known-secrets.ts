/**
 * The secrets that a running process has come across, for masking them in free text. A secret stays known after it has
 * left the configuration, because an agent that was started with it may still print it.
 */
import { maskedValue, spellingsOf } from './secret.ts';

/** Beyond this many earlier spellings, those that were added longest ago are forgotten, unless they are configured. */
const spellingsMax = 4096;
/** Output is cut to 200 characters or more, and the cut may go through a secret. */
const cutLengthMin = 190;
const visiblePartMin = 4;
/**
 * Up to this many spellings, a text is searched for each. An attribute that changes often leaves thousands, and every
 * string of the journal is masked, so beyond it they are looked up by their first characters.
 */
const searchedMax = 32;
/** No spelling is shorter. */
const headLength = 3;

export class KnownSecrets {
  readonly #spellings = new Set<string>();
  /** The spellings of the secrets in the current version of each configuration. */
  readonly #configured = { files: new Set<string>(), cib: new Set<string>() };
  #longestFirst: readonly string[] = [];
  /** The lengths of the spellings that begin with the same characters. */
  readonly #lengthsByHead = new Map<string, Set<number>>();

  constructor(secrets: readonly string[] = []) {
    this.add(secrets);
  }

  get isEmpty(): boolean {
    return this.#spellings.size === 0;
  }

  /** Adds all secrets of a configuration. They are kept at least until its next version is added. */
  addConfigured(source: 'files' | 'cib', secrets: readonly string[]): void {
    this.#configured[source] = new Set(spellingsOf(secrets));
    this.add(secrets);
  }

  add(secrets: readonly string[]): void {
    if (secrets.length === 0) return;
    const added = spellingsOf(secrets);
    const hasNew = added.some((spelling) => !this.#spellings.has(spelling));
    for (const spelling of added) {
      this.#spellings.delete(spelling);
      this.#spellings.add(spelling);
    }
    // Keepalives repeat the same attributes.
    if (!hasNew) return;
    const { files, cib } = this.#configured;
    const sizeMax = added.length + spellingsMax + files.size + cib.size;
    for (const oldest of this.#spellings)
      if (this.#spellings.size > sizeMax && !files.has(oldest) && !cib.has(oldest)) this.#spellings.delete(oldest);
    this.#longestFirst = [...this.#spellings].sort(byLengthDescending);
    this.#lengthsByHead.clear();
    for (const spelling of this.#spellings) {
      const head = spelling.slice(0, headLength);
      this.#lengthsByHead.set(head, (this.#lengthsByHead.get(head) ?? new Set<number>()).add(spelling.length));
    }
  }

  mask(text: string): string {
    const candidates = this.#spellings.size <= searchedMax ? this.#longestFirst : this.#spellingsIn(text);
    return candidates.reduce((shown, secret) => shown.replaceAll(secret, maskedValue), text);
  }

  /** Returns the spellings that occur in the text, longest first. */
  #spellingsIn(text: string): string[] {
    const found = new Set<string>();
    for (let at = 0; at + headLength <= text.length; at++) {
      for (const length of this.#lengthsByHead.get(text.slice(at, at + headLength)) ?? []) {
        const part = text.slice(at, at + length);
        if (this.#spellings.has(part)) found.add(part);
      }
    }
    return [...found].sort(byLengthDescending);
  }

  /** Masks a line that may have been cut before anybody looked for secrets, so that it ends in the first part of one. */
  maskCutLine(line: string): string {
    const shown = this.mask(line);
    if (line.length < cutLengthMin) return shown;
    const body = shown.replace(/\.{3}$/, '');
    const starts = this.#longestFirst.map((secret) => startOfPartAtEnd(body, secret));
    const start = Math.min(body.length, ...starts);
    return start === body.length ? shown : `${body.slice(0, start)}${maskedValue}...`;
  }
}

const byLengthDescending = (left: string, right: string): number => right.length - left.length;

/** Returns where the first part of the secret begins if the text ends in it, and otherwise the text's length. */
function startOfPartAtEnd(text: string, secret: string): number {
  const head = secret.slice(0, visiblePartMin);
  for (let at = text.indexOf(head); at >= 0; at = text.indexOf(head, at + 1))
    if (secret.startsWith(text.slice(at))) return at;
  return text.length;
}
