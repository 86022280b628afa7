/** The status of the unit guard, and the answer to `pairbeat guard-units`. */

/** The entry in `pbcaps` of a node that has the guard, and the field of its messages. */
export const unitGuardCapability: string = 'unitguard';

/** How long the daemon waits for both nodes. A reload of systemd takes seconds on a slow host. */
export const unitGuardWaitMs: number = 120_000;

export interface UnitGuardReport {
  readonly isOn: boolean;
  /** The units to which the guard applies, or would apply. */
  readonly units: readonly string[];
}

export interface UnitGuardAnswer extends UnitGuardReport {
  readonly changed: boolean;
  /** A peer that is `offline` or `outdated` adopts the setting when it joins with a release that has the guard. */
  readonly peer: { readonly name: string; readonly state: 'applied' | 'offline' | 'outdated' };
}
