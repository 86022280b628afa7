import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { hostFiles } from '../../../src/io/agent-host/host-files.ts';
import { controlSockets } from '../../../src/protocol/sockets.ts';

const unitsAt = (file: string, key: string): string[] =>
  [...readFileSync(`systemd/${file}`, 'utf8').matchAll(new RegExp(`^${key}=(.*)`, 'gm'))].flatMap(([, names]) =>
    names!.split(' '),
  );

it.each(['heartbeat.service', 'pairbeat-sbd.service'])(
  '%s wants the target of the storage, which orders nothing while inactive',
  (file) => {
    expect(unitsAt(file, 'Wants')).toContain('resource-agents-deps.target');
  },
);

it('hands the services over before the network and the storage stop', () => {
  const needed = [
    'network.target',
    'remote-fs.target',
    'blk-availability.service',
    'iscsid.service',
    'multipathd.service',
  ];
  expect(unitsAt('heartbeat.service', 'After')).toEqual(expect.arrayContaining(needed));
});

it('refuses to sleep while the daemon or the agent host has its socket', () => {
  const paths = [`/run/heartbeat/${controlSockets.admin.name}`, hostFiles('/run/heartbeat').socket];
  expect(unitsAt('sleep.conf', 'AssertPathExists')).toEqual(paths.map((path) => `!${path}`));
});
