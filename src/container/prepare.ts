/** Writes the configuration of a container that starts, and removes what its last run has left. */

import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { failure, type Problem, type Result, success } from '../core/base/result.ts';
import { addressIn, isAddressResource, type NetworkView } from '../core/network/view.ts';
import { loadConfiguration } from '../daemon/configuration/load-configuration.ts';
import { pidFilesOf, removePidFiles } from '../daemon/pid-files.ts';
import { makeDirectoryDurably, replaceDurably } from '../durable/files.ts';
import { generatedMark } from '../messages/in-container.ts';
import { defaultDirectories, directoriesFrom } from '../protocol/directories.ts';
import { type ContainerFacts, generateFiles, unusedVariables } from './generated-files.ts';
import { isOnLink } from './network-settings.ts';
import { type Environment, settingOf, unknownVariables, variables } from './variables.ts';

const fileBytesMax = 1 << 20;

export async function prepare(
  environment: Environment,
  network: NetworkView,
  warn: (problem: Problem) => void,
): Promise<Result<void>> {
  const { haDir, stateDir, logDir, runDir } = directoriesFrom({}, environment);
  const keyFile = settingOf(environment, 'PAIRBEAT_KEY_FILE') ?? variables.PAIRBEAT_KEY_FILE;
  if ([haDir, stateDir, logDir, keyFile].some((path) => relative(runDir, path).split('/')[0] !== '..'))
    return failure('container-variable-invalid', {
      name: 'PAIRBEAT_RUN_DIR',
      reason: `${runDir} is emptied at each start, so it must not contain the configuration, state, logs or key`,
      example: defaultDirectories.runDir,
    });
  const isMounted = (file: string): boolean => {
    const text = readText(join(haDir, file));
    return typeof text === 'string' ? !text.includes(generatedMark) : existsSync(join(haDir, file));
  };
  const facts: ContainerFacts = { environment, network, isMounted, readKey: readText };
  for (const problem of [...unknownVariables(environment), ...unusedVariables(facts)]) warn(problem);
  const files = generateFiles(facts);
  if (!files.ok) return files;
  try {
    for (const directory of [haDir, runDir]) makeDirectoryDurably(directory);
    // A file that a power cut had emptied would lack the mark, and would count as mounted from then on.
    for (const [name, text] of files.value)
      replaceDurably(join(haDir, name), `${text}${generatedMark}\n`, name === 'authkeys' ? 0o600 : 0o644);
    // Unlike a machine, a restarted container keeps /run, and its new processes get the IDs that are recorded there.
    for (const name of readdirSync(runDir)) rmSync(join(runDir, name), { recursive: true });
    removePidFiles(pidFilesOf(runDir));
  } catch (error) {
    const { path = haDir, code = String(error) } = error as NodeJS.ErrnoException;
    return failure('container-file-unwritable', { path, reason: code });
  }
  if (isMounted('ha.cf') && (await seemsIsolated(haDir, network)))
    warn({ code: 'container-network-doubtful', fields: {} });
  return success(undefined);
}

/** A mounted ha.cf need not name this host's own address, so there is no sure test for the host's network. */
async function seemsIsolated(haDir: string, network: NetworkView): Promise<boolean> {
  const { configuration } = await loadConfiguration({ haDir }, { awaitedDevices: 'any' });
  if (configuration === undefined) return false;
  const addresses = [
    ...configuration.links.flatMap((link) => ('peerAddress' in link ? [link.peerAddress] : [])),
    ...configuration.groups.flatMap(({ resources }) => resources.filter(isAddressResource).map(addressIn)),
  ];
  return addresses.length > 0 && !addresses.some((address) => isOnLink(address, network));
}

/** It follows symbolic links, with which some engines mount secrets. */
function readText(path: string): string | { readonly reason: string } {
  try {
    const status = statSync(path);
    if (status.isDirectory())
      return { reason: 'it is a directory, which Docker creates if the file is missing on the host' };
    if (!status.isFile() || status.size > fileBytesMax) return { reason: 'it is not a small regular file' };
    return readFileSync(path, 'utf8');
  } catch (error) {
    const { code = String(error) } = error as NodeJS.ErrnoException;
    return { reason: code === 'ENOENT' ? 'it does not exist' : code };
  }
}
