/**
 * The built-in IPsrcaddr agent: makes outgoing connections of this node use the service address as their source
 * address.
 *
 * It adds routes that are more specific than the existing ones (`ipsrcaddr/source-routes.ts`) and never changes an
 * existing route, so a stop restores the previous state. The address must be started first: the kernel refuses a route
 * with an unknown source, and deletes the route with the address. `refresh` adds the routes again when the address
 * returns or the gateway changes.
 *
 * The peer and the ping nodes still see the node's own address, because the cluster's own traffic must not depend on
 * where the service runs.
 *
 * If two service addresses share a device, as after a takeover, the first one keeps the routes. The second one starts
 * with a warning, and gets the routes when the first one stops.
 *
 * `context.exclusive` holds a lock that all built-in agents share, so that none of them changes an address between the
 * reading and the writing of the routes.
 */
import { type Problem, type Result, success } from '../src/core/base/result.ts';
import { type AgentContext, type AgentResult, type BuiltInAgent, type NetworkRoute, ocf } from './context.ts';
import { failureResultWith } from './failure-result.ts';
import { bytesOfAddress, textOfAddress } from './ipaddr/address-text.ts';
import { ipsrcaddrDescription } from './ipsrcaddr/description.ts';
import { parametersFromArguments, requestFromParameters, type SourceRequest } from './ipsrcaddr/parameters.ts';
import { reasonFor } from './ipsrcaddr/reasons.ts';
import { hasSameDestination, isSame, isSameRoute, planSourceRoutes } from './ipsrcaddr/source-routes.ts';

const refusal = failureResultWith(reasonFor);

export const IPsrcaddr: BuiltInAgent = {
  description: ipsrcaddrDescription,
  parametersFromArguments,
  validate(parameters) {
    const request = requestFromParameters(parameters);
    return request.ok ? success(undefined) : request;
  },
  explain: reasonFor,
  start,
  stop,
  monitor,
  // This agent adds no address, so it has nothing to announce to the network.
  announce: async () => ({ exitCode: ocf.success }),
  async refresh(context) {
    const request = requestFromParameters(context.parameters);
    if (request.ok) await context.exclusive(() => updateRoutes(context, request.value));
  },
};

interface RoutePlan {
  /** The routes that should exist, except those that another service address already has. */
  readonly wanted: readonly NetworkRoute[];
  /**
   * The existing routes of this address. They include routes without a source, which the kernel leaves behind when an
   * IPv6 address is removed.
   */
  readonly mine: readonly NetworkRoute[];
  /** Another service address that already has some of the routes. */
  readonly takenBy?: Uint8Array;
}

async function start(context: AgentContext): Promise<AgentResult> {
  const request = requestFromParameters(context.parameters);
  if (!request.ok) return refusal(request.problem);
  await waitForAddress(context, request.value);
  return context.exclusive(async () => {
    const plan = await planRoutes(context, request.value);
    if (!plan.ok) return refusal(plan.problem);
    const { takenBy } = plan.value;
    if (takenBy !== undefined) {
      const fields = { ip: textOfAddress(request.value.address), other: textOfAddress(takenBy) };
      context.log('warning', { code: 'source-address-second', fields });
    }
    const arranged = await applyPlan(context, plan.value);
    return arranged.ok ? { exitCode: ocf.success } : refusal(arranged.problem);
  });
}

/**
 * Waits up to one second for the address. On a busy machine, the kernel may list it only shortly after its start has
 * finished.
 */
async function waitForAddress(context: AgentContext, request: SourceRequest): Promise<void> {
  for (let attempt = 0; attempt < 20; attempt += 1) {
    const plan = await planRoutes(context, request);
    if (plan.ok || plan.problem.code !== 'source-address-missing') return;
    await context.sleep(50);
  }
}

async function stop(context: AgentContext): Promise<AgentResult> {
  const request = requestToRelease(context.parameters);
  if (!request.ok) return refusal(request.problem);
  return context.exclusive(async () => {
    const removed = await remove(context, request.value);
    return removed.ok ? { exitCode: ocf.success } : refusal(removed.problem);
  });
}

/**
 * Parses the parameters for a stop. Other invalid parameters must not prevent the removal, so it falls back to the
 * address alone.
 */
function requestToRelease(parameters: AgentContext['parameters']): Result<SourceRequest> {
  const request = requestFromParameters(parameters);
  return request.ok ? request : requestFromParameters({ ipaddress: parameters['ipaddress'] ?? '' });
}

async function monitor(context: AgentContext): Promise<AgentResult> {
  const request = requestFromParameters(context.parameters);
  if (!request.ok) return refusal(request.problem);
  return context.exclusive(async () => {
    // `isStartedHere` means that this process started the resource and has not stopped it. Its routes may lag behind a
    // change of the network. That is not a failure, so update them. Any other monitor only looks, and changes nothing.
    if (context.isStartedHere) {
      const followed = await updateRoutes(context, request.value);
      if (followed.ok) return { exitCode: ocf.success };
      return followed.problem.code === 'source-address-missing'
        ? { exitCode: ocf.notRunning, reason: reasonFor(followed.problem) }
        : refusal(followed.problem);
    }
    const plan = await planRoutes(context, request.value);
    if (!plan.ok) return isAbsence(plan.problem) ? { exitCode: ocf.notRunning } : refusal(plan.problem);
    const { wanted, mine } = plan.value;
    const isThere = mine.length > 0 && wanted.every((route) => mine.some((other) => isSameRoute(route, other)));
    return { exitCode: isThere ? ocf.success : ocf.notRunning };
  });
}

/**
 * Updates the routes to match the current network. A missing base route is not a failure: the routes are added again at
 * the next network change.
 */
async function updateRoutes(context: AgentContext, request: SourceRequest): Promise<Result<void>> {
  const plan = await planRoutes(context, request);
  if (plan.ok) return applyPlan(context, plan.value);
  if (!isAbsence(plan.problem)) return plan;
  const removed = await remove(context, request);
  if (!removed.ok) return removed;
  return plan.problem.code === 'source-route-missing' ? success(undefined) : plan;
}

/**
 * Returns whether the address is not on this node, or its device has no base route: an existing route from which source
 * routes can be derived.
 */
const isAbsence = ({ code }: Problem): boolean => code === 'source-address-missing' || code === 'source-route-missing';

async function planRoutes(context: AgentContext, request: SourceRequest): Promise<Result<RoutePlan>> {
  const links = await context.net.links();
  if (!links.ok) return links;
  const addresses = await context.net.addresses();
  if (!addresses.ok) return addresses;
  const routes = await context.net.routes(request.family, request.table);
  if (!routes.ok) return routes;
  const network = { links: links.value, addresses: addresses.value, routes: routes.value };
  // Traffic to the peer and to the ping nodes must not depend on which node has the service address.
  const exempt = [...context.peerAddresses(), ...context.pingAddresses()].flatMap((text) => bytesOfAddress(text) ?? []);
  const planned = planSourceRoutes(request, network, exempt);
  if (!planned.ok) return planned;
  const present = await context.net.sourceRoutes(request.family);
  if (!present.ok) return present;
  // `sourceRoutes` lists the routes that this agent has added, for all service addresses. `routes` omits those.
  const others = present.value.filter((route) => !isOf(route, request));
  const first = others.find((other) => planned.value.some((route) => hasSameDestination(route, other)));
  return success({
    wanted: planned.value.filter((route) => !others.some((other) => hasSameDestination(route, other))),
    mine: present.value.filter((route) => isOf(route, request)),
    ...(first?.source === undefined ? {} : { takenBy: first.source }),
  });
}

/**
 * Returns whether a source route belongs to this address. A `spared` route is the host route that lets the peer or a
 * ping node see the node's own address, and belongs to every service address of its family.
 */
const isOf = ({ source, spared: exempt, family }: NetworkRoute, request: SourceRequest): boolean =>
  source === undefined || (exempt === true && family === request.family) || isSame(source, request.address);

/**
 * Adds the wanted routes before it deletes the old ones, so that no connection uses another source address in between.
 */
async function applyPlan(context: AgentContext, { wanted, mine }: RoutePlan): Promise<Result<void>> {
  for (const route of wanted) {
    if (mine.some((other) => isSameRoute(route, other))) continue;
    const set = await context.net.setSourceRoute(route);
    if (!set.ok) return set;
  }
  for (const route of mine) {
    if (wanted.some((other) => hasSameDestination(route, other))) continue;
    const deleted = await context.net.deleteSourceRoute(route);
    if (!deleted.ok) return deleted;
  }
  return success(undefined);
}

async function remove(context: AgentContext, request: SourceRequest): Promise<Result<void>> {
  const present = await context.net.sourceRoutes(request.family);
  if (!present.ok) return present;
  // While another service address has routes, it still needs the `spared` host routes.
  const isShared = present.value.some((route) => !isOf(route, request));
  const mine = present.value.filter((route) => isOf(route, request) && !(isShared && route.spared === true));
  return applyPlan(context, { wanted: [], mine });
}
