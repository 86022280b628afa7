import { afterEach, beforeEach, expect, it } from 'vitest';
import type { EngineEffect } from '../../../../src/core/engine.ts';
import { DeferredEffects } from '../../../../src/daemon/driver/deferred-effects.ts';
import { pass, restoreTime, stopTime } from '../fake-daemon.ts';

beforeEach(stopTime);
afterEach(restoreTime);

const line = (code: string): EngineEffect => ({ type: 'log', level: 'notice', message: { code, fields: {} } });
const clock = { nowUs: () => Date.now() * 1000 };

function waiting(isMoving: boolean): EngineEffect[] {
  const done: EngineEffect[] = [];
  const later = new DeferredEffects(clock, (effect) => {
    done.push(effect);
    later.scheduleNext();
  });
  if (isMoving) later.holdBackFrom(clock.nowUs());
  for (const code of ['first', 'second']) later.add(line(code));
  later.scheduleNext();
  return done;
}

it('writes log lines in order as soon as the driver is idle', async () => {
  const done = waiting(false);
  expect(done).toEqual([]);
  await pass(1);
  expect(done).toEqual([line('first'), line('second')]);
});

it('holds them back while an address moves', async () => {
  const done = waiting(true);
  await pass(14);
  expect(done).toEqual([]);
  await pass(2);
  expect(done).toEqual([line('first'), line('second')]);
});
