/** Observes in the kernels of both hosts where the service addresses are. */
import assert from 'node:assert/strict';
import { waitUntil } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';

export const timeoutMs: number = 90_000;
export const ipv4: string = '192.168.122.100';
export const ipv6: string = 'fd00::100';

const families: readonly ((host: Host) => boolean)[] = [
  (host) => host.hasAddress(ipv4),
  (host) => host.procNet('if_inet6').includes('fd000000000000000000000000000100'),
];

export const hasAll = (host: Host): boolean => families.every((has) => has(host));
export const hasNone = (host: Host): boolean => !families.some((has) => has(host));

export const servedBy = (site: Site, host: Host): Promise<void> =>
  waitUntil(`only ${host.name} has the addresses`, timeoutMs, () => hasAll(host) && hasNone(site.peerOf(host)), 20);

/** Samples both hosts during the work. It fails on any overlap, and returns for how long no host had each address. */
export async function withoutOverlap({ hosts: [first, second] }: Site, work: () => Promise<unknown>): Promise<string> {
  const totals = families.map((has) => ({ has, bothMs: 0, neitherMs: 0 }));
  let lastMs = performance.now();
  const timer = setInterval(() => {
    const passedMs = performance.now() - lastMs;
    lastMs += passedMs;
    for (const total of totals) {
      // The third reading keeps a move between the first two from counting as an overlap.
      const readings = [first, second, first].map(total.has);
      if (!readings.includes(false)) total.bothMs += passedMs;
      if (!readings.includes(true)) total.neitherMs += passedMs;
    }
  }, 5);
  await work().finally(() => clearInterval(timer));
  const times = (key: 'bothMs' | 'neitherMs'): string => totals.map((total) => Math.ceil(total[key])).join('/');
  const text = `IPv4/IPv6 on both hosts ${times('bothMs')} ms, on neither ${times('neitherMs')} ms`;
  assert(
    totals.every(({ bothMs }) => bothMs === 0),
    text,
  );
  return text;
}
