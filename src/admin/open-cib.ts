/** Which configuration a tool of crm mode works on, found in the same way by all of them. */

import type { CibSource } from '../client/cib-source.ts';
import { liveCib, storedCib } from '../client/cluster-cib.ts';
import { type Result, success } from '../core/base/result.ts';
import { type Directories, directoriesFrom } from '../protocol/directories.ts';
import { cibFile } from './cib-file.ts';

export interface OpenCibOptions {
  /** `CIB_file`, and where the directories are. */
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** What an option of the tool says; it wins over `CIB_file`. */
  readonly file?: string | undefined;
  readonly directories?: Partial<Pick<Directories, 'runDir' | 'stateDir'>>;
}

/**
 * The file that is named, else that of the running cluster, else what this node has stored. `isLive` and `name` of the source tell
 * which: where nothing runs, a commit is taken up when the cluster starts.
 */
export async function openCib({ environment, file, directories = {} }: OpenCibOptions): Promise<Result<CibSource>> {
  const path = file || environment['CIB_file'];
  if (path) return success(cibFile(path));
  const { runDir, stateDir } = directoriesFrom(directories, environment);
  const live = await liveCib(runDir);
  if (!live.ok) return live;
  return success(live.value ?? storedCib(stateDir));
}
