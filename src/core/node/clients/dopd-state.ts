/** DRBD resources that one node wants outdated on the other, as plain data (dopd.ts). */
import type { Microseconds } from '../../base/types.ts';

export interface DopdState {
  nextId: number;
  /** Questions of tools here, to the peer. */
  readonly asked: OutdateQuestion[];
  /** What the agent host is doing for the peer: id to resource. */
  readonly running: Map<number, string>;
}

export interface OutdateQuestion {
  readonly resource: string;
  readonly requestId: number;
  readonly askedUs: Microseconds;
  readonly dueUs: Microseconds;
}

export const createDopd = (): DopdState => ({ nextId: 1, asked: [], running: new Map() });
