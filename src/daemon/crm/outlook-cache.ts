/**
 * Keeps the scheduler's outlook (ports/outlook.ts) for the status. Each node asks its own planner, and only when the
 * situation has changed, so an idle pair causes no run of the scheduler. The situation is the state of both nodes, in
 * the form of a request for a plan.
 *
 * After a change, the previous outlook stands for a few seconds while the next is computed, or every commit would cause
 * a warning. After that, or once the planner is lost, there is none, and the status says so.
 */
import { basisOf } from '../../core/node/crm/question.ts';
import type { CrmQuestion } from '../../core/node/crm-plan.ts';
import type { Outlook } from '../../ports/outlook.ts';

export interface OutlookCacheParts {
  readonly situation: () => CrmQuestion | undefined;
  /** `planning`: the core waits for a plan. `acting`: a plan or an operation is in progress. */
  readonly activity: () => 'planning' | 'acting' | 'idle';
  /** Whether one node alone would have quorum. A reload can change that. */
  readonly isTwoNode: () => boolean;
  readonly ask: (question: CrmQuestion, isTwoNode: boolean) => void;
  readonly nowMs: () => number;
}

/** How long an outdated outlook stands, in addition to twice the time that it took to compute. */
const graceMs = 5000;
/** How long actions in progress put off a request, so that a failover has the planner and the CPU to itself. */
const deferMs = 2000;
/** The time after which a request counts as lost, and is repeated. */
const retryMs = 20_000;
/** How long a reader of the status waits for an outlook that is being computed. */
const waitMs = 1000;

interface Request {
  readonly id: number;
  readonly basis: string;
  readonly atMs: number;
}

export class OutlookCache {
  readonly #parts: OutlookCacheParts;
  #lastId = 0;
  #pending: Request | undefined;
  #known: { readonly request: Request; readonly outlook: Outlook; readonly tookMs: number } | undefined;
  /** The time at which the known outlook was first found not to fit the situation. */
  #outdatedSinceMs: number | undefined;
  readonly #waiting = new Set<() => void>();

  constructor(parts: OutlookCacheParts) {
    this.#parts = parts;
  }

  get outlook(): Outlook | undefined {
    if (this.#known === undefined) return undefined;
    const outdatedMs = this.#outdatedSinceMs === undefined ? 0 : this.#parts.nowMs() - this.#outdatedSinceMs;
    return outdatedMs > graceMs + 2 * this.#known.tookMs ? undefined : this.#known.outlook;
  }

  /** The time until `refresh` has work to do, if the situation stays the same. It may be infinite. */
  get msUntilDue(): number {
    if (this.#known === undefined || this.#outdatedSinceMs !== undefined) return 0;
    const { request, outlook } = this.#known;
    return request.atMs + (outlook.recheckInMs ?? Number.POSITIVE_INFINITY) - this.#parts.nowMs();
  }

  /** Requests a new outlook if the known one is outdated. It is called after changes, and when it is due. */
  refresh(): void {
    const { situation, activity, ask, nowMs } = this.#parts;
    const question = situation();
    if (question === undefined) return;
    const isTwoNode = this.#parts.isTwoNode();
    const basis = `${isTwoNode} ${basisOf(question)}`;
    const atMs = nowMs();
    const { request, outlook } = this.#known ?? {};
    if (request?.basis === basis && atMs - request.atMs < (outlook?.recheckInMs ?? Number.POSITIVE_INFINITY)) {
      this.#outdatedSinceMs = undefined;
      return;
    }
    this.#outdatedSinceMs ??= atMs;
    if (this.#pending !== undefined && atMs - this.#pending.atMs < retryMs) return;
    if (activity() === 'planning' || (activity() === 'acting' && atMs - this.#outdatedSinceMs < deferMs)) return;
    this.#pending = { id: ++this.#lastId, basis, atMs };
    ask({ ...question, id: this.#lastId }, isTwoNode);
  }

  /** Resolves when the outlook is as current as it can be made within a moment. */
  whenCurrent(): Promise<void> {
    this.refresh();
    if (this.#pending === undefined || this.#parts.nowMs() - this.#pending.atMs > graceMs) return Promise.resolve();
    return new Promise((resolve) => {
      const done = (): void => {
        clearTimeout(timer);
        this.#waiting.delete(done);
        resolve();
      };
      const timer = setTimeout(done, waitMs);
      this.#waiting.add(done);
    });
  }

  /** Receives the planner's answer. It has no outlook if the planner already has another configuration. */
  accept(id: number, outlook: Outlook | undefined): void {
    const request = this.#pending;
    if (request?.id !== id) return;
    this.#pending = undefined;
    if (outlook !== undefined) {
      this.#known = { request, outlook, tookMs: this.#parts.nowMs() - request.atMs };
      this.#outdatedSinceMs = undefined;
    }
    for (const done of this.#waiting) done();
  }

  /** Called when the planner has been lost. Without it nothing would be taken over, whatever it said last. */
  clear(): void {
    this.#known = undefined;
    this.#pending = undefined;
  }
}
