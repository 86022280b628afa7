/** The messages of `pairbeat add volume`. */
import type { MessageTable } from './template.ts';

export const volumeMessages = {
  'volume-needs-fencing': {
    what: 'A volume needs a protected pair, but this one has no fence device, and no witness with watchdogs.',
    meaning: 'After a network failure, both nodes could write to their copies.',
    advice:
      'Run "pairbeat add fencing" first, or "pairbeat add witness" with "--watchdog auto" (docs/configure/protection.md).',
  },
  'volume-needs-software': {
    what: 'A volume needs software that {node} lacks: {missing}.',
    advice: 'Install it there, and repeat the command. Kernels for clouds and containers often lack the module.',
  },
  'volume-agent-host-too-old': {
    what: 'The agent host on {node} has outlived an upgrade, and cannot run this volume.',
    advice: 'Run "systemctl restart heartbeat" there. Its services then move to the peer.',
  },
  'volume-cannot-encrypt': {
    what: '{node} cannot encrypt the replication ({reason}).',
    advice:
      'It needs the programs ip and tc, and the kernel modules xfrm_user, esp4 or esp6, authenc, echainiv, sch_ingress, cls_flower and act_gact. To replicate in plain text instead, use "add volume --no-encrypt", or set the parameter encrypted of an existing volume to no.',
  },
  'volume-esp-blocked': {
    what: '{node} receives no encrypted packet from {peer}, so the volume stays unencrypted.',
    advice:
      'Admit the IP protocol ESP (50) in every firewall between the hosts, end any maintenance mode, and repeat the command.',
  },
  'volume-link-failed': { what: "The volume's link could not be set up, so the copies may not connect ({reason})." },
  'volume-not-active': {
    what: '{user} runs on {node}, so that host has the current content of the folder.',
    advice: 'Run this command on {node}.',
  },
  'volume-too-many': { what: 'A pair can have at most {limit} volumes.', advice: 'Put several folders on one volume.' },
  'volume-folder-unsuitable': {
    what: '{directory} on {node} cannot be a volume: {reason}.',
    advice: 'Correct that, or name another folder. docs/reference/volume.md has the rules.',
  },
  'volume-no-device': {
    what: '{node} has no block device {device}.',
    advice: '"lsblk" lists the devices. If the names differ between the hosts, add --peer-device.',
  },
  'volume-device-in-use': {
    what: '{device} on {node} is in use: it is mounted, or belongs to swap, LVM, RAID or DRBD.',
    advice: 'Name an unused device. "lsblk {device}" shows its use.',
  },
  'volume-device-has-data': {
    what: '{device} on {node} is not blank: it has the signature {signature}.',
    meaning: 'It may hold data, so it is not overwritten.',
    advice: 'Name another device. If you are sure that nobody needs its data, run "wipefs -a {device}" there.',
  },
  'volume-device-has-copy': {
    what: '{device} on {node} has the signature of DRBD, so it is not overwritten.',
    meaning: 'It may hold the only current data of a volume that the configuration has lost.',
    advice:
      'Name another device, or restore a configuration that has that volume. docs/reference/volume.md explains how to read or reuse the disk.',
  },
  'volume-no-space': {
    what: '{node} has no suitable LVM group with {size} free: {found}.',
    advice: 'Give a smaller --size or another --volume-group, or add a disk and name it with --device.',
  },
  'volume-several-groups': {
    what: '{node} has several LVM groups with {size} free: {found}.',
    advice: 'Choose one with --volume-group.',
  },
  'volume-too-small': {
    what: '{device} on {node} has {size}, but the content of {directory} needs at least {needed}.',
    advice: 'Use a larger device.',
  },
  'volume-too-many-owners': {
    what: 'The files of the folder belong to more than {limit} users and groups.',
    advice: 'Add the volume for an empty folder, and move the files there afterwards.',
  },
  'volume-owner-differs': {
    what: 'Files of the folder belong to the {kind} {name} with the ID {id}, but on {peer} that ID is {other}.',
    meaning: 'After a failover, the service could not use its files.',
    advice:
      'On {peer}, free the ID if it is taken, and run "{command} {id} {name}", or create {name} with that ID. Then correct the owner of its files there.',
  },
  'volume-no-connection': {
    what: 'DRBD has no working connection between {own} and {peer} on TCP port {port}[ ({seen})].',
    advice:
      '[Both hosts still wait for an answer, so check the route, and open port {blocked} in every firewall between them. An encrypted link needs the IP protocol ESP (50) instead. If the network drops that, use --no-encrypt. ]"journalctl -k" on each host shows the messages of DRBD.',
  },
  'volume-ban-lifted': {
    what: 'The constraint that kept {user} off {node} during "pairbeat add volume" no longer exists.',
    meaning: '{user} may have written to {directory} since it was copied, so the copy is not used.',
    advice:
      'Check which host has the current content, and repeat the command there. If this run cannot be undone, run "pairbeat resume --abandon" first, and move the original back from {kept}.',
  },
  'volume-user-runs': { what: '{id} has not stopped.', advice: 'Check "pairbeat status".' },
  'volume-folder-in-use': {
    what: '{user} has stopped, but other processes still have files in {directory} open: {processes}.',
    meaning: 'Their later writes would not reach the volume.',
    advice: 'End them, or add their unit with "pairbeat add service" first. Then repeat the command.',
  },
  'volume-copy-failed': {
    what: '{directory} could not be copied to the volume ({reason}).',
    advice: 'Remove the cause, and repeat the command.',
  },
  'volume-copy-differs': {
    what: 'The copy of {directory} still differs from the original, for example in {file}.',
    advice: 'Stop whatever else writes there, such as a cron job, and check "journalctl -k" for disk errors.',
  },
} as const satisfies MessageTable;
