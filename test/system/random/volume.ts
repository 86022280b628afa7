/** Sets up a pair whose MariaDB and uploads are on a volume. DRBD needs hosts with their own kernels. */
import type { KernelHost } from '../hosts/kernels/host.ts';
import type { KernelSite } from '../hosts/kernels/site.ts';
import { serviceAddress } from '../tasks/pair.ts';
import { replaceStripWithWitness } from '../tasks/volume/protection.ts';
import { addOnLogicalVolume, makePair } from '../tasks/volume/set-up.ts';
import type { Write } from '../tasks/volume/writers.ts';
import { type PairPlan, type RandomPair, type Service, serves } from './pair.ts';

const deadtimeS: string = '10';
/** A client counts as served for so long after its last acknowledged write. */
const freshMs: number = 3000;

const isFresh = (writes: readonly Write[]): boolean =>
  (writes.at(-1)?.acknowledgedAtMs ?? 0) > performance.now() - freshMs;

export async function setUpVolume(site: KernelSite, plan: PairPlan): Promise<RandomPair> {
  const pair = await makePair(site, deadtimeS);
  const witness = plan.protection === 'etcd' ? await replaceStripWithWitness(site) : undefined;
  if (witness === undefined) await site.hosts[0].must(['crm', 'configure', 'property', 'stonith-action=reboot']);
  await pair.adopt(() => addOnLogicalVolume(site));
  await pair.recovers();
  const { writers, mounts } = pair;
  const volume: Service<KernelHost> = {
    answers: () => isFresh(writers.files) && isFresh(writers.rows),
    partsOn: async (host) => [(await serves(host)) && serviceAddress, mounts.holders.has(host) && 'the volume'],
    hasData: true,
  };
  const [services, checks] = [new Map([['volume', volume]]), new Map([['volume', () => pair.recovers()]])];
  return { site, plan, witness, services, checks, promises: new Map(), slowness: 2 };
}
