/**
 * The port of network events. A notice of the kernel makes this look at everything again: a moment later, since the
 * change may be an address that is being moved, and no more often than the looking costs little. A host whose containers come
 * and go by the second is no reason to be busy. Without notices it looks every second.
 */
import { textOfAddress } from '../../../resource-agents/ipaddr/address-text.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { DeviceRoute, NetworkView } from '../../core/network/view.ts';
import type { NetworkWatch } from '../../ports/network-watch.ts';
import { type Libc, libc } from '../system/libc.ts';
import { type Subscription, subscribeToNetwork } from './notifications.ts';
import { openRouteSocket, type RouteSocket } from './route-socket.ts';

export interface NetworkWatchOptions {
  readonly native?: Libc | undefined;
  /** How to look where there is no netlink. */
  readonly readWithoutNetlink?: () => NetworkView;
  readonly intervalMs?: number;
}

/** A router's table is of no use here, and costs too much to read again and again. */
const routesMax = 1000;
/** Of the time at most this part is spent on looking. */
const shareOfTime = 1 / 20;
const minimumPauseMs = 10;

export function createNetworkWatch(options: NetworkWatchOptions = {}): NetworkWatch {
  const native = 'native' in options ? options.native : libc();
  let reader: NetworkReader | undefined;
  let subscription: Subscription | undefined;
  let interval: NodeJS.Timeout | undefined;
  let pending: NodeJS.Timeout | undefined;
  let lastRead = { text: '', atMs: 0, tookMs: 0 };
  let onChanged: ((view: NetworkView) => void) | undefined;

  function readView(): Result<NetworkView> {
    const beganMs = performance.now();
    const view = reader === undefined ? readFallback(options) : reader.read();
    const atMs = performance.now();
    lastRead = { ...lastRead, atMs, tookMs: atMs - beganMs };
    return view;
  }

  /** A router's routes change all day: it is not told of them. */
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

  function scheduleRead(): void {
    // The kernel's notices come through: there is no need to look without one.
    clearInterval(interval);
    if (pending !== undefined || onChanged === undefined) return;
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

function readFallback({ readWithoutNetlink: otherwise }: NetworkWatchOptions): Result<NetworkView> {
  return otherwise === undefined ? failure('netlink-unavailable', { reason: 'no other way' }) : success(otherwise());
}

/** Once. */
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

  /** Through a socket of their own: one that was left in the middle of a long answer cannot be asked again. */
  #routes(): readonly DeviceRoute[] {
    if (this.isRouter) return [];
    const socket = openRouteSocket(this.#native);
    if (!socket.ok) return [];
    const reader = (['ipv4', 'ipv6'] as const).map((family) => socket.value.routes(family, routesMax));
    socket.value.close();
    this.isRouter = reader.some((table) => !table.ok && table.problem.fields['reason'] === 'EFBIG');
    if (this.isRouter) return [];
    return reader
      .flatMap((table) => (table.ok ? table.value : []))
      .map(({ index, destination, prefixLength, viaGateway, metric }) => ({
        index,
        destination: textOfAddress(destination),
        prefixLength,
        viaGateway,
        metric,
      }));
  }
}
