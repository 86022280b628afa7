/**
 * Implements the daemon's `Network` port for the UDP links of ha.cf: `bcast`, `mcast`, `ucast` and their IPv6 variants.
 * Each link has a sending socket, while receiving sockets may be shared between links (`plan.ts`). Sockets that cannot
 * be opened, or whose device has vanished or changed, are retried every second until they work.
 */
import { assert } from '../../core/base/assert.ts';
import { failure, type Problem, type Result, success } from '../../core/base/result.ts';
import type { LinkId, Microseconds } from '../../core/base/types.ts';
import type { DatagramLink } from '../../core/config/configuration.ts';
import { detourLink } from '../../core/transport/detour-state.ts';
import type { LinkWarning, Network, NetworkHandlers } from '../../ports/network.ts';
import { type Libc, libc } from '../system/libc.ts';
import { type DetourSockets, openDetourSockets } from './detour-sockets.ts';
import { type Device, lookUpDevice } from './device.ts';
import { createLinkHealth, type LinkHealth } from './link-health.ts';
import { allowSharing, openReceiveSocket, openSendSocket } from './open-socket.ts';
import { linkOfDatagram, planReceivers, type ReceiverPlan } from './plan.ts';
import { createReceiver, type Receiver } from './receiver.ts';
import { createSender, type Sender } from './sender.ts';
import { datagramsDropped } from './socket-options.ts';

export interface NetworkOptions {
  readonly nowUs: () => Microseconds;
  /** The port to listen on, if it differs from the port sent to. Tests use it for two nodes on one loopback device. */
  readonly listenPort?: number;
  readonly retryIntervalMs?: number;
  /** Keep retrying even if no link works at `open`, because another medium may carry the keepalives meanwhile. */
  readonly keepTrying?: boolean;
  /** The accepted first four characters of a datagram. If absent, all datagrams are accepted. */
  readonly starts?: readonly string[];
  /**
   * The port of the detour, which carries keepalives by unicast over any route when all links are down
   * (`detour-sockets.ts`).
   */
  readonly detourPort?: number | undefined;
  /** The C library, which is loaded if this is absent. An explicit `undefined` stands for a platform without it. */
  readonly native?: Libc | undefined;
}

/** An open socket, with the state of its device at the time of opening. */
interface OpenEnd<Opened> {
  readonly opened: Opened;
  readonly device: Device;
}

interface ReceivingEnd {
  /** The device, port and address that the socket binds to, and the links that it serves. */
  plan: ReceiverPlan;
  opening: OpenEnd<Receiver> | undefined;
}

interface SendingEnd {
  readonly link: DatagramLink;
  /**
   * Takes the result of each open and send, and reports the link's problems and recoveries without repeating itself. It
   * is `troubled` from an error until the link has worked for a second.
   */
  readonly health: LinkHealth;
  opening: OpenEnd<Sender> | undefined;
}

export function createUdpNetwork(links: readonly DatagramLink[], options: NetworkOptions): Network {
  const native = 'native' in options ? options.native : libc();
  if (native === undefined) return networkWithoutNativeCalls;
  let udpLinks: UdpLinks | undefined;
  return {
    async open(handlers) {
      assert(udpLinks === undefined, 'a network may be opened only once');
      udpLinks = new UdpLinks(native, links, options, handlers);
      return udpLinks.open();
    },
    transmit: (link, bytes, to) => udpLinks?.transmit(link, bytes, to),
    drain: (done) => queueMicrotask(() => udpLinks?.drain(done)),
    change: (all) => udpLinks?.change(all.filter((link): link is DatagramLink => link.kind !== 'serial')) ?? [],
    dropped: () => udpLinks?.dropped() ?? 0,
    close: () => udpLinks?.close(),
  };
}

class UdpLinks {
  readonly #native: Libc;
  readonly #options: NetworkOptions;
  readonly #handlers: NetworkHandlers;
  #receiving: readonly ReceivingEnd[];
  #sending: ReadonlyMap<LinkId, SendingEnd>;
  /** Problems that leave the links usable, such as a refused socket option, and that have not been reported yet. */
  readonly #warnings: LinkWarning[] = [];
  #retryTimer: NodeJS.Timeout | undefined;
  #detour: DetourSockets | undefined;
  #detourPort: number | undefined;
  #closed = false;

  constructor(native: Libc, links: readonly DatagramLink[], options: NetworkOptions, handlers: NetworkHandlers) {
    this.#native = native;
    this.#options = options;
    this.#handlers = handlers;
    this.#receiving = planReceivers(links).map((plan) => ({ plan, opening: undefined }));
    this.#sending = new Map(links.map((link) => [link.id, this.#sendingEnd(link)]));
    this.#detourPort = options.detourPort;
  }

  #sendingEnd(link: DatagramLink): SendingEnd {
    return { link, health: createLinkHealth(link.id, this.#options.nowUs, this.#handlers), opening: undefined };
  }

  /**
   * Applies a new list of links. Sockets that still fit stay open, and obsolete ones are closed before new ones are
   * opened.
   */
  change(links: readonly DatagramLink[]): readonly LinkWarning[] {
    const receiving = planReceivers(links).map((plan): ReceivingEnd => {
      const known = this.#receiving.find((end) => sameSocket(end.plan, plan));
      if (known === undefined) return { plan, opening: undefined };
      known.plan = plan;
      return known;
    });
    const sending = links.map((link): [LinkId, SendingEnd] => {
      const known = this.#sending.get(link.id);
      return [link.id, known !== undefined && sameLink(known.link, link) ? known : this.#sendingEnd(link)];
    });
    for (const end of this.#receiving) if (!receiving.includes(end)) closeEnd(end);
    const kept = new Map(sending);
    for (const end of this.#sending.values()) if (kept.get(end.link.id) !== end) closeEnd(end);
    this.#receiving = receiving;
    this.#sending = kept;
    if (this.#openMissingSockets().size > 0) this.#retryLater();
    return this.#warnings.splice(0);
  }

  open(): Result<readonly LinkWarning[]> {
    const problems = this.#openMissingSockets();
    this.#openDetour();
    const openLinks = this.#sending.size - problems.size;
    if (openLinks === 0) {
      if (this.#options.keepTrying === true) this.#retryLater();
      else this.close();
      const [first] = problems.values();
      return failure('no-link-opens', {
        links: this.#sending.size,
        first: first?.code ?? 'none configured',
        ...first?.fields,
      });
    }
    if (problems.size > 0) this.#retryLater();
    return success(this.#warnings.splice(0));
  }

  /** With `to` (`address:port`), the packet takes the detour and `id` is ignored. */
  transmit(id: LinkId, bytes: Uint8Array, to?: string): void {
    if (to !== undefined) return this.#detour?.send(to, bytes);
    const end = this.#sending.get(id);
    assert(end !== undefined, `transmit on a link that is not configured: ${id}`);
    if (end.opening === undefined) return;
    end.health.sent(end.opening.opened.send(bytes));
    if (end.health.troubled) this.#retryLater();
  }

  /** Delivers the datagrams that have already arrived. The daemon does this before it declares the peer dead. */
  drain(done: () => void): void {
    if (this.#closed) return;
    for (const end of this.#receiving) end.opening?.opened.drain();
    this.#detour?.drain();
    if (!this.#closed) done();
  }

  /**
   * Returns how many datagrams the kernel has dropped. The count of a socket starts at zero again when it is reopened.
   */
  dropped(): number {
    const counts = this.#receiving.map(({ opening }) =>
      opening ? datagramsDropped(this.#native, opening.opened.fd) : 0,
    );
    return counts.reduce((sum, count) => sum + count, 0);
  }

  close(): void {
    this.#closed = true;
    clearTimeout(this.#retryTimer);
    for (const end of [...this.#receiving, ...this.#sending.values()]) closeEnd(end);
    this.#detour?.close();
  }

  /**
   * Opens the detour sockets, whose datagrams are reported under the made-up link `detourLink`. The other sockets on
   * the port must allow sharing while these are bound.
   */
  #openDetour(): void {
    const port = this.#detourPort;
    if (port === undefined || this.#detour !== undefined) return;
    const others = this.#receiving.filter(({ plan, opening }) => plan.port === port && opening !== undefined);
    for (const { opening } of others) allowSharing(this.#native, opening!.opened.fd, true);
    const opened = openDetourSockets(this.#native, port, this.#options.starts ?? [], {
      datagram: (bytes, source) => {
        if (!this.#closed) this.#handlers.datagram(detourLink, bytes, source);
      },
    });
    this.#disallowSharing(others);
    if (opened.ok) this.#detour = opened.value;
    else this.#warnings.push({ link: detourLink, problem: opened.problem });
  }

  /**
   * Reserves the port again. Sockets bound to a group or a broadcast address stay shareable, because each gets its own
   * copy.
   */
  #disallowSharing(ends: readonly ReceivingEnd[]): void {
    for (const { plan, opening } of ends)
      if (opening !== undefined && plan.bindTo === 'any') allowSharing(this.#native, opening.opened.fd, false);
  }

  /**
   * Schedules a retry. The timer runs only while a link has a problem; a device that vanishes is noticed when the next
   * keepalive fails.
   */
  #retryLater(): void {
    if (this.#closed || this.#retryTimer !== undefined) return;
    this.#retryTimer = setTimeout(() => {
      this.#retryTimer = undefined;
      this.#closeStaleSockets();
      const problems = this.#openMissingSockets();
      for (const warning of this.#warnings.splice(0)) this.#handlers.linkProblem(warning.link, warning.problem);
      const troubled = [...this.#sending.values()].some((end) => end.health.troubled);
      if (problems.size > 0 || troubled) this.#retryLater();
    }, this.#options.retryIntervalMs ?? 1000);
  }

  /** Closes the sockets of a device that has vanished, was re-created, or has another broadcast address. */
  #closeStaleSockets(): void {
    const devices = new Map<string, Result<Device>>();
    for (const end of [...this.#receiving, ...this.#sending.values()]) {
      if (end.opening === undefined) continue;
      const { name } = end.opening.device;
      const found = devices.get(name) ?? lookUpDevice(this.#native, name);
      devices.set(name, found);
      if (!found.ok || !sameDevice(found.value, end.opening.device)) closeEnd(end);
    }
  }

  /** Opens all sockets that are closed. Returns the problem of each link that still does not work. */
  #openMissingSockets(): Map<LinkId, Problem> {
    const problems = new Map<LinkId, Problem>();
    for (const end of this.#receiving) {
      const problem = end.opening === undefined ? this.#openReceiving(end) : undefined;
      if (problem !== undefined) for (const link of end.plan.links) problems.set(link.id, problem);
    }
    for (const end of this.#sending.values()) {
      const problem = end.opening === undefined ? this.#openSending(end) : undefined;
      if (problem !== undefined) problems.set(end.link.id, problem);
      end.health.opened(problems.get(end.link.id));
    }
    return problems;
  }

  #openReceiving(end: ReceivingEnd): Problem | undefined {
    const { plan } = end;
    const device = lookUpDevice(this.#native, plan.device);
    if (!device.ok) return device.problem;
    const port = this.#options.listenPort ?? plan.port;
    const neighbours = this.#receiving.filter(
      ({ plan: other }) => other.device === plan.device && other.port === plan.port && other.family === plan.family,
    );
    const open = [...neighbours.flatMap(({ opening }) => opening?.opened.fd ?? []), ...(this.#detour?.fds ?? [])];
    // The sockets on this port allow sharing (SO_REUSEADDR) only during the bind, so that no other process can join
    // them.
    for (const fd of open) allowSharing(this.#native, fd, true);
    const socket = openReceiveSocket(this.#native, plan, device.value, port, this.#options.starts);
    if (socket.ok) {
      end.opening = { opened: this.#receiver(end, socket.value), device: device.value };
      this.#warn(plan.links, socket.value.warnings);
    }
    this.#disallowSharing(neighbours);
    for (const fd of this.#detour?.fds ?? []) allowSharing(this.#native, fd, false);
    return socket.ok ? undefined : socket.problem;
  }

  #receiver(end: ReceivingEnd, socket: Parameters<typeof createReceiver>[1]): Receiver {
    return createReceiver(this.#native, socket, {
      datagram: (bytes, sourceAddress, sourcePort) => {
        if (this.#closed) return;
        const source = end.plan.family === 4 ? sourceAddress : `[${sourceAddress}]`;
        // The datagram counts for the unicast link that names its source address, or else for the socket's first link.
        this.#handlers.datagram(linkOfDatagram(end.plan, sourceAddress).id, bytes, `${source}:${sourcePort}`);
      },
      broken: (problem) => {
        closeEnd(end);
        for (const link of end.plan.links) this.#sending.get(link.id)?.health.opened(problem);
        this.#retryLater();
      },
    });
  }

  #openSending(end: SendingEnd): Problem | undefined {
    const device = lookUpDevice(this.#native, end.link.device);
    if (!device.ok) return device.problem;
    const socket = openSendSocket(this.#native, end.link, device.value);
    if (!socket.ok) return socket.problem;
    end.opening = { opened: createSender(this.#native, socket.value), device: device.value };
    this.#warn([end.link], socket.value.warnings);
    return undefined;
  }

  #warn(links: readonly DatagramLink[], problems: readonly Problem[]): void {
    for (const { id } of links) this.#warnings.push(...problems.map((problem) => ({ link: id, problem })));
  }
}

function closeEnd(end: ReceivingEnd | SendingEnd): void {
  end.opening?.opened.close();
  end.opening = undefined;
}

/**
 * Returns whether one socket can serve both plans. The links are ignored, because the link is determined for each
 * datagram.
 */
function sameSocket(left: ReceiverPlan, right: ReceiverPlan): boolean {
  const socketOf = ({ links: _, ...socket }: ReceiverPlan): string => JSON.stringify(socket);
  return socketOf(left) === socketOf(right);
}

function sameLink(left: DatagramLink, right: DatagramLink): boolean {
  return JSON.stringify(left) === JSON.stringify(right);
}

function sameDevice(left: Device, right: Device): boolean {
  return left.index === right.index && left.broadcast === right.broadcast;
}

/** The adapter for a platform on which the C library cannot be called. Its `open` always fails. */
const networkWithoutNativeCalls: Network = {
  open: async () => failure('native-calls-unavailable', { needed: 'sockets bound to a device' }),
  transmit: () => {},
  drain: (done) => queueMicrotask(done),
  change: () => [],
  dropped: () => 0,
  close: () => {},
};
