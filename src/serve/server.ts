/**
 * The HTTP server of `pairbeat serve`, for the pages in pages.ts and for the web page (the folder `web`).
 * It is a separate, unprivileged process that reads the daemon's public status socket like any other
 * tool, so HTTP clients cannot delay a keepalive. The status is cached briefly, which limits the load on the daemon.
 */

import { once } from 'node:events';
import { statSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer, type Server as TlsServer } from 'node:https';
import { setTimeout as delay } from 'node:timers/promises';
import { ask } from '../client/connection.ts';
import { failure, type Result, success } from '../core/base/result.ts';
import { statusFor } from '../protocol/public-view.ts';
import type { MetricSettings } from '../protocol/serve-options.ts';
import type { StatusReport } from '../protocol/status.ts';
import { jsonResponse, type PageRequest, type PageResponse, pages } from './pages.ts';
import { divertPlainHttp, lossOf, type SharedPort, sharePort } from './shared-port.ts';
import { streamsMax } from './web/event-streams.ts';
import { sendResult } from './web/http.ts';
import { checkSignIn, loadCredentials, type Tls, type WebOptions } from './web/options.ts';
import { isWebPath, WebServer } from './web/web-server.ts';

export interface ServeOptions extends WebOptions, MetricSettings {
  readonly address: string;
  readonly port: number;
}

export interface RunningServer {
  readonly address: string;
  readonly port: number;
  close(): Promise<void>;
}

/** Requests within this time share one status. */
const cacheMs = 200;
const statusTimeoutMs = 3000;
/** The web page's streams and its waiting requests cannot use up the connections. */
const connectionsMax = streamsMax + 128;
const requestTimeoutMs = 5000;
/** How often pairbeat-serve checks whether the page's server needs the port, and how often that server tries to get it. */
const sharedPortMs = 500;
const sharedPortAttempts = 20;

/** Problem codes: serve-address-unusable, web-tls-unusable, web-option-needs-tls, web-option-needs-accounts. */
export async function serve(options: ServeOptions): Promise<Result<RunningServer>> {
  const credentials = await loadCredentials(options);
  if (!credentials.ok) return credentials;
  const server = createLimitedServer(credentials.value.tls);
  const { address: host, port, metricLabels, environment } = options;
  const hasTls = credentials.value.tls !== undefined;
  const shared = sharePort(environment?.['RUNTIME_DIRECTORY'] ?? '', { address: host, port, hasTls, metricLabels });
  const read = sharedStatus(options.runDir);
  if (shared?.isPage && hasTls)
    divertPlainHttp(server, shared, requestTimeoutMs, (socket, settings) =>
      createLimitedServer(undefined)
        .on('request', (request, response) => {
          response.shouldKeepAlive = false;
          void answer(request, response, read, settings).catch(() => response.destroy());
        })
        .emit('connection', socket),
    );
  const listening = await listenBeside(shared, server, options);
  if (!listening.ok) return listening;
  // Only now is it known whether a name in `address` stands for loopback.
  const { address } = listening.value;
  const checked = checkSignIn(options, address);
  if (!checked.ok) return closeAll(server).then(() => checked);
  const hosts = [options.address, ...(options.hosts ?? [])];
  const web = new WebServer({ ...options, hosts }, address, credentials.value);
  const handle = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const url = urlOf(request);
    if (isWebPath(url.pathname)) return web.respond(request, response, url);
    const admitted = await web.access.admit(request);
    if (admitted.ok || url.pathname !== '/metrics')
      return answer(request, response, read, { ...options, isStranger: !admitted.ok });
    sendResult(response.setHeader('www-authenticate', 'Basic realm="Pairbeat", charset="UTF-8"'), admitted);
  };
  server.on('request', (request, response) => void handle(request, response).catch(() => response.destroy()));
  let loss: string | undefined;
  const yielding =
    shared?.isPage === false
      ? setInterval(() => {
          const [page, former] = [shared.otherAt(host), loss];
          loss = lossOf(host, page);
          if (loss !== undefined && loss !== former) options.log?.(loss);
          if (page === undefined) void (server.listening || listen(server, host, port));
          else if (server.listening) void closeAll(server);
        }, sharedPortMs)
      : undefined;
  const close = (): Promise<void> => {
    clearInterval(yielding);
    web.close();
    return closeAll(server);
  };
  return success({ ...listening.value, close });
}

function createLimitedServer(tls: Tls | undefined): Server | TlsServer {
  const limits = { maxHeaderSize: 8192, requestTimeout: requestTimeoutMs, connectionsCheckingInterval: 1000 };
  const encryption = { minVersion: 'TLSv1.2', handshakeTimeout: requestTimeoutMs } as const;
  const server =
    tls === undefined
      ? createServer(limits)
      : createTlsServer({ ...limits, ...encryption, cert: tls.cert, key: tls.key });
  // A connection that cannot be accepted must not end the process.
  server.on('error', () => undefined);
  server.maxConnections = connectionsMax;
  server.headersTimeout = requestTimeoutMs;
  server.timeout = 2 * requestTimeoutMs;
  return server;
}

type PageSettings = Pick<PageRequest, 'metricLabels' | 'isStranger'>;

interface StatusSample {
  readonly status: Result<StatusReport>;
  /** How long the daemon took to answer, which `/metrics` reports as the scrape duration. */
  readonly seconds: number;
}

/** Returns a function that asks the daemon for its status. Calls within `cacheMs` share one request and its result. */
function sharedStatus(runDir: string): () => Promise<StatusSample> {
  let last: { readonly sinceMs: number; readonly reading: Promise<StatusSample> } | undefined;
  const read = async (): Promise<StatusSample> => {
    const began = performance.now();
    const status = await ask(runDir, 'status', {}, { timeoutMs: statusTimeoutMs });
    const seconds = (performance.now() - began) / 1000;
    if (!status.ok || isAdministrator(runDir)) return { status, seconds };
    // These pages need no sign-in, so the rights that the server has for the web page must not add details to them.
    return { status: success(statusFor({ isOperator: false }, status.value)), seconds };
  };
  return () => {
    const nowMs = performance.now();
    if (last === undefined || nowMs - last.sinceMs > cacheMs) last = { sinceMs: nowMs, reading: read() };
    return last.reading;
  };
}

/** Whether this process runs as root or as the daemon's own user. */
function isAdministrator(runDir: string): boolean {
  const uid = process.geteuid?.();
  return uid === 0 || uid === statSync(runDir, { throwIfNoEntry: false })?.uid;
}

async function respond(
  request: IncomingMessage,
  url: URL,
  read: () => Promise<StatusSample>,
  settings: PageSettings,
): Promise<PageResponse> {
  // OPTIONS is answered like GET, because HAProxy's health checks use it by default.
  if (request.method !== 'GET' && request.method !== 'HEAD' && request.method !== 'OPTIONS')
    return jsonResponse(405, { error: 'only GET, HEAD and OPTIONS are supported' });
  const page = pages[url.pathname];
  if (page === undefined) return jsonResponse(404, { error: 'there is no such page', pages: Object.keys(pages) });
  const { status, seconds } = await read();
  return page({ ...settings, status: status.ok ? status.value : undefined, seconds, query: url.searchParams });
}

const urlOf = ({ url = '/' }: IncomingMessage): URL => new URL(url, 'http://node');

async function answer(
  request: IncomingMessage,
  response: ServerResponse,
  read: () => Promise<StatusSample>,
  settings: PageSettings,
): Promise<void> {
  // Request bodies are discarded.
  request.resume();
  const { code, type, body } = await respond(request, urlOf(request), read, settings);
  response.writeHead(code, { 'content-type': type, 'x-content-type-options': 'nosniff' }).end(body);
}

type Endpoint = Pick<RunningServer, 'address' | 'port'>;

/** The page's server waits until pairbeat-serve has given up the port. That one starts without the port if it is taken. */
async function listenBeside(
  shared: SharedPort | undefined,
  server: Server,
  { address, port }: Endpoint,
): Promise<Result<Endpoint>> {
  for (let attempt = 1; ; attempt += 1) {
    if (shared?.isPage === false && shared.otherAt(address))
      return success({ address: address === 'localhost' ? '127.0.0.1' : address, port });
    const listening = await listen(server, address, port);
    if (listening.ok || !shared?.otherAt(address) || attempt === sharedPortAttempts) return listening;
    await delay(sharedPortMs);
  }
}

async function listen(server: Server, host: string, port: number): Promise<Result<Endpoint>> {
  try {
    await once(server.listen(port, host), 'listening');
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    return failure('serve-address-unusable', { address: host, port, reason: code ?? message });
  }
  const bound = server.address();
  return success(typeof bound === 'object' && bound !== null ? bound : { address: host, port });
}

async function closeAll(server: Server): Promise<void> {
  const closed = new Promise<void>((resolve) => server.close(() => resolve()));
  server.closeAllConnections();
  await closed;
}
