/** Judges a copy by the services of this host, and takes it back if one that worked before fails afterwards. */
import { setTimeout as delay } from 'node:timers/promises';
import { ask } from '../../../client/connection.ts';
import { editsBetween, merge } from '../../../core/kept-files/merge.ts';
import { type Contents, digestOfEntries, readTree } from '../../../io/kept-files/read-tree.ts';
import { type Failure, readState, type Trial } from '../../../io/kept-files/records.ts';
import { Obstacle } from '../../../io/kept-files/walk.ts';
import type { ResourceOnNode } from '../../../protocol/cluster-model.ts';
import type { ServiceHealth } from '../../../protocol/requests.ts';
import { nodeAsker } from '../../requests.ts';
import type { NodeContext } from '../runner/node-steps.ts';
import { isHurried } from './hurry.ts';
import { install } from './install.ts';
import { readVersion, versionName } from './store.ts';

/** The former processes of a service still answer for a moment after its reload. */
const passesMin = 3;
/** A copy in the background is watched for longer, unless something waits for it. */
const backgroundPasses = 15;
/** A reload may interrupt the service briefly. The monitor of the requests restarts it only after 15 s. */
const failuresMax = 5;
const failingMsMax = 10_000;
const pauseMs = 1000;

async function examine(
  { runDir }: NodeContext,
  keys: readonly string[],
): Promise<readonly ServiceHealth[] | undefined> {
  const answer = await nodeAsker(runDir)({ kind: 'list', examined: keys });
  return answer.ok ? answer.value.health : undefined;
}

async function statesHere({ runDir, node }: NodeContext): Promise<Map<string, ResourceOnNode | undefined> | undefined> {
  const status = await ask(runDir, 'status', {});
  return status.ok ? new Map(status.value.cluster?.resources.map(({ key, on }) => [key, on[node]])) : undefined;
}

const causeOf = (
  { key, failure, refusal, state = 'active' }: ServiceHealth,
  strict: readonly string[] = [],
): string | undefined =>
  failure?.cause ??
  (refusal && strict.includes(key) ? `${refusal.cause}, which the service did not return before` : undefined) ??
  (['failed', 'inactive'].includes(state) ? `the unit is ${state}` : undefined);

/** Returns the resources that run here, and that pass their request if they have one. */
export async function workingServices(context: NodeContext): Promise<(ServiceHealth & { failCount: number })[]> {
  const states = await statesHere(context);
  const keys = [...(states ?? [])].flatMap(([key, here]) => (here?.state === 'running' ? key : []));
  const health = (keys.length > 0 && (await examine(context, keys))) || [];
  return health.flatMap((one) => (causeOf(one) ? [] : { ...one, failCount: states!.get(one.key)!.failCount }));
}

/** Adds the services that the daemon no longer lists because they have failed. It is undefined without an answer. */
async function healthOf(
  context: NodeContext,
  { services, before = [] }: Trial,
): Promise<readonly ServiceHealth[] | undefined> {
  const health = await examine(context, services);
  if (health === undefined || health.length >= services.length) return health;
  const states = await statesHere(context);
  const dead = before.filter(
    ({ key, failCount }) => !health.some((one) => one.key === key) && (states?.get(key)?.failCount ?? 0) > failCount,
  );
  return states && [...health, ...dead.map(({ key, unit }) => ({ key, unit, state: 'failed' }))];
}

/** Throws if the daemon does not answer. The trial then stays for the next run. */
export async function watchServices(context: NodeContext, trial: Trial, isLong = false): Promise<Failure | undefined> {
  const { services, strict } = trial;
  let passedMs = performance.now();
  let failed: ServiceHealth | undefined;
  let [passes, failures, silences] = [0, 0, 0];
  while (passes < (isLong && (failed !== undefined || !isHurried(context)) ? backgroundPasses : passesMin)) {
    await delay(pauseMs);
    const health = await healthOf(context, trial);
    if (health === undefined && ++silences >= failuresMax) throw new Obstacle('kept-files-busy', {});
    if (health === undefined) continue;
    const failing = health.find((one) => causeOf(one, strict) !== undefined);
    // A move must not wait, and its stop may have made the last request fail.
    if (passes >= passesMin && failures <= 1 && !failing && health.length < services.length) return undefined;
    // A service that the cluster stops after its failure is no longer listed.
    failed = failing ?? (health.some(({ key }) => key === failed?.key) ? undefined : failed);
    if (failed === undefined) [passes, passedMs] = [passes + 1, performance.now()];
    else if (++failures >= failuresMax || (failures > 1 && performance.now() - passedMs > failingMsMax))
      return { unit: failed.unit, cause: causeOf(failed, strict)! };
  }
  return undefined;
}

/**
 * The caller has the lock. Edits since the copy stay. The former agreement returns, so that they can be merged with the
 * sender's next edit. Returns false if nothing of the copy is left.
 */
export async function takeBack(context: NodeContext, { version, paths }: Trial, failure: Failure): Promise<boolean> {
  const { agreed } = readState(context);
  const contents: Contents = new Map();
  const deliveries = paths.flatMap(({ path, entries: installed, sends, former }) => {
    const [present, previous] = [readTree(path), readVersion(context, version, path, contents)];
    const [own, undone] = [present, previous].map(({ entries }) => ({
      entries,
      edits: editsBetween(installed, entries),
    }));
    const entries = merge(own!, undone!, 'changes');
    if (entries === undefined || digestOfEntries(entries) === present.digest) return [];
    const agreement = former ?? (agreed[path] && { ...agreed[path], entries: previous.entries });
    const restores = agreement && { ...agreement, refused: { ...failure, digest: sends } };
    return { path, entries, parents: present.parents, replaces: present.digest, restores };
  });
  if (deliveries.length > 0) await install(context, versionName(true), deliveries, contents, { isUntested: true });
  return deliveries.length > 0;
}
