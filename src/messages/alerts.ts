/** The messages about the delivery of alerts. They are part of the catalogue (`catalogue.ts`). */
import type { MessageTemplate } from './template.ts';

export const alertMessages: Readonly<Record<string, MessageTemplate>> = {
  'alert-delayed': {
    what: 'An alert could not be sent to {recipient}: {reason}.',
    meaning: 'It is tried again for up to an hour, and later alerts for this recipient wait behind it.',
    advice: 'Check the mail server or the webhook. After a change of pairbeat.conf, run "pairbeat reload".',
  },
  'alert-delivery-resumed': { what: 'Alerts reach {recipient} again.' },
  'alert-dropped': {
    what: 'The alert "{alert}" for {recipient} was dropped, because {reason}.',
    meaning: 'This recipient will not get that alert. Other recipients are not affected.',
    advice: 'Check the recipient in pairbeat.conf, and run "pairbeat status" for the current state.',
  },
  'alert-undelivered': {
    what: 'An alert of {node} was not delivered: {reason}.',
    meaning: 'This recipient may not learn of a failure. The alarm ends when an alert reaches it.',
    advice:
      'Repair the recipient; if an agent lacks rights, set alert_agent_user in pairbeat.conf. Then run "pairbeat cleanup" on {node}.',
  },
  'work-began': { what: '"pairbeat {task}" has begun on {node}.' },
  'work-done': { what: '"pairbeat {task}" has finished on {node}.' },
  'work-failed': {
    what: '"pairbeat {task}" on {node} has failed, or was interrupted.',
    advice: 'Run "pairbeat status", which shows whether the command must be continued.',
  },
  'alerts-not-saved': {
    what: 'The alerts that wait for delivery could not be saved ({reason}).',
    meaning: 'They are still sent, but are lost if the daemon ends first.',
    advice: 'Check the free space and the disk of the state directory.',
  },
  'alerts-unreadable': {
    what: 'The file {file} in the state directory cannot be read.',
    meaning: 'Alerts that the previous daemon had not delivered are lost. New alerts are sent.',
    advice: 'Check the disk of the state directory.',
  },
};
