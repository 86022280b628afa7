/**
 * Describes a user's CIB for the simulation of `pairbeat prove`; `crm/build-pair.ts` creates the description. It is plain
 * data, because it is copied to the worker threads.
 *
 * A key is the daemon's name for a resource, or for the Promoted role of a clone instance (`db#promoted`).
 */
import type { Cib } from '../core/cib/model.ts';
import { instanceOf } from '../core/config/crm-configuration.ts';

export interface CrmModel {
  readonly cib: Cib;
  /** The time at which date rules are evaluated throughout the simulation, in seconds since 1970. */
  readonly nowS: number;
  readonly pings: readonly PingResource[];
  readonly missingConstraints: readonly MissingConstraint[];
}

/** A resource whose agent sets a node attribute: to `value` while it reaches its hosts, and otherwise to 0. */
export interface PingResource {
  readonly key: string;
  readonly attribute: string;
  readonly value: number;
  readonly dampenMs: number;
}

/** Two resources whose agents suggest that `dependent` needs `primary` on its node, although the CIB does not say so. */
export interface MissingConstraint {
  readonly kind: 'colocation' | 'order';
  readonly dependent: string;
  readonly primary: string;
  /** The constraint, as a statement of `crm configure`. */
  readonly statement: string;
}

/** Returns a key as the report shows it. */
export const labelOf = (key: string): string => (instanceOf(key) === key ? key : `${instanceOf(key)} (Promoted)`);
