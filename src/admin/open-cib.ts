/**
 * Selects the CIB that a command works on. All crm-mode commands use this, so they follow the same order: a named file,
 * the running cluster, or the CIB stored on this node.
 */

import type { CibSource } from '../client/cib-source.ts';
import { liveCib, storedCib } from '../client/cluster-cib.ts';
import { type Result, success } from '../core/base/result.ts';
import { type Directories, directoriesFrom } from '../protocol/directories.ts';
import { cibFile } from './cib-file.ts';
import { selectedCibFile } from './shadows.ts';

export interface OpenCibOptions {
  /** The environment variables, which may contain `CIB_shadow`, `CIB_file` and the locations of the directories. */
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** The file that a command-line option names. It takes precedence over `CIB_file`. */
  readonly file?: string | undefined;
  readonly directories?: Partial<Pick<Directories, 'runDir' | 'stateDir'>>;
}

/**
 * Opens the CIB. The source's `isLive` and `isStored` show which kind it is. A commit to the stored CIB takes effect
 * when the cluster next starts.
 */
export async function openCib({ environment, file, directories = {} }: OpenCibOptions): Promise<Result<CibSource>> {
  const path = file || selectedCibFile(environment);
  if (path) return success(cibFile(path));
  const { runDir, stateDir } = directoriesFrom(directories, environment);
  const live = await liveCib(runDir);
  if (!live.ok) return live;
  return success(live.value ?? storedCib(stateDir));
}
