/** The answer to `pairbeat health-failover`. */
import type { PeerSettingState } from './unit-guard.ts';

/** The entry in `pbcaps` of a node that examines its host. */
export const healthCapability: string = 'health';

/** How long the daemon waits for the disks of both nodes. */
export const healthFailoverWaitMs: number = 30_000;

export interface HealthFailoverAnswer {
  readonly isOn: boolean;
  readonly changed: boolean;
  readonly peer: PeerSettingState;
}
