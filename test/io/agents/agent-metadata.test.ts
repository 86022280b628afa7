import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { installedAgent } from '../../../src/io/agents/agent-metadata.ts';

const path = process.env['PATH'];
let folder: string;
/** A service manager that knows one template. */
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'pairbeat-systemctl-'));
  const systemctl = join(folder, 'systemctl');
  writeFileSync(systemctl, '#!/bin/sh\ncase "$5" in getty@*) echo loaded;; *) echo not-found;; esac\n');
  chmodSync(systemctl, 0o755);
  process.env['PATH'] = `${folder}:${path}`;
});
afterEach(() => {
  process.env['PATH'] = path;
  rmSync(folder, { recursive: true });
});

it('finds units as the service manager knows them, instances of templates too', () => {
  expect(installedAgent('systemd', '', 'getty@tty1')).toEqual({});
  expect(installedAgent('systemd', '', 'nonsense')).toBeUndefined();
  expect(installedAgent('service', '', 'getty@tty1')).toEqual({});
});

it('finds no script that is not there, and no class that nobody knows', () => {
  expect(installedAgent('lsb', '', 'no-such-script')).toBeUndefined();
  expect(installedAgent('upstart', '', 'anything')).toBeUndefined();
});

it('knows the own agents, which are no files, and no other provider’s for them', () => {
  expect(installedAgent('ocf', 'pairbeat', 'http')?.parameters).toContainEqual({ name: 'url', required: true });
  expect(installedAgent('ocf', 'nobody', 'http')).toBeUndefined();
});

it('has a word against values with which an own agent could not start', () => {
  const faultIn = installedAgent('ocf', 'heartbeat', 'IPaddr2')?.faultIn;
  expect(faultIn?.({ ip: '10.0.0.30/24' })).toContain('not an IP address');
  expect(faultIn?.({ ip: '10.0.0.30', cidr_netmask: '99' })).toContain('not a netmask');
  expect(faultIn?.({ ip: '10.0.0.30', cidr_netmask: '24', nic: 'eth0' })).toBeUndefined();
});
