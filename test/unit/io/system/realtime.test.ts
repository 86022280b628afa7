import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { setNormalPriority, setRealtime } from '../../../../src/io/system/realtime.ts';
import { soon } from '../../../support/soon.ts';

const mayUseRealtime = spawnSync('chrt', ['-r', '3', 'true']).status === 0;
const module = new URL('../../../../src/io/system/realtime.ts', import.meta.url).href;

/** Starts a Node.js that has used its thread pool, and that has run the statement. */
async function idleNode(statement = '') {
  const script = `import * as realtime from ${JSON.stringify(module)};
    ${statement};
    await (await import('node:fs/promises')).stat('/');
    console.log('ready');
    process.stdin.resume();`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', script]);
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
    // This is io_uring_setup(2) with IORING_SETUP_SQPOLL, which Node.js itself does not use.
    const pid =
      await idleNode(`const call = (await import('koffi')).default.load(null).func('long syscall(long, long, void *)');
      call(425, 1, Buffer.alloc(120).fill(2, 8, 9))`);
    const hasRing = readdirSync(`/proc/${pid}/fd`).some((fd) =>
      readlinkSync(`/proc/${pid}/fd/${fd}`).includes('io_uring'),
    );
    if (!hasRing) skip('this kernel does not permit io_uring');
    const polling = () => threadsOf(pid).filter(({ isOfKernel }) => isOfKernel);
    await soon(() => expect(polling()).not.toEqual([]));
    expect(setRealtime(2, pid).ok).toBe(true);
    expect(prioritiesOf(polling())).toEqual([0]);
  });

  it('can be limited to the main thread', async () => {
    const pid = await idleNode('realtime.setMainThreadRealtime(3)');
    expect(threadsOf(pid).filter(({ priority }) => priority > 0)).toMatchObject([{ id: pid, priority: 3 }]);
  });
});
