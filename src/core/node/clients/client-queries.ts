/**
 * Implements `cl_status clientstatus`, which asks whether a Heartbeat client (ipfail, dopd, pingd) runs on the peer.
 * The query and the reply are Heartbeat's own messages, so they also work with a Heartbeat 3 peer. In Pairbeat these
 * clients are built into the daemon: a configured one is online while the node is a member.
 */

import { usPerSecond } from '../../base/types.ts';
import { type Message, messageOf, textOf } from '../../transport/codec/message.ts';
import { type NodeState, stageOf } from '../state.ts';

/** No command waits longer than this, so older queries are dropped. */
const expiryUs = 60 * usPerSecond;
/** The most queries that wait at once. A further one displaces the oldest. */
const waitingMax = 16;

/**
 * Returns whether the client counts as online here: it is configured, and this node is a member or is still shutting
 * down.
 */
export function hasClient(state: NodeState, client: string): boolean {
  const { clients = [] } = state.options;
  return ['member', 'leaving'].includes(stageOf(state)) && clients.includes(client);
}

/**
 * Queries the peer; `cn` is the client's name, and `cs` in the reply its status. The request succeeds if the client is
 * online, fails with `client-offline` if not, and gets no reply if the peer sends none. A peer that is not up counts as
 * offline at once. `requestId` identifies the local command, which waits in `questions` for the reply. A `final` reply
 * is the last one that the command receives.
 */
export function queryPeerClient(state: NodeState, client: string, requestId: number): void {
  const { questions, peer, options } = state;
  if (peer.presence !== 'up') {
    const problem = { code: 'client-offline', fields: { client, node: options.peer } };
    state.effects.push({ type: 'reply', requestId, ok: false, problem, final: true });
    return;
  }
  for (const [id, { askedUs }] of questions.waiting) {
    if (state.nowUs - askedUs > expiryUs || questions.waiting.size >= waitingMax) questions.waiting.delete(id);
  }
  const id = String(questions.nextId++);
  questions.waiting.set(id, { requestId, askedUs: state.nowUs });
  const message = messageOf('query-cstatus', { cn: client, from_id: id });
  state.effects.push({ type: 'send', message, dest: options.peer });
}

/** Answers the peer's query. `to_id` repeats the query's `from_id`, by which the peer finds the waiting command. */
export function answerClientQuery(state: NodeState, message: Message): void {
  const client = textOf(message, 'cn') ?? '';
  const cs = hasClient(state, client) ? 'online' : 'offline';
  // The texts that are echoed are cut short, so that a malformed query cannot make the reply large.
  const answer = { result: 'OK', cn: client.slice(0, 128), to_id: (textOf(message, 'from_id') ?? '').slice(0, 32), cs };
  state.effects.push({ type: 'send', message: messageOf('respond-cstatus', answer), dest: state.options.peer });
}

export function receiveClientStatus(state: NodeState, message: Message): void {
  const id = textOf(message, 'to_id') ?? '';
  const query = state.questions.waiting.get(id);
  if (query === undefined) return;
  state.questions.waiting.delete(id);
  const { requestId } = query;
  if (textOf(message, 'cs') === 'online') {
    state.effects.push({ type: 'reply', requestId, ok: true, final: true });
    return;
  }
  const fields = { client: textOf(message, 'cn') ?? '', node: state.options.peer };
  state.effects.push({ type: 'reply', requestId, ok: false, problem: { code: 'client-offline', fields }, final: true });
}
