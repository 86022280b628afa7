/**
 * Where shadow CIBs are kept. A shadow is a named copy of the CIB in a file, for experiments. `crm cib` and
 * `crm_shadow` share these files, and the variable `CIB_shadow` makes a command work on one instead of the cluster.
 */
import { directoriesFrom } from '../protocol/directories.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** `live` is reserved, because `crm cib use live` selects the cluster. A name cannot lead out of the directory. */
export const isShadowName = (text: string): boolean => /^[\w.-]+$/.test(text) && text !== 'live';

export const invalidShadowNameReason =
  'The name of a shadow may contain only letters, digits, "_", "-" and ".", and cannot be "live"';

export function shadowFile(
  environment: Environment,
  name: string,
  stateDir = directoriesFrom({}, environment).stateDir,
): string {
  return `${environment['CIB_shadow_dir'] || `${stateDir}/crm/shadow`}/${name.replaceAll('/', '%2F')}.xml`;
}

/** Returns the file that the environment puts in place of the cluster. As in Pacemaker, a shadow comes first. */
export function selectedCibFile(environment: Environment): string | undefined {
  const shadow = environment['CIB_shadow'];
  return shadow ? shadowFile(environment, shadow) : environment['CIB_file'] || undefined;
}
