/**
 * The baseline of `bench:idle`: a minimal Node.js program with a timer that sends one signed datagram and verifies one.
 * Usage in a lab machine: `bare-keepalives-main PEER KEEPALIVE_MS`. It prints its process ID.
 */
import { createHmac, createSecretKey } from 'node:crypto';
import { createSocket } from 'node:dgram';

const [, , peer = '', keepalive = ''] = process.argv;
const port = 694;
const key = createSecretKey(Buffer.from('benchmark-only-key-of-some-length'));
/** The packet has the size of a keepalive with one group. */
const packet = Buffer.alloc(735, 'k');
const sign = (bytes: Buffer): string => createHmac('sha256', key).update(bytes).digest('hex');

const socket = createSocket('udp4');
socket.on('message', sign);
// Ignore errors until the peer is listening.
socket.on('error', () => undefined);
socket.bind(port, () => process.stdout.write(`${process.pid}\n`));
setInterval(() => {
  sign(packet);
  socket.send(packet, port, peer);
}, Number(keepalive));
