/**
 * Sends one HTTP request to the JSON gateway of an etcd member, and reads the response, within limits of time and size.
 * Times are those of `performance.now()`.
 */
import { type Agent, type ClientRequest, request } from 'node:http';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { connectionProblem } from '../connection-problem.ts';

export interface Post {
  /** The member's URL as configured. */
  readonly address: string;
  readonly path: string;
  /** A function is called for each transmission. */
  readonly body: object | (() => object);
  readonly token: string | undefined;
  /** Keeps the connections. It is an `https.Agent` for an https URL. */
  readonly agent: Agent;
  readonly deadlineMs: number;
  /** Called when the response arrives on a new connection. */
  readonly onConnect?: (() => void) | undefined;
}

export interface HttpResponse {
  readonly status: number;
  readonly text: string;
}

/** A response with the pair's record has less than 1 kB. */
const responseBytesMax = 64 << 10;
/** A connection that is established after its request has ended serves a later one, and is still new then. */
const answeredSockets = new WeakSet<object>();

/** Never rejects. A request may reach etcd twice, so it must be safe to repeat. */
export function httpPost(post: Post): Promise<Result<HttpResponse>> {
  const { address, path, body, token, agent, deadlineMs } = post;
  const leftMs = deadlineMs - performance.now();
  if (leftMs <= 0) return Promise.resolve(failure('witness-timeout', { address }));
  return new Promise((resolve) => {
    let sent: ClientRequest | undefined;
    let isOver = false;
    const abort = (result: Result<HttpResponse> | Promise<Result<HttpResponse>>): void => {
      isOver = true;
      clearTimeout(timer);
      resolve(result);
      sent?.destroy();
    };
    const timer = setTimeout(() => abort(failure('witness-timeout', { address })), leftMs);
    const onError = (error: NodeJS.ErrnoException): void => {
      if (isOver) return;
      // The server may have closed a kept connection. Each repetition uses one of them up.
      const wasStale = sent?.reusedSocket === true && (error.code === 'ECONNRESET' || error.code === 'EPIPE');
      abort(wasStale ? httpPost(post) : transportFailure(error, address, Boolean(sent?.socket)));
    };
    try {
      const headers = {
        'Content-Type': 'application/json',
        // Makes a member without a leader say so at once. It would otherwise wait for an election.
        'Grpc-Metadata-Hasleader': 'true',
        ...(token === undefined ? {} : { Authorization: token }),
      };
      sent = request(`${address.replace(/\/+$/, '')}${path}`, { method: 'POST', agent, headers }, (response) => {
        if (!answeredSockets.has(response.socket)) post.onConnect?.();
        answeredSockets.add(response.socket);
        let text = '';
        response.setEncoding('utf8').on('error', onError);
        response.on('data', (chunk: string) => {
          text += chunk;
          if (text.length > responseBytesMax)
            abort(failure('witness-not-etcd', { address, reason: 'its response is too large' }));
        });
        response.on('end', () => {
          isOver = true;
          clearTimeout(timer);
          resolve(success({ status: response.statusCode ?? 0, text }));
        });
      });
      sent.on('error', onError).end(JSON.stringify(typeof body === 'function' ? body() : body));
    } catch (error) {
      onError(error as NodeJS.ErrnoException);
    }
  });
}

function transportFailure(error: NodeJS.ErrnoException, address: string, hadSocket: boolean): Result<never> {
  // Node.js refuses a socket on which the server has spoken first.
  const hasGreeted = error.code === 'ECONNRESET' && address.startsWith('http:') && !hadSocket;
  if (hasGreeted || error.code?.startsWith('HPE_'))
    return failure('witness-not-etcd', { address, reason: 'it does not speak HTTP' });
  if (/wrong version number|packet length too long/.test(error.message))
    return failure('witness-not-etcd', { address, reason: 'it does not speak TLS' });
  if (error.code === 'ECONNRESET' && address.startsWith('http:'))
    return failure('witness-connection-failed', { address, reason: 'the server closed it, and may expect https' });
  return { ok: false, problem: connectionProblem(error, address) };
}
