/** The clients of the web recipes, and the servers behind a proxy. Both are on the switch of eth0. */
import { once } from 'node:events';
import { createServer, get, type IncomingMessage, type Server } from 'node:http';
import { text } from 'node:stream/consumers';
import { must } from '../hosts/commands.ts';
import { clientAddress, switchOf } from '../hosts/network.ts';
import { until } from './pair.ts';

/** Requests the site on a new connection. Returns '' if that fails. */
export async function request(host: string, localAddress: string, timeoutMs: number = 3000): Promise<string> {
  try {
    const sent = get({ host, localAddress, agent: false, signal: AbortSignal.timeout(timeoutMs) });
    const [response] = await once(sent, 'response');
    sent.on('error', () => {});
    return (await text(response)).trim();
  } catch {
    return '';
  }
}

/** Returns a function that waits until one request from each of `clients` gives exactly this set of answers. */
export const answersOf =
  (host: string) =>
  (expected: readonly string[], clients: readonly string[] = [clientAddress]): Promise<void> =>
    until(`the answers are ${expected.join(' and ')}`, async () => {
      const answers = new Set(await Promise.all(clients.map((client) => request(host, client))));
      return answers.size === expected.length && expected.every((answer) => answers.has(answer));
    });

export const addToClient = (ip: string): Promise<string> =>
  must(['ip', 'address', 'add', `${ip}/24`, 'dev', switchOf('eth0')]);

/** There are so many that a hash gives some to each of two servers. */
export const manyClients: readonly string[] = Array.from({ length: 32 }, (_, index) => `192.168.122.${10 + index}`);

export async function startBackend(
  ip: string,
  answer: (received: IncomingMessage) => string | undefined,
): Promise<Server> {
  await addToClient(ip);
  const server = createServer((received, response) => response.end(answer(received)));
  await once(server.listen(8080, ip), 'listening');
  return server;
}
