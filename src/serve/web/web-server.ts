/**
 * The server of the web page: it checks each request, and passes it to the page's files, the event stream or a route.
 * src/protocol/web-api.ts describes the interface.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { hostname } from 'node:os';
import { jsonParser } from '../../core/base/json.ts';
import { createRefusalBudget } from '../../core/base/refusal-budget.ts';
import { failure, type Problem, type Result, success } from '../../core/base/result.ts';
import { productFile } from '../../io/system/product-files.ts';
import { Access, addressOf, pageSessionOf } from './access.ts';
import { accountReader } from './account-file.ts';
import { type AuditLog, createAuditLog } from './audit-log.ts';
import { commandRoutes } from './command-routes.ts';
import { createPageCommands, type PageCommands } from './commands/index.ts';
import { EventStreams, nodeSummary, publicNodeView } from './event-streams.ts';
import { isDenial, readBody, refusalOf, sendResult } from './http.ts';
import { LocalDaemons } from './local-daemons.ts';
import { type Credentials, type DemoHook, isLoopback, type WebOptions } from './options.ts';
import { canonicalName, checkHost, checkOrigin, type KnownHosts } from './request-guards.ts';
import type { Routes } from './route.ts';
import { sendFile, staticFiles } from './static-files.ts';
import { TimelineReader } from './timeline.ts';

/** Requests that wait for a daemon or a command are limited, so that connections remain for `/health`. */
const requestsMax = 48;
/** A command may take much longer than the server lets other connections be silent. */
const answerTimeoutMs = 420_000;

const parsePress = jsonParser({
  type: 'object',
  properties: { button: { type: 'string', maxLength: 100 } },
  required: ['button'],
});

export const isWebPath = (path: string): boolean => staticFiles.has(path) || path.startsWith('/api/');

export class WebServer {
  readonly #options: WebOptions;
  readonly #hosts: KnownHosts;
  readonly #log: AuditLog;
  readonly access: Access;
  readonly #streams: EventStreams;
  readonly #routes: Routes;
  readonly #mayLogRefusal = createRefusalBudget(() => performance.now());
  #requests = 0;

  /** `address` is the one that the server has bound. */
  constructor(options: WebOptions, address: string, { tls, demoAccount }: Credentials) {
    const { demo, peer, peerCertificateFile } = options;
    const runDirs = demo?.runDirs ?? [options.runDir];
    const daemons = new LocalDaemons(runDirs);
    const names = ['localhost', hostname(), hostname().replace(/\..*/, ''), ...(options.hosts ?? [])];
    this.#options = options;
    this.#hosts = { names: names.map(canonicalName), certificate: tls?.certificate };
    this.#log = createAuditLog(options.log ?? (() => undefined));
    this.access = new Access({
      readAccounts: demoAccount === undefined ? accountReader(options.users?.file) : () => success([demoAccount]),
      isDemo: demo !== undefined,
      isLoopback: isLoopback(address),
      hasTls: tls !== undefined,
      hasActions: options.hasActions === true || demoAccount !== undefined,
      isPrivate: options.isPrivate === true,
      peerCertificateFile,
      hasRights: () => daemons.hasRights(),
      log: this.#log,
      nowMs: options.nowMs ?? (() => performance.now()),
    });
    this.#streams = new EventStreams(
      { runDirs, peer, peerCertificateFile, key: tls?.key, demoView: demo && (() => demo.view()) },
      options.stuckMs,
    );
    this.#routes = {
      ...sessionRoutes(this.access),
      ...statusRoutes(daemons, this.access),
      ...commandRoutes({ access: this.access, daemons, commandsOf: commandsByNode(options), log: this.#log }),
      ...(demo && demoRoutes(demo)),
    };
  }

  async respond(request: IncomingMessage, response: ServerResponse, url: URL): Promise<void> {
    try {
      const result = await this.#answer(request, response, url);
      if (result?.ok === false) this.#logDenial(request, url.pathname, result.problem);
      if (result !== undefined) sendResult(response, result);
    } catch (error) {
      if (request.socket.destroyed) return;
      this.#log('fault', { path: url.pathname, error: String(error) });
      sendResult(response, failure('web-fault'));
    } finally {
      // What is left of the body is discarded.
      request.resume();
    }
  }

  close(): void {
    this.#streams.close();
  }

  #logDenial(request: IncomingMessage, path: string, problem: Problem): void {
    if (!isDenial(problem)) return;
    const user = this.access.visitorOf(request).session?.account.name ?? '';
    const from = addressOf(request);
    // Sign-ins and the actions of an account have lines of their own, once they have reached their route.
    const hasOwnLine = request.method === 'POST' && (path === '/api/session' || (path === '/api/run' && user !== ''));
    const isEarly = ['web-host-foreign', 'web-origin-foreign', 'web-body-too-large'].includes(problem.code);
    if ((isEarly || !hasOwnLine) && this.#mayLogRefusal(`${user} ${from}`))
      this.#log('request-refused', { user, from, path, reason: problem.code });
  }

  /** Returns undefined if it has written the response itself. */
  async #answer(request: IncomingMessage, response: ServerResponse, url: URL): Promise<Result<object> | undefined> {
    const host = checkHost(request, this.#hosts);
    if (!host.ok) return host;
    const method = request.method === 'HEAD' ? 'GET' : request.method;
    const path = url.pathname;
    const file = staticFiles.get(path);
    if (file !== undefined && method !== 'GET') return failure('web-method-wrong');
    if (file !== undefined) {
      await sendFile(response, this.#options.pageDir ?? productFile('dist/web'), file);
      return undefined;
    }
    const origin = checkOrigin(request, this.#options.tls !== undefined);
    if (!origin.ok) return origin;
    if (path === '/api/events') {
      if (request.method !== 'GET') return failure('web-method-wrong');
      this.#streams.open(response, () => this.access.extentOf(request));
      return undefined;
    }
    const route = this.#routes[`${method} ${path}`];
    if (route === undefined) {
      const isKnown = Object.keys(this.#routes).some((known) => known.endsWith(` ${path}`));
      return failure(isKnown ? 'web-method-wrong' : 'web-no-such-route');
    }
    if (this.#requests >= requestsMax) return failure('web-busy');
    this.#requests += 1;
    response.setTimeout(answerTimeoutMs);
    try {
      return await route({ request, response, query: url.searchParams, visitor: this.access.visitorOf(request) });
    } finally {
      this.#requests -= 1;
    }
  }
}

function commandsByNode(options: WebOptions): (runDir: string) => PageCommands {
  const { environment = process.env, programOf = (name) => productFile(`dist/bin/${name}.js`) } = options;
  const created = new Map<string, PageCommands>();
  return (runDir) => {
    const commands = created.get(runDir) ?? createPageCommands({ runDir, environment, programOf });
    created.set(runDir, commands);
    return commands;
  };
}

function sessionRoutes(access: Access): Routes {
  return {
    'GET /api/session': ({ visitor }) => success(pageSessionOf(visitor)),
    'POST /api/session': ({ request, response }) => access.signIn(request, response),
    'DELETE /api/session': ({ request, response }) => access.signOut(request, response),
  };
}

function statusRoutes(daemons: LocalDaemons, access: Access): Routes {
  const timelines = new Map<string, TimelineReader>();
  return {
    'GET /api/status': async ({ request, visitor }) => {
      const daemon = await daemons.shared();
      const view = {
        ageMs: 0,
        ...(daemon.ok ? { status: daemon.value.status } : { problem: refusalOf(daemon.problem) }),
      };
      if (access.extentOf(request) === 'summary') return success(nodeSummary(view));
      // The peer's server passes this answer on to its own visitors, so being on loopback is not enough for details.
      return success(visitor.session === undefined ? publicNodeView(view) : view);
    },
    'GET /api/timeline': async ({ request, visitor }) => {
      if (access.extentOf(request) === 'summary') return failure('web-sign-in-needed');
      const daemon = await daemons.shared();
      if (!daemon.ok) return daemon;
      const { runDir, status } = daemon.value;
      const reader = timelines.get(runDir) ?? new TimelineReader(runDir);
      timelines.set(runDir, reader);
      const history = visitor.noDetails === undefined ? await reader.read() : undefined;
      // A daemon of an earlier release has no history.
      const hasHistory = history !== undefined && (history.ok || history.problem.code !== 'unknown-verb');
      return hasHistory ? history : reader.readFailovers(status.node);
    },
  };
}

function demoRoutes(demo: DemoHook): Routes {
  return {
    'POST /api/demo': async ({ request }) => {
      const body = await readBody(request, parsePress);
      const pressed = body.ok ? await demo.press(body.value.button) : body;
      return pressed.ok ? success({}) : pressed;
    },
  };
}
