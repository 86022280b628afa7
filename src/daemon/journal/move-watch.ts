/**
 * Follows where each group runs, and what was wrong there when it left, for the milestone `moved`. It only reads the state
 * after each step, so a replay and the decisions do not depend on it.
 */
import { type Microseconds, usPerMs } from '../../core/base/types.ts';
import { instanceOf } from '../../core/config/crm-configuration.ts';
import { findingsAttribute, requestOutage } from '../../core/findings/report.ts';
import { sicknessOf } from '../../core/health/report.ts';
import type { GroupState } from '../../core/node/groups/group-state.ts';
import { reportingNameOf } from '../../core/node/groups/replication-reports.ts';
import type { Move, Trouble } from '../../core/node/milestones.ts';
import { isHeld } from '../../core/node/ownership/ownership-state.ts';
import { hiddenOn } from '../../core/node/recovery/complaint.ts';
import { type Case, otherSide, type Side, sides } from '../../core/node/recovery/recovery-state.ts';
import { ownershipOn, serviceOf } from '../../core/node/recovery/services.ts';
import { type NodeState, stageOf } from '../../core/node/state.ts';

/** The node on which a group has last run. */
interface Place {
  readonly side: Side;
  leftUs?: Microseconds | undefined;
  releasedUs?: Microseconds | undefined;
  /** Since when an agent has reported an outage, or a request has failed. */
  outageUs?: Microseconds | undefined;
  /** Since when the group has run without a sign of an outage. */
  wellUs?: Microseconds | undefined;
  trouble?: Trouble | undefined;
  /** The state of the group on the other node in the last step. */
  there?: string;
}

const findingUs = requestOutage.afterMs * usPerMs;

export class MoveWatch {
  readonly #places = new WeakMap<GroupState, Place>();
  #idle: NodeState['idle'];
  readonly #symptomUs: Partial<Record<Side, Microseconds | undefined>> = {};

  /** Returns a move when its start begins, and again when the group runs. */
  afterStep(state: NodeState): Move[] {
    const { nowUs, options, idle } = state;
    // The step has skipped the rules (node/idle.ts).
    if (idle !== undefined && idle === this.#idle) return [];
    this.#idle = idle;
    for (const side of sides) {
      // A service keeps serving beside a silent systemd.
      const counts = state.recovery?.hasSymptom[side] && sicknessOf(hiddenOn(state, side))?.kind !== 'systemd';
      this.#symptomUs[side] = counts ? (this.#symptomUs[side] ?? nowUs) : undefined;
    }
    const moves: Move[] = [];
    for (const group of state.groups) {
      if (group.isShared) continue;
      const place = this.#places.get(group);
      if (place !== undefined) {
        this.#follow(state, group, place);
        const { side, leftUs, releasedUs, trouble } = place;
        const there = ownershipOn(state, otherSide(side), group.key);
        const hasAdvanced = there !== place.there && (there === 'starting' || there === 'running');
        place.there = there;
        if (leftUs === undefined || releasedUs === undefined) continue;
        if (hasAdvanced)
          moves.push({
            kind: 'moved',
            us: nowUs,
            from: options[side],
            group: group.key,
            leftUs,
            releasedUs,
            ...(trouble && { trouble }),
          });
        // A node that has stopped the group in a stall or a split has handed nothing over.
        if (side === 'self' && (state.peer.presence !== 'up' || stageOf(state) !== 'member'))
          this.#places.delete(group);
      }
      const side = sides.find((one) => ownershipOn(state, one, group.key) === 'running');
      if (side !== undefined) this.#places.set(group, { side });
    }
    return moves;
  }

  #follow(state: NodeState, group: GroupState, place: Place): void {
    const { nowUs, options, recovery } = state;
    const { side } = place;
    const ownership = ownershipOn(state, side, group.key);
    if (ownership === 'running') place.leftUs = place.releasedUs = undefined;
    else place.leftUs ??= nowUs;
    if (place.releasedUs !== undefined) return;
    if (!isHeld(ownership)) place.releasedUs = nowUs;
    const first = recovery?.cases.size ? serviceOf(state, group.key)?.keys[0] : undefined;
    const concerns = (one: Case): boolean =>
      one.side === side && (one.source === 'host' || one.moving.includes(first!));
    const cases = first === undefined ? [] : [...recovery!.cases.values()].filter(concerns);
    const outage = outageOf(state, side, group);
    const isOfRequest = outage?.startsWith(`outage: ${requestOutage.prefix} `);
    // A restart or a probe withdraws the finding for a moment, but a new outage is not reported this soon.
    if (nowUs - (place.wellUs ?? nowUs) >= findingUs) place.outageUs = undefined;
    if (outage !== undefined) place.outageUs ??= nowUs - (isOfRequest ? findingUs : 0);
    place.wellUs = ownership === 'running' && outage === undefined ? (place.wellUs ?? nowUs) : undefined;
    const hasFailed = ownership === 'startFailed' || hasPresentFailure(state, side, group.key);
    // A restart by the arbiter counts as a failure, which may move the group too.
    const acted = cases.find(({ order }) => order) ?? cases.find(({ restartedUs }) => hasFailed && restartedUs);
    const earlier = [place.leftUs, place.outageUs, place.trouble?.sinceUs];
    const since = (...times: (Microseconds | undefined)[]): Microseconds =>
      Math.min(nowUs, ...[...earlier, ...times].filter((us) => us !== undefined));
    if (acted !== undefined) {
      const sinceUs = since(acted.sinceUs, acted.source === 'host' ? this.#symptomUs[side] : undefined);
      place.trouble = { cause: acted.cause, sinceUs, noticedUs: acted.order?.atUs ?? nowUs };
    } else if (hasFailed)
      place.trouble ??= {
        cause: `${instanceOf(group.key)} failed on ${options[side]}`,
        sinceUs: since(),
        noticedUs: place.leftUs ?? nowUs,
      };
    else if (ownership === 'running') place.trouble = undefined;
  }
}

function outageOf(state: NodeState, side: Side, { configuration }: GroupState): string | undefined {
  const hidden = hiddenOn(state, side);
  // The most serious finding comes first.
  return configuration.resources
    .map((one) => hidden.get(findingsAttribute(instanceOf(reportingNameOf(one)))))
    .find((findings) => findings?.startsWith('outage'));
}

function hasPresentFailure({ crm, peer }: NodeState, side: Side, key: string): boolean {
  const failures = (side === 'self' ? crm : peer.report?.crm)?.failures ?? [];
  return failures.some(({ resource, isPresent }) => isPresent && instanceOf(resource) === instanceOf(key));
}
