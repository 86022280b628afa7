/**
 * Texts of the warnings that the scheduler (crm mode) gives while it computes the actions of a transition.
 * `scheduler.ts` merges them into the scheduler's message table. Each key is a problem code; `catalogue.ts` fills in
 * the placeholders.
 */
import type { MessageTable } from './template.ts';

export const schedulerActionMessages: MessageTable = {
  'order-kind-not-valid': {
    what: 'The order constraint {constraint} has the invalid kind "{kind}".',
    meaning: 'It is treated as Mandatory: the second resource runs only after the first.',
    advice: 'Write kind=Mandatory, kind=Optional or kind=Serialize.',
  },
  'order-not-invertible': {
    what: 'The order constraint {constraint} is symmetrical, but one of its actions has no opposite.',
    meaning: 'It applies only in the direction that is written, and does not order the stops.',
    advice: 'Set symmetrical=false, and add a second order constraint for the other direction if you need one.',
  },
  'resource-multiply-active': {
    what: '{resource} runs on more than one node.',
    meaning: 'It is stopped on all nodes and started on one, unless its multiple-active option sets another response.',
    advice: 'Find out how it was started. Usually it was started by hand, or by systemd at boot.',
  },
  'node-unclean-not-fenced': {
    what: 'Node {node} may still be running resources, and it cannot be fenced.',
    meaning: 'Its resources that require fencing are not started elsewhere. Its other resources may run on both nodes.',
    advice:
      'Configure and enable fencing. If the node is certainly off, confirm that with "crm node clearstate {node}".',
  },
};
