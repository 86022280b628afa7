/** Chooses a request for a running service by trying protocols on its ports. The service has just passed the result. */
import { type ClientRequest, formatUrl, isLoopback } from '../../core/network/client-request.ts';
import { type Listener, listensOn } from '../system/listening-ports.ts';
import { exchange, type Reply } from './send.ts';

export const proxies: RegExp = /^(nginx|openresty|haproxy|apache2|httpd|lighttpd|caddy|traefik|envoy|varnish|squid)\b/;
/** Their servers would store, print or report the text of an HTTP request. */
const binaryPorts: readonly number[] = [
  53, 139, 389, 445, 514, 515, 601, 636, 1883, 2049, 5432, 6379, 6432, 6514, 9100,
];
/** The best first. HTTP costs less than HTTPS, and shows as much. */
const schemes: readonly string[] = ['dns', 'http', 'https', 'greeting', 'tcp'];
const listenersMax = 16;

/** MySQL and MariaDB lock out a host whose connections end before the login. */
export const toleratesRequests = (unit: string, { port }: Listener): boolean =>
  port !== 3306 && !/^(mysql|mariadb)/.test(unit);

/** Before the service address exists, `standIn` receives the requests for it. */
export async function proposeRequest(
  unit: string,
  listeners: readonly Listener[],
  addresses: readonly string[],
  standIn?: string,
): Promise<ClientRequest | undefined> {
  const tried = listeners.filter((listener) => toleratesRequests(unit, listener)).slice(0, listenersMax);
  const found = await Promise.all(
    tried.map(async (listener) => {
      const { protocol, address, port } = listener;
      const served = addresses.find((one) => listensOn(listener, one));
      const host = served ?? (isLoopback(address) ? address : undefined);
      const mayBeDns = port === 53 || tried.some((other) => other.port === port && other.protocol === 'tcp');
      if (host === undefined || (protocol === 'udp' && !mayBeDns)) return [];
      const [scheme, reply] = await identify(listener, host, (served && standIn) ?? host);
      if (!['dns', 'http', 'tlsAlert', 'greeting', 'connected'].includes(reply.kind)) return [];
      const isWell = reply.kind === 'http' && reply.status < 500;
      const strictness = proxies.test(unit) ? 'proxy' : 'below500';
      const url = formatUrl({ scheme, host, port, path: '/' });
      // A proxy passes on the greeting of a backend, which may be down.
      const request: ClientRequest =
        scheme === 'greeting' && proxies.test(unit)
          ? { url: url.replace(scheme, 'tcp'), accepts: 'any' }
          : { url, accepts: isWell ? strictness : 'any' };
      return [{ request, rank: schemes.indexOf(scheme) + (served === undefined ? schemes.length : 0) }];
    }),
  );
  return found.flat().sort((left, right) => left.rank - right.rank)[0]?.request;
}

/** Returns the scheme that the port speaks, and its reply. */
export async function identify(
  { protocol, port }: Listener,
  host: string,
  address: string,
  patienceMs: number = 2000,
): Promise<[string, Reply]> {
  const attempt = async (scheme: string, answerMs = patienceMs): Promise<[string, Reply]> => [
    scheme,
    await exchange({ scheme, host, port, path: '/' }, address, { connectMs: 2000, answerMs }),
  ];
  if (protocol === 'udp') return attempt('dns');
  if (binaryPorts.includes(port)) return attempt('tcp');
  const greeted = await attempt('greeting', 300);
  if (greeted[1].kind === 'greeting') return greeted;
  const plain = await attempt('http', 2 * patienceMs);
  // Web servers answer 400 to plain HTTP on a TLS port.
  if (plain[1].kind === 'http' && plain[1].status !== 400) return plain;
  const secure = await attempt('https');
  if (secure[1].kind === 'http' || secure[1].kind === 'tlsAlert') return secure;
  return plain[1].kind === 'http' ? plain : attempt('tcp');
}
