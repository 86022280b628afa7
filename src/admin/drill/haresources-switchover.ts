/**
 * A drill's round in haresources mode: the handovers of `hb_standby` and `hb_takeover`, narrowed to the round's groups. A
 * handover leaves no setting behind, so only the groups have to be brought back.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { ask } from '../../client/connection.ts';
import { type Result, success } from '../../core/base/result.ts';
import { when } from './cluster-watch.ts';
import { isChanging, missingOn, newFailureOn } from './plan.ts';
import { waitForSafeReturn } from './redundancy.ts';
import type { RoundContext, Switchover } from './switchover.ts';

/** After a failed start, the daemons return the group themselves, and refuse another handover meanwhile. */
const attemptsMax = 4;
const retryMs = 1000;

export function haresourcesSwitchover(runDir: string, context: RoundContext): Switchover {
  const { round, before, watch } = context;
  const self = before.nodes[0]?.name;
  // The request has no timeout of its own, because the daemon limits each operation.
  const handOver = (to: string, groups: readonly string[]): Promise<Result<unknown>> =>
    ask(
      runDir,
      to === self ? 'takeover' : 'standby',
      { scope: 'all', groups: [...groups], wait: true },
      { timeoutMs: 0 },
    );
  return {
    leave: () => handOver(round.to, round.keys),
    async comeBack() {
      let handed: Result<unknown> = success(undefined);
      for (let attempt = 0; ; attempt++) {
        const quiet = await watch.until('the end of the handover', ({ resources }) =>
          when(!resources.some(isChanging)),
        );
        if (!quiet.ok) return quiet;
        const away = new Set(missingOn(quiet.value, round, round.from).map(({ key }) => key));
        if (away.size === 0) return quiet;
        // Another attempt would only stop a group that cannot start at home.
        if (attempt === attemptsMax || (attempt > 0 && newFailureOn(before, quiet.value, round.from))) return handed;
        const safe = await waitForSafeReturn(context, quiet.value);
        if (!safe.ok) return safe;
        handed = await handOver(round.from, [...away]);
        if (!handed.ok) await delay(retryMs);
      }
    },
  };
}
