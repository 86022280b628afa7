/** The arguments and questions of `pairbeat init`. */
import { expect, it } from 'vitest';
import type { InitFlags } from '../../../../src/cli/pairbeat/init/flags.ts';
import { addInit } from '../../../../src/cli/pairbeat/init/init.ts';
import { readArguments } from '../../../../src/cli/pairbeat/init/request.ts';
import { runProgram } from '../../../../src/cli/pairbeat/program.ts';
import type { Session } from '../../../../src/cli/pairbeat/session.ts';

const defaults: InitFlags = { mode: 'crm', drill: true, ssh: true };
const complete: InitFlags = { ...defaults, address: ['192.0.2.9'] };

it('asks for what is missing, and again after a mistake', async () => {
  const answers = ['admin@beta', '192.0.2', '192.0.2.9/24', 'redis nginx'];
  expect(await readArguments(undefined, defaults, async () => answers.shift())).toMatchObject({
    value: { peer: 'admin@beta', address: { ip: '192.0.2.9', prefix: 24 }, units: ['redis', 'nginx'] },
  });
});

it('takes several addresses, and a URL with any of them', async () => {
  const flags = { ...defaults, address: ['192.0.2.9', '10.9.9.9/24'], service: ['nginx'], url: 'http://10.9.9.9/' };
  expect(await readArguments('beta', flags)).toMatchObject({
    value: { address: { ip: '192.0.2.9' }, moreAddresses: [{ ip: '10.9.9.9', prefix: 24 }] },
  });
});

it.each<[string | undefined, Partial<InitFlags>]>([
  [undefined, {}],
  ['-v', {}],
  ['beta', { service: ['nginx*'] }],
  ['beta', { service: [''] }],
  ['beta', { address: ['192.0.2.9', '10.9.9'] }],
  ['beta', { address: ['192.0.2.9', '192.0.2.9/24'] }],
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

it('warns of a repeated option only if it takes one value', async () => {
  let errors = '';
  const error = (text: string): void => {
    errors += text;
  };
  const terminal = {
    out() {},
    error,
    interactive: false,
    columns: 200,
    environment: {},
    interrupted: new AbortController().signal,
  };
  // Together with other options, --undo ends the command before it does anything.
  const line = 'init --undo --service a --service b --witness qnetd c --deadtime 2 --deadtime 3';
  await runProgram(line.split(' '), terminal, (program, finish) =>
    addInit(program, { terminal, finish, run: async () => 0, services: {} as Session['services'] }),
  );
  expect(errors.match(/--\w+(?= is given more)/g)).toEqual(['--deadtime']);
});
