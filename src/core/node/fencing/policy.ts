/** Derives from this node's own settings how it deals with a lost peer. pair-rule.ts adds what the peer demands. */
import type { NodeSettings } from '../settings.ts';

export type PolicySettings = Pick<NodeSettings, 'fencing' | 'crm' | 'witness'>;

/** The node takes over after the deadtime, after the end of the peer's lease, or only after the peer was fenced. */
export type FencingPolicy = 'silence' | 'witness' | 'fencing';

/** With `stonith-enabled=false`, the devices are still tested, but only an administrator can have them fence. */
export const isFencingDisabled = ({ crm }: PolicySettings): boolean => crm?.requiresFencing === false;

/** Returns whether fencing is disabled although a device is configured for either node. */
export const hasDisabledDevices = (settings: PolicySettings): boolean =>
  isFencingDisabled(settings) && settings.fencing !== undefined && settings.fencing.isWitnessOnly !== true;

export function fencingPolicyOf(settings: PolicySettings): FencingPolicy {
  if (settings.fencing === undefined) return 'silence';
  if (settings.fencing.isWitnessOnly === true) return 'witness';
  if (!isFencingDisabled(settings)) return 'fencing';
  return settings.witness === undefined ? 'silence' : 'witness';
}

export const hasEnabledDevices = (settings: PolicySettings): boolean =>
  !isFencingDisabled(settings) && (settings.fencing?.devices.length ?? 0) > 0;
