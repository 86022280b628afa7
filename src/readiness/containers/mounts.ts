/** Finds the paths on the host that containers can write through their bind mounts and volumes. */
import { dockerVolumeFolder, engineVolumeAt } from '../../core/volume/engine-volume.ts';
import { ask, type Container, type Engine, type Project } from './engine.ts';

export const dockerRootOf = async (engine: Engine): Promise<string> =>
  (await ask(engine, ['info', '--format', '{{.DockerRootDir}}'], 30_000)).trim();

/** A volume that binds a folder has its data there, and not in the engine's folder. */
export const mountedPaths = (containers: readonly Container[], { mounts = [] }: Partial<Project> = {}): string[] =>
  containers
    .flatMap(({ writable }) => writable)
    .map((source) => mounts.find(({ volume }) => volume && volume === engineVolumeAt(source))?.path ?? source);

/** Adds the paths of the containers that do not exist yet. */
export async function plannedPaths(
  engine: Engine,
  containers: readonly Container[],
  project: Project,
): Promise<string[]> {
  const { mounts = [] } = project;
  const root = mounts.every(({ path }) => path) ? '' : await dockerRootOf(engine);
  const declared = mounts.map(({ path, volume = '' }) => path ?? dockerVolumeFolder(root, volume));
  return [...mountedPaths(containers, project), ...declared];
}
