import type { WordTable } from './words.ts';

/** Whether a node may decide what runs: `pairbeat quorum`. */
export const quorumWords: WordTable = {
  'quorum-both': { what: 'Both nodes are there.' },
  'quorum-alone': { what: '{self} is alone, and goes on.' },
  'quorum-waits': {
    what: '{self} has started alone and waits for {peer}: it starts nothing and fences nobody.',
    advice: 'Start {peer}. If it is off for good: "pairbeat confirm-off {peer} --yes".',
  },
  'quorum-minority': {
    what: '{self} is alone, and one vote of two is no majority (two_node off).',
    advice: 'Start {peer}, or write "two_node on" into pairbeat.conf.',
  },
  'quorum-untold': {
    what: 'The heartbeat that runs here does not tell of quorum: its version is older than this command.',
    meaning: 'Nothing is wrong with the cluster.',
    advice: 'Restart it with "heartbeat -R".',
  },
};
