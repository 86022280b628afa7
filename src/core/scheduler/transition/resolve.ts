/**
 * Which steps are needed and which are held back. Both are only ever found out, never taken back: the work ends after each
 * row has spoken at most once for each step it names, and the order of rows changes no verdict. Causes are settled in
 * rounds: the first round in which a row spoke counts, and within a round the smallest key.
 */
import type { Action, Dependency, Reason, Resolution } from '../model.ts';

type Cause = Dependency | Reason | undefined;

/** Something that became known of a step, and in which round. */
interface Finding {
  readonly round: number;
  cause: Cause;
}

interface Standing {
  readonly step: Action;
  needed?: Finding;
  barred?: Finding;
  /** Rows that speak when this step becomes needed, and those that listen for its being held back. */
  readonly whenNeeded: Row[];
  readonly whenHeld: Row[];
}

interface Row {
  readonly need: Dependency;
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

export function resolveActions(
  actions: readonly Action[],
  dependencies: readonly Dependency[],
): Map<Action, Resolution> {
  const standings = new Map<Action, Standing>();
  for (const action of actions) standings.set(action, { step: action, whenNeeded: [], whenHeld: [] });
  let news: News[] = [];
  for (const dependency of dependencies) if (dependency.kind !== 'after') connect(dependency, standings, news);
  for (const about of standings.values()) {
    const { required, impossible, why } = about.step;
    if (required) news.push({ about, what: 'needed', cause: why });
    if (impossible !== undefined) news.push({ about, what: 'barred', cause: impossible });
  }
  for (let round = 0; news.length > 0; round += 1) news = hear(news, round);
  return new Map(actions.map((action) => [action, verdictOf(standings.get(action) as Standing)]));
}

/** Lets the row listen to the steps it depends on. It speaks at once when nothing could satisfy it. */
function connect(dependency: Dependency, standings: ReadonlyMap<Action, Standing>, news: News[]): void {
  const { kind, others, minimum = 1 } = dependency;
  const says = kind === 'triggered-by' || kind === 'if-blocked' ? 'needed' : 'barred';
  const row: Row = {
    need: dependency,
    target: standings.get(dependency.action) as Standing,
    says,
    spare: others.length - minimum,
  };
  const listensForHeld = kind !== 'triggered-by' && kind !== 'unless';
  for (const other of others) {
    const standing = standings.get(other) as Standing;
    (listensForHeld ? standing.whenHeld : standing.whenNeeded).push(row);
  }
  if (listensForHeld && row.spare < 0) news.push(spoken(row));
}

const spoken = ({ target, says, need: dependency }: Row): News => ({ about: target, what: says, cause: dependency });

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
  return `1 ${cause.others.map(({ key }) => key).join(' ')} ${cause.kind} ${cause.why.rule} ${cause.why.by ?? ''}`;
}

function verdictOf({ needed, barred, step: action }: Standing): Resolution {
  const cause = barred?.cause ?? needed?.cause;
  // What gives way to another step is not missed, nor what has nothing to stand on where it would be.
  const row = barred?.cause !== undefined && 'kind' in barred.cause ? barred.cause : undefined;
  const givesWay = row?.kind === 'unless' || (row?.others.length === 0 && action.task !== 'pseudo');
  if (needed === undefined && !givesWay) return { outcome: 'unneeded' };
  const outcome = givesWay ? 'unneeded' : barred === undefined ? 'scheduled' : 'blocked';
  return cause === undefined ? { outcome } : { outcome, cause };
}
