/** Compares the passive host's performance with the control. Only a difference is a finding. */
import { publicText } from '../../core/base/public-text.ts';
import { proxies } from '../../io/requests/propose.ts';
import type { RehearsalFinding, RehearsedResource } from '../../protocol/rehearsal.ts';
import { listOf } from '../compare/differences.ts';
import { differingFiles, type FileDifference } from './compared-files.ts';
import type { Observation, Performance } from './script.ts';

export interface Comparison {
  readonly control: Performance;
  readonly passive: Performance;
  /** The active host, and then the passive one. */
  readonly nodes: readonly [string, string];
  /** By resource, why equal results prove nothing. */
  readonly doubts: Readonly<Record<string, string | undefined>>;
  /** The files about which the readiness checks already report. */
  readonly known: readonly string[];
  /** The result outlasts a copy that is under way, and the check of the copies reports one that fails. */
  readonly isCopied?: (path: string) => boolean;
}

const namesMax = 50;
const outputOf = ({ output }: Observation): Pick<RehearsalFinding, 'output'> =>
  output ? { output: publicText(output, 400) } : {};
const counterpart = ({ observations }: Performance, one: Observation): Observation | undefined =>
  observations.find(({ resource, subject }) => resource === one.resource && subject === one.subject);

/** Returns the passive host's observations that are worse than the control's, or else different. */
function deviations({ control, passive }: Comparison): Observation[] {
  const found = passive.observations.filter((one) => {
    const expected = counterpart(control, one);
    return one.kind !== 'refusal' && expected?.isGood === true && expected.result !== one.result;
  });
  // Everything else may follow from a unit that does not start.
  const starts = found.filter(({ kind }) => kind === 'start');
  return starts.length > 0 ? starts : found;
}

const fileDeviations = ({ control, passive, known, isCopied }: Comparison): FileDifference[] =>
  control.files && passive.files
    ? differingFiles(
        control.files,
        passive.files,
        passive.observations.every(({ isGood }) => isGood),
      ).filter(({ path }) => !known.includes(path) && !isCopied?.(path))
    : [];

function fileFinding(files: readonly FileDifference[], [active, passive]: Comparison['nodes']): RehearsalFinding[] {
  const clauses = {
    missing: `only ${active} has`,
    changed: 'each has its own version of',
    unused: `only ${active} loads`,
    added: `only ${passive} loads`,
  };
  const parts = Object.entries(clauses).flatMap(([kind, clause]) => {
    const paths = files.filter((one) => one.kind === kind).map(({ path }) => path);
    return paths.length === 0 ? [] : `${clause} ${listOf(paths)}`;
  });
  const items = Object.fromEntries(files.slice(0, namesMax).map(({ path, state }) => [path, state]));
  return parts.length === 0 ? [] : [{ kind: 'files', level: 'warning', text: parts.join('; '), items }];
}

/** A client test that cannot run is a finding even without a difference, because it would never test anything. */
function refusalFinding(resource: string | undefined, { control, passive, nodes }: Comparison): RehearsalFinding[] {
  const refused = [...control.observations, ...passive.observations].find(
    (one) => one.resource === resource && one.kind === 'refusal',
  );
  if (refused === undefined) return [];
  const hosts = nodes.filter((_, at) => counterpart(at === 0 ? control : passive, refused)?.kind === 'refusal');
  const text = `In a rehearsal, ${hosts.join(' and ')} cannot run ${refused.subject}`;
  return [
    { kind: 'refusal', level: 'warning', text, items: { [refused.subject]: refused.result }, ...outputOf(refused) },
  ];
}

/** No sandbox reaches the remote backend of a proxy. The readiness check of the backends tests that path. */
const lacksOnlyBackend = ({ control, passive }: Comparison, one: Observation): boolean =>
  control.hasReachedOut &&
  / 50[234]$/.test(one.result) &&
  counterpart(control, one)?.result === counterpart(passive, one)?.result &&
  control.observations.some(({ resource, subject }) => resource === one.resource && proxies.test(subject));

function reasonNotJudged(
  resource: string | undefined,
  comparison: Comparison,
): Pick<RehearsedResource, 'reason' | 'output'> {
  const { control, passive, doubts, nodes } = comparison;
  const own = ({ observations }: Performance): Observation[] =>
    observations.filter(
      (one) => one.resource === resource && one.kind !== 'refusal' && !lacksOnlyBackend(comparison, one),
    );
  const doubt = doubts[resource ?? ''];
  if (doubt !== undefined) return { reason: doubt };
  const failed = own(control).find(({ isGood }) => !isGood);
  if (failed !== undefined) {
    const cause = control.lacksMemory
      ? ', where it has too little memory'
      : control.hasReachedOut
        ? ', perhaps because it needs another machine, such as a remote database'
        : '';
    return {
      reason: `${failed.subject} ${failed.result} even in the sandbox of ${nodes[0]}${cause}`,
      ...outputOf(failed),
    };
  }
  if (passive.lacksMemory) return { reason: `${nodes[1]} has too little free memory` };
  if (own(passive).some(({ isGood }) => !isGood)) return { reason: 'another unit does not start' };
  const lone = [...own(control), ...own(passive)].find(
    (one) => !counterpart(control, one) || !counterpart(passive, one),
  );
  return lone === undefined ? {} : { reason: `only ${nodes[counterpart(control, lone) ? 0 : 1]} has ${lone.subject}` };
}

export function judge(comparison: Comparison): RehearsedResource[] {
  const { control, passive, nodes } = comparison;
  const found = passive.lacksMemory ? [] : deviations(comparison);
  const files = fileDeviations(comparison);
  const resources = new Set([...control.observations, ...passive.observations].map(({ resource }) => resource));
  return [...resources].map((resource): RehearsedResource => {
    const findings = found
      .filter((one) => one.resource === resource)
      .slice(0, 1)
      .map((one): RehearsalFinding => {
        const expected = `${counterpart(control, one)?.result} on ${nodes[0]}`;
        const text = `In a rehearsal, ${one.subject} ${expected}, but on ${nodes[1]} it ${one.result}`;
        const level = one.kind === 'port' ? 'warning' : 'blocker';
        return { kind: one.kind, level, text, items: { [one.subject]: one.result }, ...outputOf(one) };
      });
    findings.push(
      ...refusalFinding(resource, comparison),
      ...fileFinding(
        files.filter((one) => one.resource === resource),
        nodes,
      ),
    );
    const checked = control.observations.filter((one) => one.resource === resource).map(({ subject }) => subject);
    const opened = Object.values(control.files ?? {}).filter(({ openedBy }) => openedBy === resource).length;
    return {
      ...(resource !== undefined && { resource }),
      node: nodes[1],
      control: nodes[0],
      checked: [...checked, ...(resource && opened > 0 && passive.files ? [`${opened} opened files`] : [])],
      findings,
      ...reasonNotJudged(resource, comparison),
    };
  });
}
