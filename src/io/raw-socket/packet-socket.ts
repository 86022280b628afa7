/**
 * Sends address announcements and conflict probes over raw sockets (packet(7)), for the built-in address agents. The
 * sockets stay open until the process ends, because closing a packet socket waits for a kernel grace period (16 ms
 * measured), which would delay a takeover. Reads never block, so the agent polls for answers.
 */
import { readFileSync } from 'node:fs';
import type { AddressFamily, ConflictWatch, NetworkLink } from '../../../resource-agents/context.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import { type Libc, linux, littleEndian } from '../system/libc.ts';
import { type AnswerListener, openListener } from './answer-listener.ts';
import * as frames from './frames.ts';

export interface PacketSockets {
  /** Tells the neighbours that `address` is now on `link`, which is a network device here and not a heartbeat link. */
  announce(link: NetworkLink, family: AddressFamily, address: Uint8Array): Result<void>;
  /**
   * Sends a probe, and returns a watch for answers, or undefined if the device cannot be probed. Answers from
   * `localHardware`, the MAC addresses of this machine's own devices, are ignored, because they show no conflict.
   */
  probe(
    link: NetworkLink,
    family: AddressFamily,
    address: Uint8Array,
    localHardware: readonly Uint8Array[],
  ): ConflictWatch | undefined;
}

export function openPacketSockets(system: Libc): Result<PacketSockets> {
  // With protocol 0 the socket receives nothing.
  const type = linux.SOCK_RAW | linux.SOCK_NONBLOCK | linux.SOCK_CLOEXEC;
  const sender = system.socket(linux.AF_PACKET, type, 0);
  if (sender < 0) return failure('raw-socket-unavailable', { reason: system.lastError() });
  const listeners = new Map<AddressFamily, AnswerListener>();

  const transmit = (link: NetworkLink, frame: Uint8Array): Result<void> => {
    const to = linkLayerAddress(link.index, frame);
    const sent = system.sendto(sender, frame, frame.length, 0, to, to.length);
    if (sent === frame.length) return success(undefined);
    return failure('announce-failed', { nic: link.name, reason: system.lastError() });
  };

  return success({
    announce(link, family, address) {
      // Only Ethernet frames are built here. Other devices, such as tunnels, are skipped without an error.
      if (!link.ethernet) return success(undefined);
      if (family === 'ipv6')
        return transmit(link, frames.unsolicitedAdvertisement(link.hardware, address, forwardsIPv6(link)));
      // Both forms are sent, because some neighbours update their ARP cache for only one of them.
      const request = transmit(link, frames.gratuitousArp('request', link.hardware, address));
      const reply = transmit(link, frames.gratuitousArp('reply', link.hardware, address));
      return request.ok ? reply : request;
    },
    probe(link, family, address, localHardware) {
      if (!link.ethernet || !link.up) return undefined;
      const listener = listeners.get(family) ?? openListener(system, family);
      if (listener === undefined) return undefined;
      listeners.set(family, listener);
      // The watch begins before the probe is sent, so that a fast answer is not missed.
      const watch = listener.watch(link, address, localHardware);
      const probe =
        family === 'ipv4' ? frames.arpProbe(link.hardware, address) : frames.neighbourProbe(link.hardware, address);
      if (transmit(link, probe).ok) return watch;
      watch.close();
      return undefined;
    },
  });
}

/**
 * If the device forwards, neighbours may use this machine as a router, and the advertisement must keep the router flag.
 */
function forwardsIPv6({ name }: NetworkLink): boolean {
  try {
    return readFileSync(`/proc/sys/net/ipv6/conf/${name}/forwarding`, 'latin1').trim() !== '0';
  } catch {
    return false;
  }
}

/**
 * Encodes the `struct sockaddr_ll` for sending a complete Ethernet frame: the frame's EtherType at offset 2, the device
 * at 4, the length of a MAC address at 11, and the frame's destination at 12.
 */
function linkLayerAddress(index: number, frame: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(20);
  const view = new DataView(bytes.buffer);
  view.setUint16(0, linux.AF_PACKET, littleEndian);
  bytes.set(frame.subarray(12, 14), 2);
  view.setInt32(4, index, littleEndian);
  bytes[11] = 6;
  bytes.set(frame.subarray(0, 6), 12);
  return bytes;
}
