/**
 * Compares the active configuration with a newly loaded one, for a reload of the daemon. Both are converted to lines in
 * a canonical form, and the result lists the removed and added lines, each marked with whether a reload can apply it.
 * The order of the lines is ignored.
 *
 * The file also builds the configuration that is in effect after the reload, and checks that a link remains.
 */

import { maskEmbeddedSecrets } from '../base/secret.ts';
import type { BuiltInProgramConfiguration, ClientRule, Configuration, LinkConfiguration } from './configuration.ts';
import { directives } from './directives.ts';
import { alertLines } from './messages/effective-values.ts';
import { trackingArguments, trackingLines } from './runtime/checks.ts';
import { restartOnlySettings, settingDirectives } from './tuning.ts';

/** `now`: a reload applies the change. `restart`: it needs `heartbeat -R`, which keeps the resources running. */
export type ChangeEffect = 'now' | 'restart';

export interface ConfigurationChange {
  readonly sign: '+' | '-';
  readonly line: string;
  readonly effect: ChangeEffect;
}

export function configurationChanges(before: Configuration, after: Configuration): ConfigurationChange[] {
  const [old, fresh] = [linesOf(before), linesOf(after)];
  const removed = without(old, fresh).map((line) => ({ sign: '-' as const, line, effect: effectOf(line) }));
  const added = without(fresh, old).map((line) => ({ sign: '+' as const, line, effect: effectOf(line) }));
  const shown = [...removed, ...added].map((change) => ({ ...change, line: maskEmbeddedSecrets(change.line) }));
  return [...shown, ...fenceParameterChanges(before, after), ...argumentChanges(before, after)];
}

/** Reports that only the arguments of a check or notify script have changed, which its line does not show. */
function argumentChanges({ tracking: old }: Configuration, { tracking: fresh }: Configuration): ConfigurationChange[] {
  const looksSame = textOf(trackingLines(old, '')) === textOf(trackingLines(fresh, ''));
  if (!looksSame || trackingArguments(old) === trackingArguments(fresh)) return [];
  return [{ sign: '+', line: 'check or notify: other arguments', effect: 'now' }];
}

/** Reports the fence devices whose parameters have changed, without the values, which are secret. */
function fenceParameterChanges(
  { fencing: old }: Configuration,
  { fencing: fresh }: Configuration,
): ConfigurationChange[] {
  const changed = (fresh?.devices ?? []).filter(({ name, parameters }) => {
    const same = old?.devices.find((device) => device.name === name);
    return same !== undefined && textOf(same.parameters) !== textOf(parameters);
  });
  return changed.map(({ name }) => ({ sign: '+', line: `fence device ${name}: other parameters`, effect: 'now' }));
}

/**
 * Returns the configuration that is active after a reload: `after`, except that the settings that need a restart keep
 * their values from `before`.
 */
export function reloadableConfiguration(before: Configuration, after: Configuration): Configuration {
  const {
    nodes,
    localNode,
    realtime,
    respawnPrograms,
    clients,
    generationFromClock,
    resourceManager,
    builtInPrograms,
    tuning,
  } = before;

  // These two are optional. They are removed first, so that they stay absent if `before` lacks them.
  const { watchdog: _watchdog, compression: _compression, ...rest } = after;
  return {
    ...rest,
    ...{
      nodes,
      localNode,
      realtime,
      respawnPrograms,
      clients,
      generationFromClock,
      resourceManager,
      builtInPrograms,
    },
    ...(before.watchdog === undefined ? {} : { watchdog: before.watchdog }),
    ...(before.compression === undefined ? {} : { compression: before.compression }),
    // A reload can change the network links, but a change of a serial link needs a restart.
    links: [...after.links.filter((link) => link.kind !== 'serial'), ...serialLinks(before)],
    tuning: { ...after.tuning, ...restartOnlySettings(tuning) },
  };
}

/**
 * Returns true if the two lists have a link in common. Without one, the peer would receive nothing until it is
 * reloaded too.
 */
export function keepsALink(before: readonly LinkConfiguration[], after: readonly LinkConfiguration[]): boolean {
  const known = new Set(before.map(linkLine));
  return after.some((link) => known.has(linkLine(link)));
}

function linesOf(configuration: Configuration): string[] {
  const { digestLines, parameters, links, respawnPrograms, clients, tuning, builtInPrograms, watchdog } = configuration;
  // `digestLines` are the settings that both nodes must share. The other sources add only what those lack.
  const named = new Set(digestLines.map(nameOf));
  return [
    ...digestLines,
    ...links.map(linkLine),
    ...Object.entries(parameters)
      // `auto_failback` is compared only through `digestLines`, where `legacy` and `on` are the same.
      .filter(([name]) => !named.has(name) && name !== 'auto_failback')
      .map(([name, value]) => `${name} ${value}`),
    ...builtInPrograms.map(builtInProgramLine),
    ...(watchdog === undefined ? [] : [`watchdog ${watchdog}`]),
    ...respawnPrograms.map(({ kind, user, file, args }) => [kind, user, file, ...args].join(' ')),
    ...clients.map(clientLine),
    ...alertLines(alertingOfFiles(configuration)),
    ...trackingLines(configuration.tracking, configuration.localNode),
    ...Object.entries(tuning)
      .map(([setting, value]) => `${directiveNameOf(setting)} ${textOf(value)}`)
      .filter((line) => !named.has(nameOf(line))),
  ];
}

/** A reload does not change the alert agents of the CIB. */
function alertingOfFiles({ alerting }: Configuration): Configuration['alerting'] {
  const targets = alerting.targets.filter((target) => target.kind !== 'agent' || target.isOfCluster !== true);
  return { ...alerting, targets };
}

const restartNames: ReadonlySet<string> = new Set(
  directives.filter(({ needsRestart }) => needsRestart).map(({ name }) => name),
);

const effectOf = (line: string): ChangeEffect => (restartNames.has(nameOf(line)) ? 'restart' : 'now');

const directiveNameOf = (setting: string): string =>
  settingDirectives.find((directive) => directive.setting === setting)?.name ?? snakeCase(setting);

const nameOf = (line: string): string => line.split(' ', 1)[0] ?? '';

function linkLine(link: LinkConfiguration): string {
  if (link.kind === 'serial') return `serial ${link.device} ${link.baud}`;
  const { id: _, kind, device, ...rest } = link;
  return `${kind} ${device} ${Object.entries(rest)
    .map(([name, value]) => `${name} ${String(value)}`)
    .join(' ')}`;
}

/**
 * Returns the line for a built-in program. Its path is left out, because it is irrelevant, and pingd's options appear
 * under their property names. An empty list of hosts means all ping nodes, and is shown as `all`.
 */
function builtInProgramLine(program: BuiltInProgramConfiguration): string {
  if (program.kind !== 'pingd') return `respawn ${program.kind}`;
  const { kind, ...options } = program;
  return `respawn ${kind} ${Object.entries(options)
    .map(([name, value]) => `${snakeCase(name)} ${String(value) || 'all'}`)
    .join(' ')}`;
}

const clientLine = ({ client, users, groups }: ClientRule): string =>
  [
    `apiauth ${client}`,
    ...(users.length > 0 ? [`uid=${users.join(',')}`] : []),
    ...(groups.length > 0 ? [`gid=${groups.join(',')}`] : []),
  ].join(' ');

const serialLinks = ({ links }: Configuration): LinkConfiguration[] => links.filter(({ kind }) => kind === 'serial');

function without(lines: readonly string[], others: readonly string[]): string[] {
  const rest = [...others];
  return lines.filter((line) => {
    const at = rest.indexOf(line);
    if (at >= 0) rest.splice(at, 1);
    return at < 0;
  });
}

/**
 * Converts a property name to the style of a directive: `stopRetryMax` becomes `stop_retry_max`. The suffix `Ms` is
 * dropped.
 */
function snakeCase(name: string): string {
  return name.replace(/Ms$/, '').replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

const textOf = (value: unknown): string => (typeof value === 'object' ? JSON.stringify(value) : String(value));
