/**
 * Lets the pair send each verdict once. A node reports each delivery to its peer, which then leaves that recipient out.
 * So a recipient that only one node knows or reaches still gets the alert.
 */
import type { VerdictAlert } from '../../protocol/alerts.ts';
import { remember } from './pending.ts';

/** The node with the higher name waits this long for its peer's deliveries. */
export const peersTurnMs = 12_000;
const validMs = 30_000;

export const deliveryMessage = (recipient: string, { condition }: VerdictAlert): string => `${recipient} ${condition}`;

export class PeerDeliveries {
  readonly #atMs = new Map<string, number>();

  receive(message: string, nowMs: number): void {
    remember(this.#atMs, message, nowMs);
  }

  /** Returns whether the peer has just delivered this verdict. Each delivery counts once. */
  take(recipient: string, { condition }: VerdictAlert, nowMs: number): boolean {
    const key = `${recipient} ${condition}`;
    const atMs = this.#atMs.get(key);
    this.#atMs.delete(key);
    return atMs !== undefined && nowMs - atMs < validMs;
  }
}
