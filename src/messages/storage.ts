/**
 * Message texts about the state directory (/var/lib/heartbeat): a full or failing disk, damaged files, and the node's
 * identity (its UUID and generation number). The last two are about external commands, such as `ip`, that fail. Each
 * key is a problem code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const storageMessages: MessageTable = {
  'disk-full': {
    what: 'The disk[ of {node}] is full: {file} cannot be written.',
    meaning: 'Takeovers and stops still work, but state that must survive a crash is not saved.',
    advice: 'Free space in the file system of {file}.',
  },
  'start-waits-for-disk': {
    what: 'The disk is full: {file} cannot be written, and this node must not send keepalives without it.',
    meaning:
      'heartbeat waits, and starts automatically as soon as there is space. Until then this node cannot take over.',
    advice: 'Free space in the file system of {file}.',
  },
  'disk-read-only': {
    what: 'The file system of {file}[ on {node}] is read-only.',
    meaning: 'Takeovers and stops still work, but state that must survive a crash is not saved.',
    advice: 'Check the kernel log: a file system becomes read-only after disk errors.',
  },
  'disk-failed': {
    what: 'The disk[ of {node}] failed[ at {file}][: {error}].',
    meaning: 'Takeovers and stops still work, but state that must survive a crash is not saved.',
    advice: 'Check the kernel log and the health of the disk.',
  },
  'change-not-stored': {
    what: '{node} has not confirmed that the change is on its disk ({reason}).',
    meaning: 'The change takes effect all the same, but a power cut or a restart of that node may undo it.',
    advice: 'Check the disk and the log of {node}, and then repeat the command.',
  },
  'requests-unconfirmed': {
    what: 'The requests were not changed, because the disk of {node} does not answer, or its peer changed them at the same time.',
    advice: 'Check the disk and the log of {node}, and then repeat the command.',
  },
  'disk-busy': {
    what: 'The disk does not respond: {pending} writes are queued before {file}.',
    meaning: 'Takeovers and stops still work, but state that must survive a crash is not saved.',
    advice: 'Check the kernel log and the load on the disk.',
  },
  'file-permission': {
    what: 'Permission to read or write {file} was denied: {error}.',
    advice: 'Start heartbeat as root; the file must belong to root.',
  },
  'file-wrong-type': {
    what: '{file} is not a regular file: {reason}.',
    meaning: 'heartbeat neither reads nor replaces it, and cannot run without a regular file at that path.',
    advice: 'Inspect it with "ls -ld {file}", move it away, and start heartbeat again.',
  },
  'file-damaged': {
    what: '{file} and its previous copy are both damaged.',
    meaning: 'The file is not used. A damaged file is never treated as an empty file.',
    advice: 'Restore it from a backup. If you are sure that its contents are not needed, remove both copies.',
  },
  'file-damaged-previous-used': {
    what: '{file} is damaged, so its previous copy is used.',
    advice: 'Check the kernel log and the health of the disk.',
  },
  'record-unreadable': {
    what: '{file} in the state directory has a format that this release cannot read.',
    meaning: 'The file holds state that must survive a restart, so heartbeat does not start without it.',
    advice:
      'If another release wrote it, run that release. Otherwise make sure that no resource runs on this node, remove the file and its .previous copy, and start heartbeat again.',
  },
  'file-too-large': { what: '{file} would have {bytes} bytes, and the limit is {limit}.' },
  'identity-file-damaged': {
    what: '{file} is damaged and is being restored from the other copy.',
  },
  'identity-uuid-differs': {
    what: '{file} has a different UUID than pairbeat-identity, whose checksum is valid. The UUID of pairbeat-identity is used, and {file} is rewritten.',
    meaning: 'This node keeps its identity.',
    advice:
      'To give the node a new identity, stop heartbeat, remove hb_uuid, pairbeat-identity and pairbeat-identity.previous, and start it again.',
  },
  'identity-uuid-damaged': {
    what: 'The UUID of this node cannot be read: hb_uuid and pairbeat-identity in {directory} are both damaged.',
    meaning: 'heartbeat does not start, because with a new UUID the peer would treat this node as another machine.',
    advice:
      'Restore one of the files from a backup. If this node may have a new identity, remove hb_uuid, pairbeat-identity and pairbeat-identity.previous, and start heartbeat again.',
  },
  'identity-damaged': {
    what: 'The generation of this node cannot be read: hb_generation and pairbeat-identity in {directory} are damaged.',
    meaning:
      'heartbeat does not start, because the peer would refuse all its packets if it guessed too low a generation.',
    advice:
      'Restore one of the files from a backup. Otherwise make sure that the clock is right, because the new generation is taken from it. Then remove hb_generation, pairbeat-identity and pairbeat-identity.previous, and also hb_uuid unless it has 16 bytes, and start heartbeat again.',
  },
  'identity-missing': {
    what: 'There is no UUID or generation in {directory} yet.',
    advice: 'heartbeat creates them at its first start.',
  },
  'generation-exhausted': {
    what: 'The generation number in {directory} has reached its limit.',
    advice: 'Stop heartbeat on both nodes, remove hb_generation on both, and start them again.',
  },
  'command-failed': { what: '{command} failed: {reason}.' },
  'command-output-unclear': { what: 'The output of {command} could not be parsed.' },
};
