/**
 * Builds the archive of `pairbeat report`: the configuration, status, logs and journal of this node, for a support
 * request. Keys, passwords of fence devices and the values of `env` lines are taken from the configuration, and masked
 * wherever they occur, also in logs. A journal that contains one is left out.
 */

import {
  closeSync,
  fstatSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  readSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { arch, hostname, release, tmpdir } from 'node:os';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { failure, type Result, success } from '../../core/base/result.ts';
import { isSecretName } from '../../core/base/secret.ts';
import type { Configuration } from '../../core/config/configuration.ts';
import { readText } from '../../core/config/syntax/decode-text.ts';
import { loadConfiguration } from '../../daemon/configuration/load-configuration.ts';
import { productVersion } from '../../daemon/version.ts';
import { exportJournal } from '../../io/journal/export.ts';
import type { Directories } from '../../protocol/directories.ts';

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
}

/** Only this many bytes from the end of each file are included. */
const logBytes = 4 * 1024 * 1024;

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
    const secrets = secretsOf(configuration);
    const files: string[] = [];
    const put = (name: string, text: string | undefined): void => {
      if (text === undefined) return;
      writeFileSync(join(inside, name), maskLikelySecrets(maskSecrets(text, secrets)));
      files.push(name);
    };
    put('machine.txt', machineText());
    put('status.json', status);
    put('check.txt', check);
    for (const name of ['ha.cf', 'haresources', 'pairbeat.conf', 'nodeinfo'])
      put(name, readTail(join(directories.haDir, name)));
    // guardian.log is written by the process that stops the resources if the daemon dies or hangs.
    const { logfile, debugfile } = configuration?.logging ?? {};
    for (const path of new Set([logfile, debugfile, join(directories.runDir, 'guardian.log')]))
      if (path !== undefined) put(`${path.slice(path.lastIndexOf('/') + 1)}.txt`, readTail(path));
    // The journal is the daemon's record of events. Its last `hours` are exported as one JSON object per line.
    const journal = join(inside, 'journal.ndjson');
    const since = Date.now() / 1000 - hours * 3600;
    const exported = await exportJournal(join(directories.stateDir, 'journal'), journal, since);
    if (exported.ok && isClean(journal, secrets)) files.push('journal.ndjson');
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
    return success({ bytes: Buffer.from(packed.stdout), folder, files });
  } catch (error) {
    return failure('report-failed', { reason: error instanceof Error ? error.message : String(error) });
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Returns the secrets with the longest first, so that masking a short one leaves no part of a longer one. */
function secretsOf(configuration: Configuration | undefined): string[] {
  if (configuration === undefined) return [];
  // A device may combine several (`parts`). Of positional parameters, all words but the first count as secret.
  const all = (configuration.fencing?.devices ?? []).flatMap((device) => device.parts ?? [device]);
  const devices = all.flatMap(({ parameters }) =>
    parameters.form === 'named'
      ? Object.entries(parameters.values).flatMap(([name, value]) => (isSecretName(name) ? [value] : []))
      : parameters.text.split(/\s+/).slice(1),
  );
  const keys = configuration.authentication.keys.map(({ secret }) => secret);
  // Masking shorter values would also hide ordinary text.
  const values = [...keys, ...devices, ...Object.values(configuration.environment)].filter(({ length }) => length >= 4);
  return [...new Set(values)].sort((left, right) => right.length - left.length);
}

const mask = '********';

const maskSecrets = (text: string, secrets: readonly string[]): string =>
  secrets.reduce((result, secret) => result.replaceAll(secret, mask), text);

const isClean = (path: string, secrets: readonly string[]): boolean => {
  const text = readFileSync(path, 'utf8');
  return !secrets.some((secret) => text.includes(secret));
};

/**
 * Masks values whose names suggest a secret, and the parameters in `stonith` lines. If the configuration does not load,
 * this is the only protection. It is not applied to the journal.
 */
function maskLikelySecrets(text: string): string {
  // In order: the URL of `alert_webhook`, the value of `env` (also as `pairbeat check` quotes it, after `12 |`), the
  // parameters of `stonith` lines, and the value of any name such as `password`.
  return text
    .replace(/^(\s*alert_webhook\s+\w+:\/\/)\S*/gim, `$1${mask}`)
    .replace(/^((?:\s*\d+ \|)?\s*env\s+\w+[=\s]\s*)\S.*$/gim, `$1${mask}`)
    .replace(/^(\s*stonith\S*\s+\S+\s+\S+\s+)\S.*$/gim, `$1${mask}`)
    .replace(/([\w-]*(?:pass|pwd|secret|token|community)[\w-]*\s*[=:]\s*)[^\s:]+/gi, `$1${mask}`);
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
