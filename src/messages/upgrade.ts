/** The messages of `pairbeat upgrade`. */
import type { MessageTable } from './template.ts';

export const upgradeMessages = {
  'upgrade-releases-differ': {
    what: '{node} runs another release of Pairbeat than this node.',
    advice:
      'Install the same package on both nodes, and repeat the command. If both have it, run "heartbeat -R" on {node}, which keeps the services running.',
  },
  'upgrade-key-rotating': {
    what: 'The links stay unencrypted, because a rotation of the key is unfinished on {node}.',
    advice: 'Finish it with "pairbeat rotate-key", and repeat the command.',
  },
  'upgrade-refused': {
    what: 'The nodes cannot be restarted now.',
    meaning: '{reason}',
    advice: 'Then repeat the command.',
  },
  'upgrade-restart-by-hand': {
    what: 'The agent host on {node} runs an earlier release, and this command cannot restart it.',
    meaning: 'heartbeat.service does not run the daemon there, or the key in authkeys is too weak to send the order.',
    advice: 'Stop and start Pairbeat on {node}, which moves its services to the peer. Then repeat the command.',
  },
} satisfies MessageTable;
