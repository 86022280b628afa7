/** Runs command lines with the scripts of the Debian package first in the PATH, for the tests of `query.sock`. */
import { type SpawnOptions, spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { queryCommands, queryScript } from '../../../packaging/layout.ts';
import { type Ability, program } from '../../support/abilities.ts';

export const dist = join(import.meta.dirname, '../../../dist');
export const perl: Ability = program('/usr/bin/perl', 'perl-base');

export interface Printed {
  readonly out: string;
  readonly error: string;
  readonly code: number | null;
}

/**
 * Fills `folder` with the scripts (`bin`), with commands that always start the full program (`full`), and with a fake of
 * Node.js (`node`) that prints its arguments and `CIB_file`.
 */
export function installCommands(folder: string, programs: string = dist): void {
  for (const name of ['bin', 'full']) mkdirSync(join(folder, name));
  const write = (path: string, text: string): void => writeFileSync(join(folder, path), text, { mode: 0o755 });
  for (const name of queryCommands) {
    write(`bin/${name}`, queryScript(name, programs));
    write(`full/${name}`, `#!/bin/sh\nexec '${process.execPath}' '${programs}/bin/${name}.js' "$@"\n`);
  }
  write(
    'node',
    '#!/bin/sh\nname=$(basename "$1")\nshift\necho full $name "$@"\n[ -z "$CIB_file" ] || cat "$CIB_file"\n',
  );
}

export function runLine(line: string, options: SpawnOptions): Promise<Printed> {
  const child = spawn('bash', ['-c', line], { ...options, cwd: '/', stdio: ['ignore', 'pipe', 'pipe'] });
  const printed = { out: '', error: '' };
  child.stdout.setEncoding('utf8').on('data', (text) => (printed.out += text));
  child.stderr.setEncoding('utf8').on('data', (text) => (printed.error += text));
  return new Promise((resolve, reject) =>
    child.on('error', reject).on('close', (code) => resolve({ ...printed, code })),
  );
}
