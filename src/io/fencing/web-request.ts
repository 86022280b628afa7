/** One HTTPS request to a fence device. TLS is loaded on demand, because most agent hosts never need it. */
import { existsSync, readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import type { SecureContext } from 'node:tls';

export interface WebServer {
  readonly host: string;
  readonly port: number;
  readonly isInsecure: boolean;
}

interface WebCall {
  readonly path: string;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | undefined;
}

const answerBytesMax = 8 << 20;
/** The agents trust the system's authorities, which Node.js may not. */
const authorityFiles = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
  '/etc/pki/tls/certs/ca-bundle.crt',
];

let trust: { readonly authorities: string | undefined; readonly context: SecureContext } | undefined;

async function systemTrust(): Promise<SecureContext> {
  const { createSecureContext } = await import('node:tls');
  const file = authorityFiles.find((path) => existsSync(path));
  const authorities = file && readFileSync(file, 'latin1');
  // An agent host outlives a change of the authorities.
  if (trust === undefined || trust.authorities !== authorities)
    trust = { authorities, context: createSecureContext(authorities ? { ca: authorities } : {}) };
  return trust.context;
}

/** Throws if no complete answer arrives. */
export async function webRequest(
  { host, port, isInsecure }: WebServer,
  { path, method, headers, body }: WebCall,
  signal: AbortSignal,
): Promise<{ readonly answer: IncomingMessage; readonly text: string }> {
  const { request } = await import('node:https');
  const verification = isInsecure ? { rejectUnauthorized: false } : { secureContext: await systemTrust() };
  const options = { host, port, path, method, headers: { accept: 'application/json', ...headers }, agent: false };
  const answer = await new Promise<IncomingMessage>((resolve, reject) => {
    request({ ...options, rejectUnauthorized: true, ...verification, signal }, resolve)
      .on('error', reject)
      .end(body);
  });
  let text = '';
  for await (const chunk of answer.setEncoding('utf8')) {
    text += chunk;
    if (text.length > answerBytesMax) throw new Error(`its answer to ${path} is too large`);
  }
  return { answer, text };
}
