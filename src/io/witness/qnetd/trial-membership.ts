/**
 * Competes for a vote that permits nothing, so that the nodes learn whether they reach the same qnetd: if both win it,
 * they do not. The certificate cannot show that, because a copy of the server has it too.
 *
 * The trial needs a cluster of its own, or it would take the real vote. qnetd matches the client's certificate against
 * the cluster name without regard to case, as for a host name. So the trial uses the pair's name with the case of its
 * last letter changed.
 */
import type { TrialVote } from '../../../core/lease/witness-request.ts';
import { within } from '../within.ts';
import type { Connector } from './connector.ts';
import type { Member } from './member.ts';
import { Membership } from './membership.ts';

/** Nothing waits for the server to drop this member, so it can send few messages. */
const times = { heartbeatMs: 8000, echoMs: 2400 };
/** How much longer than the check the trial may take. A claim would have to wait for it. */
const graceMs = 50;
/** A server that passes this many checks in a row, and ends the trial each time, does not permit one. */
const refusalsMax = 3;

export class TrialMembership {
  readonly #member: Member | undefined;
  readonly #connector: Connector;
  #current: { readonly membership: Membership; readonly renewals: number } | undefined;
  #refusals = 0;

  constructor(member: Member, connector: Connector) {
    const name = member.name.replace(/[a-z](?=[^a-z]*$)/i, (letter) =>
      letter === letter.toLowerCase() ? letter.toUpperCase() : letter.toLowerCase(),
    );
    this.#member = name === member.name ? undefined : { ...member, name, ...times };
    this.#connector = connector;
  }

  /** Asks for the trial vote while a check of the server runs. Returns `undefined` if no trial is possible. */
  async voteDuring(check: Promise<{ readonly ok: boolean }>): Promise<TrialVote | undefined> {
    const claim = this.#join()?.claim();
    const { ok } = await check;
    if (!ok) this.#refusals = 0;
    if (!ok || claim === undefined) return undefined;
    const answer = await within(graceMs, claim);
    if (answer?.ok !== true) return 'open';
    this.#refusals = 0;
    return answer.holder === 'self' ? 'won' : 'lost';
  }

  leave(): void {
    this.#current?.membership.leave();
  }

  /** Joins again with each new spare connection, because the address may lead to another server by then. */
  #join(): Membership | undefined {
    if (this.#member === undefined) return undefined;
    const { renewals } = this.#connector;
    if (this.#current?.renewals !== renewals) this.#refusals = 0;
    else if (!this.#current.membership.hasEnded) return this.#current.membership;
    else if (++this.#refusals >= refusalsMax) return undefined;
    this.leave();
    const membership = new Membership(this.#member, this.#connector.open(this.#member.name), 0, () => undefined);
    this.#current = { membership, renewals };
    return membership;
  }
}
