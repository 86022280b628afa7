/** Tests the timeout of a probe in crm mode, and what follows when it expires. */

import { expect, it } from 'vitest';
import { nonEmpty } from '../../../../src/core/base/non-empty.ts';
import { groupKey } from '../../../../src/core/base/types.ts';
import type { CrmResource } from '../../../../src/core/config/crm-configuration.ts';
import { LoneNode, node1 } from '../lone-node.ts';

const db = {
  key: groupKey('db'),
  index: 0,
  owner: node1,
  resources: nonEmpty([{ written: 'db', kind: 'call' as const, type: '', args: ['db'] }]),
};

/** Returns a node that was told to probe `db`, and whose agent has not answered yet. */
function probing(more: Partial<CrmResource> = {}): LoneNode {
  const crm = {
    digest: '0123456789abcdef',
    resources: [{ id: 'db', agent: '', call: 'db', startTimeoutMs: 1000, stopTimeoutMs: 1000, ...more }],
    defaultTimeoutMs: 20_000,
    requiresFencing: false,
    isStartFailureFatal: true,
  };
  const node = new LoneNode({ crm, groups: [db] });
  node.boot().heard().peerReports();
  node.answer = () => 'hold';
  node.command({ verb: 'cleanup', reprobe: true });
  return node;
}

it('has the timeout of its resource, or else the default of the CIB', () => {
  expect(probing({ timeoutsMs: { status: 77_000 } }).held).toMatchObject([{ action: 'status', timeoutMs: 77_000 }]);
  expect(probing().held).toMatchObject([{ action: 'status', timeoutMs: 20_000 }]);
});

it('does not count as "stopped" if it times out', () => {
  const node = probing();
  node.result(node.held[0]!, 'timeout');
  expect(node.state.groups[0]!.ownership).not.toBe('stopped');
});
