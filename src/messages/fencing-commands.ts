/** The messages of `pairbeat add fencing` and `pairbeat remove fencing`. */
import type { MessageTable } from './template.ts';

const correctIt = 'Correct the addresses or the names of the guests, and repeat the command.';

export const fencingCommandMessages = {
  'fencing-agent-missing': {
    what: '{agent} is not installed on {node}, or other users can write to it.',
    advice:
      'If the name is right, install the package {package} there, or fence-agents on Debian 12. "crm ra list stonith" lists the installed agents.',
  },
  'fencing-agent-unsuitable': {
    what: '{agent} on {node} does not declare that it can switch the power off and on, and report its state.',
    advice: 'docs/reference/fencing.md describes how to configure storage fencing and other devices by hand.',
  },
  'fencing-parameter': {
    what: 'The parameter {name} for {node} cannot be used: {reason}.',
    advice: '"crm ra info stonith:{agent}" lists the parameters.',
  },
  'fencing-outlet-twice': {
    what: 'The parameters name {machine} twice.',
    advice: 'Give each node its own outlet, guest or address, as in {node}:plug=1 {peer}:plug=2.',
  },
  'fencing-outlets-swapped': {
    what: '{peer} has lost its power instead of {node}, when it switched off {machine}.',
    meaning: 'Unless {peer} had a power cut just then, the outlets are swapped.',
    advice: 'Check the cords, or run "{command}".',
  },
  'fencing-stayed-up': {
    what: '{node} kept running while the device reported {machine} as off.',
    meaning: 'The outlet feeds another machine, or {node} has a second power supply or a battery.',
    advice:
      'Check whether another machine was reset. Name both outlets of two power supplies, as in {node}:plug=1,2. If a short interruption is not enough, add power_wait=5.',
  },
  'fencing-not-booted': {
    what: '{node} has not rejoined within 15 minutes after {machine} was switched off and on.',
    advice:
      'Check that the outlet is on, and set the firmware to boot when the power returns. A host that misses a short interruption needs power_wait=5. Start {node}, and repeat the command.',
  },
  'fencing-device-unusable': {
    what: '{address} cannot be used[ from {from}]: {detail}.',
    advice:
      'Check the address, the account and the password, and that the device accepts this protocol from that node.',
  },
  'fencing-unidentified': {
    what: 'Nothing shows that the fence device {device} controls the new machine, so it is not used.',
    advice: 'Repeat "pairbeat add fencing" with the address or the outlet of the new machine.',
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
    what: 'Nothing shows that {machine} belongs to {node}, because no common UUID or MAC address is known.',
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
