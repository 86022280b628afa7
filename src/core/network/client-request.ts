/** A request that Pairbeat sends to a service as a client would (docs/reference/requests.md). */

export interface ClientRequest {
  readonly url: string;
  /**
   * The HTTP statuses that pass. `success`: below 400, 401 and 429. `proxy` is like `below500`, but
   * a failure of the backends leads to no recovery.
   */
  readonly accepts: 'success' | 'below500' | 'proxy' | 'any';
}

export interface UnitRequest extends ClientRequest {
  /** The full name. */
  readonly unit: string;
}

/** A service that is still starting may have no port yet, only accept connections, or answer 503. A given URL is never provisional. */
export const isProvisional = (request: ClientRequest | undefined): boolean =>
  request === undefined || (/^(tcp|http)/.test(request.url) && request.accepts === 'any');

/** The connection goes to `address`. A name in the URL is never looked up. */
export interface AddressedRequest extends ClientRequest {
  readonly address: string;
}

export interface RequestFailure {
  /** A service that is starting or overloaded may be `silent` or `unavailable`, but its answer is never `wrong`. */
  readonly kind: 'silent' | 'unavailable' | 'wrong';
  /** Such as "the connection is refused". */
  readonly cause: string;
}

export interface UrlParts {
  readonly scheme: string;
  readonly host: string;
  readonly port: number;
  readonly path: string;
}

export const urlLengthMax = 300;
const defaultPorts: Readonly<Record<string, number>> = { http: 80, https: 443, dns: 53 };
const urlPattern = /^(https?|dns|greeting|tcp):\/\/(?:([\w.-]+)|\[([\da-f:]+)\])(?::(\d+))?(\/[!"$-~]*)?$/i;

export function parseUrl(url: string): UrlParts | undefined {
  const [, typed = '', name, ipv6 = '', digits, path = '/'] = urlPattern.exec(url) ?? [];
  const scheme = typed.toLowerCase();
  const port = Number(digits ?? defaultPorts[scheme]);
  const fits = scheme.startsWith('http') || path === '/' || (scheme === 'dns' && /^\/([\w-]{1,63}(\.|$))+$/.test(path));
  if (!fits || !(port >= 1 && port <= 65_535) || url.length > urlLengthMax) return undefined;
  return { scheme, host: (name ?? ipv6).toLowerCase(), port, path };
}

export const authorityOf = ({ scheme, host, port }: UrlParts): string =>
  `${host.includes(':') ? `[${host}]` : host}${port === defaultPorts[scheme] ? '' : `:${port}`}`;

export const formatUrl = (parts: UrlParts): string =>
  `${parts.scheme}://${authorityOf(parts)}${parts.path === '/' && !parts.scheme.startsWith('http') ? '' : parts.path}`;

export const isLoopback = (host: string): boolean => /^(127(\.\d{1,3}){3}|::1)$/.test(host);
export const isHostName = (host: string): boolean => !/^[\d.]+$|:/.test(host);

/** Returns whether the host of a URL is the IP address of something else than the service. */
export const isForeignHost = (host: string, addresses: readonly string[]): boolean =>
  !isHostName(host) && !isLoopback(host) && !addresses.includes(host);

/** Directs a request to the service's present addresses, so that it survives a change of the address. */
export function addressed({ url, accepts }: ClientRequest, addresses: readonly string[]): AddressedRequest | undefined {
  const parts = parseUrl(url);
  if (parts === undefined) return undefined;
  const host = parts.host === 'localhost' ? '127.0.0.1' : parts.host;
  if (isLoopback(host) || addresses.includes(host)) return { url, accepts, address: host };
  const sameFamily = addresses.find((one) => one.includes(':') === host.includes(':'));
  const address = isHostName(host) ? (sameFamily ?? addresses[0]) : sameFamily;
  if (address === undefined) return undefined;
  return { url: isHostName(host) ? url : formatUrl({ ...parts, host: address }), accepts, address };
}

export const connectionTo = (address: string, port: number): AddressedRequest => ({
  url: formatUrl({ scheme: 'tcp', host: address, port, path: '/' }),
  accepts: 'any',
  address,
});
