/** Runs the administrator's own tests in the folder `ready.d`. */
import { existsSync, readdirSync } from 'node:fs';
import { basename, join, parse } from 'node:path';
import { parseEntries } from '../core/findings/report.ts';
import { explainShebangFault } from '../io/agents/shebang.ts';
import { summarizeOutput } from '../io/process/output-summary.ts';
import { quoting, type ReadinessFinding } from '../protocol/readiness.ts';
import type { Check } from './check.ts';
import { obstacleToProgram, runTrusted } from './trusted-run.ts';

const testsMax = 16;
const leftover = /^([.#]|README)|~$|\.(bak|old|orig|save|disabled|dpkg-\w+|rpm\w+)$/;

export const testsIn = (folder: string): string[] =>
  (existsSync(folder) ? readdirSync(folder).sort() : [])
    .filter((name) => !leftover.test(name))
    .map((name) => join(folder, name));

export const userTestsCheck: Check = {
  name: 'ready.d',
  async run({ directories, resources }) {
    const results = await Promise.all(
      testsIn(join(directories.haDir, 'ready.d')).map(async (file, at) => {
        const name = basename(file);
        const named = resources.find(({ id }) => [name, parse(name).name].includes(id.replace(/^systemd::/, '')));
        const scope = named === undefined ? {} : { resource: named.id };
        const isActive = named?.isActive ?? resources.some((one) => one.isActive && !one.isActiveAtPeer);
        const found = at < testsMax ? await runTest(file, isActive) : notRun(file, `the limit is ${testsMax} tests`);
        return { checked: { ...scope, what: `ready.d/${name}` }, findings: found.map((one) => ({ ...one, ...scope })) };
      }),
    );
    return { checked: results.map(({ checked }) => checked), findings: results.flatMap(({ findings }) => findings) };
  },
};

const notRun = (file: string, reason: string): ReadinessFinding[] => [
  quoting({ level: 'warning', text: `The test ${file} has no result` }, reason),
];

async function runTest(file: string, isActive: boolean): Promise<ReadinessFinding[]> {
  const refusal = obstacleToProgram([file]);
  if (refusal !== undefined) return notRun(file, refusal);
  const end = await runTrusted({ command: [file], env: { PAIRBEAT_ROLE: isActive ? 'active' : 'passive' } });
  if (end.kind === 'timeout') return notRun(file, 'it took more than 10 s');
  if (end.kind === 'failed') return notRun(file, explainShebangFault(file) ?? end.reason);
  const findings = parseEntries(end.output.split('\n').filter((line) => /^(outage|blocker|warning|note):/i.test(line)));
  if (end.exitCode === 0 || findings.some(({ level }) => level !== 'note')) return findings;
  const said = summarizeOutput(end.output, end.errorOutput) ?? `exit code ${end.exitCode}`;
  return [quoting({ level: 'blocker', text: `The test ${file} fails` }, said)];
}
