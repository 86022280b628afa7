/** The checks of the suite `hosts` for a disk that loses writes, fills up, hangs and fails. */
import { setTimeout as sleep } from 'node:timers/promises';
import { reportCheck } from '../../support/results.ts';
import type { Host } from './host.ts';

const text: string = 'written\n';

async function writes(host: Host, file: string, ...options: readonly string[]): Promise<boolean> {
  return (await host.run(['dd', `of=${file}`, ...options], { input: text })).code === 0;
}

async function powerCycle(host: Host): Promise<void> {
  await host.powerOff();
  await host.powerOn();
}

async function checkPowerCut(host: Host): Promise<void> {
  const state = '/var/lib/heartbeat/unsynced';
  await host.must(['install', '-D', '/dev/null', state]);
  await host.must(['tee', '/srv/set-up', state], { input: text });
  await host.syncSetUp();
  host.write('/srv/replaced', 'old\n');
  await host.must(['tee', '/srv/unsynced', '/srv/new'], { input: text });
  await host.must(['mv', '/srv/new', '/srv/replaced']);
  await writes(host, '/srv/synced', 'conv=fsync');
  host.write('/srv/of/test', text);
  await powerCycle(host);
  reportCheck('a power cut keeps a synced write', host.read('/srv/synced') === text);
  reportCheck('it loses an unsynced write', host.read('/srv/unsynced') === '');
  reportCheck('it empties a file that was replaced without a sync', host.read('/srv/replaced') === '');
  reportCheck(
    'it keeps the files of the test',
    host.read('/srv/of/test') === text && host.read('/srv/set-up') === text,
  );
  reportCheck("the sync of the set-up omits Pairbeat's state", host.read(state) === '');
  reportCheck('the package is whole after the cut', (await host.must(['dpkg', '--verify', 'pairbeat'])) === '');
}

async function checkFullDisk(host: Host): Promise<void> {
  await host.fillDisk();
  reportCheck('a full disk takes no file', !(await writes(host, '/srv/full')));
  await powerCycle(host);
  const { stderr } = await host.run(['fallocate', '--length=100M', '/srv/large']);
  reportCheck('it is still full after a power cut', stderr.includes('No space'), stderr);
  await host.freeDisk();
  reportCheck('a freed disk takes files', await writes(host, '/srv/full'));
}

async function checkHungDisk(host: Host): Promise<void> {
  await host.disk.hang();
  const delayed = writes(host, '/srv/delayed');
  reportCheck('a write to a hung disk waits', await Promise.race([delayed.then(() => false), sleep(2000, true)]));
  host.disk.unhang();
  reportCheck('it succeeds when the hang ends', await delayed);
  await host.disk.hang();
  const lost = writes(host, '/srv/lost', 'conv=fsync');
  await sleep(1000);
  await powerCycle(host);
  reportCheck('a power cut loses the waiting write', !(await lost) && host.read('/srv/lost') === '');
  reportCheck('and ends the hang', await writes(host, '/srv/lost'));
}

async function checkFailedDisk(host: Host): Promise<void> {
  host.disk.fail();
  const { stderr } = await host.run(['dd', 'of=/srv/failed'], { input: text });
  reportCheck('a failed disk answers with I/O errors', stderr.includes('Input/output error'), stderr);
  await powerCycle(host);
  reportCheck('it works after a power cut', (await writes(host, '/srv/failed')) && host.read('/srv/synced') === text);
}

export async function checkDisk(host: Host): Promise<void> {
  for (const check of [checkPowerCut, checkFullDisk, checkHungDisk, checkFailedDisk]) await check(host);
}
