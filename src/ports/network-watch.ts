/**
 * The port through which the daemon observes this machine's network devices, addresses and routes, for example to
 * notice a lost carrier. A process needs only one instance. The adapter is `src/io/netlink/network-watch.ts`.
 */
import type { Result } from '../core/base/result.ts';
import type { NetworkView } from '../core/network/view.ts';

export interface NetworkWatch {
  /**
   * Returns the current state, and from then on calls `changed` with the complete state after each change. `changed` is
   * never called within this call, and only once for changes that occur together. `open` may be called only once.
   */
  open(changed: (view: NetworkView) => void): Result<NetworkView>;
  close(): void;
}
