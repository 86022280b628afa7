/** Finds the ports of the services on this host, and proposes a request for each. */
import type { Result } from '../../core/base/result.ts';
import { type AddressedRequest, connectionTo } from '../../core/network/client-request.ts';
import { proposeRequest, toleratesRequests } from '../../io/requests/propose.ts';
import { doubtfulUdpPorts } from '../../io/requests/udp-replies.ts';
import {
  type Listener,
  type ListeningSocket,
  listenersCommand,
  listensOn,
  mayRunContainers,
  parseListeners,
  unitListeners,
} from '../../io/system/listening-ports.ts';
import type { SurveyedService, SurveyOrder } from '../../protocol/requests.ts';
import type { Argv } from '../firewall.ts';

const properties = '--property=ControlGroup,ExecStart,Environment,Listen,BindIPv6Only,BindToDevice';
const connectionsMax = 8;

export async function surveyServices(
  run: (argv: Argv) => Promise<Result<string>>,
  { services, proposes, standIn, checksReplies }: SurveyOrder,
  ofContainers?: (unit: string, sockets: readonly ListeningSocket[]) => Promise<Listener[]>,
): Promise<SurveyedService[]> {
  const output = (argv: Argv): Promise<string> => run(argv).then((result) => (result.ok ? result.value : ''));
  const hasDatabase = services.some(({ unit }) => unit === undefined);
  const sockets = parseListeners(await output([...listenersCommand, ...(hasDatabase ? ['-p'] : [])]));
  const listenersOf = async (unit: string | undefined): Promise<Listener[] | undefined> => {
    // A server in a unit of the distribution is not the cluster's.
    if (unit === undefined)
      return sockets.filter(
        (one) => one.program === 'postgres' && !/\/postgresql[^/]*\.service/.test(one.controlGroup),
      );
    const shown = new Map<string, string[]>();
    const lines = (await output(['systemctl', 'show', properties, '--', unit])).matchAll(/^(\w+)=(.+)$/gm);
    for (const [, name = '', value = ''] of lines) shown.set(name, [...(shown.get(name) ?? []), value]);
    // A script of haresources may be no unit at all.
    if (shown.size === 0) return undefined;
    const own = unitListeners(sockets, shown);
    return mayRunContainers(shown) && ofContainers ? [...(await ofContainers(unit, sockets)), ...own] : own;
  };
  const surveyed = await Promise.all(
    services.map(async (service) => {
      const { unit, addresses } = service;
      const listeners = await listenersOf(unit);
      if (listeners === undefined) return [];
      const connections = listeners
        .filter((listener) => toleratesRequests(unit ?? '', listener))
        .flatMap((one) => addresses.filter((ip) => listensOn(one, ip)).flatMap((ip) => connectionsOf(one, ip)))
        .slice(0, connectionsMax);
      // A request to a socket unit would start its service.
      const proposal =
        proposes && unit?.endsWith('.service') ? await proposeRequest(unit, listeners, addresses, standIn) : undefined;
      const ports = [...new Set(listeners.map(({ port }) => port))].slice(0, 64);
      const replies = checksReplies && { doubtfulPorts: await doubtfulUdpPorts(listeners) };
      return [{ ...service, ports, connections, ...(proposal && { proposal }), ...replies }];
    }),
  );
  return surveyed.flat();
}

function connectionsOf({ protocol, port }: Listener, address: string): AddressedRequest[] {
  const connection = connectionTo(address, port);
  if (protocol === 'tcp') return [connection];
  return port === 53 ? [{ ...connection, url: connection.url.replace(/^tcp(.*):53$/, 'dns$1') }] : [];
}
