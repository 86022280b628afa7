/**
 * The built-in Route agent, which adds a network route on start and deletes it on stop. It is a fallback for hosts
 * without the stock `Route` agent.
 *
 * `machine.note`, a text that is stored for each resource until the next reboot, records whether the agent added the
 * route or found it, so that it never deletes an administrator's route.
 */
import type { Problem, Result } from '../src/core/base/result.ts';
import { type RouteParameter as Name, routeParameters } from '../src/core/config/resources/route-arguments.ts';
import type { BuiltInAgent, NetworkRoute, NetworkTools } from './context.ts';
import { defineAgent, done, failed, isYes, notRunning, type ParameterValues } from './define-agent.ts';
import { bytesOfAddress, networkOf } from './ipaddr/address-text.ts';

const agent = defineAgent<Name>({
  name: 'Route',
  summary: 'Network route that moves with the group',
  description:
    'Adds a route to a network, through a gateway or a device, and deletes it on stop. It never changes a route that it did not add.',
  parameters: {
    destination: { description: 'The destination network, such as 10.9.0.0/16, or "default".', required: true },
    device: { description: 'The outgoing network device.' },
    gateway: { description: 'The next hop.' },
    source: { description: 'The source address for connections on this route.' },
    table: { description: 'The number of the routing table. Default: the main table.' },
    metric: {
      description: 'Of several routes to one destination, the one with the lowest metric is used.',
      type: 'integer',
    },
    onlink: {
      description: 'Whether the gateway may be outside the networks of the device.',
      type: 'boolean',
      defaultValue: 'no',
    },
    prepend: {
      description:
        'Whether the route is added in front of another with the same destination and metric, which applies again after the stop. An IPv6 route then gets the next lower metric. Without this, such a start fails.',
      type: 'boolean',
      defaultValue: 'no',
    },
    family: {
      description: 'ip4 or ip6. It is needed only if the destination does not show the IP version.',
      defaultValue: 'detect',
      oneOf: ['detect', 'ip4', 'ip6'],
    },
  },
  argumentNames: [],
  check(values) {
    if (values.device === '' && values.gateway === '') return 'A route needs a device or a gateway.';
    const route = parseRoute(values);
    return typeof route === 'string' ? route : undefined;
  },
  async start(values, { net, machine: { note } }) {
    const found = await findRoute(values, net);
    if (typeof found === 'string') return failed(found);
    if (found.there !== undefined) {
      // Any note makes the monitor look at the route. An existing note is kept, so that a repeated start does not
      // forget that the agent added the route.
      if (note.read() === undefined) note.write('found');
      return done;
    }
    // The note is written first, so that a stop still deletes the route if this process dies right after adding it.
    note.write(addedNote);
    const added = await add(found.wanted, isYes(values.prepend), net);
    if (added.ok && added.value === 'added') return done;
    note.erase();
    if (!added.ok) return failed(refusalOf(added.problem, values));
    // `addRoute` never replaces a route. It has answered `present`, although no route matched the parameters.
    return failed(`Another route to ${values.destination} already exists. See "ip route show ${values.destination}".`);
  },
  async stop(values, { net, machine: { note } }) {
    const found = await findRoute(values, net);
    // A missing device is not a failure, because the kernel deleted its routes with it.
    if (typeof found === 'string' && found !== noDevice(values)) return failed(found);
    const own = typeof found === 'string' || note.read() !== addedNote ? undefined : found.deletable;
    const deleted = own === undefined ? undefined : await net.deleteRoute(own);
    if (deleted?.ok === false) return failed(refusalOf(deleted.problem, values));
    note.erase();
    return done;
  },
  async monitor(values, { net, machine }) {
    // An administrator may have added the same route on both nodes, so the route alone does not mean that the resource
    // runs.
    if (machine.note.read() === undefined) return notRunning;
    const found = await findRoute(values, net);
    return typeof found === 'string' || found.there === undefined ? notRunning : done;
  },
});

export const Route: BuiltInAgent = { ...agent, parametersFromArguments: routeParameters };

async function add(route: NetworkRoute, isInFront: boolean, net: NetworkTools): Promise<Result<'added' | 'present'>> {
  if (route.family === 'ipv4') return net.addRoute(route, isInFront);
  const added = await net.addRoute(route);
  // The kernel would merge two IPv6 routes with one metric into a single route with two next hops.
  const isTaken = added.ok && added.value === 'present';
  return isTaken && isInFront && metricOf(route) > 1 ? net.addRoute({ ...route, metric: metricOf(route) - 1 }) : added;
}

const metricOf = ({ family, metric }: NetworkRoute): number => metric || (family === 'ipv6' ? 1024 : 0);

/** The origin that the kernel reports for the routes of this agent: RTPROT_BOOT. */
const ownProtocol = 3;

/** The state note of a route that the start added. A route that already existed is kept on stop. */
const addedNote = 'added';

const noDevice = ({ device }: ParameterValues<Name>): string => `This node has no device ${device}.`;

interface RouteLookup {
  readonly wanted: NetworkRoute;
  readonly there: NetworkRoute | undefined;
  /** The matching route that a start can have added. Those of DHCP, or with another metric, are the host's. */
  readonly deletable: NetworkRoute | undefined;
}

/** Returns the wanted route and the matching existing route, or an error message. */
async function findRoute(values: ParameterValues<Name>, net: NetworkTools): Promise<RouteLookup | string> {
  const [links, route] = [await net.links(), parseRoute(values)];
  if (typeof route === 'string') return route;
  const link = links.ok ? links.value.find(({ name }) => name === values.device) : undefined;
  if (links.ok && link === undefined && values.device !== '') return noDevice(values);
  const routes = await net.routes(route.family, route.table);
  if (!links.ok || !routes.ok) return 'The devices and routes of this node cannot be read.';
  // `index` is the kernel's number of the device. With 0, the kernel chooses the device.
  const wanted = { ...route, index: link?.index ?? 0 };
  const similar = routes.value.filter(
    (other) =>
      isSame(other.destination, wanted.destination) &&
      other.prefixLength === wanted.prefixLength &&
      (link === undefined || other.index === link.index) &&
      other.viaGateway === wanted.viaGateway &&
      (wanted.gateway === undefined || isSame(other.gateway, wanted.gateway)) &&
      (wanted.source === undefined || isSame(other.source, wanted.source)),
  );
  const metrics = [
    metricOf(wanted),
    ...(wanted.family === 'ipv6' && isYes(values.prepend) ? [metricOf(wanted) - 1] : []),
  ];
  const exact = similar.filter((other) => metrics.includes(metricOf(other)));
  const own = exact.find(({ protocol = ownProtocol }) => protocol === ownProtocol);
  const [there] = values.metric !== '' || isYes(values.prepend) ? exact : similar;
  // `ip` does not repeat the table in its listing.
  return { wanted, there, deletable: own && { ...wanted, ...own } };
}

/** Parses the parameters into a route without a device index, or returns an error message. */
function parseRoute(values: ParameterValues<Name>): NetworkRoute | string {
  const isIpv6 =
    values.family === 'ip6' || (values.family === 'detect' && `${values.destination}${values.gateway}`.includes(':'));
  const bytes = isIpv6 ? 16 : 4;
  const [network = '', prefix = `${bytes * 8}`] =
    values.destination === 'default' ? ['', '0'] : values.destination.split('/');
  const destination = network === '' ? new Uint8Array(bytes) : bytesOfAddress(network);
  const prefixLength = /^\d+$/.test(prefix) ? Number(prefix) : Number.NaN;
  if (destination?.length !== bytes || !(prefixLength <= bytes * 8))
    return `destination must be a network such as 10.9.0.0/16, or default, not "${values.destination}".`;
  for (const name of ['gateway', 'source'] as const)
    if (values[name] !== '' && bytesOfAddress(values[name])?.length !== bytes)
      return `${name} must be an address of the same IP version as the destination, not "${values[name]}".`;
  if (!/^(\d{1,10}|main|)$/.test(values.table))
    return `table must be the number of a routing table, not "${values.table}".`;
  const [gateway, source] = [bytesOfAddress(values.gateway), bytesOfAddress(values.source)];
  return {
    family: isIpv6 ? 'ipv6' : 'ipv4',
    destination: networkOf(destination, prefixLength),
    prefixLength,
    index: 0,
    viaGateway: gateway !== undefined,
    metric: Number(values.metric),
    ...(isYes(values.onlink) ? { onlink: true } : {}),
    ...(gateway === undefined ? {} : { gateway }),
    ...(source === undefined ? {} : { source }),
    ...(['', 'main', mainTable].includes(values.table) ? {} : { table: Number(values.table) }),
  };
}

const mainTable = '254';

const isSame = (left: Uint8Array | undefined, right: Uint8Array): boolean =>
  left?.every((byte, at) => byte === right[at]) === true;

function refusalOf({ fields }: Problem, { destination, gateway, device, source }: ParameterValues<Name>): string {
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
