import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Problem } from '../../../../src/core/base/result.ts';
import { Activity } from '../../../../src/daemon/activity.ts';
import { ContactWatch } from '../../../../src/daemon/contact/contact-watch.ts';
import type { ContactEvidence, Target } from '../../../../src/daemon/contact/evidence.ts';
import { describeWithAdvice } from '../../../../src/messages/catalogue.ts';
import { shownAndHidden } from '../../../../src/protocol/contact.ts';
import { createCable } from '../../../support/fakes/fake-network.ts';
import { bootPair, createFakeDaemon, type FakeDaemon, pass, restoreTime, secret, stopTime } from '../fake-daemon.ts';

beforeEach(stopTime);
afterEach(restoreTime);

async function watch(
  { engine, clock, configuration }: FakeDaemon,
  evidence: Partial<ContactEvidence> = {},
  kind = 'bcast',
) {
  const seen = { probes: 0, logged: [] as Problem[] };
  const files = { links: configuration.links.filter((link) => link.kind === kind) };
  const watcher = new ContactWatch({
    engine,
    configuration: files,
    activity: new Activity(),
    nowUs: () => clock.nowUs(),
    log: { write: (_level, problem) => void seen.logged.push(problem) },
    async probe() {
      seen.probes++;
      return { targets: [], arrivals: [], devicesDown: [], ...evidence };
    },
  });
  watcher.begin();
  await pass(4500);
  return { seen, files, text: () => watcher.cause && describeWithAdvice(watcher.cause) };
}

const target = (more: Partial<Target> = {}): Partial<ContactEvidence> => ({
  targets: [
    {
      address: '10.0.1.2',
      ownAddress: '10.0.1.1',
      device: 'eth1',
      port: 694,
      answersPing: true,
      udp: 'silent',
      ...more,
    },
  ],
});
const arrival = (destination: string, port: number): Partial<ContactEvidence> => ({
  arrivals: [{ device: 'eth0', source: '10.0.0.2', destination, port }],
});

it.each<[string, string, Partial<ContactEvidence>]>([
  ['bcast', 'use ucast lines', {}],
  ['bcast', 'Write "ucast eth1 10.0.1.1" and "ucast eth1 10.0.1.2"', target()],
  ['bcast', 'not running on node2', target({ udp: 'closed' })],
  ['bcast', 'rejects UDP port 694', target({ udp: 'rejected' })],
  ['bcast', 'blocks outgoing packets', target({ udp: 'not-sent' })],
  ['bcast', 'but not the daemon', arrival('10.0.0.255', 694)],
  ['bcast', 'node2 sends to UDP port 695', arrival('10.0.0.255', 695)],
  ['bcast', 'node2 sends to 239.0.0.1', arrival('239.0.0.1', 694)],
  ['bcast', 'no carrier', { devicesDown: ['eth0'] }],
  ['bcast', '(ufw) blocks', { firewall: { firewall: 'ufw', zone: '', port: 694, command: 'ufw allow Pairbeat' } }],
  ['ucast', 'security group', target()],
  ['ucast', 'Write "ucast eth1 10.0.1.7"', target({ address: '10.0.1.7' })],
  ['ucast', 'does not answer a ping at 10.0.1.2', target({ udp: 'rejected', answersPing: false })],
])('a lone node with a %s link says: %s', async (kind, expected, evidence) => {
  const node = createFakeDaemon('node1');
  await node.boot();
  const { text } = await watch(node, evidence, kind);
  expect(text()).toContain(expected);
  expect(text()).not.toContain('not given');
});

it.each([
  '1 sha256 another-key-77aa',
  `2 sha256 ${secret}`,
  `1 sha1 ${secret}`,
  '1 crc',
  `1 aes256gcm ${secret}${secret}`,
])('both nodes name the key if one has "%s"', async (line) => {
  const nodes = await bootPair({ node2: { texts: { authkeys: `auth ${line[0]}\n${line}\n` } } });
  for (const node of nodes) expect((await watch(node)).text()).toContain('different keys');
});

it('a node whose packets are lost names the direction', async () => {
  const [node1] = await bootPair({
    node1: { ports: ({ network }) => ({ network: { ...network, transmit: () => {} } }) },
  });
  expect((await watch(node1)).text()).toContain('only from node2 to node1');
});

it('does not blame the network for a peer that cannot rejoin', async () => {
  const [node1] = await bootPair();
  const { peer } = node1.engine.node;
  const latestReport = { ...peer.latestReport!, stage: 'paused' as const, ackGeneration: 0, groups: [] };
  const node = { ...node1.engine.node, peer: { ...peer, notReceivingSinceUs: 1, latestReport } };
  expect((await watch({ ...node1, engine: { ...node1.engine, node } })).text()).toBeUndefined();
});

it('logs a cause once, forgets the evidence with the links, and ends when the nodes meet', async () => {
  const cable = createCable();
  const node = createFakeDaemon('node1', { cable });
  await node.boot();
  const { seen, files, text } = await watch(node, target({ udp: 'closed' }));
  await pass(12_000);
  expect(seen.probes).toBe(3);
  expect(seen.logged.map(describeWithAdvice)).toEqual([text()]);
  files.links = [...node.configuration.links];
  expect(text()).not.toContain('is closed');
  await createFakeDaemon('node2', { cable }).boot();
  await pass(1000);
  seen.probes = 0;
  await pass(12_000);
  expect([text(), seen.probes]).toEqual([undefined, 0]);
});

it('a shortened list of reasons keeps the diagnosis', () => {
  const [first, second, cause] = ['down-a', 'down-b', 'contact-firewall'].map((code) => ({
    code,
    text: '',
    advice: '',
  }));
  expect(shownAndHidden([first!, second!, cause!], 1)).toEqual([[first, cause], [second]]);
});
