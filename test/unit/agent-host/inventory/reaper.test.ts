import { type ChildProcess, spawn } from 'node:child_process';
import { afterEach, expect, it } from 'vitest';
import { reap } from '../../../../src/agent-host/inventory/reaper.ts';
import { parseStat, processRecord } from '../../../../src/io/process/process-identity.ts';
import { until } from '../../../support/soon.ts';
import { isAlive } from '../../io/agent-host/real-harness.ts';

const children: ChildProcess[] = [];
afterEach(() => {
  for (const child of children.splice(0)) child.kill('SIGKILL');
});

function sleeper(environment: Record<string, string> = {}): number {
  const child = spawn('sleep', ['1000'], {
    detached: true,
    stdio: 'ignore',
    env: { PATH: '/usr/bin:/bin', ...environment },
  });
  children.push(child);
  return child.pid!;
}

const startTimeOf = (pid: number): number => processRecord(pid)!.startTime;

/** A killed process may look alive for a moment. The signal that ends it shows whether SIGKILL came first. */
async function expectNotKilled(pid: number): Promise<void> {
  const child = children.find((each) => each.pid === pid)!;
  child.kill('SIGTERM');
  await until(() => child.signalCode !== null);
  expect(child.signalCode).toBe('SIGTERM');
}

it('kills the recorded process of an operation in progress', async () => {
  const pid = sleeper();
  expect(reap([{ key: 'k', token: 't', process: { pid, startTime: startTimeOf(pid) } }])).toEqual([
    { token: 't', pids: [pid] },
  ]);
  await until(() => !isAlive(pid));
});

it('never kills another process that has reused the ID', async () => {
  const pid = sleeper();
  expect(reap([{ key: 'k', token: 't', process: { pid, startTime: startTimeOf(pid) - 1 } }])).toEqual([
    { token: 't', pids: [] },
  ]);
  await expectNotKilled(pid);
});

it('does not kill the processes of a finished operation', async () => {
  const pid = sleeper();
  const reaped = reap([{ key: 'k', process: { pid, startTime: startTimeOf(pid) } }]);
  await expectNotKilled(pid);
  expect(reaped).toEqual([]);
});

it('finds a process by its marker when the host died between fork and record', async () => {
  const pid = sleeper({ PAIRBEAT_OPERATION: '1.2.3' });
  const other = sleeper({ PAIRBEAT_OPERATION: '1.2.30' });
  await until(() => reap([{ key: 'k', token: '1.2.3' }]).some(({ pids }) => pids.includes(pid)));
  await until(() => !isAlive(pid));
  await expectNotKilled(other);
});

it('kills the children of a recorded process that has already exited', () => {
  const record = (pid: number, startTime: number, processGroup: number, session: number) => ({
    pid,
    startTime,
    processGroup,
    session,
    state: 'S',
    parent: 1,
  });
  const processes = [
    record(1 << 30, 50, 400, 400),
    record((1 << 30) + 1, 10, 400, 400),
    record((1 << 30) + 2, 60, 400, 7),
  ];
  expect(reap([{ key: 'k', token: 't', process: { pid: 400, startTime: 40 } }], () => processes)).toEqual([
    { token: 't', pids: [1 << 30] },
  ]);
});

it('parses /proc/PID/stat if the command name looks like its fields', () => {
  const line = `42 (a) S 1 (b)) R 1 43 44 0 -1 4194560 1 2 3 4 5 6 7 8 20 0 1 0 98765 1 2 3`;
  expect(parseStat(line)).toEqual({ pid: 42, state: 'R', parent: 1, processGroup: 43, session: 44, startTime: 98765 });
  expect(parseStat('')).toBeUndefined();
});
