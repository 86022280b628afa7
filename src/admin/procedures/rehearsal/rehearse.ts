/** Rehearses the takeover in each direction in which one could happen, and stores the result on both hosts. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { ReadinessFinding } from '../../../protocol/readiness.ts';
import { outcomeOf, type RehearsedResource } from '../../../protocol/rehearsal.ts';
import { keptFileTest } from '../../../readiness/host/files-check.ts';
import { comparisonOf } from '../../../readiness/rehearsal/compared-files.ts';
import type { Performance } from '../../../readiness/rehearsal/script.ts';
import { judge } from '../../../readiness/rehearsal/verdict.ts';
import type { SandboxEnd } from '../../../readiness/sandbox/sandbox.ts';
import { checkReadiness } from '../../readiness.ts';
import { readModel, servedOnlyBy } from '../rolling/ready.ts';
import type { NodeStep, StepTable } from '../runner/node-steps.ts';
import { type Both, onBoth, peerOf, type RunningPair, runningPair } from '../runner/running-pair.ts';
import { checkOnline } from '../runner/wait.ts';
import { isAtRest, type Report, rehearsalSteps } from './host-steps.ts';

interface Direction extends Pick<Report, 'resources' | 'watched'> {
  /** The active host, if its own sandbox has served. */
  readonly soundControls: readonly string[];
}
type Progress = (text: string) => void;

const patienceMs = 5000;
const watchedMax = 600;

function reasonOf(end: Exclude<SandboxEnd<Performance>, { kind: 'done' }>, node: string): string {
  if (end.kind === 'unavailable') return `${node} cannot build a sandbox (${end.reason})`;
  return end.kind === 'memory' ? `${node} has too little free memory` : `it takes too long on ${node}`;
}

/** A finding counts only if the passive host repeats it. */
export function confirmed(
  first: readonly RehearsedResource[],
  second: readonly RehearsedResource[],
): RehearsedResource[] {
  return second.map((one) => {
    const earlier = first.find(({ resource }) => resource === one.resource)?.findings ?? [];
    const findings = one.findings.filter(({ kind }) => earlier.some((other) => other.kind === kind));
    const varies = findings.length === 0 && earlier.length + one.findings.length > 0;
    return { ...one, findings, ...(varies && { reason: `two rehearsals on ${one.node} have different results` }) };
  });
}

async function rehearseFrom(pair: RunningPair, nodes: Both<string>, progress: Progress): Promise<Result<Direction>> {
  const [active, passive] = nodes;
  const planned = await pair.on(active, rehearsalSteps).plan({});
  if (!planned.ok) return planned;
  const { doubts, known, ...part } = planned.value;
  const isCopied = keptFileTest(pair);
  const unjudged = (resource: string, reason: string): RehearsedResource => ({
    resource,
    node: passive,
    control: active,
    checked: [],
    findings: [],
    reason,
  });
  const started = [...new Set(part.units.map(({ resource }) => resource))];
  const skipped = Object.entries(doubts).flatMap(([id, reason]) => (started.includes(id) ? [] : unjudged(id, reason)));
  const performances: Performance[] = [];
  let resources: RehearsedResource[] = [];
  for (const node of started.length === 0 ? [] : [active, passive, passive]) {
    const [control, first] = performances;
    if (first !== undefined && outcomeOf(resources) !== 'failed') break;
    const purpose =
      control === undefined ? ', as the control' : first === undefined ? '' : ' again, to confirm a difference';
    progress(`Starting ${started.join(', ')} in a sandbox on ${node}${purpose}`);
    const expected = Object.keys(control?.files ?? {});
    const end = await pair
      .on(node, rehearsalSteps)
      .perform({ ...part, expected, patienceMs: (control ? 2 : 1) * patienceMs });
    if (!end.ok) return end;
    if (end.value.kind === 'interrupted') return failure('rehearsal-interrupted');
    if (end.value.kind !== 'done') {
      const reason = reasonOf(end.value, node);
      resources = started.map((id) => unjudged(id, reason));
      break;
    }
    performances.push(end.value.value);
    const judged = control && judge({ control, passive: end.value.value, nodes, doubts, known, isCopied });
    resources = judged && first ? confirmed(resources, judged) : (judged ?? []);
  }
  const [control] = performances;
  const opened = performances
    .slice(0, 2)
    .flatMap(({ files = {} }) => Object.keys(files).filter((path) => files[path]?.openedBy));
  const isSound = control?.observations.every(({ isGood }) => isGood) === true && Object.keys(doubts).length === 0;
  const watched = [...known, ...opened.filter((path) => comparisonOf(path) === 'content')];
  return success({ resources: [...resources, ...skipped], soundControls: isSound ? [active] : [], watched });
}

function hasPassed(node: string, directions: readonly Direction[]): boolean {
  const own = directions.flatMap(({ resources }) => resources).filter((one) => one.node === node);
  return own.length > 0 ? outcomeOf(own) === 'passed' : directions.some((one) => one.soundControls.includes(node));
}

const concernsTakeover = ({ level, differences }: ReadinessFinding): boolean =>
  level === 'outage' || level === 'blocker' || differences !== undefined;

/**
 * A rehearsal leaves taken ports and the compared files to the other checks, so a pass needs their result too.
 * The new result must be stored first, or the findings of the previous rehearsal would count.
 */
async function readyAmong(pair: RunningPair, nodes: readonly string[], progress: Progress): Promise<string[]> {
  if (nodes.length === 0) return [];
  const answer = await checkReadiness(pair.directories.runDir);
  return nodes.filter((node) => {
    const findings = answer.ok ? answer.value.nodes.find((one) => one.node === node)?.findings : undefined;
    if (findings !== undefined && !findings.some(concernsTakeover)) return true;
    const cause = `the readiness checks have ${findings === undefined ? 'no result' : 'a finding'} there`;
    progress(`The status does not count this as a pass for ${node}, because ${cause}. Run "pairbeat readiness"`);
    return false;
  });
}

export async function rehearse(
  pair: RunningPair,
  progress: Progress = () => {},
): Promise<Result<readonly RehearsedResource[]>> {
  const beganMs = performance.now();
  const ageMs = (): number => Math.ceil(performance.now() - beganMs);
  const online = await checkOnline(pair);
  const cluster = online.ok ? await readModel(pair) : online;
  if (!cluster.ok) return cluster;
  if (!isAtRest(cluster.value)) return failure('rehearsal-interrupted');
  const directions: Direction[] = [];
  for (const active of pair.nodes.toSorted().filter((node) => servedOnlyBy(cluster.value, node).length > 0)) {
    const direction = await rehearseFrom(pair, [active, peerOf(pair, active)], progress);
    if (!direction.ok) return direction;
    directions.push(direction.value);
  }
  const report: Report = {
    resources: directions.flatMap(({ resources }) => resources),
    watched: [...new Set(directions.flatMap(({ watched }) => watched))].slice(0, watchedMax),
    covered: cluster.value.resources.filter(({ servingOn }) => servingOn.length > 0).map(({ id }) => id),
    ageMs: ageMs(),
  };
  const stored = await onBoth(pair, rehearsalSteps, (steps) => steps.store(report));
  if (!stored.ok) return stored;
  const nodes = await readyAmong(
    pair,
    pair.nodes.filter((node) => hasPassed(node, directions)),
    progress,
  );
  const noted = await onBoth(pair, rehearsalSteps, (steps) => steps.storePasses({ nodes, ageMs: ageMs() }));
  return noted.ok ? success(report.resources) : noted;
}

/** The daemon starts this step when the readiness check `rehearsal` asks for it. */
export const automaticSteps: StepTable<{ readonly background: NodeStep<object, unknown> }> = {
  name: 'automaticRehearsal',
  on: (context) => ({
    async background() {
      const cluster = await readModel(runningPair(context, [context.node, ''], 'rehearse'));
      if (!cluster.ok) return cluster;
      const peer = cluster.value.nodes.find(({ name }) => name !== context.node)?.name ?? '';
      const rehearsed = await rehearse(runningPair(context, [context.node, peer], 'rehearse'));
      return rehearsed.ok ? success(undefined) : rehearsed;
    },
  }),
};
