/**
 * The built-in replacement of dopd, the DRBD outdate-peer daemon. Before DRBD writes without its peer, it calls
 * `drbd-peer-outdater` to have the peer's copy marked as outdated. This node forwards the request in dopd's message
 * format, the peer's agent host runs `drbdadm outdate`, and the reply is the exit code that DRBD expects from a
 * fence-peer handler.
 *
 * As observed with Heartbeat's dopd (test/support/data/heartbeat-3.0.6), drbdadm's exit codes 0, 5 and 17 become 4, 3 and 6,
 * and all others 20. If a live peer does not reply, Heartbeat's dopd returns 5 (unreachable, which DRBD takes as dead).
 * Pairbeat returns 20, so that DRBD waits.
 *
 * The agent host is the separate process that runs resource agents and outlives the daemon.
 */

import { failure } from '../../base/result.ts';
import { arm } from '../../base/timers.ts';
import { usPerMs } from '../../base/types.ts';
import { type Message, messageOf, textOf } from '../../transport/codec/message.ts';
import type { NodeEvent } from '../events.ts';
import type { NodeState } from '../state.ts';
import type { OutdateQuestion } from './dopd-state.ts';

/** The exit codes of a DRBD fence-peer handler. */
export const fencePeerCode = { inconsistent: 3, outdated: 4, unreachable: 5, primary: 6, failed: 20 } as const;

/** The limits of our requests that await a reply (`dopd.asked`), and of drbdadm calls for the peer (`dopd.running`). */
const questionsMax = 64;
const runningMax = 16;
/** The name becomes an argument of drbdadm, so it must not look like an option. */
const resourceName = /^[A-Za-z0-9_][A-Za-z0-9_.+-]{0,127}$/;
/** The fields that address a message to Heartbeat's dopd client. */
const client = { from_id: 'dopd', to_id: 'dopd', client_gen: '0' } as const;

/** Handles a local request to outdate the peer's copy of a resource. */
export function outdatePeer(state: NodeState, resource: string, timeoutMs: number, requestId: number): void {
  const { dopd, peer, options, nowUs } = state;
  if (!isOn(state)) return refuse(state, requestId, failure('dopd-off', { node: options.self }).problem);
  if (!resourceName.test(resource)) return refuse(state, requestId, failure('dopd-resource', { resource }).problem);
  if (peer.presence !== 'up') return answer(state, requestId, resource, fencePeerCode.unreachable);
  if (dopd.asked.length >= questionsMax) return answer(state, requestId, resource, fencePeerCode.failed);
  const dueUs = nowUs + timeoutMs * usPerMs;
  dopd.asked.push({ resource, requestId, askedUs: nowUs, dueUs });
  // The timer only wakes the daemon, so that `settleDopd` notices the timeout.
  arm(state.timers, `outdate ${requestId}`, dueUs);
  sendDopdMessage(state, 'start_outdate', { dop_res: resource });
}

/** Handles the peer's request (`start_outdate`) or its reply (`outdate_rc`). */
export function dopdMessage(state: NodeState, message: Message): void {
  const type = textOf(message, 't');
  const resource = textOf(message, 'dop_res') ?? '';
  if (type === 'start_outdate') receiveOutdateRequest(state, resource);
  if (type !== 'outdate_rc') return;
  const code = Number.parseInt(textOf(message, 'dop_value') ?? '', 10);
  // Dopd's replies carry no request ID, so one reply answers every open request for the resource.
  for (const question of takeQuestions(state, (question) => question.resource === resource))
    answer(state, question.requestId, resource, Number.isInteger(code) ? code : fencePeerCode.failed);
}

/** Replies to the peer after drbdadm has run. The exit code is undefined if it did not run or was killed. */
export function outdateDone(state: NodeState, { id, exitCode }: Extract<NodeEvent, { type: 'outdateDone' }>): void {
  const resource = state.dopd.running.get(id);
  if (resource === undefined) return;
  state.dopd.running.delete(id);
  const code = codeOf(exitCode);
  const fields = { resource, peer: state.options.peer, code, exitCode: exitCode ?? 'none' };
  const level = code === fencePeerCode.outdated ? 'notice' : 'warning';
  state.effects.push({ type: 'log', level, message: { code: 'dopd-outdated-here', fields } });
  sendDopdMessage(state, 'outdate_rc', { dop_value: String(code), dop_res: resource });
}

/**
 * Ends the requests that will get no reply, after each event. If the peer is down or has fallen silent, the answer is
 * "unreachable". If it keeps sending keepalives but the request times out, the answer is "failed".
 */
export function settleDopd(state: NodeState): void {
  const { peer, nowUs } = state;
  if (peer.presence !== 'up') {
    for (const question of takeQuestions(state, () => true))
      answer(state, question.requestId, question.resource, fencePeerCode.unreachable);
    return;
  }
  for (const question of takeQuestions(state, (question) => nowUs >= question.dueUs)) {
    // A peer that was still heard two keepalives after the request is alive, and only fails to reply.
    const isPeerSending = peer.lastHeardUs > question.askedUs + 2 * state.options.keepaliveMs * usPerMs;
    const code = isPeerSending ? fencePeerCode.failed : fencePeerCode.unreachable;
    answer(state, question.requestId, question.resource, code);
  }
}

/** Fails the running requests when the agent host is lost, because their outcome is unknown. */
export function dopdHostLost(state: NodeState): void {
  const ids = [...state.dopd.running.keys()];
  for (const id of ids) outdateDone(state, { type: 'outdateDone', nowUs: state.nowUs, id, exitCode: undefined });
}

function receiveOutdateRequest(state: NodeState, resource: string): void {
  const { dopd } = state;
  // `hostReady` means that an agent host is connected, which is needed to run drbdadm.
  const willing = isOn(state) && resourceName.test(resource) && dopd.running.size < runningMax && state.hostReady;
  if (!willing) {
    const fields = { resource: resource.slice(0, 128), peer: state.options.peer };
    state.effects.push({ type: 'log', level: 'warning', message: { code: 'dopd-refused', fields } });
    sendDopdMessage(state, 'outdate_rc', { dop_value: String(fencePeerCode.failed), dop_res: resource.slice(0, 128) });
    return;
  }
  const id = dopd.nextId++;
  dopd.running.set(id, resource);
  state.effects.push({ type: 'outdate', id, resource });
}

function codeOf(exitCode: number | undefined): number {
  if (exitCode === 0) return fencePeerCode.outdated;
  if (exitCode === 5) return fencePeerCode.inconsistent;
  return exitCode === 17 ? fencePeerCode.primary : fencePeerCode.failed;
}

/** Removes the matching requests from those that await a reply, and returns them. */
function takeQuestions(state: NodeState, which: (question: OutdateQuestion) => boolean): OutdateQuestion[] {
  const { asked } = state.dopd;
  const taken = asked.filter(which);
  for (const question of taken) asked.splice(asked.indexOf(question), 1);
  return taken;
}

/**
 * Replies to the local command. Only "outdated" is a success; any other code for DRBD travels in the problem's fields.
 */
function answer(state: NodeState, requestId: number, resource: string, code: number): void {
  if (code === fencePeerCode.outdated) {
    state.effects.push({ type: 'reply', requestId, ok: true, final: true });
    return;
  }
  refuse(state, requestId, failure('dopd-answer', { resource, peer: state.options.peer, code }).problem);
}

function refuse(state: NodeState, requestId: number, problem: ReturnType<typeof failure>['problem']): void {
  state.effects.push({ type: 'reply', requestId, ok: false, problem, final: true });
}

/** Returns whether ha.cf enables dopd. `clients` lists the Heartbeat programs that the daemon replaces itself. */
const isOn = ({ options }: NodeState): boolean => options.clients?.includes('dopd') === true;

function sendDopdMessage(state: NodeState, type: string, fields: Readonly<Record<string, string>>): void {
  state.effects.push({ type: 'send', message: messageOf(type, { ...fields, ...client }), dest: state.options.peer });
}
