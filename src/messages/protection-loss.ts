/** The warnings about a change of the configuration that lowers the protection. `catalogue.ts` fills in the placeholders. */
import type { MessageTable } from './template.ts';

const when = {
  now: 'This change lowers',
  planned: 'This change would lower',
  restart: 'At the next restart of the daemon, this change lowers',
};

export const protectionLossMessages: MessageTable = {
  'change-lowers-protection': {
    what: '{when} the protection from {from} to {state}: {reason}.',
    advice: 'Undo the change, or {advice}.',
    values: { when },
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
