import { expect, it } from 'vitest';
import { exceededJsonLimit } from '../../../../src/core/base/json-limits.ts';

const limits = { depth: 2, values: 4 };

it.each(['', '[[[,,,,', '"[[[', '\\', '\\"]]]', '"\n'.repeat(5000)])('ignores what a string holds (%#)', (text) => {
  expect(exceededJsonLimit(JSON.stringify([text, [1, 2]]), limits)).toBeUndefined();
  expect(exceededJsonLimit(JSON.stringify([text, [{}]]), limits)).toBe('2 levels of nesting');
  expect(exceededJsonLimit(JSON.stringify([text, 1, 2, 3, 4]), limits)).toBe('4 values');
});
