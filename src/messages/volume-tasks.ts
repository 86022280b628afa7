/** The messages of `pairbeat volume`, and those of `remove` and `replace` about a volume. */
import type { MessageTable } from './template.ts';

export const volumeTaskMessages = {
  'volume-unknown': {
    what: 'The command needs the ID or the folder of a volume[, and "{name}" is neither].',
    advice: 'The volumes are: {names}.',
  },
  'volume-remounted': { what: '{directory} now has the mount option {option}, which suits its content or setting.' },
  'volume-not-running': {
    what: 'The volume {id} is not running on {node}.',
    advice: 'End a standby or a stop, or follow the advice of "pairbeat status". Then repeat the command.',
  },
  'volume-copy-unusable': {
    what: 'The copy of {id} on {node} is {disk}, so it has no usable data.',
    advice:
      'Start the peer, which has the data. For a failed disk, then run "pairbeat volume replace-disk {id}" (docs/configure/volume.md).',
  },
  'volume-copy-promotable': {
    what: 'The copy of {id} on {node} has every write, so it need not be forced.',
    advice: '"pairbeat status" shows what else keeps the cluster from promoting it.',
  },
  'volume-peer-silent': {
    what: '{node} does not answer, but is not known to be off.',
    meaning: 'It may still be writing to its copy.',
    advice: 'Power it off, run "pairbeat confirm-off {node}", and repeat the command.',
  },
  'volume-peer-has-copy': {
    what: '{node} is online, and its copy of {id} may be the current one ({state}).',
    advice:
      'Let the cluster use that copy; "pairbeat status" shows what prevents it. To give it up, stop Pairbeat on {node} first.',
  },
  'volume-not-promoted': {
    what: 'The cluster has not promoted {id} on {node}.',
    advice: '"pairbeat status" shows the reason. Correct that, and repeat the command.',
  },
  'volume-no-source': {
    what: 'The volume {id} is not promoted with a working disk[ on {node}].',
    meaning: 'The command needs a copy that is known to have every write.',
    advice: 'Check on which host you ran the command, and see "pairbeat status" and docs/configure/volume.md.',
  },
  'volume-not-connected': {
    what: 'The copy of {id} on {node} has not connected to its peer.',
    advice:
      'Check the replication link. If "journalctl -k" shows "Unrelated data", run "pairbeat volume replace-disk {id}" for a full copy.',
  },
  'volume-not-current': {
    what: 'The copies of {id} are not both connected and current ({state}).',
    advice: 'Wait for the resynchronization, or follow the advice of "pairbeat status".',
  },
  'volume-disk-works': {
    what: 'The disk of {id} on {node} has not failed.',
    advice:
      'Run the command on the host with the failed disk. For a diverged copy, run "pairbeat volume discard {id}" instead.',
  },
  'volume-kept-disk-failed': {
    what: 'The disk of {id} on {node} has failed or was detached during the removal.',
    meaning: 'It may lack the last writes, so it is not mounted, and its services stay stopped.',
    advice:
      'Keep both disks. On {peer}, run "mount -t ext4 {device} {directory}", check the data, and start the services there. Then run "pairbeat resume --abandon".',
  },
  'volume-kept-disk-unverified': {
    what: '{id} stays unmounted on {node}, because only its peer can show that this disk has every write.',
    advice:
      'Start {peer}, and upgrade it if it has an older release. If it is lost for good, run "systemctl stop pairbeat-resume", "drbdmeta - v08 {device} internal wipe-md" and "pairbeat resume" on {node}. When that waits for the peer, press Ctrl-C, and run "pairbeat resume --abandon".',
  },
  'volume-dropped': {
    what: 'The new configuration lacks the volume {id}, so nothing was committed.',
    meaning: '{directory} would be unmounted, and its services would run without their data.',
    advice:
      'Use a configuration that has the volume, or run "pairbeat remove {id}", which keeps the data mounted. "crm -F" and the option --force commit anyway.',
  },
  'volume-disk-too-short': {
    what: '{device} on {node} has {size}, but the volume needs {needed}.',
    advice: 'Use a disk that is at least as large as the former one.',
  },
  'volume-not-logical': {
    what: '{device} on {node} is not a logical volume, so --size cannot enlarge it.',
    advice: 'Enlarge the disks of both hosts yourself, and repeat the command without --size.',
  },
  'volume-group-full': {
    what: 'The volume group {group} on {node} has {free} free, but {needed} are needed.',
    advice: 'Add a disk to that group, and repeat the command.',
  },
  'volume-cannot-shrink': {
    what: 'The disks of {id} have {size} already, and a volume cannot shrink.',
    advice: '--size takes the new total size.',
  },
} satisfies MessageTable;
