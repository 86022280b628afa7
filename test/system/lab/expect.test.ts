import { expect, it } from 'vitest';
import { expectEqual } from '../../../src/demo/lab/expect.ts';

it.each<[string, (last: number) => unknown]>([
  ['after the 100th item', (last) => [...Array(100).fill(0), last]],
  ['after the 10,000th character', (last) => `${'x'.repeat(10_000)}${last}`],
  ['below the sixth level', (last) => [[[[[[[[last]]]]]]]]],
])('expectEqual finds a difference %s', (_where, value) => {
  expect(() => expectEqual(value(1), value(2), 'the values')).toThrow('expected: the values');
  expect(() => expectEqual(value(1), value(1), 'the values')).not.toThrow();
});
