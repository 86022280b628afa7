/**
 * The systemd side of the switch, on one node: which manager may start, which starts at boot, and which one the
 * drop-ins of the managed units name.
 */
import { type Result, success } from '../../../core/base/result.ts';
import { dropInPath, runtimeUnitDirectory } from '../../../io/agents/unit-drop-in.ts';
import { ask, holds, inOrder, type Machine, outputOf, removeFile, runAll, writeOwnFile } from './machine.ts';
import { type Manager, mainServiceOf } from './managers.ts';
import { qdevice } from './qdevice.ts';

/** Returns the services of a manager that start at boot. */
export async function enabledServices(machine: Machine, manager: Manager): Promise<Result<string[]>> {
  const enabled: string[] = [];
  for (const service of [...manager.services, manager.sbdService, ...(manager.name === 'Pacemaker' ? [qdevice] : [])]) {
    const state = await ask(machine, ['systemctl', 'is-enabled', service]);
    if (!state.ok) return state;
    if (/^enabled$/m.test(state.value.stdout)) enabled.push(service);
  }
  return success(enabled);
}

const lockOf = (manager: Manager): string => `/etc/systemd/system/${mainServiceOf(manager)}.d/pairbeat-switch.conf`;

/** Keeps a manager from starting, at boot or by hand. Two managers at once would run the resources twice. */
export async function lockOut(machine: Machine, manager: Manager): Promise<Result<void>> {
  const path = lockOf(manager);
  // Once Corosync is removed, pacemaker.service is that of the package pairbeat-crm, which must be able to start.
  const obstacle = manager.name === 'Pacemaker' ? `${manager.commands}/corosync` : path;
  const text = `# Another cluster manager runs the resources. A switch back removes this file.\n[Unit]\nAssertPathExists=!${obstacle}\n`;
  const enabled = await enabledServices(machine, manager);
  if (!enabled.ok) return enabled;
  return inOrder(
    () => writeOwnFile(machine, path, text),
    () =>
      outputOf(
        machine,
        enabled.value.length > 0 ? ['systemctl', 'disable', ...enabled.value] : ['systemctl', 'daemon-reload'],
      ),
  );
}

/** Lets a manager start again, and enables the given services. */
export function admit(machine: Machine, manager: Manager, enable: readonly string[]): Promise<Result<void>> {
  const reload = enable.length > 0 ? ['systemctl', 'enable', ...enable] : ['systemctl', 'daemon-reload'];
  return inOrder(
    () => removeFile(machine, lockOf(manager)),
    () => outputOf(machine, reload),
  );
}

/** Stops the services beside the one that runs the resources, which must have ended on both nodes. */
export async function stopHelpers(machine: Machine, manager: Manager): Promise<Result<void>> {
  // Pacemaker's sbd.service refuses to be stopped by itself, and ends with Corosync.
  for (const service of manager.name === 'Pacemaker' ? [qdevice, 'corosync'] : [manager.sbdService]) {
    const isActive = await holds(machine, ['systemctl', '--quiet', 'is-active', service]);
    if (!isActive.ok) return isActive;
    const stopped = isActive.value ? await outputOf(machine, ['systemctl', 'stop', service]) : isActive;
    if (!stopped.ok) return stopped;
    if (service !== qdevice) continue;
    // This program sometimes exits with 1 at a stop, and systemd would then call the host degraded.
    const cleared = await ask(machine, ['systemctl', 'reset-failed', service]);
    if (!cleared.ok) return cleared;
  }
  return success(undefined);
}

/**
 * Replaces the old manager's drop-in of each running unit by the new one's. At a shutdown, systemd then leaves the unit
 * to the new manager. Pacemaker writes its drop-in only when it starts a unit, whereas Pairbeat also does when it finds one.
 */
export async function handOverUnits(
  machine: Machine,
  units: readonly string[],
  from: Manager,
  to: Manager,
): Promise<Result<void>> {
  for (const unit of units) {
    const pathOf = (name: string): string => dropInPath(runtimeUnitDirectory, unit, name);
    const isActive = await holds(machine, ['systemctl', '--quiet', 'is-active', '--', unit]);
    if (!isActive.ok) return isActive;
    const restart = unit.endsWith('.service') ? '[Service]\nRestart=no\n' : '';
    const text = `[Unit]\nBefore=${mainServiceOf(to)}\n${restart}`;
    const write = (): Promise<Result<void>> => writeOwnFile(machine, pathOf(to.unitDropIns[0]), text);
    const done = await inOrder(
      () => outputOf(machine, ['rm', '-f', ...from.unitDropIns.map(pathOf)]),
      ...(to.name === 'Pacemaker' && isActive.value ? [write] : []),
    );
    if (!done.ok) return done;
  }
  return units.length === 0 ? success(undefined) : runAll(machine, ['systemctl', 'daemon-reload']);
}
