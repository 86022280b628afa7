/**
 * Formats the result of a configuration reload, or of its dry run, for `pairbeat reload` and `heartbeat -r`. The text
 * lists the changed lines, and then the effect on each resource group.
 */
import { plainText } from '../messages/plain-text.ts';
import type { GroupPlanReport, ReloadReport } from './schemas.ts';

export function reloadText(report: ReloadReport): string {
  const { changes, groups, starts = [], keysChanged, dryRun } = report;
  if (changes.length === 0 && !keysChanged)
    return `Nothing differs: the running daemon already has this configuration.\n${warningsText(report)}`;
  // `effect` says when a changed line applies: `now`, or only after a `restart` of the daemon.
  const now = changes.filter(({ effect }) => effect === 'now');
  const later = changes.filter(({ effect }) => effect === 'restart');
  const parts = [];
  if (now.length > 0 || keysChanged) parts.push(dryRun ? 'A reload would apply:\n' : 'Applied now:\n');
  parts.push(...now.map(lineText));
  if (keysChanged) parts.push('  the keys of authkeys\n');
  parts.push(...groups.map((group) => groupText(group, dryRun)));
  for (const { group, fenced } of starts)
    parts.push(`Group ${plainText(group)} would be STARTED here${fenced ? ', after the peer is fenced' : ''}.\n`);
  if (later.length > 0)
    parts.push('These changes need "heartbeat -R", which keeps the resources running:\n', ...later.map(lineText));
  if (now.length > 0) parts.push('The peer needs the same files: reload it too.\n');
  return parts.join('') + warningsText(report);
}

export const warningsText = ({ warnings = [] }: Pick<ReloadReport, 'warnings'>): string =>
  warnings.map((warning) => `WARNING: ${plainText(warning)}\n`).join('');

const lineText = ({ sign, line }: ReloadReport['changes'][number]): string => `  ${sign} ${plainText(line)}\n`;

function groupText(plan: GroupPlanReport, dryRun: boolean): string {
  const { group, change, runsHere, stops, restarts, starts } = plan;
  const name = plainText(group);
  const verb = (done: string, planned: string): string => (dryRun ? planned : done);
  if (change === 'new') return `Group ${name} is new: it starts when both nodes have it in haresources.\n`;
  // A group is named after its first resource. `goesOn` marks a removed group that continues under another name.
  if (plan.goesOn)
    return `Group ${name} was renamed, because its first resource changed: it keeps running until the peer is reloaded too, and is then restarted.\n`;
  if (change === 'removed')
    return runsHere
      ? `Group ${name} was removed from haresources: ${verb('it is being stopped', 'it would be stopped')}.\n`
      : `Group ${name} was removed from haresources; it does not run here.\n`;
  if (!runsHere) return `Group ${name} does not run here: its new resource list applies at its next start.\n`;
  const does = [
    ...(stops.length > 0 ? [`stops ${stops.map(plainText).join(', ')}`] : []),
    ...(restarts.length > 0 ? [`restarts ${restarts.map(plainText).join(', ')}`] : []),
    ...(starts.length > 0 ? [`starts ${starts.map(plainText).join(', ')}`] : []),
  ];
  return `Group ${name}: ${does.join('; ')}. The other resources keep running.\n`;
}
