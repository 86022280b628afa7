/** Tests with real connections that the nodes reach each other on the database's port, whatever filters lie between them. */
import { connect, createServer } from 'node:net';
import { waitUntil } from '../../../../postgresql/server/outcome.ts';
import type { PortTest } from './steps.ts';

function connects(localAddress: string, host: string, port: number): Promise<boolean> {
  const socket = connect({ localAddress, host, port, timeout: 2000 });
  return new Promise<boolean>((resolve) => {
    socket.on('connect', () => resolve(true));
    for (const event of ['error', 'timeout']) socket.on(event, () => resolve(false));
  }).finally(() => socket.destroy());
}

export async function testPort(
  { port, links }: PortTest,
  limitMs = 15_000,
): Promise<{ reached: boolean[]; isInUse: boolean }> {
  let isInUse = false;
  const tests = links.map(async ({ own, peer }): Promise<boolean> => {
    let awaitsPeer = true;
    const server = createServer((socket) => {
      if (socket.remoteAddress === peer) awaitsPeer = false;
      socket.destroy();
    });
    // A server that already listens there answers the peer instead.
    server.listen(port, own).on('error', (error: NodeJS.ErrnoException) => {
      isInUse ||= error.code === 'EADDRINUSE';
      awaitsPeer = false;
    });
    const [isReached] = await Promise.all([
      waitUntil(() => connects(own, peer, port), limitMs),
      waitUntil(() => !awaitsPeer, limitMs),
    ]);
    server.close();
    return isReached;
  });
  return { reached: await Promise.all(tests), isInUse };
}
