/** The arguments and questions of `pairbeat init`. */
import { expect, it } from 'vitest';
import type { InitFlags } from '../../../../src/cli/pairbeat/init/flags.ts';
import { readArguments } from '../../../../src/cli/pairbeat/init/request.ts';

const defaults: InitFlags = { mode: 'crm', drill: true, ssh: true };
const complete: InitFlags = { ...defaults, address: '192.0.2.9' };

it('asks for what is missing, and again after a mistake', async () => {
  const answers = ['admin@beta', '192.0.2', '192.0.2.9/24', 'redis nginx'];
  expect(await readArguments(undefined, defaults, async () => answers.shift())).toMatchObject({
    value: { peer: 'admin@beta', address: { ip: '192.0.2.9', prefix: 24 }, units: ['redis', 'nginx'] },
  });
});

it.each<[string | undefined, Partial<InitFlags>]>([
  [undefined, {}],
  ['-v', {}],
  ['beta', { service: ['nginx*'] }],
  ['beta', { service: [''] }],
  ['beta', { deadtime: '2000' }],
  ['beta', { watchdog: '/dev/watchdog' }],
])('refuses %s with %j', async (peer, flags) => {
  expect(await readArguments(peer, { ...complete, ...flags })).toMatchObject({ problem: { code: 'usage' } });
});

it.each([
  [['admin@arbiter'], { kind: 'qnetd', addresses: ['arbiter'], qnetdLogin: 'admin@arbiter' }],
  [['https://a,https://b'], { kind: 'etcd', addresses: ['https://a', 'https://b'] }],
  [['etcd', 'https://a'], { kind: 'etcd', addresses: ['https://a'] }],
])('reads the witness %j', async (witness, server) => {
  expect(await readArguments('beta', { ...complete, witness })).toMatchObject({ value: { server } });
});
