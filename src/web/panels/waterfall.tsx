/** Shows where the time of one failover went: a bar for each phase, on a common scale. */
import type { JSX } from 'preact';
import { groupsText } from '../../core/config/crm-configuration.ts';
import type { HistoryEvent } from '../../core/journal/history/event.ts';
import type { PhaseName } from '../../core/journal/waterfall.ts';
import { durationText } from '../data/format.ts';

const meanings: Readonly<Record<PhaseName, string>> = {
  detect: 'From the last keepalive or the first sign of trouble, until the cluster acted on it',
  decide: 'Until the first attempt to fence, stop or start',
  fence: 'Until the fence device confirmed that the node was off',
  lease: 'Until the lease of the lost node had ended',
  stop: 'Until the former node had stopped the resources',
  start: 'Until every resource served, which for an address includes its first announcement',
  announce: 'Until the last address was announced',
};

export function Waterfall({ failover }: { readonly failover: NonNullable<HistoryEvent['failover']> }): JSX.Element {
  const { phases, totalMs, groups, protection } = failover;
  // A phase without a length has cost no time. An address, for example, is usually announced during `start`.
  const lasting = phases.filter(({ startMs, endMs }) => endMs > startMs);
  const percent = (ms: number): string => `${totalMs > 0 ? (100 * ms) / totalMs : 0}%`;
  return (
    <div class="waterfall">
      <dl>
        {lasting.map(({ name, startMs, endMs }) => (
          <div key={name} title={meanings[name]}>
            <dt>{name}</dt>
            <dd class="track" aria-hidden="true">
              <span style={{ left: percent(startMs), width: percent(endMs - startMs) }} />
            </dd>
            <dd>{durationText(endMs - startMs)}</dd>
          </div>
        ))}
      </dl>
      <p class="muted">
        {[`${durationText(totalMs)} in all`, protection === 'UNPROTECTED' && protection, groupsText(groups)]
          .filter(Boolean)
          .join(' · ')}
      </p>
    </div>
  );
}
