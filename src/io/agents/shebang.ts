/** What the first line of a script asks of the kernel, which names neither the line nor the reason when it refuses. */
import { existsSync } from 'node:fs';
import { readStart } from '../files/file-start.ts';

/** What Linux reads of it. */
const firstLineBytes = 256;
const commandDirectories = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin', '/sbin', '/bin'];

export type ShebangFault =
  /** Saved with CR before each line end: the CR belongs to the name of the interpreter. */
  { readonly kind: 'line-ends' } | { readonly kind: 'interpreter'; readonly interpreter: string };

export function shebangFault(file: string): ShebangFault | undefined {
  const line = /^#![^\n]*/.exec(readStart(file, firstLineBytes))?.[0];
  if (line === undefined) return undefined;
  if (line.endsWith('\r')) return { kind: 'line-ends' };
  const [interpreter = '', program] = line.slice(2).trim().split(/\s+/);
  if (interpreter.startsWith('/') && !existsSync(interpreter)) return { kind: 'interpreter', interpreter };
  const usesEnv =
    /\/env$/.test(interpreter) && program !== undefined && /^[\w.+-]+$/.test(program) && program[0] !== '-';
  if (!usesEnv || commandDirectories.some((directory) => existsSync(`${directory}/${program}`))) return undefined;
  return { kind: 'interpreter', interpreter: program };
}

/** Undefined when the first line is no reason. */
export function explainShebangFault(file: string): string | undefined {
  const fault = shebangFault(file);
  if (fault === undefined) return undefined;
  return fault.kind === 'line-ends'
    ? `${file} was saved with the line ends of Windows. ${lineEndsAdvice(file)}`
    : `${file} needs ${fault.interpreter}, which this machine does not have`;
}

export const lineEndsAdvice = (file: string): string => `sed -i 's/\\r$//' ${file}`;
