/** What the tests share in which both hosts own the address for a while. */
import { eventually } from './expect.ts';
import type { Scene } from './scene.ts';

/**
 * A pair that is cut apart with its only link. After the heal a node gives way, whoever was first, if its peer goes on saying for
 * three keepalives that it does not hear it: at 100 ms a pause of either daemon would decide who keeps the group.
 */
export const splitPair = { links: ['bcast eth1'], pairbeatConf: 'detour off\n', keepaliveMs: 300 } as const;

/** Waits until one host alone has answered for 200 ms. An observer that was held back has seen nobody, which does not count. */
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
