/** Foresees a takeover, because the kernel's removal of a sandbox would slow the first starts down. */
import { usPerMs } from '../../core/base/types.ts';
import type { Engine } from '../../core/engine.ts';

/** The caller asks once per keepalive. A keepalive that is only a little late does not count. */
export function isTakeoverNear({ node, transport: { peer, options } }: Engine, nowUs: number): boolean {
  if (node.peer.presence !== 'up' || peer === undefined) return false;
  const { keepaliveMs } = options.timing;
  return (nowUs - node.peer.lastHeardUs) / usPerMs > Math.max(1.5 * keepaliveMs, peer.deadtimeMs - 2 * keepaliveMs);
}
