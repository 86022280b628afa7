import { mkdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { rehearsalSteps } from '../../../../src/admin/procedures/rehearsal/host-steps.ts';
import type { Acceptance } from '../../../../src/protocol/readiness.ts';
import type { RehearsalFinding } from '../../../../src/protocol/rehearsal.ts';
import type { CheckContext } from '../../../../src/readiness/check.ts';
import { rehearsalCheck } from '../../../../src/readiness/rehearsal/check.ts';
import { type Records, readRehearsal, writeRehearsal } from '../../../../src/readiness/rehearsal/record.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { contextOf, put } from '../units/fixture.ts';

const changedMs = vi.hoisted(() => new Map<unknown, number>());
vi.mock('node:fs', async (original) => {
  const fs = await original<typeof import('node:fs')>();
  const lstatSync: unknown = (...args: Parameters<typeof fs.lstatSync>) =>
    changedMs.has(args[0]) ? { ctimeMs: changedMs.get(args[0]) } : fs.lstatSync(...args);
  return { ...fs, lstatSync };
});

const minute = 60_000;
let folder: string;
let beganMs: number;
beforeEach(() => {
  folder = temporaryDirectory();
  changedMs.clear();
  writeRehearsal(folder, 'setting', { serial: 1, isOn: true });
  put(`${folder}/site.ini`, '');
  beganMs = Date.now() + 3_600_000;
  vi.useFakeTimers({ toFake: ['Date'] });
});
afterEach(() => vi.useRealTimers());

const blocker: RehearsalFinding = { kind: 'start', level: 'blocker', text: 'no start', items: { unit: 'failed' } };
const file = (state: string): RehearsalFinding => ({
  kind: 'files',
  level: 'warning',
  text: 'differs',
  items: { '/etc/a': state },
});
const store = (findings: RehearsalFinding[] = [], more: Partial<Records['result']> = {}) =>
  writeRehearsal(folder, 'result', {
    startedMs: [beganMs],
    covered: ['shop'],
    resources: [{ resource: 'shop', node: 'node1', control: 'node2', checked: [], findings }],
    passedMs: {},
    watched: [`${folder}/site.ini`],
    ...more,
  });
const peerSays = (state: string, setting = { serial: 1, isOn: true }) => JSON.stringify({ setting, state });
async function checkAfter(minutes: number, more: Partial<CheckContext> = {}, acceptance?: Acceptance) {
  vi.setSystemTime(beganMs + minutes * minute);
  const directories = { haDir: folder, stateDir: folder, runDir: folder };
  const context = contextOf([], { self: 'node1', peer: 'node2', directories, fromPeer: peerSays('current'), ...more });
  return rehearsalCheck(acceptance).run(context);
}
const asks = async (...args: Parameters<typeof checkAfter>) => (await checkAfter(...args)).asksForRehearsal;
/** The last rehearsal began before the watched file was written. */
const beforeChange = () => ({ startedMs: [beganMs - 70 * minute] });

describe('the automatic rehearsal', () => {
  it('is due after a day', async () => {
    store();
    expect([await asks(23 * 60), await asks(25 * 60)]).toEqual([false, true]);
  });

  it('is due after a change of a watched file, of the resources, or on the peer', async () => {
    store([], beforeChange());
    expect(await asks(5)).toBe(true);
    store([], { covered: [] });
    expect(await asks(5)).toBe(true);
    store();
    expect([await asks(5), await asks(5, { fromPeer: peerSays('due') })]).toEqual([false, true]);
  });

  it.each(['/var/lib/dpkg/status', '/var/lib/rpm/rpmdb.sqlite', '/etc/passwd', 'site.ini', 'rehearsal.d'])(
    'is due once %s has changed and then been left alone',
    async (path) => {
      store();
      changedMs.set(resolve(folder, path), beganMs + 5 * minute);
      expect([await asks(4), await asks(5.1), await asks(6)]).toEqual([false, false, true]);
    },
  );

  it('is repeated after a quarter of an hour while a finding stands', async () => {
    store([blocker]);
    expect([await asks(14), await asks(16)]).toEqual([false, true]);
  });

  it('is hourly while files keep changing', async () => {
    store([], { covered: [], startedMs: [10, 11, 12, 13, 14, 15].map((minutes) => beganMs - minutes * minute) });
    expect([await asks(5), await asks(55)]).toEqual([false, true]);
  });

  it('waits for a command on the peer, for a peer of this release, and on the node that does not decide', async () => {
    const others = [{ fromPeer: peerSays('busy') }, { fromPeer: undefined }, { self: 'node2', peer: 'node1' }, {}];
    const answers = [];
    for (const more of others) answers.push(await asks(5, more));
    expect(answers).toEqual([false, false, false, true]);
  });

  it("is off on an upgraded pair, and a replaced host adopts its peer's setting", async () => {
    const stateDir = temporaryDirectory();
    const directories = { haDir: folder, stateDir, runDir: folder };
    expect(await asks(5, { directories, fromPeer: peerSays('current', { serial: 0, isOn: false }) })).toBe(false);
    expect(await asks(5, { directories })).toBe(true);
    expect(readRehearsal(stateDir, 'setting').isOn).toBe(true);
  });

  it("follows its peer's setting only when it has stored it", async () => {
    const stateDir = `${folder}/state`;
    const directories = { haDir: folder, stateDir, runDir: folder };
    await expect(asks(5, { directories })).rejects.toThrow('ENOENT');
    mkdirSync(stateDir);
    expect(await asks(5, { directories })).toBe(true);
  });
});

it('counts the setting as chosen, unless the command that wrote it was undone', async () => {
  const undone = { serial: 2, isOn: false, isDefault: true };
  expect((await checkAfter(5)).rehearsal).toMatchObject({ isOn: true, isChosen: true });
  const { rehearsal } = await checkAfter(5, { fromPeer: peerSays('current', undone) });
  expect(rehearsal).toMatchObject({ isOn: false, isChosen: false });
});

describe("a rehearsal's finding", () => {
  it('blocks nothing once a patch has outdated it, and the next rehearsal is due', async () => {
    store([blocker]);
    await rehearsalSteps.on({ stateDir: folder } as never).outdate({});
    expect(await checkAfter(5)).toMatchObject({ findings: [{ level: 'warning' }], asksForRehearsal: true });
  });

  it('blocks a failover only until a file changes, because that may be the repair', async () => {
    store([blocker]);
    expect((await checkAfter(5)).findings).toMatchObject([{ resource: 'shop', level: 'blocker' }]);
    store([blocker], beforeChange());
    expect((await checkAfter(5)).findings).toMatchObject([{ level: 'warning' }]);
  });

  it('stays accepted until a host changes the file again', async () => {
    store([file('1')]);
    expect((await checkAfter(5)).findings).toMatchObject([{ differences: ['/etc/a'] }]);
    await checkAfter(5, {}, { scope: 'present', names: ['/etc/a'] });
    expect((await checkAfter(6)).findings).toEqual([]);
    store([file('2')]);
    expect((await checkAfter(7)).findings).toHaveLength(1);
  });

  it('cannot be accepted if it is a blocker', async () => {
    store([blocker]);
    expect((await checkAfter(5, {}, { scope: 'present', names: [] })).findings).toHaveLength(1);
  });
});
