/**
 * The version numbers of a CIB, `admin_epoch.epoch.num_updates`, and the rule by which the configuration store numbers
 * a commit.
 *
 * A commit raises `epoch` to the next number of this node's parity. An administrator who wants one configuration to
 * outrank another raises `admin_epoch`; the new epoch then starts from the document's own. In Pacemaker, `num_updates`
 * counts changes of the status section. The status is never committed here, so it is always 0 in a stored version.
 */
export interface Version {
  readonly adminEpoch: number;
  readonly epoch: number;
  readonly numUpdates: number;
}

export const noVersion: Version = { adminEpoch: 0, epoch: 0, numUpdates: 0 };

/** Pacemaker stores each of the three numbers in a signed 32-bit integer. */
const partMax = 2147483647;

/** Returns a negative number, zero or a positive number, as `sort` expects. */
export function compareVersions(left: Version, right: Version): number {
  return left.adminEpoch - right.adminEpoch || left.epoch - right.epoch || left.numUpdates - right.numUpdates;
}

export function isAbove(version: Version, other: Version | undefined): boolean {
  return other === undefined || compareVersions(version, other) > 0;
}

/** Formats a version, such as `0.18.0`. */
export function versionText(version: Version | undefined): string {
  const { adminEpoch, epoch, numUpdates } = version ?? noVersion;
  return `${adminEpoch}.${epoch}.${numUpdates}`;
}

export function parseVersion(text: string): Version | undefined {
  const match = /^(\d{1,10})\.(\d{1,10})\.(\d{1,10})$/.exec(text);
  return match === null ? undefined : versionOf(match[1]!, match[2]!, match[3]!);
}

/** Parses the three attributes. Returns undefined if one of them is not a number within Pacemaker's range. */
export function versionOf(adminEpoch: string, epoch: string, numUpdates: string): Version | undefined {
  const parts = [adminEpoch, epoch, numUpdates].map((part) => (/^\d{1,10}$/.test(part) ? Number(part) : partMax + 1));
  if (parts.some((part) => part > partMax)) return undefined;
  return { adminEpoch: parts[0]!, epoch: parts[1]!, numUpdates: parts[2]! };
}

export interface Numbering {
  /**
   * One node creates only even epochs and the other only odd ones, so commits during a partition never get the same
   * number.
   */
  readonly parity: 0 | 1;
  /**
   * The number of newer versions that may have existed in damaged files or failed writes. Their numbers are skipped, so
   * that one number never stands for two contents.
   */
  readonly skipped: number;
}

/**
 * Returns the version for a new commit, which is higher than all of `below`. Returns undefined if the numbers are
 * exhausted.
 * @param requestedVersion - the version in the committed document.
 */
export function nextVersion(
  below: readonly Version[],
  requestedVersion: Version,
  numbering: Numbering,
): Version | undefined {
  const highest = below.reduce((high, version) => (compareVersions(version, high) > 0 ? version : high), noVersion);
  const isRaised = requestedVersion.adminEpoch > highest.adminEpoch;
  const epoch = ofParity(isRaised ? requestedVersion.epoch : highest.epoch + 1, numbering);
  const adminEpoch = isRaised ? requestedVersion.adminEpoch : highest.adminEpoch;
  if (epoch <= partMax) return { adminEpoch, epoch, numUpdates: 0 };
  // The epoch would overflow, so it starts again under the next `admin_epoch`.
  return adminEpoch < partMax
    ? { adminEpoch: adminEpoch + 1, epoch: ofParity(1, numbering), numUpdates: 0 }
    : undefined;
}

function ofParity(epoch: number, { parity, skipped }: Numbering): number {
  return epoch + (epoch % 2 === parity ? 0 : 1) + 2 * skipped;
}
