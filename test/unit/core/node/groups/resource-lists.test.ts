import { expect, it } from 'vitest';
import { groupKey } from '../../../../../src/core/base/types.ts';
import type { GroupConfiguration } from '../../../../../src/core/config/configuration.ts';
import {
  areIdenticalResources,
  recordIdenticalResources,
  resourceId,
} from '../../../../../src/core/node/groups/resource-lists.ts';
import { LoneNode, node1, resourceOf } from '../lone-node.ts';

const configured = (resources: Readonly<Record<string, string>>): GroupConfiguration[] =>
  Object.entries(resources).map(([key, written], index) => ({
    key: groupKey(key),
    index,
    owner: node1,
    resources: [resourceOf(written)],
  }));

it('remembers identical resources through any number of unrelated commits', () => {
  const { state } = new LoneNode();
  recordIdenticalResources(state, configured({ web: 'dummy', cron: 'dummy', batch: 'dummy' }));
  for (let commit = 0; commit < 50; commit++)
    recordIdenticalResources(state, configured({ web: 'dummy', cron: 'other', batch: 'dummy' }));
  expect(areIdenticalResources(state, resourceId(resourceOf('dummy')), 'web', 'cron')).toBe(true);
});
