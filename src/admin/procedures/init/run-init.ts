/** The procedure of `pairbeat init`. No daemon runs yet, so each host keeps its own record (`record.ts`). */

import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { UnitRequest } from '../../../core/network/client-request.ts';
import { unitName } from '../../../io/agents/systemctl.ts';
import type { FirewallBlock } from '../../firewall.ts';
import {
  type Checked,
  type Dialogue,
  type Planned,
  type RunProblem,
  type RunResult,
  runProcedure,
  type Unfinished,
} from '../runner/run-procedure.ts';
import type { NodeProblem, PairResult } from '../witness/pair-change.ts';
import { type Both, clusterPort, type Host, type HostFacts } from './host.ts';
import type { JudgeLinks } from './link-choice.ts';
import { newKey, onBoth, otherSide, type Pair, surveyBoth, testLinks, undoBoth } from './pair.ts';
import {
  checkNames,
  filesOf,
  type InitPlan,
  type InitRequest,
  isPair,
  isUnfinished,
  placementsOf,
  planInit,
  purposeOf,
} from './plan.ts';
import { withRequests } from './plan-requests.ts';

export interface InitParts extends Dialogue {
  readonly hosts: Both<Host>;
  readonly judge: JudgeLinks;
  /** Receives a failure of the undo. */
  warn(problem: NodeProblem): void;
  noteKept(node: string, folder: string): void;
  showPlan(plan: InitPlan, steps: readonly string[]): void;
  awaitService(): Promise<Result<unknown>>;
  /** Turns on the unit guard and the health failover, and records the units as new. */
  guardUnits(units: readonly string[]): Promise<Result<unknown>>;
  addRequests?(
    planned: readonly UnitRequest[],
    nodes: readonly string[],
    services: readonly string[],
  ): Promise<Result<unknown>>;
  readonly drill?: (() => Promise<Result<unknown>>) | undefined;
  /** Returns whether adding the witness will secure its server. */
  readonly checkWitness?: (() => Promise<Result<boolean>>) | undefined;
  readonly addWitness?: ((plan: InitPlan) => Promise<PairResult<unknown>>) | undefined;
}

export type InitOutcome =
  | { readonly outcome: 'set-up' | 'dry-run'; readonly plan: InitPlan; readonly steps: readonly string[] }
  | { readonly outcome: 'already-set-up' | 'unfinished'; readonly nodes: readonly string[] };

type Step = readonly [title: string, perform: () => Promise<PairResult<unknown>>];

/** Behind a firewall, the links are tested only in a step, which then replaces the plan. */
interface Setup {
  readonly pair: Pair;
  readonly request: InitRequest;
  readonly facts: Both<HostFacts>;
  readonly authkeys: string;
  readonly blocks: Both<readonly FirewallBlock[]>;
  plan: InitPlan;
}

/** A host that has lost an earlier command needs up to this long to notice it and to undo that run. */
export const lockWaitSeconds = 120;

const codes = { interrupted: 'init-interrupted', notConfirmed: 'init-not-confirmed' } as const;

export async function runInit(request: InitRequest, parts: InitParts): Promise<RunResult<InitOutcome>> {
  const pair = await openPair(parts);
  return pair.ok ? runProcedure({ codes, check: () => check(pair.value, request, parts) }, parts) : pair;
}

async function check(pair: Pair, request: InitRequest, parts: InitParts): Promise<PairResult<Checked<InitOutcome>>> {
  const facts = await surveyBoth(pair, request.units);
  if (!facts.ok) return facts;
  // If the administrator has built on an interrupted run on one host, the other may be serving with it.
  const isAdopted = facts.value.some(({ run, existing }) => run === undefined && existing.length > 0);
  if (facts.value.some(isUnfinished) && !isAdopted) return success(earlierRun(pair, facts.value, parts));
  const [here] = facts.value;
  if (isPair(facts.value) && isDeepStrictEqual(here.run?.purpose, purposeOf(request, here))) {
    // This changes nothing, but tells the result to a peer that runs --join.
    await onBoth(pair, (host) => host.keep('done'));
    return success({ kind: 'unchanged', outcome: { outcome: 'already-set-up', nodes: pair.names } });
  }
  const setup = await prepare(pair, request, facts.value, parts);
  return setup.ok ? success(plannedRun(setup.value, parts)) : setup;
}

function plannedRun(setup: Setup, parts: InitParts): Planned<InitOutcome> {
  const steps = stepsOf(setup, parts).map(([title, perform]) => ({ title, perform }));
  const titles = steps.map(({ title }) => title);
  return {
    kind: 'planned',
    question: 'Set up the pair?',
    show() {
      parts.showPlan(setup.plan, titles);
      return { outcome: 'dry-run', plan: setup.plan, steps: titles };
    },
    run: {
      steps,
      begin: () => begin(setup, parts),
      undo: (cause) => rollBack(setup, cause, parts),
      async finish() {
        // Both hosts keep the pair now, so a failure only leaves this note to the next run.
        await onBoth(setup.pair, (host) => host.keep('done'));
        return { outcome: 'set-up', plan: setup.plan, steps: titles };
      },
    },
  };
}

async function openPair({ hosts, progress, interrupted }: InitParts): Promise<PairResult<Pair>> {
  const networks = await onBoth({ hosts, names: ['this host', 'the peer'] }, (host) => host.networks());
  if (!networks.ok) return networks;
  const named = checkNames(networks.value);
  if (!named.ok) return named;
  const names = [networks.value[0].name, networks.value[1].name] as const;
  progress(`Checking ${names.join(' and ')} ...`);
  // Commands that run on both hosts at once ask for the same lock first.
  for (const side of names[0] < names[1] ? ([0, 1] as const) : otherSide)
    for (let second = 0; ; second += 1) {
      const locked = await hosts[side].lock({ waitMs: 1000 });
      if (locked.ok) break;
      if (interrupted.aborted) return failure('init-interrupted');
      if (locked.problem.code !== 'init-busy' || second === lockWaitSeconds)
        return { ok: false, problem: { ...locked.problem, node: names[side] } };
      if (second === 0) progress(`Waiting for another "pairbeat init" on ${names[side]} to end ...`);
    }
  return success({ hosts, names });
}

function earlierRun(pair: Pair, facts: Both<HostFacts>, parts: InitParts): Unfinished<InitOutcome> {
  const isTested = isPair(facts);
  return {
    kind: 'unfinished',
    explanation: isTested
      ? 'An earlier run was interrupted in its last step. Completing it starts both nodes, and enables their start at boot.'
      : 'An earlier run was interrupted. Undoing it stops both nodes and the service, removes the files and firewall rules that it added, and returns the units to their former state.',
    question: isTested ? 'Complete it?' : 'Undo it first?',
    dryOutcome: { outcome: 'unfinished', nodes: facts.filter(isUnfinished).map(({ name }) => name) },
    async end() {
      parts.progress(`${isTested ? 'Completing' : 'Undoing'} an interrupted run ...`);
      if (!isTested) return undoBoth(pair, parts.noteKept);
      const kept = await onBoth(pair, (host) => host.keep('tested'));
      return kept.ok ? onBoth(pair, (host) => host.keep('done')) : kept;
    },
  };
}

async function prepare(
  pair: Pair,
  request: InitRequest,
  facts: Both<HostFacts>,
  parts: InitParts,
): Promise<PairResult<Setup>> {
  const planned = planInit(request, facts);
  if (!planned.ok) return planned;
  const isOpen = (await parts.checkWitness?.()) ?? success(false);
  if (!isOpen.ok) return isOpen;
  const plan = await withRequests({ ...planned.value, securesWitness: isOpen.value }, request, pair.hosts, facts);
  for (const { address, devices } of placementsOf(plan)) {
    parts.progress(`Checking that ${address.ip} is free ...`);
    // The hosts take turns, because a simultaneous probe of the other would count as a claim to the address.
    for (const side of [0, 1] as const) {
      const free = await pair.hosts[side].checkAddress({ ip: address.ip, device: devices[side] });
      if (!free.ok) return { ok: false, problem: { ...free.problem, node: pair.names[side] } };
    }
  }
  const blocks = await onBoth(pair, (host, side) =>
    host.findBlocks(plan.links.map((link) => ({ device: link[side].device, from: link[otherSide[side]].ip }))),
  );
  if (!blocks.ok) return blocks;
  const authkeys = facts[0].authkeys ?? facts[1].authkeys ?? newKey();
  const setup: Setup = { pair, request, facts, plan, authkeys, blocks: blocks.value };
  if (blocks.value.flat().length > 0 || parts.interrupted.aborted) return success(setup);
  parts.progress('Testing the links ...');
  const tested = await applyLinkTest(setup, parts);
  return tested.ok ? success(setup) : tested;
}

async function applyLinkTest(setup: Setup, { judge, progress }: InitParts): Promise<PairResult<unknown>> {
  const choice = await testLinks(setup.pair, setup.plan.links, judge, setup.request.deadtimeMs);
  if (!choice.ok) return choice;
  const { links, timers, results } = choice.value;
  for (const result of results) progress(`  ${result}`);
  if (timers.deadtimeMs > setup.plan.timers.deadtimeMs)
    progress(`  These links need a deadtime of ${timers.deadtimeMs / 1000} s.`);
  for (const device of new Set(placementsOf(setup.plan).map(({ devices }) => devices[0])))
    if (setup.plan.links.some((link) => link[0].device === device && !links.includes(link)))
      progress(`  Warning: the service address is on ${device}, so check that clients reach both hosts there.`);
  setup.plan = { ...setup.plan, links, timers };
  return choice;
}

function stepsOf(setup: Setup, parts: InitParts): Step[] {
  const { pair, blocks, authkeys } = setup;
  const { purpose, keepsKey, installsUnit, watchdog } = setup.plan;
  const { drill, addWitness } = parts;
  const steps: Step[] = [];
  const firewalls = blocks.flatMap((own, side) =>
    own.map((block) => `${block.firewall}${'zone' in block ? ` (zone ${block.zone})` : ''} on ${pair.names[side]}`),
  );
  if (firewalls.length > 0)
    steps.push(
      [
        `Open UDP port ${clusterPort} in ${firewalls.join(', ')}`,
        () => onBoth(pair, (host, side) => host.openFirewall(blocks[side])),
      ],
      ['Test the links, and keep those that work', () => applyLinkTest(setup, parts)],
    );
  const files = [
    '/etc/ha.d/ha.cf',
    keepsKey ? 'the existing key' : 'a new key',
    ...(installsUnit ? ['heartbeat.service'] : []),
    ...setup.facts[0].units.flatMap(({ id, project }) => (project ? `${id} for ${project.file}` : [])),
  ];
  steps.push([
    `Write ${files.join(', ')} and ${purpose.mode === 'crm' ? 'the resources' : 'haresources'} on both hosts`,
    () => onBoth(pair, (host) => host.writeFiles({ ...filesOf(setup.plan), authkeys })),
  ]);
  if (purpose.units.length > 0)
    steps.push([
      `Stop and disable ${purpose.units.join(', ')} on both hosts, and refuse later starts outside the cluster`,
      () => onBoth(pair, (host) => host.releaseUnits()),
    ]);
  steps.push([
    'Start both nodes, and wait for the service',
    async () => {
      const started = await onBoth(pair, (host) => host.start());
      const served = started.ok ? await parts.awaitService() : started;
      const guarded = served.ok ? await parts.guardUnits(setup.plan.purpose.units) : served;
      const { requests, purpose } = setup.plan;
      const services = purpose.units
        .flatMap((name) => unitName(name) ?? [])
        .filter((unit) => unit.endsWith('.service'));
      return (guarded.ok && requests && parts.addRequests?.(requests, pair.names, services)) || guarded;
    },
  ]);
  if (drill !== undefined) steps.push(['Run a drill: move the service to the other node and back', drill]);
  const armed = watchdog === undefined ? '' : `, and ${watchdog}, which resets a host that hangs`;
  if (addWitness !== undefined)
    steps.push([`Add the witness ${purpose.witness}${armed}`, () => addWitness(setup.plan)]);
  steps.push([
    'Enable the start of both nodes at boot',
    async () => {
      const kept = await onBoth(pair, (host) => host.keep('tested'));
      return parts.interrupted.aborted ? failure(codes.interrupted) : kept;
    },
  ]);
  return steps;
}

async function begin(setup: Setup, parts: InitParts): Promise<RunResult<unknown>> {
  const { pair, plan, facts } = setup;
  const run = { id: randomUUID(), purpose: plan.purpose, rehearses: plan.rehearses };
  const begun = await onBoth(pair, (host, side) =>
    host.begin({
      ...run,
      device: plan.devices[side],
      projects: facts[side].units.flatMap(({ project }) => project ?? []),
      activeOnPeer: facts[otherSide[side]].units.filter(({ isActive }) => isActive).map(({ id }) => id),
    }),
  );
  return begun.ok ? begun : { ok: false, problem: await rollBack(setup, begun.problem, parts) };
}

async function rollBack({ pair, plan }: Setup, problem: RunProblem, parts: InitParts): Promise<RunProblem> {
  parts.progress('Undoing the changes on both hosts. Please wait ...');
  // The log of a failed unit, or the loss of a host, explains more than its effect on the cluster.
  const units = problem.code === 'init-interrupted' ? undefined : await onBoth(pair, (host) => host.checkUnits());
  const cause = units?.ok === false ? units.problem : problem;
  const undone = await undoBoth(pair, parts.noteKept, plan.firstNode);
  if (!undone.ok && !isDeepStrictEqual(undone.problem, cause)) parts.warn(undone.problem);
  return { ...cause, rollback: undone.ok ? 'complete' : 'incomplete' };
}
