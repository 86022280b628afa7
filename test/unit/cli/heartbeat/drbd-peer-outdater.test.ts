import { afterAll, describe, expect, it } from 'vitest';
import { runDrbdPeerOutdater } from '../../../../src/cli/heartbeat/drbd-peer-outdater.ts';
import { failure, type Result, success } from '../../../../src/core/base/result.ts';
import { type FakeDaemon, startFakeDaemon } from '../fake-daemon.ts';
import { expectGolden, run, transcribe } from '../run-command.ts';

const daemons: FakeDaemon[] = [];
afterAll(() => Promise.all(daemons.map((daemon) => daemon.end())));

async function daemonAnswering(outdatePeer: Result<{ state: 'done' }>): Promise<FakeDaemon> {
  const daemon = await startFakeDaemon({ outdatePeer, status: success({ nodes: [] }) });
  daemons.push(daemon);
  return daemon;
}

const outdater = (argv: readonly string[], environment: Record<string, string>) =>
  run((terminal) => runDrbdPeerOutdater(argv, terminal), { environment });

const call = ['-r', 'data0', '-p', 'node2', '-t', '7'];
const answer = (code: number) => failure('dopd-answer', { resource: 'data0', peer: 'node2', code });

describe('drbd-peer-outdater', () => {
  it('asks the daemon and ends with 4 when it is done', async () => {
    const daemon = await daemonAnswering(success({ state: 'done' }));
    const ended = await outdater(call, { PAIRBEAT_RUN_DIR: daemon.runDir });
    expect(ended).toMatchObject({ code: 4, out: '', error: '' });
    expect(daemon.asked).toMatchObject([
      { verb: 'outdatePeer', args: { resource: 'data0', peer: 'node2', timeoutMs: 7000 } },
    ]);
  });

  it('takes resource and peer from the environment of a DRBD handler', async () => {
    const daemon = await daemonAnswering(success({ state: 'done' }));
    const environment = { PAIRBEAT_RUN_DIR: daemon.runDir, DRBD_RESOURCE: 'r1', DRBD_PEER: 'node2' };
    expect((await outdater([], environment)).code).toBe(4);
    expect(daemon.asked[0]?.args).toEqual({ resource: 'r1', peer: 'node2', timeoutMs: 60_000 });
  });

  it.each([3, 5, 6, 7, 20])("exits with DRBD's code %i when the daemon reports it", async (code) => {
    const daemon = await daemonAnswering(answer(code));
    const ended = await outdater(call, { PAIRBEAT_RUN_DIR: daemon.runDir });
    expect(ended.code).toBe(code);
    expect(ended.error).toContain(`(${code})`);
  });

  it.each([1, 4, 8, 255, -1])('does not pass on another code (%i)', async (code) => {
    const daemon = await daemonAnswering(answer(code));
    expect((await outdater(call, { PAIRBEAT_RUN_DIR: daemon.runDir })).code).toBe(20);
  });

  it('fails if there is no daemon, or dopd is off', async () => {
    expect((await outdater(call, { PAIRBEAT_RUN_DIR: '/nonexistent' })).code).toBe(20);
    const off = await daemonAnswering(failure('dopd-off', { node: 'node1' }));
    expect((await outdater(call, { PAIRBEAT_RUN_DIR: off.runDir })).code).toBe(20);
  });

  it('reports an unknown node as unreachable', async () => {
    const daemon = await daemonAnswering(failure('node-unknown', { node: 'x', nodes: 'node1 node2' }));
    expect((await outdater(call, { PAIRBEAT_RUN_DIR: daemon.runDir })).code).toBe(5);
  });

  it('explains wrong usage', async () => {
    let text = '';
    for (const argv of [
      [],
      ['-p', 'node2'],
      ['-r', 'data0'],
      [...call, '-x'],
      ['-r', 'd', '-p', 'n', '-t', '0'],
      ['--help'],
    ])
      text += transcribe(['drbd-peer-outdater', ...argv].join(' '), await outdater(argv, {}), {});
    expectGolden('drbd-peer-outdater', text);
  });
});

describe.each([[[]], [['--wait-for-fencing']]])('drbd-peer-outdater with fencing and the options %j', (flags) => {
  const statusOf = (request: string | undefined, status = 'dead') =>
    success({ nodes: [{ self: false, status }], ...(request === undefined ? {} : { fencing: { request } }) });

  /** Each list holds the daemon's answers in order. The last one is repeated. */
  async function waitFor(outdates: Result<unknown>[], statuses: Result<unknown>[], seconds = '60') {
    const next = (answers: Result<unknown>[]) => async () => (answers.length > 1 ? answers.shift()! : answers[0]!);
    const daemon = await startFakeDaemon({ outdatePeer: next(outdates), status: next(statuses) });
    daemons.push(daemon);
    const argv = ['-r', 'data0', '-p', 'node2', '-t', seconds, ...flags];
    const ended = await outdater(argv, { PAIRBEAT_RUN_DIR: daemon.runDir });
    return { ...ended, polls: daemon.asked.filter(({ verb }) => verb === 'status').length };
  }

  it('reports an unreachable peer only once its fencing is confirmed', async () => {
    const statuses = [statusOf('idle', 'active'), statusOf('attempting'), statusOf('confirmed')];
    expect(await waitFor([answer(5)], statuses)).toMatchObject({ code: 5, polls: 3 });
  });

  it('outdates a peer that comes back', async () => {
    expect((await waitFor([answer(5), success({ state: 'done' })], [statusOf('waiting')])).code).toBe(4);
  });

  it('fails if the peer is not fenced in time', async () => {
    expect((await waitFor([answer(5)], [statusOf('waiting')], '1')).code).toBe(20);
  });

  it('waits for a silent peer that this node does not fence, as after losing the vote', async () => {
    expect((await waitFor([answer(5)], [statusOf('idle')], '1')).code).toBe(20);
  });

  it('does not wait for a peer that has left, or for one that refuses', async () => {
    const left = success({ fencing: { request: 'idle' }, condition: { troubles: [{ code: 'condition-peer-left' }] } });
    expect(await waitFor([answer(5)], [left])).toMatchObject({ code: 5, polls: 1 });
    expect(await waitFor([answer(6)], [statusOf('idle')])).toMatchObject({ code: 6, polls: 0 });
  });

  it('does not wait without a fence device, and reports that', async () => {
    const ended = await waitFor([answer(5)], [statusOf(undefined)]);
    expect(ended).toMatchObject({ code: 5, error: expect.stringContaining('No fence device') });
  });

  it("waits for the end of the peer's lease in a pair that has only a witness", async () => {
    const [leased, ended] = [success({ witness: {} }), success({ witness: { hasPeerEnded: true } })];
    expect(await waitFor([answer(5)], [leased, leased, ended])).toMatchObject({ code: 5, polls: 3 });
    expect((await waitFor([answer(5)], [leased], '1')).code).toBe(20);
  });

  it('fails for a name that is not a node', async () => {
    const unknown = failure('node-unknown', { node: 'x', nodes: 'node1 node2' });
    expect((await waitFor([unknown], [statusOf('confirmed')])).code).toBe(20);
  });
});
