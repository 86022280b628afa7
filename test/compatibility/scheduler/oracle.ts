/**
 * Runs Pacemaker's `crm_simulate` as the test oracle, and returns its result as a `SimulationReport`. The result
 * depends only on the CIB, the time and the version, so it is cached in a folder outside the repository.
 */
import { spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readReport } from './oracle-report.ts';
import type { SimulationReport } from './report-types.ts';

export type OracleAnswer =
  | { kind: 'answer'; answer: SimulationReport }
  /** `invalid`: the CIB was refused. `loop`: the transition could not be executed. `abort`: the program died. */
  | { kind: 'rejected'; why: 'invalid' | 'loop' | 'abort' | 'timeout'; message: string };

/** `PAIRBEAT_CRM_SIMULATE` names another version: 2.1.5 and 3.0 differ here and there. */
const program = process.env['PAIRBEAT_CRM_SIMULATE'] ?? '/usr/sbin/crm_simulate';
const timeoutMs = 20_000;
/** Increase this when the format of a cached result changes. */
const cacheGeneration = 3;

export function oracleVersion(): string | undefined {
  const found = spawnSync(program, ['--version'], { encoding: 'utf8' });
  return found.status === 0 ? found.stdout.split('\n')[0] : undefined;
}

/** The part of the cache key that identifies the program. */
const asked = program === '/usr/sbin/crm_simulate' ? cacheGeneration : `${cacheGeneration} ${oracleVersion() ?? ''}`;

/** Epoch seconds as `crm_simulate -t` takes them. */
export function oracleTime(nowS: number): string {
  return new Date(nowS * 1000).toISOString().replace('.000', '');
}

/** `now` as `crm_simulate -t` takes it (ISO 8601); without it the clock of the machine, and nothing is kept. */
export async function askOracle(xml: string, now?: string): Promise<OracleAnswer> {
  if (now === undefined) return askAfresh(xml, undefined);
  const file = join(cacheFolder(), `${createHash('sha256').update(`${asked}\n${now}\n${xml}`).digest('hex')}.json`);
  if (existsSync(file)) return JSON.parse(readFileSync(file, 'utf8')) as OracleAnswer;
  const answer = await askAfresh(xml, now);
  if (answer.kind === 'answer' || answer.why !== 'timeout') {
    writeFileSync(`${file}.${process.pid}`, JSON.stringify(answer));
    renameSync(`${file}.${process.pid}`, file);
  }
  return answer;
}

async function askAfresh(xml: string, now: string | undefined): Promise<OracleAnswer> {
  const folder = mkdtempSync(join(tmpdir(), 'pairbeat-oracle-'));
  try {
    const file = join(folder, 'cib.xml');
    writeFileSync(file, xml);
    const when = now === undefined ? [] : ['-t', now];
    const { status, signal, out, err } = await run(['-x', file, '-S', ...when, '--output-as=xml'], folder);
    const message = err
      .split('\n')
      .filter((line) => /error|warning|crit/.test(line))
      .slice(0, 5)
      .join('\n');
    if (signal === 'SIGKILL') return { kind: 'rejected', why: 'timeout', message };
    if (signal !== null || status === null) return { kind: 'rejected', why: 'abort', message };
    if (/Transition failed|invalid transition/i.test(out + err)) return { kind: 'rejected', why: 'loop', message };
    if (status !== 0 || !out.includes('<revised_cluster_status')) return { kind: 'rejected', why: 'invalid', message };
    return { kind: 'answer', answer: readReport(out) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

interface Ended {
  status: number | null;
  signal: NodeJS.Signals | null;
  out: string;
  err: string;
}

function run(args: readonly string[], folder: string): Promise<Ended> {
  return new Promise((resolve, reject) => {
    const env = { ...process.env, CIB_shadow_dir: folder, LC_ALL: 'C', TZ: 'UTC' };
    const child = spawn(program, args, {
      cwd: folder,
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
      timeout: timeoutMs,
      killSignal: 'SIGKILL',
    });
    let out = '';
    let err = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      out += text;
    });
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      err += text;
    });
    child.on('error', reject);
    child.on('close', (status, signal) => resolve({ status, signal, out, err }));
  });
}

function cacheFolder(): string {
  const folder = process.env['PAIRBEAT_ORACLE_CACHE'] ?? join(tmpdir(), 'pairbeat-oracle-cache');
  mkdirSync(folder, { recursive: true });
  return folder;
}
