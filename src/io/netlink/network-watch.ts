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
import { type Notices, openNotices } from './notices.ts';
import { openRouteSocket, type RouteSocket } from './route-socket.ts';

export interface NetworkWatchOptions {
  readonly native?: Libc | undefined;
  /** How to look where there is no netlink. */
  readonly otherwise?: () => NetworkView;
  readonly intervalMs?: number;
}

/** A router's table is of no use here, and costs too much to read again and again. */
const routesMax = 1000;
/** Of the time at most this part is spent on looking. */
const shareOfTime = 1 / 20;
const leastPauseMs = 10;

export function createNetworkWatch(options: NetworkWatchOptions = {}): NetworkWatch {
  const native = 'native' in options ? options.native : libc();
  let tables: Tables | undefined;
  let notices: Notices | undefined;
  let interval: NodeJS.Timeout | undefined;
  let pending: NodeJS.Timeout | undefined;
  let looked = { text: '', atMs: 0, tookMs: 0 };
  let tell: ((view: NetworkView) => void) | undefined;

  function look(): Result<NetworkView> {
    const beganMs = performance.now();
    const view = tables === undefined ? readOtherwise(options) : tables.read();
    const atMs = performance.now();
    looked = { ...looked, atMs, tookMs: atMs - beganMs };
    return view;
  }

  /** A router's routes change all day: it is not told of them. */
  function listen(): void {
    if (native === undefined || tables === undefined) return;
    notices?.close();
    const opened = openNotices(native, !tables.isRouter, noticed);
    notices = opened.ok ? opened.value : undefined;
  }

  function lookAndTell(): void {
    pending = undefined;
    const wasRouter = tables?.isRouter;
    const view = look();
    if (wasRouter !== tables?.isRouter) listen();
    if (!view.ok || tell === undefined) return;
    const text = JSON.stringify(view.value);
    if (text === looked.text) return;
    looked.text = text;
    tell(view.value);
  }

  function noticed(): void {
    // The kernel's notices come through: there is no need to look without one.
    clearInterval(interval);
    if (pending !== undefined || tell === undefined) return;
    const pauseMs = Math.max(leastPauseMs, looked.tookMs / shareOfTime);
    pending = setTimeout(lookAndTell, Math.max(leastPauseMs, looked.atMs + pauseMs - performance.now()));
    pending.unref();
  }

  return {
    open(changed) {
      tell = changed;
      if (native !== undefined) {
        const opened = openRouteSocket(native);
        if (opened.ok) tables = new Tables(native, opened.value);
        listen();
      }
      interval = setInterval(lookAndTell, options.intervalMs ?? 1000);
      interval.unref();
      const view = look();
      if (view.ok) looked.text = JSON.stringify(view.value);
      return view;
    },
    close() {
      tell = undefined;
      clearInterval(interval);
      clearTimeout(pending);
      notices?.close();
      tables?.close();
      notices = undefined;
      tables = undefined;
    },
  };
}

function readOtherwise({ otherwise }: NetworkWatchOptions): Result<NetworkView> {
  return otherwise === undefined ? failure('netlink-unavailable', { reason: 'no other way' }) : success(otherwise());
}

/** Once. */
export function readNetwork(native: Libc): Result<NetworkView> {
  const opened = openRouteSocket(native);
  if (!opened.ok) return opened;
  const tables = new Tables(native, opened.value);
  const view = tables.read();
  tables.close();
  return view;
}

class Tables {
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
    const tables = (['ipv4', 'ipv6'] as const).map((family) => socket.value.routes(family, routesMax));
    socket.value.close();
    this.isRouter = tables.some((table) => !table.ok && table.problem.fields['reason'] === 'EFBIG');
    if (this.isRouter) return [];
    return tables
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
