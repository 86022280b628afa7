/**
 * Finds a watchdog that would reset its node during a switch. sbd and Pairbeat disarm their watchdog when they stop,
 * but a driver with `nowayout` ignores that, and nothing feeds the device until the other manager runs.
 */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { ask, holds, type Machine } from './machine.ts';
import type { Manager } from './managers.ts';

export async function checkWatchdog(machine: Machine, from: Manager): Promise<Result<unknown>> {
  const holders = [
    ['systemctl', '--quiet', 'is-active', from.sbdService],
    ...(from.name === 'Pairbeat' ? [['grep', '-Eiq', '^\\s*watchdog\\s', '/etc/ha.d/ha.cf']] : []),
  ];
  for (const argv of holders) {
    const holdsOne = await holds(machine, argv);
    if (!holdsOne.ok) return holdsOne;
    if (holdsOne.value) return checkDevices(machine, from);
  }
  return success(undefined);
}

async function checkDevices(machine: Machine, from: Manager): Promise<Result<unknown>> {
  const folder = '/sys/class/watchdog';
  const listed = await ask(machine, ['ls', folder]);
  if (!listed.ok) return listed;
  for (const name of listed.value.stdout.split('\n').filter((line) => line !== '')) {
    const read = await ask(machine, ['cat', `${folder}/${name}/state`, `${folder}/${name}/nowayout`]);
    if (!read.ok) return read;
    if (read.value.stdout === 'active\n1\n')
      return failure('switch-watchdog-stays', { device: `/dev/${name}`, node: machine.name, manager: from.name });
  }
  return success(undefined);
}
