/**
 * Lets a host read its peer's private page without an account. It signs a value of the TLS connection with the key of
 * its own page, so the proof is worthless on any other connection.
 */
import { createPrivateKey, sign, verify } from 'node:crypto';
import type { ClientRequest, IncomingMessage } from 'node:http';
import type { TLSSocket } from 'node:tls';
import { inputBytesMax, readBounded } from './bounded-input.ts';

const header = 'x-pairbeat-peer';
const boundValue = (socket: TLSSocket): Buffer =>
  socket.exportKeyingMaterial(48, 'EXPERIMENTAL-pairbeat', Buffer.of(1));

export function endWithProof(request: ClientRequest, pem: Buffer | undefined, body?: string): void {
  const key = request.protocol === 'https:' && pem && createPrivateKey(pem);
  if (!key) return void request.end(body);
  request.once('socket', (socket: TLSSocket) => {
    const end = (): unknown => request.setHeader(header, sign(null, boundValue(socket), key).toString('hex')).end(body);
    if (request.reusedSocket) end();
    else socket.once('secureConnect', end);
  });
}

export function hasProof({ headers, socket }: IncomingMessage, certificateFile: string | undefined): boolean {
  const proof = headers[header];
  if (typeof proof !== 'string' || certificateFile === undefined) return false;
  try {
    const certificate = readBounded(certificateFile, inputBytesMax.settings);
    return verify(null, boundValue(socket as TLSSocket), certificate, Buffer.from(proof, 'hex'));
  } catch {
    return false;
  }
}
