/**
 * The client side of the CIB protocol of the planner, the process that stores the CIB and runs the scheduler. Each
 * request (read, commit or confirm) uses a connection of its own, and is one line of JSON that is answered with one
 * line of JSON. `cluster-cib.ts` supplies the connections: the socket of a running planner, or the pipes of one that it
 * starts for the request. `confirm` makes a commit permanent that was made with `commit --confirm`, and that the
 * cluster would otherwise roll back at its deadline.
 */

import type { Readable, Writable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { failure, type Problem, type Result, success } from '../core/base/result.ts';
import { describe, describeWithAdvice } from '../messages/catalogue.ts';
import {
  type CibCommit,
  type CibPeer,
  type CibQuestion,
  type CibRead,
  type CibVersions,
  cibFrameBytesMax,
  isCibQuery,
  type PeerCopy,
  readCibAnswer,
} from '../protocol/cib-messages.ts';
import type { CibCommitted, CibReading, CibSource } from './cib-source.ts';
import { clientName } from './client-name.ts';
import { waitForPeerCopy } from './peer-wait.ts';

export interface PlannerConnection {
  readonly input: Readable;
  readonly output: Writable;
  close(): void;
}

/** The store answers a commit within 35 s (docs/internals/configuration-store.md), so this timeout leaves a margin. */
const answerTimeoutMs = 60_000;
/** How long a command waits for one of the planner's places for clients. */
const crowdedWaitMs = 30_000;
/** The store waits only 5 s for the peer, because later commits queue behind it. A command then waits this much longer. */
const slowPeerWaitMs = 30_000;

export function sendCibRequest(
  { input, output, close }: PlannerConnection,
  request: CibQuestion,
): Promise<Result<unknown>> {
  return new Promise((resolve) => {
    const pieces: Buffer[] = [];
    let bytes = 0;
    const end = (result: Result<unknown>): void => {
      clearTimeout(timer);
      close();
      resolve(result);
    };
    const timer = setTimeout(
      () => end(failure('answer-timeout', { verb: request.ask, timeoutMs: answerTimeoutMs })),
      answerTimeoutMs,
    );
    // A commit may have been stored before the connection ended, so its outcome is unknown.
    const lost = (): void => end(failure(isCibQuery(request) ? 'planner-gone' : 'configuration-outcome-unknown'));
    input.on('error', lost).on('close', lost).on('end', lost);
    // A failed write must not end the process. The lost connection is reported through `input`, or by the timeout.
    output.on('error', () => {});
    input.on('data', (chunk: Buffer) => {
      bytes += chunk.length;
      pieces.push(chunk);
      if (bytes > cibFrameBytesMax) return end(failure('frame-oversized', { limit: cibFrameBytesMax }));
      // The answer is complete when its line feed has arrived.
      if (chunk.at(-1) !== 0x0a) return;
      end(readCibAnswer(Buffer.concat(pieces).toString('utf8')) ?? failure('frame-malformed', { bytes }));
    });
    // The name of the running program tells the planner which command is asking.
    const client = clientName();
    output.write(`${JSON.stringify({ ...request, ...(client === undefined ? {} : { client }) })}\n`);
  });
}

/**
 * Returns a CIB source that sends its requests to a planner. `isLive` is true for the running cluster, and false for
 * the stored CIB of a stopped one.
 *
 * @param open - opens a new connection for each request.
 */
export function plannerCibSource(
  name: string,
  isLive: boolean,
  open: () => Promise<Result<PlannerConnection>>,
): CibSource {
  const send = async (request: CibQuestion): Promise<Result<unknown>> => {
    for (const endMs = performance.now() + crowdedWaitMs; ; await delay(50 + Math.random() * 500)) {
      const connection = await open();
      const answer = connection.ok ? await sendCibRequest(connection.value, request) : connection;
      // The planner turns a surplus client away before it reads the request, so even a commit can be sent again.
      if (answer.ok || answer.problem.code !== 'too-many-clients' || performance.now() >= endMs) return answer;
    }
  };
  const peerCopy = async (): Promise<Result<PeerCopy>> => {
    const answer = (await send({ ask: 'peer' })) as Result<CibPeer>;
    return answer.ok ? success(answer.value.peer) : answer;
  };
  const commit = async (request: CibQuestion): Promise<Result<CibCommitted>> => {
    const answer = (await send(request)) as Result<CibCommit>;
    if (!answer.ok || answer.value.notice?.fields['why'] !== 'slow') return toCommitted(answer);
    const copy = await waitForPeerCopy(peerCopy, ['lacking'], slowPeerWaitMs);
    const { notice: _outdated, ...stored } = answer.value;
    return toCommitted(copy.ok && copy.value === 'stored' ? success(stored) : answer);
  };
  return {
    name,
    isLive,
    ...(isLive ? { peerCopy, renew: (id: string) => send({ ask: 'renew', id }) } : {}),
    async read() {
      const answer = (await send({ ask: 'read' })) as Result<CibRead>;
      return answer satisfies Result<CibReading>;
    },
    // `base` identifies the version that the caller read, and the commit is refused if that is no longer current.
    // `tool` is the command's name, for the configuration history.
    commit: (text, base, tool, options) => commit({ ask: 'commit', text, base, tool, ...options }),
    async versions(version) {
      const answer = await send({ ask: 'versions', ...(version === undefined ? {} : { version }) });
      // A planner of an earlier release takes the unknown request for a malformed one.
      if (!answer.ok && answer.problem.code === 'frame-malformed') return failure('versions-not-served');
      return answer as Result<CibVersions>;
    },
    confirm: (tool) => commit({ ask: 'confirm', tool }),
  };
}

/**
 * Converts the planner's answer. `notice` is a warning for the user, for example that only one node has stored the
 * commit. `isHeldUp` means that the cluster does not act on the commit until the peer has it.
 */
function toCommitted(answer: Result<CibCommit>): Result<CibCommitted> {
  if (!answer.ok) return answer;
  const { version, notice, warning } = answer.value;
  const texts = [...(warning ? [describeWithAdvice(warning)] : []), ...(notice ? [noticeText(notice)] : [])];
  if (texts.length === 0) return success({ version });
  const isHeldUp = notice !== undefined && isWaitingForPeer(notice);
  return success({ version, notice: texts.join(' '), ...(isHeldUp ? { isHeldUp } : {}) });
}

/**
 * Returns whether the cluster waits for the peer to receive a commit before it acts on it.
 * `configuration-committed-here` means that only this node has stored the commit, and `why` gives the reason. There is
 * no wait if the peer was absent (`alone`) or has left (`gone`). Nor is there one if the peer's disk write failed
 * (`refused`), because the peer then uses the new version from its memory.
 */
const isWaitingForPeer = ({ code, fields }: Problem): boolean =>
  code === 'configuration-committed-here' && !['alone', 'gone', 'refused'].includes(String(fields['why']));

function noticeText(notice: Problem): string {
  const { what, meaning } = describe(notice);
  return [what, meaning].filter((part) => part !== '').join(' ');
}
