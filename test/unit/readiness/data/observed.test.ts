import { spawn, spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { processesUsing } from '../../../../src/admin/procedures/volume/folder.ts';
import type { Acceptance } from '../../../../src/protocol/readiness.ts';
import type { CheckContext } from '../../../../src/readiness/check.ts';
import { dataCheck } from '../../../../src/readiness/data/check.ts';
import { staysMounted } from '../../../../src/readiness/data/choices.ts';
import { type ClosedFile, ClosedFiles } from '../../../../src/readiness/data/closed-files.ts';
import { presentData } from '../../../../src/readiness/data/present-data.ts';
import { call } from '../../../../src/readiness/sandbox/calls.ts';
import { parseProperties } from '../../../../src/readiness/unit-properties.ts';
import { mountNamespace, otherUsers } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { contextOf, put, said, serviceOf } from '../units/fixture.ts';

// Few other processes write to /dev/shm. Here it counts as a folder on a disk.
vi.mock('../../../../src/readiness/data/data-files.ts', async (original) => {
  const real = await original<{ isData: (file: string) => boolean }>();
  return {
    ...real,
    isData: (file: string) => real.isData(file.replace(/^(?!\/dev\/shm)/, '/tmp').replace('/dev/shm', '/srv')),
  };
});
vi.mock('../../../../src/readiness/sandbox/sandbox.ts', () => ({
  mountsFor: () => ({ shown: [{ path: '/', type: 'ext4', isWritable: true }], hidden: [] }),
}));

// The kernel counts no written bytes in /dev/shm.
const disk = vi.hoisted(() => ({ bytes: 0 }));
vi.mock('../../../../src/io/health/kernel-files.ts', async (original) => {
  const real = await original<{ textAt: (path: string) => string }>();
  return {
    ...real,
    textAt: (path: string) => (path.endsWith('/io') ? `write_bytes: ${disk.bytes}` : real.textAt(path)),
  };
});

vi.mock('../../../../src/core/kept-files/refusals.ts', async (original) => ({
  ...(await original<object>()),
  refusalOf: () => undefined,
}));

const pause = vi.hoisted(() => ({ meanwhile() {} }));
vi.mock('node:timers/promises', () => ({ setTimeout: async () => pause.meanwhile() }));

const mounts = vi.hoisted((): string[] => []);
vi.mock('../../../../src/readiness/containers/check.ts', () => ({ containerMountsOf: async () => mounts.splice(0) }));

let folder: string;
beforeEach(() => {
  folder = fs.mkdtempSync('/dev/shm/pairbeat-test-');
});
afterEach(() => fs.rmSync(folder, { recursive: true }));

describe('the check of the data', () => {
  let stateDir: string;
  beforeEach(() => {
    stateDir = temporaryDirectory();
  });

  async function check(closed: ClosedFile[], more: Partial<CheckContext> = {}, acceptance?: Acceptance) {
    const services = [{ ...serviceOf(`MainPID=${process.pid}`), isActive: true }];
    const directories = { haDir: stateDir, stateDir, runDir: stateDir };
    const context = contextOf([], { services, directories, ...more });
    return said(await dataCheck(acceptance, { observe() {}, take: () => closed, settlingMs: () => 0 }).run(context));
  }
  const upload = (unit: string | undefined): ClosedFile => ({
    path: put(`${folder}/uploads/a.png`, ''),
    unit,
    uid: 4711,
  });

  it('names a file that is open for writing, and no log or input', async () => {
    const open = [
      ['logs/out', 'w'],
      ['pages/a', 'r'],
      ['db/notes', 'r+'],
    ].map(([name, flags]) => fs.openSync(put(`${folder}/${name}`, ''), flags!));
    expect((await check([])).match(/^warning: shop.service keeps data in \S+/gm)).toEqual([
      `warning: shop.service keeps data in ${folder}/db,`,
    ]);
    for (const descriptor of open) fs.closeSync(descriptor);
  });

  it.each([
    ['data.mdb', '', false],
    ['store/notes', 'SQLite format 3\0', false],
    ['wal/m/1/_00001.wal', '', false],
    ['pages/start.html', '<html>', true],
  ])('for a folder with %s, offers a copy only if that is no database', async (name, content, isOffered) => {
    put(`${folder}/uploads/${name}`, content);
    expect((await check([upload('shop.service')])).includes('add files')).toBe(isOffered);
  });

  it('names the choices of each unit, also of the ninth', async () => {
    const units = [...'abcdefghij'].map((id) => `${id}.service`);
    const services = units.map((unit) => ({ ...serviceOf(`Id=${unit}`), id: unit, unit, isActive: true }));
    const closed = units.map((unit) => ({ path: put(`${folder}/${unit}/a.png`, ''), unit, uid: 4711 }));
    expect((await check(closed, { services })).match(/\S+(?= keeps data in)/g)).toEqual(units);
  });

  it('names a file that is written through a mapping, after its descriptor was closed', async () => {
    const descriptor = fs.openSync(put(`${folder}/db/counters`, 'x'), 'r+');
    const [readAndWrite, shared] = [3, 1];
    const address = call('long mmap(long, size_t, int, int, int, long)', 0, 1, readAndWrite, shared, descriptor, 0);
    fs.closeSync(descriptor);
    const text = await check([]);
    call('int munmap(long, size_t)', address, 1);
    expect(text).toContain(`keeps data in ${folder}/db,`);
  });

  it('names no file that a proxy moves into its cache soon, and withdraws the finding after a slow answer', async () => {
    const answer = `${folder}/proxy/0001`;
    const [quick, slow] = [fs.openSync(put(answer, ''), 'w'), () => fs.openSync(put(answer, ''), 'w')];
    const cache = () => fs.renameSync(answer, put(`${folder}/cache/page`, ''));
    vi.spyOn(pause, 'meanwhile').mockImplementationOnce(cache);
    expect(await check([])).toBe('');
    const descriptors = [quick, slow()];
    expect(await check([])).toContain(`${folder}/proxy`);
    cache();
    expect(await check([])).toBe('');
    for (const descriptor of descriptors) fs.closeSync(descriptor);
  });

  it('keeps the finding for a queue that is empty again', async () => {
    const mail = upload('shop.service');
    const descriptor = fs.openSync(mail.path, 'a');
    await check([]);
    fs.closeSync(descriptor);
    await check([mail]);
    fs.rmSync(mail.path);
    expect(await check([])).toContain(`${folder}/uploads`);
  });

  it('names the folders that a container may write, unless a volume has them', async () => {
    mounts.push('/var/lib', '/opt');
    const text = await check([], { isOnClusterMount: (path) => path === '/opt' });
    expect(text.match(/(?<=keeps data in )[^,]+/g)).toEqual(['/var/lib']);
  });

  it('keeps a finding until the unit runs without its folder, whose disk may only be missing', async () => {
    await check([upload('shop.service')]);
    fs.rmSync(`${folder}/uploads`, { recursive: true });
    expect(await check([], { services: [serviceOf()] })).toContain(`${folder}/uploads`);
    expect(await check([])).toBe('');
  });

  it('keeps the folder that the daemon has recorded, although the file of folders lacks it', async () => {
    upload('shop.service');
    const services = [{ ...serviceOf(), isActive: true, dataFolder: `${folder}/uploads` }];
    expect(await check([], { services })).toContain(`${folder}/uploads`);
  });

  it('ends a finding when a volume has the file, or the loss is accepted', async () => {
    await check([upload('shop.service')]);
    expect(await check([], { isOnClusterMount: (path) => path.endsWith('a.png') })).toBe('');
    expect(await check([upload('shop.service')], {}, { scope: 'always', names: [`${folder}/`] })).toBe('');
    expect(await check([upload('shop.service')], {}, { scope: 'present', names: [] })).toContain('warning');
  });

  it.each([
    ['call', false],
    ['script', true],
  ] as const)('says for a resource of the kind %s that its commands need crm mode: %s', async (kind, says) => {
    const text = await check([upload('shop.service')], { services: [{ ...serviceOf(), kind }] });
    expect([text.includes('keeps data'), text.includes('need crm mode')]).toEqual([true, says]);
  });

  it("ignores the files of the cluster's database", async () => {
    const resources = [{ parameters: { pgdata: `${folder}/uploads` } }] as never;
    expect(await check([upload('shop.service')], { resources })).toBe('');
  });

  it("names a service's empty folder in /var/lib, where it may save at its stop", () => {
    const properties = parseProperties(`Id=../..${folder}/broker.service`);
    fs.mkdirSync(`${folder}/broker`);
    if (process.getuid!() === 0) fs.chownSync(`${folder}/broker`, 4711, 4711);
    expect(presentData(properties, () => true)).toMatchObject([{ folder: `/var/lib/../..${folder}/broker` }]);
    fs.mkdirSync(`${folder}/broker/dev`);
    expect(presentData(properties, () => true)).toEqual([]);
  });

  it("ignores another unit's file, and that of an ended process of another user", async () => {
    expect(await check([upload('backup.service'), upload(undefined)])).toBe('');
  });

  it('counts a declared state folder while it is empty, and not while it holds only a cache', () => {
    const properties = parseProperties(`Id=shop.service\nStateDirectory=../..${folder}/state`);
    fs.mkdirSync(`${folder}/state`);
    expect(presentData(properties, () => true)).toHaveLength(1);
    put(`${folder}/state/cache/page`, '');
    expect(presentData(properties, () => true)).toEqual([]);
  });
});

it('observes no disk that somebody has mounted for a while', () => {
  const paths = ['/', '/var', '/srv/shop', '/data', '/mnt/usb', '/backup', '/variants'];
  expect(paths.filter((path) => staysMounted(path, '/dev/sdb1 /data ext4 defaults 0 2\n'))).toEqual(paths.slice(0, 4));
});

describe('the observer of closed files', () => {
  needs(mountNamespace, otherUsers);
  const unit = /^0::.*\/(.*)/m.exec(fs.readFileSync('/proc/self/cgroup', 'utf8'))![1]!;
  let observer: ClosedFiles;
  const taken = (): string[] => {
    vi.advanceTimersByTime(3000);
    return observer
      .take()
      .flatMap((one) => (one.path.startsWith(folder) ? `${one.path.slice(folder.length)} ${one.unit === unit}` : []));
  };

  beforeEach(() => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    observer = new ClosedFiles();
    observer.observe([{ name: unit }], ['/dev/shm']);
  });
  afterEach(() => {
    observer.observe([], []);
    vi.useRealTimers();
  });

  it('reports a file under the name that it gets afterwards, and no deleted one', () => {
    put(`${folder}/mail/tmp/1`, 'mail');
    put(`${folder}/body/1`, 'request');
    vi.advanceTimersByTime(500);
    fs.renameSync(`${folder}/mail/tmp/1`, `${folder}/mail/1`);
    fs.rmSync(`${folder}/body/1`);
    expect(taken()).toEqual(['/mail/1 true']);
    expect(taken()).toEqual([]);
  });

  it('asks for a check when a folder gets its first data, and has a planned move wait for that', () => {
    const onNewFolder = vi.fn();
    observer.observe([], []);
    observer = new ClosedFiles(onNewFolder);
    observer.observe([{ name: unit }], ['/dev/shm']);
    put(`${folder}/uploads/1`, 'picture');
    vi.advanceTimersByTime(observer.settlingMs());
    expect(observer.take().map(({ path }) => path)).toContain(`${folder}/uploads/1`);
    expect(onNewFolder).toHaveBeenCalled();
  });

  it('asks for one check when a new file is written and stays open, but not for a log', () => {
    const onNewFolder = vi.fn();
    observer.observe([], []);
    observer = new ClosedFiles(onNewFolder);
    const [log, data] = ['out.log', 'db/notes'].map((name) => fs.openSync(put(`${folder}/${name}`, ''), 'w'));
    observer.observe([{ name: unit }], ['/dev/shm']);
    const callsAfterWrite = (descriptor: number): number => {
      fs.writeSync(descriptor, 'text');
      vi.advanceTimersByTime(500);
      return onNewFolder.mock.calls.filter(([path]) => path.startsWith(folder)).length;
    };
    expect([log!, data!, data!].map(callsAfterWrite)).toEqual([0, 1, 1]);
    for (const descriptor of [log!, data!]) fs.closeSync(descriptor);
  });

  it('reports the file of an ended process without a unit, unless it was unpacked', () => {
    fs.mkdirSync(`${folder}/release`);
    spawnSync('cp', ['/proc/version', `${folder}/upload`]);
    spawnSync('cp', ['-p', '/bin/sh', `${folder}/release/sh`]);
    expect(taken()).toEqual(['/upload false']);
  });

  it("gives an ended user's file to the unit whose child has just written and ended, unless that user has a process", () => {
    observer.observe([{ name: unit, rootPid: `${process.pid}` }], ['/dev/shm']);
    vi.advanceTimersByTime(500);
    fs.chmodSync(folder, 0o777);
    const upload = (uid = 47110) => spawnSync('cp', ['/proc/version', `${folder}/upload`], { uid, cwd: '/' });
    upload(987);
    disk.bytes += 4096;
    expect(taken()).toEqual(['/upload false']);
    fs.rmSync(`${folder}/upload`);
    upload();
    expect(taken()).toEqual(['/upload false']);
    fs.rmSync(`${folder}/upload`);
    upload();
    disk.bytes += 4096;
    expect(taken()).toEqual(['/upload true']);
    fs.rmSync(`${folder}/upload`);
    const login = spawn('sleep', ['600'], { uid: 47110, cwd: '/' });
    onTestFinished(() => void login.kill());
    upload();
    disk.bytes += 4096;
    expect(taken()).toEqual(['/upload false']);
  });

  it('is no user of a folder that is to become a volume, unless it writes there', () => {
    put(`${folder}/table`, 'rows');
    vi.advanceTimersByTime(500);
    expect(processesUsing(folder)).toEqual([]);
    const descriptor = fs.openSync(`${folder}/table`, 'a');
    expect(processesUsing(folder)).toHaveLength(1);
    fs.closeSync(descriptor);
  });

  it('ignores the processes of other units', () => {
    observer.observe([{ name: 'other.service' }], ['/dev/shm']);
    put(`${folder}/file`, '');
    expect(taken()).toEqual([]);
  });

  it('drops a flood, keeps no descriptor of it, and goes on', () => {
    const before = fs.readdirSync('/proc/self/fd').length;
    for (let count = 0; count < 2000; count += 1) put(`${folder}/${count < 1000 ? 'cache' : 'dropped'}/${count}`, '');
    expect(taken()).toEqual([]);
    put(`${folder}/later`, '');
    expect(taken()).toEqual(['/later true']);
    expect(fs.readdirSync('/proc/self/fd')).toHaveLength(before);
  });
});

it('does not search all of /var/lib for a unit whose properties lack its name', () => {
  const isLocal = vi.fn(() => false);
  expect(presentData(parseProperties(''), isLocal)).toEqual([]);
  expect(isLocal).not.toHaveBeenCalled();
});
