/** Somebody sets a fail count: on the node that he names, and only there. */

import { expect, it } from 'vitest';
import { nonEmpty } from '../../../../src/core/base/non-empty.ts';
import { groupKey } from '../../../../src/core/base/types.ts';
import type { CrmConfiguration } from '../../../../src/core/config/crm-configuration.ts';
import { messageOf, textOf } from '../../../../src/core/transport/codec/message.ts';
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

it('counts here, also by the name of the group, and takes the place of what was counted', () => {
  const here = node().command({ verb: 'failures', resource: 'store', count: 3 });
  expect(counts(here)).toEqual(['db 10000 3']);
  expect(counts(here.command({ verb: 'failures', resource: 'db', node: 'node1', count: 5 }))).toEqual(['db 10000 5']);
  expect(counts(here.command({ verb: 'failures', resource: 'db', count: 0 }))).toEqual([]);
});

it('says of no agent that it has failed: with on-fail=fence that would put an end to the node', () => {
  const here = node().command({ verb: 'failures', resource: 'db', count: 1 });
  expect(here.state.crm!.failures).toMatchObject([{ task: 'monitor', exitCode: 0 }]);
});

it('leaves the counting to the other node where that is meant', () => {
  const there = node().command({ verb: 'failures', resource: 'web', node: 'node2', count: 2 });
  expect(counts(there)).toEqual([]);
  const [wish] = there.ofType('send').filter(({ message }) => textOf(message, 't') === 'pbfailures');
  expect(counts(node().message(wish!.message))).toEqual(['web 10000 2']);
  expect(counts(node().message(messageOf('pbfailures', { resource: 'web', count: 'many' })))).toEqual([]);
});

it('refuses what there is not', () => {
  const asked = node().command({ verb: 'failures', resource: 'mail', count: 2 });
  expect(asked.ofType('reply')).toMatchObject([{ ok: false }]);
});
