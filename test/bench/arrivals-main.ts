/** Prints `MILLISECONDS ADDRESS` for each datagram that arrives on the heartbeat port. It runs in a lab machine. */
import { createSocket } from 'node:dgram';
import { bootTimeUs } from '../../src/demo/lab/libc.ts';

const socket = createSocket({ type: 'udp4', reuseAddr: true });
socket.on('message', (_, { address }) => process.stdout.write(`${(bootTimeUs() / 1000).toFixed(1)} ${address}\n`));
socket.bind(694, () => process.stdout.write('ready\n'));
