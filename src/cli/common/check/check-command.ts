/**
 * `pairbeat check` and `heartbeat -t`: every finding with its line, then what would run. Changes nothing, needs no
 * daemon. Exit 0, or 6 (LSB: not configured) when the configuration, or with --as-heartbeat Heartbeat, would refuse.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Problem } from '../../../core/base/result.ts';
import type { FencingConfiguration } from '../../../core/config/fencing/fence-device.ts';
import { type Finding, hasErrors } from '../../../core/config/findings.ts';
import { findingText } from '../../../core/config/messages/finding-texts.ts';
import { heartbeatVerdictOf, pairbeatFindings } from '../../../core/config/messages/heartbeat-verdict.ts';
import { configuredProtection } from '../../../core/config/messages/protection.ts';
import { renderFinding } from '../../../core/config/messages/render-finding.ts';
import { type LoadedConfiguration, loadConfiguration } from '../../../daemon/configuration/load-configuration.ts';
import { describe } from '../../../messages/catalogue.ts';
import { directoriesFrom } from '../../../protocol/directories.ts';
import { lsb } from '../../../protocol/exit-codes.ts';
import { wrap } from '../text.ts';
import { effectiveTuning, summarize } from './check-summary.ts';

export interface CheckOptions {
  /** Default: PAIRBEAT_HA_DIR, else the usual configuration directory. */
  readonly directory?: string;
  readonly asHeartbeat: boolean;
  readonly json: boolean;
  /** The width at which text is wrapped. Default: 80. */
  readonly columns?: number;
  readonly node?: string;
  /** A daemon runs with these files and would not take them up: what it says to that. */
  readonly refusal?: Problem;
}

export async function runCheck(options: CheckOptions, write: (text: string) => void): Promise<number> {
  const { haDir } = directoriesFrom({ haDir: options.directory }, process.env);
  const loaded = await loadConfiguration({ haDir }, options.node === undefined ? {} : { node: options.node });
  const refused = options.asHeartbeat ? !heartbeatVerdictOf(loaded.findings).loads : hasErrors(loaded.findings);
  const code = refused || options.refusal !== undefined ? lsb.notConfigured : lsb.ok;
  if (options.json) write(`${JSON.stringify(jsonAnswer(options, loaded, code), undefined, 2)}\n`);
  else {
    const columns = options.columns ?? 80;
    write(wrapLines(options.asHeartbeat ? heartbeatText(loaded) : pairbeatText(loaded, options), columns));
    if (!options.asHeartbeat && loaded.configuration !== undefined)
      write(`\n${summarize(loaded.configuration, configuredProtection(loaded.configuration, hasCib()), columns)}`);
  }
  return code;
}

/** Crm mode knows what to run. */
const hasCib = (): boolean => existsSync(join(directoriesFrom({}, process.env).stateDir, 'crm', 'cib.xml'));

function pairbeatText(loaded: LoadedConfiguration, { node, refusal }: CheckOptions): string {
  const findings = pairbeatFindings(loaded.findings);
  const parts = findings.map((finding) => `${renderFinding(finding)}\n`);
  const counted = countText(findings);
  if (loaded.configuration === undefined) {
    parts.push(`\n${loaded.directory}: ${counted}. Nothing would be started with these files.\n`);
    return parts.join('');
  }
  if (findings.length > 0) parts.push('\n');
  parts.push(`${loaded.directory} is valid${counted === '' ? '' : ` (${counted})`}.\n`);
  if (refusal !== undefined) {
    const { what, meaning, advice } = describe(refusal);
    parts.push(
      `heartbeat runs here with these files and would refuse a reload:\n  ${what}\n  ${meaning}\n  -> ${advice}\n`,
    );
  }
  if (node !== undefined) {
    parts.push(`Checked as on ${loaded.node}: devices, users and scripts of this machine were not compared.\n`);
  }

  return parts.join('');
}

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
    parts.push(`${loads ? ', but' : '; besides,'} it would act differently in ${differences.length} place(s) above`);
  parts.push(
    '.\nIt never reads pairbeat.conf. Not asked: its plugins for fencing and crm mode, and the name server.\n',
  );
  return parts.join('');
}

function countText(findings: readonly Finding[]): string {
  return (['error', 'warning', 'note'] as const)
    .map((severity) => ({ severity, count: findings.filter((finding) => finding.severity === severity).length }))
    .filter(({ count }) => count > 0)
    .map(({ severity, count }) => `${count} ${severity}${count === 1 ? '' : 's'}`)
    .join(', ');
}

function jsonAnswer(options: CheckOptions, loaded: LoadedConfiguration, code: number): object {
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
            groups: configuration.groups,
            ...fencingAnswer(configuration.fencing),
            tuning: effectiveTuning(configuration),
            parameters: configuration.parameters,
            digest: configuration.digest,
          },
          weakAuthentication: configuration.authentication.weaknesses,
          protection: configuredProtection(configuration, hasCib()),
        }),
    ...(options.refusal === undefined
      ? {}
      : { reloadRefused: { code: options.refusal.code, ...describe(options.refusal) } }),
    status: { code, message: status },
  };
}

/** Names and types: what a device is told is secret. */
function fencingAnswer(fencing: FencingConfiguration | undefined): object {
  if (fencing === undefined) return {};
  return { fencing: { lines: fencing.lines, devices: fencing.devices.map(({ name, type }) => ({ name, type })) } };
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
    heartbeat: text.heartbeat,
  };
}

/** Wraps each line that is too long. A quoted source line and the `^^^` marker under it stay whole, so that they remain aligned. */
function wrapLines(text: string, columns: number): string {
  return text.replace(/^( *)(.+)\n/gm, (line, indent: string, content: string) => {
    if (line.length - 1 <= columns || /^(\d+ )?\|/.test(content)) return line;
    return wrap(content, columns, indent || '    ', indent);
  });
}
