/** Waits until the services in a sandbox have finished starting. It observes their work, because a unit is often active long before. */
import { readdirSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { readStart } from '../../io/files/file-start.ts';

const pollMs = 250;
const quietMs = 2000;
/** A service that never rests is asked this long after it has opened its ports. */
const restlessMs = 20_000;
const startMsMax = 120_000;
const idleShare = 0.05;

const usedMs = (): number =>
  Number(/usage_usec (\d+)/.exec(readStart('/sys/fs/cgroup/system.slice/cpu.stat', 256))?.[1] ?? 0) / 1000;

const waitingProcesses = (): string[] =>
  readdirSync('/proc').filter(
    (name) =>
      /^\d+$/.test(name) && Number(name) !== process.pid && /\) [RD] /.test(readStart(`/proc/${name}/stat`, 64)),
  );

export async function untilStable(isReady: () => Promise<boolean>, patienceMs: number): Promise<void> {
  const beganMs = performance.now();
  let [used, busyAtMs, readyAtMs] = [usedMs(), beganMs, Number.POSITIVE_INFINITY];
  let waiting: string[][] = [[], [], []];
  for (let nowMs = beganMs; nowMs - beganMs < startMsMax && nowMs - readyAtMs < restlessMs;) {
    await delay(pollMs);
    const before = used;
    [used, nowMs] = [usedMs(), performance.now()];
    waiting = [...waiting.slice(1), waitingProcesses()];
    // On a busy host, a process may keep wanting the processor or the disk, and get little.
    const isStarved = waiting[0]!.some((pid) => waiting.every((sample) => sample.includes(pid)));
    if (used - before > idleShare * pollMs || isStarved) busyAtMs = nowMs;
    if (readyAtMs > nowMs && (await isReady())) readyAtMs = nowMs;
    if (nowMs - busyAtMs >= (readyAtMs <= nowMs ? quietMs : patienceMs)) return;
  }
}
