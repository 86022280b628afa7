/** A timer's last finished run reaches the peer's stamp, and an unfinished one does not. */
import { mkdtempSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { TimerRuns } from '../../../src/daemon/units/timer-runs.ts';
import { timerStamps } from '../../../src/io/files/timer-stamps.ts';

const unit = 'invoice.timer';
const [yesterday, today, now, nextYear] = [1000, 2000, 3000, 9000];
const inHaresources = { kind: 'script', type: 'systemd', args: [unit] };
const inCib = { kind: 'call', type: `systemd:${unit}`, args: [] };
const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

function boot(stamp: number | undefined, state: string | undefined, resource: object = inCib, isShared = false) {
  const peerHidden = new Map<string, string>();
  const crm = { resources: [{ id: 'job', ...(isShared && { isShared }) }] };
  const groups = [{ key: 'job', configuration: { resources: [resource] } }];
  let run = (): unknown => undefined;
  const host = {
    stamp,
    state,
    isFull: false,
    questions: 0,
    logged: [] as string[],
    send: (_name: string, _value: string): void => {},
    receive(name: string, value: string): void {
      peerHidden.set(name, value);
      runs.afterStep();
    },
    async poll(times = 1): Promise<void> {
      for (let done = 0; done < times; done += 1) await Promise.all([run(), settled()]);
    },
    async stop(more = {}): Promise<void> {
      runs.beforeOperation({ action: 'stop', resource, ...more } as never);
      await settled();
      host.state = 'dead';
    },
  };
  const runs = new TimerRuns({
    node: () => ({ groups, options: { crm }, attributes: { peerHidden } }) as never,
    stamps: {
      read: async () => host.stamp,
      async write(_, timeMs) {
        if (host.isFull) throw new Error('ENOSPC');
        host.stamp = timeMs;
      },
    },
    programs: {
      async property() {
        host.questions += 1;
        return host.state;
      },
    },
    publish: (name, value) => host.send(name, value),
    activity: {
      follow(follower) {
        run = follower.run;
        return () => {};
      },
    },
    wallMs: () => now,
    log: { write: (_: string, { code }: { code: string }) => host.logged.push(code) } as never,
  });
  runs.begin();
  return host;
}

async function pair(passiveStamp?: number, resource?: object, isShared?: boolean) {
  const active = boot(yesterday, 'waiting', resource, isShared);
  const passive = boot(passiveStamp, 'dead', resource, isShared);
  [active.send, passive.send] = [passive.receive, active.receive];
  await active.poll();
  await passive.poll();
  return { active, passive };
}

describe('the runs of a timer', () => {
  it.each([inCib, inHaresources])('reach the peer when they have finished, for a $kind', async (resource) => {
    const { active, passive } = await pair(1, resource);
    Object.assign(active, { stamp: today, state: 'running' });
    await active.poll();
    expect(passive.stamp).toBe(yesterday);
    active.state = 'waiting';
    await active.poll();
    expect(passive.stamp).toBe(today);
  });

  it('give a stamp to a peer that has none, which would not make up a missed run', async () => {
    expect((await pair()).passive.stamp).toBe(yesterday);
  });

  it('include one that has ended since the last poll, when the timer is stopped', async () => {
    const { active, passive } = await pair();
    active.stamp = today;
    await active.stop();
    expect(passive.stamp).toBe(today);
  });

  it('exclude one that a stop ends, on both hosts', async () => {
    const { active, passive } = await pair();
    Object.assign(active, { stamp: today, state: 'running' });
    await active.stop();
    await active.poll();
    expect([active.stamp, passive.stamp]).toEqual([yesterday, yesterday]);
  });

  it('exclude one that a stop has ended before systemd answers', async () => {
    const { active, passive } = await pair();
    Object.assign(active, { stamp: today, state: 'running' });
    await active.poll();
    active.state = 'dead';
    await active.stop();
    expect([active.stamp, passive.stamp]).toEqual([yesterday, yesterday]);
  });

  it('keep the stamp of a removed resource, whose job may go on', async () => {
    const { active } = await pair();
    Object.assign(active, { stamp: today, state: 'running' });
    await active.stop({ isDeleted: true });
    expect(active.stamp).toBe(today);
  });

  it('do not count while systemd does not answer', async () => {
    const { active, passive } = await pair();
    Object.assign(active, { stamp: today, state: undefined });
    await active.poll();
    expect(passive.stamp).toBe(yesterday);
  });

  it('are not set back by a peer that returns with an old stamp', async () => {
    const [active, returned] = [boot(today, 'waiting'), boot(yesterday, 'dead')];
    [active.send, returned.send] = [returned.receive, active.receive];
    await returned.poll();
    await active.poll();
    expect([active.stamp, returned.stamp]).toEqual([today, today]);
  });

  it('replace a stamp that a wrong clock has put into the future', async () => {
    const { active, passive } = await pair(nextYear);
    expect([active.stamp, passive.stamp]).toEqual([yesterday, yesterday]);
  });

  it('stay separate in a clone', async () => {
    expect((await pair(1, inCib, true)).passive.stamp).toBe(1);
  });

  it('are stored when a full disk has room again, with one warning', async () => {
    const { active, passive } = await pair();
    [active.stamp, passive.isFull] = [today, true];
    await active.poll();
    await passive.poll(3);
    passive.isFull = false;
    await passive.poll();
    expect(passive).toMatchObject({ stamp: today, logged: ['timer-run-not-stored'] });
  });

  it('start no process between runs, and few during a long one', async () => {
    const { active } = await pair();
    await active.poll(10);
    expect(active.questions).toBe(1);
    Object.assign(active, { stamp: today, state: 'running' });
    await active.poll(130);
    expect(active.questions).toBe(51);
  });
});

it('writes a stamp as systemd reads it, and follows no link', async () => {
  const root = mkdtempSync(join(tmpdir(), 'stamps-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const stamps = timerStamps(join(root, 'timers'));
  expect(await stamps.read(unit)).toBeUndefined();
  await stamps.write(unit, 1_700_000_000_123);
  expect(await stamps.read(unit)).toBe(1_700_000_000_123);
  expect(statSync(join(root, 'timers/stamp-invoice.timer')).mtime.getUTCFullYear()).toBe(2023);
  writeFileSync(join(root, 'other'), '');
  symlinkSync(join(root, 'other'), join(root, 'timers/stamp-link.timer'));
  await expect(stamps.write('link.timer', 1)).rejects.toThrow('ELOOP');
});
