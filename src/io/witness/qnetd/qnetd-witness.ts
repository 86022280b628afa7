/**
 * Implements the `Witness` port with corosync-qnetd. It runs in the witness client process.
 *
 * qnetd keeps no state: it gives its vote to one of the connected members. A node is a member only while it claims, so
 * the first node to claim has the vote until it releases it, stops claiming or loses its connection. A node that is no
 * member cannot see the vote, so `check`, `release` and `create` answer `nobody`. No request can take the vote from a
 * connected peer, so `seize` is the same as `claim`.
 */
import { failure, type Problem } from '../../../core/base/result.ts';
import { qnetdTiming } from '../../../core/config/runtime/qnetd-timing.ts';
import type { WitnessConfiguration } from '../../../core/config/runtime/witness.ts';
import { asksForVote, type WitnessAnswer, type WitnessRequest } from '../../../core/lease/witness-request.ts';
import type { Witness, WitnessIdentity } from '../../../ports/witness.ts';
import { Dialer, type DialOptions } from '../dial/dialer.ts';
import { serverErrors } from './codec.ts';
import { Connector } from './connector.ts';
import { type Member, memberOf, memberTimes } from './member.ts';
import { Membership } from './membership.ts';
import { TrialMembership } from './trial-membership.ts';

/**
 * A restarted server gives the vote to the first node that returns. The holder retries quickly and the loser joins late,
 * so that the resources stay where they are. Safety does not depend on this.
 */
const rejoinMs = { holderInterval: 100, loserDelay: 500 };

export interface QnetdOptions extends DialOptions {
  /** Each new membership takes its times from this. Without it, they are the shortest. */
  readonly deadtimeMs?: () => number;
  /** Competes for the trial vote. Only one process of a node can do that. */
  readonly joinsTrial?: boolean;
}

export function openQnetd(
  configuration: WitnessConfiguration,
  identity: WitnessIdentity,
  options: QnetdOptions = {},
): Witness {
  const member = memberOf(configuration.addresses[0] ?? '', configuration.name, identity);
  return new QnetdWitness(
    member,
    new Connector(member, configuration.credentialsDirectory, new Dialer(options)),
    options,
  );
}

class QnetdWitness implements Witness {
  readonly #member: Member;
  readonly #connector: Connector;
  readonly #trial: TrialMembership | undefined;
  readonly #deadtimeMs: () => number;
  /** The server's `heartbeat_interval_max` is below the interval that the deadtime calls for. */
  #isHeartbeatLimited = false;
  #membership: Membership | undefined;
  /** The last answer to a claim, while the node keeps claiming. */
  #lastHolder: string | undefined;
  /** The tenure in which the previous answer was given, if that was `self`. */
  #confirmedTenure: symbol | undefined;
  #leaveTimer: NodeJS.Timeout | undefined;
  #rejoinTimer: NodeJS.Timeout | undefined;
  #previousAnswer: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  constructor(member: Member, connector: Connector, { joinsTrial, deadtimeMs = () => 0 }: QnetdOptions) {
    this.#deadtimeMs = deadtimeMs;
    this.#member = member;
    this.#connector = connector;
    this.#trial = joinsTrial === true ? new TrialMembership(member, connector) : undefined;
  }

  ask(request: WitnessRequest, timeoutMs: number): Promise<WitnessAnswer> {
    const isClaim = asksForVote(request);
    let timer: NodeJS.Timeout | undefined;
    let hasTimedOut = false;
    const timeout = new Promise<WitnessAnswer>((resolve) => {
      timer = setTimeout(() => {
        hasTimedOut = true;
        resolve({ ok: false, problem: this.#delayProblem() });
      }, timeoutMs);
    });
    // A request that has timed out in the queue still takes effect, in its turn.
    const finished = this.#previousAnswer.then(async () => {
      const answer = await Promise.race([isClaim ? this.#claim(() => hasTimedOut) : this.#check(), timeout]);
      clearTimeout(timer);
      // A hung daemon must not keep the vote.
      const { claimGapMs } = qnetdTiming(this.#deadtimeMs());
      if (isClaim && !this.#isClosed) this.#leaveTimer = setTimeout(() => this.#leave(), claimGapMs);
      return this.#withContinuity(answer);
    });
    this.#previousAnswer = finished;
    return Promise.race([finished, timeout]);
  }

  close(): void {
    this.#isClosed = true;
    this.#leave();
    this.#trial?.leave();
    this.#connector.close();
  }

  #withContinuity(answer: WitnessAnswer): WitnessAnswer {
    const previous = this.#confirmedTenure;
    this.#confirmedTenure = answer.ok && answer.holder === 'self' ? this.#membership?.tenure : undefined;
    const isUnbroken = previous !== undefined && previous === this.#confirmedTenure;
    return answer.ok && isUnbroken ? { ...answer, isUnbroken } : answer;
  }

  async #check(): Promise<WitnessAnswer> {
    this.#leave();
    const check = this.#connector.check();
    const [checked, trial] = await Promise.all([check, this.#trial?.voteDuring(check)]);
    if (!checked.ok) return checked;
    const id = this.#connector.serverId;
    return { ok: true, holder: 'nobody', ...(id === undefined ? {} : { source: { id, ...(trial && { trial }) } }) };
  }

  /** A claim that times out leaves the membership as it is, because the server may only be slow. */
  async #claim(hasTimedOut: () => boolean): Promise<WitnessAnswer> {
    clearTimeout(this.#leaveTimer);
    let answer = await this.#join().claim();
    // An idle connection may have been dead for some time. That says nothing about a new one.
    const isLost = !answer.ok && answer.problem.code === 'qnetd-connection-lost';
    const isLimited = !answer.ok && answer.problem.fields['error'] === serverErrors.invalidHeartbeat;
    this.#isHeartbeatLimited ||= isLimited;
    if ((isLost || isLimited) && !hasTimedOut() && !this.#isClosed) answer = await this.#join().claim();
    if (answer.ok) this.#lastHolder = answer.holder;
    return answer;
  }

  /** Returns the current membership, and begins one if there is none. */
  #join(): Membership {
    if (this.#membership?.hasEnded === false) return this.#membership;
    clearTimeout(this.#rejoinTimer);
    const delayMs = this.#lastHolder === 'peer' ? rejoinMs.loserDelay : 0;
    const member = this.#isHeartbeatLimited ? this.#member : { ...this.#member, ...memberTimes(this.#deadtimeMs()) };
    this.#membership = new Membership(member, this.#connector.take(), delayMs, () => {
      if (this.#lastHolder === 'self') this.#rejoinTimer = setTimeout(() => this.#join(), rejoinMs.holderInterval);
    });
    return this.#membership;
  }

  #leave(): void {
    clearTimeout(this.#leaveTimer);
    clearTimeout(this.#rejoinTimer);
    this.#lastHolder = undefined;
    this.#membership?.leave();
    this.#membership = undefined;
  }

  #delayProblem(): Problem {
    return this.#membership?.delayProblem() ?? failure('witness-timeout', { address: this.#member.address }).problem;
  }
}
