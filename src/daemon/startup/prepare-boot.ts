/**
 * The last steps of a starting daemon before it boots the core and sends its first keepalive. From then on, the peer
 * declares this node dead after a pause of one deadtime, so work that would cause a pause is done here. A daemon that
 * must adopt running resources before the guardian's deadline skips these steps.
 */
import type { NetworkReachability } from '../../core/network/reachability.ts';
import type { Network } from '../../ports/network.ts';
import type { NetworkEvents } from '../driver/network-events.ts';

export interface BootingComponents {
  readonly status: () => unknown;
  readonly networkEvents: Pick<NetworkEvents, 'open'>;
}

/** Returns the state of the network devices, for the boot event. */
export async function prepareBoot(
  components: BootingComponents,
  network: Pick<Network, 'drain'>,
): Promise<NetworkReachability | undefined> {
  // The first status compiles its code, which takes several times as long as building it.
  components.status();
  const reachability = components.networkEvents.open();
  // The peer's keepalives have piled up during the steps above and the warm-up's garbage collection. The core ignores
  // them before the boot. After it, the core would verify and answer each of them ahead of the current ones.
  await new Promise<void>((resolve) => network.drain(resolve));
  return reachability;
}
