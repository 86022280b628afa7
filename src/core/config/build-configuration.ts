/**
 * Builds the `Configuration` from the parsed files. This is the last step of `parse-configuration.ts`, and runs only if
 * no finding is an error. It fills in the defaults, and computes the digest that the two nodes compare.
 */

import { linkId, nodeName } from '../base/types.ts';
import { alertPasswordPath, isLocalServer } from './check/alert-login.ts';
import { fencingOf } from './check/fencing.ts';
import { resourceManagerOf } from './check/resource-manager.ts';
import { effectiveTiming } from './check/timing.ts';
import type { AlertingConfiguration, Authentication, Configuration, GroupConfiguration } from './configuration.ts';
import { digestLinesOf } from './digest.ts';
import { effectiveParameters } from './effective-parameters.ts';
import type { HostFacts } from './host-facts.ts';
import { booleanValue, directiveValue, numberValue } from './parse/directive-value.ts';
import { defaultPort } from './parse/list-directive.ts';
import type { ParsedDirectives } from './parse/parsed-directives.ts';
import type { Tuning } from './tuning.ts';
import { settingDirectives, type TableSettings } from './tuning.ts';

/** `tuning` is the parsed pairbeat.conf, `groups` come from haresources, and `authentication` from authkeys. */
export function buildConfiguration(
  haCf: ParsedDirectives,
  tuning: ParsedDirectives,
  groups: readonly GroupConfiguration[],
  authentication: Authentication,
  host: HostFacts,
): Configuration {
  const text = (name: string): string | undefined => haCf.scalars.get(name)?.value.toString();

  const facility = effectiveFacility(haCf);
  const logfile = text('logfile');
  const debugfile = text('debugfile');
  const settings: Omit<Configuration, 'digest' | 'digestLines'> = {
    directory: host.directory,
    nodes: haCf.nodes.map((node) => nodeName(node.name)),
    localNode: nodeName(host.nodeName),
    timing: effectiveTiming(haCf),
    links: haCf.links.map(({ link }) => ({ ...link, id: linkId(link.id) })),
    // `servicePort` is the port of ha-cluster/udp in /etc/services.
    udpport: Number(text('udpport') ?? host.servicePort ?? defaultPort),
    hopfudge: numberValue(haCf, 'hopfudge'),
    maxRexmitDelayMs: numberValue(haCf, 'max_rexmit_delay'),
    messageFormat: text('msgfmt') === 'netstring' ? 'netstring' : 'classic',
    generationFromClock: text('hbgenmethod') === 'time',
    ...effectiveCompression(haCf),
    autoFailback: effectiveFailback(haCf),
    realtime: { enabled: booleanValue(haCf, 'realtime'), priority: numberValue(haCf, 'rtprio') },
    authentication,
    resourceManager: resourceManagerOf(haCf),
    groups,
    pingNodes: haCf.pingNodes,
    // These are the `respawn` lines for ipfail, pingd and dopd, which the daemon implements itself.
    builtInPrograms: haCf.builtInPrograms.map(({ helper }) => helper),
    logging: {
      ...(logfile === undefined ? {} : { logfile }),
      ...(debugfile === undefined ? {} : { debugfile }),
      ...(facility === 'none' ? {} : { facility }),
      debug: numberValue(haCf, 'debug'),
      syslogFormat: booleanValue(haCf, 'syslogmsgfmt'),
      badPackets: booleanValue(haCf, 'log_badpack'),
      ...(tuning.scalars.get('log_format')?.value === 'json' ? { json: true } : {}),
    },
    respawnPrograms: haCf.respawnPrograms,
    clients: haCf.clients,
    ...(haCf.watchdog === undefined ? {} : { watchdog: haCf.watchdog }),
    ...(tuning.witness === undefined ? {} : { witness: tuning.witness.configuration }),
    ...fencingOf(haCf, host),
    tuning: effectiveTuning(tuning),
    alerting: effectiveAlerting(tuning, host),
    environment: Object.fromEntries(haCf.environment),
    // These are the values of ha.cf's directives as text, with their defaults, for `cl_status hbparameter`.
    parameters: effectiveParameters(haCf, host),
  };
  const lines = digestLinesOf(settings);
  // The digest covers the secrets too. Outputs must use `shownDigest`, and mask the lines.
  const digest = host.sha256(lines.join('\n'));
  return { ...settings, digestLines: lines.map((line) => withoutSecret(line, host)), digest };
}

export const namesLogFile = ({ scalars }: ParsedDirectives): boolean =>
  ['logfile', 'debugfile'].some((name) => scalars.has(name));

/**
 * Returns the syslog facility, or `none`. Heartbeat's logging daemon used the facility `daemon`, and was enabled by
 * `use_logd on` or when ha.cf named no log at all.
 */
export function effectiveFacility(haCf: ParsedDirectives): string {
  const named = haCf.scalars.get('logfacility')?.value.toString() ?? 'none';
  const useLogd = haCf.scalars.get('use_logd')?.value ?? (named === 'none' && !namesLogFile(haCf));
  return named === 'none' && useLogd === true ? 'daemon' : named;
}

function effectiveCompression({ scalars }: ParsedDirectives): Pick<Configuration, 'compression'> {
  const algorithm = scalars.get('compression')?.value;
  if (algorithm !== 'zlib' && algorithm !== 'bz2') return {};
  const thresholdBytes = numberValue({ scalars }, 'compression_threshold') * 1024;
  return {
    compression: { algorithm, thresholdBytes, wholeMessage: booleanValue({ scalars }, 'traditional_compression') },
  };
}

/**
 * Returns whether groups move back to their preferred node. `nice_failback on` is the old spelling of `auto_failback
 * off`. The default, `legacy`, acts like `on`, but uses the old protocol with a Heartbeat 3 peer.
 */
export function effectiveFailback(haCf: ParsedDirectives): Configuration['autoFailback'] {
  const written = haCf.scalars.get('auto_failback')?.value;
  if (written === 'on' || written === 'off') return written;
  return haCf.scalars.get('nice_failback')?.value === true && written === undefined ? 'off' : 'legacy';
}

export function effectiveTuning(parsed: ParsedDirectives): Tuning {
  // Each value has the type that `TableSettings` derives from the directive's shape, because the parser read it by that
  // shape.
  const settings = Object.fromEntries(
    settingDirectives.map(({ setting, name }) => [setting, directiveValue(parsed, name)]),
  ) as TableSettings;
  const replaced = parsed.scalars.get('replaced_uuids')?.value;
  return {
    ...settings,
    ...(directiveValue(parsed, 'status_exit_code') === 'zero' ? { statusExitCode: 'zero' } : {}),
    ...(replaced === undefined ? {} : { replacedUuids: String(replaced).toLowerCase() }),
    monitoring: {
      intervalMs: numberValue(parsed, 'monitor_interval'),
      intervalsMs: Object.fromEntries(parsed.monitorIntervals.map(({ name, intervalMs }) => [name, intervalMs])),
      failuresMax: numberValue(parsed, 'monitor_failures'),
      failureWindowMs: numberValue(parsed, 'monitor_failure_window'),
    },
  };
}

function effectiveAlerting(
  { scalars, alerts, alertAgentUsers }: ParsedDirectives,
  { nodeName, directory }: HostFacts,
): AlertingConfiguration {
  const user = scalars.get('alert_smtp_user')?.value;
  const tls = directiveValue({ scalars }, 'alert_smtp_tls');
  const caFile = scalars.get('alert_ca_file')?.value;
  const smtp = String(directiveValue({ scalars }, 'alert_smtp'));
  const isChosen = user !== undefined || scalars.has('alert_smtp_tls') || isLocalServer(smtp);
  return {
    targets: alerts,
    ...(!isChosen && alerts.some(({ kind }) => kind === 'mail') && { isUnverifiedByDefault: true }),
    ...(alertAgentUsers.length === 0 ? {} : { agentUsers: alertAgentUsers }),
    smtp,
    smtpTls: tls === 'implicit' ? tls : tls === 'verify' || user !== undefined ? 'verify' : 'opportunistic',
    ...(user === undefined ? {} : { smtpLogin: { user: String(user), passwordFile: alertPasswordPath(directory) } }),
    ...(caFile === undefined ? {} : { caFile: String(caFile) }),
    sender: String(scalars.get('alert_sender')?.value ?? `pairbeat@${nodeName}`),
    timeoutMs: numberValue({ scalars }, 'alert_timeout'),
  };
}

/**
 * Replaces the value in an `env` line by a hash, because it may be a password. The peer only needs to know whether the
 * values are equal.
 */
function withoutSecret(line: string, host: HostFacts): string {
  const [, name, value] = /^(env [^=]+=)(.+)$/s.exec(line) ?? [];
  return name === undefined || value === undefined ? line : `${name}sha256:${host.sha256(line).slice(0, 16)}`;
}
