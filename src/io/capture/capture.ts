/**
 * Captures the cluster's UDP datagrams on one device, incoming and outgoing, for commands that observe a running
 * cluster. It uses a packet socket (packet(7)), which sees only copies; a second UDP socket on the port would take
 * packets away from the daemon. Timestamps come from the kernel, so they do not depend on when the packets are read.
 * Only if the kernel has none is the time of reading used.
 *
 * Native calls are direct calls into the C library through the package koffi. `libc()` provides them, and returns
 * undefined on a platform for which koffi has no build.
 */
import { failure, type Result, success } from '../../core/base/result.ts';
import { intBytes, type Libc, libc, linux, littleEndian } from '../system/libc.ts';
import { attachProgram } from '../udp/bpf.ts';
import { lookUpDevice } from '../udp/device.ts';
import { options, setOption } from '../udp/socket-options.ts';
import { type CapturedDatagram, readDatagram } from './datagram.ts';
import { type PortOrStarts, udpFilter } from './udp-filter.ts';

export type { CapturedDatagram } from './datagram.ts';

export interface Capture {
  /** Returns how many packets the kernel dropped because they were not read in time (PACKET_STATISTICS). */
  dropped(): number;
  close(): void;
}

const AF_PACKET = 17;
const SOL_PACKET = 263;
const PACKET_STATISTICS = 6;
const ETH_P_ALL = 0x0003;
const SIOCGSTAMPNS = 0x8907;
/** Packets are read in batches at this interval. */
const readIntervalMs = 20;
const receiveBufferBytes = 4 * 1024 * 1024;
const largestDatagram = 65_536;

/** Fails with the problem code `capture-unavailable` or `device-missing`. */
export function openCapture(
  device: string,
  wanted: PortOrStarts,
  onDatagram: (datagram: CapturedDatagram) => void,
): Result<Capture> {
  const native = libc();
  if (native === undefined) return failure('capture-unavailable', { reason: 'the C library cannot be called (koffi)' });
  const found = lookUpDevice(native, device);
  if (!found.ok) return found;
  // With SOCK_DGRAM the kernel removes the link-layer header, so all kinds of device look the same.
  const type = linux.SOCK_DGRAM | linux.SOCK_NONBLOCK | linux.SOCK_CLOEXEC;
  // With protocol 0 the socket receives nothing until it is bound, so no packet arrives before the filter is set.
  const fd = native.socket(AF_PACKET, type, 0);
  if (fd < 0) return failure('capture-unavailable', { reason: native.lastError() });
  const refuse = (): Result<never> => {
    const reason = native.lastError();
    native.close(fd);
    return failure('capture-unavailable', { reason });
  };
  setOption(native, fd, options.receiveBuffer(receiveBufferBytes));
  if (!attachProgram(native, fd, udpFilter(wanted))) return refuse();
  const address = linkLayerAddress(found.value.index);
  if (native.bind(fd, address, address.length) !== 0) return refuse();

  const stamp = new Uint8Array(2 * native.longBytes);
  // The first SIOCGSTAMPNS call turns timestamps on, and has no result yet.
  native.ioctl(fd, SIOCGSTAMPNS, stamp);
  const timer = setInterval(() => readAll(native, fd, stamp, device, onDatagram), readIntervalMs);
  return success({
    dropped: () => droppedPackets(native, fd),
    close() {
      clearInterval(timer);
      readAll(native, fd, stamp, device, onDatagram);
      native.close(fd);
    },
  });
}

function readAll(
  native: Libc,
  fd: number,
  stamp: Uint8Array,
  device: string,
  onDatagram: (datagram: CapturedDatagram) => void,
): void {
  const buffer = new Uint8Array(largestDatagram);
  const from = new Uint8Array(20);
  for (;;) {
    const length = Number(native.recvfrom(fd, buffer, buffer.length, linux.MSG_DONTWAIT, from, intBytes(from.length)));
    if (length < 0) return;
    const timed = native.ioctl(fd, SIOCGSTAMPNS, stamp) === 0;
    // Strips the IP and UDP headers. A truncated or malformed packet gives undefined.
    const datagram = readDatagram(
      buffer.subarray(0, length),
      device,
      timed ? microseconds(native, stamp) : Date.now() * 1000,
    );
    if (datagram !== undefined) onDatagram(datagram);
  }
}

/** Converts a `struct timespec` of two longs, the wall-clock time of arrival, to microseconds. */
function microseconds(native: Libc, stamp: Uint8Array): number {
  const view = new DataView(stamp.buffer);
  const long = (offset: number) =>
    native.longBytes === 8 ? Number(view.getBigInt64(offset, littleEndian)) : view.getInt32(offset, littleEndian);
  return long(0) * 1_000_000 + Math.floor(long(native.longBytes) / 1000);
}

/** Reading resets the kernel's counter, so callers read it once, at the end. */
function droppedPackets(native: Libc, fd: number): number {
  const statistics = new Uint8Array(8);
  if (native.getsockopt(fd, SOL_PACKET, PACKET_STATISTICS, statistics, intBytes(8)) !== 0) return 0;
  // `struct tpacket_stats` has the number of packets first, and then the number of drops.
  return new DataView(statistics.buffer).getUint32(4, littleEndian);
}

/**
 * Encodes the `struct sockaddr_ll` for all protocols on the device. The protocol is in network byte order, and the rest
 * in host byte order.
 */
function linkLayerAddress(deviceIndex: number): Uint8Array {
  const bytes = new Uint8Array(20);
  const view = new DataView(bytes.buffer);
  view.setUint16(0, AF_PACKET, littleEndian);
  view.setUint16(2, ETH_P_ALL, false);
  view.setInt32(4, deviceIndex, littleEndian);
  return bytes;
}
