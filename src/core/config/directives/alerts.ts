/** pairbeat.conf: who is told when something happens. */
import type { Directive } from '../directives.ts';

const common = { file: 'pairbeat.conf', chapter: 'pairbeat.conf', status: 'active', nodeLocal: true } as const;

export const alertDirectives: readonly Directive[] = [
  {
    ...common,
    name: 'alert_mail',
    shape: { kind: 'line' },
    usage: 'address ...',
    summary:
      'Who gets a mail when a node is lost or back, a group has moved, a fence device was used, a resource fails or an alarm begins or ends. docs/configure/alerts.md.',
  },
  {
    ...common,
    name: 'alert_webhook',
    shape: { kind: 'line' },
    usage: 'url',
    summary: 'The same as JSON, by POST; `text` is what chat programs show.',
  },
  {
    ...common,
    name: 'alert_agent',
    shape: { kind: 'line' },
    usage: 'file [recipient] [name=value ...]',
    summary:
      'An alert agent as Pacemaker has them: it finds what happened in variables `CRM_alert_*`, the recipient in `CRM_alert_recipient`, and each name=value as a variable of its own.',
  },
  {
    ...common,
    name: 'alert_smtp',
    shape: { kind: 'word' },
    usage: 'host[:port]',
    default: 'localhost:25',
    summary: 'The mail server that takes the mails, without a password.',
  },
  {
    ...common,
    name: 'alert_sender',
    shape: { kind: 'word' },
    usage: 'address',
    default: 'pairbeat@ and the name of the node',
    summary: 'The sender of the mails.',
  },
  {
    ...common,
    name: 'alert_timeout',
    shape: { kind: 'time', minimumMs: 1000 },
    usage: 'time',
    default: '30',
    summary: 'An alert that takes longer is given up, and the log says so.',
  },
];
