/**
 * Classifies a disagreement between the schedulers by the kinds of lines that differ, so that similar seeds can be
 * grouped.
 */
import type { Comparison } from './compare.ts';

export function classOf({ differences, transitionDifferences }: Comparison): string {
  const lines = differences.length > 0 ? differences : transitionDifferences;
  return [...new Set(lines.map(kindOf))].sort().slice(0, 6).join(', ');
}

/**
 * Returns `-start` for `- action start rsc1 ...`, and `+node` for `+ node ha1: ...`. Placements follow from actions,
 * and are ignored.
 */
function kindOf(line: string): string {
  const [sign, what, word = ''] = line.split(' ');
  if (what === 'action') return `${sign}${word}${line.includes(' blocked') ? ' blocked' : ''}`;
  if (what === 'transition')
    return `${sign}op ${word.replace(/=.*/, ' recurring')}${word === 'pseudo' ? ` ${pseudoKind(line)}` : ''}`;
  return what === 'after' ? 'placement' : `${sign}${what}`;
}

function pseudoKind(line: string): string {
  return (
    /_((?:confirmed-)?(?:pre|post)_notify|start|running|stop|stopped|promote|promoted|demote|demoted)(?:_|$)/.exec(
      line,
    )?.[1] ?? ''
  );
}
