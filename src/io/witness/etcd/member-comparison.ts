/**
 * Finds out whether the configured addresses lead to separate servers, by reading the pair's key through each. The
 * cluster ID alone does not show that: all standalone servers with etcd's default peer URL have the same one.
 */
import type { Cluster } from './cluster.ts';
import { readKey } from './gateway.ts';

/** Returns true only with proof. A member that does not answer is left out. */
export async function areMembersSeparate(cluster: Cluster, key: string): Promise<boolean> {
  const readAll = async (): Promise<(string | undefined)[]> =>
    (await cluster.sendToAll(readKey(key))).map((result) => (result.ok ? JSON.stringify(result.value) : undefined));
  const first = await readAll();
  if (!differ(first)) return false;
  // A write between two reads also makes them differ. But in one cluster, the older version is never read again.
  const second = await readAll();
  return differ(first.filter((version, index) => version === second[index]));
}

const differ = (versions: readonly (string | undefined)[]): boolean =>
  new Set(versions.filter((version) => version !== undefined)).size > 1;
