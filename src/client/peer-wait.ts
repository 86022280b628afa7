/** Lets a command wait until the peer has the current version of the configuration. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Result } from '../core/base/result.ts';
import type { PeerCopy } from '../protocol/cib-messages.ts';

const pollMs = 200;

/** Asks again while the answer is one of `waitWhile`, for at most `timeoutMs`. Returns the last answer. */
export async function waitForPeerCopy(
  ask: () => Promise<Result<PeerCopy>>,
  waitWhile: readonly PeerCopy[],
  timeoutMs: number,
  interrupted?: AbortSignal,
): Promise<Result<PeerCopy>> {
  for (const endMs = performance.now() + timeoutMs; ; await delay(pollMs)) {
    const copy = await ask();
    const isOver = performance.now() >= endMs || interrupted?.aborted === true;
    if (isOver || !copy.ok || !waitWhile.includes(copy.value)) return copy;
  }
}
