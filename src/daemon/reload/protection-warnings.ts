/** Warns, in the answer and in the log, of a reload or a restart in place that lowers the protection of the pair. */
import { failure, type Result } from '../../core/base/result.ts';
import { enabledFencing } from '../../core/config/check/protection.ts';
import type { Configuration } from '../../core/config/configuration.ts';
import { reloadableConfiguration } from '../../core/config/configuration-changes.ts';
import type { Engine } from '../../core/engine.ts';
import { pairLacksWatchdog } from '../../core/lease/reliance.ts';
import { agentsOf, checkProtectionKept, type Safeguards, safeguardsOf } from '../../core/protection/last-protection.ts';
import { type ChangeTime, protectionLoss } from '../../core/protection/protection-loss.ts';
import { describeWithAdvice } from '../../messages/catalogue.ts';
import type { Log } from '../../ports/log.ts';
import type { ReloadReport } from '../../protocol/schemas.ts';

/** The watchdog counts as lost too, although only the next restart closes it. A restart cannot ask anybody. */
export function checkReloadKeepsProtection(
  { lease }: Pick<Engine, 'lease'>,
  before: Configuration,
  after: Configuration,
): Result<void> {
  const safeguards = (one: Configuration): Safeguards =>
    safeguardsOf(one, enabledFencing(one), pairLacksWatchdog(lease));
  const [had, has] = [safeguards(before), safeguards(after)];
  const kept = checkProtectionKept(agentsOf(after), had, has, 'reload');
  if (kept.ok) return kept;
  const lines = [
    ...(['witness', 'watchdog'] as const).flatMap((name) => (before[name] && !after[name] ? `"${name}"` : [])),
    ...((had.fencesPeer && !has.fencesPeer) || (had.peerFences && !has.peerFences)
      ? ['"stonith_host" or "stonith"']
      : []),
  ];
  return failure(kept.problem.code, { ...kept.problem.fields, ...(lines[0] && { line: lines.join(', and a line ') }) });
}

export function warnOfLowerProtection(
  { engine, log }: { readonly engine: Pick<Engine, 'lease'>; readonly log: Pick<Log, 'write'> },
  request: 'reload' | 'dryRun' | 'restart',
  before: Configuration,
  after: Configuration,
): Pick<ReloadReport, 'warnings'> {
  const lacksWatchdog = pairLacksWatchdog(engine.lease);
  const applied = request === 'restart' ? after : reloadableConfiguration(before, after);
  const when: ChangeTime = request === 'dryRun' ? 'planned' : 'now';
  const losses = [
    protectionLoss({ before, after: applied, when, lacksWatchdog }),
    protectionLoss({ before: applied, after, when: 'restart', lacksWatchdog }),
  ].filter((loss) => loss !== undefined);
  if (request !== 'dryRun') for (const loss of losses) log.write('warning', loss);
  return losses.length === 0 ? {} : { warnings: losses.map(describeWithAdvice) };
}
