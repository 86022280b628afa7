/** Decides whether `pairbeat watchdog-test` may reset this node now without harming a resource. */
import { failure, type Result, success } from '../../core/base/result.ts';
import { latestResetMs } from '../../core/config/runtime/lease-timing.ts';
import type { WatchdogView } from '../../core/config/runtime/watchdog.ts';
import { resetSeconds } from '../../core/config/runtime/watchdog-driver.ts';
import type { NodeState } from '../../core/node/state.ts';
import { wouldKeepLease } from '../../core/node/status/witness-protection.ts';
import type { StatusReport } from '../../protocol/status.ts';
import type { WatchdogTestPlan } from '../../protocol/supervision-report.ts';

export const canPeerContinueAlone = (node: NodeState): boolean =>
  node.peer.presence === 'up' && wouldKeepLease(node, node.options.peer);

export function planTest(
  state: NodeState,
  { groups, quorum }: Pick<StatusReport, 'groups' | 'quorum'>,
  view: WatchdogView | undefined,
): Result<WatchdogTestPlan> {
  const { self: node, peer } = state.options;
  if (view?.state !== 'armed' || view.timeoutSeconds === undefined) return failure('watchdog-test-no-device', { node });
  const { device, driver, timeoutSeconds } = view;
  if (driver === undefined) return failure('watchdog-test-old-host', { node });
  const held = groups.find(({ holdings }) => holdings[node] !== 'stopped' && holdings[node] !== 'start-failed');
  if (held !== undefined) return failure('watchdog-test-node-busy', { node, group: held.key });
  if (state.peer.presence !== 'up' || state.peer.product !== 'pairbeat')
    return failure('watchdog-test-no-peer', { peer });
  const needsBothVotes = quorum?.twoNode === false && quorum.witness === undefined;
  if (needsBothVotes || !canPeerContinueAlone(state)) return failure('watchdog-test-peer-depends', { node, peer });
  const limitMs = latestResetMs(resetSeconds(driver, timeoutSeconds) * 1000);
  return success({ node, peer, device, identity: driver.identity, timeoutSeconds, limitMs });
}
