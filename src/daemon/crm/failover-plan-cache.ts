/**
 * The planner's answer to a question that will come: what if the other node were gone? It is asked while both are at rest, on both
 * nodes, so that a takeover does not wait for the planner. The core knows nothing of it: it asks as always, and where the
 * situation is the one that was foreseen the answer is there at once. Whether anything may start the ownership gate decides then.
 */

import { basisOf } from '../../core/node/crm/question.ts';
import type { CrmNode, CrmPlan, CrmQuestion } from '../../core/node/crm-plan.ts';

export interface FailoverPlanCacheParts {
  /** As things are; `undefined`: no part in crm mode yet. */
  readonly situation: () => CrmQuestion | undefined;
  readonly ask: (question: CrmQuestion) => void;
  /** One node of two may go on alone. */
  readonly isTwoNode: () => boolean;
  readonly nowMs: () => number;
}

export class FailoverPlanCache {
  readonly #parts: FailoverPlanCacheParts;
  #basis = '';
  /** Counts down from 0: of questions that the core asks the first has number 1. */
  #lastId = 1;
  #plan: { readonly plan: CrmPlan; readonly sinceMs: number } | undefined;
  /** The core waits for an answer: nothing else is asked meanwhile. */
  #isBusy = false;

  constructor(parts: FailoverPlanCacheParts) {
    this.#parts = parts;
  }

  /** Now and then: has anything changed since the last look? */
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

  /** False: the core has asked for it. */
  acceptPlan(plan: CrmPlan): boolean {
    if (plan.id > 0) {
      this.#isBusy = false;
      return false;
    }
    // A planner that is late may still answer what was asked before.
    if (plan.id === this.#lastId) this.#plan = { plan, sinceMs: this.#parts.nowMs() };
    return true;
  }

  /** The answer to what the core asks now, if it is known. */
  cachedPlanFor(question: CrmQuestion): CrmPlan | undefined {
    const isKnown = this.#plan !== undefined && !this.#isExpired() && withoutId(question) === this.#basis;
    this.#isBusy = !isKnown;
    return isKnown ? { ...this.#plan!.plan, id: question.id } : undefined;
  }

  /** The planner is gone, and what it was asked with it. */
  clear(): void {
    this.#basis = '';
    this.#plan = undefined;
    this.#isBusy = false;
  }

  /** Time alone has changed the answer. */
  #isExpired(): boolean {
    if (this.#plan === undefined) return false;
    const { plan, sinceMs } = this.#plan;
    return plan.recheckInMs !== undefined && this.#parts.nowMs() - sinceMs >= plan.recheckInMs;
  }
}

function withoutPeer(question: CrmQuestion | undefined, isTwoNode: boolean): CrmQuestion | undefined {
  const [own, peer] = question?.nodes ?? [];
  if (question === undefined || own === undefined || peer === undefined) return undefined;
  if (!isIdle(own) || !isIdle(peer)) return undefined;
  const gone: CrmNode = { name: peer.name, state: 'gone', resources: {}, failures: [], attributes: {} };
  return { ...question, quorum: isTwoNode, nodes: [own, gone] };
}

const withoutId = ({ id: _, ...question }: CrmQuestion): string => basisOf(question);

const isIdle = ({ state, resources }: CrmNode): boolean =>
  state === 'member' && !Object.values(resources).includes('changing');
