/**
 * What the switch must know about each of the two cluster managers. Both have commands of the same names, and both are
 * installed during a switch, so every command is called by its full path.
 */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { parseCib } from '../../../core/cib/xml.ts';
import { formerDropIn, restartDropIn } from '../../../io/agents/unit-drop-in.ts';
import { productFile } from '../../../io/system/product-files.ts';
import { defaultDirectories } from '../../../protocol/directories.ts';
import { allHold, holds, type Machine, outputOf } from './machine.ts';

export type ManagerName = 'Pacemaker' | 'Pairbeat';

export interface Manager {
  readonly name: ManagerName;
  /** The directory of `cibadmin` and the other commands. */
  readonly commands: string;
  /** The systemd services, in the order of their start. The last one runs the resources. */
  readonly services: readonly string[];
  /** The service that runs the sbd daemon for this manager. */
  readonly sbdService: string;
  readonly cibDirectory: string;
  readonly cibOwner: readonly [user: string, group: string];
  /** `HA_RSCTMP`, where agents keep the files by which they know that a resource runs. */
  readonly agentDirectory: string;
  /** The drop-ins that the manager gives to a systemd unit that it runs. */
  readonly unitDropIns: readonly [string, ...string[]];
}

export const managers: Readonly<Record<ManagerName, Manager>> = {
  Pacemaker: {
    name: 'Pacemaker',
    commands: '/usr/sbin',
    services: ['corosync', 'pacemaker'],
    sbdService: 'sbd',
    cibDirectory: '/var/lib/pacemaker/cib',
    cibOwner: ['hacluster', 'haclient'],
    agentDirectory: '/run/resource-agents',
    unitDropIns: ['50-pacemaker.conf'],
  },
  Pairbeat: {
    name: 'Pairbeat',
    commands: productFile('dist/commands'),
    services: ['heartbeat'],
    sbdService: 'pairbeat-sbd',
    cibDirectory: `${defaultDirectories.stateDir}/crm`,
    cibOwner: ['root', 'root'],
    agentDirectory: `${defaultDirectories.runDir}/agents`,
    unitDropIns: [restartDropIn, formerDropIn],
  },
};

export const otherThan = (name: ManagerName): Manager => managers[name === 'Pacemaker' ? 'Pairbeat' : 'Pacemaker'];

export const mainServiceOf = ({ services }: Manager): string => `${services.at(-1)}.service`;

export function command(
  machine: Machine,
  manager: Manager,
  [name, ...words]: readonly string[],
  input?: string,
): Promise<Result<string>> {
  return outputOf(machine, [`${manager.commands}/${name}`, ...words], input);
}

/** Returns the CIB of the running manager, with its status. */
export async function queryCib(machine: Machine, manager: Manager): Promise<Result<Cib>> {
  const text = await command(machine, manager, ['cibadmin', '--query']);
  if (!text.ok) return text;
  const parsed = parseCib(text.value);
  return parsed.ok ? success(parsed.value.cib) : parsed;
}

export async function checkInstalled(machine: Machine, manager: Manager): Promise<Result<unknown>> {
  const programs = manager.name === 'Pacemaker' ? ['corosync', 'crm_simulate'] : ['cibadmin'];
  const isInstalled = await allHold(
    machine,
    ['ls', ...programs.map((program) => `${manager.commands}/${program}`)],
    ['systemctl', 'cat', ...manager.services],
  );
  if (!isInstalled.ok || isInstalled.value) return isInstalled;
  return failure('switch-not-installed', { manager: manager.name, node: machine.name });
}

/** Fails while a commit awaits `crm confirm`. Its rollback would change the configuration during the switch. */
export async function checkConfirmed(machine: Machine, manager: Manager): Promise<Result<unknown>> {
  if (manager.name !== 'Pairbeat') return success(undefined);
  const status = await command(machine, manager, ['crm', 'status']);
  if (!status.ok || !/^The last commit is not confirmed/m.test(status.value)) return status;
  return failure('switch-unconfirmed', { crm: `${manager.commands}/crm` });
}

const activeStateOf = (machine: Machine, manager: Manager): Promise<Result<string>> =>
  outputOf(machine, ['systemctl', 'show', '--value', '--property=ActiveState', mainServiceOf(manager)]);

/** Returns whether systemd is starting or stopping the manager. */
export async function isChanging(machine: Machine, manager: Manager): Promise<Result<boolean>> {
  const state = await activeStateOf(machine, manager);
  return state.ok ? success(state.value.includes('activating')) : state;
}

/** Returns whether the manager runs on a node, or is just starting or stopping. */
export async function isRunning(machine: Machine, manager: Manager): Promise<Result<boolean>> {
  const state = await activeStateOf(machine, manager);
  if (!state.ok) return state;
  if (!/^(inactive|failed)$/m.test(state.value)) return success(true);
  // The daemon may have been started without systemd.
  return holds(machine, manager.name === 'Pacemaker' ? ['pidof', 'pacemaker-controld'] : ['heartbeat', '-s']);
}
