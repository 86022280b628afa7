/** Checks a service by its URL, because a base image has neither curl nor dig. The daemon enforces the timeout. */
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { connect, isIP } from 'node:net';

export const checkUrlForms: string = 'tcp://HOST:PORT, http://HOST/PATH or dns://ADDRESS/NAME';

const hostOf = ({ hostname }: URL): string => hostname.replace(/^\[|\]$/g, '');

export function readCheckUrl(text: string): URL | undefined {
  if (!URL.canParse(text) || /[\s"\\]/.test(text)) return undefined;
  const url = new URL(text);
  if (url.port === '0') return undefined;
  const isValid =
    url.protocol === 'http:' ||
    (url.protocol === 'tcp:' && url.port !== '' && url.pathname.length <= 1) ||
    (url.protocol === 'dns:' && isIP(hostOf(url)) !== 0 && /^\/[\w.-]+$/.test(url.pathname));
  return isValid ? url : undefined;
}

/** Returns why the service does not work, if it does not. */
export async function serviceFault(url: URL): Promise<string | undefined> {
  try {
    if (url.protocol === 'http:') return await httpFault(url);
    if (url.protocol === 'dns:') {
      const resolver = new (await import('node:dns/promises')).Resolver();
      resolver.setServers([url.host]);
      await resolver.resolve4(url.pathname.slice(1));
    } else {
      const socket = connect(Number(url.port), hostOf(url));
      await once(socket, 'connect');
      socket.destroy();
    }
    return undefined;
  } catch (error) {
    // The error for a name with several addresses has no message.
    return (error as Error).message || String((error as NodeJS.ErrnoException).code);
  }
}

async function httpFault(url: URL): Promise<string | undefined> {
  const { get } = await import('node:http');
  const [response] = (await once(get(url, { agent: false }), 'response')) as [IncomingMessage];
  response.destroy();
  return Number(response.statusCode) < 400 ? undefined : `HTTP status ${response.statusCode}`;
}
