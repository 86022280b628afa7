/** Tests a `fence_pve` device against the mock of Proxmox. Like the stock agent, the script here knows no locks. */
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { proxmox } from '../../../../src/admin/procedures/fencing/kinds/proxmox.ts';
import { passwordCommandOf } from '../../../../src/io/fencing/proxmox-guest.ts';
import { devicePassword, type MockMachine, proxmoxMock, serveMock } from '../../../support/fence-devices/mocks.ts';
import { agentHead, openFenceBench, target } from './bench.ts';

type Config = NonNullable<MockMachine['config']>;
const hibernated = (): Config => ({ lock: 'suspended', vmstate: 'local:state' });

const agent = (parameters: string): string => `${agentHead('on off reboot status monitor', parameters)}
case $action in on|reboot) touch $D/on ;; off) rm -f $D/on ;; status) test -e $D/on || exit 2 ;; esac
`;

async function guest(isOn: boolean, config: Config, more: Record<string, string> = {}, parameters = 'plug') {
  const bench = openFenceBench();
  const [on, script] = [join(bench.directory, 'on'), join(bench.directory, 'print-password')];
  if (isOn) bench.note('on');
  const orders: string[] = [];
  const switchTo = (order: string): number => orders.push(order);
  const mock = proxmoxMock([{ name: 'vm', uuid: '', mac: '', isOn: () => existsSync(on), switchTo, config }]);
  const server = await serveMock(mock, '127.0.0.1', 0);
  onTestFinished(() => {
    bench.fencer.endAll();
    server.close();
    bench.close();
  });
  const { port } = server.address() as AddressInfo;
  writeFileSync(`${script}.txt`, devicePassword);
  writeFileSync(script, '#!/bin/sh\ncat "$0.txt"\n', { mode: 0o700 });
  const secret = 'passwd' in more ? {} : { password_script: script };
  const values = { ipaddr: '127.0.0.1', ipport: String(port), ssl_insecure: '1', login: 'admin@pve', ...secret };
  const device = bench.device('fence_pve', '', agent(parameters));
  bench.use({ ...device, parameters: { form: 'named', values: { ...values, pcmk_host_map: 'node2:101', ...more } } });
  const ask = (question: { power: true } | { switchOn: true }) =>
    bench.fencer.probe({ device: 'fence_pve', target, timeoutMs: 60_000, ...question });
  const access = { host: '127.0.0.1', port, user: 'admin@pve', secret: { password: devicePassword }, isInsecure: true };
  const login = { ...access, folder: join(bench.directory, 'trial') };
  return { bench, ask, login, orders, on, server };
}

const remedy = expect.stringContaining('"qm set 101 --delete vmstate"');

describe('a hibernated guest', () => {
  it.each<['reset' | 'off', Record<string, string>]>([
    ['reset', {}],
    ['off', {}],
    ['reset', { passwd: devicePassword, method: 'cycle' }],
    ['off', { pcmk_off_action: 'reboot' }],
  ])('is neither started nor confirmed by the action %s with %o', async (action, more) => {
    const { bench } = await guest(false, hibernated(), more);
    expect(await bench.fence(action)).toMatchObject({ outcome: 'failed', detail: remedy, mayResume: true });
    expect(bench.lines('actions').filter((name) => name !== 'status')).toEqual([]);
  });

  it.each([hibernated(), { vmstate: 'left:by-qm-unlock' }, { lock: 'rollback' }])(
    'is not reported as off, and not powered on, with %o',
    async (config) => {
      const { bench, ask } = await guest(false, config);
      expect(await ask({ power: true })).toMatchObject({ power: 'unknown', detail: remedy, mayResume: true });
      expect(await ask({ switchOn: true })).toMatchObject({ ok: false, detail: remedy });
      expect(bench.lines('actions')).toEqual(['status']);
    },
  );

  it('is fenced and stays off if the account may delete its memory', async () => {
    const config = hibernated();
    const { bench, ask } = await guest(false, config, { login: 'owner@pve' });
    await ask({ power: true });
    await ask({ switchOn: true });
    expect(config).toEqual(hibernated());
    expect(await bench.fence('reset')).toMatchObject({ outcome: 'confirmed', verified: true });
    expect(config).toEqual({});
    await bench.probe();
    expect(bench.lines('actions')).not.toContain('on');
  });

  it('is not started by the test of the rights or the reset test', async () => {
    const { login, orders } = await guest(false, hibernated());
    expect(await proxmox.restart(login, { handle: '101', uuid: '', macs: [] })).toMatchObject({ ok: false });
    expect(orders).toEqual([]);
  });
});

describe('a locked guest', () => {
  const lock = expect.stringMatching(/the lock "backup".*"qm unlock 101"/);

  it('makes the attempt fail before its timeout, with the lock and the remedy', async () => {
    const { bench } = await guest(true, { lock: 'backup' });
    bench.useClock(() => 0);
    expect(await bench.fence('off')).toMatchObject({ outcome: 'failed', detail: lock, mayResume: true });
    expect(bench.lines('actions')).toEqual([]);
  });

  it.each([
    ['ends', {}, 'confirmed'],
    ['turns into a hibernation', hibernated(), 'failed'],
  ])('is waited for until the lock %s', async (_, next, outcome) => {
    const config: Config = { lock: 'suspending' };
    const { bench, server, on } = await guest(true, config);
    let logins = 0;
    server.prependListener('request', ({ url = '' }) => {
      if (!url.endsWith('ticket') || ++logins !== 2) return;
      Object.assign(config, { lock: undefined }, next);
      if (outcome === 'failed') rmSync(on);
    });
    expect(await bench.fence('off')).toMatchObject({ outcome });
  });

  it('counts as off if it is stopped, and passes the periodic test', async () => {
    const { bench } = await guest(false, { lock: 'backup' });
    expect(await bench.fence('off')).toMatchObject({ outcome: 'confirmed', verified: true });
    expect(await bench.probe()).toMatchObject({ ok: true });
  });

  it('is named by the reset test', async () => {
    const { login } = await guest(true, { lock: 'backup' });
    expect(await proxmox.restart(login, { handle: '101', uuid: '', macs: [] })).toMatchObject({
      problem: { fields: { detail: lock } },
    });
  });
});

it('powers off a guest that cannot be read, but confirms nothing, and fails the periodic test', async () => {
  const { bench, ask } = await guest(true, {}, { passwd: 'wrong' });
  const detail = expect.stringContaining('HTTP status 401');
  expect(await bench.probe()).toMatchObject({ ok: false, detail });
  expect(await bench.fence('reset')).toMatchObject({ outcome: 'unknown', detail });
  expect(await ask({ switchOn: true })).toMatchObject({ ok: false });
  expect(bench.lines('actions')).toEqual(['monitor', 'status', 'off', 'status']);
});

it('powers a guest on although the first reading fails', async () => {
  const { ask, server } = await guest(false, {});
  server.prependOnceListener('request', ({ socket }) => socket.destroy());
  expect(await ask({ switchOn: true })).toMatchObject({ ok: true });
});

it.each([
  'cat /a | head -1',
  'echo "$PASSWORD"',
  'HOME=/root pass pve',
  "echo 'open",
  'cat ~/password',
  'exec cat /a',
  "echo 'a\\b'",
])('powers off, but confirms nothing and fails the periodic test, if only a shell can run %s', async (script) => {
  const { bench } = await guest(true, {}, { password_script: script });
  const detail = expect.stringContaining('needs a shell');
  expect(await bench.probe()).toMatchObject({ ok: false, detail });
  expect(await bench.fence('reset')).toMatchObject({ outcome: 'unknown', detail });
  expect(bench.lines('actions')).toEqual(['monitor', 'status', 'off', 'status']);
});

it('needs no shell for a password script with a letter outside ASCII', () => {
  expect(passwordCommandOf({ passwd_script: '/etc/ha.d/passwört pve' })).toEqual(['/etc/ha.d/passwört', 'pve']);
});

const quotedPassword = `'${devicePassword.replace("'", `'"'"'`)}'`;

it.each([`/usr/bin/printf "%s" ${quotedPassword}`, `/bin/sh -c 'printf %s "$0" | cat' ${quotedPassword}`])(
  'examines the guest with the quoted password script %s',
  async (script) => {
    const { bench } = await guest(false, hibernated(), { password_script: script });
    expect(await bench.fence('off')).toMatchObject({ outcome: 'failed', detail: remedy });
  },
);

it.each([
  ['plug', { problem: { code: 'fencing-proxmox-agent-old' } }],
  ['plug pve_node_auto', { ok: true }],
])('"add fencing proxmox" judges an agent with the parameters %s', async (parameters, result) => {
  const { login } = await guest(true, {}, {}, parameters);
  expect(await proxmox.list(login)).toMatchObject(result);
});
