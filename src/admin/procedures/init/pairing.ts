/**
 * Connects the two hosts of `pairbeat init` without ssh. The first listens, and shows a random code that the
 * administrator types on the second. That code is the pre-shared key of one TLS connection.
 */
import { createHash, randomBytes } from 'node:crypto';
import type { AddressInfo, Socket } from 'node:net';
import { connect, createServer, type TLSSocket } from 'node:tls';
import { failure, type Result, success } from '../../../core/base/result.ts';

/** With this cipher alone, no certificate can take the place of the code. TLS 1.3 would allow that. */
const tlsOptions = { ciphers: 'ECDHE-PSK-CHACHA20-POLY1305', minVersion: 'TLSv1.2', maxVersion: 'TLSv1.2' } as const;
const waitMinutes = 10;
const handshakeTimeoutMs = 15_000;

const keyOf = (code: string): Buffer => createHash('sha256').update(code.toLowerCase().replace(/[\s-]/g, '')).digest();

export function awaitJoin(
  address: { readonly port: number; readonly host?: string },
  interrupted: AbortSignal,
  show: (code: string, port: number) => void,
): Promise<Result<TLSSocket>> {
  // 96 bits withstand a search on a recorded handshake.
  const code = Array.from({ length: 6 }, () => randomBytes(2).toString('hex')).join('-');
  const server = createServer({ ...tlsOptions, handshakeTimeout: handshakeTimeoutMs, pskCallback: () => keyOf(code) });
  server.maxConnections = 32;
  return new Promise((resolve) => {
    const finish = (result: Result<TLSSocket>): void => {
      clearTimeout(timer);
      server.close().on('secureConnection', (late) => late.destroy());
      resolve(result);
    };
    const nobody = failure('init-nobody-joined', { minutes: waitMinutes, port: address.port });
    const timer = setTimeout(() => finish(nobody), waitMinutes * 60_000);
    if (interrupted.aborted) return finish(failure('init-interrupted'));
    interrupted.addEventListener('abort', () => finish(failure('init-interrupted')));
    server.on('tlsClientError', (_error, socket: Socket) => socket.destroy());
    server.on('error', ({ message: reason }) => finish(failure('init-step-failed', { reason })));
    server.once('secureConnection', (socket) => finish(success(socket)));
    server.listen(address, () => show(code, (server.address() as AddressInfo).port));
  });
}

export function joinHost(host: string, port: number, code: string): Promise<Result<TLSSocket>> {
  return new Promise((resolve) => {
    const socket = connect({
      ...tlsOptions,
      host,
      port,
      timeout: handshakeTimeoutMs,
      pskCallback: () => ({ psk: keyOf(code), identity: 'pairbeat' }),
      checkServerIdentity: () => undefined,
    });
    socket.once('secureConnect', () => resolve(success(socket.setTimeout(0))));
    socket.once('timeout', () => socket.destroy(new Error('There was no answer')));
    socket.on('error', (error: NodeJS.ErrnoException) => {
      const isRefused = /^(ERR_SSL|ECONNRESET|EPROTO)/.test(error.code ?? '');
      const reason = error.message || String(error.code);
      resolve(isRefused ? failure('init-wrong-code', { host }) : failure('init-join-failed', { host, port, reason }));
    });
  });
}
