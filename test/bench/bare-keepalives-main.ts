/**
 * What no daemon on Node.js can do without: a timer, a signed datagram out, one in and checked. Started in a machine of the lab as
 * `bare-keepalives-main PEER KEEPALIVE_MS`; prints its process id.
 */
import { createHmac, createSecretKey } from 'node:crypto';
import { createSocket } from 'node:dgram';

const [, , peer = '', keepalive = ''] = process.argv;
const port = 694;
const key = createSecretKey(Buffer.from('benchmark-only-key-of-some-length'));
/** As long as a keepalive with one group. */
const packet = Buffer.alloc(735, 'k');
const sign = (bytes: Buffer): string => createHmac('sha256', key).update(bytes).digest('hex');

const socket = createSocket('udp4');
socket.on('message', sign);
// Until the other one listens.
socket.on('error', () => undefined);
socket.bind(port, () => process.stdout.write(`${process.pid}\n`));
setInterval(() => {
  sign(packet);
  socket.send(packet, port, peer);
}, Number(keepalive));
