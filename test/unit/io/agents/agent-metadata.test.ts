import { chmodSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { installedAgent } from '../../../../src/io/agents/agent-metadata.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

const path = process.env['PATH'];
let folder: string;
/** Installs a fake systemctl that knows one template unit. */
beforeEach(() => {
  folder = temporaryDirectory();
  const systemctl = join(folder, 'systemctl');
  writeFileSync(systemctl, '#!/bin/sh\ncase "$5" in getty@*) echo loaded;; *) echo not-found;; esac\n');
  chmodSync(systemctl, 0o755);
  process.env['PATH'] = `${folder}:${path}`;
});
afterEach(() => {
  process.env['PATH'] = path;
});

it('finds the units that systemd knows, including instances of templates', () => {
  expect(installedAgent('systemd', '', 'getty@tty1')).toEqual({});
  expect(installedAgent('systemd', '', 'nonsense')).toBeUndefined();
  expect(installedAgent('service', '', 'getty@tty1')).toEqual({});
});

it('finds neither a missing script nor an unknown class', () => {
  expect(installedAgent('lsb', '', 'no-such-script')).toBeUndefined();
  expect(installedAgent('upstart', '', 'anything')).toBeUndefined();
});

it('finds the built-in agents, but not under another provider', () => {
  expect(installedAgent('ocf', 'pairbeat', 'http')?.parameters).toContainEqual({ name: 'url', required: true });
  expect(installedAgent('ocf', 'nobody', 'http')).toBeUndefined();
});

it('reports parameter values with which a built-in agent could not start', () => {
  const faultIn = installedAgent('ocf', 'heartbeat', 'IPaddr2')?.faultIn;
  expect(faultIn?.({ ip: '10.0.0.30/24' })).toContain('not an IP address');
  expect(faultIn?.({ ip: '10.0.0.30', cidr_netmask: '99' })).toContain('not a netmask');
  expect(faultIn?.({ ip: '10.0.0.30', cidr_netmask: '24', nic: 'eth0' })).toBeUndefined();
});

it('accepts the parameter ipv6addr of IPv6addr, and checks its value', () => {
  const agent = installedAgent('ocf', 'heartbeat', 'IPv6addr');
  expect(agent?.parameters?.map(({ name }) => name)).toContain('ipv6addr');
  expect(agent?.faultIn?.({ ipv6addr: '2001:db8::120', cidr_netmask: '64', nic: 'lo' })).toBeUndefined();
  expect(agent?.faultIn?.({ ipv6addr: '2001:db8::12g' })).toContain('2001:db8::12g');
});

it('finds a fence agent only if it is installed', () => {
  const haDir = temporaryDirectory();
  mkdirSync(join(haDir, 'stonith'));
  writeFileSync(join(haDir, 'stonith', 'fence_strip'), '#!/bin/sh\n', { mode: 0o755 });
  const found = ['fence_strip', 'fence_strpi'].map((type) => installedAgent('stonith', '', type, haDir));
  rmSync(haDir, { recursive: true });
  expect(found).toEqual([{}, undefined]);
});
