import { describe, expect, it } from 'vitest';
import { groupKey } from '../../../../../../src/core/base/types.ts';
import { resourceId } from '../../../../../../src/core/node/groups/resource-lists.ts';
import { holdOf } from '../../../../../../src/core/transport/liveness/guardian-state.ts';
import { LoneNode, node2, web } from '../../lone-node.ts';

/** Returns a node whose peer has the web server in a group with another name, in the given state. */
function withRenamedGroupAtPeer(ownership: 'stopFailed' | 'stopping'): LoneNode {
  const node = LoneNode.settled();
  const resources = web.resources.map((resource) => ({ id: resourceId(resource), reserved: false }));
  const former = { key: groupKey('former'), ownership, takenUnfenced: false, owner: node2, resources };
  return node.peerReports({}, { groups: [former] }).forget();
}

describe('a resource that the peer has under a former name', () => {
  it('is not taken over from the silent peer after its stop has failed there (S9)', () => {
    const node = withRenamedGroupAtPeer('stopFailed').silent().pass(2000);
    expect(node.operations.filter((each) => each.startsWith('start web'))).toEqual([]);
  });

  it.each(['stopping', 'stopFailed'] as const)('waits while the guardian of the peer reports it as %s', (ownership) => {
    const node = withRenamedGroupAtPeer('stopping');
    const said = { node: node2, generation: node.peerGeneration, incarnation: 'a', number: 1, certain: true };
    node.dispatch({ type: 'guardianReport', ...said, holds: [holdOf('former', ownership)] });
    node.silent();
    expect(node.operations.filter((each) => each.startsWith('start web'))).toEqual([]);
    node.dispatch({ type: 'guardianReport', ...said, number: 2, holds: [] });
    expect(node.operations.filter((each) => each.startsWith('start web'))).toEqual(['start web#0']);
  });
});
