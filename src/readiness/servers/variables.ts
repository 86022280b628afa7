/** Expands Apache's `${NAME}`. Conditions are not evaluated, so every definition of a name counts. */
import type { User } from '../../io/system/users.ts';

export interface Authored {
  readonly text: string;
  /** The user other than root who has chosen the text, or a part of it. */
  readonly author: User | undefined;
}

export interface Expansion {
  readonly paths: readonly Authored[];
  /** It is false if a value is unknown, as that of an undefined name or of a shell command is. */
  readonly isWhole: boolean;
}

/** `Define` in the configuration, or an assignment in the shell script `envvars`. */
const definition = /^[ \t]*(?:Define[ \t]+(\w+)[ \t]+|(?:export[ \t]+)?(\w+)=)(.*)/gim;
const reference = /\$\{(\w+)\}|\$(\w+)/;
const definitionsMax = 4096;
const stepsMax = 16_384;
const lengthMax = 4096;

export class Variables {
  readonly #values = new Map<string, Authored[]>();
  #definitions = 0;
  #steps = 0;

  constructor(environment: Readonly<Record<string, string>>) {
    for (const [name, text] of Object.entries(environment)) this.#values.set(name, [{ text, author: undefined }]);
  }

  readFrom({ text, author }: Authored): void {
    for (const [, defined, assigned = '', value = ''] of text.matchAll(definition)) {
      if (++this.#definitions > definitionsMax) return;
      const name = defined ?? assigned;
      // The braces keep a name from growing when the quote after it is removed.
      const bare = value
        .trim()
        .replace(/\$(\w+)/g, '$${$1}')
        .replace(/["']/g, '');
      this.#values.set(name, [...(this.#values.get(name) ?? []), { text: bare, author }]);
    }
  }

  expand(pattern: Authored): Expansion {
    const [pending, paths]: [Authored[], Authored[]] = [[pattern], []];
    let isWhole = this.#definitions <= definitionsMax;
    for (const { text, author } of pending) {
      const match = reference.exec(text);
      const values = match === null ? undefined : this.#values.get(match[1] ?? match[2]!);
      this.#steps += values?.length ?? 0;
      if (!/[$`;\\\s]/.test(text)) paths.push({ text, author });
      else if (values === undefined || text.length > lengthMax || this.#steps > stepsMax) isWhole = false;
      else
        for (const value of values)
          pending.push({ text: text.replace(reference, () => value.text), author: author ?? value.author });
    }
    return { paths, isWhole };
  }
}
