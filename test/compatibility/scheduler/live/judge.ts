/** Checks whether a running pair does what a scheduler decides for the same configuration and status. */
import type { SimulationReport } from '../report-types.ts';
import type { Episode } from './running-pair.ts';
import type { WalkStep } from './walk.ts';

const operations = ['start', 'stop', 'promote', 'demote', 'notify', 'migrate_to', 'migrate_from'];

/** Returns undefined if the scheduler gives no result. */
export type Scheduler = (xml: string) => Promise<SimulationReport | undefined>;

export interface StepVerdict {
  readonly agrees: boolean;
  readonly isKnown: boolean;
  readonly lines: readonly string[];
}

export async function judgeStep({ episodes, running }: WalkStep, scheduler: Scheduler): Promise<StepVerdict> {
  const lines: string[] = [];
  let last: SimulationReport | undefined;
  let outstanding: readonly string[] = [];
  for (const episode of episodes) {
    last = await scheduler(episode.xml);
    if (last === undefined) return { agrees: false, isKnown: false, lines: [] };
    const { surplus, missing } = held(episode, last);
    lines.push(...without(surplus, outstanding).map((each) => `+ ${each}`));
    if (!episode.isCutShort) lines.push(...missing.map((each) => `- ${each}`));
    // An interrupted episode must be a subset of the transition, and its instances are notified before any other
    // action.
    outstanding = episode.isCutShort ? missing.filter((each) => each.startsWith('notify ')) : [];
  }
  if (last !== undefined) lines.push(...placementDifferences(running, last));
  return { agrees: lines.length === 0, isKnown: true, lines };
}

/** Returns the operations that were not in the transition, and those of the transition that were not executed. */
function held(
  { done }: Episode,
  { transition }: SimulationReport,
): Readonly<Record<'surplus' | 'missing', readonly string[]>> {
  const wanted = transition.flatMap((entry) =>
    'pseudo' in entry || !operations.includes(entry.op)
      ? []
      : [`${entry.op} ${plainName(entry.resource ?? '')} on ${entry.node}`],
  );
  const is = done.map((each) => each.replace(/:\d+ on/, ' on'));
  return { surplus: without(is, wanted), missing: without(wanted, is) };
}

/** Returns the multiset difference. */
function without(list: readonly string[], others: readonly string[]): string[] {
  const left = [...others];
  return list.filter((each) => {
    const at = left.indexOf(each);
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
}

/** Compares the resources that run in the idle pair with those that the scheduler would leave running. */
function placementDifferences(running: readonly string[], { revised }: SimulationReport): string[] {
  const wanted = Object.entries(revised.resources).flatMap(([id, places]) =>
    Object.entries(places).flatMap(([node, role]) => {
      // A resource that has died keeps its role in the report while its stop is blocked.
      if (role === 'Stopped' || revised.flags[id]?.includes('failed')) return [];
      const instance = `${node} ${plainName(id)}`;
      return role === 'Promoted' || role === 'Master' ? [instance, `${instance}#promoted`] : [instance];
    }),
  );
  const is = new Set(running.map((each) => each.replace(/:\d+/, '')));
  const should = new Set(wanted);
  return [
    ...[...is].filter((each) => !should.has(each)).map((each) => `+ runs: ${each}`),
    ...[...should].filter((each) => !is.has(each)).map((each) => `- runs: ${each}`),
  ];
}

const plainName = (id: string): string => id.replace(/:\d+$/, '');
