import { expect, it } from 'vitest';
import { markedIfDeleted } from '../../../../src/daemon/units/deleted-stop.ts';

const node = { groups: [{ key: 'kept', wanted: {} }, { key: 'deleted' }] } as never;

it.each([
  ['stop', 'deleted', true],
  ['stop', 'kept', undefined],
  ['stop', 'unknown', undefined],
  ['status', 'deleted', undefined],
])('marks only the stop of a deleted resource: %s of %s', (action, group, isDeleted) => {
  expect(markedIfDeleted(node, { action, group } as never).isDeleted).toBe(isDeleted);
});
