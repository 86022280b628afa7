/** The work of a rehearsal on one host. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { localAddresses } from '../../../daemon/readiness/request.ts';
import { lockDirectory } from '../../../io/files/directory-lock.ts';
import type { ClusterModel } from '../../../protocol/cluster-model.ts';
import { clientTestsFolder, type RehearsedResource } from '../../../protocol/rehearsal.ts';
import type { Host } from '../../../readiness/check.ts';
import { hostWords } from '../../../readiness/compare/comparison.ts';
import { burstMax } from '../../../readiness/rehearsal/check.ts';
import { isTestOf } from '../../../readiness/rehearsal/questions.ts';
import { type Records, readRehearsal, writeRehearsal } from '../../../readiness/rehearsal/record.ts';
import type { Performance, Script } from '../../../readiness/rehearsal/script.ts';
import type { Device } from '../../../readiness/sandbox/order.ts';
import { runInSandbox, type SandboxEnd } from '../../../readiness/sandbox/sandbox.ts';
import { obstacleToProgram } from '../../../readiness/trusted-run.ts';
import { testsIn } from '../../../readiness/user-tests.ts';
import { isChanging } from '../../drill/plan.ts';
import { surveyServices } from '../files/services.ts';
import { readModel } from '../rolling/ready.ts';
import type { NodeContext, NodeStep, StepTable } from '../runner/node-steps.ts';
import { runningPair } from '../runner/running-pair.ts';
import { inStartOrder, type Plan, planRehearsal, refusalOfStart } from './plan.ts';

export interface Part
  extends Pick<Plan, 'units' | 'addresses' | 'logs' | 'emptied'>,
    Pick<Script, 'patienceMs' | 'expected'> {}

export interface Report {
  readonly resources: readonly RehearsedResource[];
  readonly covered: readonly string[];
  readonly watched: readonly string[];
  /** The hosts' clocks may differ. */
  readonly ageMs: number;
}

const timeoutMs = 240_000;
const devicesMax = 8;

export const isAtRest = ({ nodes, resources }: ClusterModel): boolean =>
  nodes.every(({ online }) => online) && !resources.some(isChanging);

async function survey(context: NodeContext): Promise<Result<{ host: Host; cluster: ClusterModel }>> {
  const cluster = await readModel(runningPair(context, [context.node, ''], 'rehearse'));
  if (!cluster.ok) return cluster;
  const host = await surveyServices(context);
  if (host === undefined) return failure('rehearsal-needs-systemd', { node: context.node });
  const peer = cluster.value.nodes.find(({ name }) => name !== context.node)?.name ?? '';
  return success({ host: { ...host, peer, localAddresses: localAddresses() }, cluster: cluster.value });
}

/** A server may bind to an address of its own host, or to a device. */
function networkOf({ localAddresses, clusterAddresses }: Host, addresses: readonly string[]): Device[] {
  const own = localAddresses.filter(({ address }) => !clusterAddresses.includes(address));
  const names = [...new Set(own.map(({ device }) => device))].filter((name) => name !== 'lo').slice(0, devicesMax);
  return [...names, 'lo'].map((name, at) => ({
    name,
    addresses: [
      ...own.filter(({ device }) => device === name).map(({ network }) => network),
      ...(at === 0 ? addresses : []),
    ],
  }));
}

async function perform(
  context: NodeContext,
  { logs, emptied, ...part }: Part,
): Promise<Result<SandboxEnd<Performance>>> {
  const pair = runningPair(context, [context.node, ''], 'rehearse');
  const folder = join(context.runDir, 'rehearsal');
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const lock = await lockDirectory(folder, timeoutMs);
  // The daemon ends the sandbox before it starts or stops a resource. This ends it earlier, and also without a daemon.
  const abort = new AbortController();
  const watch = setInterval(async () => {
    const cluster = await readModel(pair);
    if (!cluster.ok || !isAtRest(cluster.value)) abort.abort();
  }, 1000);
  try {
    const surveyed = await survey(context);
    if (!surveyed.ok) return surveyed;
    const { host, cluster } = surveyed.value;
    if (lock === undefined || !isAtRest(cluster)) return success({ kind: 'interrupted' });
    const reason = await refusalOfStart(host, part.units);
    if (reason !== undefined) return success({ kind: 'unavailable', reason });
    const others = cluster.resources.filter(({ id }) => !part.units.some(({ resource }) => resource === id));
    const tests = testsIn(join(context.haDir, clientTestsFolder))
      .filter((file) => !others.some(({ id }) => isTestOf(file, id)))
      .map((file) => ({ file, refusal: obstacleToProgram([file]) }));
    const script: Script = { kind: 'rehearsal', ...part, tests, words: [...hostWords(host)] };
    const surroundings = { hasSystemd: true, network: networkOf(host, part.addresses), logs, emptied };
    return success(await runInSandbox<Performance>(host, surroundings, script, { timeoutMs, signal: abort.signal }));
  } finally {
    clearInterval(watch);
    lock?.release();
  }
}

/** An error differs in its time and process IDs at each rehearsal, and a changed finding would send another alert. */
export function withFormerOutputs(resources: Report['resources'], former: Report['resources']): RehearsedResource[] {
  const shapeOf = (one: RehearsedResource): string =>
    JSON.stringify(one, (name, value) => (name === 'output' ? value.replace(/\d+/g, '') : value));
  return resources.map((one) => former.find((other) => shapeOf(other) === shapeOf(one)) ?? one);
}

function updateResult({ stateDir }: NodeContext, next: (former: Records['result']) => Records['result']): Result<void> {
  return success(writeRehearsal(stateDir, 'result', next(readRehearsal(stateDir, 'result'))));
}

function withReport(former: Records['result'], { ageMs, ...report }: Report): Records['result'] {
  const atMs = Date.now() - ageMs;
  const [lastMs = 0] = former.startedMs;
  // A rehearsal that began later may have ended first.
  if (lastMs > atMs && lastMs <= Date.now()) return former;
  return {
    ...report,
    startedMs: [atMs, ...former.startedMs].slice(0, burstMax),
    resources: withFormerOutputs(report.resources, former.resources),
    passedMs: former.passedMs,
  };
}

export const rehearsalSteps: StepTable<{
  readonly plan: NodeStep<object, Plan>;
  readonly perform: NodeStep<Part, SandboxEnd<Performance>>;
  readonly store: NodeStep<Report>;
  readonly storePasses: NodeStep<{ readonly nodes: readonly string[]; readonly ageMs: number }>;
  readonly outdate: NodeStep;
  readonly readSetting: NodeStep<object, Records['setting']>;
  readonly writeSetting: NodeStep<Records['setting']>;
}> = {
  name: 'rehearsal',
  on: (context) => ({
    async plan() {
      const [surveyed, cib] = await Promise.all([
        survey(context),
        runningPair(context, [context.node, ''], 'rehearse').readCib(),
      ]);
      if (!surveyed.ok) return surveyed;
      if (!cib.ok) return cib;
      const served = surveyed.value.cluster.resources.filter(({ servingOn }) => servingOn.includes(context.node));
      return success(await planRehearsal(surveyed.value.host, inStartOrder(served, cib.value)));
    },
    perform: (part) => perform(context, part),
    store: async (report) => updateResult(context, (former) => withReport(former, report)),
    async storePasses({ nodes, ageMs }) {
      const passes = Object.fromEntries(nodes.map((node) => [node, Date.now() - ageMs]));
      return updateResult(context, (former) => ({ ...former, passedMs: { ...former.passedMs, ...passes } }));
    },
    outdate: async () => updateResult(context, (former) => ({ ...former, isOutdated: true })),
    readSetting: async () => success(readRehearsal(context.stateDir, 'setting')),
    writeSetting: async (setting) => success(writeRehearsal(context.stateDir, 'setting', setting)),
  }),
};
