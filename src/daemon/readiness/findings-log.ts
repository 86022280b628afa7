/** Logs each finding of this node when it begins and when it ends. */
import type { Log } from '../../ports/log.ts';
import type { NodeReadiness, ReadinessFinding } from '../../protocol/readiness.ts';
import { problemOf } from '../status/model-readiness.ts';

export function logChanges(
  log: Log,
  self: string,
  before: readonly NodeReadiness[],
  now: readonly NodeReadiness[],
): void {
  const [former = [], present = []] = [before, now].map((nodes) => nodes.find(({ node }) => node === self)?.findings);
  const without = (all: readonly ReadinessFinding[], others: readonly ReadinessFinding[]): ReadinessFinding[] =>
    all.filter(({ resource, text }) => !others.some((other) => other.resource === resource && other.text === text));
  // Without the peer, a difference is only unknown.
  for (const { resource = '', text, differences, summary } of without(former, present))
    if (differences === undefined || now.length === 2)
      log.write('notice', {
        code: 'readiness-finding-ended',
        fields: { resource, text: (summary ?? text).split('. ')[0]! },
      });
  for (const finding of without(present, former)) {
    const { level, summary } = finding;
    const { code, fields } = problemOf(finding, [self], [self]);
    log.write(level === 'note' ? 'info' : 'warning', { code, fields: { ...fields, ...(summary && { summary }) } });
  }
}
