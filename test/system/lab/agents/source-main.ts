/**
 * The servers and clients for the IPsrcaddr lab tests.
 *
 * - `source-main serve` answers each TCP connection and datagram on port 7000 with its source address.
 * - `source-main ask ADDRESS...` prints the answers of these servers as one line of JSON.
 * - `source-main hold ADDRESS` keeps one connection busy. It prints a line for each answer, and `lost` when it ends.
 */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';

const port = 7000;
const waitTimeoutMs = 5000;
const [, , role, ...addresses] = process.argv;
const plain = (address: string | undefined): string => (address ?? '').replace(/^::ffff:/, '');

if (role === 'serve') {
  createServer((socket) => {
    socket.on('error', () => undefined);
    socket.on('data', () => socket.write(`${plain(socket.remoteAddress)}\n`));
  }).listen(port, '::', () => process.stdout.write('ready\n'));
  const datagrams = createSocket('udp6');
  datagrams.on('message', (_bytes, from) => datagrams.send(plain(from.address), from.port, from.address));
  datagrams.bind(port, '::');
} else if (role === 'ask') {
  const seen = await Promise.all(addresses.map(async (to) => [to, [await byStream(to), await byDatagram(to)]]));
  process.stdout.write(`${JSON.stringify(Object.fromEntries(seen))}\n`);
  process.exit(0);
} else {
  const socket = connect(port, addresses[0]!);
  socket.on('data', (answer) => process.stdout.write(answer));
  socket.on('error', (error) => process.stdout.write(`lost ${error}\n`));
  socket.on('close', () => process.exit(0));
  setInterval(() => socket.write('?'), 50);
}

async function byStream(to: string): Promise<string> {
  const socket = connect(port, to);
  socket.setTimeout(waitTimeoutMs, () => socket.destroy(new Error('no answer')));
  try {
    await once(socket, 'connect');
    socket.write('?');
    const [answer] = await once(socket, 'data');
    return String(answer).trim();
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  } finally {
    socket.destroy();
  }
}

function byDatagram(to: string): Promise<string> {
  return new Promise((resolve) => {
    const socket = createSocket(to.includes(':') ? 'udp6' : 'udp4');
    const finish = (answer: string): void => {
      clearTimeout(timer);
      socket.close();
      resolve(answer);
    };
    const timer = setTimeout(finish, waitTimeoutMs, 'no answer');
    socket.on('error', (error) => finish(error.message));
    socket.on('message', (answer) => finish(String(answer)));
    socket.send('?', port, to);
  });
}
