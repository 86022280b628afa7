/** The options that `pairbeat import pacemaker` and `pairbeat export pacemaker` share. pacemaker-move.ts acts on them. */
import type { ImportOptions, ImportSource } from './import-source.ts';

export interface MoveOptions extends ImportOptions {
  readonly cib?: string;
  readonly dryRun?: boolean;
  readonly switch?: boolean;
  readonly back?: boolean;
  readonly acceptActions?: boolean;
  readonly peer?: string;
}

export const moveOptions: ImportSource['options'] = [
  ['--cib <file>', 'pacemaker: read the CIB from this file (default: the running cluster)'],
  ['--dry-run', 'report and check, but change nothing'],
  ['--switch', 'pacemaker: hand the running resources over on both nodes, or resume a switch'],
  ['--back', 'pacemaker: undo an unfinished switch'],
  ['--accept-actions', 'pacemaker: finish the switch even if resources then start, stop or move'],
  ['--peer <host>', "the peer's host name for ssh (default: its node name)"],
];
