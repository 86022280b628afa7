/** Recognizes the commands whose arguments name further code to run, such as `/bin/sh script` and `timeout 5 program`. */
import { basename } from 'node:path';

/** The number of bytes of the first line that Linux reads. */
export const firstLineBytes = 256;
export const commandDirectories = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin', '/sbin', '/bin'];

export interface Command {
  readonly file: string;
  readonly args: readonly string[];
}

export type Language = 'bash' | 'sh' | 'python' | 'perl' | 'other';

/** `flag` matches the options that may precede the script, and `valued` those that take the next word as well. */
const shellOptions = { flag: /^(?:--?|[-+][abd-rt-zA-Z]+|--[a-z]+)$/, valued: /^[-+][a-zA-Z]*[oO]$/ };
const interpreters: readonly { language: Language; name: RegExp; flag: RegExp; valued?: RegExp }[] = [
  { language: 'bash', name: /^bash$/, ...shellOptions },
  { language: 'sh', name: /^(?:sh|dash|ash)$/, ...shellOptions },
  { language: 'python', name: /^python[\d.]*$/, flag: /^-(?:-|[bBdEIOPqsStuv]+|[WX].*)$/, valued: /^-[WX]$/ },
  { language: 'perl', name: /^perl[\d.]*$/, flag: /^-[wWXtTl]+$/ },
  { language: 'other', name: /^(?:zsh|m?ksh|t?csh|ruby|php|node|nodejs|lua|tclsh|expect)[\d.]*$/, flag: /^-[fwx]$/ },
];

/** These programs run another without changing the user. */
const wrappers = /^(?:env|timeout|nice|ionice|nohup|setsid|stdbuf|chrt|taskset|flock)$/;

/** Returns the position of the script among the arguments of an interpreter. */
export function scriptOf({ file, args }: Command): { readonly language: Language; readonly at: number } | undefined {
  const found = interpreters.find(({ name }) => name.test(basename(file)));
  if (found === undefined) return undefined;
  let at = 0;
  while (found.flag.test(args[at] ?? '')) at += found.valued?.test(args[at] ?? '') ? 2 : 1;
  return /^[^-+]/.test(args[at] ?? '') ? { language: found.language, at } : undefined;
}

/** Returns the command of `env PROGRAM ...`, if `env` does nothing but search for it. */
export function searchedCommand({ file, args: [name = '', ...args] }: Command): Command | undefined {
  return basename(file) === 'env' && /^[^-=\s][^=\s]*$/.test(name) ? { file: name, args } : undefined;
}

/** Returns the commands that a wrapper or `sh -c` starts, as far as they are written out. */
export function innerCommands({ file, args }: Command): Command[] {
  const name = basename(file);
  if (wrappers.test(name)) {
    const operands = args.slice(name === 'flock' ? args.findIndex((word) => word.startsWith('/')) + 1 : 0);
    return commandAfter(operands, /^(?:-|\d|\w+=|[A-Z]+$)/);
  }
  const at = args.findIndex((word) => /^-[a-z]*c[a-z]*$/.test(word));
  if (at < 0 || !/^(?:ba|da|a|z|k)?sh$/.test(name)) return [];
  // A quoted text with spaces may be a command for another user or host, as in `su -c`.
  const text = (args[at + 1] ?? '').replace(/(['"])(.*?)\1/gs, (_all, _quote, inside: string) =>
    /^[\w/.+-]+$/.test(inside) ? inside : '?',
  );
  const prefix = /^(?:\w+=.*|if|then|else|elif|while|until|do|exec|source|[.!{])$/;
  return text.split(/[;&|()`\n]/).flatMap((part) => commandAfter(part.trim().split(/\s+/), prefix));
}

function commandAfter(words: readonly string[], prefix: RegExp): Command[] {
  const at = words.findIndex((word) => !prefix.test(word));
  const file = words[at] ?? '';
  return /^[\w/][\w/.+@-]*$/.test(file) ? [{ file, args: words.slice(at + 1) }] : [];
}

/** Returns the command that the system runs for a script that begins with `start`, or undefined for a binary file. */
export function interpreterCommand({ file, args }: Command, start: string): Command | undefined {
  const [, interpreter, option] = /^#![ \t]*([^ \t\n]+)[ \t]*([^\n]*?)[ \t]*(?:\n|$)/.exec(start) ?? [];
  if (interpreter !== undefined) return { file: interpreter, args: [...(option ? [option] : []), file, ...args] };
  return start.includes('\0') ? undefined : { file: '/bin/sh', args: [file, ...args] };
}
