/** Error texts of `pairbeat demo`. Each key is a problem code; `catalogue.ts` fills in the placeholders. */
import type { MessageTable } from './template.ts';

export const demoMessages: MessageTable = {
  'demo-failed': {
    what: 'The demo has ended early: {reason}.',
    meaning: 'Its nodes are gone, and nothing on this machine was changed.',
    advice: 'On a busy machine, try longer times: "pairbeat demo --timers 500/5000".',
  },
  'demo-not-running': {
    what: 'There is no demo with a running {node}.',
    meaning: 'No shell was opened.',
    advice: 'Start one in another terminal with "pairbeat demo --keep" or "pairbeat demo --web".',
  },
  'demo-button-failed': {
    what: 'The button {button} had no effect: {reason}.',
    meaning: '',
    advice: 'Look at the state of the nodes, and try again.',
  },
};
