/**
 * Extracts the UDP datagram from a captured IPv4 packet, for `capture.ts`. A packet that is shorter than its headers
 * claim is ignored.
 */
export interface CapturedDatagram {
  /** The kernel's wall-clock timestamp, in microseconds. */
  readonly atUs: number;
  readonly device: string;
  readonly source: string;
  readonly destination: string;
  /** The destination port. */
  readonly port: number;
  readonly bytes: Uint8Array;
}

const udpHeaderBytes = 8;

export function readDatagram(packet: Uint8Array, device: string, atUs: number): CapturedDatagram | undefined {
  const headerBytes = ((packet[0] ?? 0) & 0x0f) * 4;
  if (headerBytes < 20 || packet.length < headerBytes + udpHeaderBytes) return undefined;
  const view = new DataView(packet.buffer, packet.byteOffset, packet.byteLength);
  const length = view.getUint16(headerBytes + 4, false);
  if (length < udpHeaderBytes || packet.length < headerBytes + length) return undefined;
  return {
    atUs,
    device,
    source: packet.subarray(12, 16).join('.'),
    destination: packet.subarray(16, 20).join('.'),
    port: view.getUint16(headerBytes + 2, false),
    bytes: packet.slice(headerBytes + udpHeaderBytes, headerBytes + length),
  };
}
