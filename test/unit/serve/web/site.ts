/** A web server with a fake daemon behind it, and a client that behaves like a browser. All of it ends with the test. */
import { writeFileSync } from 'node:fs';
import { type IncomingHttpHeaders, type IncomingMessage, request } from 'node:http';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { type Result, success } from '../../../../src/core/base/result.ts';
import { watchPromptly } from '../../../../src/daemon/control/prompt-watch.ts';
import type { StatusReport } from '../../../../src/protocol/status.ts';
import { type Account, accountsText, createAccount } from '../../../../src/protocol/web-accounts.ts';
import type { PageSession, PageView, Refusal } from '../../../../src/protocol/web-api.ts';
import { type ServeOptions, serve } from '../../../../src/serve/server.ts';
import { until } from '../../../support/soon.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { type FakeDaemon, startFakeDaemon } from '../../cli/fake-daemon.ts';
import { healthy } from '../../cli/fixtures.ts';

export const password = 'correct horse';
export const ann = await createAccount('ann', 'operator', password);
export const vic: Account = { ...ann, name: 'vic', role: 'viewer' };

/** Only operators may see this text. */
export const detail = 'mount said something private';
export const detailed: StatusReport = { ...healthy, groups: [{ ...healthy.groups[0]!, lastFailure: detail }] };

export interface TestDaemon extends FakeDaemon {
  status: StatusReport;
  /** The number of open `watch` streams. */
  watchers: number;
}

export async function startDaemon(answers: Parameters<typeof startFakeDaemon>[0] = {}): Promise<TestDaemon> {
  const state = { status: detailed, watchers: 0 };
  const daemon = await startFakeDaemon({
    status: async () => success(state.status),
    linkQuality: success([]),
    watch: (_args, caller) => {
      state.watchers += 1;
      caller.gone.addEventListener('abort', () => {
        state.watchers -= 1;
      });
      return watchPromptly({ status: () => state.status, nowMs: () => 0 }, { ...caller, isOperator: true });
    },
    ...answers,
  });
  onTestFinished(() => daemon.end());
  return Object.assign(state, daemon);
}

export function accountsFile(accounts: readonly Account[]): NonNullable<ServeOptions['users']> {
  const file = join(temporaryDirectory(0o755), 'web-users');
  writeFileSync(file, accountsText(accounts));
  return { file, isRequired: false };
}

export async function tryToServe(options: Partial<ServeOptions>): ReturnType<typeof serve> {
  const started = await serve({ runDir: '/nonexistent', address: '127.0.0.1', port: 0, ...options });
  if (started.ok) onTestFinished(() => started.value.close());
  return started;
}

export async function startSite(options: Partial<ServeOptions> = {}): Promise<{ browser: Browser; log: string[] }> {
  const log: string[] = [];
  const runDir = options.runDir ?? (await startDaemon()).runDir;
  const server = must(await tryToServe({ runDir, log: (line) => log.push(line), ...options }));
  return { browser: new Browser(server.port), log };
}

function must<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new Error(result.problem.code);
  return result.value;
}

export interface Reply<Body> {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
  readonly body: Body & Partial<Refusal>;
}

/** An undefined value removes a header that the browser would send. */
type Headers = Readonly<Record<string, string | undefined>>;

export class Browser {
  readonly port: number;
  readonly url: URL;
  cookie: string | undefined;
  token: string | undefined;

  constructor(port: number) {
    this.port = port;
    this.url = new URL(`http://127.0.0.1:${port}`);
  }

  /** `route` is a method and a path. A body that is a string is sent as it is. */
  open(route: string, body?: unknown, changed: Headers = {}): Promise<IncomingMessage> {
    const [method, path] = route.split(' ');
    const ofChange = { origin: this.url.origin, 'content-type': 'application/json', 'x-pairbeat-token': this.token };
    const all = { cookie: this.cookie, ...(method === 'GET' ? {} : ofChange), ...changed };
    const headers = Object.fromEntries(Object.entries(all).filter(([, value]) => value !== undefined));
    return new Promise((resolve, reject) => {
      request({ host: '127.0.0.1', port: this.port, method, path, headers, agent: false }, resolve)
        .on('error', reject)
        .end(typeof body === 'string' ? body : JSON.stringify(body));
    });
  }

  async ask<Body = object>(route: string, body?: unknown, changed: Headers = {}): Promise<Reply<Body>> {
    const response = await this.open(route, body, changed);
    let text = '';
    for await (const chunk of response.setEncoding('utf8')) text += chunk;
    const { statusCode: status = 0, headers } = response;
    return { status, headers, text, body: headers['content-type']?.includes('json') ? JSON.parse(text) : {} };
  }

  async signIn(user: string, typed = password): Promise<Reply<PageSession>> {
    const reply = await this.ask<PageSession>('POST /api/session', { user, password: typed });
    this.cookie = reply.headers['set-cookie']?.[0]?.split(';')[0] ?? this.cookie;
    this.token = reply.body.user?.token ?? this.token;
    return reply;
  }

  async watch(): Promise<ViewStream> {
    return new ViewStream(await this.open('GET /api/events'));
  }
}

export class ViewStream {
  readonly views: PageView[] = [];
  readonly response: IncomingMessage;

  constructor(response: IncomingMessage) {
    this.response = response;
    let rest = '';
    response.on('error', () => undefined);
    response.setEncoding('utf8').on('data', (chunk: string) => {
      const events = (rest + chunk).split('\n\n');
      rest = events.pop() ?? '';
      const prefix = 'event: view\ndata: ';
      for (const event of events) if (event.startsWith(prefix)) this.views.push(JSON.parse(event.slice(prefix.length)));
    });
  }

  /** Waits until the newest view passes the test. */
  until(holds: (view: PageView) => unknown = () => true): Promise<PageView> {
    return until(() => this.views.slice(-1).find(holds));
  }
}
