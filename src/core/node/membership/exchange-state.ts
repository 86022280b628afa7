/** What is known of the difference between the two nodes' files, as plain data (configuration-difference.ts). */
import type { Microseconds } from '../../base/types.ts';

export interface ConfigurationDifference {
  readonly onlyHere: readonly string[];
  readonly onlyThere: readonly string[];
}

export interface ConfigurationExchange {
  /** Digest of the peer's that is asked about, as its keepalive carries it; empty while there is no difference. */
  digest: string;
  /** Our own digest when that began. */
  own: string;
  /** Parts are expected: from the first question until the last part, or until nonsense came. */
  isOpen: boolean;
  /** Parts that have come, in order; the next one is asked for. */
  received: string[];
  asked: number;
  nextAskUs: Microseconds;
  /** Once all parts have come. */
  theirs: readonly string[] | undefined;
  difference: ConfigurationDifference | undefined;
  /** Answers given in the second that began then. */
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
