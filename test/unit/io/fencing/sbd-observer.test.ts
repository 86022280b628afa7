/** Tests how the state of the `sbd` daemon is read from a copy of /proc and from the output of the `sbd` command. */

import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { type FenceDevice, readParameters } from '../../../../src/core/config/fencing/fence-device.ts';
import { doubtAbout } from '../../../../src/core/config/runtime/watchdog-driver.ts';
import { SbdObserver } from '../../../../src/io/fencing/sbd-observer.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

const uuid = '6b1d7a52-90c1-4a8e-8d0c-5f3f0d1c2e4b';
const dump = `==Dumping header on disk /dev/vdc\nUUID               : ${uuid}\nTimeout (watchdog) : 10\nTimeout (msgwait)  : 20\n`;
let procDir = '';

beforeEach(() => {
  procDir = temporaryDirectory();
});

function addProcess(pid: number, title: string, { userId = 0, children = '', opened = '/dev/null' } = {}): void {
  const directory = join(procDir, String(pid));
  for (const folder of ['fd', `task/${pid}`]) mkdirSync(join(directory, folder), { recursive: true });
  const files = {
    comm: 'sbd\n',
    cmdline: `${title}\0\0`,
    status: `Uid:\t${userId}\n`,
    [`task/${pid}/children`]: children,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  symlinkSync(opened, join(directory, 'fd/3'));
}

function addDaemon({ slot = 1, opened = '/dev/watchdog', userId = 0 } = {}): void {
  addProcess(40, 'sbd: inquisitor', { userId, children: '41 ', opened });
  addProcess(41, `sbd: watcher: /dev/vdc - slot: ${slot} - uuid: ${uuid}`);
}

/** Returns a function that observes twice, because the commands answer in the background. */
function observing(devices: readonly FenceDevice[] = [], identity = 'i6300ESB timer', isGuest = true) {
  const outputs = { dump, list: '0\tnode2\tclear\t\n1\tnode1\tclear\t\n' };
  const observer = new SbdObserver({
    node: 'node1',
    command: (disk, command) => Promise.resolve(disk === '/dev/vdc' ? outputs[command] : ''),
    defaultDisks: () => ['/dev/vdc'],
    listedDriver: () => ({ identity, hasMagicClose: true }),
    isReliable: (driver) => doubtAbout(driver, isGuest, undefined) === undefined,
    nowMs: () => 0,
    procDir,
  });
  return () => observer.observe(devices).then(() => observer.observe(devices));
}

it('finds a daemon that works, keeps a disk that fails, and notices the end of the daemon', async () => {
  addDaemon();
  const observe = observing();
  expect((await observe()).daemon).toEqual({ kind: 'watching', pid: 40, disks: [uuid] });
  rmSync(join(procDir, '41'), { recursive: true });
  expect((await observe()).daemon).toEqual({ kind: 'watching', pid: 40, disks: [uuid] });
  rmSync(join(procDir, '40'), { recursive: true });
  expect((await observe()).daemon).toEqual({ kind: 'not-running' });
});

it.each([
  [{ opened: '/dev/null' }, 'no-watchdog'],
  [{ slot: 0 }, 'no-slot'],
  [{ userId: 54_321 }, 'not-running'],
])('judges a daemon with %o as %s', async (changes, kind) => {
  addDaemon(changes);
  expect((await observing()()).daemon).toEqual({ kind });
});

it.each([
  ['fence_sbd', 'devices=/dev/vdc', true],
  ['fence_sbd', 'method=cycle', true],
  ['fence_sbd', 'devices=/dev/vdc,/dev/missing', false],
  ['external/sbd', 'sbd_device=/dev/missing', false],
  ['external/sbd', '/dev/vdc no no', true],
])('knows the headers of %s %s: %s', async (type, text, isKnown) => {
  const { headers } = await observing([
    { name: 'd', type, kind: 'agent', parameters: readParameters(text.split(' ')) },
  ])();
  expect(headers).toEqual(isKnown ? { d: [{ uuid, watchdogSeconds: 10, msgwaitSeconds: 20 }] } : {});
});

it('reports the two stages of a TCO timer, and does not count an untested one in a guest', async () => {
  addDaemon();
  expect((await observing([], 'iTCO_wdt', false)()).daemon).toMatchObject({ kind: 'watching', isTwoStage: true });
  expect((await observing([], 'iTCO_wdt', true)()).daemon).toEqual({ kind: 'weak-watchdog' });
});
