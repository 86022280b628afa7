import { expect, it } from 'vitest';
import { keptCalls } from '../../../../src/daemon/crm/kept-calls.ts';

it.each([
  [10, ['a', 'b', 'c', 'd', 'e']],
  [1 << 20, ['c', 'd', 'e']],
])('keeps as many earlier calls of %d bytes as the agent host accepts', (bytes, names) => {
  const call = { resource: 'r', class: 'ocf', type: 'Dummy', parameters: { note: 'x'.repeat(bytes) } };
  const kept = [...'abcde'].reduce((known, name) => keptCalls(known, { [name]: call }, {}), {});
  expect(Object.keys(kept)).toEqual(names);
});
