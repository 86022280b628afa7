import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { setNormalPriority, setRealtime } from '../../../../src/io/system/realtime.ts';

const mayUseRealtime = spawnSync('chrt', ['-r', '3', 'true']).status === 0;
const module = new URL('../../../../src/io/system/realtime.ts', import.meta.url).href;

/** Starts a Node.js that has used its thread pool, and that has run the statement. */
async function idleNode(statement = '', env = {}) {
  const script = `import * as realtime from ${JSON.stringify(module)};
    ${statement};
    await (await import('node:fs/promises')).stat('/');
    console.log('ready');
    process.stdin.resume();`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', script], {
    env: { ...process.env, ...env },
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  await once(child.stdout, 'data');
  return Number(child.pid);
}

function threadsOf(pid: number) {
  return readdirSync(`/proc/${pid}/task`).map((id) => {
    const [name = '', fields = ''] = readFileSync(`/proc/${pid}/task/${id}/stat`, 'latin1').split(') ');
    return { id: Number(id), isOfKernel: name.includes('(iou-'), priority: Number(fields.split(' ')[37]) };
  });
}

const prioritiesOf = (threads: { priority: number }[]) => [...new Set(threads.map(({ priority }) => priority))];
const ownThreadsOf = (pid: number) => threadsOf(pid).filter(({ isOfKernel }) => !isOfKernel);

describe.runIf(mayUseRealtime)('real-time priority', { timeout: 60_000 }, () => {
  it('covers the helper threads, for which the main thread may have to wait', async () => {
    const threads = ownThreadsOf(await idleNode('realtime.setRealtime(3)'));
    expect(threads.length).toBeGreaterThan(4);
    expect(prioritiesOf(threads)).toEqual([3]);
  });

  it('is given to and taken from every thread of another process', async () => {
    const pid = await idleNode();
    expect(setRealtime(2, pid).ok).toBe(true);
    expect(prioritiesOf(ownThreadsOf(pid))).toEqual([2]);
    expect(setNormalPriority('for this process alone', pid).ok).toBe(true);
    expect(prioritiesOf(threadsOf(pid))).toEqual([0]);
  });

  it('leaves out the polling threads of io_uring', async ({ skip }) => {
    const pid = await idleNode('', { UV_USE_IO_URING: '1' });
    expect(setRealtime(2, pid).ok).toBe(true);
    const polling = threadsOf(pid).filter(({ isOfKernel }) => isOfKernel);
    if (polling.length === 0) skip('this Node.js or kernel does not use io_uring');
    expect(prioritiesOf(polling)).toEqual([0]);
  });

  it('can be limited to the main thread', async () => {
    const pid = await idleNode('realtime.setMainThreadRealtime(3)');
    expect(threadsOf(pid).filter(({ priority }) => priority > 0)).toMatchObject([{ id: pid, priority: 3 }]);
  });
});
