/** A DNS server that answers from another address. Its sockets are on two loopback addresses. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { queryDns } from '../../../../src/io/requests/dns-query.ts';
import { proposeRequest } from '../../../../src/io/requests/propose.ts';
import { sendRequest } from '../../../../src/io/requests/send.ts';
import { doubtfulUdpPorts, udpWarnings } from '../../../../src/io/requests/udp-replies.ts';
import { intBytes, libc } from '../../../../src/io/system/libc.ts';

const address = '127.0.0.2';
const timeouts = { connectMs: 20_000, answerMs: 20_000 };

async function server(answersFrom: string, delayMs = 0): Promise<number> {
  const [asked, other] = [createSocket('udp4'), createSocket('udp4')];
  await once(asked.bind(0, address), 'listening');
  const { port } = asked.address();
  if (answersFrom !== address) await once(other.bind(port, answersFrom), 'listening');
  const timers: NodeJS.Timeout[] = [];
  asked.on('message', (bytes, from) => {
    const sender = answersFrom === address ? asked : other;
    timers.push(setTimeout(() => sender.send(bytes.fill(0x85, 2, 4), from.port, from.address), delayMs));
  });
  onTestFinished(() => {
    for (const timer of timers) clearTimeout(timer);
    for (const socket of [asked, other]) socket.close();
  });
  return port;
}

it('reports the address that has answered, unless it is the one that was asked', async () => {
  const ask = (port: number) => queryDns({ address, port, from: '127.0.0.1' }, 20_000);
  expect(await ask(await server('127.0.0.3'))).toMatchObject({ kind: 'dns', status: 5, strayFrom: '127.0.0.3' });
  expect(await ask(await server(address, 400))).toEqual({ kind: 'dns', status: 5 });
});

it('gets an answer from a server that drops the queries for its version, as BIND does above its rate limit', async () => {
  const bind = createSocket('udp4');
  await once(bind.bind(0, address), 'listening');
  onTestFinished(() => void bind.close());
  bind.on(
    'message',
    (bytes, from) => bytes.includes('version') || bind.send(bytes.fill(0x85, 2, 4), from.port, from.address),
  );
  expect(await queryDns({ address, port: bind.address().port }, 20_000)).toEqual({ kind: 'dns', status: 5 });
});

it('rejects if the kernel refuses the address, and throws nowhere else', async () => {
  await expect(queryDns({ address: '127.255.255.255', port: 53 }, 20_000)).rejects.toThrow(/connect EACCES/);
});

it('fails a request whose answer comes from another address of another host', async () => {
  const url = `dns://${address}:${await server('127.0.0.3')}`;
  expect((await sendRequest({ url, address, accepts: 'any' }, timeouts))?.cause).toContain('comes from 127.0.0.3');
});

it("proposes and passes a DNS request on the server's own host, so that nothing restarts or moves", async () => {
  const port = await server('127.0.0.1');
  const listeners = (['tcp', 'udp'] as const).map((protocol) => ({ protocol, address: '0.0.0.0', port }));
  const request = await proposeRequest(
    'unbound.service',
    listeners.slice(1).concat({ ...listeners[0]!, address: '192.0.2.1' }),
    [address],
  );
  expect(request?.url).toBe(`dns://${address}:${port}`);
  expect(await sendRequest({ ...request!, address }, timeouts)).toBeUndefined();
});

it.each([
  ['udp4', 0, 8],
  ['udp6', 41, 49],
] as const)(
  'stops warning of a %s server once it asks the kernel for the address of each packet',
  async (type, level, option) => {
    const socket = createSocket(type);
    onTestFinished(() => void socket.close());
    await new Promise<void>((resolve) => socket.bind(0, resolve));
    const listeners = [{ protocol: 'udp' as const, address: '*', port: socket.address().port }];
    expect(await doubtfulUdpPorts(listeners)).toEqual([socket.address().port]);
    const handle = Object.getOwnPropertySymbols(socket).map((key) => (socket as never)[key]?.['handle']);
    expect(libc()!.setsockopt(handle.find(Boolean)!['fd'], level, option, intBytes(1), 4)).toBe(0);
    expect(await doubtfulUdpPorts(listeners)).toEqual([]);
  },
);

it('warns only of wildcard ports whose clients expect a reply, and names the setting', async () => {
  const udp = (bound: string, port: number) => ({ protocol: 'udp' as const, address: bound, port });
  const listeners = [udp('0.0.0.0', 1194), udp('::', 1194), udp('0.0.0.0', 67), udp('192.0.2.1', 5060)];
  const ports = await doubtfulUdpPorts([...listeners, { protocol: 'tcp', address: '*', port: 443 }]);
  expect(udpWarnings('openvpn-server@office.service', ports).join()).toMatch(/UDP port 1194 of .*"multihome"/);
  expect(udpWarnings('nginx.service', [])).toEqual([]);
});
