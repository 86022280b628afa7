/**
 * Lab tests of S14 (atomic files) with real daemons and damaged state files. The daemon must start, or exit at once
 * with a reason and an exit code. test/unit/daemon/state/malformed-state.test.ts covers every file and every kind of damage.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, expectEqual, expectTrue } from '../../../../src/demo/lab/expect.ts';
import type { Host } from '../../../../src/demo/lab/host.ts';
import { sendSignal } from '../../../../src/demo/lab/machine.ts';
import { program } from '../../../../src/demo/lab/pair.ts';
import { type LabTest, type LabTestContext, labTest } from '../runner.ts';
import { openScene } from '../scene.ts';

const noise = Buffer.from(Array.from({ length: 5000 }, (_, at) => (at * 193) & 255));
/** The LSB exit code of a failed start. */
const startFailed = 1;

/** Damages files that no running resource depends on. */
function damageHarmlessly(host: Host): void {
  const state = host.stateDirectory;
  execFileSync('mkfifo', [join(state, 'hostcache')]);
  mkdirSync(join(state, 'fifo'));
  mkdirSync(join(state, 'journal'));
  writeFileSync(join(state, 'journal', 'journal-0000000004.ndjson'), noise);
  truncateSync(join(state, 'journal', 'journal-0000000004.ndjson'), 2 ** 30);
  const run = host.path('/run/heartbeat');
  mkdirSync(run, { recursive: true });
  for (const name of ['heartbeat.pid', 'host.pid', 'guardian.log', 'host-services.json'])
    execFileSync('mkfifo', [join(run, name)]);
}

interface Refusal {
  readonly what: string;
  readonly damage: (state: string) => void;
  readonly repair: (state: string) => void;
  readonly words: string;
}

const identityFiles = ['hb_generation', 'pairbeat-identity', 'pairbeat-identity.previous'];

const refusals: readonly Refusal[] = [
  {
    what: 'noise in the record of the peer',
    damage: (state) => writeFileSync(join(state, 'peers.json'), noise),
    repair: (state) => rmSync(join(state, 'peers.json')),
    words: 'A damaged file is never treated as an empty file',
  },
  {
    what: 'a FIFO in place of the record of failed stops',
    damage: (state) => execFileSync('mkfifo', [join(state, 'failed-stops.json')]),
    repair: (state) => rmSync(join(state, 'failed-stops.json')),
    words: 'is not a regular file: it is a FIFO',
  },
  {
    what: 'no generation that could be read',
    damage(state) {
      for (const name of identityFiles) writeFileSync(join(state, name), '     18000');
    },
    repair(state) {
      for (const name of identityFiles) rmSync(join(state, name));
    },
    words: 'The generation of this node cannot be read',
  },
];

async function startOrRefuse(context: LabTestContext): Promise<void> {
  const { lab, pair, node1, node2, probe } = await openScene(context, { start: false });
  damageHarmlessly(node1);
  for (const { what, damage, repair, words } of refusals) {
    damage(node2.stateDirectory);
    const refused = await node2.exec(program('heartbeat', '-f'));
    expectEqual(refused.code, startFailed, `exit code with ${what}`);
    expectTrue(refused.stderr.includes(words), `${what}: "${words}"`, refused.stderr);
    repair(node2.stateDirectory);
  }
  await pair.startBoth();
  await probe.steady({ owner: 'node1' });
  expectTrue(lab.host('node1').running, 'node1 runs over what is damaged');
}

/** Tests the case in which the daemon, the agent host and its inventory are lost together. */
async function stopWhatIsForgotten(context: LabTestContext): Promise<void> {
  const { pair, node1, node2, probe } = await openScene(context, { start: false, initdeadMs: 2000 });
  node2.crash();
  await pair.start(node1);
  await probe.steady({ owner: 'node1' });
  await eventually('the web server runs', () => pair.httpdRuns(node1), Boolean);
  const before = pair.httpdActions(node1).length;
  // Kill the daemon first, or it would start a new agent host.
  pair.daemon(node1).kill('SIGKILL');
  for (const { pid } of node1.processes()) sendSignal(pid, 'SIGKILL');
  await pair.daemon(node1).exited;
  await eventually(
    'all are gone',
    () => node1.processes().length,
    (count) => count === 0,
  );
  truncateSync(node1.path('/run/heartbeat/host-inventory.ndjson'), 100);
  await pair.start(node1);
  await eventually(
    'it runs again',
    () => pair.httpdActions(node1).length,
    (count) => count >= before + 2,
  );
  const actions = pair.httpdActions(node1).slice(before);
  expectEqual(
    actions.map(({ action }) => action),
    ['stop', 'start'],
    'what was done to the web server',
  );
}

export const stateTests: readonly LabTest[] = [
  labTest(
    'damaged files at start: the node starts with correct state, or exits at once with the reason',
    startOrRefuse,
  ),
  labTest('a damaged inventory: every resource is stopped before any starts', stopWhatIsForgotten),
];
