/**
 * Implements the interface `NetworkWatch`, through which the daemon learns about changes of devices, addresses and
 * routes. After a netlink notification it reads the complete state again. That happens after a short delay, because the
 * change may be one step of moving a service address between the nodes, and at a limited rate, because containers can
 * cause changes constantly. It also polls every second, until the first notification arrives.
 */
import { textOfAddress } from '../../../resource-agents/ipaddr/address-text.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { DeviceRoute, NetworkView } from '../../core/network/view.ts';
import type { NetworkWatch } from '../../ports/network-watch.ts';
import { type Libc, libc } from '../system/libc.ts';
import { decodeAddress, decodeMessages, messageType } from './messages.ts';
import { type Subscription, subscribeToNetwork } from './notifications.ts';
import { openRouteSocket, type RouteSocket } from './route-socket.ts';

export interface NetworkWatchOptions {
  readonly native?: Libc | undefined;
  /** Reads the state on a machine without netlink. */
  readonly readWithoutNetlink?: () => NetworkView;
  readonly intervalMs?: number;
}

/**
 * A machine with more routes counts as a router. Its table is not useful here, and too expensive to read repeatedly.
 */
const routesMax = 1000;
/** At most this share of the time is spent on reading. */
const shareOfTime = 1 / 20;
const minimumPauseMs = 10;

export function createNetworkWatch(options: NetworkWatchOptions = {}): NetworkWatch {
  // An explicit `native: undefined` selects the behaviour of a machine on which the C library cannot be called.
  const native = 'native' in options ? options.native : libc();
  let reader: NetworkReader | undefined;
  let subscription: Subscription | undefined;
  let interval: NodeJS.Timeout | undefined;
  let pending: NodeJS.Timeout | undefined;
  /** `text` is the last reported view as JSON, so that an unchanged one is not reported again. */
  let lastRead = { text: '', atMs: 0, tookMs: 0 };
  let lastView: NetworkView | undefined;
  let onChanged: ((view: NetworkView) => void) | undefined;

  function readView(): Result<NetworkView> {
    const beganMs = performance.now();
    const view = reader === undefined ? readFallback(options) : reader.read();
    const atMs = performance.now();
    lastRead = { ...lastRead, atMs, tookMs: atMs - beganMs };
    lastView = view.ok ? view.value : undefined;
    return view;
  }

  /** Subscribes to notifications. On a router, route changes are left out, because they never stop. */
  function listen(): void {
    if (native === undefined || reader === undefined) return;
    subscription?.close();
    const opened = subscribeToNetwork(native, !reader.isRouter, scheduleRead);
    subscription = opened.ok ? opened.value : undefined;
  }

  function readAndNotify(): void {
    pending = undefined;
    const wasRouter = reader?.isRouter;
    const view = readView();
    if (wasRouter !== reader?.isRouter) listen();
    if (!view.ok || onChanged === undefined) return;
    const text = JSON.stringify(view.value);
    if (text === lastRead.text) return;
    lastRead.text = text;
    onChanged(view.value);
  }

  function scheduleRead(notification?: Uint8Array): void {
    // Notifications work, so polling is not needed.
    clearInterval(interval);
    if (pending !== undefined || onChanged === undefined) return;
    if (notification !== undefined && lastView !== undefined && repeatsAddresses(notification, lastView)) return;
    const pauseMs = Math.max(minimumPauseMs, lastRead.tookMs / shareOfTime);
    pending = setTimeout(readAndNotify, Math.max(minimumPauseMs, lastRead.atMs + pauseMs - performance.now()));
    pending.unref();
  }

  return {
    open(changed) {
      onChanged = changed;
      if (native !== undefined) {
        const opened = openRouteSocket(native);
        if (opened.ok) reader = new NetworkReader(native, opened.value);
        listen();
      }
      interval = setInterval(readAndNotify, options.intervalMs ?? 1000);
      interval.unref();
      const view = readView();
      if (view.ok) lastRead.text = JSON.stringify(view.value);
      return view;
    },
    close() {
      onChanged = undefined;
      clearInterval(interval);
      clearTimeout(pending);
      subscription?.close();
      reader?.close();
      subscription = undefined;
      reader = undefined;
    },
  };
}

/** Recognizes the renewal of a lifetime, which a pair with a witness causes several times a second. */
function repeatsAddresses(notification: Uint8Array, view: NetworkView): boolean {
  const messages = decodeMessages(notification);
  const isKnown = ({ type, body }: (typeof messages)[number]): boolean => {
    const named = type === messageType.newAddress ? decodeAddress(body) : undefined;
    if (named === undefined) return false;
    const text = textOfAddress(named.address);
    return view.addresses.some(
      ({ index, address, prefixLength }) =>
        index === named.index && address === text && prefixLength === named.prefixLength,
    );
  };
  return messages.length > 0 && messages.every(isKnown);
}

function readFallback({ readWithoutNetlink }: NetworkWatchOptions): Result<NetworkView> {
  return readWithoutNetlink === undefined
    ? failure('netlink-unavailable', { reason: 'no fallback is available' })
    : success(readWithoutNetlink());
}

/** Reads the current devices, addresses and routes once. */
export function readNetwork(native: Libc): Result<NetworkView> {
  const opened = openRouteSocket(native);
  if (!opened.ok) return opened;
  const reader = new NetworkReader(native, opened.value);
  const view = reader.read();
  reader.close();
  return view;
}

class NetworkReader {
  readonly #native: Libc;
  readonly #socket: RouteSocket;
  /** Set once a table has had more than `routesMax` routes. Routes are never read again after that. */
  isRouter = false;

  constructor(native: Libc, socket: RouteSocket) {
    this.#native = native;
    this.#socket = socket;
  }

  read(): Result<NetworkView> {
    const devices = this.#socket.devices();
    if (!devices.ok) return devices;
    const addresses = this.#socket.addresses();
    if (!addresses.ok) return addresses;
    return success({
      devices: devices.value,
      addresses: addresses.value.map(({ index, address, prefixLength }) => ({
        index,
        address: textOfAddress(address),
        prefixLength,
      })),
      routes: this.#routes(),
    });
  }

  close(): void {
    this.#socket.close();
  }

  /**
   * Reads the routes through a temporary socket, because a socket that is abandoned in the middle of a long answer is
   * unusable.
   */
  #routes(): readonly DeviceRoute[] {
    if (this.isRouter) return [];
    const socket = openRouteSocket(this.#native);
    if (!socket.ok) return [];
    const tables = (['ipv4', 'ipv6'] as const).map((family) => socket.value.routes(family, routesMax));
    socket.value.close();
    // `EFBIG` means that a table has more than `routesMax` routes.
    this.isRouter = tables.some((table) => !table.ok && table.problem.fields['reason'] === 'EFBIG');
    if (this.isRouter) return [];
    return tables
      .flatMap((table) => (table.ok ? table.value : []))
      .map(({ index, destination, prefixLength, viaGateway, gateway, metric }) => ({
        index,
        destination: textOfAddress(destination),
        prefixLength,
        viaGateway,
        ...(gateway === undefined ? {} : { gateway: textOfAddress(gateway) }),
        metric,
      }));
  }
}
