/**
 * Detects whether an address was ever removed from a lab host, from the kernel's notifications. A gap in the replies
 * could not show that, because a busy machine causes gaps too.
 */
import { eventually } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { seedAddress } from '../../../src/demo/lab/seed.ts';

/** Starts watching, and returns a function that lists the kernel's removal notifications so far. */
export async function watchRemovals(host: Host, address = seedAddress): Promise<() => string[]> {
  const monitor = await host.spawn(['ip', '-oneline', 'monitor', 'address']);
  const trial = '127.0.0.9/32';
  await eventually(
    'the kernel tells of addresses that go',
    async () => {
      await host.exec(['ip', 'address', 'add', trial, 'dev', 'lo']);
      await host.exec(['ip', 'address', 'del', trial, 'dev', 'lo']);
      return removalsIn(monitor.output(), trial);
    },
    (lines) => lines.length > 0,
  );
  return () => removalsIn(monitor.output(), `${address}/`);
}

const removalsIn = (output: string, address: string): string[] =>
  output.split('\n').filter((line) => line.startsWith('Deleted') && line.includes(` ${address}`));
