/**
 * Prints the effective configuration for `heartbeat -v`. The output is a valid ha.cf, followed by a section that is a
 * valid pairbeat.conf. Fence parameters and webhook URLs are left out, and other secrets are masked.
 */

import { maskEmbeddedSecrets, maskRecipient, maskValue } from '../../base/secret.ts';
import type { AlertTarget, Configuration, LinkConfiguration } from '../configuration.ts';
import type { Directive } from '../directives.ts';
import { directives, isScalar } from '../directives.ts';
import { trackingLines } from '../runtime/checks.ts';
import { witnessLine } from '../runtime/witness.ts';
import { printTime } from '../syntax/values.ts';
import { settingDirectives, settingLine } from '../tuning.ts';

const indent = 30;

export function effectiveValuesText(configuration: Configuration): string {
  const lines = [`# Effective values on ${configuration.localNode}, from ${configuration.directory}.`];
  for (const directive of directives) {
    const value = configuration.parameters[directive.name];
    // `pacemaker` is an alias of `crm`, and a file with both would be invalid.
    if (directive.file !== 'ha.cf' || !isScalar(directive) || value === undefined || directive.name === 'pacemaker')
      continue;
    lines.push(valueLine(directive, value));
  }
  lines.push(`node ${configuration.nodes.join(' ')}`, ...linkLines(configuration));
  for (const [name, value] of Object.entries(configuration.environment))
    lines.push(`env ${name}=${maskValue(name, value)}`);
  lines.push(...pingLines(configuration), ...programLines(configuration), ...fenceLines(configuration));
  lines.push('', '# pairbeat.conf', ...tuningLines(configuration));
  return `${lines.join('\n')}\n`;
}

/** Returns the ping lines. Built-in programs appear as comments, because they have no path to print. */
function pingLines({ pingNodes, builtInPrograms }: Configuration): string[] {
  return [
    ...pingNodes.map(({ kind, name, targets }) =>
      kind === 'ping_group'
        ? `ping_group ${[name, ...targets.map(({ address }) => address)].join(' ')}`
        : `${targets[0]?.family === 6 ? 'ping6' : 'ping'} ${name}`,
    ),
    ...builtInPrograms.map(({ kind }) => `# built in: ${kind}`),
  ];
}

/** Returns the fencing lines as comments, because their parameters may be passwords and are not shown. */
function fenceLines({ fencing }: Configuration): string[] {
  return (fencing?.lines ?? []).map((line) => `# ${line} (parameters not shown)`);
}

function programLines({ respawnPrograms, clients, watchdog }: Configuration): string[] {
  const list = (name: string, values: readonly string[]): string => (values.length === 0 ? '' : ` ${name}=${values}`);
  return [
    ...clients.map(({ client, users, groups }) => `apiauth ${client}${list('uid', users)}${list('gid', groups)}`),
    ...respawnPrograms.map(({ kind, user, file, args }) => maskEmbeddedSecrets([kind, user, file, ...args].join(' '))),
    ...(watchdog === undefined ? [] : [`watchdog ${watchdog}`]),
  ];
}

/**
 * Returns the link lines. A link uses the port of the `udpport` line above it, so that line is repeated wherever the
 * port changes.
 */
function linkLines({ links, udpport, parameters }: Configuration): string[] {
  const lines: string[] = [];
  let port = udpport;
  const { baud } = parameters;
  for (const link of links) {
    if ((link.kind === 'bcast' || link.kind === 'ucast' || link.kind === 'ucast6') && link.port !== port) {
      port = link.port;
      lines.push(`udpport ${port}`);
    }
    // `baud` may be given only once, so a link with another speed can only get a comment.
    if (link.kind === 'serial' && String(link.baud) !== baud) lines.push(`# at ${link.baud} baud, not ${baud}:`);
    lines.push(describeLink(link));
  }
  return port === udpport ? lines : [...lines, `udpport ${udpport}`];
}

function valueLine(directive: Directive, value: string): string {
  // A default that is described in words ("half of deadtime") is not a valid value, so it becomes a comment.
  const writable = directive.shape.kind === 'choice' || !/\s/.test(value);
  const text = writable ? `${directive.name} ${value}` : `# ${directive.name}: ${value}`;
  const quiet = directive.status === 'active' || directive.harmless?.includes(value) === true;
  const remark = quiet ? '' : `# ${directive.status === 'no-effect' ? 'no effect' : directive.status}`;
  return `${text.padEnd(remark === '' ? 0 : indent)}${remark === '' ? '' : ` ${remark}`}`.trimEnd();
}

/** Returns the line of ha.cf that defines this link. */
export function describeLink(link: LinkConfiguration): string {
  switch (link.kind) {
    case 'bcast':
    case 'serial':
      return `${link.kind} ${link.device}`;
    case 'ucast':
    case 'ucast6':
      return `${link.kind} ${link.device} ${link.peerAddress}`;
    case 'mcast':
      return `mcast ${link.device} ${link.group} ${link.port} ${link.ttl} ${link.loop ? 1 : 0}`;
    case 'mcast6':
      return `mcast6 ${link.device} ${link.group} ${link.port} ${link.hops} ${link.loop ? 1 : 0}`;
  }
}

function tuningLines({ tuning, alerting, witness, tracking, localNode }: Configuration): string[] {
  return [
    ...settingDirectives.map((directive) => settingLine(directive, tuning[directive.setting])),
    ...(witness === undefined ? [] : [witnessLine(witness)]),
    `status_exit_code ${tuning.statusExitCode ?? 'condition'}`,
    ...(tuning.replacedUuids === undefined ? [] : [`replaced_uuids ${tuning.replacedUuids}`]),
    `monitor_interval ${printTime(tuning.monitoring.intervalMs)}`,
    ...Object.entries(tuning.monitoring.intervalsMs).map(([of, ms]) => `monitor_interval_of ${of} ${printTime(ms)}`),
    `monitor_failures ${tuning.monitoring.failuresMax}`,
    `monitor_failure_window ${printTime(tuning.monitoring.failureWindowMs)}`,
    ...alertLines(alerting),
    ...trackingLines(tracking, localNode),
  ];
}

export function alertLines(alerting: Configuration['alerting']): string[] {
  return [
    `alert_smtp ${alerting.smtp}`,
    ...(alerting.smtpLogin === undefined ? [] : [`alert_smtp_user ${alerting.smtpLogin.user}`]),
    `alert_smtp_tls ${alerting.smtpTls}`,
    ...(alerting.caFile === undefined ? [] : [`alert_ca_file ${alerting.caFile}`]),
    `alert_sender ${alerting.sender}`,
    `alert_timeout ${printTime(alerting.timeoutMs)}`,
    ...alerting.targets.map(describeAlertTarget),
    ...(alerting.agentUsers ?? []).map(({ user, file = '' }) => `alert_agent_user ${user} ${file}`.trimEnd()),
  ];
}

/** Returns the line of pairbeat.conf for an alert recipient, without the parts that may be secret. */
export function describeAlertTarget(target: AlertTarget): string {
  switch (target.kind) {
    case 'mail':
      return `alert_mail ${target.to}`;
    case 'webhook':
      return `alert_webhook ${URL.canParse(target.url) ? new URL(target.url).host : '?'}`;
    case 'agent':
      return ['alert_agent', target.file, maskRecipient(target.recipient ?? '')].join(' ').trimEnd();
  }
}
