/** Names a PostgreSQL agent that has outlived an upgrade. It cannot report that itself, and it lacks security fixes. */
import { residentRevision } from '../../core/agent-kit/resident.ts';
import { jsonParser } from '../../core/base/json.ts';
import type { Finding } from '../../core/findings/report.ts';
import type { NodeState } from '../../core/node/state.ts';
import { messageAttribute } from '../../protocol/postgresql.ts';
import type { ListedResource } from './model-resources.ts';

const parse = jsonParser({ type: 'object', properties: { revision: { type: 'number' } } });

export function outdatedAgent({ attributes, options }: NodeState, { key }: ListedResource, node: string): Finding[] {
  const text = (node === options.self ? attributes.hidden : attributes.peerHidden).get(messageAttribute(key));
  const message = text === undefined ? undefined : parse(text);
  if (!message?.ok || (message.value.revision ?? 0) >= residentRevision) return [];
  const advice = `When ${node} has the new release, run "systemctl restart heartbeat" there. Its resources then move to the peer.`;
  return [
    {
      level: 'note',
      text: `The agent still runs the code of an earlier release, without the fixes for security and backups. ${advice}`,
    },
  ];
}
