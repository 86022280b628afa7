/**
 * The built-in Route agent, which adds a network route on start and deletes it on stop. It is a fallback for hosts
 * without the stock `Route` agent, and runs inside the agent host. A state note records whether the agent added the
 * route or found it, so that it never deletes an administrator's route.
 */
import type { Problem } from '../src/core/base/result.ts';
import type { NetworkRoute, NetworkTools } from './context.ts';
import { bytesOfAddress, networkOf } from './ipaddr/address-text.ts';
import { agent, done, failed, type Given, notRunning } from './kit.ts';

type Name = 'destination' | 'device' | 'gateway' | 'source' | 'table' | 'family';

export const Route = agent<Name>({
  name: 'Route',
  summary: 'Network route that moves with the group',
  description:
    'Adds a route to a network, through a gateway or a device, and deletes it on stop. It never changes a route that it did not add.',
  parameters: {
    destination: { about: 'The destination network, such as 10.9.0.0/16, or "default".', required: true },
    device: { about: 'The outgoing network device.' },
    gateway: { about: 'The next hop.' },
    source: { about: 'The source address for connections on this route.' },
    table: { about: 'The number of the routing table. Default: the main table.' },
    family: {
      about: 'ip4 or ip6. It is needed only if the destination does not show the IP version.',
      usual: 'detect',
      oneOf: ['detect', 'ip4', 'ip6'],
    },
  },
  words: ['destination', 'device', 'gateway', 'source'],
  objection(given) {
    if (given.device === '' && given.gateway === '') return 'A route needs a device or a gateway.';
    const route = read(given);
    return typeof route === 'string' ? route : undefined;
  },
  async start(given, { net, machine: { note } }) {
    const looked = await look(given, net);
    if (typeof looked === 'string') return failed(looked);
    if (looked.there !== undefined) {
      if (note.read() === undefined) note.write('found');
      return done;
    }
    note.write(ownRoute);
    const added = await net.addRoute(looked.wanted);
    if (added.ok && added.value === 'added') return done;
    note.erase();
    if (!added.ok) return failed(refusalOf(added.problem, given));
    return failed(`Another route to ${given.destination} already exists. See "ip route show ${given.destination}".`);
  },
  async stop(given, { net, machine: { note } }) {
    const looked = await look(given, net);
    // A missing device is not a failure, because the kernel deleted its routes with it.
    if (typeof looked === 'string' && looked !== noDevice(given)) return failed(looked);
    const own = typeof looked === 'string' || note.read() !== ownRoute ? undefined : looked.there;
    const deleted = own === undefined ? undefined : await net.deleteRoute(own);
    if (deleted?.ok === false) return failed(refusalOf(deleted.problem, given));
    note.erase();
    return done;
  },
  async monitor(given, { net, machine }) {
    // An administrator may have added the same route on both nodes, so the route alone does not mean that the resource
    // runs.
    if (machine.note.read() === undefined) return notRunning;
    const looked = await look(given, net);
    return typeof looked === 'string' || looked.there === undefined ? notRunning : done;
  },
});

/** The state note of a route that the start added. A route that already existed is kept on stop. */
const ownRoute = 'added';

const noDevice = ({ device }: Given<Name>): string => `This node has no device ${device}.`;

interface Looked {
  readonly wanted: NetworkRoute;
  readonly there: NetworkRoute | undefined;
}

/** Returns the wanted route and the matching existing route, or an error message. */
async function look(given: Given<Name>, net: NetworkTools): Promise<Looked | string> {
  const [links, route] = [await net.links(), read(given)];
  if (typeof route === 'string') return route;
  const link = links.ok ? links.value.find(({ name }) => name === given.device) : undefined;
  if (links.ok && link === undefined && given.device !== '') return noDevice(given);
  const routes = await net.routes(route.family, route.table);
  if (!links.ok || !routes.ok) return 'The devices and routes of this node cannot be read.';
  const wanted = { ...route, index: link?.index ?? 0 };
  const there = routes.value.find(
    (other) =>
      isSame(other.destination, wanted.destination) &&
      other.prefixLength === wanted.prefixLength &&
      (link === undefined || other.index === link.index) &&
      other.viaGateway === wanted.viaGateway &&
      (wanted.gateway === undefined || isSame(other.gateway, wanted.gateway)) &&
      (wanted.source === undefined || isSame(other.source, wanted.source)),
  );
  return { wanted, there };
}

/** Parses the parameters into a route without a device index, or returns an error message. */
function read(given: Given<Name>): NetworkRoute | string {
  const isNew =
    given.family === 'ip6' || (given.family === 'detect' && `${given.destination}${given.gateway}`.includes(':'));
  const bytes = isNew ? 16 : 4;
  const [network = '', prefix = `${bytes * 8}`] =
    given.destination === 'default' ? ['', '0'] : given.destination.split('/');
  const destination = network === '' ? new Uint8Array(bytes) : bytesOfAddress(network);
  const prefixLength = /^\d+$/.test(prefix) ? Number(prefix) : Number.NaN;
  if (destination?.length !== bytes || !(prefixLength <= bytes * 8))
    return `destination must be a network such as 10.9.0.0/16, or default, not "${given.destination}".`;
  for (const name of ['gateway', 'source'] as const)
    if (given[name] !== '' && bytesOfAddress(given[name])?.length !== bytes)
      return `${name} must be an address of the same IP version as the destination, not "${given[name]}".`;
  if (!/^(\d{1,10}|main|)$/.test(given.table))
    return `table must be the number of a routing table, not "${given.table}".`;
  const [gateway, source] = [bytesOfAddress(given.gateway), bytesOfAddress(given.source)];
  return {
    family: isNew ? 'ipv6' : 'ipv4',
    destination: networkOf(destination, prefixLength),
    prefixLength,
    index: 0,
    viaGateway: gateway !== undefined,
    metric: 0,
    ...(gateway === undefined ? {} : { gateway }),
    ...(source === undefined ? {} : { source }),
    ...(['', 'main', mainTable].includes(given.table) ? {} : { table: Number(given.table) }),
  };
}

const mainTable = '254';

const isSame = (left: Uint8Array | undefined, right: Uint8Array): boolean =>
  left?.every((byte, at) => byte === right[at]) === true;

function refusalOf({ fields }: Problem, { destination, gateway, device, source }: Given<Name>): string {
  const reason = String(fields['reason'] ?? '');
  const why: Readonly<Record<string, string>> = {
    ENETUNREACH: `${gateway} is not in any connected network of this node`,
    ENETDOWN: `${device === '' ? 'the device' : device} is down`,
    EINVAL:
      source === ''
        ? `the destination cannot be reached through ${gateway || device}`
        : `${source} is not configured on this node`,
  };
  return `The kernel refuses the route to ${destination}: ${why[reason] ?? reason}.`;
}
