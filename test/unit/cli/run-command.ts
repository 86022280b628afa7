/** Runs a command on a fake terminal, and turns its output into a transcript for a golden file. */
import { join } from 'node:path';
import type { Terminal } from '../../../src/cli/common/terminal.ts';
import { expectGolden as compareWithFile } from '../../support/golden.ts';

export interface Run {
  readonly code: number;
  readonly out: string;
  readonly error: string;
}

export type TestTerminal = Partial<
  Pick<Terminal, 'interactive' | 'columns' | 'environment' | 'interrupted' | 'agents'>
>;

export async function run(command: (terminal: Terminal) => Promise<number>, options: TestTerminal = {}): Promise<Run> {
  let out = '';
  let error = '';
  const terminal: Terminal = {
    out: (text) => {
      out += text;
    },
    error: (text) => {
      error += text;
    },
    interactive: false,
    columns: 80,
    environment: {},
    interrupted: new AbortController().signal,
    ...options,
  };
  const code = await command(terminal);
  return { code, out, error };
}

/** Compares a transcript with golden/NAME.txt. */
export function expectGolden(name: string, transcript: string): void {
  compareWithFile(join(import.meta.dirname, 'golden', `${name}.txt`), transcript);
}

/** Formats one command with its output and exit code. `hide` replaces texts that differ from run to run. */
export function transcribe(
  line: string,
  { code, out, error }: Run,
  hide: Readonly<Record<string, string>> = {},
): string {
  const marked = (text: string, mark: string) => text.replace(/^(?=.)/gm, `${mark} `);
  let text = `$ ${line}\n${marked(out, ' ')}${marked(error, '!')}exit ${code}\n\n`;
  for (const [found, shown] of Object.entries(hide)) text = text.replaceAll(found, shown);
  return text;
}
