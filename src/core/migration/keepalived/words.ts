/**
 * Splits text into words by the rules of keepalived.conf(5). The same rules apply twice: to a line of the file, and then
 * to the command inside a quoted `script` or `notify` value.
 */

export interface Word {
  readonly text: string;
  /** The word without its quoted and escaped parts. Only these characters can be braces, or syntax for a shell. */
  readonly bare: string;
  readonly hasEscape?: true;
}

const escapes: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  E: '\x1b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
};
const escapeSequence = /^\\(x[0-9a-fA-F]{1,2}|[0-7]{1,3}|.)/;
const placeholder = /^(\$\{[^}]*\}|\{\$\w+\}|\{\{.*?\}\}|\{%.*?%\}|<%.*?%>)/;

/**
 * Returns the words, or undefined if a quote is not closed. In a `line`, `#` and `!` begin a comment, a brace is a word
 * of its own, and a template's placeholder stays in one piece.
 */
export function splitWords(text: string, kind: 'line' | 'command'): Word[] | undefined {
  const words: Word[] = [];
  let word: { text: string; bare: string; hasEscape?: true } | undefined;
  let quote = '';
  const append = (part: string, isBare: boolean): void => {
    if (word === undefined) {
      word = { text: '', bare: '' };
      words.push(word);
    }
    word.text += part;
    if (isBare) word.bare += part;
  };
  for (let at = 0; at < text.length; at++) {
    const character = text[at]!;
    const escaped = character === '\\' ? escapeSequence.exec(text.slice(at, at + 4))?.[1] : undefined;
    const whole =
      kind === 'line' && '${<'.includes(character) ? placeholder.exec(text.slice(at, at + 200))?.[0] : undefined;
    if (escaped !== undefined) {
      append(unescaped(escaped), false);
      if (word !== undefined) word.hasEscape = true;
      at += escaped.length;
    } else if (quote !== '') {
      if (character === quote) quote = '';
      else append(character, false);
    } else if (character === '"' || character === "'") {
      quote = character;
      append('', false);
    } else if (/\s/.test(character)) word = undefined;
    else if (whole !== undefined) {
      append(whole, true);
      at += whole.length - 1;
    } else if (kind === 'line' && '#!'.includes(character)) break;
    else if (kind === 'line' && '{}'.includes(character)) {
      words.push({ text: character, bare: character });
      word = undefined;
    } else append(character, true);
  }
  return quote === '' ? words : undefined;
}

function unescaped(code: string): string {
  if (/^x./.test(code)) return String.fromCharCode(Number.parseInt(code.slice(1), 16));
  if (/^[0-7]/.test(code)) return String.fromCharCode(Number.parseInt(code, 8));
  return escapes[code] ?? code;
}

/** Returns true for text that a template engine or an installer was meant to replace, such as `<vip>` or `$PRIORITY`. */
export function isPlaceholder(text: string): boolean {
  return /\{\{|\{%|<%|<[^<>]*>|\$[{A-Za-z_]|%\w+%|__\w+__|@\w+@|^[A-Z]+(_[A-Z0-9]+)+(\/\d+)?$|(^|\.)[xX]+(\.|\/|$)/.test(
    text,
  );
}
