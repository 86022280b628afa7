/** The course of `pairbeat add postgresql`: check the pair, end an interrupted run, plan, confirm, apply, and wait. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { parseBoolean } from '../../../core/cib/values.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { type AddResult, type ApplyParts, applyPlan, isConfigured, stepsOf, undoOnNodes } from './apply-plan.ts';
import { formerDatabase, isNamed } from './choose-data.ts';
import { type Database, databasesIn, followsPrimary, hintsOf, valueIn } from './configured.ts';
import { makePlan, resourceWithAddress, type Situation } from './make-plan.ts';
import { onBoth, type Pair } from './pair.ts';
import type { AddPlan, AddRequest } from './plan.ts';
import { hasBan, withoutBan } from './resources.ts';
import { awaitPrimary, awaitReplica } from './watch.ts';

export interface AddParts extends ApplyParts {
  readonly isDryRun: boolean;
  showPlan(plan: AddPlan, steps: readonly string[]): void;
  confirm(question: string): Promise<boolean>;
}

export interface Service {
  readonly resource: string;
  readonly address: string;
  readonly port: number;
  readonly primary: string;
  readonly replica: string;
}

export type AddOutcome =
  | { readonly outcome: 'dry-run'; readonly plan: AddPlan; readonly steps: readonly string[] }
  | { readonly outcome: 'set-up'; readonly plan: AddPlan; readonly steps: readonly string[]; readonly service: Service }
  | { readonly outcome: 'already-set-up'; readonly service?: Service }
  | { readonly outcome: 'unfinished' };

function checkPair({ cluster, fencing, witness }: StatusReport, cib: Cib): Result<void> {
  const nodes = cluster?.nodes ?? [];
  const property = (name: string): boolean | undefined => parseBoolean(valueIn(cib.configuration.properties, name));
  for (const { name: node, online, standby, maintenance } of nodes) {
    if (!online) return failure('postgresql-node-unavailable', { node, state: 'offline' });
    if (standby) return failure('postgresql-node-unavailable', { node, state: 'in standby' });
    if (maintenance || property('maintenance-mode'))
      return failure('postgresql-node-unavailable', { node, state: 'in maintenance' });
  }
  const isEnabled = (property('fencing-enabled') ?? property('stonith-enabled')) !== false;
  const hasDevices =
    isEnabled && (fencing?.devices.length ?? 0) > 0 && !['none', 'unconfigured'].includes(fencing?.peer?.state ?? '');
  // Address lifetimes enforce the lease until the first service is added, so the present enforcement says nothing.
  return hasDevices || witness?.hasWatchdogs ? success(undefined) : failure('postgresql-needs-fencing');
}

async function readSituation(pair: Pair, request: AddRequest): Promise<Result<Situation>> {
  const status = await pair.status();
  if (!status.ok) return status;
  if (status.value.resourceManager !== 'crm') return failure('postgresql-needs-crm');
  const cib = await pair.readCib();
  if (!cib.ok) return cib;
  const checked = checkPair(status.value, cib.value);
  if (!checked.ok) return checked;
  const address = resourceWithAddress(status.value, request.address.ip);
  const database =
    databasesIn(cib.value).find(
      (candidate) => address !== undefined && followsPrimary(cib.value, address.id, candidate),
    ) ?? formerDatabase(cib.value, request.cluster);
  const byPath = request.cluster?.startsWith('/') ? { pgdata: request.cluster } : undefined;
  const surveys = await onBoth(pair, (node) => node('survey', { hints: database ? hintsOf(database) : byPath }));
  if (!surveys.ok) return surveys;
  const [{ named }, there] = surveys.value;
  if (there.isCommandRunning) return failure('postgresql-busy', { node: there.networks.name });
  const resource = database?.primitive.id;
  const isOtherCluster = request.cluster !== undefined && named !== undefined && !isNamed(named, request.cluster);
  if (resource !== undefined && (isOtherCluster || (request.name ?? resource) !== resource))
    return failure('postgresql-address-taken', { address: request.address.ip, resource });
  return success({ request, status: status.value, cib: cib.value, surveys: surveys.value, database });
}

const needsUndo = ({ surveys, cib }: Situation): boolean =>
  surveys.some(({ unfinished }) => unfinished !== undefined && !isConfigured(cib, unfinished));

async function endEarlierRun(parts: AddParts, situation: Situation): Promise<AddResult<Situation>> {
  const { pair, progress } = parts;
  const { database, request } = situation;
  progress(
    'An earlier run was interrupted. Undoing it restores the former settings, and starts the servers that it stopped.',
  );
  if (!(await parts.confirm('Undo it first?'))) return failure('postgresql-not-confirmed');
  // A node that the run never reached may have the log of an older, completed one.
  const cleared = await onBoth(pair, async (node, side) =>
    situation.surveys[side].unfinished === undefined ? node('finish', {}) : success(undefined),
  );
  if (!cleared.ok) return cleared;
  const undone = await (needsUndo(situation) ? undoOnNodes(pair) : pair.changeCib(withoutBan));
  if (!undone.ok) return { ok: false, problem: { ...undone.problem, rollback: 'incomplete' } };
  const started = database === undefined ? undone : await awaitPrimary(parts, database.primitive.id);
  return started.ok ? readSituation(pair, request) : started;
}

async function awaitService(
  parts: AddParts,
  resource: string,
  address: string,
  port: number,
): Promise<AddResult<Service>> {
  const ready = await awaitReplica(parts, resource, address);
  if (!ready.ok) return { ok: false, problem: { ...ready.problem, rollback: 'kept' } };
  const [primary = ''] = ready.value.servingOn;
  return success({
    resource,
    address,
    port,
    primary,
    replica: Object.keys(ready.value.on).find((node) => node !== primary) ?? '',
  });
}

async function confirmExisting(
  parts: AddParts,
  { request, surveys }: Situation,
  { primitive }: Database,
): Promise<AddResult<AddOutcome>> {
  if (request.allow.length > 0 || (request.isStrict && parseBoolean(valueIn(primitive.params, 'strict')) !== true))
    parts.warn({ code: 'postgresql-options-ignored', fields: { resource: primitive.id } });
  if (parts.isDryRun) return success({ outcome: 'already-set-up' });
  await onBoth(parts.pair, (node) => node('finish', {}));
  const port = (surveys[0].named ?? surveys[1].named)?.port ?? 5432;
  const service = await awaitService(parts, primitive.id, request.address.ip, port);
  return service.ok ? success({ outcome: 'already-set-up', service: service.value }) : service;
}

export async function addPostgresql(request: AddRequest, parts: AddParts): Promise<AddResult<AddOutcome>> {
  const { pair, progress } = parts;
  progress('Checking both nodes ...');
  let situation: AddResult<Situation> = await readSituation(pair, request);
  if (situation.ok && (needsUndo(situation.value) || hasBan(situation.value.cib))) {
    if (parts.isDryRun) return success({ outcome: 'unfinished' });
    situation = await endEarlierRun(parts, situation.value);
  }
  if (!situation.ok) return situation;
  const { database, cib } = situation.value;
  if (database?.agent === 'PostgreSQL') return confirmExisting(parts, situation.value, database);

  const planned = await makePlan(pair, situation.value);
  if (parts.interrupted.aborted) return failure('postgresql-interrupted');
  if (!planned.ok) return planned;
  const plan = planned.value;
  const actions = stepsOf(parts, plan);
  const keepsReplica = plan.origin.kind === 'converted' && plan.origin.keepsReplica;
  const last = `${keepsReplica ? 'Wait' : `Copy the database to ${plan.nodes[1]}, and wait`} until the replica is synchronous`;
  const steps = [...actions.map(([title]) => title), last];
  parts.showPlan(plan, steps);
  if (parts.isDryRun) return success({ outcome: 'dry-run', plan, steps });
  if (!(await parts.confirm('Set up PostgreSQL?'))) return failure('postgresql-not-confirmed');
  // The question may have been open for a long time.
  const status = await pair.status();
  const checked = status.ok ? checkPair(status.value, cib) : status;
  const applied = checked.ok ? await applyPlan(parts, plan, actions, cib) : checked;
  if (!applied.ok) return applied;
  progress(`[${steps.length}/${steps.length}] ${last} ...`);
  const service = await awaitService(parts, plan.resource, plan.address.ip, plan.cluster.port);
  return service.ok ? success({ outcome: 'set-up', plan, steps, service: service.value }) : service;
}
