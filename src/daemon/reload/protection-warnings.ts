/** Warns, in the answer and in the log, of a reload or a restart in place that lowers the protection of the pair. */
import { type ChangeTime, protectionLoss } from '../../core/config/check/protection-loss.ts';
import type { Configuration } from '../../core/config/configuration.ts';
import { reloadableConfiguration } from '../../core/config/configuration-changes.ts';
import type { Engine } from '../../core/engine.ts';
import { pairLacksWatchdog } from '../../core/lease/reliance.ts';
import { describeWithAdvice } from '../../messages/catalogue.ts';
import type { Log } from '../../ports/log.ts';
import type { ReloadReport } from '../../protocol/schemas.ts';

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
