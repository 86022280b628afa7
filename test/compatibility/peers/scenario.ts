/**
 * Defines a scenario of the mixed-pair tests: a sequence of steps for two nodes that does not depend on which software
 * each runs.
 */
import type { Setup } from './setup.ts';
import type { Cast, Stage } from './stage.ts';

export interface Scenario {
  readonly name: string;
  readonly setup?: Partial<Pick<Setup, 'autoFailback' | 'groups' | 'deadtimeMs' | 'initdeadMs'>>;
  readonly play: (stage: Stage) => Promise<void>;
  /** Set if the nodes are partitioned for a while, so that resources necessarily run twice. */
  readonly splits?: boolean;
  /** Set if chance decides which node logs the warnings, so that each is allowed those of either. */
  readonly eitherSide?: boolean;
  /** Set if the scenario tests Pairbeat's own behaviour, and would end differently with two Heartbeat 3 nodes. */
  readonly mixedOnly?: boolean;
}

/** A pair of two Heartbeat 3 nodes, whose warnings are the baseline for a mixed pair. */
export const realPair: Cast = { node1: 'real', node2: 'real' };
