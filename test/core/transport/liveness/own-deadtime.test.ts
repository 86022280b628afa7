/** Tests that this node never judges its own stalls by a longer deadtime than the peer is known to use. */
import { expect, it } from 'vitest';
import {
  advertiseDeadtime,
  applyAcknowledgedDeadtime,
  noteDeadtimeSent,
  resetPendingDeadtime,
} from '../../../../src/core/transport/liveness/own-deadtime.ts';
import type { OwnDeadtime, StepContext, TransportPeer } from '../../../../src/core/transport/state.ts';

interface Own {
  started: boolean;
  sequence: number;
  ownDeadtime: OwnDeadtime;
}

function running(started = true): { readonly turn: StepContext; readonly own: Own; readonly told: () => number[] } {
  const own: Own = { started, sequence: 10, ownDeadtime: { deadtimeMs: 1000, longer: undefined } };
  const turn = { state: own, effects: [] } as unknown as StepContext;
  const told = (): number[] =>
    turn.effects.flatMap((effect) => (effect.type === 'ownDeadtime' ? [effect.deadtimeMs] : []));
  return { turn, own, told };
}

/** The peer acknowledges everything up to this message. */
const acknowledges = (turn: StepContext, acknowledged: number): void =>
  applyAcknowledgedDeadtime(turn, { acknowledged } as unknown as TransportPeer);

it('a shorter deadtime applies before it is advertised', () => {
  const { turn, own, told } = running();
  advertiseDeadtime(turn, 500);
  expect(own.ownDeadtime.deadtimeMs).toBe(500);
  expect(told()).toEqual([500]);
});

it('a longer deadtime applies once the peer has acknowledged a keepalive that carried it', () => {
  const { turn, own, told } = running();
  advertiseDeadtime(turn, 3000);
  acknowledges(turn, 10);
  own.sequence = 11;
  noteDeadtimeSent(turn);
  acknowledges(turn, 10);
  own.sequence = 12;
  advertiseDeadtime(turn, 3000);
  noteDeadtimeSent(turn);
  expect(own.ownDeadtime.deadtimeMs).toBe(1000);
  expect(told()).toEqual([]);
  acknowledges(turn, 11);
  expect(own.ownDeadtime.deadtimeMs).toBe(3000);
  expect(told()).toEqual([3000]);
});

it('an acknowledgement to an earlier incarnation does not count', () => {
  const { turn, own } = running();
  advertiseDeadtime(turn, 3000);
  noteDeadtimeSent(turn);
  resetPendingDeadtime(turn);
  acknowledges(turn, 99);
  expect(own.ownDeadtime.deadtimeMs).toBe(1000);
  own.sequence = 1;
  noteDeadtimeSent(turn);
  acknowledges(turn, 1);
  expect(own.ownDeadtime.deadtimeMs).toBe(3000);
});

it('any deadtime applies at once before the first keepalive', () => {
  const { turn, own } = running(false);
  advertiseDeadtime(turn, 3000);
  expect(own.ownDeadtime.deadtimeMs).toBe(3000);
});
