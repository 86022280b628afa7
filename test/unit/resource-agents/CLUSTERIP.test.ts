/**
 * Tests the built-in CLUSTERIP agent on a fake network: the order of rules and address, forwarding to the peer,
 * lingering connections and repairs.
 */
import { beforeEach, describe, expect, it } from 'vitest';
import { CLUSTERIP } from '../../../resource-agents/CLUSTERIP.ts';
import type { AgentResult, NetworkAddress, NetworkLink, NetworkRoute } from '../../../resource-agents/context.ts';
import { IPaddr } from '../../../resource-agents/IPaddr.ts';
import { bytesOfAddress, textOfAddress } from '../../../resource-agents/ipaddr/address-text.ts';
import { type FakeContext, type FakeNetwork, fakeContext, fakeNetwork } from './fake-network.ts';

const links: NetworkLink[] = [
  { index: 1, name: 'lo', hardware: new Uint8Array(6), up: true, loopback: true, ethernet: false },
  { index: 2, name: 'eth0', hardware: new Uint8Array(6), up: true, loopback: false, ethernet: true },
];
const address = (text: string, prefixLength: number): NetworkAddress => ({
  index: 2,
  family: text.includes(':') ? 'ipv6' : 'ipv4',
  address: bytesOfAddress(text)!,
  prefixLength,
  secondary: false,
});
const route = (text: string, prefixLength: number): NetworkRoute => ({
  family: text.includes(':') ? 'ipv6' : 'ipv4',
  destination: bytesOfAddress(text)!,
  prefixLength,
  index: 2,
  viaGateway: false,
  metric: 0,
});
const routes = [route('10.0.0.0', 24), route('fd00::', 64)];

/** One node, with only the parts of the agent host that an agent uses. */
class Node {
  readonly network: FakeNetwork;
  readonly held = new Map<string, Readonly<Record<string, string>>>();
  readonly memories = new Map<string, object>();
  readonly lastTasks = new Map<string, () => Promise<void>>();
  place: string;
  peers = ['10.0.0.2', '192.168.9.9', 'fd00::2'];
  last: FakeContext | undefined;
  #turn: Promise<unknown> = Promise.resolve();

  constructor(place: string, known = routes) {
    this.network = fakeNetwork(links, known, [address('10.0.0.1', 24), address('fd00::1', 64)]);
    this.place = place;
    this.network.owners.set('10.0.0.2', '02:00:00:00:00:02').set('fd00::2', '02:00:00:00:00:02');
  }

  async run(action: 'start' | 'stop' | 'monitor' | 'refresh', part: string, urgent = false): Promise<AgentResult> {
    const parameters = CLUSTERIP.parametersFromArguments([...this.place.split('::'), part]);
    if (!parameters.ok) throw new Error(parameters.problem.code);
    if (action === 'start') this.held.set(part, parameters.value);
    if (action === 'stop') this.held.delete(part);
    this.last = fakeContext(this.network, parameters.value, {
      urgent,
      isStartedHere: this.held.has(part),
      held: () => [...this.held.values()],
      peerAddresses: () => this.peers,
      withLock: (_name, work) => {
        const done = this.#turn.then(work);
        this.#turn = done;
        return done;
      },
      memory: (name, create) => {
        const known = this.memories.get(name) ?? create();
        this.memories.set(name, known);
        return known as never;
      },
      beforeExit: (name, task) =>
        void (task === undefined ? this.lastTasks.delete(name) : this.lastTasks.set(name, task)),
    });
    if (action !== 'refresh') return CLUSTERIP[action](this.last.context);
    await CLUSTERIP.refresh!(this.last.context);
    return { exitCode: 0 };
  }

  /** Runs the pending background tasks. */
  async later(): Promise<void> {
    for (const { task } of this.last!.background.splice(0)) await task();
  }

  get rules(): string {
    return this.network.rules.at(-1) ?? '';
  }

  get addresses(): string[] {
    return this.network.addresses.map(
      ({ address: bytes, index }) => `${textOfAddress(bytes)} ${links[index - 1]!.name}`,
    );
  }
}

let node: Node;
beforeEach(() => {
  node = new Node('10.0.0.100/24/eth0::4');
});

describe('CLUSTERIP', () => {
  it('loads the rules before the address, and announces it only as the director', async () => {
    await node.run('start', 'share=2');
    expect(node.network.actions).toEqual(['rules', 'add 10.0.0.100/24 eth0']);
    expect(node.rules).toContain('table arp');
    await node.run('start', 'director');
    expect(node.network.actions.slice(2)).toEqual(['rules', 'announce 10.0.0.100 eth0']);
    expect(node.rules).not.toContain('table arp pairbeat_10_0_0_100 {');
  });

  it('loads the rules once for all parts that start together', async () => {
    const parts = ['director', 'share=1', 'share=2', 'share=3', 'share=4'];
    for (const part of parts) node.held.set(part, { ip: '10.0.0.100', shares: '4', part: part.replace('share=', '') });
    for (const part of parts) expect((await node.run('start', part)).exitCode).toBe(0);
    expect(node.network.actions.filter((deed) => deed === 'rules')).toHaveLength(1);
  });

  it("finds the peer on the address's network, and forwards the shares that do not run here", async () => {
    await node.run('start', 'director');
    await node.run('start', 'share=1');
    expect(node.rules).not.toContain('dup to');
    await node.later();
    expect(node.rules).toContain('dup to 10.0.0.2 device "eth0"');
    expect(node.rules).toContain('{ 1, 2, 3 } goto peer');
    await node.run('start', 'share=3');
    expect(node.rules).toContain('{ 1, 3 } goto peer');
    await node.run('stop', 'share=1');
    expect(node.rules).toContain('{ 0, 1, 3 } goto peer');
  });

  it('stops forwarding to a peer that no longer answers', async () => {
    await node.run('start', 'director');
    await node.later();
    expect(node.rules).toContain('dup to');
    node.network.owners.clear();
    await node.run('start', 'share=1');
    await node.later();
    expect(node.rules).not.toContain('dup to');
  });

  it('keeps forwarding to a peer that missed two probes', async () => {
    await node.run('start', 'director');
    await node.later();
    node.network.owners.clear();
    await node.run('start', 'share=1');
    const [first, second, third] = node.last!.background.splice(0);
    await first!.task();
    await second!.task();
    expect(node.rules).toContain('dup to');
    node.network.owners.set('10.0.0.2', '02:00:00:00:00:02');
    await third!.task();
    expect(node.rules).toContain('dup to');
  });

  it('serves its established connections after its last part has stopped, and then removes the address', async () => {
    await node.run('start', 'director');
    node.network.connections.set('10.0.0.100', 3);
    expect((await node.run('stop', 'director')).exitCode).toBe(0);
    expect(node.addresses).toContain('10.0.0.100 eth0');
    expect(node.rules).toContain('table arp pairbeat_10_0_0_100 {');
    expect([...node.lastTasks.keys()], 'the host takes it away if it ends before').toHaveLength(1);
    await node.later();
    expect(node.addresses).toContain('10.0.0.100 eth0');
    node.network.connections.clear();
    await node.later();
    expect(node.addresses).not.toContain('10.0.0.100 eth0');
    expect(node.network.actions.at(-1)).toBe('no rules');
    expect([...node.lastTasks.keys()]).toEqual([]);
  });

  it('keeps forwarding briefly after its last part has stopped, until clients and the peer learn of the change', async () => {
    await node.run('start', 'director');
    await node.run('stop', 'director');
    expect(node.addresses).toContain('10.0.0.100 eth0');
    expect(node.rules).toContain('{ 0, 1, 2, 3 } goto peer');
    await node.later();
    expect(node.addresses).not.toContain('10.0.0.100 eth0');
  });

  it('does not end the lingering early because of an earlier stop', async () => {
    await node.run('start', 'director');
    await node.run('stop', 'director');
    const [earlier] = node.last!.background;
    await node.run('start', 'share=1');
    await node.run('stop', 'share=1');
    await earlier!.task();
    expect(node.addresses).toContain('10.0.0.100 eth0');
  });

  it.each(['start', 'monitor'] as const)(
    'removes a lingering address at the %s of an IPaddr resource with the same address',
    async (action) => {
      await node.run('start', 'director');
      node.network.connections.set('10.0.0.100', 3);
      await node.run('stop', 'director');
      const { memory } = node.last!.context;
      const plain = fakeContext(node.network, { ip: '10.0.0.100', cidr_netmask: '24' }, { memory });
      expect((await IPaddr[action](plain.context)).exitCode).toBe(action === 'start' ? 0 : 7);
      expect(node.rules).not.toContain('chain');
      node.network.connections.clear();
      await node.later();
      expect(node.addresses.includes('10.0.0.100 eth0')).toBe(action === 'start');
    },
  );

  it.each(['10.0.0.100/24/eth0::4', '10.0.0.100/24/eth0::4::mac'])(
    'removes the address at once when a process other than the starting one stops it: %s',
    async (place) => {
      node = new Node(place);
      await node.run('start', 'share=1');
      node.network.connections.set('10.0.0.100', 3);
      node.memories.clear();
      await node.run('stop', 'share=1');
      expect(node.addresses).not.toContain('10.0.0.100 eth0');
      expect(node.network.actions.at(-1)).toBe('no rules');
    },
  );

  it('receives a shared hardware address after a change from director mode', async () => {
    await node.run('start', 'director');
    await node.run('stop', 'director');
    node.place += '::mac';
    await node.run('start', 'share=1');
    expect(node.network.actions).toContain('hear 02:00:0a:00:00:64 eth0');
  });

  it('finds the network of an IPv6 address without a device, also when it lies on the loopback', async () => {
    node = new Node('fd00::100/64::2', [...routes, { ...route('fd00::100', 128), index: 1 }]);
    expect((await node.run('start', 'director')).exitCode).toBe(0);
    expect(node.addresses).toContain('fd00::100 eth0');
  });

  it.each([
    ['there', ['10.0.0.2']],
    ['not there', []],
  ])('never has the address without rules when all parts stop together and the peer is %s', async (_, peers) => {
    const parts = ['director', 'share=1', 'share=2', 'share=3', 'share=4'];
    node.peers = peers;
    for (const part of parts) await node.run('start', part);
    const before = node.network.actions.length;
    await Promise.all(parts.map((part) => node.run('stop', part)));
    await node.later();
    const deeds = node.network.actions.slice(before);
    expect(deeds.filter((deed) => deed.startsWith('add'))).toEqual([]);
    expect(deeds.slice(deeds.indexOf('delete 10.0.0.100 eth0'))).not.toContain('rules');
    expect(deeds.at(-1)).toBe('no rules');
  });

  it('does not remove the address from a part that starts while the last one stops', async () => {
    await node.run('start', 'director');
    node.network.connections.set('10.0.0.100', 3);
    await node.run('stop', 'director');
    node.network.connections.clear();
    await Promise.all([node.later(), node.run('start', 'share=1')]);
    expect(node.addresses).toContain('10.0.0.100 eth0');
    expect(node.rules).toContain('chain address');
  });

  it('removes the address first in an urgent stop', async () => {
    await node.run('start', 'director');
    node.network.connections.set('10.0.0.100', 3);
    const before = node.network.actions.length;
    await node.run('stop', 'director', true);
    expect(node.network.actions.slice(before)).toEqual(['delete 10.0.0.100 eth0']);
    await node.later();
    expect(node.network.actions.at(-1)).toBe('no rules');
  });

  it('does not linger after an urgent stop of all parts, even with connections', async () => {
    const parts = ['director', 'share=1', 'share=2'];
    for (const part of parts) await node.run('start', part);
    node.network.connections.set('10.0.0.100', 3);
    await Promise.all(parts.map((part) => node.run('stop', part, true)));
    await node.later();
    expect(node.addresses).not.toContain('10.0.0.100 eth0');
  });

  it('does not add an address again that was released in the meantime', async () => {
    await node.run('start', 'director');
    node.network.addresses.splice(2, 1);
    const monitored = node.run('monitor', 'director');
    const released = node.run('stop', 'director', true);
    await Promise.all([monitored, released]);
    expect(node.addresses).not.toContain('10.0.0.100 eth0');
  });

  it('removes the address if the rules cannot be loaded', async () => {
    await node.run('start', 'director');
    await node.run('start', 'share=1');
    await node.later();
    node.network.refuse('packet-filter-refused');
    expect((await node.run('stop', 'director')).exitCode).toBe(0);
    expect(node.addresses).not.toContain('10.0.0.100 eth0');
  });

  it('restores flushed rules, once for all parts', async () => {
    await node.run('start', 'director');
    await node.run('start', 'share=1');
    const before = node.rules;
    node.network.rules.push('');
    await node.run('refresh', 'share=1');
    expect(node.rules).toBe('');
    await node.run('refresh', 'director');
    expect(node.last!.logged.map(({ code }) => code)).toEqual(['cluster-rules-restored']);
    expect(node.rules).toContain('chain address');
    expect(node.rules.replace(/.*(peer|goto).*\n/g, '')).toContain(before.split('\n')[0]);
  });

  it.each([
    ['a table', (rules: string) => rules.slice(rules.indexOf('table arp'))],
    ['a rule', (rules: string) => rules.replace(/.*established.*\n/, '')],
  ])('restores %s that was removed right after the rules were restored', async (_, without) => {
    await node.run('start', 'share=1');
    node.network.rules.push('');
    await node.run('refresh', 'share=1');
    const whole = node.rules;
    node.network.rules.push(without(whole));
    expect(node.rules).not.toBe(whole);
    await node.run('refresh', 'share=1');
    expect(node.rules).toBe(whole);
  });

  it('reports for each part whether it runs here', async () => {
    expect((await node.run('monitor', 'share=1')).exitCode).toBe(7);
    await node.run('start', 'share=1');
    expect((await node.run('monitor', 'share=1')).exitCode).toBe(0);
    expect((await node.run('monitor', 'share=2')).exitCode).toBe(7);
  });

  it('needs an address of the node itself in the same network', async () => {
    node.network.addresses.length = 0;
    const answer = await node.run('start', 'share=1');
    expect(answer.exitCode).toBe(1);
    expect(answer.reason).toContain('eth0 has no address of its own in the network of 10.0.0.100');
  });

  it('keeps an IPv6 address on the loopback, and on the network only while it is the director', async () => {
    node = new Node('fd00::100/64/eth0::2');
    await node.run('start', 'share=1');
    expect(node.addresses).toContain('fd00::100 lo');
    await node.run('start', 'director');
    expect(node.addresses).toContain('fd00::100 eth0');
    await node.run('stop', 'director');
    expect(node.addresses).not.toContain('fd00::100 eth0');
    expect(node.network.actions.filter((deed) => deed.endsWith(' lo'))).toEqual(['add fd00::100/128 lo']);
  });

  it('receives a shared hardware address, and has no director', async () => {
    node = new Node('10.0.0.100/24/eth0::4::mac');
    await node.run('start', 'share=1');
    expect(node.network.actions[0]).toBe('hear 02:00:0a:00:00:64 eth0');
    expect(node.rules).toContain('{ 0 } accept');
    node.network.connections.set('10.0.0.100', 3);
    await node.run('stop', 'share=1');
    await node.later();
    expect(node.addresses).toContain('10.0.0.100 eth0');
    expect(node.rules).not.toContain('} accept');
    expect(node.rules).toContain('arp daddr ip 10.0.0.100 drop');
    node.network.connections.clear();
    await node.later();
    expect(node.addresses).not.toContain('10.0.0.100 eth0');
  });

  it('announces a new shared hardware address, although connections outlast the restart', async () => {
    node = new Node('10.0.0.100/24/eth0::4::mac');
    await node.run('start', 'share=1');
    node.network.connections.set('10.0.0.100', 3);
    await node.run('stop', 'share=1');
    node.network.actions.length = 0;
    node.place = '10.0.0.100/24/eth0::4::mac=02:00:00:00:00:99';
    await node.run('start', 'share=1');
    expect(node.network.actions.join()).toMatch(/02:00:0a:00:00:64.*hear 02:00:00:00:00:99.*announce/);
  });
});
