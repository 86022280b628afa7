/**
 * Parses the parameter file of a `stonith TYPE FILE` line in ha.cf, and checks its owner and mode. Heartbeat 3.0.6
 * reads the first line that is neither empty nor a comment, with the parameters in the order that the type defines.
 * Pairbeat also accepts one `name=value` per line, which allows spaces in values.
 */

import { type FenceParameters, readParameters } from '../fencing/fence-device.ts';
import type { Reporter } from '../findings.ts';
import type { HostFacts } from '../host-facts.ts';
import type { Word } from '../syntax/lexer.ts';

/**
 * The file as the daemon has read it. `text` is present only for a regular file of at most `maxFenceFileBytes`;
 * otherwise `problem` gives the reason.
 */
export interface FenceFile {
  readonly text?: string;
  readonly problem?: string;
  readonly mode: number;
  readonly ownerId: number;
  readonly runningId: number;
}

export const maxFenceFileBytes = 65_536;

/**
 * Returns the parameters, or reports a finding and returns undefined. When checking for another machine, the file
 * cannot be read and the parameters are empty.
 */
export function readFenceFile(path: Word, host: HostFacts, reporter: Reporter): FenceParameters | undefined {
  if (host.fenceFile === undefined) return { form: 'positional', text: '' };
  const file = host.fenceFile(path.text);
  if (file.text === undefined) {
    reporter.report('fence-file-unreadable', path, { path: path.text, reason: file.problem ?? 'unknown' });
    return undefined;
  }
  if (!checkModes(path, file, reporter)) return undefined;
  const lines = file.text.split('\n').map((line) => line.replace(/\r$/, ''));
  const contentLines = lines.filter((line) => line !== '' && !line.startsWith('#') && line.trim() !== '');
  const [first] = contentLines;
  if (first === undefined) {
    reporter.report('fence-file-empty', path, { path: path.text });
    return undefined;
  }
  const named = readParameters(contentLines.map((line) => line.trimStart()));
  if (named.form === 'positional') return { form: 'positional', text: first.trim() };
  reporter.report('fence-file-named', path, { path: path.text });
  return named;
}

/**
 * Returns false if another user could change the file, and so disable fencing. A file that others can only read gets a
 * warning.
 */
function checkModes(path: Word, file: FenceFile, reporter: Reporter): boolean {
  const mode = (file.mode & 0o777).toString(8).padStart(4, '0');
  const fields = { path: path.text, mode };
  const hasOtherOwner = file.ownerId !== 0 && file.ownerId !== file.runningId;
  if (hasOtherOwner || (file.mode & 0o022) !== 0) {
    reporter.report('fence-file-unsafe', path, { ...fields, owner: hasOtherOwner });
    return false;
  }
  if ((file.mode & 0o044) !== 0) reporter.report('fence-file-mode', path, fields);
  return true;
}
