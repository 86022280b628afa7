import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { reactionToUdp } from '../../../../src/admin/local/reachability.ts';
import { packetStarts } from '../../../../src/core/transport/auth/packet.ts';

it('probes a port with a datagram that is neither empty nor like a cluster packet', async () => {
  const peer = createSocket('udp4').bind(0, '127.0.0.1');
  onTestFinished(() => void peer.close());
  await once(peer, 'listening');
  const received = once(peer, 'message');
  expect(await reactionToUdp('127.0.0.1', peer.address().port, 1, true)).toBe('silent');
  const text = String((await received)[0]);
  expect(text).not.toBe('');
  expect(packetStarts.filter((start) => text.startsWith(start))).toEqual([]);
});
