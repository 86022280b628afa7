/** The messages of `pairbeat add fencing` and `pairbeat remove fencing`. */
import type { MessageTable } from './template.ts';

const correctIt = 'Correct the addresses or the names of the guests, and repeat the command.';

export const fencingCommandMessages = {
  'fencing-agent-missing': {
    what: '{agent} is not installed on {node}, or other users can write to it.',
    advice: 'Install the package {package} there. Debian 12 has the agent in fence-agents.',
  },
  'fencing-device-unusable': {
    what: '{address} cannot be used[ from {from}]: {detail}.',
    advice:
      'Check the address, the account and the password, and that the device accepts this protocol from that node.',
  },
  'fencing-certificate': {
    what: 'The certificate of {address} cannot be verified[ on {from}] ({detail}).',
    advice:
      'Add its authority to the trusted ones of both hosts, and use the name in the certificate. Or add --insecure, with which others on that network could obtain the password.',
  },
  'fencing-proxmox-agent-old': {
    what: 'fence_pve[ on {from}] is too old: it lacks the parameter pve_node_auto.',
    advice: 'Install fence-agents 4.11 or later on both hosts.',
  },
  'fencing-machine-unknown': {
    what: 'No single machine matches {node}. The account sees {found}.',
    advice:
      'Check the address and the rights of the account. For a hypervisor, name the guest with --guest {node}=GUEST.',
  },
  'fencing-swapped': {
    what: 'The machine given for {node}, {machine}, is that of {peer}.',
    meaning: '{peer} would power itself off instead of {node}.',
    advice: correctIt,
  },
  'fencing-other-machine': {
    what: 'The machine given for {node}, {machine}, has neither the UUID nor a MAC address of {node}.',
    meaning: 'A fencing would power off another machine.',
    advice: correctIt,
  },
  'fencing-reported-off': {
    what: '{node} is running, but the fence agent reports {machine} as off.',
    meaning: 'It would confirm a fencing that has not happened.',
    advice: correctIt,
  },
  'fencing-read-only': {
    what: 'The account {user} may query {machine}, but not switch its power.',
    advice: 'Give it the role Operator on a BMC, VM.PowerMgmt on Proxmox, or write access to libvirt.',
  },
  'fencing-needs-reset': {
    what: 'Nothing shows that {machine} belongs to {node}, because they report no common UUID or MAC address.',
    meaning: 'A device for the wrong machine would let resources run on both nodes.',
    advice: 'Check the address, and repeat the command with --reset. That resets each node while it is passive.',
  },
  'fencing-turn-off-first': {
    what: 'Only a reset can show that {machine} belongs to {node}, and the present fence devices would react to it.',
    advice: 'Run "crm -F configure property stonith-enabled=false", and repeat the command. It turns fencing on again.',
  },
  'fencing-not-at-boot': {
    what: 'heartbeat does not start at boot on {node}, so that node would not rejoin after its reset.',
    advice: 'Run "systemctl enable heartbeat" there.',
  },
  'fencing-not-passive': {
    what: '{resource} cannot leave {node}, so a reset would interrupt it.',
    advice: 'Remove the constraint that holds it. Or repeat the command with --no-reset.',
  },
  'fencing-unmanaged': {
    what: '{resource} is in maintenance, so it would not be moved before a reset.',
    advice: 'End the maintenance, or repeat the command with --no-reset.',
  },
  'fencing-stayed-off': {
    what: '{node} was powered off through {machine}, but the first request to power it on had no effect.',
    meaning: 'After a fencing, {node} would stay off.',
    advice: 'Check the log of the device. To use it anyway, repeat the command with --no-reset.',
  },
  'fencing-no-reset': {
    what: '{peer} could not reset {node} through {machine}[: {detail}].',
    advice: 'Check that the account may switch the power, and whether another machine was reset.',
  },
  'fencing-reset-peer': {
    what: '{peer} has booted again instead of {node}, after the reset of {machine}.',
    meaning: 'Unless {peer} lost its power just then, the machines are swapped.',
    advice: correctIt,
  },
  'fencing-not-back': {
    what: 'The nodes are not both online 15 minutes after the reset of {node}.',
    advice: 'Check on the console of {machine} that it has power and boots. Then run "pairbeat resume" here.',
  },
  'fencing-id-taken': {
    what: 'The ID {id} belongs to something other than a single fence device.',
    advice: 'Rename or delete it with "crm configure".',
  },
  'fencing-topology-in-use': {
    what: 'A fencing topology decides which devices the pair uses.',
    advice: 'Change the devices and the topology together, with "crm configure edit".',
  },
  'fencing-still-needed': {
    what: 'Only the fence devices protect the data of {resource}.',
    meaning:
      'Without them, both nodes could write to it after a network failure[. After the loss of a host, the volume {volume} would hold all writes].',
    advice:
      'Add a witness with watchdogs first ("pairbeat add witness"). To accept the risk, run "crm -F configure property stonith-enabled=false" first.',
  },
} satisfies MessageTable;
