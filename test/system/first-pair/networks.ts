/** The cases in which the hosts' networks are unusual. */
import assert from 'node:assert/strict';
import { must, within } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import { addressOf, clientAddress, links, switchOf } from '../hosts/network.ts';
import type { Site } from '../hosts/site.ts';
import { type Case, changesNothing, initCommand, isRefused, succeeds, survivesPowerCut } from './checks.ts';
import { timeoutMs } from './hosts.ts';

export const networkCases: readonly Case[] = [
  ['an occupied address is refused', occupiedAddress],
  ['a port that is blocked in one direction is named', blockedPort],
  ['the pair works with firewalld', withFirewalld],
  ['the pair works without broadcasts', withoutBroadcasts],
  ...['crm', 'haresources'].flatMap((mode): Case[] => [
    [`the pair works with different device names (${mode})`, (site) => differentDevices(site, mode)],
    [`the pair works with IPv6 only (${mode})`, (site) => onlyIpv6(site, mode)],
  ]),
];

function ip(host: Host, lines: readonly string[]): Promise<string> {
  return host.must(['ip', '-batch', '-'], { input: `${lines.join('\n')}\n` });
}

async function occupiedAddress(site: Site): Promise<void> {
  for (const address of [clientAddress, ...site.hosts.map((host) => host.address)])
    await isRefused(site, initCommand('node2', address), /in use|already/);
}

async function blockedPort(site: Site): Promise<void> {
  for (const host of site.hosts) {
    await site.network.dropUdpTowards(host);
    await isRefused(site, initCommand(), /UDP port 694/);
  }
}

async function withFirewalld(site: Site): Promise<void> {
  await site.both(async (host) => {
    await host.must(['systemctl', 'start', 'firewalld']);
    const isRunning = async (): Promise<boolean> => (await host.run(['firewall-cmd', '--state'])).code === 0;
    assert.ok(await within(timeoutMs, isRunning, 1000), `firewalld did not start:\n${host.read('/var/log/firewalld')}`);
    await host.must(['firewall-cmd', '--permanent', '--add-service=http']);
    await host.must(['firewall-cmd', '--reload']);
  });
  await changesNothing(site, () => succeeds(site, [...initCommand(), '--dry-run']));
  await succeeds(site, initCommand());
  for (const host of site.hosts)
    assert.match(await host.must(['firewall-cmd', '--permanent', '--list-all']), /pairbeat|694\/udp/);
  await survivesPowerCut(site);
}

/** As on a cloud network, the hosts learn each other's hardware addresses without a broadcast. */
async function withoutBroadcasts(site: Site): Promise<void> {
  await site.network.dropBroadcasts(true);
  for (const host of site.hosts)
    for (const link of links) {
      const mac = (await host.must(['cat', `/sys/class/net/${link}/address`])).trim();
      await ip(site.peerOf(host), [`neighbour replace ${addressOf(host.number, link)} lladdr ${mac} dev ${link}`]);
    }
  await succeeds(site, initCommand());
  await survivesPowerCut(site);
}

/** node2 still has an eth0, but on the other network. */
async function differentDevices(site: Site, mode: string): Promise<void> {
  const rename = (from: string, to: string): string[] => [
    `link set ${from} down`,
    `link set ${from} name ${to}`,
    `link set ${to} up`,
  ];
  await ip(site.hosts[1], [...rename('eth0', 'ens18'), ...rename('eth1', 'eth0')]);
  await succeeds(site, [...initCommand(), '--mode', mode]);
  await survivesPowerCut(site);
}

async function onlyIpv6(site: Site, mode: string): Promise<void> {
  const [client, address] = ['fd00:1::fe', 'fd00:1::120'];
  await must(['ip', 'address', 'replace', `${client}/64`, 'dev', switchOf('eth0'), 'nodad']);
  await site.both(async (host) => {
    host.write('/etc/hosts', '::1 localhost\nfd00:1::1 node1\nfd00:1::2 node2\n');
    for (const [index, link] of links.entries())
      await ip(host, [
        `address delete ${addressOf(host.number, link)}/24 dev ${link}`,
        `address add fd00:${index + 1}::${host.number}/64 dev ${link} nodad`,
      ]);
  });
  await isRefused(site, initCommand('node2', client), /in use|already/);
  await succeeds(site, [...initCommand(mode === 'crm' ? 'node2' : 'fd00:1::2', address), '--mode', mode]);
  await survivesPowerCut(site, address);
}
