/** An administrator sets a fail count, which applies only on the named node. */

import { expect, it } from 'vitest';
import { nonEmpty } from '../../../../../src/core/base/non-empty.ts';
import { groupKey } from '../../../../../src/core/base/types.ts';
import type { CrmConfiguration } from '../../../../../src/core/config/crm-configuration.ts';
import { messageOf, textOf } from '../../../../../src/core/transport/codec/message.ts';
import { LoneNode, node1, resourceOf } from '../lone-node.ts';

const resources = ['db', 'web'].map((id) => ({
  id,
  agent: '',
  call: id,
  startTimeoutMs: 1000,
  stopTimeoutMs: 1000,
  monitors: [{ intervalMs: 10_000, timeoutMs: 1000 }],
  ...(id === 'db' ? { within: ['store'] } : {}),
}));
const crm: CrmConfiguration = {
  digest: '0123456789abcdef',
  resources,
  requiresFencing: false,
  isStartFailureFatal: true,
};
const groups = resources.map(({ id }, index) => ({
  key: groupKey(id),
  index,
  owner: node1,
  resources: nonEmpty([resourceOf(id)]),
}));
const node = (): LoneNode => new LoneNode({ crm, groups }).boot().heard().forget();
const counts = ({ state }: LoneNode): string[] =>
  state.crm!.failures.map(({ resource, intervalMs, count }) => `${resource} ${intervalMs} ${count}`);

it('replaces the count on this node, also by the name of a group', () => {
  const here = node().command({ verb: 'failures', resource: 'store', count: 3 });
  expect(counts(here)).toEqual(['db 10000 3']);
  expect(counts(here.command({ verb: 'failures', resource: 'db', node: 'node1', count: 5 }))).toEqual(['db 10000 5']);
  expect(counts(here.command({ verb: 'failures', resource: 'db', count: 0 }))).toEqual([]);
});

it('records no agent failure, which would get the node fenced with on-fail=fence', () => {
  const here = node().command({ verb: 'failures', resource: 'db', count: 1 });
  expect(here.state.crm!.failures).toMatchObject([{ task: 'monitor', exitCode: 0 }]);
});

it('forwards a count for the peer', () => {
  const there = node().command({ verb: 'failures', resource: 'web', node: 'node2', count: 2 });
  expect(counts(there)).toEqual([]);
  const [wish] = there.ofType('send').filter(({ message }) => textOf(message, 't') === 'pbfailures');
  expect(counts(node().message(wish!.message))).toEqual(['web 10000 2']);
  expect(counts(node().message(messageOf('pbfailures', { resource: 'web', count: 'many' })))).toEqual([]);
});

it('refuses an unknown resource or node', () => {
  const asked = node().command({ verb: 'failures', resource: 'mail', count: 2 });
  expect(asked.ofType('reply')).toMatchObject([{ ok: false }]);
});
