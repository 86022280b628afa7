/** Adds to a question what the arbiter makes of its attributes, as the daemon does. */
import type { CrmResource } from '../../../src/core/config/crm-configuration.ts';
import { questionFor } from '../../../src/core/node/crm/question.ts';
import type { CrmQuestion } from '../../../src/core/node/crm-plan.ts';
import { managerOf } from '../../../src/core/node/managers.ts';
import { settleRecovery } from '../../../src/core/node/recovery/cases.ts';
import { nodeWith } from '../core/node/node-changes.ts';

export function placed(
  question: CrmQuestion,
  members: readonly Pick<CrmResource, 'id' | 'agent' | 'within'>[],
): CrmQuestion {
  const [own, peer] = [question.nodes[0]!, question.nodes[1]!];
  const runs = (node: typeof own, id: string) => (node.resources[id] === 'running' ? 'running' : 'stopped');
  const state = nodeWith({
    groups: Object.fromEntries(
      members.map(({ id }) => [id, { is: runs(own, id), atPeer: { ownership: runs(peer, id) } }]),
    ),
    crm: { resources: members.map((one) => ({ call: '', startTimeoutMs: 1, stopTimeoutMs: 1, ...one })) },
    peer: { presence: peer.state === 'member' ? 'up' : 'left' },
  });
  for (const [name, value] of Object.entries(own.attributes)) state.attributes.own.set(name, value);
  state.attributes.peer = new Map(Object.entries(peer.attributes));
  settleRecovery(state, managerOf(state));
  const { nodes } = questionFor(state, state.crm!);
  return {
    ...question,
    nodes: question.nodes.map((node, at) => ({ placements: nodes[at]!.placements ?? {}, ...node })),
  };
}
