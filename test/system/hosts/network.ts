/**
 * The two switches. Host N has 192.168.122.10N/24 on eth0 and 10.9.9.N/24 on eth1. The program that runs the hosts is the
 * client, 192.168.122.1. A fault of a cable or a switch lasts over reboots.
 */
import { must, run } from './commands.ts';

export type Link = 'eth0' | 'eth1';
export const links: readonly Link[] = ['eth0', 'eth1'];
export const clientAddress = '192.168.122.1';

export function addressOf(host: number, link: Link): string {
  return link === 'eth0' ? `192.168.122.10${host}` : `10.9.9.${host}`;
}

interface Numbered {
  readonly number: number;
}

const portOf = (host: number, link: Link): string => `h${host}${link}`;
export const switchOf = (link: Link): string => `sw-${link}`;

function ip(lines: readonly string[], ...options: string[]): Promise<string> {
  return must(['ip', ...options, '-batch', '-'], { input: `${lines.join('\n')}\n` });
}

const portsOf = ({ number }: Numbered): string => `{ ${links.map((link) => portOf(number, link)).join(', ')} }`;

/** Replaces a table of the switches with one that drops the matching packets at each hook. */
async function filter(table: string, matches: Readonly<Record<string, string>>): Promise<void> {
  const chains = Object.entries(matches).map(
    ([hook, match]) =>
      `table bridge ${table} { chain ${hook} { type filter hook ${hook} priority 0; ${match} drop; }; }\n`,
  );
  await must(['nft', '-f', '-'], { input: `table bridge ${table}\ndelete table bridge ${table}\n${chains.join('')}` });
}

export class Network {
  readonly #attached = new Set<number>();
  readonly #tapped = new Set<number>();
  readonly #pulled = new Set<string>();
  readonly #blocked = new Set<Link>();
  #queue: Promise<unknown> = Promise.resolve();

  static async up(): Promise<Network> {
    await ip([
      'link set lo up',
      ...links.flatMap((link, index) => [
        `link add ${switchOf(link)} address 02:00:00:0${index}:00:fe type bridge mcast_snooping 0`,
        `link set ${switchOf(link)} up`,
      ]),
      `address add ${clientAddress}/24 dev ${switchOf('eth0')}`,
    ]);
    return new Network();
  }

  /** Pulls a cable: the host loses the carrier. */
  pull(host: Numbered, link: Link): Promise<void> {
    return this.#change(() => this.#pulled.add(portOf(host.number, link)));
  }

  plug(host: Numbered, link: Link): Promise<void> {
    return this.#change(() => this.#pulled.delete(portOf(host.number, link)));
  }

  /** Drops all packets between the two nodes, by default on both links. They keep the carrier and reach everything else. */
  block(which: readonly Link[] = links): Promise<void> {
    return this.#change(() => which.map((link) => this.#blocked.add(link)));
  }

  unblock(which: readonly Link[] = links): Promise<void> {
    return this.#change(() => which.map((link) => this.#blocked.delete(link)));
  }

  /** Makes the switches drop IPv4 fragments, or pass them again. */
  dropFragments(isDropping: boolean): Promise<void> {
    return filter('fragments', isDropping ? { forward: 'ip frag-off & 0x3fff != 0' } : {});
  }

  /** Makes the switches drop broadcasts and multicasts between the hosts, including ARP requests, or pass them again. */
  dropBroadcasts(isDropping: boolean): Promise<void> {
    return filter('broadcasts', isDropping ? { forward: 'meta pkttype { broadcast, multicast }' } : {});
  }

  /** Makes the switches drop all UDP packets between the hosts, or pass them again. ssh keeps working. */
  dropUdp(isDropping: boolean): Promise<void> {
    return filter('no_udp', isDropping ? { forward: 'meta l4proto udp' } : {});
  }

  /** Makes the switches drop this share of the UDP packets between the hosts, at random. */
  loseUdp(percent: number): Promise<void> {
    return filter('udp_loss', percent > 0 ? { forward: `meta l4proto udp numgen random mod 100 < ${percent}` } : {});
  }

  /** Drops the UDP packets that the host's peer sends to it, as a provider's firewall does. Without a host, they pass again. */
  dropUdpTowards(host: Numbered | undefined): Promise<void> {
    return filter('no_udp', host === undefined ? {} : { forward: `oifname ${portsOf(host)} meta l4proto udp` });
  }

  /** Drops the packets that the host's peer sends to it, on both links. Without a host, they pass again. */
  dropTowards(host: Numbered | undefined): Promise<void> {
    return filter('one_way', host === undefined ? {} : { forward: `oifname ${portsOf(host)} ether type != arp` });
  }

  /** Drops all packets to and from the host, which keeps the carrier. Without a host, they pass again. */
  isolate(host: Numbered | undefined): Promise<void> {
    const ports = host && portsOf(host);
    return filter('isolation', ports ? { prerouting: `iifname ${ports}`, postrouting: `oifname ${ports}` } : {});
  }

  /** Gives a booting host a new network namespace with both cables, and returns the path of the namespace. */
  attach(host: number): Promise<string> {
    return this.#inOrder(async () => {
      const name = `host${host}`;
      await ip([
        `netns add ${name}`,
        ...links.flatMap((link, index) => [
          `link add ${portOf(host, link)} type veth peer name ${link} address 02:00:00:0${index}:00:0${host} netns ${name}`,
          `link set ${portOf(host, link)} master ${switchOf(link)}`,
        ]),
        ...this.#portSettings(host),
      ]);
      const inside = links.flatMap((link) => [
        `link set ${link} up`,
        `address add ${addressOf(host, link)}/24 dev ${link}`,
      ]);
      await ip(['link set lo up', ...inside, `route add default via ${clientAddress}`], '-netns', name);
      this.#attached.add(host);
      return `/run/netns/${name}`;
    });
  }

  /** Adds the cables of a host with its own kernel, and returns their devices. Such a host never loses the carrier. */
  attachTaps(host: number): Promise<string[]> {
    return this.#inOrder(async () => {
      const taps = links.flatMap((link) => [
        `tuntap add ${portOf(host, link)} mode tap`,
        `link set ${portOf(host, link)} master ${switchOf(link)}`,
      ]);
      this.#tapped.add(host);
      await ip([...taps, ...this.#portSettings(host)]);
      this.#attached.add(host);
      return links.map((link) => portOf(host, link));
    });
  }

  detach(host: number): Promise<void> {
    return this.#inOrder(async () => {
      if (!this.#attached.delete(host)) return;
      const lines = [...links.map((link) => `link delete ${portOf(host, link)}`), `netns delete host${host}`];
      // The host may have deleted a device itself.
      await run(['ip', '-force', '-batch', '-'], { input: `${lines.join('\n')}\n` });
    });
  }

  #portSettings(host: number): string[] {
    return links.flatMap((link) => {
      const [set, isPulled] = [`link set ${portOf(host, link)}`, this.#pulled.has(portOf(host, link))];
      // User Mode Linux gives up a device for good if it boots while the tap is down.
      if (isPulled && this.#tapped.has(host)) return [`${set} nomaster`];
      const isolated = host <= 2 && this.#blocked.has(link) ? 'on' : 'off';
      return [
        `${set} master ${switchOf(link)}`,
        `${set} type bridge_slave isolated ${isolated}`,
        `${set} ${isPulled ? 'down' : 'up'}`,
      ];
    });
  }

  #change(change: () => unknown): Promise<void> {
    return this.#inOrder(async () => {
      change();
      await ip([...this.#attached].flatMap((host) => this.#portSettings(host)));
    });
  }

  #inOrder<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(work);
    this.#queue = result.catch(() => {});
    return result;
  }
}
