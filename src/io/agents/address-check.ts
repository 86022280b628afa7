/**
 * Checks whether the built-in address agent could place an IP address on a device of this machine, without changing
 * anything. `pairbeat check` and a reload use it to report an address that could not be started.
 */
import { parametersFromArguments, requestFromParameters } from '../../../resource-agents/ipaddr/parameters.ts';
import { place } from '../../../resource-agents/ipaddr/placement.ts';
import { reasonFor } from '../../../resource-agents/ipaddr/reasons.ts';
import { openRouteSocket } from '../netlink/route-socket.ts';
import { libc } from '../system/libc.ts';

/**
 * Returns the reason why a start with these haresources arguments would be refused. Returns undefined if it would
 * succeed, or if the kernel cannot be queried.
 */
export function addressRefusal(args: readonly string[]): string | undefined {
  // The arguments become the agent's named parameters, and those become a `request` with the parsed address.
  const parameters = parametersFromArguments(args);
  const request = parameters.ok ? requestFromParameters(parameters.value) : parameters;
  // `libc()` gives direct access to the C library, which the netlink socket needs. Some platforms do not have it.
  const system = libc();
  // Malformed arguments are reported by the configuration parser, not here.
  if (!request.ok || system === undefined) return undefined;
  const socket = openRouteSocket(system);
  if (!socket.ok) return undefined;
  // `links` are the machine's network devices, as in `ip link`, and not heartbeat links.
  const [links, routes] = [socket.value.links(), socket.value.routes(request.value.family)];
  socket.value.close();
  if (!links.ok || !routes.ok) return undefined;
  // `place` chooses the device and the netmask: from the arguments if they name them, and otherwise from the routes.
  const placement = place(request.value, links.value, routes.value);
  return placement.ok ? undefined : reasonFor(placement.problem);
}
