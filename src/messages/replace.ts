/** The messages of `pairbeat replace`. */
import type { MessageTable } from './template.ts';

export const replaceMessages = {
  'replace-peer-online': {
    what: 'The old {node} is still online.',
    advice: 'Shut it down with "poweroff", which hands over its resources, and repeat the command.',
  },
  'replace-no-proof': {
    what: 'Nothing proves that the old {node} is off.',
    meaning: 'It is silent, but may still run resources.',
    advice:
      'Make sure that it is off, run "pairbeat confirm-off {node}", and repeat the command. If a fence device reports ON only because it controls the new machine, confirm with --force, because a plain repetition would power that machine off.',
  },
  'replace-old-address-answers': {
    what: "A machine still answers at the old host's address {ip}.",
    meaning: 'The old host has stopped its resources, but seems to be running.',
    advice:
      'Power it off, and repeat the command. If another machine has got that address, add --ignore-old-addresses.',
  },
  'replace-wrong-device': {
    what: 'The fence device {device} reports {node} as off, although the new host is running.',
    meaning: 'It still controls the old machine, so it cannot fence the new one.',
    advice:
      'Correct it with "crm resource param {device} set NAME VALUE". Or delete it with "crm configure delete {device}", and run "pairbeat add fencing" after this command.',
  },
  'replace-host-reset': {
    what: '{host} no longer has the files that this command has copied.',
    advice: 'Run "pairbeat resume --abandon", and then repeat the command.',
  },
  'replace-login-failed': {
    what: 'The login to {host} with ssh and sudo failed: {reason}.',
    advice:
      'Check that the host is on, and that "ssh {host}" reaches it. Repeat "pairbeat replace {host}" on a terminal, where it can ask for passwords. It needs root there, or a user with sudo (USER@HOST). To use your ssh agent under sudo, run "sudo --preserve-env=SSH_AUTH_SOCK".',
  },
  'replace-host-key': {
    what: 'ssh does not trust the host key of {host}: {reason}.',
    meaning: 'A newly installed host has another key than the old one.',
    advice: 'Run "ssh-keygen -R {name}" and then "ssh {host}", and check the fingerprint that it shows.',
  },
  'replace-other-name': {
    what: '{host} has the name {name}, but the new host needs the name of the old one, {node}.',
    advice:
      'If it is the right host, run "hostnamectl set-hostname {node}" there, and repeat the command. You can rename the node afterwards (docs/operate/replace-node.md).',
  },
  'replace-other-pair': {
    what: '{host} has another key, so it may belong to another pair.',
    advice:
      'If it is the right host, run "systemctl stop heartbeat" there, move /etc/ha.d away, and repeat the command.',
  },
  'replace-missing': {
    what: '{host} lacks what the pair needs: {missing}.',
    advice: 'Install that there as on this host, and repeat the command.',
  },
  'replace-no-network': {
    what: 'The new {node} has no address that can take the place of {address}[ on the network of {device}].',
    advice: 'Give it a permanent address in that network, and repeat the command.',
  },
  'replace-unapplied': {
    what: 'The files in {folder} have changes that the daemon has not applied.',
    advice: '"pairbeat reload --dry-run" lists them. Apply or revert them, and repeat the command.',
  },
  'replace-files-changed': {
    what: 'The files in {folder} have changed since the command checked them.',
    advice: 'Repeat the command.',
  },
  'replace-settings-too-large': {
    what: '{folder} is larger than {megabytesMax} MB after compression.',
    advice: 'Move the large files out of it, and repeat the command.',
  },
  'replace-not-primary': {
    what: 'The database {resource} is not promoted on {node}.',
    meaning: 'The new host would have no primary to copy, and the old host may have had newer data.',
    advice: '"pairbeat status" shows the reason, and the command that promotes this copy.',
  },
  'replace-not-joined': {
    what: 'Pairbeat runs on the new {node}, but the nodes have not met.',
    advice: '"pairbeat status" on either host names the likely cause. Remove it, and repeat the command.',
  },
  'replace-not-ready': {
    what: 'The new {node} could not serve: {faults}.',
    meaning: 'It stays in standby.',
    advice: 'Correct that on {node}, and repeat the command.',
  },
} satisfies MessageTable;
