import { chmodSync, mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { beforeEach, describe, expect, it } from 'vitest';
import type { CheckContext } from '../../../../src/readiness/check.ts';
import { agentsCheck } from '../../../../src/readiness/host/agents-check.ts';
import { bootCheck } from '../../../../src/readiness/host/boot-check.ts';
import { spaceTrouble } from '../../../../src/readiness/host/file-systems.ts';
import { pathsCheck } from '../../../../src/readiness/host/paths-check.ts';
import { runtimeFolderFault } from '../../../../src/readiness/host/runtime-folders.ts';
import { otherUsers } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { contextOf, propertiesOf, put, said, serviceOf } from './fixture.ts';

let folder: string;
beforeEach(() => {
  folder = temporaryDirectory(0o755);
});

describe('the paths that a service uses on the active node', () => {
  needs(otherUsers);

  async function findingsAfter(change: () => void, passiveOptions = '-c shop.conf'): Promise<string> {
    put(`${folder}/app`, '#!/usr/bin/python3\nimport os, prices\n', 0o755);
    put(`${folder}/prices.py`, 'A = 1');
    put(`${folder}/shop.conf`, `key = ${put(`${folder}/key`, 'K')}\n`);
    put(`${folder}/data/shop.log`, '', 0o666);
    chmodSync(`${folder}/data`, 0o777);
    const lines = (options: string): string[] => [
      'User=nobody',
      `WorkingDirectory=${folder}`,
      `ExecStart=${folder}/app ${options}`,
      `Environment=LOG=${folder}/data/shop.log PASSWORD=/secret`,
    ];
    const { forPeer } = await pathsCheck.run(contextOf([...lines('-c shop.conf'), 'ActiveState=active']));
    expect(forPeer).not.toContain('secret');
    change();
    return said(
      await pathsCheck.run(
        contextOf(lines(passiveOptions), { fromPeer: `${forPeer}open shop.service future /absent\n` }),
      ),
    );
  }

  it.each(['shop.conf', 'key', 'prices.py', 'data'])('include %s', async (name) => {
    expect(await findingsAfter(() => rmSync(`${folder}/${name}`, { recursive: true }))).toMatch(
      new RegExp(`^warning.*/${name} .* is missing.*$`),
    );
  });

  it('include a folder of ReadWritePaths in which no file is open', async () => {
    const lines = ['User=nobody', 'ExecStart=/bin/true', `ReadWritePaths=${folder}/orders`];
    mkdirSync(`${folder}/orders`);
    chmodSync(`${folder}/orders`, 0o777);
    const { forPeer } = await pathsCheck.run(contextOf([...lines, 'ActiveState=active']));
    chmodSync(`${folder}/orders`, 0o755);
    expect(said(await pathsCheck.run(contextOf(lines, { fromPeer: forPeer })))).toMatch(/orders .* not writable/);
  });

  it('include a Node.js package in a folder above the script', async () => {
    const lines = [`ExecStart=${put(`${folder}/bin/app`, '#!/usr/bin/node\nrequire("vat");\n', 0o755)}`];
    put(`${folder}/node_modules/vat/index.js`, '');
    const { forPeer } = await pathsCheck.run(contextOf([...lines, 'ActiveState=active']));
    rmSync(`${folder}/node_modules`, { recursive: true });
    expect(said(await pathsCheck.run(contextOf(lines, { fromPeer: forPeer })))).toContain('node_modules/vat');
  });

  it('must be writable for the user', async () => {
    expect(await findingsAfter(() => chmodSync(`${folder}/data/shop.log`, 0o644))).toContain(
      'not writable for the user nobody',
    );
  });

  it('omit a file that the service creates, or that only the peer names', async () => {
    expect(await findingsAfter(() => rmSync(`${folder}/data/shop.log`))).toBe('');
    expect(await findingsAfter(() => rmSync(`${folder}/shop.conf`), '-v')).toBe('');
  });
});

it.each([
  [{ bavail: 100 }, 'is full or nearly full'],
  [{ ffree: 3 }, 'has almost no free inodes'],
  [{ blocks: 1e9 }, undefined],
  [{ blocks: 1200, bavail: 1000 }, undefined],
  [{ files: 0, ffree: 0 }, undefined],
])('judges a file system with %j', (figures, expected) => {
  expect(spaceTrouble({ bsize: 4096, blocks: 1e6, bavail: 1e5, files: 1e5, ffree: 1e4, ...figures })?.[0]).toBe(
    expected,
  );
});

it('names a folder in /run that neither the boot nor the unit creates', () => {
  const faultWith = (line: string, isProvided = false) =>
    runtimeFolderFault({ isProvided: () => isProvided }, ['/var/run/lock/a.sock'], [put(`${folder}/a.conf`, line)]);
  expect(faultWith('')?.cause).toContain('/run/lock after');
  expect([faultWith('d /run/lock'), faultWith('', true)]).toEqual([undefined, undefined]);
});

it('warns if systemd runs the daemon, but would not start it at boot', async () => {
  const check = async (state: string): Promise<string> =>
    said(await bootCheck([folder]).run(contextOf([], { heartbeatUnit: propertiesOf(`ActiveState=${state}`) })));
  mkdirSync(`${folder}/multi-user.target.wants`);
  expect(await check('inactive')).toBe('');
  expect(await check('active')).toMatch(/^warning.*systemctl enable/);
  symlinkSync('/absent', `${folder}/multi-user.target.wants/shop.service`);
  expect(await check('active')).toBe('');
});

it('lets an administrator accept by its name that the daemon is disabled, but not that it is masked', async () => {
  const check = async (more: Partial<CheckContext>, ...lines: string[]): Promise<string> => {
    const heartbeatUnit = propertiesOf('ActiveState=active', ...lines);
    return said(await bootCheck([folder]).run(contextOf([], { heartbeatUnit, ...more })));
  };
  const isAlwaysAccepted = (name: string): boolean => name === 'heartbeat.service';
  expect(await check({ isAccepted: true, isAlwaysAccepted: () => false })).toMatch(/^warning.*--always heartbeat/);
  expect(await check({ isAlwaysAccepted })).toMatch(/^note: Accepted/);
  expect(await check({ isAlwaysAccepted }, 'LoadState=masked')).toMatch(/^warning.*masked/);
});

it.each([
  ['ocf:site:gone', /^blocker.*resource.d\/site\/gone/],
  ['lsb:plain', /^blocker.*not executable/],
  ['lsb:good', /^$/],
  ['ocf:heartbeat:IPaddr2', /^$/],
  ['service:unit', /^$/],
])('checks the agent %s', async (agent, expected) => {
  put(`${folder}/plain`, '#!/bin/sh\n');
  put(`${folder}/good`, '#!/bin/sh\n', 0o755);
  expect(
    said(await agentsCheck(folder, folder).run(contextOf([], { resources: [{ ...serviceOf(), agent }] }))),
  ).toMatch(expected);
});
