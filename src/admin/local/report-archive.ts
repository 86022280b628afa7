/**
 * Builds the archive of `pairbeat report`: the configuration, status, logs, journal and event history of this node, for a support
 * request. In crm mode it also has the CIB, its commits and the output of `crm_mon`. All secrets that can be found, also
 * those of former versions of the CIB, are masked in every file.
 */

import { closeSync, fstatSync, mkdirSync, mkdtempSync, openSync, readSync, rmSync, writeFileSync } from 'node:fs';
import { arch, hostname, release, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execaSync } from 'execa';
import { KnownSecrets } from '../../core/base/known-secrets.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { Configuration } from '../../core/config/configuration.ts';
import { readText } from '../../core/config/syntax/decode-text.ts';
import { maskLikelySecrets, secretsInUnparsedFile } from '../../core/config/unparsed-secrets.ts';
import { configuredSecrets } from '../../daemon/configuration/configured-secrets.ts';
import { loadConfiguration } from '../../daemon/configuration/load-configuration.ts';
import { shownDigest } from '../../daemon/configuration/shown-digest.ts';
import { witnessSecrets } from '../../daemon/configuration/witness-credentials.ts';
import { productVersion } from '../../daemon/version.ts';
import { exportJournal } from '../../io/journal/export.ts';
import { readHistory } from '../../io/journal/history-files.ts';
import { withDigestAliases } from '../../io/log/digest-aliases.ts';
import type { Directories } from '../../protocol/directories.ts';
import { readStoredCib } from './report-cib.ts';
import { secretsInAttributeFiles, secretsInJournal } from './report-secrets.ts';

export interface ReportOptions {
  readonly directories: Directories;
  readonly hours: number;
  /** The daemon's status as JSON, or the reason why it could not be read. */
  readonly status: string;
  /** The output of `pairbeat check`. */
  readonly check: string;
  /** The peer's archive, which is included as a file. */
  readonly peer?: Buffer | undefined;
}

export interface ReportArchive {
  /** A gzip-compressed tar archive that contains one folder. */
  readonly bytes: Buffer;
  readonly folder: string;
  readonly files: readonly string[];
  /** Says why the daemon's log is missing, and how to get it. */
  readonly warning: string | undefined;
}

/** Only this many bytes from the end of each file are included. */
const logBytes = 4 * 1024 * 1024;

const configurationFiles = ['ha.cf', 'haresources', 'pairbeat.conf', 'nodeinfo'];

/** Problem codes: report-failed. */
export async function collectReport({
  directories,
  hours,
  status,
  check,
  peer,
}: ReportOptions): Promise<Result<ReportArchive>> {
  const scratch = mkdtempSync(join(tmpdir(), 'pairbeat-report-'));
  try {
    // `awaitedDevices: 'any'` keeps a missing network device from failing the load.
    const { configuration, node } = await loadConfiguration(directories, { awaitedDevices: 'any' });
    const folder = `pairbeat-${node}`;
    const inside = join(scratch, folder);
    mkdirSync(inside);
    const cib = readStoredCib(directories.stateDir);
    const recorded = [
      ...cib.secrets,
      ...secretsInAttributeFiles(directories.runDir),
      ...(await secretsInJournal(join(directories.stateDir, 'journal'))),
    ];
    const secrets = new KnownSecrets([...recorded, ...secretsInFiles(configuration, directories)]);
    // A replay needs the real digests, so they are kept unless one of them may cover a secret.
    const hidesDigests =
      recorded.length > 0 || configuration === undefined || shownDigest(configuration) !== configuration.digest;
    const inJournal = hidesDigests
      ? { isEmpty: false, mask: (text: string) => withDigestAliases(secrets.mask(text), 'digests') }
      : secrets;
    const files: string[] = [];
    const put = (name: string, text: string | undefined): void => {
      if (text === undefined) return;
      const shown = maskLikelySecrets(secrets.mask(text));
      // Long hexadecimal words in the configuration are the user's own, such as the ID of a disk.
      const isConfiguration = [...configurationFiles, 'check.txt'].includes(name) || name in cib.files;
      writeFileSync(join(inside, name), hidesDigests && !isConfiguration ? withDigestAliases(shown) : shown);
      files.push(name);
    };
    put('machine.txt', machineText());
    put('status.json', status);
    put('check.txt', check);
    for (const name of configurationFiles) put(name, readTail(join(directories.haDir, name)));
    for (const [name, text] of Object.entries(cib.files)) put(name, text);
    if ('cib.xml' in cib.files || configuration?.resourceManager === 'crm')
      put('crm_mon.txt', monitorText(directories));
    // guardian.log is written by the process that stops the resources if the daemon dies or hangs.
    const { logfile, debugfile } = configuration?.logging ?? {};
    for (const path of new Set([logfile, debugfile, join(directories.runDir, 'guardian.log')]))
      if (path !== undefined) put(logName(path), readTail(path));
    const warning = missingLogWarning(configuration, files);
    put('missing-log.txt', warning && `${warning}\n`);
    put('history.txt', await historyText(directories.stateDir));
    // The journal is the daemon's record of events. Its last `hours` are exported as one JSON object per line.
    const journal = join(inside, 'journal.ndjson');
    const since = Date.now() / 1000 - hours * 3600;
    const exported = await exportJournal(join(directories.stateDir, 'journal'), journal, since, inJournal);
    if (exported.ok) files.push('journal.ndjson');
    else rmSync(journal, { force: true });
    // The peer's archive is compressed, and is included without further masking.
    if (peer !== undefined) {
      writeFileSync(join(inside, 'other-node.tar.gz'), peer);
      files.push('other-node.tar.gz');
    }
    const packed = execaSync('tar', ['-czf', '-', '-C', scratch, folder], {
      encoding: 'buffer',
      stripFinalNewline: false,
      maxBuffer: 1 << 30,
      reject: false,
    });
    if (packed.failed)
      return failure('report-failed', {
        reason:
          Buffer.from(packed.stderr ?? [])
            .toString()
            .trim() ||
          packed.shortMessage ||
          'tar failed',
      });
    return success({ bytes: Buffer.from(packed.stdout), folder, files, warning });
  } catch (error) {
    return failure('report-failed', { reason: error instanceof Error ? error.message : String(error) });
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

const logName = (path: string): string => `${path.slice(path.lastIndexOf('/') + 1)}.txt`;

function missingLogWarning(configuration: Configuration | undefined, files: readonly string[]): string | undefined {
  const paths = [configuration?.logging.logfile, configuration?.logging.debugfile].filter((path) => path !== undefined);
  if (paths.some((path) => files.includes(logName(path)))) return undefined;
  const start = 'the archive has no daemon log, because';
  const byHand =
    '"journalctl -u heartbeat" or the system log may have it; check that text for secrets before you send it.';
  if (configuration === undefined)
    return `${start} the configuration has errors. Correct what "pairbeat check" lists and repeat the report, or copy the logfile that ha.cf names. Otherwise ${byHand}`;
  return `${start} ${paths.length === 0 ? 'ha.cf names no logfile' : `${paths.join(' and ')} cannot be read`}. ${byHand}`;
}

function secretsInFiles(configuration: Configuration | undefined, directories: Directories): string[] {
  const unparsed = (name: string) => secretsInUnparsedFile(name, readTail(join(directories.haDir, name)) ?? '');
  return [
    ...(configuration === undefined
      ? [...configurationFiles, 'authkeys'].flatMap(unparsed)
      : // The archive leaves the site, so every `env` value is masked, whatever its name.
        [...configuredSecrets(configuration), ...Object.values(configuration.environment)]),
    ...witnessSecrets(join(directories.haDir, 'witness')),
  ];
}

/** The build puts all programs and their shared chunks into `dist/bin`, so `crm_mon` is next to this code. */
const monitorProgram = fileURLToPath(new URL('./crm_mon.js', import.meta.url));

/** Returns what `crm_mon` shows with inactive resources, fail counts and attributes, or the reason why it fails. */
function monitorText({ haDir, runDir, stateDir }: Directories): string {
  const directories = { PAIRBEAT_HA_DIR: haDir, PAIRBEAT_RUN_DIR: runDir, PAIRBEAT_STATE_DIR: stateDir };
  const env = { ...directories, CIB_file: undefined, CIB_shadow: undefined };
  const options = { env, reject: false, timeout: 20_000, stripFinalNewline: false } as const;
  const { stdout, stderr } = execaSync(process.execPath, [monitorProgram, '-1', '-r', '-f', '-A'], options);
  return `${stdout}${stderr}`;
}

/** Returns all stored events of both nodes. The history is small, and an earlier failure often explains the latest. */
async function historyText(stateDir: string): Promise<string | undefined> {
  const { events } = await readHistory(stateDir, 0);
  const lines = events.map(({ atMs, node, level, text, folded }) => {
    const count = folded === undefined ? '' : ` (${folded.count} times)`;
    return `${new Date(atMs).toISOString()}  ${node}  ${level}  ${text}${count}\n`;
  });
  return lines.length === 0 ? undefined : lines.join('');
}

function machineText(): string {
  const system = readTail('/etc/os-release')?.match(/^PRETTY_NAME="?([^"\n]*)/m)?.[1] ?? 'unknown';
  return [
    `host ${hostname()}`,
    `system ${system}, Linux ${release()}, ${arch()}`,
    `pairbeat ${productVersion}, Node.js ${process.versions.node}`,
    `time ${new Date().toISOString()}`,
    '',
  ].join('\n');
}

/** Returns the end of a file, or undefined if it cannot be read. The report then goes without it. */
function readTail(path: string): string | undefined {
  try {
    const file = openSync(path, 'r');
    try {
      const { size } = fstatSync(file);
      const buffer = Buffer.alloc(Math.min(size, logBytes));
      return readText(buffer.subarray(0, readSync(file, buffer, 0, buffer.length, Math.max(0, size - buffer.length))));
    } finally {
      closeSync(file);
    }
  } catch {
    return undefined;
  }
}
