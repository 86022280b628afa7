/** Examines the devices from both hosts, and plans `pairbeat add fencing`. */
import { createHash, randomBytes } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Primitive } from '../../../core/cib/model.ts';
import { parseBoolean } from '../../../core/cib/values.ts';
import { databasesIn } from '../postgresql/configured.ts';
import { checkReady, readModel } from '../rolling/ready.ts';
import { inOrder } from '../runner/run-procedure.ts';
import { type Both, onBoth, peerOf, type RunningPair } from '../runner/running-pair.ts';
import {
  agentIdsOf,
  checkFolder,
  credentialsIdOf,
  deviceIdOf,
  type FencingSetup,
  folderOf,
  hasForeignLevels,
  isEnabled,
  readSetup,
  valuesOf,
} from './devices.ts';
import { type Examined, fencingSteps, listOtherDevices } from './host-steps.ts';
import { type Access, addressOf, type KindName } from './kinds/kind.ts';
import { kinds, parametersOf } from './kinds/kinds.ts';
import { labelOf } from './match.ts';

export interface FencingRequest {
  readonly kind: KindName;
  /** For each node: the devices that may control its machine, and the guest that the user has named. */
  readonly searches: Readonly<
    Record<string, { readonly accesses: readonly Access[]; readonly guest?: string | undefined }>
  >;
  readonly resets: boolean;
}

export type Target = Examined & {
  readonly node: string;
  /** Changes when the node gets other hardware or a new installation. */
  readonly installation: string;
};

export interface FencingPlan {
  readonly kind: KindName;
  /** The name of the folder of the credentials. */
  readonly id: string;
  readonly haDir: string;
  /** This host comes first. */
  readonly targets: Both<Target>;
  readonly resets: boolean;
  readonly former: FencingSetup;
  readonly otherDevices: readonly string[];
  readonly hasStrictDatabase: boolean;
  readonly hasWitness: boolean;
  readonly hasSecondLevel?: boolean;
}

export const accessesOf = ({ targets }: FencingPlan): Record<string, Access> =>
  Object.fromEntries(targets.map(({ node, access }) => [node, access]));

export const parametersFor = (
  { kind, id, haDir }: FencingPlan,
  { access, machine, node }: Target,
): Record<string, string> => parametersOf(kind, { ...access, folder: folderOf(haDir, id, node) }, machine, node);

/** Returns the configured device of the target, if it differs at most in its password and its delay. */
export function sameDevice(plan: FencingPlan, target: Target): Primitive | undefined {
  const device = plan.former.devices.find(({ id }) => id === deviceIdOf(target.node));
  if (device?.type !== kinds[plan.kind].agent) return undefined;
  const { pcmk_delay_max: _, ...values } = valuesOf(device);
  return isDeepStrictEqual(values, parametersFor({ ...plan, id: credentialsIdOf(plan.former) ?? '' }, target))
    ? device
    : undefined;
}

/** The description of a device that a reset has proved. Its digest ends the proof when a parameter or the host changes. */
export function proofOf(plan: FencingPlan, target: Target): string {
  const facts = [parametersFor({ ...plan, id: '' }, target), target.machine.uuid, target.installation];
  return `Proved by a reset (${createHash('sha256').update(JSON.stringify(facts)).digest('hex').slice(0, 12)})`;
}

export const wasProved = (plan: FencingPlan, target: Target): boolean =>
  sameDevice(plan, target)?.description === proofOf(plan, target);

export const checkDevices = (pair: RunningPair): Promise<Result<unknown>> =>
  onBoth(pair, fencingSteps, (steps, node) => steps.checkDevice({ target: peerOf(pair, node) }));

export async function isInPlace(plan: FencingPlan, pair: RunningPair): Promise<boolean> {
  const id = credentialsIdOf(plan.former);
  const isDone = (target: Target): boolean =>
    plan.resets ? wasProved(plan, target) : sameDevice(plan, target) !== undefined;
  if (id === undefined || !isEnabled(plan.former) || !plan.targets.every(isDone)) return false;
  const held = await onBoth(pair, fencingSteps, (steps) =>
    steps.holds({ kind: plan.kind, id, accesses: accessesOf(plan) }),
  );
  return held.ok && held.value.every(Boolean) && (await checkDevices(pair)).ok;
}

async function findTargets(
  { kind, searches, resets }: FencingRequest,
  pair: RunningPair,
): Promise<Result<Both<Target>>> {
  const surveys = await Promise.all(pair.nodes.map((node) => pair.on(node, fencingSteps).survey({ kind })));
  const lacking = surveys.flatMap((one) =>
    !one.ok && one.problem.code === 'fencing-agent-missing' ? [one.problem] : [],
  );
  if (lacking.length === 2)
    return failure('fencing-agent-missing', { ...lacking[0]!.fields, node: pair.nodes.join(' and ') });
  const [here, there] = [surveys[0]!, surveys[1]!];
  if (!here.ok) return here;
  if (!there.ok) return there;
  const manual = [here.value, there.value].find(({ startsAtBoot }) => !startsAtBoot);
  if (resets && manual !== undefined) return failure('fencing-not-at-boot', { node: manual.node });
  const found = await onBoth(pair, fencingSteps, async (steps, node) => {
    const [target, peer] = node === pair.nodes[0] ? [there.value, here.value] : [here.value, there.value];
    const examined = await steps.examine({ kind, accesses: [], ...searches[target.node], target, peer });
    return examined.ok
      ? success({ ...examined.value, node: target.node, installation: target.uuid + target.machineId })
      : examined;
  });
  if (!found.ok) return found;
  const [second, first] = found.value;
  return addressOf(first.access) === addressOf(second.access) && first.machine.handle === second.machine.handle
    ? failure('fencing-swapped', { node: first.node, peer: second.node, machine: labelOf(first) })
    : success([first, second]);
}

export async function checkResettable(pair: RunningPair): Promise<Result<unknown>> {
  const cluster = await readModel(pair);
  if (!cluster.ok) return cluster;
  const unmanaged = cluster.value.resources.find(({ managed }) => !managed);
  if (unmanaged !== undefined) return failure('fencing-unmanaged', { resource: unmanaged.id });
  const standby = cluster.value.nodes.find((node) => node.standby);
  if (standby !== undefined) return failure('procedure-node-unavailable', { node: standby.name, state: 'in standby' });
  return inOrder(...pair.nodes.map((node) => async () => checkReady(cluster.value, node)));
}

export async function makePlan(request: FencingRequest, pair: RunningPair): Promise<Result<FencingPlan>> {
  const [cib, status] = await Promise.all([pair.readCib(), pair.status()]);
  if (!cib.ok) return cib;
  if (!status.ok) return status;
  const { haDir } = pair.directories;
  const usable = checkFolder(haDir);
  if (!usable.ok) return usable;
  const former = readSetup(cib.value, pair.nodes);
  if (!former.ok) return former;
  const ids = pair.nodes.map(deviceIdOf);
  const levels = cib.value.configuration.fencingTopology.flatMap(({ devices }) => devices.split(/\s*,\s*/));
  if (hasForeignLevels(cib.value, pair.nodes) && !ids.every((id) => levels.includes(id)))
    return failure('fencing-topology-in-use');
  const targets = await findTargets(request, pair);
  if (!targets.ok) return targets;
  const others = await listOtherDevices(pair);
  if (!others.ok) return others;
  const { kind, resets } = request;
  const plan: FencingPlan = {
    kind,
    id: randomBytes(4).toString('hex'),
    haDir,
    targets: targets.value,
    resets,
    former: former.value,
    otherDevices: [...new Set(others.value.flat())],
    hasStrictDatabase: databasesIn(cib.value).some(({ primitive }) => parseBoolean(valuesOf(primitive)['strict'])),
    hasWitness: status.value.witness !== undefined,
    hasSecondLevel: cib.value.configuration.resources.some(({ id }) => pair.nodes.flatMap(agentIdsOf).includes(id)),
  };
  const recall = (target: Target): Target =>
    target.evidence === 'none' && wasProved(plan, target) ? { ...target, evidence: 'reset' } : target;
  const known: Both<Target> = [recall(plan.targets[0]), recall(plan.targets[1])];
  const unknown = known.find(({ evidence }) => evidence === 'none');
  if (unknown === undefined) return success({ ...plan, targets: known });
  const fields = { node: unknown.node, machine: labelOf(unknown) };
  if (!resets) return failure('fencing-needs-reset', fields);
  // If the present devices are swapped, they answer the test by powering off the active node.
  return plan.former.devices.length + plan.otherDevices.length > 0 && isEnabled(plan.former)
    ? failure('fencing-turn-off-first', fields)
    : success({ ...plan, targets: known });
}
