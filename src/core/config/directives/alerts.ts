/**
 * The entries of the directive table (`../directives.ts`) for alerts in pairbeat.conf: who receives them, and how they
 * are sent.
 *
 * `nodeLocal` means that the value may differ between the nodes. The shape `line` has its own parser.
 */
import type { Directive } from '../directives.ts';

const common = { file: 'pairbeat.conf', chapter: 'pairbeat.conf', status: 'active', nodeLocal: true } as const;

export const alertDirectives: readonly Directive[] = [
  {
    ...common,
    name: 'alert_mail',
    shape: { kind: 'line' },
    usage: 'address ...',
    summary:
      'The addresses that get a mail when a node is lost or returns, a group moves, a fence device is used, a resource fails, or an alarm begins or ends. docs/configure/alerts.md.',
  },
  {
    ...common,
    name: 'alert_webhook',
    shape: { kind: 'line' },
    usage: 'url',
    summary: 'A URL that receives the same alerts as JSON, by POST. Chat programs show the field `text`.',
  },
  {
    ...common,
    name: 'alert_agent',
    shape: { kind: 'line' },
    usage: 'file [recipient] [name=value ...]',
    summary:
      "An alert agent with Pacemaker's interface. It receives the event in the variables `CRM_alert_*`, the recipient in `CRM_alert_recipient`, and each name=value as a variable of that name.",
  },
  {
    ...common,
    name: 'alert_agent_user',
    shape: { kind: 'line' },
    usage: 'user [file ...]',
    summary:
      'The user that runs these alert agents, or without a file all others. By default, the agents of the CIB run as `hacluster`, and those of `alert_agent` as root.',
  },
  {
    ...common,
    name: 'alert_smtp',
    shape: { kind: 'word' },
    usage: 'host[:port]',
    default: 'localhost:25',
    summary: 'The mail server for alerts.',
  },
  {
    ...common,
    name: 'alert_smtp_user',
    shape: { kind: 'word' },
    usage: 'name',
    summary:
      'The user with which Pairbeat logs in to the mail server. The password is the first line of the file `alert-password` in the configuration directory, which only root should be able to read. A login always uses verified TLS.',
  },
  {
    ...common,
    name: 'alert_smtp_tls',
    shape: { kind: 'choice', choices: ['opportunistic', 'verify', 'implicit'], ignoreCase: true },
    usage: 'opportunistic|verify|implicit',
    default: 'opportunistic',
    summary:
      'With `verify`, mail is sent only over TLS, to a server whose certificate is valid for the host in `alert_smtp`. `implicit` does the same without STARTTLS, for a server that expects TLS from the start on another port than 465. With `opportunistic`, TLS is used if a remote server offers it, and any certificate is accepted, so somebody on the path can read or swallow alerts. `pairbeat add alert` and `pairbeat upgrade` set `verify` for a remote server.',
  },
  {
    ...common,
    name: 'alert_ca_file',
    shape: { kind: 'word' },
    usage: 'file',
    summary:
      'The absolute path of a PEM file with certificate authorities that are trusted besides the public ones, for HTTPS webhooks and for `alert_smtp_tls verify`.',
  },
  {
    ...common,
    name: 'alert_sender',
    shape: { kind: 'word' },
    usage: 'address',
    default: 'pairbeat@ and the name of the node',
    summary: 'The sender address of alert mails.',
  },
  {
    ...common,
    name: 'alert_timeout',
    shape: { kind: 'time', minimumMs: 1000 },
    usage: 'time',
    default: '30',
    summary:
      'The timeout for one attempt to send an alert. A mail or webhook that times out is tried again, and an alert agent is killed.',
  },
];
