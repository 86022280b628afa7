/**
 * Keeps `cibadmin` from succeeding while the peer can ignore a new constraint that forbids a promotion. DRBD's fence
 * handler adds such a constraint, and lets the primary write alone as soon as `cibadmin` has succeeded. If the primary
 * then died, a peer without the constraint would promote its stale copy.
 */
import type { OpenTree } from '../../../admin/cib-session.ts';
import { waitForPeerCopy } from '../../../client/peer-wait.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { cibToTree } from '../../../core/cib/xml.ts';
import type { PeerCopy } from '../../../protocol/cib-messages.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../../common/pacemaker/command.ts';

/** This is longer than a usual deadtime and a slow fence device together. */
const waitMs = 300_000;
const unsafe: readonly PeerCopy[] = ['lacking', 'unfenced'];

/** Returns the exit code for a `tree` that has been committed. Without a new ban, it returns at once. */
export async function waitForPromotionBan(call: Call, { cib, root, source }: OpenTree): Promise<number> {
  const known = promotionBansIn(cibToTree(cib));
  const constraint = promotionBansIn(root).find((id) => !known.includes(id));
  if (constraint === undefined || source.peerCopy === undefined) return exitCodes.ok;
  const copy = await waitForPeerCopy(source.peerCopy, unsafe, waitMs, call.terminal.interrupted);
  // During an upgrade, the planner may be of an earlier release, which takes the question for a malformed request.
  const isSafe = copy.ok ? !unsafe.includes(copy.value) : copy.problem.code === 'frame-malformed';
  return isSafe
    ? exitCodes.ok
    : call.failWithProblem({ code: 'configuration-ban-unconfirmed', fields: { constraint } });
}

/** Returns the IDs of the location constraints that forbid the Promoted role, directly or in a rule. */
function promotionBansIn(root: RawElement): string[] {
  const locations = ['configuration', 'constraints', 'rsc_location'].reduce(
    (parents, name) => parents.flatMap(({ children }) => children.filter((child) => child.name === name)),
    [root],
  );
  return locations
    .filter((location) => [location, ...location.children].some((part) => forbidsPromotion(part, location)))
    .map(({ attributes }) => attributes['id'] ?? '');
}

function forbidsPromotion({ attributes }: RawElement, location: RawElement): boolean {
  const role = attributes['role'] ?? location.attributes['role'] ?? '';
  return /^(master|promoted)$/i.test(role) && attributes['score'] === '-INFINITY';
}
