/**
 * Implements `pairbeat check` and `heartbeat -t`. It loads the configuration files with the daemon's parsers, prints
 * every finding with its source line, and then summarizes what would run. It changes nothing, and needs no daemon. The
 * exit code is 0, or 6 (LSB: not configured) if the files would be refused by Pairbeat or, with `--as-heartbeat`, by
 * Heartbeat 3.0.6.
 *
 * A finding is an error, a warning or a note about a place in the files. `loaded.configuration` is undefined if the
 * files have errors.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { firewallHere } from '../../../admin/firewall.ts';
import type { Problem } from '../../../core/base/result.ts';
import { maskData } from '../../../core/base/secret.ts';
import { configuredProtection } from '../../../core/config/check/protection.ts';
import { isStartObstacle } from '../../../core/config/check/start-obstacles.ts';
import { configuredFailoverMs } from '../../../core/config/check/witness-protection.ts';
import type { Configuration } from '../../../core/config/configuration.ts';
import type { FencingConfiguration } from '../../../core/config/fencing/fence-device.ts';
import { type Finding, hasErrors } from '../../../core/config/findings.ts';
import { findingText } from '../../../core/config/messages/finding-texts.ts';
import { heartbeatVerdictOf, pairbeatFindings } from '../../../core/config/messages/heartbeat-verdict.ts';
import { renderFinding } from '../../../core/config/messages/render-finding.ts';
import { type LoadedConfiguration, loadConfiguration } from '../../../daemon/configuration/load-configuration.ts';
import { shownDigest } from '../../../daemon/configuration/shown-digest.ts';
import { loadWithSbdHeaders } from '../../../daemon/configuration/with-sbd-headers.ts';
import type { WithLastCib } from '../../../daemon/crm/last-cib.ts';
import { withInstalledWatchdog } from '../../../daemon/watchdog/installed-watchdog.ts';
import { describe } from '../../../messages/catalogue.ts';
import type { ContactCause } from '../../../protocol/contact.ts';
import { directoriesFrom } from '../../../protocol/directories.ts';
import { lsb } from '../../../protocol/exit-codes.ts';
import { contactCauseText } from '../contact-cause.ts';
import { wrap } from '../text.ts';
import { effectiveTuning, summarize } from './check-summary.ts';
import { withoutInitNotes } from './init-notes.ts';

export interface CheckOptions {
  /** The configuration directory. Default: `PAIRBEAT_HA_DIR`, or else /etc/ha.d. */
  readonly directory?: string;
  /** The run directory of the daemon. Default: `PAIRBEAT_RUN_DIR`, or else /run/heartbeat. */
  readonly runDir?: string;
  /** Judges the files as Heartbeat 3.0.6 would. */
  readonly asHeartbeat: boolean;
  readonly json: boolean;
  /** The width at which text is wrapped. Default: 80. */
  readonly columns?: number;
  /** Checks as if on this node, and skips the checks of this machine's devices, users and scripts. */
  readonly node?: string;
  /** The reason why the daemon that runs with this directory would refuse to reload it. */
  readonly refusal?: Problem;
  /** The reason why that daemon has not met its peer. Like a blocked port, it does not change the exit code. */
  readonly noContact?: ContactCause;
  /** Asks firewalld and ufw whether they block a link. */
  readonly asksFirewall?: boolean;
}

export async function runCheck(options: CheckOptions, write: (text: string) => void): Promise<number> {
  const { haDir, runDir, stateDir } = directoriesFrom(
    { haDir: options.directory, runDir: options.runDir },
    process.env,
  );
  const loaded =
    options.node === undefined
      ? await loadWithSbdHeaders(haDir, runDir)
      : await loadConfiguration({ haDir }, { node: options.node });
  const refused = options.asHeartbeat
    ? !heartbeatVerdictOf(loaded.findings).loads
    : hasErrors(loaded.findings) || failsStrictly(loaded);
  // Valid files also give 6 if the running daemon would refuse to reload them.
  const code = refused || options.refusal !== undefined ? lsb.notConfigured : lsb.ok;
  const cib = await activeCib(loaded, options);
  const known = cib?.configuration ?? loaded.configuration;
  const judged =
    known === undefined || options.node !== undefined ? known : await withInstalledWatchdog(known, stateDir);
  const noContact = (options.asksFirewall ? await blockedPort(loaded) : undefined) ?? options.noContact;
  if (options.json)
    write(`${JSON.stringify({ ...jsonAnswer(options, loaded, judged, code), noContact }, undefined, 2)}\n`);
  else {
    const columns = options.columns ?? 80;
    const shown = { ...loaded, findings: withoutInitNotes(loaded.findings, haDir) };
    write(wrapLines(options.asHeartbeat ? heartbeatText(loaded) : pairbeatText(shown, options), columns));
    if (!options.asHeartbeat && judged !== undefined) {
      if (cib?.hasFenceDelay && judged.witness !== undefined) write(wrapLines(idleDelayNote, columns));
      write(`\n${summarize(judged, configuredProtection(judged, hasCib()), columns)}`);
    }
    if (noContact !== undefined) write(contactCauseText(noContact, columns));
  }
  return code;
}

async function blockedPort({ configuration, node }: LoadedConfiguration): Promise<ContactCause | undefined> {
  const block = configuration && (await firewallHere(configuration.links.filter((link) => link.kind !== 'serial')));
  const peer = configuration?.nodes.find((name) => name !== node);
  if (block === undefined || peer === undefined) return undefined;
  const code = 'contact-firewall';
  const { what, advice } = describe({ code, fields: { ...block, node, peer } });
  return { code, text: what, advice };
}

const failsStrictly = ({ configuration, findings }: LoadedConfiguration): boolean =>
  configuration?.tuning.strictCheck === true && findings.some(isStartObstacle);

/** In crm mode, the protection depends on the resources and fence devices of the CIB. */
async function activeCib(
  { configuration }: LoadedConfiguration,
  { node, runDir }: CheckOptions,
): Promise<WithLastCib | undefined> {
  if (configuration?.resourceManager !== 'crm' || node !== undefined) return undefined;
  const { withLastCib } = await import('../../../daemon/crm/last-cib.ts');
  return withLastCib(configuration, directoriesFrom({ runDir }, process.env).runDir);
}

const idleDelayNote =
  'Note: priority-fencing-delay, pcmk_delay_base and pcmk_delay_max in the CIB have no effect with a witness, because only the node that has the vote may fence.\n';

/**
 * Returns true if this node has a stored CIB, so that crm mode has resources to run. `configuredProtection` uses this
 * to judge from the files whether a takeover would be fenced, unfenced or impossible.
 */
const hasCib = (): boolean => existsSync(join(directoriesFrom({}, process.env).stateDir, 'crm', 'cib.xml'));

function pairbeatText(loaded: LoadedConfiguration, { node, refusal }: CheckOptions): string {
  // This leaves out the findings that only concern how Heartbeat would treat the files.
  const findings = pairbeatFindings(loaded.findings);
  const parts = findings.map((finding) => `${renderFinding(finding)}\n`);
  const counted = countText(findings);
  if (loaded.configuration === undefined) {
    parts.push(`\n${loaded.directory}: ${counted}. Nothing would be started with these files.\n`);
    return parts.join('');
  }
  if (findings.length > 0) parts.push('\n');
  if (failsStrictly(loaded)) {
    const lines = new Set(findings.filter(isStartObstacle).map(({ file, line }) => `${file}:${line}`));
    parts.push(
      `${loaded.directory} fails the check (strict_check), because these lines could not run on this machine: ${[...lines].join(', ')}.\n`,
    );
  } else parts.push(`${loaded.directory} is valid${counted === '' ? '' : ` (${counted})`}.\n`);
  if (refusal !== undefined) {
    const { what, meaning, advice } = describe(refusal);
    parts.push(`The running daemon would refuse to reload these files:\n  ${what}\n  ${meaning}\n  -> ${advice}\n`);
  }
  if (node !== undefined) {
    parts.push(`Checked as on ${loaded.node}. The devices, users and scripts of this machine were not checked.\n`);
  }

  return parts.join('');
}

/** Lists the findings that would stop Heartbeat (`refusals`), and those that it would only treat differently. */
function heartbeatText(loaded: LoadedConfiguration): string {
  const { loads, refusals, differences } = heartbeatVerdictOf(loaded.findings);
  const parts = [
    ...refusals.map((finding) => `${renderFinding(finding, 'Heartbeat refuses')}\n`),
    ...differences.map((finding) => `${renderFinding(finding, 'Heartbeat differs')}\n`),
  ];
  if (parts.length > 0) parts.push('\n');
  parts.push(
    loads
      ? 'Heartbeat 3.0.6 would load these files'
      : `Heartbeat 3.0.6 would not start with these files (exit ${lsb.notConfigured}): ${refusals.length} reason(s) above`,
  );
  if (differences.length > 0)
    parts.push(`${loads ? ', but' : '; also,'} it would act differently in ${differences.length} place(s) above`);
  parts.push('.\nHeartbeat does not read pairbeat.conf. Its fencing and crm plugins and DNS names were not checked.\n');
  return parts.join('');
}

function countText(findings: readonly Finding[]): string {
  return (['error', 'warning', 'note'] as const)
    .map((severity) => ({ severity, count: findings.filter((finding) => finding.severity === severity).length }))
    .filter(({ count }) => count > 0)
    .map(({ severity, count }) => `${count} ${severity}${count === 1 ? '' : 's'}`)
    .join(', ');
}

/** `judged` is the configuration with what is known of the CIB. */
function jsonAnswer(
  options: CheckOptions,
  loaded: LoadedConfiguration,
  judged: Configuration | undefined,
  code: number,
): object {
  const verdict = heartbeatVerdictOf(loaded.findings);
  const { configuration } = loaded;
  const status = code === 0 ? 'OK' : 'Not configured';
  return {
    apiVersion: '1',
    request: 'check',
    directory: loaded.directory,
    node: loaded.node,
    findings: loaded.findings.map(jsonFinding),
    asHeartbeat: { asked: options.asHeartbeat, loads: verdict.loads, differences: verdict.differences.length },
    ...(configuration === undefined
      ? {}
      : {
          configuration: {
            nodes: configuration.nodes,
            timing: configuration.timing,
            links: configuration.links,
            autoFailback: configuration.autoFailback,
            groups: maskData(configuration.groups),
            ...fencingAnswer(configuration.fencing),
            ...witnessAnswer(judged ?? configuration),
            // `tuning` has Pairbeat's own settings with their defaults, and `parameters` the single-valued directives
            // of ha.cf. `digest` is a hash of the settings that both nodes must share.
            tuning: effectiveTuning(configuration),
            parameters: configuration.parameters,
            digest: shownDigest(configuration),
          },
          weakAuthentication: configuration.authentication.weaknesses,
          protection: configuredProtection(judged ?? configuration, hasCib()),
        }),
    ...(options.refusal === undefined
      ? {}
      : { reloadRefused: { code: options.refusal.code, ...describe(options.refusal) } }),
    status: { code, message: status },
  };
}

/**
 * Omits the parameters of the devices, because they contain passwords. `lines` are the fencing lines of ha.cf, already
 * without their parameters.
 */
function fencingAnswer(fencing: FencingConfiguration | undefined): object {
  if (fencing === undefined) return {};
  return { fencing: { lines: fencing.lines, devices: fencing.devices.map(({ name, type }) => ({ name, type })) } };
}

function witnessAnswer(configuration: Configuration): object {
  const { witness } = configuration;
  if (witness === undefined) return {};
  return { witness: { ...witness, worstFailoverMs: configuredFailoverMs(configuration, witness) } };
}

function jsonFinding(finding: Finding): object {
  const text = findingText(finding.code);
  return {
    severity: finding.severity,
    code: finding.code,
    file: finding.file,
    line: finding.line,
    column: finding.column,
    length: finding.length,
    fields: finding.fields,
    problem: text.problem(finding.fields),
    advice: text.advice?.(finding.fields).trim() ?? '',
    // How Heartbeat 3.0.6 treats the same text, such as `refuses` or `accepts`.
    heartbeat: text.heartbeat,
  };
}

/**
 * Wraps each line that is too long. A quoted source line and the `^^^` marker under it stay whole, so that they remain
 * aligned.
 */
function wrapLines(text: string, columns: number): string {
  return text.replace(/^( *)(.+)\n/gm, (line, indent: string, content: string) => {
    if (line.length - 1 <= columns || /^(\d+ )?\|/.test(content)) return line;
    // The first line keeps its indentation. The following lines get the same, or two spaces if it has none.
    return wrap(content, columns, indent || '  ', indent);
  });
}
