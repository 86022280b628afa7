/**
 * The entry point of the configuration parser. It takes the texts of ha.cf, pairbeat.conf, authkeys and haresources,
 * and returns the findings, and a `Configuration` if none of them is an error. The daemon uses it at startup and at a
 * reload, and so does `pairbeat check`.
 *
 * It normalizes the texts (`syntax/`), parses them line by line (`parse/`), checks the lines against each other
 * (`check/`), and builds the result. It is pure: the same texts and host facts always give the same findings in the
 * same order.
 *
 * `HostFacts` is what the caller has found out about this machine, such as its node name and the modes of the files.
 * `tuning` is the parsed pairbeat.conf. `heartbeatVerdictOf` tells from the findings whether Heartbeat 3.0.6 would load
 * the files, and if not, which findings would stop it (`refusals`).
 */

import type { NodeName } from '../base/types.ts';
import { nodeName } from '../base/types.ts';
import { buildConfiguration } from './build-configuration.ts';
import { checkAlertLogin } from './check/alert-login.ts';
import { checkDirectives } from './check/directives.ts';
import { checkMaskedSecrets } from './check/masked-secrets.ts';
import { checkRebootWatchdog } from './check/reboot-watchdog.ts';
import { resourceManagerOf } from './check/resource-manager.ts';
import { checkSerial } from './check/serial-speed.ts';
import { checkServiceAddresses } from './check/service-addresses.ts';
import { checkContainerTiming, checkGuardianStopTime } from './check/timing.ts';
import { trackingOf } from './check/tracking.ts';
import { checkWitness } from './check/witness.ts';
import type { Authentication, Configuration } from './configuration.ts';
import type { ConfigurationFile, Finding, Reporter } from './findings.ts';
import { createReporter, hasErrors, sortFindings, wholeFile } from './findings.ts';
import type { HostFacts } from './host-facts.ts';
import { findingText } from './messages/finding-texts.ts';
import { heartbeatVerdictOf } from './messages/heartbeat-verdict.ts';
import { checkAuthkeysFile, parseAuthkeys } from './parse/authkeys.ts';
import { parseHaCf, parsePairbeatConf } from './parse/ha-cf.ts';
import type { ParsedGroup } from './parse/haresources.ts';
import { parseHaresources } from './parse/haresources.ts';
import { checkMonitorIntervals } from './parse/monitor-intervals.ts';
import { emptyParsedDirectives } from './parse/parsed-directives.ts';
import { builtInAgentTypes } from './parse/resource.ts';
import { normalizeText } from './syntax/normalize-text.ts';

/** The contents of the files. A property is absent if the file does not exist. */
export interface ConfigurationTexts {
  readonly haCf?: FileText;
  readonly haresources?: FileText;
  readonly authkeys?: FileText;
  readonly pairbeatConf?: FileText;
}

/** The text of a file, or the reason why an existing file could not be read. */
export type FileText = string | { readonly unreadable: string } | { readonly tooLarge: number };

export interface ParsedConfiguration {
  readonly findings: readonly Finding[];
  /** Absent if any finding is an error. */
  readonly configuration?: Configuration;
}

/** Far more than any real file has. The limit keeps a wrong path from filling the memory. */
export const maxFileBytes = 1_048_576;

export function parseConfiguration(texts: ConfigurationTexts, host: HostFacts): ParsedConfiguration {
  const reporter = createReporter();
  const { normalized, asHeartbeatReads } = readTexts(texts, reporter);
  const parsed = parseTexts(normalized, host, reporter);
  // If normalizing changed a file that Heartbeat would otherwise load, parse it again as it was saved, to tell the user
  // whether its byte-order mark or invisible characters would stop Heartbeat.
  if (asHeartbeatReads === undefined || !heartbeatVerdictOf(parsed.findings).loads) return parsed;
  const refusal = heartbeatVerdictOf(parseTexts(asHeartbeatReads, host, createReporter()).findings).refusals[0];
  if (refusal === undefined) return parsed;
  reporter.report('saved-form-unknown-to-heartbeat', refusal, {
    reason: findingText(refusal.code).problem(refusal.fields),
  });
  return { ...parsed, findings: sortFindings(reporter.findings) };
}

interface ReadTexts {
  /** The texts as they look on the screen, without invisible characters. */
  readonly normalized: ConfigurationTexts;
  /** The texts as Heartbeat would read them. Undefined if they equal `normalized`. */
  readonly asHeartbeatReads: ConfigurationTexts | undefined;
}

const fileOf = {
  haCf: 'ha.cf',
  pairbeatConf: 'pairbeat.conf',
  authkeys: 'authkeys',
  haresources: 'haresources',
} as const;
const configurationNames = ['haCf', 'pairbeatConf', 'authkeys', 'haresources'] as const;

function readTexts(texts: ConfigurationTexts, reporter: Reporter): ReadTexts {
  const normalized: { -readonly [Name in keyof ConfigurationTexts]: ConfigurationTexts[Name] } = { ...texts };
  const asHeartbeatReads = { ...normalized };
  for (const name of configurationNames) {
    const content = texts[name];
    if (typeof content !== 'string') continue;
    const saved = normalizeText(fileOf[name], content, reporter);
    normalized[name] = saved.text;
    // Heartbeat never opens pairbeat.conf.
    asHeartbeatReads[name] = name === 'pairbeatConf' ? saved.text : saved.heartbeatText;
  }
  const differs = configurationNames.some((name) => asHeartbeatReads[name] !== normalized[name]);
  return { normalized, asHeartbeatReads: differs ? asHeartbeatReads : undefined };
}

function parseTexts(texts: ConfigurationTexts, host: HostFacts, reporter: Reporter): ParsedConfiguration {
  const haCfText = textOf('ha.cf', texts.haCf, host, reporter);
  const haCf = haCfText === undefined ? emptyParsedDirectives() : parseHaCf(haCfText, host, reporter);
  const tuningText =
    texts.pairbeatConf === undefined ? '' : textOf('pairbeat.conf', texts.pairbeatConf, host, reporter);
  const tuning = parsePairbeatConf(tuningText ?? '', host, reporter);
  if (haCfText !== undefined) checkDirectives(haCf, tuning, host, reporter);
  if (host.haCfWritableByOthers !== undefined) {
    const { mode, owner, isWorldWritable } = host.haCfWritableByOthers;
    const code = isWorldWritable ? 'file-writable-by-others' : 'file-writable-by-non-root';
    reporter.report(code, wholeFile('ha.cf'), { mode, owner, path: pathOf('ha.cf', host) });
  }

  const authentication = readAuthentication(texts.authkeys, host, reporter);

  const nodes: NodeName[] = haCf.nodes.map((node) => nodeName(node.name));
  // As in Heartbeat, crm mode does not read haresources, so the file may be missing or outdated.
  const usesHaresources = resourceManagerOf(haCf) === 'haresources';
  const haresourcesText = usesHaresources ? textOf('haresources', texts.haresources, host, reporter) : undefined;
  const groups = haresourcesText === undefined ? [] : parseHaresources(haresourcesText, nodes, host, reporter);

  const maskedSecrets =
    checkMaskedSecrets('ha.cf', haCfText, reporter) +
    checkMaskedSecrets('pairbeat.conf', tuningText, reporter) +
    checkMaskedSecrets('haresources', haresourcesText, reporter);
  checkMonitorIntervals(tuning, groups, reporter);
  const scripts = groups.flatMap((group) => group.words.filter((_word, index) => isScript(group, index)));
  // The guardian is the process that stops the resources if the daemon hangs or dies. It must finish before the peer
  // takes over, which may leave too little time for scripts.
  if (haCfText !== undefined) checkGuardianStopTime(haCf, tuning, scripts, reporter);
  if (host.isInContainer === true) checkContainerTiming(haCf, tuning, reporter);
  const groupConfigurations = groups.map(({ group }) => group);
  // A link or ping node must not use an address that moves between the nodes as a resource.
  checkServiceAddresses(haCf, groupConfigurations, reporter);
  checkWitness(haCf, tuning, groupConfigurations, host, reporter);
  checkAlertLogin(tuning, host, reporter);
  checkRebootWatchdog(haCf, tuning, host, reporter);
  // A serial link must be fast enough for the keepalives, whose size depends on the groups and the signing method.
  if (authentication !== undefined) checkSerial(haCf, groupConfigurations, authentication, reporter);
  const tracking = trackingOf(tuning, {
    nodes,
    groups: usesHaresources ? groupConfigurations : undefined,
    host,
    reporter,
  });

  const findings = sortFindings(reporter.findings);
  if (hasErrors(findings) || authentication === undefined) return { findings };
  const built = {
    ...buildConfiguration(haCf, tuning, groupConfigurations, authentication, host),
    ...(maskedSecrets === 0 ? {} : { maskedSecrets }),
  };
  return { findings, configuration: tracking === undefined ? built : { ...built, tracking } };
}

export interface ParsedAuthkeys {
  readonly findings: readonly Finding[];
  /** Absent if any finding is an error. */
  readonly authentication?: Authentication;
}

/** Parses only authkeys, for a change of keys while the daemon runs. */
export function parseAuthkeysFile(content: FileText | undefined, host: AuthkeysFacts): ParsedAuthkeys {
  const reporter = createReporter();
  const text = typeof content === 'string' ? normalizeText('authkeys', content, reporter).text : content;
  const authentication = readAuthentication(text, host, reporter);
  const findings = sortFindings(reporter.findings);
  return hasErrors(findings) || authentication === undefined ? { findings } : { findings, authentication };
}

type AuthkeysFacts = Pick<HostFacts, 'directory' | 'authkeysFile'>;

function readAuthentication(
  content: FileText | undefined,
  host: AuthkeysFacts,
  reporter: Reporter,
): Authentication | undefined {
  const { authkeysFile } = host;
  if (authkeysFile !== undefined) checkAuthkeysFile(authkeysFile, pathOf('authkeys', host), reporter);
  const isNotRegular = authkeysFile !== undefined && authkeysFile.kind !== 'regular';
  const text = isNotRegular ? undefined : textOf('authkeys', content, host, reporter);
  return text === undefined ? undefined : parseAuthkeys(text, reporter);
}

/** Returns true if the resource at this position runs an external script or agent, which takes time to stop. */
function isScript({ group, words }: ParsedGroup, index: number): boolean {
  const resource = group.resources.find((candidate) => candidate.written === words[index]?.text);
  if (resource === undefined) return false;
  return resource.kind === 'ocf' || !builtInAgentTypes.includes(resource.type);
}

function textOf(
  file: ConfigurationFile,
  content: FileText | undefined,
  host: Pick<HostFacts, 'directory' | 'examples'>,
  reporter: Reporter,
): string | undefined {
  const path = pathOf(file, host);
  if (typeof content === 'string') return content;
  if (content === undefined)
    reporter.report('file-missing', wholeFile(file), {
      path,
      file,
      ...(host.examples === undefined ? {} : { examples: host.examples }),
    });
  else if ('unreadable' in content)
    reporter.report('file-unreadable', wholeFile(file), { path, reason: content.unreadable });
  else reporter.report('file-too-large', wholeFile(file), { size: content.tooLarge, limit: maxFileBytes });
  return undefined;
}

function pathOf(file: ConfigurationFile, host: Pick<HostFacts, 'directory'>): string {
  return `${host.directory.replace(/\/+$/, '')}/${file}`;
}
