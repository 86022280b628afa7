/** Checks that a running DNS server answers from the cluster's address. No restart or move would correct that. */
import { queryDns } from '../../io/requests/dns-query.ts';
import { isWildcardUdp, replySetting, udpWarnings, unprovenPorts } from '../../io/requests/udp-replies.ts';
import { listenersCommand, listensOn, parseListeners, unitListeners } from '../../io/system/listening-ports.ts';
import type { ReadinessFinding } from '../../protocol/readiness.ts';
import type { Check, CheckResult, Host } from '../check.ts';
import { containersOfService } from '../containers/check.ts';
import { listenersIn } from '../containers/workload.ts';
import { outputOf } from './system.ts';

const addressesMax = 8;

/** If the kernel prefers the address, as after IPsrcaddr, only this host's own query gets a reply from another one. */
async function mayBeSource(address: string): Promise<boolean> {
  if (address.includes(':'))
    return !(await outputOf('ip', '-6', '-o', 'address', 'show', 'deprecated')).includes(` ${address}/`);
  return (await outputOf('ip', '-4', 'route', 'show')).replaceAll('\n', ' ').includes(` src ${address} `);
}

/** A query from the cluster's address itself would get its reply from there, whatever the server does. */
async function strayFinding(host: Host, unit: string, address: string): Promise<string | undefined> {
  const held = host.localAddresses.find((one) => one.address === address);
  const from = host.localAddresses.find(
    (one) =>
      one.device === held?.device &&
      one.address.includes(':') === address.includes(':') &&
      !host.clusterAddresses.includes(one.address),
  )?.address;
  if (from === undefined) return undefined;
  const reply = await queryDns({ address, port: 53, from }, 2000).catch(() => undefined);
  if (reply?.kind !== 'dns' || reply.strayFrom === undefined || (await mayBeSource(address))) return undefined;
  return `${unit} answers DNS queries for ${address} from the host's own address, so clients discard its answers. ${replySetting(unit)}`;
}

async function run(host: Host): Promise<CheckResult> {
  const running = host.services.filter(({ isActive }) => isActive);
  const sockets = running.length === 0 ? [] : parseListeners(await outputOf(...listenersCommand));
  const found = running.map(async (service): Promise<ReadinessFinding[]> => {
    const { id: resource, unit, addresses, properties } = service;
    const contained = listenersIn(await containersOfService(service), sockets);
    const listeners = [...unitListeners(sockets, properties), ...contained].filter(isWildcardUdp);
    const asked = addresses.filter((address) => listeners.some((one) => one.port === 53 && listensOn(one, address)));
    const strays = await Promise.all(asked.slice(0, addressesMax).map((one) => strayFinding(host, unit, one)));
    const others = unprovenPorts(listeners).filter((port) => port !== 53);
    return [
      ...strays.flatMap((text) => (text === undefined ? [] : { level: 'warning' as const, resource, text })),
      ...udpWarnings(unit, others).map((text) => ({ level: 'note' as const, resource, text })),
    ];
  });
  return { checked: [], findings: (await Promise.all(found)).flat() };
}

export const repliesCheck: Check = { name: 'replies', run };
