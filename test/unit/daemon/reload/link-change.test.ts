import { afterEach, beforeEach, expect, it } from 'vitest';
import { linkId } from '../../../../src/core/base/types.ts';
import type { LinkConfiguration } from '../../../../src/core/config/configuration.ts';
import { cutsContact } from '../../../../src/daemon/reload/link-change.ts';
import {
  bootPair,
  createFakeDaemon,
  type FakeDaemon,
  type FakeDaemonOptions,
  pass,
  restoreTime,
  stopTime,
} from '../fake-daemon.ts';

beforeEach(stopTime);
afterEach(restoreTime);

const unicast = (device: string, port = 694): LinkConfiguration => ({
  id: linkId(`ucast/${device}/10.0.0.9`),
  kind: 'ucast',
  device,
  port,
  peerAddress: '10.0.0.9',
});
const isRefused = ({ engine, configuration, clock }: FakeDaemon, after: readonly LinkConfiguration[]): boolean =>
  cutsContact(engine, configuration.links, after, clock.nowUs());
const sendsOnlyOn = (prefix: string): FakeDaemonOptions => ({
  ports: ({ network }) => ({
    network: { ...network, transmit: (link, bytes) => void (link.startsWith(prefix) && network.transmit(link, bytes)) },
  }),
});

it.each([100, 5000])('links that have never worked can be replaced, %i ms after the start', async (ms) => {
  const node = createFakeDaemon('node1');
  await node.boot();
  await pass(ms);
  expect(isRefused(node, [unicast('eth2')])).toBe(false);
});

it('working links can be replaced only one by one, or when the peer is dead', async () => {
  const [node1, node2] = await bootPair();
  expect(isRefused(node1, [unicast('eth0')])).toBe(true);
  expect(isRefused(node1, node1.configuration.links.slice(1))).toBe(false);
  node2.kill();
  await pass(3000);
  expect(isRefused(node1, [unicast('eth0')])).toBe(false);
});

it('keeping only a dead link is refused', async () => {
  const [node1] = await bootPair({ node2: sendsOnlyOn('bcast') });
  expect(isRefused(node1, node1.configuration.links.slice(1))).toBe(true);
});

it('a link that only receives can be replaced by one that still receives', async () => {
  const [node1] = await bootPair({ node1: sendsOnlyOn('nothing') });
  expect(isRefused(node1, [unicast('eth0')])).toBe(false);
  expect(isRefused(node1, [unicast('eth0', 695)])).toBe(true);
  expect(isRefused(node1, [unicast('eth2')])).toBe(true);
});
