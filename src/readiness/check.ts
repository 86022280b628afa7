/** The interface of the checks by which a node finds out whether it could serve. A check starts no service. */
import type { Directories } from '../protocol/directories.ts';
import type { CheckedResource, CheckResult, LocalAddress } from '../protocol/readiness.ts';
import type { UnitProperties } from './unit-properties.ts';

/** One unit of a resource. A resource has several if its unit has subunits, as a socket or a target does. */
export interface Service extends CheckedResource {
  readonly unit: string;
  readonly properties: UnitProperties;
}

export interface Host {
  readonly self: string;
  readonly peer: string;
  readonly directories: Pick<Directories, 'haDir' | 'stateDir' | 'runDir'>;
  /** The resources that should run. */
  readonly resources: readonly CheckedResource[];
  readonly services: readonly Service[];
  /** It is undefined on a machine without systemd. */
  readonly heartbeatUnit: UnitProperties | undefined;
  readonly localAddresses: readonly LocalAddress[];
  /** The addresses that the cluster moves, and that a passive node therefore lacks. */
  readonly clusterAddresses: readonly string[];
  /** Returns whether the path, after its links, is on a file system that a resource mounts. */
  readonly isOnClusterMount: (path: string) => boolean;
}

export interface CheckContext extends Host {
  /** An administrator has asked for this run, so no earlier result may be reused. */
  readonly isRequested: boolean;
  /** The daemon already reports that it cannot write to its state directory. */
  readonly hasDiskAlarm?: boolean | undefined;
  /** An administrator has accepted the present state, so a change since an earlier run is no finding. */
  readonly isAccepted?: boolean;
  /** An administrator has withdrawn every acceptance. */
  readonly isWithdrawn?: boolean;
  /** Returns whether an administrator has accepted this name with `--always`. It throws if the disk has failed. */
  readonly isAlwaysAccepted?: (name: string) => boolean;
  /** The `memory` of this check's previous result under the same daemon. */
  readonly memory: string | undefined;
  /** The `forPeer` of this check's last result on the peer, which may run another release. */
  readonly fromPeer: string | undefined;
}

export type { CheckResult };

export interface Check {
  /** It identifies `forPeer` on the wire. */
  readonly name: string;
  /** It has 15 s. If it throws or takes longer, its previous result stays. */
  run(context: CheckContext): Promise<CheckResult> | CheckResult;
}
