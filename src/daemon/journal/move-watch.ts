/**
 * Follows where each group runs, and what was wrong there when it left, for the milestone `moved`. It only reads the state
 * after each step, so a replay and the decisions do not depend on it.
 */
import { type Microseconds, usPerMs } from '../../core/base/types.ts';
import { instanceOf } from '../../core/config/crm-configuration.ts';
import {
  findingsAttribute,
  requestOutageMs,
  startingAttribute,
  unansweredAttribute,
} from '../../core/findings/report.ts';
import { sicknessOf } from '../../core/health/report.ts';
import type { Episode } from '../../core/journal/waterfall.ts';
import type { GroupState } from '../../core/node/groups/group-state.ts';
import { reportingNameOf } from '../../core/node/groups/replication-reports.ts';
import type { Move } from '../../core/node/milestones.ts';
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
  trouble?: Episode['trouble'];
  /** The beginning of the trouble that has moved the group here, until it has served. */
  formerUs?: Microseconds | undefined;
  /** When a start on the other node has ended without success. */
  failedUs?: Microseconds | undefined;
  /** The state of the group on the other node in the last step. */
  there?: string;
}

const findingUs = requestOutageMs * usPerMs;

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
      const known = this.#places.get(group);
      const place = known && (returning(state, group, known) ?? known);
      if (place !== undefined) {
        this.#places.set(group, place);
        this.#follow(state, group, place);
        const { side, leftUs, releasedUs, trouble } = place;
        const there = ownershipOn(state, otherSide(side), group.key);
        const hasAdvanced = there !== place.there && (there === 'starting' || there === 'running');
        if (place.there === 'starting') place.failedUs = nowUs;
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
      if (side !== undefined) this.#places.set(group, { side, formerUs: place?.trouble?.sinceUs });
    }
    return moves;
  }

  #follow(state: NodeState, group: GroupState, place: Place): void {
    const { nowUs, options, recovery } = state;
    const { side } = place;
    const ownership = ownershipOn(state, side, group.key);
    if (ownership === 'running') place.leftUs = place.releasedUs = place.failedUs = undefined;
    else place.leftUs ??= nowUs;
    if (place.releasedUs !== undefined) return;
    if (!isHeld(ownership)) place.releasedUs = nowUs;
    const first = recovery?.cases.size ? serviceOf(state, group.key)?.keys[0] : undefined;
    const concerns = (one: Case): boolean =>
      one.side === side && (one.source === 'host' || one.moving.includes(first!));
    const cases = first === undefined ? [] : [...recovery!.cases.values()].filter(concerns);
    const has = (attributeOf: (instance: string) => string, start = ''): boolean =>
      group.configuration.resources.some((one) =>
        hiddenOn(state, side)
          .get(attributeOf(instanceOf(reportingNameOf(one))))
          ?.startsWith(start),
      );
    // The most serious finding comes first.
    const hasOutage = has(findingsAttribute, 'outage');
    // A restart or a probe withdraws the finding for a moment, but a new outage is not reported this soon.
    if (nowUs - (place.wellUs ?? nowUs) >= findingUs) place.outageUs = place.formerUs = undefined;
    if (hasOutage) place.outageUs ??= place.formerUs ?? nowUs - (has(unansweredAttribute) ? findingUs : 0);
    const isWell = ownership === 'running' && !hasOutage && !has(startingAttribute);
    place.wellUs = isWell ? (place.wellUs ?? nowUs) : undefined;
    const hasFailed = ownership === 'startFailed' || hasPresentFailure(state, side, group.key);
    // A restart by the arbiter counts as a failure, which may move the group too.
    const acted = cases.find(({ order }) => order) ?? cases.find(({ restartedUs }) => hasFailed && restartedUs);
    const earlier = [place.leftUs, place.outageUs, place.trouble?.sinceUs];
    const since = (...times: (Microseconds | undefined)[]): Microseconds =>
      Math.min(nowUs, ...[...earlier, ...times].filter((us) => us !== undefined));
    if (acted !== undefined) {
      const sinceUs = since(acted.sinceUs, acted.source === 'host' ? this.#symptomUs[side] : undefined);
      place.trouble = { cause: acted.cause, source: acted.source, sinceUs, noticedUs: acted.order?.atUs ?? nowUs };
    } else if (hasFailed)
      place.trouble ??= {
        cause: `${instanceOf(group.key)} failed on ${options[side]}`,
        sinceUs: since(),
        noticedUs: place.leftUs ?? nowUs,
      };
    else if (ownership === 'running') place.trouble = undefined;
  }
}

/** A group that starts on its former node after a failed move makes a second move within the same outage. */
function returning(state: NodeState, { key }: GroupState, { side, failedUs, trouble }: Place): Place | undefined {
  if (failedUs === undefined || trouble === undefined || ownershipOn(state, side, key) !== 'starting') return undefined;
  const cause = `${instanceOf(key)} did not start on ${state.options[otherSide(side)]}`;
  const failure = { cause, sinceUs: trouble.sinceUs, noticedUs: failedUs };
  return { side: otherSide(side), leftUs: failedUs, releasedUs: failedUs, trouble: failure };
}

function hasPresentFailure({ crm, peer }: NodeState, side: Side, key: string): boolean {
  const failures = (side === 'self' ? crm : peer.report?.crm)?.failures ?? [];
  return failures.some(({ resource, isPresent }) => isPresent && instanceOf(resource) === instanceOf(key));
}
