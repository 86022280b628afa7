/**
 * Sets the fail count of a resource on an administrator's command, for example to test a failover. Each node keeps its
 * own counts, so a count for the peer is sent there as the message `pbfailures`.
 */
import type { Problem } from '../../base/result.ts';
import { crmResource, instanceOf } from '../../config/crm-configuration.ts';
import { type Message, messageOf, textOf } from '../../transport/codec/message.ts';
import type { NodeCommand } from '../events.ts';
import { noSuchGroup } from '../groups/no-such-group.ts';
import { failuresMax } from '../ownership/crm-report.ts';
import type { NodeState } from '../state.ts';
import { matchesResourceName } from './cleanup.ts';
import type { OwnFailure } from './crm-state.ts';

const messageType = 'pbfailures';
const infinity = 1_000_000;
/**
 * The exit code of a count that was set by command. No agent has failed, so `on-fail` actions such as fencing do not
 * apply.
 */
const noError = 0;

/** Returns whether the entry is a count that was set by command. The monitor of a promoted role can fail with code 0. */
export const isSetCount = ({ resource, task, exitCode }: Pick<OwnFailure, 'resource' | 'task' | 'exitCode'>): boolean =>
  task === 'monitor' && exitCode === noError && instanceOf(resource) === resource;

/**
 * Sets the count on `node`, which defaults to this node. Returns a problem if the resource or node is unknown, or the
 * count is for a peer that is absent.
 */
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
  // Pacemaker's tools know a fail count as a node attribute, so the problem is worded as for one.
  if (state.peer.presence !== 'up')
    return { code: 'attribute-node-not-there', fields: { node, name: `fail-count-${resource}` } };
  state.effects.push({ type: 'send', message: messageOf(messageType, { resource, count: String(count) }), dest: peer });
  return undefined;
}

/** Handles a `pbfailures` message, in which the peer asks this node to set a fail count. Ignores other messages. */
export function handleFailCountRequest(state: NodeState, message: Message): void {
  if (textOf(message, 't') !== messageType) return;
  const [resource, count] = [textOf(message, 'resource'), textOf(message, 'count')];
  if (resource !== undefined && count !== undefined && /^\d{1,7}$/.test(count))
    setFailCount(state, resource, Number(count));
}

/**
 * Returns the configured resources that the name refers to: a primitive, or the members of a group or clone. The
 * entries that stand for Promoted roles (`roleOf`) are left out. A name that is no longer configured matches nothing.
 */
const keysOf = (state: NodeState, resource: string): string[] =>
  (state.options.crm?.resources ?? []).flatMap(({ id, roleOf }) =>
    roleOf === undefined && matchesResourceName(state, id, resource) ? [id] : [],
  );

/** Replaces the resource's failures on this node by one failed monitor with this count. A count of 0 clears them. */
function setFailCount(state: NodeState, resource: string, count: number): void {
  const { crm, nowUs, options } = state;
  if (crm === undefined) return;
  const keys = keysOf(state, resource);
  const counted = keys.map((key): OwnFailure => {
    // Failures are counted per operation, so the count is assigned to the resource's first monitor, if it has one.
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
  // Only the newest `failuresMax` entries are kept, because all of them travel in every keepalive.
  crm.failures = count === 0 ? others : [...others, ...counted].slice(-failuresMax);
}
