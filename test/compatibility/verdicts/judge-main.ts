/**
 * Runs inside a lab host as `judge-main JOBS ANSWERS`. For each job it writes the three files to /etc/ha.d, and records
 * the verdicts of our loader and of the real Heartbeat 3.0.6. `heartbeat -v` checks the files as a start does, and
 * exits with 6 if it refuses them.
 */
import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { heartbeatVerdictOf } from '../../../src/core/config/messages/heartbeat-verdict.ts';
import { loadConfiguration } from '../../../src/daemon/configuration/load-configuration.ts';
import type { Job } from './generate.ts';

export interface Judged {
  readonly job: Job;
  readonly real: 'accepts' | 'refuses' | 'unclear';
  readonly realCode: number;
  readonly realSaid: string;
  readonly ours: 'accepts' | 'refuses';
  /** Our prediction of what Heartbeat 3.0.6 does. */
  readonly predicted: 'accepts' | 'refuses';
  readonly errors: readonly string[];
  readonly refusals: readonly string[];
}

const haDir = '/etc/ha.d';
const lsbNotConfigured = 6;

function put(name: string, text: string | undefined, mode: number): void {
  const file = join(haDir, name);
  rmSync(file, { force: true });
  if (text === undefined) return;
  writeFileSync(file, text);
  chmodSync(file, mode);
}

async function judge(job: Job): Promise<Judged> {
  put('ha.cf', job.haCf, 0o644);
  put('haresources', job.haresources, 0o644);
  put('authkeys', job.authkeys, Number.parseInt(job.mode, 8));
  const { findings, configuration } = await loadConfiguration({ haDir });
  const verdict = heartbeatVerdictOf(findings);
  const real = spawnSync('/usr/libexec/heartbeat/heartbeat', ['-v'], { encoding: 'utf8', timeout: 20_000 });
  const code = real.status ?? -1;
  return {
    job,
    real: code === 0 ? 'accepts' : code === lsbNotConfigured ? 'refuses' : 'unclear',
    realCode: code,
    realSaid:
      (real.stderr ?? '')
        .match(/(?:ERROR|WARN): .*/g)
        ?.slice(0, 4)
        .join(' | ') ?? '',
    ours: configuration === undefined ? 'refuses' : 'accepts',
    predicted: verdict.loads ? 'accepts' : 'refuses',
    errors: findings.filter(({ severity }) => severity === 'error').map(({ code: name }) => name),
    refusals: verdict.refusals.map(({ code: name }) => name),
  };
}

const [, , jobsFile = '', answersFile = ''] = process.argv;
const answers: Judged[] = [];
for (const job of JSON.parse(readFileSync(jobsFile, 'utf8')) as Job[]) answers.push(await judge(job));
writeFileSync(answersFile, JSON.stringify(answers));
