/** Builds and parses Ethernet frames that carry IPv4 UDP datagrams, with any sender address. */

export interface Recorded {
  readonly sourceAddress: string;
  readonly sourcePort: number;
  readonly bytes: Buffer;
}

export interface UdpFrame extends Recorded {
  readonly sourceMac: string;
  readonly targetAddress: string;
  readonly targetPort: number;
}

const ethernetBytes = 14;
const addressBytes = 20;
const udpBytes = 8;
/** The payload of one frame. Fragment sizes must be multiples of eight. */
const fragmentBytes = 1480;
const protocolUdp = 17;
const moreFragments = 0x2000;
const broadcast = 'ffffffffffff';

/** Returns the frame of a datagram, or its fragments. */
export function udpFrames(datagram: UdpFrame): Buffer[] {
  const udp = pooledZeros(udpBytes + datagram.bytes.length);
  udp.writeUInt16BE(datagram.sourcePort, 0);
  udp.writeUInt16BE(datagram.targetPort, 2);
  udp.writeUInt16BE(udp.length, 4);
  // No checksum (0), which IPv4 allows.
  datagram.bytes.copy(udp, udpBytes);
  identification = (identification + 1) & 0xffff;
  const frames: Buffer[] = [];
  for (let at = 0; at < udp.length; at += fragmentBytes) {
    const part = udp.subarray(at, at + fragmentBytes);
    const flags = (at + part.length < udp.length ? moreFragments : 0) | (at / 8);
    frames.push(Buffer.concat([headers(datagram, part.length, flags), part]));
  }
  return frames;
}

let identification = 0;

/** `Buffer.alloc` does not use Node's pool, and is too slow for a flood. */
const pooledZeros = (length: number): Buffer => Buffer.allocUnsafe(length).fill(0);

function headers({ sourceMac, sourceAddress, targetAddress }: UdpFrame, length: number, flags: number): Buffer {
  const bytes = pooledZeros(ethernetBytes + addressBytes);
  bytes.write(`${broadcast}${sourceMac.replaceAll(':', '')}0800`, 'hex');
  const ip = bytes.subarray(ethernetBytes);
  ip[0] = 0x45;
  ip.writeUInt16BE(addressBytes + length, 2);
  ip.writeUInt16BE(identification, 4);
  ip.writeUInt16BE(flags, 6);
  ip[8] = 64;
  ip[9] = protocolUdp;
  writeAddress(ip, sourceAddress, 12);
  writeAddress(ip, targetAddress, 16);
  ip.writeUInt16BE(checksum(ip), 10);
  return bytes;
}

/** Returns the UDP datagram to `port` in a frame, or `undefined` for any other frame. */
export function readRecorded(frame: Buffer, port: number): Recorded | undefined {
  if (frame.length < ethernetBytes + addressBytes + udpBytes || frame.readUInt16BE(12) !== 0x0800) return undefined;
  const ip = frame.subarray(ethernetBytes);
  const udp = ip.subarray((ip[0]! & 15) * 4);
  if (ip[9] !== protocolUdp || udp.length < udpBytes || udp.readUInt16BE(2) !== port) return undefined;
  return {
    sourceAddress: [...ip.subarray(12, 16)].join('.'),
    sourcePort: udp.readUInt16BE(0),
    bytes: Buffer.from(udp.subarray(udpBytes, udp.readUInt16BE(4))),
  };
}

function writeAddress(bytes: Buffer, address: string, at: number): void {
  address.split('.').forEach((part, index) => {
    bytes[at + index] = Number(part);
  });
}

/** RFC 1071. */
function checksum(header: Buffer): number {
  let sum = 0;
  for (let at = 0; at < header.length; at += 2) sum += header.readUInt16BE(at);
  while (sum > 0xffff) sum = (sum & 0xffff) + (sum >>> 16);
  return ~sum & 0xffff;
}
