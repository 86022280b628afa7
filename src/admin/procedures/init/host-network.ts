/** The steps of `pairbeat init` that examine this host's network. They change nothing. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import ipaddr from 'ipaddr.js';
import { failure, success } from '../../../core/base/result.ts';
import { findingSentence } from '../../../core/config/messages/render-finding.ts';
import { parseConfiguration } from '../../../core/config/parse-configuration.ts';
import { createNetworkTools } from '../../../io/netlink/network-tools.ts';
import { setNormalPriority } from '../../../io/system/realtime.ts';
import { watchAddresses } from '../../drill/address-watch.ts';
import { findFirewallBlocks } from '../../firewall.ts';
import { echoProbe } from '../../local/echo-probe.ts';
import { testLinksAlone } from '../../local/standalone-link-test.ts';
import { clusterPort, type Host } from './host.ts';
import { isHostAddress } from './networks.ts';

export type HostNetwork = Pick<Host, 'networks' | 'findBlocks' | 'checkAddress' | 'testLinks'>;

/** A router may have a million routes. Those of its own networks and the widest ones are kept. */
const routesMax = 2000;
/** IFA_F_TEMPORARY, IFA_F_DADFAILED and IFA_F_DEPRECATED. */
const unstableFlags = 0x01 | 0x08 | 0x20;

const textOf = (bytes: Uint8Array): string => ipaddr.fromByteArray([...bytes]).toString();
const nodeName = (): string => hostname().toLowerCase();

function unstableAddresses(): string[] {
  const path = '/proc/net/if_inet6';
  return (existsSync(path) ? readFileSync(path, 'utf8') : '').split('\n').flatMap((line) => {
    const [hex = '', , , , flags = '0'] = line.split(/\s+/);
    return (Number.parseInt(flags, 16) & unstableFlags) === 0 ? [] : textOf(Buffer.from(hex, 'hex'));
  });
}

export function hostNetwork(): HostNetwork {
  const tools = createNetworkTools();
  return {
    async networks() {
      const [links, addresses] = [await tools.links(), await tools.addresses()];
      if (!links.ok) return links;
      if (!addresses.ok) return addresses;
      const names = new Map(
        links.value.filter(({ up, loopback }) => up && !loopback).map((link) => [link.index, link.name]),
      );
      const unstable = unstableAddresses();
      return success({
        name: nodeName(),
        addresses: addresses.value.map(({ index, address, prefixLength: prefix }) => {
          const [ip, device = ''] = [textOf(address), names.get(index)];
          return { device, ip, prefix, isUsable: device !== '' && isHostAddress(ip) && !unstable.includes(ip) };
        }),
        routes: [await tools.routes('ipv4'), await tools.routes('ipv6')]
          .flatMap((routes) => (routes.ok ? routes.value : []))
          .sort(
            (left, right) =>
              Number(left.viaGateway) - Number(right.viaGateway) || left.prefixLength - right.prefixLength,
          )
          .slice(0, routesMax)
          .sort((left, right) => right.prefixLength - left.prefixLength || left.metric - right.metric)
          .map(({ index, destination, prefixLength: prefix, viaGateway }) => ({
            device: names.get(index) ?? '',
            ip: textOf(destination),
            prefix,
            viaGateway,
          })),
      });
    },

    findBlocks: async (links) =>
      success(await findFirewallBlocks(links.map((link) => ({ ...link, port: clusterPort })))),

    // The owner may drop pings, and the network may drop address probes, so both are sent.
    async checkAddress({ ip, device }) {
      const links = await tools.links();
      const link = links.ok ? links.value.find(({ name }) => name === device) : undefined;
      const parsed = ipaddr.parse(ip);
      const watch = link && tools.probe(link, parsed.kind(), Uint8Array.from(parsed.toByteArray()));
      const endPings = await watchAddresses({ ...echoProbe, everyMs: 250 }, [ip]);
      const [pinged, hardware] = [await endPings(false), watch?.answeredBy()];
      watch?.close();
      if (hardware === undefined && pinged.length === 0) return success(undefined);
      const owner = hardware === undefined ? 'a machine that answers pings' : `the machine ${hardware}`;
      return failure('init-address-in-use', { address: ip, owner });
    },

    // The test uses the daemon's own port, because a firewall may treat any other differently.
    async testLinks({ haCf, authkeys }) {
      const { configuration, findings } = parseConfiguration(
        { haCf, authkeys },
        { nodeName: nodeName(), directory: '', sha256: (text) => createHash('sha256').update(text).digest('hex') },
      );
      if (configuration === undefined)
        return failure('init-files-invalid', { findings: findings.map(findingSentence).join(' ') });
      const { signal } = new AbortController();
      const report = await testLinksAlone(configuration, {
        durationMs: 3000,
        port: clusterPort,
        peerWaitMs: 8000,
        signal,
      });
      // The test has taken the daemon's priority.
      setNormalPriority('for its children too');
      return report;
    },
  };
}
