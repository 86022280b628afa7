/**
 * Message texts of `pairbeat quorum`: the reasons why this node has, or lacks, quorum (the right to run resources and
 * to fence its peer). Each key is a problem code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const quorumMessages: MessageTable = {
  'quorum-both': { what: 'Both nodes are online.' },
  'quorum-alone': { what: '{self} is alone and keeps quorum.' },
  'quorum-waits': {
    what: '{self} started alone and is waiting for {peer}. Until then it starts no resource and does not fence.',
    advice: 'Start {peer}. If it is off and will stay off, run "pairbeat confirm-off {peer} --yes".',
  },
  'quorum-minority': {
    what: '{self} is alone, and one vote of two is not a majority (two_node off).',
    advice: 'Start {peer}, or repair the links to it.',
  },
  'quorum-untold': {
    what: 'The running daemon does not report quorum, because it is from an older release than this command.',
    meaning: 'This is not a fault of the cluster.',
    advice: 'Restart the daemon with "heartbeat -R".',
  },
};
