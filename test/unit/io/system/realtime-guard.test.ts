import { beforeEach, expect, it } from 'vitest';
import { createRealtimeGuard, type RealtimeGuard, type Scheduler } from '../../../../src/io/system/realtime-guard.ts';

interface FakeProcess {
  cpuUs: number;
  waitUs: number;
  realtimePriority?: number;
}

const [daemonPid, hostPid] = [1, 2];
let nowUs: number;
let processes: Map<number, FakeProcess>;
let events: string[];
let inDaemon: RealtimeGuard;
let inHost: RealtimeGuard;

const scheduler: Scheduler = {
  read: (pid) => structuredClone(processes.get(pid)),
  drop: (pid) => delete processes.get(pid)?.realtimePriority,
  restore: (pid, realtimePriority) => Boolean(Object.assign(processes.get(pid) ?? {}, { realtimePriority })),
};

beforeEach(() => {
  [nowUs, events] = [0, []];
  processes = new Map([daemonPid, hostPid].map((pid) => [pid, { cpuUs: 0, waitUs: 0, realtimePriority: 10 + pid }]));
  const note = (what: string) => (name: string) => void events.push(`${nowUs / 1e6} s: ${name} ${what}`);
  const common = { nowUs: () => nowUs, pids: () => ({ daemon: daemonPid, 'agent host': hostPid }), scheduler };
  inDaemon = createRealtimeGuard({ ...common, dropped: note('dropped by the daemon'), restored: note('restored') });
  inHost = createRealtimeGuard({ ...common, dropped: note('dropped by the host') });
  for (const guard of [inHost, inDaemon]) guard.check();
});

/** The process runs and waits for these shares of the time. Only the given guards reach their timers. */
function pass(seconds: number, pid: number, { cpu = 0, wait = 0 }, guards = [inHost, inDaemon]): void {
  const process = processes.get(pid)!;
  for (let second = 0; second < seconds; second++) {
    nowUs += 1e6;
    process.cpuUs += cpu * 1e6;
    process.waitUs += wait * 1e6;
    for (const guard of guards) guard.check();
  }
}

it('leaves a process alone that is busy for a few seconds, or moderately busy for an hour', () => {
  pass(4, daemonPid, { cpu: 1 });
  pass(10, daemonPid, {});
  pass(3600, daemonPid, { cpu: 0.45 });
  expect([events, inDaemon.suspended()]).toEqual([[], []]);
});

it('drops a daemon that never reaches its timers, and the daemon notices that afterwards', () => {
  pass(20, daemonPid, { cpu: 1 }, [inHost]);
  inDaemon.check();
  expect([events, inDaemon.suspended()]).toEqual([['5 s: daemon dropped by the host'], ['daemon']]);
});

it('drops an agent host that never reaches its timers', () => {
  pass(20, hostPid, { cpu: 1 }, [inDaemon]);
  expect([events, inDaemon.suspended()]).toEqual([['5 s: agent host dropped by the daemon'], ['agent host']]);
});

it('drops a daemon that uses two thirds of a CPU, also without the help of its agent host', () => {
  pass(20, daemonPid, { cpu: 0.63 }, [inDaemon]);
  expect(events).toEqual(['8 s: daemon dropped by the daemon']);
});

it('drops a busy daemon that shares its CPU with another busy real-time process', () => {
  pass(20, daemonPid, { cpu: 0.47, wait: 0.53 }, [inDaemon]);
  expect(events).toEqual(['8 s: daemon dropped by the daemon']);
});

it('leaves a daemon alone that mostly waits for another real-time process', () => {
  pass(60, daemonPid, { cpu: 0.1, wait: 0.9 });
  expect(events).toEqual([]);
});

it('does not count the CPU time that a starting daemon used at normal priority', () => {
  processes.delete(daemonPid);
  inHost.check();
  processes.set(daemonPid, { cpuUs: 0, waitUs: 0 });
  pass(8, daemonPid, { cpu: 1 }, [inHost]);
  scheduler.restore(daemonPid, 11);
  pass(20, daemonPid, { cpu: 0.01 }, [inHost]);
  expect(events).toEqual([]);
});

it('gives the priority back after a quiet minute, and after two minutes the next time', () => {
  for (let round = 0; round < 2; round++) {
    pass(5, hostPid, { cpu: 1 });
    pass(195, hostPid, { cpu: 0.01 });
  }
  expect(events.filter((event) => event.endsWith('restored'))).toEqual([
    '65 s: agent host restored',
    '325 s: agent host restored',
  ]);
  expect([processes.get(hostPid)?.realtimePriority, inDaemon.suspended()]).toEqual([12, []]);
});

it('keeps a process at normal priority that only looks quiet because it waits for a CPU', () => {
  pass(5, daemonPid, { cpu: 1 });
  pass(600, daemonPid, { cpu: 0.05, wait: 0.95 });
  expect(inDaemon.suspended()).toEqual(['daemon']);
});

it('gives the priority back to a quiet process on a loaded machine', () => {
  pass(5, daemonPid, { cpu: 1 });
  pass(60, daemonPid, { cpu: 0.02, wait: 0.5 });
  expect(inDaemon.suspended()).toEqual([]);
});

it('clears the alarm about an agent host that has exited', () => {
  pass(5, hostPid, { cpu: 1 });
  processes.delete(hostPid);
  inDaemon.check();
  expect(inDaemon.suspended()).toEqual([]);
});

it.each([0, 0.5, 1, 2, 3, 3.5])('checks idle processes less often, and still ends a loop in time (%s)', (offset) => {
  const loopFromUs = (101 + offset) * 1e6;
  let idleChecks = 0;
  for (let delayMs = 1000; events.length === 0 && nowUs < 2 * loopFromUs; delayMs = inHost.check()) {
    nowUs += delayMs * 1000;
    processes.get(daemonPid)!.cpuUs = Math.max(0, nowUs - loopFromUs);
    if (nowUs < loopFromUs) idleChecks++;
  }
  expect(idleChecks).toBeLessThan(30);
  expect(nowUs - loopFromUs).toBeLessThan(6e6);
});

it('does not take a pause between two bursts for idleness', () => {
  pass(3, daemonPid, { cpu: 1 }, [inHost]);
  pass(4, daemonPid, {}, [inHost]);
  pass(3, daemonPid, { cpu: 1 }, [inHost]);
  expect(events).toEqual(['9 s: daemon dropped by the host']);
});
