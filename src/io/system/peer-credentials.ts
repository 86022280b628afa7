/**
 * Reads the credentials of the process at the other end of a Unix socket, as the kernel recorded them at connect
 * (SO_PEERCRED and SO_PEERGROUPS in unix(7)). "Peer" here is that process, not the other node.
 *
 * The daemon uses them for the audit log and for `apiauth`, the ha.cf directive that lists the users and groups allowed
 * for a client, which can only restrict access. The most that a client may do is set by the sockets' modes. Credentials
 * are never read from /proc (CVE-2018-16878).
 */
import type { Socket } from 'node:net';
import { intBytes, libc, littleEndian } from './libc.ts';

export interface PeerCredentials {
  readonly pid: number;
  readonly uid: number;
  readonly gid: number;
  /** The primary and supplementary groups. Before Linux 4.13, only the primary group. */
  readonly gids: readonly number[];
}

const solSocket = 1;
const soPeercred = 17;
const soPeergroups = 59;
/** `struct ucred` has three 32-bit numbers in host byte order. */
const ucredBytes = 12;
/** NGROUPS_MAX is 65536, but real users are in at most a few hundred groups. */
const groupsMax = 4096;

/** Returns the credentials of the process at the other end of a connected socket. */
export function credentialsOf(socket: Socket): PeerCredentials | undefined {
  // Node has no public way to get a socket's descriptor. The internal handle is gone once the socket is closed.
  const { _handle: handle } = socket as unknown as { readonly _handle?: { readonly fd?: number } };
  return peerCredentials(handle?.fd ?? -1);
}

/** Returns undefined if the kernel or the C library does not provide them. */
export function peerCredentials(descriptor: number): PeerCredentials | undefined {
  const numbers = option(descriptor, soPeercred, ucredBytes);
  const [pid, uid, gid] = numbers ?? [];
  if (pid === undefined || uid === undefined || gid === undefined) return undefined;
  const groups = option(descriptor, soPeergroups, groupsMax * 4) ?? [];
  return { pid, uid, gid, gids: [...new Set([gid, ...groups])] };
}

/** Reads a socket option as a list of 32-bit numbers. */
function option(descriptor: number, name: number, capacityBytes: number): number[] | undefined {
  if (descriptor < 0) return undefined;
  const value = new Uint8Array(capacityBytes);
  const length = intBytes(capacityBytes);
  if (libc()?.getsockopt(descriptor, solSocket, name, value, length) !== 0) return undefined;
  const bytes = new DataView(length.buffer).getInt32(0, littleEndian);
  const view = new DataView(value.buffer);
  return Array.from({ length: Math.floor(bytes / 4) }, (_, index) => view.getInt32(index * 4, littleEndian));
}
