/**
 * The entry point of `npm test`, which works on a fresh clone with only Node.js and npm.
 *
 * By default it takes a few minutes: it runs the quick unit tests, and the short forms of the simulator and the lab. With
 * LAB=required, as in `.ci/run`, it runs all three in full, and short runs of `test:web` and `test:week`. The last line adds up the counts of all parts. A part that prints
 * no count, or fails without a failed test, counts as one failure.
 */
import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import {
  chromiumCommands,
  ensureBuild,
  ensureDependencies,
  ensureSystemPackages,
  hostsCommands,
  root,
  stockAgents,
  witnessCommands,
} from './bootstrap.mjs';
import { withHeartbeat3 } from './lend-heartbeat3.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'pairbeat-test-'));
process.on('exit', () => rmSync(scratch, { recursive: true, force: true }));

ensureDependencies();
// With LAB=required no test may be skipped, including those that need Heartbeat 3.
const isWhole = process.env.LAB === 'required';
ensureSystemPackages(isWhole ? [...hostsCommands, ...stockAgents, ...witnessCommands, ...chromiumCommands] : []);
if (isWhole) withHeartbeat3();
ensureBuild();

/** The unit tests of the short run. The other folders start daemons and servers, or simulate for minutes. */
const quickFolders = [
  'unit/core',
  'compatibility/scheduler',
  'simulation/scenarios',
  'unit/protocol',
  'unit/planner',
  'unit/cli',
  'unit/resource-agents',
  'compatibility/contract',
];
/** These explore state spaces or measure growth, and take more than seven seconds each. */
const slowFiles = ['gate', 'lease-model', 'witnessed-pair', 'group-machine', 'mixed-pair', 'growth'];

const parts = [
  ['type check', typeCheck],
  ...(isWhole
    ? [
        ['unit, contract and scenario tests', unitTests],
        ['simulator', () => countingScript('sim')],
        ['simulator with a witness', () => countingScript('sim', ['--witness', '--seeds', '40'])],
        ['simulator with a witness in crm mode', () => countingScript('sim', ['--witness', '--crm', '--seeds', '15'])],
        ['lab', () => countingScript('test:lab')],
        ['web page, in a browser', () => countingScript('test:web', ['--short'])],
        ['bad week, on two hosts with systemd', () => countingScript('test:week', ['--short'])],
      ]
    : [['quick unit tests and simulator, and the first tests of the lab beside them', quickTests]]),
];
const total = { passed: 0, failed: 0, skipped: 0 };
/** The failures are repeated at the end, because a CI system may show only the end of the output. */
const failures = [];
for (const [name, part] of parts) {
  const started = Date.now();
  console.log(`\n--- ${name}`);
  const count = await part();
  add(total, count);
  if (count.failed > 0) failures.push(`${name}: ${count.failed} failed`);
  console.log(`--- ${name}: ${sentence(count)} (${((Date.now() - started) / 1000).toFixed(1)} s)`);
}
for (const failure of failures) console.log(`FAILED ${failure}`);
if (!isWhole) console.log('\nThis was the short run. "LAB=required npm test" runs all tests, in about 45 minutes.');
console.log(`\n${sentence(total)}`);
process.exitCode = total.failed === 0 && total.passed > 0 ? 0 : 1;

async function typeCheck() {
  const { code } = await run('npm', ['run', '--silent', 'typecheck']);
  return { passed: 0, failed: code === 0 ? 0 : 1, skipped: 0 };
}

async function unitTests(files = []) {
  const file = join(scratch, 'vitest.json');
  const vitest = join(root, 'node_modules', 'vitest', 'vitest.mjs');
  const reporters = ['--reporter=dot', '--reporter=json', `--outputFile.json=${file}`];
  const { code } = await run(process.execPath, [vitest, 'run', ...reporters, ...files]);
  return explained(code, countVitest(file));
}

function countVitest(file) {
  let report;
  try {
    report = JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return { passed: 0, failed: 0, skipped: 0 };
  }
  // A file that cannot be loaded has no tests to count, but is still a failure.
  const broken = report.testResults.filter((one) => one.status === 'failed' && one.assertionResults.length === 0);
  for (const { name } of broken) failures.push(name);
  for (const { name, assertionResults } of report.testResults)
    for (const { status, fullName, failureMessages } of assertionResults)
      if (status === 'failed') failures.push(`${name}: ${fullName}: ${failureMessages[0]?.slice(0, 400)}`);
  return {
    passed: report.numPassedTests,
    failed: report.numFailedTests + broken.length,
    skipped: report.numPendingTests + report.numTodoTests,
  };
}

/**
 * Runs the lab at the same time as the other tests, because it mostly waits. Its output is printed afterwards.
 */
async function quickTests() {
  const lab = countingScript('test:lab', ['--short'], () => undefined);
  const count = await unitTests(quickFiles());
  add(count, await countingScript('sim', ['--seeds', '20']));
  add(count, await countingScript('sim', ['--witness', '--seeds', '4']));
  const { output, ...ofLab } = await lab;
  process.stdout.write(output);
  return add(count, ofLab);
}

function quickFiles() {
  const isQuick = (file) => /(?<!\.lab)\.test\.ts$/.test(file) && !slowFiles.includes(basename(file, '.test.ts'));
  return quickFolders
    .flatMap((folder) =>
      readdirSync(join(root, 'test', folder), { recursive: true }).map((file) => join('test', folder, file)),
    )
    .filter(isQuick);
}

function add(sum, count) {
  for (const key of Object.keys(total)) sum[key] += count[key];
  return sum;
}

/** Runs an npm script with its own test runner. The last line with a count is its result. */
async function countingScript(script, args = [], show = (text) => process.stdout.write(text)) {
  const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  if (scripts[script] === undefined) {
    console.log(`there is no npm script ${script}`);
    return { passed: 0, failed: 1, skipped: 0, output: '' };
  }
  const { code, output } = await run('npm', ['run', '--silent', script, '--', ...args], show);
  const lines = [...output.matchAll(/^(\d+) passed, (\d+) failed(?:, (\d+) skipped)?$/gm)];
  const [, passed = 0, failed = 0, skipped = 0] = (lines.at(-1) ?? []).map((text) => Number(text ?? 0));
  return { ...explained(code, { passed, failed, skipped }), output };
}

/** Returns the count, with one failure added if the exit code or an empty run shows a failure that the count lacks. */
function explained(code, count) {
  const silent = code !== 0 || count.passed + count.failed + count.skipped === 0;
  return silent && count.failed === 0 ? { ...count, failed: 1 } : count;
}

function run(command, args, show = (text) => process.stdout.write(text)) {
  return new Promise((resolve) => {
    const child = spawn(command, args, { cwd: root, stdio: ['ignore', 'pipe', 'inherit'] });
    let output = '';
    child.stdout.on('data', (chunk) => {
      show(chunk);
      output += chunk.toString();
    });
    child.on('error', (error) => {
      console.log(error.message);
      resolve({ code: 1, output });
    });
    child.on('close', (code) => resolve({ code: code ?? 1, output }));
  });
}

function sentence({ passed, failed, skipped }) {
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}
