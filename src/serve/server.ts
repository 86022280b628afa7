/**
 * The HTTP server of `pairbeat serve`, for the pages in pages.ts.
 * It is a separate, unprivileged process that reads the daemon's public status socket like any other
 * tool, so HTTP clients cannot delay a keepalive. The status is cached briefly, which limits the load on the daemon.
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { ask } from '../client/connection.ts';
import { failure, type Result, success } from '../core/base/result.ts';
import type { StatusReport } from '../protocol/status.ts';
import { jsonResponse, type PageResponse, pages } from './pages.ts';

export interface ServeOptions {
  readonly runDir: string;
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
const connectionsMax = 64;
const requestTimeoutMs = 5000;

/** Problem codes: serve-address-unusable. */
export async function serve({ runDir, address, port }: ServeOptions): Promise<Result<RunningServer>> {
  const read = sharedStatus(runDir);
  const server = createServer({ maxHeaderSize: 8192, requestTimeout: requestTimeoutMs }, (request, response) => {
    // Request bodies are discarded.
    request.resume();
    void respond(request, read)
      .then((page) => send(response, page))
      .catch(() => response.destroy());
  });
  server.maxConnections = connectionsMax;
  server.headersTimeout = requestTimeoutMs;
  server.timeout = 2 * requestTimeoutMs;
  const listening = await listen(server, address, port);
  return listening.ok ? success({ ...listening.value, close: () => closeAll(server) }) : listening;
}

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
    return { status, seconds: (performance.now() - began) / 1000 };
  };
  return () => {
    const nowMs = performance.now();
    if (last === undefined || nowMs - last.sinceMs > cacheMs) last = { sinceMs: nowMs, reading: read() };
    return last.reading;
  };
}

async function respond(request: IncomingMessage, read: () => Promise<StatusSample>): Promise<PageResponse> {
  const url = new URL(request.url ?? '/', 'http://node');
  // OPTIONS is answered like GET, because HAProxy's health checks use it by default.
  if (request.method !== 'GET' && request.method !== 'HEAD' && request.method !== 'OPTIONS')
    return jsonResponse(405, { error: 'only GET, HEAD and OPTIONS are supported' });
  const page = pages[url.pathname];
  if (page === undefined) return jsonResponse(404, { error: 'there is no such page', pages: Object.keys(pages) });
  const { status, seconds } = await read();
  return page({ status: status.ok ? status.value : undefined, seconds, query: url.searchParams });
}

function send(response: ServerResponse, { code, type, body }: PageResponse): void {
  response.writeHead(code, { 'content-type': type, 'x-content-type-options': 'nosniff' }).end(body);
}

function listen(server: Server, host: string, port: number): Promise<Result<{ address: string; port: number }>> {
  return new Promise((resolve) => {
    server.once('error', (error: NodeJS.ErrnoException) =>
      resolve(failure('serve-address-unusable', { address: host, port, reason: error.code ?? error.message })),
    );
    server.listen(port, host, () => {
      const bound = server.address();
      resolve(success(typeof bound === 'object' && bound !== null ? bound : { address: host, port }));
    });
  });
}

async function closeAll(server: Server): Promise<void> {
  const closed = new Promise<void>((resolve) => server.close(() => resolve()));
  server.closeAllConnections();
  await closed;
}
