/** The lasting faults that states and accidents have in common. Each registers its repair. */
import { appendFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '../../hosts/host.ts';
import type { World } from './world.ts';

export function hang(world: World, host: Host): void {
  host.freeze();
  world.noteEnd(host);
  world.repairLater(() => {
    host.thaw();
    world.historyOf(host).isRunning = host.isUp;
  });
}

/** Cuts both links, in both directions or only towards one host. */
export async function cutLinks(world: World, towards?: Host): Promise<void> {
  const { network } = world.site;
  world.linksWork = false;
  world.repairLater(async () => {
    await (towards ? network.dropTowards(undefined) : network.unblock());
    world.linksWork = true;
  });
  await (towards ? network.dropTowards(towards) : network.block());
}

export async function stopWitness(world: World): Promise<void> {
  const server = world.installation.serverOf(world.plan);
  world.isWitnessUp = false;
  world.repairLater(async () => {
    await server?.start();
    world.isWitnessUp = true;
  });
  await server?.stop();
}

/** Fills the disk, and keeps taking the space that becomes free, as a growing log does. */
export async function fillDisk(world: World, host: Host): Promise<void> {
  const { observer } = world.installation;
  const log = '/var/log/growing';
  const text = Buffer.alloc(1 << 20);
  observer.note(host, 'disk-full');
  world.fullDisk = host;
  await host.fillDisk();
  const growth = setInterval(() => {
    try {
      appendFileSync(host.path(log), text);
    } catch (error) {
      // The disk answers with other errors during a power cut.
      if (host.hasPower && (error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
    }
  }, 200);
  world.repairLater(async () => {
    clearInterval(growth);
    await host.freeDisk();
    host.remove(log);
    world.fullDisk = undefined;
    observer.note(host, 'disk-freed');
  });
}

/** Places an order for the agent `Tracked`, and returns its path. */
export function orderAgent(world: World, file: string, text = ''): string {
  const path = join(world.site.shared, file);
  writeFileSync(path, text);
  world.repairLater(() => rmSync(path, { force: true }));
  return path;
}
