/** Checks that both hosts of a gateway forward packets, and with the same NAT and filter rules. */
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import type { ReadinessFinding } from '../../protocol/readiness.ts';
import type { Check, CheckContext, CheckResult, Host } from '../check.ts';
import { digestOf } from '../units/loading.ts';
import { distinct, listed } from './endpoints.ts';
import { forwardingRules } from './firewall/forwarding-rules.ts';
import { listChains } from './firewall/listed-chains.ts';
import { parseRange, printRange } from './firewall/ranges.ts';
import { changesFirewall } from './ports-check.ts';
import { textOf } from './system.ts';

interface Identity {
  readonly addresses: readonly string[];
  /** By the network. */
  readonly devices: Readonly<Record<string, string>>;
}

interface GatewayReport extends Identity {
  /** The sysctls for forwarding that are on. */
  readonly forwards: readonly string[];
  /** Whether this host has the cluster's addresses on several devices. */
  readonly joinsNetworks: boolean;
  /** The digests of the chains are comparable only if both hosts have used the same identities. */
  readonly basis?: string;
  readonly chains?: Readonly<Record<string, string>>;
}

const text = { type: 'string' } as const;
const [texts, named] = [
  { type: 'array', items: text },
  { type: 'object', additionalProperties: text },
] as const;
const parseReport: JsonParser<GatewayReport> = jsonParser({
  type: 'object',
  properties: { addresses: texts, devices: named, forwards: texts, basis: text, chains: named },
  required: ['addresses', 'devices', 'forwards'],
});

const entriesMax = 64;
const sysctlFor = (address: string): string =>
  address.includes(':') ? 'net.ipv6.conf.all.forwarding' : 'net.ipv4.ip_forward';
/** A container engine turns forwarding on for itself. */
const guestDevice = /^(docker|br-[\da-f]{12}|podman|cni|virbr|lx[cd])/;

function identityOf({ localAddresses, clusterAddresses }: Host): Identity {
  const own = localAddresses
    .filter(({ device, address }) => device !== 'lo' && !clusterAddresses.includes(address))
    .slice(0, entriesMax);
  const devices = own.map(({ network, device }) => [printRange(parseRange(network) ?? [0n, 1n]), device]);
  return { addresses: own.map(({ address }) => address), devices: Object.fromEntries(devices) };
}

/** A rule that was copied with the peer's name for a device matches no packet here, so that name gets another alias. */
function aliasesOf(own: Identity, peer: Identity): Map<string, string> {
  const renamed = Object.keys(own.devices)
    .filter((network) => (peer.devices[network] ?? own.devices[network]) !== own.devices[network])
    .sort();
  return new Map([
    ...peer.addresses.map((address) => [address, 'PEER'] as const),
    ...own.addresses.map((address) => [address, 'OWN'] as const),
    ...renamed.map((network) => [peer.devices[network]!, `PEER(${network})`] as const),
    ...renamed.map((network) => [own.devices[network]!, `OWN(${network})`] as const),
  ]);
}

function ruleFindings({ basis, chains = {} }: GatewayReport, peer: GatewayReport): ReadinessFinding[] {
  if (basis === undefined || basis !== peer.basis) return [];
  const names = distinct(Object.keys({ ...chains, ...peer.chains })).sort();
  const differing = names.filter((name) => chains[name] !== peer.chains?.[name]);
  if (differing.length === 0) return [];
  const text = `The NAT or filter rules differ from the peer's in the chain${differing.length > 1 ? 's' : ''} ${listed(differing, 3)}, so this host would treat forwarded packets differently. Compare "nft list ruleset" or "iptables-save" on both hosts, and load and save the same rules. An SNAT rule must not have the address of the other host.`;
  return [{ level: 'warning', text }];
}

async function run(context: CheckContext): Promise<CheckResult> {
  const { localAddresses, clusterAddresses, resources, services } = context;
  const parsed = parseReport(context.fromPeer ?? '');
  const peer = parsed.ok ? parsed.value : undefined;
  const held = localAddresses.filter(({ address }) => clusterAddresses.includes(address));
  const joinsNetworks = distinct(held.map(({ device }) => device)).length > 1;
  const hasOnlyAddresses = resources.every(({ agent }) => /IP(v6)?(src)?addr|stonith/.test(agent));
  const spansNetworks = joinsNetworks || peer?.joinsNetworks === true;
  if (clusterAddresses.length === 0 || !(spansNetworks || hasOnlyAddresses)) return { checked: [], findings: [] };

  const sysctls = distinct(clusterAddresses.map(sysctlFor));
  const sysctl = (name: string): string => textOf(`/proc/sys/${name.replaceAll('.', '/')}`);
  const isForGuests =
    !(spansNetworks && hasOnlyAddresses) && localAddresses.some(({ device }) => guestDevice.test(device));
  const forwards = isForGuests ? [] : sysctls.filter((name) => sysctl(name) === '1');
  let own: GatewayReport = { ...identityOf(context), forwards, joinsNetworks };
  if (peer === undefined) return { checked: [], findings: [], forPeer: JSON.stringify(own) };

  const isGateway = forwards.length + peer.forwards.length > 0;
  const comparesRules = isGateway && !services.some((one) => changesFirewall(one) || one.unit.startsWith('wg-quick'));
  if (comparesRules) {
    const rules = [...forwardingRules(await listChains(), aliasesOf(own, peer))];
    const chains = rules.map(([name, lines]) => [name, digestOf(lines)]).sort();
    const identities = [own, peer].map(({ addresses, devices }) => digestOf([addresses, devices]));
    own = { ...own, basis: digestOf(identities.sort()), chains: Object.fromEntries(chains.slice(0, entriesMax)) };
  }
  const isPassive = held.length < clusterAddresses.length;
  const findings = sysctls
    .filter((name) => (isPassive || spansNetworks) && sysctl(name) === '0' && peer.forwards.includes(name))
    .map((name): ReadinessFinding => {
      const text = `This host forwards no packets, because ${name} is 0 here and 1 on the peer. Set it with sysctl, and in /etc/sysctl.d.`;
      return { level: 'warning', text };
    });
  return {
    checked: isGateway ? [{ what: comparesRules ? 'forwarding, NAT and filter rules' : 'forwarding' }] : [],
    findings: [...findings, ...(isPassive ? ruleFindings(own, peer) : [])],
    forPeer: JSON.stringify(own),
  };
}

export const gatewayCheck: Check = { name: 'gateway', run };
