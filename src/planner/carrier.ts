/**
 * Decides, in the planner, which service addresses leave a node whose network device has lost its carrier. The daemon
 * proposes a ban for each, but does not know whether the peer can take the address with everything that depends on it.
 * So each ban is tried on the scheduler, and is dropped if it would stop or demote a resource.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. A question is the daemon's
 * description of both nodes, from which a plan is made. Its `noCarrier` marks an address on a node as `avoided` (banned
 * there) or `lost` (unreachable, but allowed to stay).
 */

import type { CrmNode, CrmQuestion } from '../core/node/crm-plan.ts';
import { mayBeSkipped } from '../core/scheduler/cluster-state/withheld.ts';
import { outcomeOf } from '../core/scheduler/explain/outcome.ts';
import type { Decision } from '../core/scheduler/model.ts';
import { isPromotedNow } from '../core/scheduler/resource-queries.ts';
import { resourceKeyOf, roleKey } from './resource-keys.ts';

interface Ban {
  readonly node: string;
  readonly resource: string;
  readonly runsThere: boolean;
  /** The host is fenced unless it hands over all its resources. */
  readonly mustLeave?: boolean;
  /** Clients get nothing from that node, so a unit that cannot leave its data is no reason to stay. */
  readonly isUnusable?: boolean;
}

/** The limit on how often a list of bans is halved. Each split costs two runs of the scheduler. */
const splitsMax = 16;

/**
 * Returns the question with only the bans that stop nothing. The others become `lost`, which is only reported. `decide`
 * runs the scheduler.
 */
export function withHarmlessBans(question: CrmQuestion, decide: (question: CrmQuestion) => Decision): CrmQuestion {
  const bans = question.nodes.flatMap(bansOf);
  if (bans.length === 0) return question;
  return withOnly(
    question,
    harmlessBans(bans, (tried) => decide(withOnly(question, tried))),
  );
}

/** Returns those of the bans that together stop nothing. `decideWith` runs the scheduler with some of them. */
export function harmlessBans<Kind extends Ban>(
  proposed: readonly Kind[],
  decideWith: (bans: readonly Kind[]) => Decision,
): readonly Kind[] {
  // Bans from a node on which the address does not run are tried first, because they move nothing. If a group has lost
  // a carrier on each node, those bans are then kept, and the group is not moved to a node that is no better.
  const bans = proposed.toSorted((left, right) => Number(left.runsThere) - Number(right.runsThere));
  if (bans.length === 0) return bans;
  const withoutBans = decideWith([]);
  const isHarmless = (tried: readonly Kind[]): boolean =>
    runsAsMuch(
      decideWith(tried),
      withoutBans,
      tried.every(({ isUnusable }) => isUnusable),
    );
  let splitsLeft = splitsMax;
  // Halving keeps the number of scheduler runs small when hundreds of addresses share one cable.
  const add = (kept: readonly Kind[], untried: readonly Kind[]): readonly Kind[] => {
    if (isHarmless([...kept, ...untried])) return [...kept, ...untried];
    // A single harmful ban is dropped. Once the splits are used up, the whole list is dropped, which moves nothing.
    if (untried.length === 1 || --splitsLeft < 0) return kept;
    const half = Math.ceil(untried.length / 2);
    return add(add(kept, untried.slice(0, half)), untried.slice(half));
  };
  const [kept, stopped] = [add([], bans), stoppedKeys(withoutBans)];
  return kept.some(({ resource }) => stopped.has(resource)) ? withoutNeedlessMoves(kept, decideWith) : kept;
}

/**
 * Drops the bans of resources that stay stopped, if that only saves moves. No client gains from such a move, and an
 * administrator who has stopped a group may be working on its volume.
 */
function withoutNeedlessMoves<Kind extends Ban>(
  bans: readonly Kind[],
  decideWith: (bans: readonly Kind[]) => Decision,
): readonly Kind[] {
  const withAll = decideWith(bans);
  const stopped = stoppedKeys(withAll);
  const needed = bans.filter(({ resource, mustLeave }) => mustLeave === true || !stopped.has(resource));
  const withNeeded = decideWith(needed);
  const [moved, stillMoved] = [movedKeys(withAll), movedKeys(withNeeded)];
  const savesMoves = stillMoved.length < moved.length && stillMoved.every((key) => moved.includes(key));
  return savesMoves && runsAsMuch(withNeeded, withAll) ? needed : bans;
}

function runsAsMuch(decision: Decision, other: Decision, mayLeaveData = false): boolean {
  const counts = runningCounts(decision);
  const { primitives, nodes } = decision.cluster;
  const staying = mayLeaveData ? primitives.filter((one) => mayBeSkipped(one, nodes)).map(({ name }) => name) : [];
  return [...runningCounts(other)].every(([key, count]) => (counts.get(key) ?? 0) >= count || staying.includes(key));
}

function stoppedKeys(decision: Decision): ReadonlySet<string> {
  const stopped = decision.cluster.primitives.filter((primitive) => outcomeOf(decision, primitive).to === undefined);
  return new Set(stopped.map(resourceKeyOf));
}

/** Returns the resources and promoted roles that leave a node in the transition. */
function movedKeys(decision: Decision): readonly string[] {
  return decision.cluster.primitives.flatMap((primitive) => {
    const { from, to, promoted } = outcomeOf(decision, primitive);
    const key = resourceKeyOf(primitive);
    return [
      ...(from.some((node) => node !== to) ? [key] : []),
      ...(isPromotedNow(primitive) && !promoted ? [roleKey(key)] : []),
    ];
  });
}

function bansOf({ name, noCarrier = {}, resources }: CrmNode): Ban[] {
  return Object.keys(noCarrier)
    .filter((address) => noCarrier[address] === 'avoided')
    .map((address) => ({
      node: name,
      resource: address,
      runsThere: (resources[address] ?? 'stopped') !== 'stopped',
      isUnusable: true,
    }));
}

/** Returns the question in which exactly these bans are `avoided`, and all other addresses without a carrier `lost`. */
function withOnly(question: CrmQuestion, bans: readonly Ban[]): CrmQuestion {
  const nodes = question.nodes.map((node): CrmNode => {
    const banned = new Set(bans.filter((ban) => ban.node === node.name).map(({ resource }) => resource));
    const states = Object.keys(node.noCarrier ?? {}).map((address) => [
      address,
      banned.has(address) ? 'avoided' : 'lost',
    ]);
    return { ...node, noCarrier: Object.fromEntries(states) };
  });
  return { ...question, nodes };
}

/** Returns how many instances of each resource, and of its promoted role, run after the transition. */
function runningCounts(decision: Decision): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  const count = (key: string): void => void counts.set(key, (counts.get(key) ?? 0) + 1);
  for (const primitive of decision.cluster.primitives) {
    // `to` is the node on which the instance ends up, or undefined if it ends up stopped. `roleKey` gives the promoted
    // role a count of its own.
    const { to, promoted } = outcomeOf(decision, primitive);
    if (to !== undefined) count(primitive.name);
    if (promoted) count(roleKey(primitive.name));
  }
  return counts;
}
