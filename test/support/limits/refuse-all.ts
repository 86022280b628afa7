/** The program that `measure.ts` starts. It prints one line of JSON for each case. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { limitCases } from './cases.ts';
import type { Measurement } from './measure.ts';

for (const [name, stated, refusal, prepare] of limitCases) {
  const folder = mkdtempSync(join(tmpdir(), 'limits-'));
  const step = prepare(folder);
  const [cpuBefore, startMs] = [process.cpuUsage(), performance.now()];
  const outcome = await Promise.resolve().then(step).catch(String);
  const [{ user, system }, wallMs] = [process.cpuUsage(cpuBefore), performance.now() - startMs];
  rmSync(folder, { recursive: true });
  const answer = String(JSON.stringify(outcome)).slice(0, 500);
  const measurement: Measurement = { name, stated, refusal, answer, cpuMs: (user + system) / 1000, wallMs };
  process.stdout.write(`${JSON.stringify(measurement)}\n`);
}
