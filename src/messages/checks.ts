/**
 * Message texts about the `check` and `notify` lines of pairbeat.conf. Each key is a problem code; `catalogue.ts` fills
 * in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const checkMessages: MessageTable = {
  'check-failed': {
    what: 'The check {check} fails on {node}: {cause}.',
    meaning:
      'Its groups run on the other node if that node can take them and its checks are better. Otherwise they stay where they are.',
    advice: 'Repair what the check tests, or its program.',
  },
  'check-passes': { what: 'The check {check} passes on {node}.' },
  'check-overdue': {
    what: 'The check {check} has no result on {node}: {cause}.',
    meaning: 'Until it has one, the check moves nothing, and its groups do not fail back to {node}.',
    advice:
      'An agent host that still runs from an older release cannot run checks. Stop and start Pairbeat on {node} to replace it.',
  },
  'check-gives': { what: 'This node hands {group} over to {peer}, because {reason}.' },
  'notify-unfinished': {
    what: 'The notify script {script} did not finish for the state {state} of {name}: {cause}.',
    meaning: 'Its work may be incomplete. The script is not run again, and nothing moves.',
    advice:
      'Complete its work by hand, then run "pairbeat cleanup" on that node. If it needs more time, raise timeout= on its line in pairbeat.conf.',
  },
  'check-target-unknown': {
    what: 'pairbeat.conf names {name} in a check, priority or notify line, but the CIB has no such primitive or group outside a clone.',
    meaning: 'The line has no effect on it.',
    advice: 'Correct the name, and run "pairbeat reload".',
  },
};
