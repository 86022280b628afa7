/**
 * The progress and result of comparing the two nodes' configuration files, as part of `NodeState`. When the digests
 * differ, configuration-difference.ts fetches the peer's lines in parts, and the status shows the lines that only one
 * node has.
 */
import type { Microseconds } from '../../base/types.ts';

export interface ConfigurationDifference {
  readonly onlyHere: readonly string[];
  readonly onlyThere: readonly string[];
}

export interface ConfigurationExchange {
  /** The peer's digest whose lines are being fetched. It is empty while the digests agree. */
  digest: string;
  /** This node's digest when the transfer began. */
  own: string;
  /** True from the first request until the last part has arrived. */
  isOpen: boolean;
  /** The parts received so far, in order. */
  received: string[];
  /** The number of transfers begun so far. After the first few, they are repeated less often. */
  asked: number;
  nextAskUs: Microseconds;
  /** The peer's lines, once all parts have arrived. */
  theirs: readonly string[] | undefined;
  difference: ConfigurationDifference | undefined;
  /** The number of replies sent in the second since `sinceUs`, for rate limiting. */
  answers: { sinceUs: Microseconds; count: number };
}

export function createConfigurationExchange(): ConfigurationExchange {
  return {
    digest: '',
    own: '',
    isOpen: false,
    received: [],
    asked: 0,
    nextAskUs: 0,
    theirs: undefined,
    difference: undefined,
    answers: { sinceUs: 0, count: 0 },
  };
}
