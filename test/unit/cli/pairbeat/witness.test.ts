/** Tests the command line and the output of `pairbeat witness`. test/unit/admin/procedures/witness tests what it does. */
import { afterEach, expect, it, vi } from 'vitest';
import { pack } from '../../../../src/admin/procedures/runner/packing.ts';
import { taskRecordsIn } from '../../../../src/admin/procedures/runner/task-record.ts';
import { runPairbeat } from '../../../../src/cli/pairbeat/pairbeat.ts';
import { success } from '../../../../src/core/base/result.ts';
import type { WitnessReport } from '../../../../src/protocol/witness-status.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { type FakeDaemon, startFakeDaemon } from '../fake-daemon.ts';
import { healthy } from '../fixtures.ts';
import { run } from '../run-command.ts';

const removeWitness = vi.hoisted(() => vi.fn());
vi.mock('../../../../src/admin/procedures/witness/remove.ts', () => ({ removeWitness, localRemoveCommand: '' }));
vi.mock('../../../../src/admin/procedures/witness/add.ts', () => ({ addWitness: vi.fn() }));

let daemon: FakeDaemon;
afterEach(() => daemon.end());

async function witnessCommand(words: string, witness?: WitnessReport) {
  const protection = { state: 'PROTECTED', reason: 'A witness decides.', advice: '' };
  daemon = await startFakeDaemon({ status: success({ ...healthy, protection, witness }) });
  const argv = ['witness', ...words.split(' '), '--run-dir', daemon.runDir];
  return run((terminal) => runPairbeat(argv, terminal, { version: '0' } as never), { columns: 200 });
}

const node = { bound: true, reachesWitness: true, enforcement: 'lifetime', failoverMs: 2816 } as const;
const working: WitnessReport = {
  kind: 'qnetd',
  addresses: ['arbiter:5403'],
  name: 'web',
  reachable: true,
  answerMs: 1.2,
  nodes: [
    { ...node, name: 'node1' },
    { ...node, name: 'node2' },
  ],
};

it('shows a working witness with the protection and the failover time', async () => {
  const { code, out } = await witnessCommand('status', working);
  expect(code).toBe(0);
  expect(out).toMatch(/^witness +qnetd at arbiter:5403\nname +web\nconnection +answered in 2 ms\n/);
  expect(out).toMatch(/PROTECTED +A witness decides.\nfailover +begins at most 2.9 s after a node fails\n$/);
});

it('adds the wait for a fence device to the failover time', async () => {
  const { out } = await witnessCommand('status', { ...working, fenceWaitMs: 45_000 });
  expect(out.replace(/\s+/g, ' ')).toContain('2.9 s after a node fails, or up to 45 s later while a fence device');
});

it('exits with 190 if the peer does not reach the witness', async () => {
  const nodes = [working.nodes[0]!, { ...node, name: 'node2', reachesWitness: false }];
  const { code, out } = await witnessCommand('status --json', { ...working, nodes });
  expect([code, JSON.parse(out).witness.nodes]).toEqual([190, nodes]);
});

it('exits with 6 without a witness', async () => {
  expect(await witnessCommand('status')).toMatchObject({ code: 6, error: expect.stringContaining('has no witness') });
});

it.each([
  ['add', 'The forms are'],
  ['add etcd', 'The forms are'],
  ['add consul a', 'The forms are'],
  ['remove etcd', 'The forms are'],
  ['add qnetd a --user root', '--user does not apply to "witness add qnetd"'],
  ['status --local', '--local does not apply'],
  ['remove --local --peer b', 'exclude each other'],
  ['add etcd https://a --password-file f', 'needs --user'],
  ['add etcd https://a --user root:hunter2', 'takes only the name'],
  ['add etcd https://a --watchdog on', 'takes a path'],
])('refuses "witness %s" before it asks the daemon', async (words, reason) => {
  const { code, error } = await witnessCommand(words);
  expect([code, daemon.asked]).toEqual([64, []]);
  expect(error).toContain(reason);
  expect(error).not.toContain('hunter2');
});

it.each(['remove', 'remove --json'])('%s names the command that lets resources start again', async (words) => {
  const status = { ...healthy, resourceManager: 'crm', fencing: { devices: [] } };
  removeWitness.mockResolvedValue(success({ nodes: ['node1', 'node2'], status }));
  expect((await witnessCommand(words)).out).toContain('crm configure property stonith-enabled=false');
});

it.each([
  ['remove', 'add witness', 'node1', true],
  ['add qnetd a', 'add witness', 'node2', true],
  ['remove', 'add volume', 'node1', false],
  ['remove', 'patch', 'node2', false],
])('"witness %s" beside an unfinished "%s" on %s is refused: %s', async (words, task, owner, isRefused) => {
  const stateDir = temporaryDirectory();
  const record = { task, request: {}, plan: {}, begun: 1, direction: 'perform', notes: {} } as const;
  if (owner === 'node1') taskRecordsIn(stateDir).write({ ...record, nodes: ['node1', 'node2'] });
  const packed = pack(success({ task: owner === 'node2' ? task : undefined }), 'procedure-too-large');
  daemon = await startFakeDaemon({
    status: success(healthy),
    procedureStep: success({ packed: packed.ok ? packed.value : '' }),
  });
  removeWitness.mockResolvedValue(success({ nodes: [], status: healthy }));
  const argv = ['witness', ...words.split(' '), '--run-dir', daemon.runDir];
  const { code, error } = await run((terminal) => runPairbeat(argv, terminal, { version: '0' } as never), {
    columns: 200,
    environment: { PAIRBEAT_STATE_DIR: stateDir },
  });
  expect([code !== 0, error.includes(`"pairbeat add witness" on ${owner} has not`)]).toEqual([isRefused, isRefused]);
});
