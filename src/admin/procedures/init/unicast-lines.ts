/** Finds the link lines for `crm cluster init --unicast`, which must also work before the peer is installed. */
import { lookup } from 'node:dns/promises';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { connectOverSsh, type Login } from './connect.ts';
import { hostNetwork } from './host-network.ts';
import { findLinks, linkLines, linkToAddress } from './networks.ts';

export async function unicastLines(login: Login, devices: readonly string[]): Promise<Result<string[]>> {
  const here = await hostNetwork().networks();
  if (!here.ok) return here;
  const peer = await connectOverSsh(login);
  if (peer.ok) {
    const there = await peer.value.steps.networks();
    await peer.value.close();
    const links = there.ok ? findLinks([here.value, there.value], devices) : there;
    return links.ok ? success(linkLines(links.value)) : links;
  }
  const host = login.host.replace(/^.*@/, '');
  const known = (await lookup(host, { all: true }).catch(() => []))
    .sort((left, right) => left.family - right.family)
    .map(({ address }) => linkToAddress(here.value, address))
    .filter((link) => link !== undefined);
  const wanted = [...new Set(devices.length > 0 ? devices : known.map(([near]) => near.device))];
  const links = wanted.map((device) => known.find(([near]) => near.device === device));
  if (links.length > 0 && links.every((link) => link !== undefined)) return success(linkLines(links));
  const device = wanted[links.indexOf(undefined)];
  return failure('init-peer-address-unknown', { host, ...(device !== undefined && { device }) });
}
