/**
 * Computes the effective value of every single-valued directive of ha.cf as text. `cl_status hbparameter` and
 * `heartbeat -v` print these values, and hooks receive them as variables.
 */
import { effectiveTiming } from './check/timing.ts';
import { type Directive, directives, isScalar } from './directives.ts';
import type { HostFacts } from './host-facts.ts';
import { defaultPort } from './parse/list-directive.ts';
import type { ParsedDirectives } from './parse/parsed-directives.ts';

/**
 * Returns each value as written in the file, or else its default. Default times are given in milliseconds, as in
 * Heartbeat.
 */
export function effectiveParameters({ scalars, ...haCf }: ParsedDirectives, host: HostFacts): Record<string, string> {
  const timing = effectiveTiming({ scalars, ...haCf });
  const computed: Record<string, string> = {
    keepalive: `${timing.keepaliveMs}ms`,
    deadtime: `${timing.deadtimeMs}ms`,
    warntime: `${timing.warntimeMs}ms`,
    initdead: `${timing.initdeadMs}ms`,
    deadping: `${timing.deadpingMs}ms`,
    // `servicePort` is the port of `ha-cluster` in /etc/services, if it is listed.
    udpport: String(host.servicePort ?? defaultPort),
    // This directive has no fixed default, because it depends on whether ha.cf names a log. An empty value is left out.
    use_logd: '',
  };
  const parameters: Record<string, string> = {};
  for (const directive of directives) {
    if (directive.file !== 'ha.cf' || !isScalar(directive)) continue;
    const name = directive.name === 'pacemaker' ? 'crm' : directive.name;
    const value = scalars.get(name)?.written ?? computed[directive.name] ?? heartbeatDefault(directive) ?? '';
    if (value !== '') parameters[directive.name] = value;
  }
  return parameters;
}

/**
 * Returns a default in the spelling of Heartbeat 3.0.6, because scripts compare these texts. Heartbeat reports no
 * default for rtprio.
 */
function heartbeatDefault(directive: Directive): string | undefined {
  return directive.name === 'rtprio' ? undefined : (spelledAsHeartbeat[directive.name] ?? directive.default);
}

const spelledAsHeartbeat: Readonly<Record<string, string>> = {
  realtime: 'true',
  log_badpack: 'true',
  syslogmsgfmt: 'true',
  coredumps: 'true',
  crm: 'false',
  pacemaker: 'false',
  traditional_compression: 'no',
};
