/** What a node reports about a unit that has just moved to it. */
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { examine } from '../../../../src/daemon/requests/examine.ts';

const showing = (state: string | undefined) => ({
  property: async (_unit: string, name: string) => state && (name === 'ActiveState' ? state : '7'),
});
const subject = { key: 'shop', unit: 'shop.service', type: 'systemd:shop', request: undefined };

it.each([
  ['systemd:shop', 'inactive', ['inactive']],
  ['systemd', 'inactive', ['inactive']],
  ['shop', 'failed', ['failed']],
  ['lsb:shop', 'active', ['active']],
  ['Filesystem', 'inactive', []],
  ['Filesystem', undefined, []],
])('reports a resource of the type %s whose unit is %s as %j', async (type, state, states) => {
  expect((await examine(showing(state), { ...subject, type })).map((one) => one.state)).toEqual(states);
});

it('sends the request each time', async () => {
  const statuses = [200, 500, 403];
  const server = createServer((_, response) => response.writeHead(statuses.shift()!).end());
  onTestFinished(() => void server.close());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const asked = { ...subject, request: { url, address: '127.0.0.1', accepts: 'success' } } as const;
  expect(await examine(showing('active'), asked)).toEqual([
    { key: 'shop', unit: 'shop.service', state: 'active', activeSince: '7' },
  ]);
  expect(await examine(showing('active'), asked)).toMatchObject([{ failure: { cause: 'the HTTP status is 500' } }]);
  const [tolerated] = await examine(showing('active'), {
    ...asked,
    request: { ...asked.request, accepts: 'below500' },
  });
  expect([tolerated?.failure, tolerated?.refusal?.cause]).toEqual([undefined, 'the HTTP status is 403']);
});
