/** Helpers for the lab tests of a split brain, in which both hosts have the address for a while. */
import { eventually } from '../../../src/demo/lab/expect.ts';
import type { Scene } from './scene.ts';

/**
 * The settings of a pair with a single link to cut. After the partition, a node yields if its peer reports a one-way
 * link for three keepalives. With 100 ms keepalives, a short stall could therefore decide which node keeps the group.
 */
export const splitPair = { links: ['bcast eth1'], pairbeatConf: 'detour off\n', keepaliveMs: 300 } as const;

/** Waits until only one host has answered for 200 ms. Time in which the observer was stalled does not count. */
export async function oneOwner({ lab, observer }: Scene): Promise<void> {
  await eventually(
    'one owner',
    async () => {
      const sinceUs = lab.nowUs() - 200_000;
      return { owners: await observer.owners(sinceUs), doubles: await observer.doubleOwners(sinceUs) };
    },
    ({ owners, doubles }) => owners.length > 0 && doubles.length === 0,
  );
}
