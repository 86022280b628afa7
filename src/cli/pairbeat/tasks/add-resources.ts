/** `pairbeat add service` and `add address`: the command lines. */
import type { AddressFlags, ServiceFlags } from './run-resources.ts';
import type { TaskCommand } from './task-command.ts';

const withText = "the group, resource or database to run with (default: the address's group)";

export const addService: TaskCommand<ServiceFlags> = {
  name: 'add service',
  summary: 'let a systemd unit move with the address or a database',
  examples: ['add service shop', 'add service shop --before nginx', 'add service worker --with postgresql'],
  declare: (command) =>
    command
      .argument('<unit>', 'a systemd unit or a Compose file that both hosts have')
      .option('--with <name>', withText)
      .option('--before <name>', 'start before this member of the group (default: after all)')
      .option('--beside', "need only the group's address, and restart with no other service")
      .option('--address <ip>', 'run in a new group that has this unused address')
      .option('--url <url>', 'monitor the unit with this request, instead of one chosen from its ports')
      .option('--no-request', 'monitor only the state of the unit'),
  run: async (call) => (await import('./run-resources.ts')).runAddService(call),
};

export const addAddress: TaskCommand<AddressFlags> = {
  name: 'add address',
  summary: 'add a service address, and restart nothing',
  examples: ['add address 192.168.1.101', 'add address fd00:1::101 --with postgresql'],
  declare: (command) =>
    command.argument('<ip>', 'an unused address, as IP or IP/PREFIX').option('--with <name>', withText),
  run: async (call) => (await import('./run-resources.ts')).runAddAddress(call),
};
