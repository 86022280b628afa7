/**
 * Precomputes the plan for a failure of the peer in crm mode, so that a takeover does not wait for the planner. While
 * both nodes are idle, each asks its planner what to do if the other were gone. If the core later requests a plan for
 * exactly that situation, it gets the cached one at once. The core does not know about the cache, and every start still
 * passes the ownership gate.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. The core is the daemon's pure
 * logic, and its gate is the one check that every start passes. A question is a request for a plan, with the state of
 * both nodes, this node first.
 */

import { basisOf } from '../../core/node/crm/question.ts';
import type { CrmNode, CrmPlan, CrmQuestion } from '../../core/node/crm-plan.ts';

export interface FailoverPlanCacheParts {
  /** Returns the current situation as a request for a plan, or undefined if the node is not ready for one. */
  readonly situation: () => CrmQuestion | undefined;
  readonly ask: (question: CrmQuestion) => void;
  /** Returns true if one node alone has quorum (`two_node on`). */
  readonly isTwoNode: () => boolean;
  readonly nowMs: () => number;
}

export class FailoverPlanCache {
  readonly #parts: FailoverPlanCacheParts;
  /** The cache's last question as text, without its ID and the ages of failures, for comparison with later ones. */
  #basis = '';
  /** The ID of the cache's last request. These IDs count down from 0, while those of the core count up from 1. */
  #lastId = 1;
  #plan: { readonly plan: CrmPlan; readonly sinceMs: number } | undefined;
  /** True while the core waits for a plan. The cache makes no request meanwhile. */
  #isBusy = false;

  constructor(parts: FailoverPlanCacheParts) {
    this.#parts = parts;
  }

  /** Requests a new plan if the situation has changed or the cached plan has expired. It is called after changes. */
  refresh(): void {
    const withPeerGone = this.#isBusy ? undefined : withoutPeer(this.#parts.situation(), this.#parts.isTwoNode());
    if (withPeerGone === undefined) return;
    const question = { ...withPeerGone, id: this.#lastId - 1 };
    const basis = withoutId(question);
    if (basis === this.#basis && !this.#isExpired()) return;
    this.#basis = basis;
    this.#lastId = question.id;
    this.#plan = undefined;
    this.#parts.ask(question);
  }

  /** The time until the cached plan expires. It is infinite if there is none, or if it never expires. */
  get msUntilDue(): number {
    const { plan, sinceMs = 0 } = this.#plan ?? {};
    return sinceMs + (plan?.recheckInMs ?? Number.POSITIVE_INFINITY) - this.#parts.nowMs();
  }

  /** Receives a plan from the planner. Returns false if it answers a request of the core, and so must be passed on. */
  acceptPlan(plan: CrmPlan): boolean {
    if (plan.id > 0) {
      this.#isBusy = false;
      return false;
    }
    // A slow planner may still be answering an older request.
    if (plan.id === this.#lastId) this.#plan = { plan, sinceMs: this.#parts.nowMs() };
    return true;
  }

  /**
   * Returns the cached plan if it was computed for exactly this request. Otherwise the caller must ask the planner, and
   * the cache makes no request of its own until that plan arrives.
   */
  cachedPlanFor(question: CrmQuestion): CrmPlan | undefined {
    const isKnown = this.#plan !== undefined && !this.#isExpired() && withoutId(question) === this.#basis;
    this.#isBusy = !isKnown;
    return isKnown ? { ...this.#plan!.plan, id: question.id } : undefined;
  }

  /** Clears the cache after the planner has been lost, along with its pending requests. */
  clear(): void {
    this.#basis = '';
    this.#plan = undefined;
    this.#isBusy = false;
  }

  /** Returns true if the plan's recheck time has passed, for example because of a time-based rule. */
  #isExpired(): boolean {
    return this.msUntilDue <= 0;
  }
}

function withoutPeer(question: CrmQuestion | undefined, isTwoNode: boolean): CrmQuestion | undefined {
  const [own, peer] = question?.nodes ?? [];
  if (question === undefined || own === undefined || peer === undefined) return undefined;
  // The digest is empty until there is a CIB, and the planner answers no request without one.
  if (question.configuration === '' || !isIdle(own) || !isIdle(peer)) return undefined;
  // `gone` describes a peer that is offline and needs no fencing, or no more of it.
  const gone: CrmNode = { name: peer.name, state: 'gone', resources: {}, failures: [], attributes: {} };
  return { ...question, quorum: isTwoNode, nodes: [own, gone] };
}

const withoutId = ({ id: _, ...question }: CrmQuestion): string => basisOf(question);

/** Returns whether the node is a member with no operation in progress (`changing`). */
const isIdle = ({ state, resources }: CrmNode): boolean =>
  state === 'member' && !Object.values(resources).includes('changing');
