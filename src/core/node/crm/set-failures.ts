/** Somebody sets a fail count: to see what would follow, or to tell the cluster what it has not seen. Counted where it is meant to be. */
import type { Problem } from '../../base/result.ts';
import { crmResource } from '../../config/crm-configuration.ts';
import { type Message, messageOf, textOf } from '../../transport/codec/message.ts';
import type { NodeCommand } from '../events.ts';
import { noSuchGroup } from '../groups/no-such-group.ts';
import { failuresMax } from '../ownership/crm-report.ts';
import type { NodeState } from '../state.ts';
import { matchesResourceName } from './cleanup.ts';
import type { OwnFailure } from './crm-state.ts';

const messageType = 'pbfailures';
const infinity = 1_000_000;
/** No agent has failed: what the configuration has done about failures (`on-fail=fence`) is not done for a number. */
const noError = 0;

export function setFailures(
  state: NodeState,
  { resource, node, count }: Extract<NodeCommand, { verb: 'failures' }>,
): Problem | undefined {
  const { self, peer, crm } = state.options;
  if (crm === undefined || keysOf(state, resource).length === 0) return noSuchGroup(state, resource);
  if (node === undefined || node === self) {
    setFailCount(state, resource, count);
    return undefined;
  }
  if (node !== peer) return { code: 'node-unknown', fields: { node, nodes: `${self} ${peer}` } };
  if (state.peer.presence !== 'up')
    return { code: 'attribute-node-not-there', fields: { node, name: `fail-count-${resource}` } };
  state.effects.push({ type: 'send', message: messageOf(messageType, { resource, count: String(count) }), dest: peer });
  return undefined;
}

/** True: the message was the peer's wish to have failures counted here. */
export function handleFailCountRequest(state: NodeState, message: Message): boolean {
  if (textOf(message, 't') !== messageType) return false;
  const [resource, count] = [textOf(message, 'resource'), textOf(message, 'count')];
  if (resource !== undefined && count !== undefined && /^\d{1,7}$/.test(count))
    setFailCount(state, resource, Number(count));
  return true;
}

/** Not by a name that the configuration has given up. */
const keysOf = (state: NodeState, resource: string): string[] =>
  (state.options.crm?.resources ?? []).flatMap(({ id, roleOf }) =>
    roleOf === undefined && matchesResourceName(state, id, resource) ? [id] : [],
  );

/** Among those of the monitor. */
function setFailCount(state: NodeState, resource: string, count: number): void {
  const { crm, nowUs, options } = state;
  if (crm === undefined) return;
  const keys = keysOf(state, resource);
  const counted = keys.map((key): OwnFailure => {
    const intervalMs = crmResource(options.crm, key)?.monitors?.[0]?.intervalMs ?? 0;
    return {
      resource: key,
      task: 'monitor',
      intervalMs,
      exitCode: noError,
      count: Math.min(count, infinity),
      lastUs: nowUs,
    };
  });
  const others = crm.failures.filter((failure) => !keys.includes(failure.resource));
  crm.failures = count === 0 ? others : [...others, ...counted].slice(-failuresMax);
}
