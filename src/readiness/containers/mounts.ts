/** Finds the paths on the host that containers reach through their bind mounts and volumes. */
import { dockerVolumeFolder, engineVolumeAt } from '../../core/volume/engine-volume.ts';
import { type Access, ask, type Container, type Engine, type Project } from './engine.ts';

export const dockerRootOf = async (engine: Engine): Promise<string> =>
  (await ask(engine, ['info', '--format', '{{.DockerRootDir}}'], 30_000)).trim();

/** A volume that binds a folder has its data there, and not in the engine's folder. */
export const mountedPaths = (
  containers: readonly Container[],
  { mounts = [] }: Partial<Project> = {},
  access: Access = 'writable',
): string[] =>
  containers
    .flatMap((container) => container[access] ?? [])
    .map((source) => mounts.find(({ volume }) => volume && volume === engineVolumeAt(source))?.path ?? source);

/** Adds the paths of the containers that do not exist yet. */
export async function plannedPaths(
  engine: Engine,
  containers: readonly Container[],
  project: Project,
  access: Access,
): Promise<string[]> {
  const mounts = project.mounts?.filter((mount) => mount.access === access) ?? [];
  const root = mounts.every(({ path }) => path) ? '' : await dockerRootOf(engine);
  const declared = mounts.map(({ path, volume = '' }) => path ?? dockerVolumeFolder(root, volume));
  return [...mountedPaths(containers, project, access), ...declared];
}
