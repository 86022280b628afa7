/**
 * Creates the random streams of one simulated machine. Each part has its own stream, so that one more disk write on a
 * node changes nothing about its agents, the network or the other node.
 */
import type { NodeName } from '../../core/base/types.ts';
import { Draw } from './draw.ts';

export interface Streams {
  readonly disk: Draw;
  /** The stream for the duration of operations. */
  readonly agents: Draw;
  /** The stream for whether and how operations fail. */
  readonly failures: Draw;
  /** The stream for wrong status results. */
  readonly status: Draw;
  readonly clock: Draw;
  readonly timers: Draw;
}

export function streamsOf(seed: number, node: NodeName): Streams {
  const stream = (name: string): Draw => new Draw(seed, `${name} of ${node}`);
  return {
    disk: stream('writes'),
    agents: stream('agents'),
    failures: stream('broken agents'),
    status: stream('status'),
    clock: stream('clock'),
    timers: stream('timers'),
  };
}
