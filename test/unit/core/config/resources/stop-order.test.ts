import { expect, it } from 'vitest';
import {
  heldStoppingBefore,
  inStopOrder,
  type StopOrderTable,
} from '../../../../../src/core/config/resources/stop-order.ts';

const tableOf = (after: Record<string, string[]>): StopOrderTable =>
  Object.fromEntries(Object.entries(after).map(([key, keys]) => [key, { after: keys, timeoutMs: 1000 }]));
const chain = tableOf({ disk: ['database'], database: ['web'] });

it('stops dependent resources first', () => {
  expect(inStopOrder(new Set(['disk', 'database', 'web', 'alone']), chain)).toEqual([
    'web',
    'database',
    'disk',
    'alone',
  ]);
});

it('keeps the order through a resource that does not run', () => {
  expect(heldStoppingBefore('disk', new Set(['disk', 'web']), chain)).toEqual(['web']);
});

it('breaks a cycle', () => {
  const cycle = tableOf({ one: ['two'], two: ['one'] });
  expect(inStopOrder(new Set(['one', 'two']), cycle).sort()).toEqual(['one', 'two']);
});
