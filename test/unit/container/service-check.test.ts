import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { readCheckUrl, serviceFault } from '../../../src/container/service-check.ts';

const check = (text: string): Promise<string | undefined> => serviceFault(readCheckUrl(text)!);

it('checks a port and a page', async () => {
  const server = createServer(({ url }, response) => response.writeHead(Number(url?.slice(1))).end());
  await once(server.listen(0, '127.0.0.77'), 'listening');
  const host = `127.0.0.77:${(server.address() as AddressInfo).port}`;
  for (const url of [`tcp://${host}`, `http://${host}/200`, `http://${host}/302`])
    expect(await check(url)).toBeUndefined();
  expect(await check(`http://${host}/503`)).toBe('HTTP status 503');
  await once(server.close(), 'close');
  for (const url of [`tcp://${host}`, `http://${host}/200`]) expect(await check(url)).toContain('ECONNREFUSED');
});

it('checks that a name server has an address for a name', async () => {
  const server = createSocket('udp4', (query, { port, address }) => {
    const question = query.subarray(12, query.indexOf(0, 12) + 5);
    const [header, record] = question.includes('known')
      ? ['81800001000100000000', 'c00c000100010000000000047f000001']
      : ['81830001000000000000', ''];
    server.send(
      [query.subarray(0, 2), Buffer.from(header, 'hex'), question, Buffer.from(record, 'hex')],
      port,
      address,
    );
  });
  onTestFinished(() => void server.close());
  await once(server.bind(0, '127.0.0.1'), 'listening');
  const start = `dns://127.0.0.1:${server.address().port}`;
  expect(await check(`${start}/known.test`)).toBeUndefined();
  expect(await check(`${start}/other.test`)).toContain('ENOTFOUND');
});
