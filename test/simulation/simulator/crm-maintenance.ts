/**
 * Simulation runs in crm mode in which maintenance begins and ends while daemons are stopped, killed and stalled and
 * the links are cut. Each change reaches one node before the other.
 */
import { createHash } from 'node:crypto';
import type { Cib } from '../../../src/core/cib/model.ts';
import { parseCib } from '../../../src/core/cib/xml.ts';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { prepareConfiguration } from '../../../src/planner/prepare-configuration.ts';
import type { Plan } from '../../../src/simulator/plan.ts';
import { Draw } from '../../../src/simulator/world/draw.ts';
import type { NodeMaintenance } from '../../../src/simulator/world/maintenance.ts';
import { nodeNames, type Setup } from '../../../src/simulator/world/setup.ts';
import type { WorldOptions } from '../../../src/simulator/world/world.ts';
import { type CrmScene, cibText } from './crm-configurations.ts';
import { digestOf } from './crm-reloads.ts';
import { crmPlan, sceneOf } from './crm-runs.ts';
import { type Outcome, type RunOptions, runPlan } from './run-seed.ts';

const pair = (name: string, value: string): string => `<nvpair id="m-${name}" name="${name}" value="${value}"/>`;
const meta = (name: string, value: string): string => `<meta_attributes id="m">${pair(name, value)}</meta_attributes>`;
const onNode = (name: string) => (text: string) =>
  text.replace(
    `uname="${name}"/>`,
    `uname="${name}"><instance_attributes id="m">${pair('maintenance', 'true')}</instance_attributes></node>`,
  );

/** The kinds of maintenance, each as an edit of the CIB's text. */
const edits = {
  none: (text: string) => text,
  'maintenance-mode': (text: string) =>
    text.replace('</cluster_property_set>', `${pair('maintenance-mode', 'true')}$&`),
  'maintenance of node1': onNode('node1'),
  'maintenance of node2': onNode('node2'),
  'is-managed=false by default': (text: string) =>
    text.replace('</configuration>', `<rsc_defaults>${meta('is-managed', 'false')}</rsc_defaults>$&`),
  'maintenance of the first group or clone': (text: string) =>
    text.replace(/<(?:group|clone) id="\w+">/, `$&${meta('maintenance', 'true')}`),
  'is-managed=false for the last primitive': (text: string) =>
    text.replace(/^(.*<primitive [^>]*)\/>/s, `$1>${meta('is-managed', 'false')}</primitive>`),
  'stonith-enabled=false': (text: string) =>
    text.replace('"stonith-enabled" value="true"', '"stonith-enabled" value="false"'),
};
export type MaintenanceKind = keyof typeof edits;
const kinds = Object.keys(edits) as MaintenanceKind[];

const md5 = (text: string): string => createHash('md5').update(text).digest('hex');
const environment = { nowS: 0, md5, nameCall: md5 };

function cibWith(kind: MaintenanceKind, scene: CrmScene, hasFencing: boolean): Cib {
  const parsed = parseCib(edits[kind](cibText(scene, hasFencing)));
  if (!parsed.ok) throw new Error(parsed.problem.code);
  return parsed.value.cib;
}

/** Returns the settings that this kind of maintenance gives each node, as the product's planner computes them. */
export function filesWith(
  kind: MaintenanceKind,
  scene: CrmScene,
): Pick<Setup, 'crmDigest' | 'maintenance' | 'isFencingDisabled'> {
  const cib = cibWith(kind, scene, false);
  const on = (node: string): NodeMaintenance => {
    const { resources, maintenance } = prepareConfiguration(cib, '', node, environment).configuration;
    const unmanaged = resources.filter(({ isUnmanaged }) => isUnmanaged).map(({ id }) => id);
    return { unmanaged, ...(maintenance === undefined ? {} : { maintenance }) };
  };
  const maintenance = Object.fromEntries(nodeNames.map((node) => [node, on(node)]));
  return { crmDigest: digestOf(kinds.indexOf(kind)), maintenance, isFencingDisabled: kind === 'stonith-enabled=false' };
}

export function plannerFor(scene: CrmScene, hasFencing: boolean): NonNullable<WorldOptions['planner']> {
  const advisers = new Map<MaintenanceKind, PlanService>();
  return (question, nowS) => {
    const kind = kinds.find((_, at) => digestOf(at) === question.configuration) ?? 'none';
    const adviser = advisers.get(kind) ?? new PlanService(cibWith(kind, scene, hasFencing), environment);
    advisers.set(kind, adviser);
    return adviser.answer(question, nowS);
  };
}

export const maintenancePlan = (seed: number): Plan =>
  withCommits(
    crmPlan(seed),
    kinds.filter((kind) => kind !== 'stonith-enabled=false'),
  );

/** Returns a plan in which `stonith-enabled` is set to false and back, while the devices stay configured. */
export function fencingTogglePlan(seed: number): Plan {
  const plan = crmPlan(seed);
  const faults = plan.faults.filter(({ kind }) => kind !== 'fenceLines');
  return withCommits({ ...plan, faults }, ['stonith-enabled=false']);
}

function withCommits(plan: Plan, choices: readonly MaintenanceKind[]): Plan {
  const { seed, faultsForMs, setup } = plan;
  const draw = new Draw(seed, 'maintenance');
  const commit = (kind: MaintenanceKind, atMs: number) => ({
    kind: 'reload',
    atMs,
    change: 0,
    first: draw.pick(nodeNames),
    secondMs: draw.chance(0.3) ? draw.between(500, 8000) : draw.between(1, 300),
    files: filesWith(kind, sceneOf(seed)),
  });
  // Inject a fault at about the time of each commit.
  const accident = (atMs: number) => ({
    kind: draw.pick(['gracefulStop', 'daemonKill', 'bothKill', 'daemonStop']),
    atMs: Math.max(1, atMs + draw.between(-3 * setup.deadtimeMs, 3 * setup.deadtimeMs)),
    nodes: draw.chance(0.2) ? nodeNames : [draw.pick(nodeNames)],
    forMs: draw.between(1, 12 * setup.deadtimeMs),
    order: draw.uint32(),
  });
  const times = Array.from({ length: draw.between(4, 12) }, () => draw.between(3000, faultsForMs - 1000));
  const added = times.flatMap((atMs) => [commit(draw.chance(0.3) ? 'none' : draw.pick(choices), atMs), accident(atMs)]);
  const others = plan.faults.filter(({ kind }) => kind !== 'reload');
  return { ...plan, faults: [...others, ...added, commit('none', faultsForMs - 500)] };
}

export function runMaintenance(plan: Plan, options: RunOptions = {}): Outcome {
  const late = new Draw(plan.seed, 'late configurations');
  return runPlan(plan, {
    ...options,
    configuredInMs: () => (late.chance(0.1) ? late.between(100, 3000) : 0),
    planner: plannerFor(sceneOf(plan.seed), plan.setup.fencing !== undefined),
  });
}
