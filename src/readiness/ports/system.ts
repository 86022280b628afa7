/** What the checks of ports read from the machine. */
import { existsSync, readdirSync } from 'node:fs';
import { plainTextOf } from '../../io/files/plain-file.ts';
import { runProgram } from '../program.ts';

/** Returns nothing if the program is missing or broken. A transient failure throws, so that the last result stays. */
export async function outputOf(file: string, ...args: string[]): Promise<string> {
  const end = await runProgram(file, args);
  if (end.kind === 'exited') return end.output;
  if (end.kind === 'failed' && /^(ENOENT|SIGSEGV|SIGABRT|.*MAXBUFFER)$/.test(end.reason)) return '';
  throw new Error(`${file} has not answered`);
}

export const textOf = (path: string): string => plainTextOf(path, 4096).trim();

export const namesIn = (folder: string): string[] => (existsSync(folder) ? readdirSync(folder) : []);
