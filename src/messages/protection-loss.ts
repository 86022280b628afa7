/** The warnings about a change of the configuration that lowers the protection. `catalogue.ts` fills in the placeholders. */
import type { MessageTable } from './template.ts';

const when = {
  now: 'This change lowers',
  planned: 'This change would lower',
  restart: 'At the next restart of the daemon, this change lowers',
};

export const protectionLossMessages: MessageTable = {
  'change-lowers-protection': {
    what: '{when} the protection from {from} to {state}: {reason}[. After the loss of a host, the volume {volume} would hold all writes].',
    advice: 'Undo the change, or {advice}.',
    values: { when },
  },
  'last-protection-dropped': {
    what: 'This change would take the last protection from {id}, and after the loss of a host the volume {id} would hold all writes[. The files have lost a line {line}].',
    meaning: 'Nothing could confirm that a lost host is off.',
    advice:
      'Add another protection first: "pairbeat add fencing", or "pairbeat add witness". To accept the risk, {force}.',
    values: {
      force: {
        commit: 'use "crm -F", "commit force", or the option --force',
        reload: 'run "pairbeat reload --force"',
        command: 'repeat the command with --force',
      },
    },
  },
  'protection-lost-for-volume': {
    what: 'After the loss of a host, the volume {volume} holds all writes, because nothing can confirm that the host is off.',
    advice:
      'Turn fencing on with a device for each node ("pairbeat add fencing"), or add a witness with watchdogs ("pairbeat add witness" with "--watchdog auto").',
  },
  'change-removes-safeguard': {
    what: '{when} the protection: {safeguard}.',
    advice: 'If you did not intend that, undo the change. "pairbeat status" shows the protection that remains.',
    values: {
      when,
      safeguard: {
        witness: 'no witness picks the node that continues after a split',
        watchdog: 'no watchdog resets this node if it hangs',
        fencing: 'the nodes can no longer both fence each other',
        enforcement: 'a takeover depends on the fence device, because no watchdog ends the services of a lost node',
      },
    },
  },
};
