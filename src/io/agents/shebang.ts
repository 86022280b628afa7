/**
 * Diagnoses the `#!` line of a script. If that line has a Windows line ending or names a missing interpreter, the
 * kernel reports only "no such file". The agent host and the configuration check use this file to name the real cause.
 */
import { existsSync } from 'node:fs';
import { readStart } from '../files/file-start.ts';
import { commandDirectories, firstLineBytes } from '../process/command-forms.ts';

export type ShebangFault =
  /** The file has CRLF line endings, so the kernel takes the CR as part of the interpreter's name. */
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

/** Returns a sentence that explains the fault, or undefined if the `#!` line is in order. */
export function explainShebangFault(file: string): string | undefined {
  const fault = shebangFault(file);
  if (fault === undefined) return undefined;
  return fault.kind === 'line-ends'
    ? `${file} has Windows line endings. Run: ${lineEndsAdvice(file)}`
    : `${file} needs ${fault.interpreter}, which is not installed`;
}

export const lineEndsAdvice = (file: string): string => `sed -i 's/\\r$//' ${file}`;
