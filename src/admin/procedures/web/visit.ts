/** Opens a node's web page as a browser would: it verifies the certificate, loads the page and its view, and signs in. */
import { X509Certificate } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import type { PeerCertificate } from 'node:tls';
import { inputBytesMax, readBounded } from '../../../client/bounded-input.ts';
import { endWithProof } from '../../../client/peer-proof.ts';
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import { type PageSession, type PageView, type SignIn, tokenHeader } from '../../../protocol/web-api.ts';

export interface Visit {
  /** Such as `https://192.168.1.2:9664`. */
  readonly origin: string;
  /** The certificate that the server must present, in PEM form. */
  readonly certificate: string;
  readonly signIn?: SignIn | undefined;
}

const timeoutMs = 10_000;
/** A busy host can miss an answer, which is no reason to restart its server. */
const problemToleranceMs = 4000;
const parseView: JsonParser<PageView> = jsonParser({ type: 'object', required: ['own'] });
const parseSession: JsonParser<PageSession> = jsonParser({ type: 'object' });

/** `keyFile` is that of the visiting host's page. Throws an error whose message can follow a colon. */
export async function visit({ origin, certificate, signIn }: Visit, keyFile?: string): Promise<void> {
  const key = keyFile === undefined ? undefined : readBounded(keyFile, inputBytesMax.settings);
  const { fingerprint256 } = new X509Certificate(certificate);
  const signal = AbortSignal.timeout(timeoutMs);
  const checkServerIdentity = (_host: string, shown: PeerCertificate): Error | undefined =>
    shown.fingerprint256 === fingerprint256 ? undefined : new Error('the server has another certificate');
  const options = { ca: certificate, allowPartialTrustChain: true, checkServerIdentity, agent: false, signal };
  async function send(method: string, path: string, more: object = {}, body?: object): Promise<IncomingMessage> {
    const headers = { origin, 'content-type': 'application/json', ...more };
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const sent = request(origin + path, { ...options, method, headers }, resolve).on('error', reject);
      endWithProof(sent, key, body && JSON.stringify(body));
    });
    if (response.statusCode === 200) return response;
    response.destroy();
    throw new Error(`${method} ${path} is answered with the HTTP status ${response.statusCode}`);
  }
  try {
    await text(await send('GET', '/'));
    await awaitBothViews(await send('GET', '/api/events'));
    if (signIn === undefined) return;
    const answer = await send('POST', '/api/session', {}, signIn);
    const session = parseSession(await text(answer));
    const { user, noDetails } = session.ok ? session.value : ({} as PageSession);
    const cookie = answer.headers['set-cookie']?.[0]?.split(';')[0] ?? '';
    await text(await send('DELETE', '/api/session', { cookie, [tokenHeader]: user?.token ?? '' }));
    if (noDetails !== undefined) throw new Error(noDetails.text);
  } catch (error) {
    throw signal.aborted ? new Error(`there is no answer within ${timeoutMs / 1000} s`) : error;
  }
}

async function awaitBothViews(events: IncomingMessage): Promise<void> {
  let firstProblemMs: number | undefined;
  try {
    for await (const line of createInterface({ input: events })) {
      const view = parseView(line.replace(/^data: /, ''));
      if (!view.ok) continue;
      const { own, peer, nowMs } = view.value;
      if (own.status !== undefined && peer?.status !== undefined) return;
      const problem = own.problem ?? peer?.problem;
      if (problem === undefined) continue;
      firstProblemMs ??= nowMs;
      if (nowMs - firstProblemMs >= problemToleranceMs) throw new Error(problem.text);
    }
    throw new Error('the server has closed the connection');
  } finally {
    events.destroy();
  }
}
