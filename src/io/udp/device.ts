/**
 * Looks up a network device by name with the ioctls of netdevice(7), for opening the sockets of a link. The result has
 * the device's index, which changes if the device is re-created, and the broadcast address that a `bcast` link sends
 * to.
 */
import { failure, type Result, success } from '../../core/base/result.ts';
import { type Libc, linux, littleEndian } from '../system/libc.ts';
import { anyAddress, decodeAddress } from './ipv4.ts';

export interface Device {
  readonly name: string;
  readonly index: number;
  /** Absent if the device has no IPv4 address or no broadcast address. */
  readonly broadcast?: string;
}

const SIOCGIFADDR = 0x8915;
const SIOCGIFBRDADDR = 0x8919;
const SIOCGIFNETMASK = 0x891b;
const SIOCGIFINDEX = 0x8933;

const nameBytes = 16;
/** `struct ifreq` has 40 bytes on 64-bit systems and 32 on others. */
const ifreqBytes = 40;
/**
 * The offset of the IPv4 address in `struct ifreq`: it follows the name, and the family and port of a `sockaddr_in`.
 */
const unionAddress = nameBytes + 4;

export function lookUpDevice(native: Libc, name: string): Result<Device> {
  const fd = native.socket(linux.AF_INET, linux.SOCK_DGRAM | linux.SOCK_CLOEXEC, 0);
  if (fd < 0) return failure('socket-failed', { device: name, call: 'socket', error: native.lastError() });
  try {
    const query = (request: number): Uint8Array | undefined => {
      const ifreq = new Uint8Array(ifreqBytes);
      ifreq.set(new TextEncoder().encode(name).subarray(0, nameBytes - 1));
      return native.ioctl(fd, request, ifreq) === 0 ? ifreq : undefined;
    };
    const answer = query(SIOCGIFINDEX);
    if (answer === undefined) return failure('device-missing', { device: name });
    const index = new DataView(answer.buffer).getInt32(nameBytes, littleEndian);
    const broadcast = broadcastAddress(query);
    return success(broadcast === undefined ? { name, index } : { name, index, broadcast });
  } finally {
    native.close(fd);
  }
}

function broadcastAddress(query: (request: number) => Uint8Array | undefined): string | undefined {
  const address = query(SIOCGIFADDR)?.subarray(unionAddress);
  const netmask = query(SIOCGIFNETMASK)?.subarray(unionAddress);
  if (address === undefined || netmask === undefined) return undefined;
  const configured = query(SIOCGIFBRDADDR)?.subarray(unionAddress);
  if (configured !== undefined && decodeAddress(configured) !== anyAddress) return decodeAddress(configured);
  // `ip address add` without `brd` leaves the broadcast address unset, and the loopback device never has one. The
  // kernel still treats the last address of the subnet as broadcast (fib_add_ifaddr), except for /31 and /32, whose
  // netmasks end in 254 and 255.
  if (netmask[3]! >= 254) return undefined;
  return decodeAddress(address.subarray(0, 4).map((byte, position) => byte | (~netmask[position]! & 0xff)));
}
