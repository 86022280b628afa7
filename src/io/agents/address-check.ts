/** Asks the own address agent whether it could put an address somewhere on this machine; nothing is changed. */
import { parametersFromArguments, requestFromParameters } from '../../../resource-agents/ipaddr/parameters.ts';
import { place } from '../../../resource-agents/ipaddr/placement.ts';
import { reasonFor } from '../../../resource-agents/ipaddr/reasons.ts';
import { openRouteSocket } from '../netlink/route-socket.ts';
import { libc } from '../system/libc.ts';

/** The answer of a start that would be refused, in words; undefined also where the kernel cannot be asked. */
export function addressRefusal(args: readonly string[]): string | undefined {
  const parameters = parametersFromArguments(args);
  const request = parameters.ok ? requestFromParameters(parameters.value) : parameters;
  const system = libc();
  // What is wrong with the words themselves is a finding of the parser.
  if (!request.ok || system === undefined) return undefined;
  const socket = openRouteSocket(system);
  if (!socket.ok) return undefined;
  const [links, routes] = [socket.value.links(), socket.value.routes(request.value.family)];
  socket.value.close();
  if (!links.ok || !routes.ok) return undefined;
  const placement = place(request.value, links.value, routes.value);
  return placement.ok ? undefined : reasonFor(placement.problem);
}
