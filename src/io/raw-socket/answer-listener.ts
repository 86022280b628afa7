/**
 * Receives the answers to address probes, by which the built-in address agents detect that another machine already uses
 * an address. It reads ARP frames for IPv4 and neighbour advertisements for IPv6. All probes of one family share one
 * socket. The socket is read only during probes; in between, the kernel fills a small buffer and drops the rest.
 */

import type { AddressFamily, ConflictWatch, NetworkLink } from '../../../resource-agents/context.ts';
import { assert } from '../../core/base/assert.ts';
import { intBytes, type Libc, linux, littleEndian } from '../system/libc.ts';
import { advertiserOf, arpSenderProbing, arpSenderUsing, equalBytes, etherType, hardwareText } from './frames.ts';

export interface AnswerListener {
  /**
   * Must be called before the probe is sent. Answers from `localHardware`, this machine's own hardware addresses, are
   * ignored.
   */
  watch(link: NetworkLink, address: Uint8Array, localHardware: readonly Uint8Array[]): ConflictWatch;
}

const SOL_SOCKET = 1;
const SO_RCVBUF = 8;
const IPPROTO_ICMPV6 = 58;
const ICMPV6_FILTER = 1;
const NEIGHBOUR_ADVERTISEMENT = 136;
const receiveBufferSize = 65_536;
const maximumFrame = 2048;
/** The limit on frames per read, which is more than the receive buffer holds. */
const maximumFramesPerRead = 1024;
/** The limit on watchers, in case some are never closed. Beyond it, the oldest is dropped. */
const maximumWatchers = 256;

interface Watcher {
  /** The kernel's interface index of the device that sends the probe. */
  readonly index: number;
  /** The hardware address of the device that sends the probe. */
  readonly hardware: Uint8Array;
  readonly address: Uint8Array;
  readonly localHardware: readonly Uint8Array[];
  conflictWith: string | undefined;
}

/** Returns undefined if the raw socket cannot be opened, for example without CAP_NET_RAW. */
export function openListener(system: Libc, family: AddressFamily): AnswerListener | undefined {
  const descriptor = family === 'ipv4' ? openArp(system) : openAdvertisements(system);
  if (descriptor < 0) return undefined;
  const watchers = new Set<Watcher>();
  const buffer = new Uint8Array(maximumFrame);
  // Receives the source address of a frame. 28 bytes hold both `struct sockaddr_ll` and `struct sockaddr_in6`.
  const from = new Uint8Array(28);
  const fromSize = new Uint8Array(4);

  /** Reads the waiting frames without blocking, and checks each against every watcher. */
  const readPending = (): void => {
    for (let count = 0; count < maximumFramesPerRead; count += 1) {
      fromSize.set(intBytes(from.length));
      const length = system.recvfrom(descriptor, buffer, buffer.length, 0, from, fromSize);
      if (length <= 0) return;
      const frame = buffer.subarray(0, length);
      for (const watcher of watchers) checkFrame(watcher, family, frame, from);
    }
  };

  return {
    watch(link, address, localHardware) {
      // Frames from before this probe are consumed first, so that they cannot count as answers to it.
      readPending();
      const watcher: Watcher = {
        index: link.index,
        hardware: link.hardware,
        address,
        localHardware,
        conflictWith: undefined,
      };
      watchers.add(watcher);
      if (watchers.size > maximumWatchers) watchers.delete(firstOf(watchers));
      return {
        answeredBy() {
          readPending();
          return watcher.conflictWith;
        },
        close: () => void watchers.delete(watcher),
      };
    },
  };
}

function checkFrame(watcher: Watcher, family: AddressFamily, frame: Uint8Array, from: Uint8Array): void {
  // An ARP frame must come from the probed device, whose index is at offset 4 of `struct sockaddr_ll`. The source
  // address of an IPv6 advertisement does not name a device.
  const sameDevice = family === 'ipv6' || new DataView(from.buffer).getInt32(4, littleEndian) === watcher.index;
  if (!sameDevice) return;
  const sender =
    family === 'ipv6'
      ? advertiserOf(frame, watcher.address)
      : (arpSenderUsing(frame, watcher.address) ?? winningProber(watcher, frame));
  if (sender === undefined || watcher.localHardware.some((hardware) => equalBytes(hardware, sender))) return;
  watcher.conflictWith ??= hardwareText(sender);
}

/**
 * If two machines probe for one address at the same time, the lower hardware address wins. Otherwise both would back
 * off.
 */
function winningProber({ address, hardware }: Watcher, frame: Uint8Array): Uint8Array | undefined {
  const prober = arpSenderProbing(frame, address);
  return prober !== undefined && hardwareText(prober) < hardwareText(hardware) ? prober : undefined;
}

function openArp(system: Libc): number {
  const type = linux.SOCK_RAW | linux.SOCK_NONBLOCK | linux.SOCK_CLOEXEC;
  const descriptor = system.socket(linux.AF_PACKET, type, 0);
  if (descriptor < 0) return descriptor;
  limitBuffer(system, descriptor);
  // This `struct sockaddr_ll` selects ARP and leaves the interface index at 0, which means all devices.
  const address = new Uint8Array(20);
  const view = new DataView(address.buffer);
  view.setUint16(0, linux.AF_PACKET, littleEndian);
  view.setUint16(2, etherType.arp);
  return system.bind(descriptor, address, address.length) === 0 ? descriptor : closed(system, descriptor);
}

function openAdvertisements(system: Libc): number {
  const type = linux.SOCK_RAW | linux.SOCK_NONBLOCK | linux.SOCK_CLOEXEC;
  const descriptor = system.socket(linux.AF_INET6, type, IPPROTO_ICMPV6);
  if (descriptor < 0) return descriptor;
  limitBuffer(system, descriptor);
  // `struct icmp6_filter`: a set bit blocks the type (RFC 3542 section 3.2).
  const filter = new Uint32Array(8).fill(0xffffffff);
  filter[NEIGHBOUR_ADVERTISEMENT >> 5] = ~(1 << (NEIGHBOUR_ADVERTISEMENT & 31));
  const bytes = new Uint8Array(filter.buffer);
  const filtered = system.setsockopt(descriptor, IPPROTO_ICMPV6, ICMPV6_FILTER, bytes, bytes.length) === 0;
  return filtered ? descriptor : closed(system, descriptor);
}

function limitBuffer(system: Libc, descriptor: number): void {
  const size = intBytes(receiveBufferSize);
  system.setsockopt(descriptor, SOL_SOCKET, SO_RCVBUF, size, size.length);
}

function firstOf(watchers: ReadonlySet<Watcher>): Watcher {
  const [first] = watchers;
  assert(first !== undefined, 'a set that exceeds its limit cannot be empty');
  return first;
}

function closed(system: Libc, descriptor: number): number {
  system.close(descriptor);
  return -1;
}
