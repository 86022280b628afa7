/** Message texts about the replication that agents report. `replicationFields` gives `state`, `reporter` and `detail`. */
import type { MessageTable } from './template.ts';

const cause = 'replication is {state}[. {reporter} reports][: {detail}].';

export const replicationMessages: MessageTable = {
  'survival-replication': {
    what: `If {lost} fails, {survivor} cannot safely take over {resources}: ${cause}`,
    advice: 'If this lasts, correct the reported cause, or see the log of the service on both nodes.',
  },
  'replication-no-primary': {
    what: `{resource} is promoted on no node: ${cause}`,
    advice: 'If the node with the latest data is down, bring it back. Otherwise see "crm explain {resource}".',
  },
  'agent-finding': {
    what: '{resource} on {nodes}: {text}.',
    meaning: 'The finding ends without a cleanup when its cause is corrected.',
  },
  'move-empties-tables': { what: 'A move of {resource} would empty an unlogged table.', advice: '{remedy}.' },
  'replication-move-unsafe': {
    what: `A move of {resource} can lose writes, or leave it without a primary: ${cause}`,
    advice: 'Wait until "pairbeat status" shows a current replica, or repair the replication.',
  },
};
