/** The messages that all tasks share, such as `pairbeat add service` and `pairbeat patch`. */
import type { MessageTable } from './template.ts';

export const procedureMessages = {
  'procedure-needs-root': { what: 'Only root can run this command.', advice: 'Repeat it with sudo.' },
  'procedure-needs-crm': {
    what: 'This command needs crm mode, and this pair is in haresources mode.',
    advice: 'Move to crm mode first, with "pairbeat import haresources".',
  },
  'procedure-weak-key': {
    what: 'The key in authkeys is too weak to encrypt the messages to the peer.',
    advice: 'Change to an aes256gcm key, as docs/configure/security.md describes.',
  },
  'procedure-node-unavailable': {
    what: '{node} is {state}.',
    meaning: 'The command needs both nodes.',
    advice: 'Check "pairbeat status", bring the node back, and repeat the command.',
  },
  'procedure-node-too-old': {
    what: '{node} runs a release of Pairbeat that does not have this command.',
    advice: 'Upgrade Pairbeat on {node}, and repeat the command.',
  },
  'procedure-busy': {
    what: 'Another command that changes both hosts is running on {node}.',
    advice: 'Wait until it has ended. After a reboot, "journalctl -fu pairbeat-resume" on {node} shows its progress.',
  },
  'procedure-unfinished': {
    what: 'An earlier "pairbeat {task}" on {node} has not finished.',
    advice:
      'Run "pairbeat resume" on {node}. With --undo it undoes that run, and with --abandon it leaves the hosts as they are.',
  },
  'procedure-outdated': {
    what: 'The recorded "pairbeat {task}" on {node} is not continued, because the configuration shows that it has ended.',
    meaning: 'The record may come from a backup.',
    advice:
      'If the services run where you expect them, run "pairbeat resume --abandon" on {node}. Otherwise run "pairbeat resume".',
  },
  'procedure-too-old': {
    what: 'An interrupted "pairbeat {task}" on {node} is not continued, because the time of its record differs from the clock by more than an hour.',
    meaning: 'Such a record may come from a backup.',
    advice: 'Run "pairbeat resume" on {node} to see and continue it.',
  },
  'procedure-irreversible': {
    what: 'An interrupted "pairbeat {task}" has made changes that cannot be undone.',
    advice: 'Complete it with "pairbeat resume", or leave the hosts as they are with "pairbeat resume --abandon".',
  },
  'procedure-record-unusable': {
    what: 'The record of an interrupted command is damaged, or comes from another host or release.',
    advice: 'Discard it with "pairbeat resume --abandon", check "pairbeat status", and repeat that command.',
  },
  'procedure-not-confirmed': {
    what: 'The command was not confirmed.',
    advice: 'Answer the question on a terminal, or add --yes.',
  },
  'procedure-interrupted': { what: 'The command was interrupted.', advice: 'Repeat it to continue.' },
  'procedure-undo-unrecorded': {
    what: 'The step "{step}" and those before it were not undone, and the disk has refused the record of that.',
    advice: '"pairbeat resume" cannot help. Repair the disk, check "pairbeat status", and repeat the command.',
  },
  'procedure-rebooting': {
    what: '{node} reboots now.',
    meaning: 'The command continues by itself after the boot.',
    advice: 'To follow it, log in again and run "journalctl -fu pairbeat-resume".',
  },
  'procedure-not-booted': {
    what: '{node} has not rejoined within {minutes} minutes after its reboot.',
    advice: 'Look at its console, and check that heartbeat.service runs there.',
  },
  'procedure-too-large': {
    what: 'The data of a step does not fit into one message to the peer.',
    advice: 'Repeat the command with fewer or smaller inputs.',
  },
  'procedure-step-failed': {
    what: 'A step failed[ on {node}].',
    meaning: '{reason}',
    advice: 'Remove the cause, and repeat the command.',
  },
} satisfies MessageTable;
