/** The status of the unit guard, and the answer to `pairbeat guard-units`. */

/** The entry in `pbcaps` of a node that has the guard, and the field of its messages. */
export const unitGuardCapability: string = 'unitguard';

/** How long the daemon waits for both nodes. A reload of systemd takes seconds on a slow host. */
export const unitGuardWaitMs: number = 120_000;

export interface UnitGuardReport {
  readonly isOn: boolean;
  /** It is false until a command turns the guard on or off. */
  readonly isChosen?: boolean;
  /** The units to which the guard applies, or would apply. */
  readonly units: readonly string[];
}

/** A peer adopts a setting later if it is `offline` or `outdated`. */
export interface PeerSettingState {
  readonly name: string;
  readonly state: 'applied' | 'offline' | 'outdated';
}

export interface UnitGuardAnswer extends UnitGuardReport {
  readonly changed: boolean;
  readonly peer: PeerSettingState;
}
