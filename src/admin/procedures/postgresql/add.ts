/** The procedure of `pairbeat add postgresql`. Each node keeps its own record (`node/undo-log.ts`). */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { parseBoolean } from '../../../core/cib/values.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { attemptOn } from '../runner/node-steps.ts';
import {
  type Checked,
  type Dialogue,
  inOrder,
  type Planned,
  type RunResult,
  runProcedure,
} from '../runner/run-procedure.ts';
import type { TaskRecords } from '../runner/task-record.ts';
import { type ApplyParts, rollBack, stepsOf } from './apply-plan.ts';
import { formerDatabase, isNamed } from './choose-data.ts';
import { type Database, databasesIn, followsPrimary, hintsOf, valueIn } from './configured.ts';
import { endRun, needsUndo, recordOf, taskName } from './interrupted.ts';
import { makePlan, resourceWithAddress, type Situation } from './make-plan.ts';
import { onBoth, type Pair } from './pair.ts';
import type { AddPlan, AddRequest } from './plan.ts';
import { hasBan } from './resources.ts';
import { awaitPrimary, awaitReplica } from './watch.ts';

export interface AddParts extends ApplyParts, Dialogue {
  readonly records: TaskRecords;
  showPlan(plan: AddPlan, steps: readonly string[]): void;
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

export function checkPair({ cluster, fencing, witness }: StatusReport, cib: Cib): Result<void> {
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

/** A record that cannot be removed does no harm, because `pairbeat resume` then finds nothing stopped. */
const removeRecord = ({ records }: AddParts): Promise<unknown> => attemptOn('', async () => success(records.remove()));

const writeRecord = ({ records }: AddParts, plan: AddPlan, isCurrent: boolean): Promise<Result<unknown>> =>
  attemptOn(plan.nodes[0], async () => success(records.write(recordOf(plan, isCurrent))));

const closeLogs = (parts: AddParts): Promise<unknown> =>
  onBoth(parts.pair, (node) => node('finish', {})).then(() => removeRecord(parts));

async function endEarlierRun(parts: AddParts, situation: Situation): Promise<Result<unknown>> {
  const { database } = situation;
  const undone = await endRun(parts.pair, situation);
  if (undone.ok) await removeRecord(parts);
  return undone.ok && database !== undefined ? awaitPrimary(parts, database.primitive.id) : undone;
}

async function awaitService(
  parts: AddParts,
  resource: string,
  address: string,
  port: number,
): Promise<RunResult<Service>> {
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
): Promise<RunResult<AddOutcome>> {
  if (request.allow.length > 0 || (request.isStrict && parseBoolean(valueIn(primitive.params, 'strict')) !== true))
    parts.warn({ code: 'postgresql-options-ignored', fields: { resource: primitive.id } });
  if (parts.isDryRun) return success({ outcome: 'already-set-up' });
  await closeLogs(parts);
  const port = (surveys[0].named ?? surveys[1].named)?.port ?? 5432;
  const service = await awaitService(parts, primitive.id, request.address.ip, port);
  return service.ok ? success({ outcome: 'already-set-up', service: service.value }) : service;
}

async function begin(parts: AddParts, plan: AddPlan, cib: Cib): Promise<Result<unknown>> {
  const { pair, records } = parts;
  // The question may have been open for a long time.
  const status = await pair.status();
  const checked = status.ok ? checkPair(status.value, cib) : status;
  if (!checked.ok) return checked;
  const begun = await inOrder(
    () => onBoth(pair, (node) => node('begin', { location: plan.cluster, resource: plan.resource })),
    () => writeRecord(parts, plan, false),
  );
  await (begun.ok ? records.watch?.() : closeLogs(parts));
  return begun;
}

function plannedRun(parts: AddParts, plan: AddPlan, cib: Cib): Planned<AddOutcome> {
  const {
    resource,
    address,
    cluster,
    origin,
    nodes: [primary, replica],
  } = plan;
  let service: Service = { resource, address: address.ip, port: cluster.port, primary, replica };
  const keepsReplica = origin.kind === 'converted' && origin.keepsReplica;
  const noteCurrent = (isCurrent: boolean): Promise<Result<unknown>> => writeRecord(parts, plan, isCurrent);
  const steps = stepsOf(parts, plan, noteCurrent).map(([title, ...actions]) => ({
    title,
    perform: () => inOrder(...actions),
  }));
  steps.push({
    title: `${keepsReplica ? 'Wait' : `Copy the database to ${replica}, and wait`} until the replica is synchronous`,
    async perform() {
      await closeLogs(parts);
      const served = await awaitService(parts, resource, address.ip, cluster.port);
      if (served.ok) service = served.value;
      return served;
    },
  });
  const titles = steps.map(({ title }) => title);
  return {
    kind: 'planned',
    question: 'Set up PostgreSQL?',
    show() {
      parts.showPlan(plan, titles);
      return { outcome: 'dry-run', plan, steps: titles };
    },
    run: {
      task: taskName,
      steps,
      begin: () => begin(parts, plan, cib),
      async undo(cause) {
        const rollback = await rollBack(parts, plan, cib);
        if (rollback === 'kept') await closeLogs(parts);
        if (rollback === 'complete') await removeRecord(parts);
        return { ...cause, rollback };
      },
      finish: async () => ({ outcome: 'set-up', plan, steps: titles, service }),
    },
  };
}

async function check(request: AddRequest, parts: AddParts): Promise<RunResult<Checked<AddOutcome>>> {
  const situation = await readSituation(parts.pair, request);
  if (!situation.ok) return situation;
  const { database, cib } = situation.value;
  if (needsUndo(situation.value) || hasBan(cib))
    return success({
      kind: 'unfinished',
      explanation:
        'An earlier run was interrupted. Undoing it restores the former settings, and starts the servers that it stopped.',
      question: 'Undo it first?',
      dryOutcome: { outcome: 'unfinished' },
      end: () => endEarlierRun(parts, situation.value),
    });
  if (database?.agent === 'PostgreSQL') {
    const existing = await confirmExisting(parts, situation.value, database);
    return existing.ok ? success({ kind: 'unchanged', outcome: existing.value }) : existing;
  }
  const plan = await makePlan(parts.pair, situation.value);
  return plan.ok ? success(plannedRun(parts, plan.value, cib)) : plan;
}

export function addPostgresql(request: AddRequest, parts: AddParts): Promise<RunResult<AddOutcome>> {
  parts.progress('Checking both nodes ...');
  const codes = { interrupted: 'postgresql-interrupted', notConfirmed: 'postgresql-not-confirmed' };
  return runProcedure({ codes, check: () => check(request, parts) }, parts);
}
