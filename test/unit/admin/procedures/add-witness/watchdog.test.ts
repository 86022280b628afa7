/** The choice of a watchdog, the plan and the check of the preparation, on the files of an imitated host. */
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { findWatchdog } from '../../../../../src/admin/procedures/add-witness/find-watchdog.ts';
import { chooseDevice, describePlan, type WitnessPlan } from '../../../../../src/admin/procedures/add-witness/plan.ts';
import type { RunProgram } from '../../../../../src/admin/procedures/init/systemd.ts';
import { failure, success } from '../../../../../src/core/base/result.ts';
import { createDurableFiles } from '../../../../../src/io/files/durable-file.ts';
import { machineIdentity } from '../../../../../src/io/system/watchdog-facts.ts';
import { watchdogCheck, watchdogFiles, watchdogLink } from '../../../../../src/readiness/host/watchdog-check.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { healthy } from '../../../cli/fixtures.ts';

let root = '';
beforeEach(() => {
  root = temporaryDirectory();
  mkdirSync(`${root}/var/lib/heartbeat`, { recursive: true });
});

function write(path: string, text = ''): void {
  mkdirSync(dirname(root + path), { recursive: true });
  writeFileSync(root + path, text);
}

function link(path: string, target: string): void {
  mkdirSync(dirname(root + path), { recursive: true });
  symlinkSync(target, root + path);
}

function addDevice(number: number, identity: string, module?: string, attributes: Record<string, string> = {}): void {
  const folder = `/sys/class/watchdog/watchdog${number}`;
  for (const name of ['watchdog', `watchdog${number}`]) write(`/dev/${name}`);
  for (const [name, value] of Object.entries({ identity, options: '0x8180', ...attributes }))
    write(`${folder}/${name}`, `${value}\n`);
  if (module === undefined) return;
  write(`/sys/module/${module}/refcnt`);
  link(`/sys/drivers/${module}/module`, `${root}/sys/module/${module}`);
  link(`${folder}/device/driver`, `${root}/sys/drivers/${module}`);
}

function hold(pid: number, program: string, device: string): void {
  write(`/proc/${pid}/comm`, `${program}\n`);
  link(`/proc/${pid}/fd/5`, device);
}

const modprobe: RunProgram = async (argv) =>
  success(argv[1] === '--resolve-alias' ? 'i6300esb\n' : 'insmod softdog.ko\n');
const find = (device = watchdogLink, run = modprobe) => findWatchdog(run, device, 77, root);

describe('findWatchdog', () => {
  it('uses softdog without hardware, and names a driver that is not loaded', async () => {
    write('/sys/bus/pci/devices/0000:00:05.0/modalias', 'pci:v00008086d000025ABsv00001AF4sd00001100bc08sc80i00\n');
    expect(await find()).toMatchObject({ value: { modules: ['softdog'], unloaded: ['i6300esb'] } });
  });

  it.each<RunProgram>([async () => failure('program-failed'), async () => success('install /bin/false\n')])(
    'refuses a softdog that is missing or disabled',
    async (run) => expect(await find(watchdogLink, run)).toMatchObject({ problem: { code: 'witness-no-softdog' } }),
  );

  it('prefers hardware with one stage, and recognizes it under any number', async () => {
    addDevice(0, 'Software Watchdog');
    addDevice(1, 'iTCO_wdt', 'iTCO_wdt');
    expect(await find()).toMatchObject({ value: { modules: ['iTCO_wdt'] } });
    addDevice(2, 'i6300ESB timer', 'i6300esb');
    expect(await find()).toMatchObject({ value: { modules: ['i6300esb'], match: 'ATTR{identity}=="i6300ESB timer"' } });
  });

  it.each([
    ['cannot be disarmed', { nowayout: '1' }, ''],
    ['has no magic close', { options: '0x8080' }, ''],
    ['is untested in a guest', {}, 'QEMU'],
  ])('passes over a device that %s, whose rule must not match it', async (_, attributes, vendor) => {
    write('/sys/class/dmi/id/sys_vendor', vendor);
    addDevice(0, 'iTCO_wdt', 'iTCO_wdt', attributes);
    const match = 'ATTR{identity}=="Software Watchdog"';
    expect(await find()).toMatchObject({ value: { modules: ['softdog'], match } });
  });

  it('loads no module for a driver that is built into the kernel', async () => {
    addDevice(0, 'Broadcom BCM2835 Watchdog timer', 'bcm2835-wdt');
    rmSync(`${root}/sys/drivers/bcm2835-wdt/module`);
    expect(await find()).toMatchObject({ ok: true, value: { modules: [] } });
  });

  it('accepts systemd and the agent host as holders, and names any other', async () => {
    addDevice(0, 'iTCO_wdt', 'iTCO_wdt');
    hold(1, 'systemd', '/dev/watchdog0');
    hold(77, 'node', '/dev/watchdog0');
    expect(await find()).toMatchObject({ ok: true });
    hold(812, 'watchdog-mux', '/dev/watchdog');
    const fields = { program: 'watchdog-mux', pid: 812 };
    expect(await find()).toMatchObject({ problem: { code: 'witness-watchdog-held', fields } });
  });

  it('does not take a device from systemd if that would reset the host', async () => {
    addDevice(0, 'iTCO_wdt', 'iTCO_wdt', { nowayout: '1' });
    hold(1, 'systemd', '/dev/watchdog0');
    expect(await find()).toMatchObject({ problem: { code: 'witness-watchdog-locked' } });
  });

  it.each([
    ['/dev/watchdog', 'iTCO_wdt'],
    [watchdogLink, 'Software Watchdog'],
  ])('refuses %s with nowayout (%s), unless the agent host holds it already', async (device, identity) => {
    addDevice(0, identity, undefined, { nowayout: '1' });
    expect(await find(device)).toMatchObject({ problem: { code: 'witness-watchdog-nowayout' } });
    hold(77, 'node', '/dev/watchdog0');
    expect(await find(device)).toMatchObject({ ok: true });
  });

  it.each(['/dev/watchdog0', watchdogLink])('passes on the doubt about the existing %s', async (device) => {
    addDevice(0, 'iTCO_wdt', 'iTCO_wdt', { options: '0x8080' });
    link(watchdogLink, 'watchdog0');
    expect(await find(device)).toMatchObject({ value: { doubt: 'no-magic-close' } });
  });

  it('gives the link another driver after a failed test, but keeps a device that the user has named', async () => {
    addDevice(0, 'iTCO_wdt', 'iTCO_wdt');
    link(watchdogLink, 'watchdog0');
    hold(77, 'node', '/dev/watchdog0');
    const test = { atMs: 1, bootId: '', timeoutSeconds: 3, limitMs: 6000, driver: 'iTCO_wdt', outcome: 'failed' };
    const results = [{ ...test, machine: machineIdentity(root).id }];
    await createDurableFiles(`${root}/var/lib/heartbeat`).write(
      'watchdog-tests.json',
      Buffer.from(JSON.stringify({ results })),
    );
    const match = 'ATTR{identity}=="Software Watchdog"';
    expect(await find()).toMatchObject({ value: { modules: ['softdog'], match, doubt: undefined } });
    addDevice(1, 'i6300ESB timer', 'i6300esb');
    expect(await find()).toMatchObject({ value: { modules: ['i6300esb'] } });
    expect(await find('/dev/watchdog0')).toMatchObject({ value: { modules: ['iTCO_wdt'], doubt: 'test-failed' } });
  });

  it('accepts a missing path only if softdog will get it', async () => {
    expect(await find('/dev/watchdog')).toMatchObject({ value: { modules: ['softdog'] } });
    expect(await find('/dev/watchdog1')).toMatchObject({ problem: { code: 'witness-watchdog-missing' } });
  });
});

describe('the plan', () => {
  it('keeps the present device, and chooses none for only addresses', () => {
    const watchdog = { device: '/dev/watchdog1', state: 'armed' };
    expect(chooseDevice(undefined, healthy)).toBe(watchdogLink);
    expect(chooseDevice(undefined, { ...healthy, watchdog })).toBe('/dev/watchdog1');
    expect(chooseDevice(undefined, { ...healthy, hasOnlyAddresses: true })).toBeUndefined();
    expect(chooseDevice('auto', { ...healthy, hasOnlyAddresses: true })).toBe(watchdogLink);
    expect(chooseDevice('none', healthy)).toBeUndefined();
  });

  it.each([
    ['10.8', 'etcd', ['Software Watchdog', 'i6300ESB timer']],
    ['12.8', 'qnetd', ['Software Watchdog', 'Software Watchdog']],
    ['17.4', 'etcd', ['Software Watchdog', 'Broadcom BCM2835 Watchdog timer']],
    ['4.6', 'etcd', []],
  ])('states %s s for %s with %j', (seconds, kind, identities) => {
    const { lines } = describePlan({
      witness: { kind, addresses: ['192.0.2.9'], name: 'pair' },
      hosts: identities.map((identity) => ({ node: 'node1', found: { driver: { identity }, modules: [] } })),
      hasOnlyAddresses: identities.length === 0,
      deadtimeMs: 2000,
    } as unknown as WitnessPlan);
    expect(lines.join(' ')).toContain(`at most ${seconds} s after`);
  });

  const found = { driver: { identity: 'Software Watchdog' }, modules: [], unloaded: ['i6300esb'] };
  const textOf = (watchdog: string | undefined, ...hosts: object[]): string =>
    describePlan({
      witness: { kind: 'etcd', addresses: [] },
      watchdog,
      hosts: hosts.map((host, at) => ({ node: `node${at + 1}`, ...host })),
      deadtimeMs: 2000,
    } as unknown as WitnessPlan).lines.join(' ');

  it('names a doubt about one watchdog, and then promises no time', () => {
    const text = textOf(watchdogLink, { found }, { found: { ...found, doubt: 'test-failed' } });
    expect(text).toContain('The watchdog of node2 did not reset its machine');
    expect(text).not.toContain('at most');
  });

  it('asks for a reboot while the agent host holds the driver that has failed, and promises no time', () => {
    const present = { device: watchdogLink, state: 'armed', doubt: 'test-failed' };
    const text = textOf(watchdogLink, { found }, { found, present });
    expect(text).toMatch(/node2 uses softdog.* Reboot node2/);
    expect(text).not.toMatch(/at most|Reboot node1/);
    expect(textOf('/dev/watchdog1', { found }, { found, present })).toContain('at most');
  });

  it('advises another driver only while the link has none', () => {
    expect(textOf(watchdogLink, { found })).toContain('modprobe i6300esb');
    expect(textOf(watchdogLink, { found, prepared: watchdogLink })).not.toContain('modprobe');
  });

  it('says that "--watchdog none" leaves a watchdog in use, and states its time', () => {
    const present = { device: '/dev/watchdog', state: 'armed', resetSeconds: 3 };
    expect(textOf(undefined, { present }, { present })).toMatch(/\/dev\/watchdog stays in ha.cf.* at most [\d.]+ s/);
    expect(textOf(undefined, { present }, {})).not.toContain('at most');
  });
});

describe('the readiness check', () => {
  async function findings(): Promise<string> {
    const context = { directories: { haDir: `${root}/etc/ha.d` }, heartbeatUnit: 'heartbeat.service' };
    return (await watchdogCheck(root).run(context as never)).findings.map(({ text }) => text).join();
  }
  beforeEach(() => {
    write('/run/systemd/system/any');
    write('/etc/ha.d/ha.cf', `watchdog ${watchdogLink}\n`);
    for (const path of Object.values(watchdogFiles)) write(path, `${watchdogLink}\n`);
    write(watchdogFiles.dropIn, '[Manager]\nRuntimeWatchdogSec=0\nRebootWatchdogSec=0\n');
    write('/usr/lib/systemd/system.conf.d/40-rpi-enable-watchdog.conf', '[Manager]\nRuntimeWatchdogSec=1m\n');
  });

  it.each(['unit', 'wanted', 'rule', 'dropIn'] as const)('names the missing file %s', async (name) => {
    expect(await findings()).toBe('');
    rmSync(root + watchdogFiles[name]);
    expect(await findings()).toContain(`${watchdogFiles[name]} is missing`);
  });

  it('names a later drop-in, unless ha.cf no longer has the device', async () => {
    write('/etc/systemd/system.conf.d/zzz.conf', '[Manager]\nRuntimeWatchdogSec=30\n');
    expect(await findings()).toContain('RuntimeWatchdogSec=30');
    write('/etc/ha.d/ha.cf', '');
    expect(await findings()).toBe('');
  });
});
