import { expect, it } from 'vitest';
import {
  heldStoppingBefore,
  inStopOrder,
  type StopOrderTable,
} from '../../../../src/core/config/resources/stop-order.ts';

const tableOf = (after: Record<string, string[]>): StopOrderTable =>
  Object.fromEntries(Object.entries(after).map(([key, keys]) => [key, { after: keys, timeoutMs: 1000 }]));
const chain = tableOf({ disk: ['database'], database: ['web'] });

it('lets go of what stands on the others first', () => {
  expect(inStopOrder(new Set(['disk', 'database', 'web', 'alone']), chain)).toEqual([
    'web',
    'database',
    'disk',
    'alone',
  ]);
});

it('keeps the order where something in between does not run', () => {
  expect(heldStoppingBefore('disk', new Set(['disk', 'web']), chain)).toEqual(['web']);
});

it('begins somewhere in a circle', () => {
  const circle = tableOf({ one: ['two'], two: ['one'] });
  expect(inStopOrder(new Set(['one', 'two']), circle).sort()).toEqual(['one', 'two']);
});
