/**
 * Simulation runs with sick hosts, failing services and failing checks, in both modes. The pauses between moves last
 * for minutes, so these pairs have long keepalives and few other faults.
 */
import { hash } from 'node:crypto';
import { mapNonEmpty } from '../../../src/core/base/non-empty.ts';
import type { CrmPlan, CrmQuestion } from '../../../src/core/node/crm-plan.ts';
import type { PlanService } from '../../../src/planner/plan-service.ts';
import type { Fault } from '../../../src/simulator/faults/fault.ts';
import { type FaultName, faultKinds } from '../../../src/simulator/faults/kinds.ts';
import type { Plan } from '../../../src/simulator/plan.ts';
import { Draw } from '../../../src/simulator/world/draw.ts';
import { makeGroup, nodeNames, plainSetup, type ResourceKind, type Setup } from '../../../src/simulator/world/setup.ts';
import { type CrmScene, chain, filesOf, replicated, withLoneService } from './crm-configurations.ts';
import { digestOf } from './crm-reloads.ts';
import { adviserFor } from './crm-runs.ts';
import { witnessSeedsFrom } from './draw-witness.ts';
import { type Outcome, type RunOptions, runPlan } from './run-seed.ts';

/** `--complaints` adds this number to every seed below it. */
export const complaintSeedsFrom = 300_000_000;

export const hasComplaints = (seed: number): boolean => seed >= complaintSeedsFrom || seed % 20 === 3;

const minuteMs = 60_000;
const otherFaults: readonly FaultName[] = [
  'powerLoss',
  'daemonKill',
  'gracefulStop',
  'loss',
  'oneWay',
  'reload',
  'operator',
];

export function complaintsPlan(seed: number, isCrm: boolean): Plan {
  const draw = new Draw(seed, 'complaints');
  const isLong = draw.chance(0.06);
  const faultsForMs = isLong ? draw.between(25, 80) * minuteMs : draw.between(100_000, 300_000);
  const setup = { ...drawPair(draw, seed, isLong, isCrm), ...(isCrm ? crmFiles(seed) : drawGroups(draw)) };
  const pair = { setup, together: 0.1 };
  const drawFault = (kind: FaultName, atMs: number): Fault => ({ atMs, kind, ...faultKinds[kind].draw(draw, pair) });
  // The first complaint lasts, and the other faults come close to its first moves or anywhere.
  const first = { ...drawFault('complaint', draw.between(5000, 30_000)), forMs: faultsForMs };
  // In half of the long runs it ends soon and returns later, when the count may have expired.
  const returns = isLong && draw.chance(0.5);
  const firsts = returns
    ? [
        { ...first, forMs: 4 * minuteMs },
        { ...first, atMs: draw.between(12 * minuteMs, faultsForMs - 3 * minuteMs) },
      ]
    : [first];
  const moment = (): number => draw.between(first.atMs, draw.pick([first.atMs + minuteMs, faultsForMs]));
  const more = Array.from({ length: draw.pick([0, 0, 1, 2, 3]) }, () => drawFault('complaint', moment()));
  const others = Array.from({ length: draw.pick([0, 0, 1, 2]) }, (_, at) => {
    const fault = drawFault(draw.pick(otherFaults), moment());
    if (fault.kind === 'reload')
      return { ...fault, files: commitOf(3 * at + (isCrm ? draw.between(0, 2) : 0)), secondMs: draw.between(0, 3000) };
    // A cut stays shorter than the deadtime, so that it only loses messages.
    const longestMs = fault.kind === 'oneWay' ? setup.deadtimeMs - 2 * setup.keepaliveMs : 2 * setup.deadtimeMs;
    return fault.forMs === undefined ? fault : { ...fault, forMs: Math.round(draw.logUniform(500, longestMs)) };
  });
  const faults = [...firsts, ...more, ...others, ...drawCompanions(seed, isCrm, faultsForMs)].sort(
    (left, right) => left.atMs - right.atMs,
  );
  return {
    seed,
    setup,
    mute: [],
    boot: { first: draw.pick(nodeNames), secondMs: 0 },
    faultsForMs,
    faults,
    theme: 'complaints',
  };
}

/** Draws what matters only beside a lasting complaint: a symptom that moves nothing, and a command that ends a pause. */
function drawCompanions(seed: number, isCrm: boolean, faultsForMs: number): Fault[] {
  const draw = new Draw(seed, 'companions');
  const [node, atMs] = [draw.pick(nodeNames), draw.between(Math.round(faultsForMs / 2), faultsForMs - 40_000)];
  const symptom = { kind: 'complaint', atMs: 5000, sources: ['systemd'], service: 0, nodes: [node] };
  const cleanup = { kind: 'operator', atMs, verb: 'cleanup', nodes: [node] };
  const move = { kind: 'reload', atMs, change: 0, first: node, secondMs: 50, files: commitOf(draw.pick([10, 11])) };
  return [symptom, cleanup, ...(isCrm ? [move] : [])].filter(() => draw.chance(0.1));
}

function drawPair(draw: Draw, seed: number, isLong: boolean, isCrm: boolean): Setup {
  const hasDevice = draw.chance(0.55);
  // The renewals of the lease make a run with a witness several times as expensive.
  const hasWitness = seed < complaintSeedsFrom ? seed >= witnessSeedsFrom : draw.chance(isLong ? 0.02 : 0.08);
  const keepaliveMs = isLong ? 30_000 : draw.pick([5000, 15_000, 15_000, 15_000]);
  const deadtimeMs = 3 * keepaliveMs;
  const bootUs = [10_000_000, 60_000_000] as const;
  const device = {
    shared: false,
    action: 'reset',
    timeoutMs: 10_000,
    delayMs: 5000,
    waitForAll: true,
    probeIntervalMs: 0,
    bootUs,
  } as const;
  // In crm mode, a witness resets a host only with `stonith-enabled=true`, which an empty list of devices stands for.
  const hasFencing = hasDevice || (isCrm && hasWitness);
  return {
    ...plainSetup,
    keepaliveMs,
    deadtimeMs,
    warntimeMs: 2 * keepaliveMs,
    initdeadMs: 2 * deadtimeMs,
    guardianMarginMs: keepaliveMs / 2,
    autoFailback: draw.chance(0.5),
    startTimeoutMs: 20_000,
    stopTimeoutMs: draw.pick([20_000, 60_000]),
    stopRetryMax: 1,
    // `forbidsRestart` stands for the failure threshold.
    monitoring: { ...plainSetup.monitoring, failuresMax: 1000 },
    serviceActionUs: [1000, 300_000],
    ...(hasFencing && { fencing: { ...device, devices: hasDevice ? 1 : 0, latencyUs: [100_000, 3_000_000] } }),
    ...(hasWitness && {
      witness: { kind: draw.pick(['etcd', 'qnetd'] as const), hasWatchdog: true, latencyUs: [200, 5000], bootUs },
    }),
  };
}

function drawGroups(draw: Draw): Pick<Setup, 'groups' | 'services'> {
  const groups = Array.from({ length: draw.pick([1, 1, 2]) }, (_, index) => {
    const kinds = draw.pick<ResourceKind[]>([['address'], ['address', 'service'], ['address', 'service'], ['service']]);
    return makeGroup(`group${index}`, draw.pick(nodeNames), kinds, index);
  });
  return { groups, services: groups.map(({ key }) => [key]) };
}

/** Returns the scene of a seed, and its services. A preferred node without stickiness makes a service fail back. */
function sceneOf(seed: number): { readonly scene: CrmScene; readonly services: string[][] } {
  const draw = new Draw(seed, 'scene of complaints');
  const kind = draw.pick(['address', 'chain', 'chain', 'chain', 'two services', 'database'] as const);
  if (kind === 'database') {
    // As in the daemon, an instance and its role report under one name.
    const { groups, ...rest } = replicated();
    const named = groups.map((group) =>
      group.key.startsWith('db')
        ? { ...group, resources: mapNonEmpty(group.resources, (one) => ({ ...one, args: ['db'] })) }
        : group,
    );
    return { scene: { ...rest, groups: named }, services: [['db#promoted', 'vip']] };
  }
  const plain = chain(kind === 'address' ? 1 : 2);
  const keys = plain.groups.map(({ key }) => key);
  const stickiness = draw.pick([0, 1000]);
  const meta = `<meta_attributes id="m"><nvpair id="s" name="resource-stickiness" value="${stickiness}"/></meta_attributes>`;
  const scene = {
    ...plain,
    resources: plain.resources.replace('<group id="all">', `$&${meta}`),
    constraints: `<rsc_location id="l" rsc="all" node="${draw.pick(nodeNames)}" score="100"/>`,
  };
  return kind === 'two services'
    ? { scene: withLoneService(scene), services: [keys, ['lone']] }
    : { scene, services: [keys] };
}

/** Two of three versions of the CIB have the constraint of `crm resource move`. */
const movedToIn = (version: number): string | undefined => nodeNames[(version % 3) - 1];

function commitOf(version: number): Partial<Setup> {
  const movedTo = movedToIn(version);
  const facts = { within: ['all'], ...(movedTo !== undefined && { preferences: [movedTo] }) };
  return { crmDigest: digestOf(version), cibFacts: { r0: facts, r1: facts } };
}

function crmFiles(seed: number): Partial<Setup> {
  const { scene, services } = sceneOf(seed);
  return { ...filesOf(scene), services, crm: true, ...commitOf(9) };
}

/** These scenes do not depend on the time, and most questions recur in other seeds. */
const answers = new Map<string, CrmPlan>();
const answersMax = 10_000;

export function runComplaints(plan: Plan, options: RunOptions = {}): Outcome {
  if (plan.setup.crm !== true) return runPlan(plan, options);
  const { scene } = sceneOf(plan.seed);
  const advisers = new Map<string | undefined, PlanService>();
  function answer(question: CrmQuestion, nowS: number): CrmPlan {
    const node = scene.resources.startsWith('<group')
      ? movedToIn(Number(question.configuration.slice(0, 16)))
      : undefined;
    const move =
      node === undefined ? '' : `<rsc_location id="cli-prefer-all" rsc="all" node="${node}" score="INFINITY"/>`;
    const adviser = advisers.get(node) ?? adviserFor({ ...scene, constraints: scene.constraints + move }, plan);
    advisers.set(node, adviser);
    return adviser.answer(question, nowS);
  }
  const pair = hash('sha1', JSON.stringify([scene, plan.setup.fencing !== undefined]));
  if (answers.size > answersMax) answers.clear();
  return runPlan(plan, {
    ...options,
    planner(question, nowS) {
      const key = pair + JSON.stringify({ ...question, id: 0 });
      return { ...answers.getOrInsertComputed(key, () => answer(question, nowS)), id: question.id };
    },
  });
}
