/**
 * Produces the output of `pairbeat unit`: the systemd unit that ships with Pairbeat, with the paths of this
 * installation filled in.
 */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Result } from '../../core/base/result.ts';
import { makeDirectoryDurably } from '../../durable/files.ts';
import { productFile } from '../../io/system/product-files.ts';
import { replaceFile } from '../replace-file.ts';

/** SELinux forbids Node.js to run if systemd executes it directly from a folder of libraries. */
export const launcher = '/usr/bin/env';

/**
 * The unit names the Node.js executable by its path. systemd's PATH lacks directories such as nvm's, and another
 * installed Node.js must not be picked up.
 */
export function unitFile(name: 'heartbeat' | 'pairbeat-serve' | 'pairbeat-web'): string {
  const node = process.execPath;
  return readFileSync(productFile(`systemd/${name}.service`), 'utf8')
    .replace(
      /^# The heartbeat daemon[\s\S]*?\n\n/,
      '# Written by "pairbeat unit" for this installation of Pairbeat.\n\n',
    )
    .replaceAll(/\/usr\/local\/bin\/(heartbeat|pairbeat)\b/g, (_whole, program) =>
      [launcher, node, productFile(`dist/bin/${program}.js`)].map(escaped).join(' '),
    )
    .replace(/^ExecStart=/m, `SyslogIdentifier=${name}\nExecStart=`)
    .replaceAll('/usr/local/lib/node_modules/pairbeat/', productFile(''));
}

/** The drop-in that keeps the host from sleeping. The packages contain it, and any other installation gets it with its unit. */
export const sleepDropIn = 'sleep.target.d/pairbeat.conf';
export const sleepDropInText = (): string => readFileSync(productFile('systemd/sleep.conf'), 'utf8');

export function writeSleepDropIn(unitDir: string): Result<void> {
  makeDirectoryDurably(dirname(join(unitDir, sleepDropIn)), 0o755);
  return replaceFile(join(unitDir, sleepDropIn), sleepDropInText(), 0o644);
}

/**
 * Quotes a path for a command line in a unit (systemd.service(5)), where a space ends a word, and `%` and `$` begin
 * substitutions.
 */
export const escaped = (path: string): string => {
  const text = path.replaceAll('%', '%%').replaceAll('$', '$$$$');
  return /[\s"'\\]/.test(text) ? `"${text.replaceAll('\\', '\\\\').replaceAll('"', '\\"')}"` : text;
};
