import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { killNode, nodeMarker } from '../../../src/demo/pretended/cleaner.ts';
import { isStillRunning, processRecord, signal } from '../../../src/io/process/process-identity.ts';

/** Starts a node whose grandchild has another session and no environment, as a readiness check has. */
async function startNode() {
  const directory = `/nonexistent/${randomUUID()}`;
  const script = `env -i setsid -w sh -c 'sleep 600 & echo $!; wait' & wait`;
  const env = { PATH: process.env['PATH'], [nodeMarker]: directory };
  const daemon = spawn('sh', ['-c', script], { env, stdio: ['ignore', 'pipe', 'inherit'] });
  const [line] = await once(daemon.stdout, 'data');
  const processes = [daemon.pid, Number(line)].map((pid) => processRecord(pid!)!);
  onTestFinished(() => {
    for (const { pid } of processes.filter(isStillRunning)) signal(pid, 'SIGKILL');
  });
  return { directory, states: () => processes.map(isStillRunning) };
}

it("has ended all of a node's descendants when it returns, and spares the other node", async () => {
  const [first, second] = [await startNode(), await startNode()];
  killNode(first.directory);
  expect(first.states()).toEqual([false, false]);
  expect(second.states()).toEqual([true, true]);
});
