/**
 * Lists the settings that must be equal on both nodes, as lines of text in a canonical form. Comments, the order of the
 * lines in ha.cf, devices and log files have no influence. Every keepalive carries a SHA-256 of these lines, and when
 * the digests differ, the nodes compare the lines to show the difference.
 *
 * The lines must not change between releases, or a pair would report a difference during an upgrade.
 */

import { compareText } from '../base/types.ts';
import type { Configuration } from './configuration.ts';
import { defaultValueOf } from './parse/directive-value.ts';
import { witnessLine } from './runtime/witness.ts';
import { printTime } from './syntax/values.ts';
import { settingDirectives, settingLine, type Tuning } from './tuning.ts';

export function digestLinesOf(configuration: Omit<Configuration, 'digest' | 'digestLines'>): string[] {
  const { timing } = configuration;
  return [
    `node ${[...configuration.nodes].sort(compareText).join(' ')}`,
    `keepalive ${printTime(timing.keepaliveMs)}`,
    `deadtime ${printTime(timing.deadtimeMs)}`,
    `warntime ${printTime(timing.warntimeMs)}`,
    `initdead ${printTime(timing.initdeadMs)}`,
    `deadping ${printTime(timing.deadpingMs)}`,
    // Between two Pairbeat nodes `legacy` works like `on`, so they do not count as different.
    `auto_failback ${configuration.autoFailback === 'off' ? 'off' : 'on'}`,
    `hopfudge ${configuration.hopfudge}`,
    `max_rexmit_delay ${configuration.maxRexmitDelayMs}`,
    `msgfmt ${configuration.messageFormat}`,
    ...Object.entries(configuration.environment)
      .sort(([left], [right]) => compareText(left, right))
      .map(([name, value]) => `env ${name}=${value}`),
    ...configuration.pingNodes
      .map(({ name, kind, targets }) => `${kind} ${name} ${targets.map((target) => target.address).join(' ')}`)
      .sort(compareText),
    ...(configuration.fencing?.lines ?? []),
    ...(configuration.witness === undefined ? [] : [witnessLine(configuration.witness)]),
    ...(configuration.resourceManager === 'crm' ? ['crm on'] : []),
    ...sharedSettingLines(configuration.tuning),
    ...configuration.groups.map(
      (group) => `group ${group.owner} ${group.resources.map((resource) => resource.written).join(' ')}`,
    ),
  ];
}

/**
 * Returns a line for each setting of pairbeat.conf that both nodes must agree on. A setting at its default is left out,
 * so that a node of an older release, which does not know the directive, still computes the same digest.
 */
function sharedSettingLines(tuning: Tuning): string[] {
  return settingDirectives
    .filter((directive) => !directive.nodeLocal && tuning[directive.setting] !== defaultValueOf(directive))
    .map((directive) => settingLine(directive, tuning[directive.setting]));
}
