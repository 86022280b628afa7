/** The differences that are deliberate. Each names its row in docs/reference/pacemaker-differences.md. */
import type { Difference } from './compare.ts';

export interface Excuse {
  /** The first cell of the row. */
  readonly row: string;
  /** It is tested against `STORY, WHERE, KIND: TEXT`. */
  readonly pattern: RegExp;
}

export const excuses: readonly Excuse[] = [
  {
    // It names the story, because a restart in place of a reload is a real difference in any other step.
    row: 'A reloadable parameter changes after a cleanup has probed the running resource',
    pattern:
      /^seed-645, step 4 .*, calls: only (Pacemaker: (stop|start|monitor)|Pairbeat: reload-agent) web on node1 = 0$/,
  },
  {
    // A monitor that is killed for its timeout still shows as a difference, by its fail count and its recovery.
    row: 'A monitor is in progress when its resource is to stop or move',
    pattern: /, calls: only Pairbeat: monitor \w+ on \w+ = killed$/,
  },
  {
    row: 'Maintenance ends, or a resource is managed again',
    pattern:
      /(-n maintenance(-mode)? -v false|-p is-managed -v true)\), calls: only Pairbeat: probe \w+ on \w+ = [078]$/,
  },
  {
    row: 'A monitor is running when another action on its resource is due',
    pattern: /, calls: only Pairbeat: monitor \w+ on \w+ = killed( \(\d+\))?$/,
  },
  {
    row: '`on-fail=demote` has demoted an instance and promoted it again',
    pattern: /^on-fail-demote, step 3 .*, calls: only Pairbeat: monitor db on node1 = 8$/,
  },
  {
    row: 'Variables that Pacemaker leaves out',
    pattern: /, environment: (name|interval|promotable|ordered|interleave) is "[^"]*", in Pacemaker unset: /,
  },
];

export function describeDifference(story: string, { where, kind, text }: Difference): string {
  return `${story}, ${where}, ${kind}: ${text}`;
}

/** An excuse holds only while `page` has its row. */
export function isExcused(line: string, page: string, known = excuses): boolean {
  return known.some(({ row, pattern }) => pattern.test(line) && page.includes(`\n| ${row} |`));
}
