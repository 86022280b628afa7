/** `pairbeat add fencing` and `pairbeat remove fencing`: the command lines. */
import type { FencingFlags } from './run-fencing.ts';
import { collect, type TaskCommand } from './task-command.ts';

export const addFencing: TaskCommand<FencingFlags> = {
  name: 'add fencing',
  summary: 'let each node power its peer off, through a BMC, a hypervisor or a power strip',
  examples: [
    'add fencing ipmi node1=192.168.1.201 node2=192.168.1.202 --user admin',
    'add fencing redfish node1=bmc1 node2=bmc2 --user admin --insecure --reset',
    'add fencing libvirt kvm1 kvm2 --ssh-key /root/.ssh/fencing',
    'add fencing proxmox pve1 --user fence@pve --guest node1=101 --guest node2=102',
    'add fencing apc_snmp ip=pdu1 node1:plug=3 node2:plug=4 --secret-param community --reset',
  ],
  declare: (command) =>
    command
      .argument('<type>', 'ipmi, redfish, libvirt, proxmox, or the name of an installed fence agent')
      .argument(
        '<device...>',
        "each node's BMC as NODE=ADDRESS[:PORT], or the hypervisors as [NODE=]ADDRESS[:PORT], or the agent's parameters as [NODE:]NAME=VALUE",
      )
      .option('--user <name>', 'the account on the devices (libvirt: root, proxmox: root@pam)')
      .option(
        '--password-file <file>',
        'read the password from a file, or - for standard input; once, or once for each device',
        collect,
      )
      .option(
        '--secret-param <[node:]name[@file]>',
        "ask for an agent's secret parameter, or read it from a file; may be repeated",
        collect,
      )
      .option('--ssh-key <file>', 'libvirt: log in with this private key, which both nodes then store')
      .option('--guest <node=guest>', "the name or ID of a node's guest, if it is not found; may be repeated", collect)
      .option('--insecure', "redfish, proxmox, agents: do not verify the device's certificate")
      .option('--reset', 'prove the devices: reset each node while it is passive, this host too')
      .option('--no-reset', 'reset nothing, and do not ask (default with --yes)'),
  run: async (call) => (await import('./run-fencing.ts')).runAddFencing(call),
};

export const removeFencing: TaskCommand = {
  name: 'remove fencing',
  summary: 'remove the devices of add fencing and their credentials',
  examples: ['remove fencing', 'remove fencing fence_eps'],
  declare: (command) => command.argument('[type]', 'remove only the devices of this type or fence agent'),
  run: async (call) => (await import('./run-fencing.ts')).runRemoveFencing(call),
};
