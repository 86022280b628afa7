/** Sends one request to a service. It starts no process, looks up no name, and evaluates only the start of the answer. */
import { connect, isIP, type Socket } from 'node:net';
import type { SecureContext } from 'node:tls';
import {
  type AddressedRequest,
  authorityOf,
  type ClientRequest,
  isHostName,
  parseUrl,
  type RequestFailure,
  type UrlParts,
} from '../../core/network/client-request.ts';
import { type DnsReply, queryDns } from './dns-query.ts';

export type Reply =
  | DnsReply
  | { readonly kind: 'http'; readonly status: number }
  | { readonly kind: 'connected' | 'greeting' | 'tlsAlert' | 'garbled' | 'closed' | 'silent' }
  | { readonly kind: 'error'; readonly code: string };

export interface Timeouts {
  /** For the TCP connection, or the answer to a datagram. */
  readonly connectMs: number;
  readonly answerMs: number;
  readonly localPort?: number;
}

export const noAnswer: RequestFailure = { kind: 'silent', cause: 'there is no answer' };
const bytesMax = 256 << 10;
let secureContext: SecureContext | undefined;

/** Returns undefined if the request has passed. */
export async function sendRequest(request: AddressedRequest, timeouts: Timeouts): Promise<RequestFailure | undefined> {
  return (await judgeRequest(request, timeouts)).failure;
}

/** A `refusal` is an error that the request tolerates, such as the status 403. */
export async function judgeRequest(
  request: AddressedRequest,
  timeouts: Timeouts,
): Promise<Partial<Record<'failure' | 'refusal', RequestFailure>>> {
  const parts = parseUrl(request.url);
  if (parts === undefined) return { failure: { kind: 'wrong', cause: 'the URL is not valid' } };
  const reply = await exchange(parts, request.address, timeouts);
  const failure = failureOf(reply, request, parts);
  const refusal = failureOf(reply, { ...request, accepts: 'success' }, parts);
  return failure ? { failure } : refusal ? { refusal } : {};
}

/** A proxy rejects a malformed request by itself, whatever the state of its backends. */
export async function isProxyAlive({ url, address }: AddressedRequest): Promise<boolean> {
  const parts = parseUrl(url);
  const reply =
    parts && (await exchange({ ...parts, path: 'not valid' }, address, { connectMs: 2000, answerMs: 2000 }));
  return reply?.kind === 'http' || reply?.kind === 'closed';
}

function failureOf(reply: Reply, { accepts }: ClientRequest, { path }: UrlParts): RequestFailure | undefined {
  switch (reply.kind) {
    case 'connected':
    case 'greeting':
      return undefined;
    case 'http': {
      const { status } = reply;
      // A rate limit (429) shows that the service works.
      if (accepts === 'any' || status < (accepts === 'success' ? 400 : 500) || [401, 429].includes(status))
        return undefined;
      return { kind: status >= 502 && status <= 504 ? 'unavailable' : 'wrong', cause: `the HTTP status is ${status}` };
    }
    case 'dns':
      // On the serving host, a readiness check reports this fault, because no restart or move would end it.
      if (reply.strayFrom !== undefined && !reply.isLocal)
        return { kind: 'wrong', cause: `the answer comes from ${reply.strayFrom}, so clients discard it` };
      if (path === '/' || reply.status === 0) return undefined;
      return { kind: 'unavailable', cause: `the DNS response code is ${reply.status}` };
    case 'tlsAlert':
      return accepts === 'success' ? { kind: 'wrong', cause: 'the server rejects the TLS handshake' } : undefined;
    case 'garbled':
      return { kind: 'wrong', cause: 'the answer is in another protocol' };
    case 'closed':
      return { kind: 'unavailable', cause: 'the connection is closed without an answer' };
    case 'silent':
      return noAnswer;
    case 'error':
      return {
        kind: 'unavailable',
        cause: reply.code === 'ECONNREFUSED' ? 'the connection is refused' : `the connection fails with ${reply.code}`,
      };
  }
}

export async function exchange(parts: UrlParts, address: string, timeouts: Timeouts): Promise<Reply> {
  if (isIP(address) === 0) return { kind: 'error', code: 'EINVAL' };
  if (parts.scheme !== 'dns') return converse(parts, address, timeouts).catch(replyToError);
  return queryDns({ address, port: parts.port, name: parts.path.slice(1) }, timeouts.connectMs).catch(replyToError);
}

function replyToError({ code = 'EIO', message }: NodeJS.ErrnoException): Reply {
  if (/SSL alert number/.test(message)) return { kind: 'tlsAlert' };
  if (code.startsWith('ERR_SSL') || code === 'EPROTO') return { kind: 'garbled' };
  return code === 'ECONNRESET' || code === 'EPIPE' ? { kind: 'closed' } : { kind: 'error', code };
}

async function converse(parts: UrlParts, address: string, { connectMs, answerMs, ...from }: Timeouts): Promise<Reply> {
  const { scheme, host, port, path } = parts;
  const tls = scheme === 'https' ? await import('node:tls') : undefined;
  // No secret is sent, and no restart repairs a certificate. So none is verified, and no authorities are loaded.
  secureContext ??= tls?.createSecureContext({ ca: [] });
  const secure = { secureContext, rejectUnauthorized: false, ...(isHostName(host) && { servername: host }) };
  const ends = { host: address, port, ...from };
  const socket: Socket = tls?.connect({ ...ends, ...secure }) ?? connect(ends);
  return new Promise((resolve) => {
    const end = (reply: Reply): void => {
      clearTimeout(timer);
      resolve(reply);
      socket.destroy();
    };
    let timer = setTimeout(() => end({ kind: 'silent' }), connectMs);
    let head = '';
    socket.once('connect', () => {
      if (scheme === 'tcp') return end({ kind: 'connected' });
      clearTimeout(timer);
      timer = setTimeout(() => end({ kind: 'silent' }), answerMs);
      const headers = `Host: ${authorityOf(parts)}\r\nUser-Agent: pairbeat\r\nAccept: */*\r\nConnection: close`;
      if (scheme !== 'greeting') socket.write(`GET ${path} HTTP/1.1\r\n${headers}\r\n\r\n`);
    });
    socket.on('data', (bytes: Buffer) => {
      if (scheme === 'greeting') return end({ kind: 'greeting' });
      head += bytes.toString('latin1', 0, 12 - head.length);
      if (head.length < 12) return;
      const status = /^HTTP\/1\.\d (\d{3})/.exec(head)?.[1];
      if (status === undefined) return end({ kind: 'garbled' });
      // The rest is still read, because servers log a client that leaves early.
      (socket.bytesRead > bytesMax ? end : resolve)({ kind: 'http', status: Number(status) });
    });
    socket.on('error', (error) => end(replyToError(error)));
    socket.once('close', () => end({ kind: 'closed' }));
  });
}
