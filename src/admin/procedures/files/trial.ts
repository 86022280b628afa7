/** Judges a copy by the services of this host, and takes it back if one that worked before fails afterwards. */
import { setTimeout as delay } from 'node:timers/promises';
import { ask } from '../../../client/connection.ts';
import { type Contents, readTree } from '../../../io/kept-files/read-tree.ts';
import { type Failure, readState, type Trial } from '../../../io/kept-files/records.ts';
import type { ServiceHealth } from '../../../protocol/requests.ts';
import { nodeAsker } from '../../requests.ts';
import type { NodeContext } from '../runner/node-steps.ts';
import { install } from './install.ts';
import { readVersion, versionName } from './store.ts';

/** The former processes of a service still answer for a moment after its reload. */
const passesMin = 3;
/** A reload may interrupt the service briefly. The monitor of the requests restarts it only after 15 s. */
const failuresMax = 5;
const failingMsMax = 10_000;
const pauseMs = 1000;

async function examine({ runDir }: NodeContext, keys: readonly string[]): Promise<readonly ServiceHealth[]> {
  const answer = await nodeAsker(runDir)({ kind: 'list', examined: keys });
  return (answer.ok && answer.value.health) || [];
}

const causeOf = ({ failure, state = 'active' }: ServiceHealth): string | undefined =>
  failure?.cause ?? (['failed', 'inactive'].includes(state) ? `the unit is ${state}` : undefined);

/** Returns the keys of the resources that run here, and that pass their request if they have one. */
export async function workingServices(context: NodeContext): Promise<string[]> {
  const status = await ask(context.runDir, 'status', {});
  const resources = (status.ok && status.value.cluster?.resources) || [];
  const keys = resources.flatMap(({ key, on }) => (on[context.node]?.state === 'running' ? key : []));
  const health = keys.length === 0 ? [] : await examine(context, keys);
  return health.flatMap((one) => (causeOf(one) === undefined ? one.key : []));
}

export async function watchServices(context: NodeContext, { services }: Trial): Promise<Failure | undefined> {
  const beganMs = performance.now();
  let failed: ServiceHealth | undefined;
  for (let passes = 0, failures = 0; passes < passesMin; ) {
    await delay(pauseMs);
    const health = await examine(context, services);
    // A service that the cluster stops after its failure is no longer listed.
    const isListed = health.some(({ key }) => key === failed?.key);
    failed = health.find((one) => causeOf(one) !== undefined) ?? (isListed ? undefined : failed);
    if (failed === undefined) passes += 1;
    else if (++failures >= failuresMax || (failures > 1 && performance.now() - beganMs > failingMsMax))
      return { unit: failed.unit, cause: causeOf(failed)! };
  }
  return undefined;
}

/** The caller has the lock. Both hosts keep the ID of their agreement, so the sender's next edit is copied as usual. */
export async function takeBack(context: NodeContext, { version, paths }: Trial, failure: Failure): Promise<void> {
  const { agreed } = readState(context);
  const contents: Contents = new Map();
  const deliveries = paths.flatMap(({ path, digest, sends }) => {
    const { digest: replaces, parents } = readTree(path);
    const own = agreed[path];
    // An edit since the copy must not be lost.
    if (replaces !== digest || own === undefined) return [];
    const { entries } = readVersion(context, version, path, contents);
    const lineage = sends === undefined && { lineage: { id: own.id, earlier: own.earlier } };
    return { path, entries, parents, replaces, ...lineage, refused: { ...failure, digest: sends ?? digest } };
  });
  await install(context, versionName(true), deliveries, contents, { isUntested: true });
}
