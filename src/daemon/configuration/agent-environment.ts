/**
 * Builds the environment that the agent host gives to resource agents, hooks and respawn programs. The daemon sends it
 * at startup and after each reload.
 *
 * The agent host is the separate process that runs these programs.
 */
import type { Configuration } from '../../core/config/configuration.ts';
import { productFile } from '../../io/system/product-files.ts';
import type { Directories } from '../../protocol/directories.ts';

const usualPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/**
 * Returns the variables that scripts written for Heartbeat or Pacemaker expect, including the log settings and the
 * `env` lines of ha.cf with the prefix `HA_`.
 */
export function agentEnvironment(
  { environment, logging }: Pick<Configuration, 'environment' | 'logging'>,
  { haDir, runDir, stateDir }: Directories,
): Record<string, string> {
  // This directory of the installation holds Pairbeat's versions of the commands that agents call.
  const commands = productFile('dist/commands');
  const variables: Record<string, string> = {
    // Some agents call attrd_updater, crm_attribute and similar commands through PATH, and others through HA_SBIN_DIR.
    PATH: `${commands}:${usualPath}`,
    HA_SBIN_DIR: commands,
    PAIRBEAT_HA_DIR: haDir,
    PAIRBEAT_RUN_DIR: runDir,
    PAIRBEAT_STATE_DIR: stateDir,
    // This is the Node.js executable with which those commands run. It is not the name of a cluster node.
    PAIRBEAT_NODE: process.execPath,
    HA_debug: String(logging.debug),
    HA_LOGFACILITY: logging.facility ?? 'none',
  };
  if (logging.logfile !== undefined) variables['HA_LOGFILE'] = logging.logfile;
  if (logging.debugfile !== undefined) variables['HA_DEBUGLOG'] = logging.debugfile;
  for (const [name, value] of Object.entries(environment)) variables[`HA_${name}`] = value;
  return variables;
}
