/**
 * An in-memory fake of a machine's addresses and routes for agent tests. Like the kernel, it removes secondary
 * addresses together with their primary.
 */
import type {
  AgentContext,
  NetworkAddress,
  NetworkLink,
  NetworkRoute,
  NetworkTools,
  PacketFilter,
} from '../../../resource-agents/context.ts';
import { isInSubnet, textOfAddress } from '../../../resource-agents/ipaddr/address-text.ts';
import { failure, type Problem, success } from '../../../src/core/base/result.ts';
import { fakeMachine } from './fake-machine.ts';

export interface FakeNetwork {
  readonly net: NetworkTools;
  readonly addresses: NetworkAddress[];
  /** The log of actions, such as `add 10.0.0.5/24 eth0`, `announce 10.0.0.5 eth0` and `probe ...`. */
  readonly actions: string[];
  /** The hardware address that answers a probe, by IP address. */
  readonly owners: Map<string, string>;
  readonly sourceRoutes: NetworkRoute[];
  readonly filter: PacketFilter;
  /** The loaded rule sets, newest last. */
  readonly rules: string[];
  /** The number of TCP connections, by local address. */
  readonly connections: Map<string, number>;
  /** Makes the next change fail with this problem code. */
  refuse(code: string): void;
}

export function fakeNetwork(
  links: readonly NetworkLink[],
  routes: readonly NetworkRoute[],
  initial: readonly NetworkAddress[] = [],
): FakeNetwork {
  const addresses = [...initial];
  const added: NetworkRoute[] = [];
  const deeds: string[] = [];
  const owners = new Map<string, string>();
  const sourceRoutes: NetworkRoute[] = [];
  const rules: string[] = [];
  const connections = new Map<string, number>();
  const filter: PacketFilter = {
    async load(text) {
      const no = refused();
      if (no !== undefined) return no;
      rules.push(text);
      deeds.push(text.includes('chain') ? 'rules' : 'no rules');
      return success(undefined);
    },
    show: async () => success(rules.at(-1) ?? ''),
    async setReceiveAddress(link, hardware, hears) {
      deeds.push(`${hears ? 'hear' : 'do not hear'} ${hardware} ${link.name}`);
      return success(undefined);
    },
    connections: (address) => connections.get(textOfAddress(address)) ?? 0,
  };
  const isSamePlace = (left: NetworkRoute, right: NetworkRoute): boolean => placeOf(left) === placeOf(right);
  let refusal: string | undefined;
  const nameOf = (index: number): string => links.find((link) => link.index === index)?.name ?? `#${index}`;
  const same = (left: NetworkAddress, right: NetworkAddress): boolean =>
    left.index === right.index && textOfAddress(left.address) === textOfAddress(right.address);
  const refused = () => {
    const code = refusal;
    refusal = undefined;
    return code === undefined ? undefined : failure(code, { what: 'do it', reason: 'EPERM' });
  };
  const net: NetworkTools = {
    links: () => success(links),
    addresses: () => success([...addresses]),
    routes: (family, table) =>
      success([...routes, ...added].filter((route) => route.family === family && route.table === table)),
    sourceRoutes: (family) => success(sourceRoutes.filter((route) => route.family === family)),
    setSourceRoute(route) {
      const no = refused();
      if (no !== undefined) return no;
      const at = sourceRoutes.findIndex((other) => isSamePlace(other, route));
      if (at >= 0) sourceRoutes.splice(at, 1);
      sourceRoutes.push(route);
      deeds.push(`route ${placeOf(route)} ${nameOf(route.index)}`);
      return success(undefined);
    },
    deleteSourceRoute(route) {
      const at = sourceRoutes.findIndex((other) => isSamePlace(other, route));
      if (at < 0) return success('absent');
      sourceRoutes.splice(at, 1);
      deeds.push(`unroute ${placeOf(route)} ${nameOf(route.index)}`);
      return success('deleted');
    },
    addRoute(route, isInFront = false) {
      const no = refused();
      if (no !== undefined) return no;
      if (
        !isInFront &&
        [...routes, ...added].some((other) => isSamePlace(other, route) && other.metric === route.metric)
      )
        return success('present');
      added.push(route);
      return success('added');
    },
    deleteRoute(route) {
      const at = added.findIndex((other) => isSamePlace(other, route) && other.index === route.index);
      if (at < 0) return success('absent');
      added.splice(at, 1);
      return success('deleted');
    },
    addAddress(address) {
      const no = refused();
      if (no !== undefined) return no;
      if (addresses.some((other) => same(other, address))) return success('present');
      deeds.push(`add ${textOfAddress(address.address)}/${address.prefixLength} ${nameOf(address.index)}`);
      addresses.push({
        ...address,
        secondary: address.family === 'ipv4' && addresses.some((other) => sharesSubnet(other, address)),
      });
      return success('added');
    },
    deleteAddress(address) {
      const no = refused();
      if (no !== undefined) return no;
      const found = addresses.find((other) => same(other, address));
      if (found === undefined) return success('absent');
      deeds.push(`delete ${textOfAddress(address.address)} ${nameOf(address.index)}`);
      const gone = addresses.filter(
        (other) => other === found || (!found.secondary && other.secondary && sharesSubnet(other, found)),
      );
      for (const one of gone) addresses.splice(addresses.indexOf(one), 1);
      return success('deleted');
    },
    setLinkUp(link) {
      deeds.push(`up ${link.name}`);
      return success(undefined);
    },
    announce(link, _family, address) {
      deeds.push(`announce ${textOfAddress(address)} ${link.name}`);
      return success(undefined);
    },
    probe(link, _family, address) {
      deeds.push(`probe ${textOfAddress(address)} ${link.name}`);
      return { answeredBy: () => owners.get(textOfAddress(address)), close: () => undefined };
    },
  };
  return {
    net,
    addresses,
    actions: deeds,
    owners,
    sourceRoutes,
    filter,
    rules,
    connections,
    refuse(code) {
      refusal = code;
    },
  };
}

const placeOf = ({ destination, prefixLength, table }: NetworkRoute): string =>
  `${textOfAddress(destination)}/${prefixLength}${table === undefined ? '' : ` table ${table}`}`;

export interface FakeContext {
  readonly context: AgentContext;
  readonly background: { readonly delayMs: number; readonly task: () => void | Promise<void> }[];
  readonly conflicts: string[];
  readonly logged: Problem[];
  readonly slept: number[];
}

export function fakeContext(
  network: FakeNetwork,
  parameters: Record<string, string>,
  more: Partial<AgentContext> = {},
): FakeContext {
  const background: FakeContext['background'] = [];
  const conflicts: string[] = [];
  const logged: Problem[] = [];
  const slept: number[] = [];
  const context: AgentContext = {
    parameters,
    machine: fakeMachine().tools,
    detach: async (task) => void (await task()),
    careful: false,
    conflictCheck: true,
    isStartedHere: false,
    urgent: false,
    held: () => [],
    peerAddresses: () => [],
    pingAddresses: () => [],
    memory: (_name, create) => create(),
    beforeExit: () => undefined,
    net: network.net,
    filter: network.filter,
    exclusive: (work) => work(),
    // Yield even if the lock is free, so that other tasks can run first.
    async withLock(_name, work) {
      await Promise.resolve();
      return work();
    },
    nowUs: () => 42,
    sleep: async (milliseconds) => void slept.push(milliseconds),
    background: (delayMs, task) => void background.push({ delayMs, task }),
    log: (_level, problem) => void logged.push(problem),
    conflict: (hardware) => void conflicts.push(hardware),
    ...more,
  };
  return { context, background, conflicts, logged, slept };
}

function sharesSubnet(left: NetworkAddress, right: NetworkAddress): boolean {
  return (
    left.index === right.index &&
    left.family === right.family &&
    left.prefixLength === right.prefixLength &&
    isInSubnet(left.address, right.address, right.prefixLength)
  );
}
