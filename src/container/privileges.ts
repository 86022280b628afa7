/** Finds out before the start whether the container may add and announce addresses. */
import { readFileSync } from 'node:fs';
import { failure, type Result, success } from '../core/base/result.ts';
import { libc, linux } from '../io/system/libc.ts';

const capabilityBits = { NET_ADMIN: 12n, NET_RAW: 13n } as const;

export function checkPrivileges(): Result<void> {
  const effective = BigInt(`0x${/^CapEff:\s*(\w+)/m.exec(readFileSync('/proc/self/status', 'latin1'))?.[1] ?? 0}`);
  const lacking = Object.entries(capabilityBits).filter(([, bit]) => ((effective >> bit) & 1n) === 0n);
  if (lacking.length > 0)
    return failure('container-capability-missing', { capabilities: lacking.map(([name]) => name).join(' and ') });
  const system = libc();
  if (system === undefined) return success(undefined);
  // A rootless container has its capabilities only in its own user namespace.
  const socket = system.socket(linux.AF_PACKET, linux.SOCK_DGRAM, 0);
  if (socket >= 0) system.close(socket);
  return socket < 0 && system.lastError() === 'EPERM' ? failure('container-rootless') : success(undefined);
}
