/** Tests that this node never judges its own stalls by a longer deadtime than the peer is known to use. */
import { expect, it } from 'vitest';
import {
  advertiseDeadtime,
  applyAcknowledgedDeadtime,
  noteDeadtimeSent,
  resetPendingDeadtime,
} from '../../../../../src/core/transport/liveness/own-deadtime.ts';
import type { OwnDeadtime, StepContext, TransportPeer } from '../../../../../src/core/transport/state.ts';

interface Own {
  started: boolean;
  sequence: number;
  ownDeadtime: OwnDeadtime;
}

function running(started = true): { readonly turn: StepContext; readonly own: Own; readonly told: () => number[] } {
  const own: Own = { started, sequence: 10, ownDeadtime: { deadtimeMs: 1000, longer: undefined } };
  const context = { state: own, effects: [] } as unknown as StepContext;
  const told = (): number[] =>
    context.effects.flatMap((effect) => (effect.type === 'ownDeadtime' ? [effect.deadtimeMs] : []));
  return { turn: context, own, told };
}

/** The peer acknowledges everything up to this message. */
const acknowledges = (context: StepContext, acknowledged: number): void =>
  applyAcknowledgedDeadtime(context, { acknowledged } as unknown as TransportPeer);

it('a shorter deadtime applies before it is advertised', () => {
  const { turn: context, own, told } = running();
  advertiseDeadtime(context, 500);
  expect(own.ownDeadtime.deadtimeMs).toBe(500);
  expect(told()).toEqual([500]);
});

it('a longer deadtime applies once the peer has acknowledged a keepalive that carried it', () => {
  const { turn: context, own, told } = running();
  advertiseDeadtime(context, 3000);
  acknowledges(context, 10);
  own.sequence = 11;
  noteDeadtimeSent(context);
  acknowledges(context, 10);
  own.sequence = 12;
  advertiseDeadtime(context, 3000);
  noteDeadtimeSent(context);
  expect(own.ownDeadtime.deadtimeMs).toBe(1000);
  expect(told()).toEqual([]);
  acknowledges(context, 11);
  expect(own.ownDeadtime.deadtimeMs).toBe(3000);
  expect(told()).toEqual([3000]);
});

it('an acknowledgement to an earlier incarnation does not count', () => {
  const { turn: context, own } = running();
  advertiseDeadtime(context, 3000);
  noteDeadtimeSent(context);
  resetPendingDeadtime(context);
  acknowledges(context, 99);
  expect(own.ownDeadtime.deadtimeMs).toBe(1000);
  own.sequence = 1;
  noteDeadtimeSent(context);
  acknowledges(context, 1);
  expect(own.ownDeadtime.deadtimeMs).toBe(3000);
});

it('any deadtime applies at once before the first keepalive', () => {
  const { turn: context, own } = running(false);
  advertiseDeadtime(context, 3000);
  expect(own.ownDeadtime.deadtimeMs).toBe(3000);
});
