/** Collects the evidence for the daemon's diagnosis of a peer that it has not met (daemon/contact/diagnosis.ts). */

import { lookup } from 'node:dns/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { packetStarts } from '../../core/transport/auth/packet.ts';
import type { Arrival, ContactEvidence, ProbeRequest, Target } from '../../daemon/contact/evidence.ts';
import { type CapturedDatagram, openCapture } from '../../io/capture/capture.ts';
import { type AssignedAddress, assignedAddresses } from '../../io/netlink/assigned-addresses.ts';
import { firewallHere } from '../firewall.ts';
import { contains } from '../firewall-rules.ts';
import { answersPing, reactionToUdp } from './reachability.ts';

const lookupTimeoutMs = 2000;
const entriesMax = 16;

export async function gatherEvidence(request: ProbeRequest): Promise<ContactEvidence> {
  const { links, peer } = request;
  const assigned = assignedAddresses();
  const usable = assigned.filter(({ device }) => device.carrier);
  const own = assigned.map(({ address }) => address);
  const found = await Promise.race([lookup(peer, { all: true }).catch(() => []), delay(lookupTimeoutMs, [])]);
  const named = found.map(({ address }) => address).filter((address) => !own.includes(address));
  const known = [...named, ...links.flatMap(({ peerAddress }) => peerAddress ?? [])];
  const isOfPeer = ({ source, bytes }: CapturedDatagram): boolean =>
    !own.includes(source) &&
    (known.includes(source) || /[\n)]src=([^\n,]*)/.exec(Buffer.from(bytes).toString('latin1'))?.[1] === peer);
  const [targets, arrivals, firewall] = await Promise.all([
    probeTargets(request, named, usable),
    listen(request, isOfPeer),
    firewallHere(links),
  ]);
  const devicesDown = devicesOf(request).filter((device) => onDevice(usable, device).length === 0);
  return { targets, arrivals, devicesDown, ...(firewall && { firewall }) };
}

/** A link may name its device by a label such as `eth0:1`. */
const onDevice = (addresses: readonly AssignedAddress[], name: string): AssignedAddress[] =>
  addresses.filter(({ device }) => device.name === name.split(':')[0]);

const devicesOf = ({ links }: ProbeRequest): string[] => [...new Set(links.map(({ device }) => device))];

/** An address of the peer's name is tried only if it is on a link's network, because the name may mean another machine. */
function probeTargets(
  request: ProbeRequest,
  named: readonly string[],
  usable: readonly AssignedAddress[],
): Promise<Target[]> {
  const { links, detourPort, listenMs } = request;
  const targets = links.flatMap(({ kind, device, port, peerAddress }) => {
    const ownFor = (address: string): string =>
      onDevice(usable, device).find((own) => contains(`${own.address}/${own.prefixLength}`, address))?.address ?? '';
    const addresses = new Set([...(peerAddress ? [peerAddress] : []), ...named.filter((one) => ownFor(one) !== '')]);
    return [...addresses].slice(0, entriesMax).map(async (address): Promise<Target> => {
      // Only the detour's socket would receive what the link's own socket does not.
      const isForLink = !kind.startsWith('mcast') && address.includes(':') === kind.endsWith('6');
      const openPort = isForLink ? port : detourPort;
      const scoped = address.startsWith('fe80:') ? `${address}%${device}` : address;
      const [isAnswered, udp] = await Promise.all([
        answersPing(scoped, listenMs),
        openPort === undefined
          ? ('silent' as const)
          : reactionToUdp(scoped, openPort, listenMs, address === peerAddress),
      ]);
      return { address, device, ownAddress: ownFor(address), port, answersPing: isAnswered, udp };
    });
  });
  return Promise.all(targets);
}

async function listen(request: ProbeRequest, isOfPeer: (datagram: CapturedDatagram) => boolean): Promise<Arrival[]> {
  const arrivals = new Map<string, Arrival>();
  const note = (datagram: CapturedDatagram): void => {
    const { device, source, destination, port } = datagram;
    if (arrivals.size < entriesMax && isOfPeer(datagram))
      arrivals.set(`${device} ${destination} ${port}`, { device, source, destination, port });
  };
  const captures = devicesOf(request).map((device) => openCapture(device, packetStarts, note));
  await delay(request.listenMs);
  for (const capture of captures) if (capture.ok) capture.value.close();
  return [...arrivals.values()];
}
