/** Finds out whether a UDP server asks the kernel for the address at which each packet has arrived. */
import { closeSync, readFileSync, readlinkSync } from 'node:fs';
import { namesIn, orElse } from '../health/kernel-files.ts';
import { intBytes, libc } from '../system/libc.ts';

/** These calls have one number on every architecture. The second needs Linux 5.6. */
const [pidfdOpen, pidfdGetfd] = [434, 438];
/** The level and the number of IP_PKTINFO and of IPV6_RECVPKTINFO. */
const options: readonly (readonly [number, number])[] = [
  [0, 8],
  [41, 49],
];
/** A server opens its listeners first. */
const descriptorsMax = 64;

function wildcardSockets(port: number): string[] {
  const table = ['udp', 'udp6'].map((name) => orElse('', () => readFileSync(`/proc/net/${name}`, 'latin1'))).join('');
  return table.split('\n').flatMap((line) => {
    const fields = line.trim().split(/\s+/);
    const bound = /^0+:(\w+)$/.exec(fields[1] ?? '')?.[1];
    return bound !== undefined && Number.parseInt(bound, 16) === port ? `socket:[${fields[9]}]` : [];
  });
}

function hasOption(pid: string, descriptor: string): boolean {
  const system = libc();
  const holder = Number(system?.syscall(pidfdOpen, BigInt(pid), 0n, 0n) ?? -1);
  if (system === undefined || holder < 0) return false;
  const copy = Number(system.syscall(pidfdGetfd, BigInt(holder), BigInt(descriptor), 0n));
  closeSync(holder);
  if (copy < 0) return false;
  const isSet = options.some(([level, option]) => {
    const value = intBytes(0);
    return system.getsockopt(copy, level, option, value, intBytes(4)) === 0 && value.some(Boolean);
  });
  closeSync(copy);
  return isSet;
}

/** Returns false if any socket of the port lacks the option, or cannot be examined. */
export function notesAskedAddress(port: number): boolean {
  const unproven = new Set(wildcardSockets(port));
  if (unproven.size === 0) return false;
  for (const pid of namesIn('/proc').filter(Number))
    for (const descriptor of namesIn(`/proc/${pid}/fd`).filter((name) => Number(name) < descriptorsMax)) {
      const target = orElse('', () => readlinkSync(`/proc/${pid}/fd/${descriptor}`));
      if (!unproven.has(target)) continue;
      if (!hasOption(pid, descriptor)) return false;
      unproven.delete(target);
      if (unproven.size === 0) return true;
    }
  return false;
}
