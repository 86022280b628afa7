/**
 * Remembers the protection that each node's status showed while the node last heard its peer. That is the verdict on
 * which an administrator relied. The status of a node without its peer only describes the takeover.
 */
import type { ProtectionView } from '../../core/node/status/protection.ts';
import type { Daemon } from '../world/daemon.ts';
import { hasFencingDisabled } from './fencing-disabled.ts';

export type Verdict = Pick<ProtectionView, 'state' | 'code'>;

/** This is the only change that ends the protection without the peer, and the administrator has asked for just that. */
const disabledAlone: Verdict = { state: 'UNPROTECTED', code: 'stonith-enabled=false, set without contact' };

export class Verdicts {
  readonly #last: (Verdict | undefined)[] = [undefined, undefined];
  readonly #hasPromised = [false, false];
  readonly #hadFencingEnabled = [false, false];

  update(daemon: Daemon): void {
    const { node } = daemon.engine;
    const { index } = daemon.machine;
    const isInContact = node.peer.presence === 'up';
    if (isInContact) this.#hadFencingEnabled[index] = !hasFencingDisabled(daemon);
    else if (!this.#hadFencingEnabled[index] || !hasFencingDisabled(daemon)) return;
    const verdict = isInContact ? daemon.core.protectionOf(node) : disabledAlone;
    this.#last[index] = verdict;
    if (verdict.state !== 'CANNOT FAIL OVER') this.#hasPromised[index] = verdict.state === 'PROTECTED';
    // A failure often shows as CANNOT FAIL OVER first, which warns of no overlap. But it may also hide UNPROTECTED.
    else this.#hasPromised[index] &&= hasMeansOfProtection(daemon);
  }

  /** Returns `undefined` if the node has never heard its peer. */
  last(node: number): Verdict | undefined {
    return this.#last[node];
  }

  /** Returns whether the node has shown PROTECTED, and has not withdrawn that since. */
  hasPromised(node: number): boolean {
    return this.#hasPromised[node]!;
  }
}

function hasMeansOfProtection(daemon: Daemon): boolean {
  const { fenceLines, witnessName, other } = daemon.machine;
  if (fenceLines.devices !== undefined && !hasFencingDisabled(daemon)) return true;
  return witnessName !== undefined && witnessName === other.witnessName && other.kernel.isWatchdogArmed;
}
