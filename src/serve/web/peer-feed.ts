/** Reads `api/status` of the peer's server (`--peer`) once a second, within limits of time and size. */
import { X509Certificate } from 'node:crypto';
import { type IncomingMessage, request as requestHttp } from 'node:http';
import { Agent, request as requestHttps } from 'node:https';
import { setTimeout as pause } from 'node:timers/promises';
import type { TLSSocket } from 'node:tls';
import { inputBytesMax, readBounded } from '../../client/bounded-input.ts';
import { endWithProof } from '../../client/peer-proof.ts';
import { answerJsonLimits, withJsonLimits } from '../../core/base/json-limits.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { StatusReport } from '../../protocol/status.ts';
import type { NodeView } from '../../protocol/web-api.ts';
import type { FeedSource } from './node-feed.ts';
import { parseNodeView } from './peer-schema.ts';

export interface PeerTls {
  readonly peerCertificateFile?: string | undefined;
  /** The key of this server's own certificate. */
  readonly key?: Buffer | undefined;
}

const intervalMs = 1000;
/** This is longer than the peer's server waits for a hung daemon, so that its reason arrives. */
const timeoutMs = 2000;
/** A daemon sends at most 1 MiB. */
const answerBytesMax = 2 * 1024 * 1024;

/** It leaves the verdict to `checkCertificate`. A resumed TLS session would show no certificate. */
const pinningAgent = new Agent({ keepAlive: true, maxCachedSessions: 0, rejectUnauthorized: false });

/** `ownStatus` tells which node the peer should be. */
export function peerSource(page: URL, ownStatus: () => StatusReport | undefined, tls: PeerTls): FeedSource {
  const url = new URL('api/status', page.href.replace(/\/?$/, '/'));
  return async (feed, signal) => {
    while (!signal.aborted) {
      const read = await readView(url, tls, signal);
      const view = read.ok ? checkNode(read.value, ownStatus(), url) : read;
      if (view.ok) feed.set(view.value);
      else if (!signal.aborted) feed.fail(view.problem);
      await pause(intervalMs, undefined, { signal }).catch(() => undefined);
    }
  };
}

function checkNode(view: NodeView, own: StatusReport | undefined, url: URL): Result<NodeView> {
  const node = view.status?.node;
  const isPeer = node === undefined || (own?.nodes.some(({ name, self }) => !self && name === node) ?? true);
  return isPeer ? success(view) : failure('web-peer-wrong', { url: url.href, node });
}

/** Throws unless the certificate is valid or is the one in the file. The request itself has nothing to hide. */
function checkCertificate(socket: TLSSocket, file: string): void {
  if (socket.authorized) return;
  const pinned = new X509Certificate(readBounded(file, inputBytesMax.settings));
  if (socket.getPeerCertificate()?.fingerprint256 === pinned.fingerprint256) return;
  socket.destroy();
  throw new Error(`its certificate is not the one in ${file}`);
}

/** Redirects are not followed, so the server connects only to the address that it was given. */
async function readView(
  url: URL,
  { peerCertificateFile: certificateFile, key }: PeerTls,
  stopped: AbortSignal,
): Promise<Result<NodeView>> {
  const unusable = (reason: string): Result<never> => failure('web-peer-unusable', { url: url.href, reason });
  const limit = new AbortController();
  const abort = (): void => limit.abort();
  const timer = setTimeout(abort, timeoutMs);
  stopped.addEventListener('abort', abort);
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const options = { signal: limit.signal, ...(certificateFile !== undefined && { agent: pinningAgent }) };
      const send = url.protocol === 'https:' ? requestHttps : requestHttp;
      endWithProof(send(url, options, resolve).on('error', reject), key);
    });
    if (certificateFile !== undefined) checkCertificate(response.socket as TLSSocket, certificateFile);
    const chunks: Buffer[] = [];
    let bytes = 0;
    for await (const chunk of response) {
      bytes += (chunk as Buffer).length;
      if (bytes > answerBytesMax) return unusable('it is too large');
      chunks.push(chunk as Buffer);
    }
    if (response.statusCode === 421) return unusable(`that server needs --host ${url.hostname}`);
    if (response.statusCode === 404) return unusable('it has no web page there, as in an earlier release of Pairbeat');
    if (response.statusCode !== 200) return unusable(`its HTTP status is ${response.statusCode}`);
    const view = withJsonLimits(parseNodeView, answerJsonLimits)(Buffer.concat(chunks).toString('utf8'));
    if (view.ok && view.value.summary) return unusable("that server needs this one's certificate in --peer-cert");
    return view.ok ? view : unusable(view.problem.kind === 'syntax' ? 'it is not JSON' : view.problem.reason);
  } catch (error) {
    const reason = limit.signal.aborted ? `no answer within ${timeoutMs} ms` : (error as Error).message;
    return failure('web-peer-unreachable', { url: url.href, reason: reason || 'the connection has failed' });
  } finally {
    clearTimeout(timer);
    stopped.removeEventListener('abort', abort);
  }
}
