/** Asks both servers whether they offer TLS. A server with `ssl = on` and a faulty key continues without it after a reload. */
import { connect } from 'node:net';

const sslRequest = Buffer.from([0, 0, 0, 8, 4, 210, 22, 47]);
const timeoutMs = 3000;

/** Returns the local address of the connection if the server agrees to TLS. */
function ask(host: string, port: number): Promise<string | undefined> {
  return new Promise((resolve) => {
    const socket = connect({ host, port, timeout: timeoutMs }, () => socket.write(sslRequest));
    const finish = (address?: string): void => {
      socket.destroy();
      resolve(address);
    };
    socket.once('data', (answer) => finish(String(answer) === 'S' ? socket.localAddress : undefined));
    for (const event of ['error', 'timeout', 'close']) socket.on(event, () => finish());
  });
}

export async function doBothOfferTls(
  peerAddresses: readonly string[],
  peerPort: number,
  ownPort: number,
): Promise<boolean> {
  for (const address of peerAddresses) {
    const own = await ask(address, peerPort);
    if (own !== undefined) return (await ask(own, ownPort)) !== undefined;
  }
  return false;
}
