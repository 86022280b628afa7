/** Refuses the requests that a page of another site can make a browser send: by DNS rebinding, or by forgery. */
import type { X509Certificate } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';
import { failure, type Result, success } from '../../core/base/result.ts';

/** The names under which this server may be asked, apart from addresses. */
export interface KnownHosts {
  readonly names: readonly string[];
  readonly certificate?: X509Certificate | undefined;
}

export const canonicalName = (name: string): string => name.toLowerCase().replace(/\.$/, '');

/** An address is always accepted: rebinding needs a name whose owner can point it at this server. */
export function checkHost({ headers }: IncomingMessage, { names, certificate }: KnownHosts): Result<void> {
  const [, bracketed, plain] = /^(?:\[([0-9a-f:.]+)\]|([\w.-]+))(?::\d{1,5})?$/i.exec(headers.host ?? '') ?? [];
  const host = canonicalName(bracketed ?? plain ?? '');
  const isCertified = (): boolean => /^\w/.test(host) && certificate?.checkHost(host) !== undefined;
  return isIP(host) !== 0 || names.includes(host) || isCertified()
    ? success(undefined)
    : failure('web-host-foreign', { host: (headers.host ?? '').slice(0, 100) });
}

/**
 * A request that changes something must name this server as its origin. One that only reads must not name another.
 * Without TLS the origin may still be `https`, because a proxy may provide it.
 */
export function checkOrigin({ headers, method }: IncomingMessage, hasTls: boolean): Result<void> {
  const origin = headers.origin?.toLowerCase();
  const host = headers.host?.toLowerCase();
  const site = headers['sec-fetch-site'] ?? 'none';
  const isOwn =
    origin === undefined
      ? method === 'GET' || method === 'HEAD'
      : origin === `https://${host}` || (!hasTls && origin === `http://${host}`);
  return isOwn && (site === 'none' || site === 'same-origin') ? success(undefined) : failure('web-origin-foreign');
}
