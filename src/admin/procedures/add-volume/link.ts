/** Chooses the network on which DRBD replicates. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { DrbdState } from '../../../core/volume/drbd-state.ts';
import { isEncrypted, type VolumeSettings } from '../../../core/volume/settings.ts';
import type { ClusterModel } from '../../../protocol/cluster-model.ts';
import type { FirewallBlock } from '../../firewall.ts';
import type { HostNetworks } from '../init/host.ts';
import { findLinks, type Link } from '../init/networks.ts';
import { hostSteps } from '../resources/host-steps.ts';
import { withAddress } from '../resources/situation.ts';
import { type Both, onBoth, type RunningPair } from '../runner/running-pair.ts';
import { stateText } from '../volume/copies.ts';
import { testEncryption } from '../volume/encrypt.ts';
import { volumeSteps } from '../volume/host-steps.ts';
import { linkSteps } from '../volume/link-steps.ts';

export interface LinkPlan {
  readonly hosts: VolumeSettings['hosts'];
  /** It is empty for a private link. */
  readonly whyShared: string;
  readonly encrypts: boolean;
  readonly blocks: Both<readonly FirewallBlock[]>;
}

/** A private link needs no encryption, so a network without the default route comes first. */
export async function planLink(
  pair: RunningPair,
  cluster: ClusterModel,
  { port, secret, encrypt }: Pick<VolumeSettings, 'port' | 'secret'> & { readonly encrypt: boolean | undefined },
): Promise<Result<LinkPlan>> {
  const [status, networks] = [await pair.status(), await onBoth(pair, hostSteps, (steps) => steps.networks({}))];
  if (!status.ok) return status;
  if (!networks.ok) return networks;
  const fixed = (host: HostNetworks): HostNetworks => ({
    ...host,
    addresses: host.addresses.filter(({ ip }) => withAddress(cluster, ip) === undefined),
  });
  const hosts = [fixed(networks.value[0]), fixed(networks.value[1])] as const;
  const working = status.value.nodes.flatMap(({ links }) => links.filter(({ up }) => up));
  const preferred = findLinks(hosts, [...new Set(working.map(({ device }) => device))]);
  const links = preferred.ok ? preferred : findLinks(hosts, []);
  if (!links.ok) return links;
  const isPublic = ([{ device }]: Link): number =>
    Number(hosts[0].routes.some((route) => route.prefix === 0 && route.device === device));
  const link = links.value.toSorted((left, right) => isPublic(left) - isPublic(right))[0]!;
  const ends = Object.fromEntries(pair.nodes.map((node, side) => [node, link[side]!.ip]));
  const serviceAddresses = cluster.resources.flatMap(({ address }) => address?.split('/')[0] ?? []);
  const shared = await onBoth(pair, linkSteps, (steps) => steps.whyShared({ hosts: ends, serviceAddresses }));
  if (!shared.ok) return shared;
  const whyShared = shared.value[0] || shared.value[1];
  const encrypts = encrypt ?? whyShared !== '';
  const tested = encrypts ? await testEncryption(pair, { hosts: ends, secret }) : undefined;
  if (tested?.ok === false) return tested;
  const blocks = await onBoth(pair, volumeSteps, (steps, node) => {
    const [own, other] = node === pair.nodes[0] ? link : [link[1], link[0]];
    return steps.findBlocks({ link: { device: own.device, port, protocol: 'tcp', from: other.ip }, encrypts });
  });
  return blocks.ok ? success({ hosts: ends, whyShared, encrypts, blocks: blocks.value }) : blocks;
}

/** Only a copy that still waits for its peer's answer can be held up by a firewall. */
export function noConnection(
  { nodes }: RunningPair,
  settings: VolumeSettings,
  states: Both<DrbdState | undefined>,
): Result<never> {
  const { hosts, port } = settings;
  const seen = states.map((state, side) => `${nodes[side]}: ${stateText(state)}`).join('; ');
  const isWaiting = states.every((state) => state?.connection === 'WFConnection');
  const link = { own: hosts[nodes[0]] ?? '', peer: hosts[nodes[1]] ?? '', port };
  return failure('volume-no-connection', {
    ...link,
    seen,
    ...(isWaiting && { blocked: isEncrypted(settings) ? `${port} and the IP protocol ESP (50)` : port }),
  });
}
