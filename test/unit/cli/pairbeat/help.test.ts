import { expect, it, vi } from 'vitest';
import { subcommandNames } from '../../../../src/cli/pairbeat/overview.ts';
import { runPairbeat } from '../../../../src/cli/pairbeat/pairbeat.ts';
import type { PairbeatServices } from '../../../../src/cli/pairbeat/session.ts';
import { run } from '../run-command.ts';

vi.mock('../../../../src/cli/pairbeat/status/status.ts', () => {
  throw new Error('A subcommand was imported that nobody asked for.');
});

const pairbeat = (line: string) =>
  run((terminal) => runPairbeat(line.split(' '), terminal, { version: '7' } as PairbeatServices));

it('prints the overview and the version without importing a subcommand', async () => {
  const { out } = await pairbeat('--help');
  expect(out).toMatch(/^ {2}status .*"pairbeat help --all"/ms);
  expect(out.trimEnd().split('\n').length).toBeLessThanOrEqual(24);
  const { out: all } = await pairbeat('help --all');
  expect([...all.matchAll(/^ {2}([a-z][a-z-]+) /gm)].map(([, name]) => name)).toEqual(subcommandNames);
  expect(`${out}${all}`.split('\n').filter((line) => line.length > 80)).toEqual([]);
  expect(await pairbeat('help')).toMatchObject({ code: 0, out });
  expect(await pairbeat('--version')).toMatchObject({ code: 0, out: '7\n' });
});

it.each([
  ['witness add', '--password-file', 'witness remove'],
  ['witness add qnetd', '--ssh', '--password-file'],
  ['witness remove', '--local', '--watchdog'],
  ['witness status', '--json', '--local'],
  ['web-user add', '--role', 'web-user list'],
  ['web-user list', '--users', '--role'],
  ['import keepalived', '--nodes', '--switch'],
  ['import pacemaker', '--switch', '--nodes'],
  ['ra new', '--dir', 'ra test'],
  ['ra test', 'name=value', '--dir'],
  ['maintenance status', '--json', '--timeout'],
])('has a help for "%s", with %s and without %s', async (action, included, excluded) => {
  const { out, code } = await pairbeat(`${action} --help`);
  expect(code).toBe(0);
  for (const text of [`Usage: pairbeat ${action} `, `Examples:\n    pairbeat ${action}`, included])
    expect(out).toContain(text);
  expect(out).not.toContain(excluded);
  expect((await pairbeat(`help ${action}`)).out).toBe(out);
});
