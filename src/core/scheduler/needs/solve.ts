/**
 * Which steps are needed and which are held back. Both are only ever found out, never taken back: the work ends after each
 * row has spoken at most once for each step it names, and the order of rows changes no verdict. Causes are settled in
 * rounds: the first round in which a row spoke counts, and within a round the smallest key.
 */
import type { Need, Reason, Step, Verdict } from '../model.ts';

type Cause = Need | Reason | undefined;

/** Something that became known of a step, and in which round. */
interface Finding {
  readonly round: number;
  cause: Cause;
}

interface Standing {
  readonly step: Step;
  needed?: Finding;
  barred?: Finding;
  /** Rows that speak when this step becomes needed, and those that listen for its being held back. */
  readonly whenNeeded: Row[];
  readonly whenHeld: Row[];
}

interface Row {
  readonly need: Need;
  readonly target: Standing;
  readonly says: 'needed' | 'barred';
  /** How many of the others may still be held back before the row speaks. */
  spare: number;
}

interface News {
  readonly about: Standing;
  readonly what: 'needed' | 'barred';
  readonly cause: Cause;
}

export function solve(steps: readonly Step[], needs: readonly Need[]): Map<Step, Verdict> {
  const standings = new Map<Step, Standing>();
  for (const step of steps) standings.set(step, { step, whenNeeded: [], whenHeld: [] });
  let news: News[] = [];
  for (const need of needs) if (need.bond !== 'after') connect(need, standings, news);
  for (const about of standings.values()) {
    const { wanted, impossible, why } = about.step;
    if (wanted) news.push({ about, what: 'needed', cause: why });
    if (impossible !== undefined) news.push({ about, what: 'barred', cause: impossible });
  }
  for (let round = 0; news.length > 0; round += 1) news = hear(news, round);
  return new Map(steps.map((step) => [step, verdictOf(standings.get(step) as Standing)]));
}

/** Lets the row listen to the steps it depends on. It speaks at once when nothing could satisfy it. */
function connect(need: Need, standings: ReadonlyMap<Step, Standing>, news: News[]): void {
  const { bond, others, enough = 1 } = need;
  const says = bond === 'together' || bond === 'instead' ? 'needed' : 'barred';
  const row: Row = { need, target: standings.get(need.step) as Standing, says, spare: others.length - enough };
  const listensForHeld = bond !== 'together' && bond !== 'unless';
  for (const other of others) {
    const standing = standings.get(other) as Standing;
    (listensForHeld ? standing.whenHeld : standing.whenNeeded).push(row);
  }
  if (listensForHeld && row.spare < 0) news.push(spoken(row));
}

const spoken = ({ target, says, need }: Row): News => ({ about: target, what: says, cause: need });

/** Takes down what is new; what follows from it is the next round's news. */
function hear(news: readonly News[], round: number): News[] {
  const changed = new Set<Standing>();
  for (const { about, what, cause } of news) {
    const known = about[what];
    if (known === undefined) {
      about[what] = { round, cause };
      changed.add(about);
    } else if (known.round === round && causeKey(cause) < causeKey(known.cause)) known.cause = cause;
  }
  const next: News[] = [];
  for (const { needed, barred, whenNeeded, whenHeld } of changed) {
    if (needed?.round === round) next.push(...whenNeeded.map(spoken));
    if (needed === undefined || barred === undefined) continue;
    for (const row of whenHeld) if (--row.spare < 0) next.push(spoken(row));
  }
  return next;
}

function causeKey(cause: Cause): string {
  if (cause === undefined) return '';
  if ('rule' in cause) return `0 ${cause.rule} ${cause.by ?? ''}`;
  if (cause.others.length === 0) return `- ${cause.why.by ?? ''}`;
  return `1 ${cause.others.map(({ key }) => key).join(' ')} ${cause.bond} ${cause.why.rule} ${cause.why.by ?? ''}`;
}

function verdictOf({ needed, barred, step }: Standing): Verdict {
  const cause = barred?.cause ?? needed?.cause;
  // What gives way to another step is not missed, nor what has nothing to stand on where it would be.
  const row = barred?.cause !== undefined && 'bond' in barred.cause ? barred.cause : undefined;
  const givesWay = row?.bond === 'unless' || (row?.others.length === 0 && step.task !== 'mark');
  if (needed === undefined && !givesWay) return { outcome: 'unneeded' };
  const outcome = givesWay ? 'unneeded' : barred === undefined ? 'done' : 'held';
  return cause === undefined ? { outcome } : { outcome, cause };
}
