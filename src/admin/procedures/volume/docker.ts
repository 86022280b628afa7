/** The rules for a volume whose folder belongs to Docker. */
import { relative } from 'node:path';
import { type Result, success } from '../../../core/base/result.ts';
import { isWithin } from '../../../core/kept-files/entries.ts';
import { dockerVolumeFolder, engineVolumeAt, isAnonymousVolume } from '../../../core/volume/engine-volume.ts';
import { docker } from '../../../readiness/containers/compose-file.ts';
import { dockerRootOf } from '../../../readiness/containers/mounts.ts';
import { isDockerStopped } from '../../../readiness/containers/workload.ts';
import { runProgram } from '../init/systemd.ts';

/** Returns Docker's data folder, if Docker runs and answers. */
export const findDockerRoot = (): Promise<string | undefined> =>
  isDockerStopped()
    .then((isStopped) => (isStopped ? undefined : dockerRootOf(docker)))
    .catch(() => undefined);

/** Returns why the peer's containers could not use a volume at this folder. The roots are Docker's data folders. */
export function dockerObstacle(
  directory: string,
  root?: string,
  peerRoot: string | undefined = root,
): string | undefined {
  if (isAnonymousVolume(directory))
    return "it is an anonymous volume, which the peer's container would not use; give the container a named volume";
  if (!root || !(isWithin(root, directory) || isWithin(directory, root))) return undefined;
  const [top, name = 'NAME'] = relative(root, directory).split('/');
  const folder = dockerVolumeFolder(root, top === 'volumes' ? name : 'NAME');
  if (directory !== folder) return `Docker needs ${root} on each host; the data of a named volume is in ${folder}`;
  return peerRoot === root ? undefined : `Docker on the peer keeps its volumes in ${peerRoot}, and would not use it`;
}

/**
 * Docker gives the folder of a new volume to root. If it created the volume during a failover, it would change the owner of
 * the replicated data. A Docker that is stopped now adopts the folder unchanged when it starts.
 */
export async function createDockerVolume(directory: string): Promise<Result<unknown>> {
  const name = engineVolumeAt(directory);
  const root = name && (await findDockerRoot());
  return root && dockerVolumeFolder(root, name) === directory
    ? runProgram(['docker', 'volume', 'create', '--', name])
    : success(undefined);
}
