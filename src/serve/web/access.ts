/**
 * Decides what the sender of a request may do, and signs users in and out. Everybody sees the public status, unless
 * the page is private. Details need a sign-in, except on loopback without a file of accounts. Actions always need one.
 */
import { timingSafeEqual } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { hasProof } from '../../client/peer-proof.ts';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { failure, type Problem, type Result, success } from '../../core/base/result.ts';
import { type Account, accountNameOf, passwordLength } from '../../protocol/web-accounts.ts';
import { type PageSession, type SignIn, tokenHeader } from '../../protocol/web-api.ts';
import type { AccountsReading } from './account-file.ts';
import type { AuditLog } from './audit-log.ts';
import { readBody, refusalOf } from './http.ts';
import { PasswordCheck } from './password-check.ts';
import { type Session, Sessions } from './sessions.ts';

export interface AccessOptions {
  readonly readAccounts: () => AccountsReading;
  readonly isLoopback: boolean;
  /** The demo's pair has no secrets, so its details need no sign-in although it has an account. */
  readonly isDemo: boolean;
  readonly hasTls: boolean;
  readonly hasActions: boolean;
  readonly isPrivate?: boolean;
  readonly peerCertificateFile?: string | undefined;
  /** Whether the server itself has the rights of `haclient`. */
  readonly hasRights: () => boolean;
  readonly log: AuditLog;
  readonly nowMs: () => number;
}

/** Each problem says why the visitor cannot do something. */
export interface Visitor {
  readonly session: Session | undefined;
  readonly noSignIn: Problem | undefined;
  readonly noDetails: Problem | undefined;
  readonly noActions: Problem | undefined;
}

/** How much of a node's status the sender of a request receives. */
export type Extent = 'summary' | 'public' | 'details';

const parseSignIn: JsonParser<SignIn> = jsonParser({
  type: 'object',
  properties: {
    user: { type: 'string', maxLength: 100 },
    password: { type: 'string', maxLength: passwordLength.max },
  },
  required: ['user', 'password'],
});

/** A refusal without a look at the password costs its sender nothing, so only this many a minute are logged. */
const cheapRefusalsMax = 60;

const problem = (code: string): Problem => ({ code, fields: {} });

export class Access {
  readonly #options: AccessOptions;
  readonly #sessions: Sessions;
  readonly #passwords: PasswordCheck;
  #cheapRefusals = { minute: 0, count: 0 };

  constructor(options: AccessOptions) {
    this.#options = options;
    this.#sessions = new Sessions(options.nowMs);
    this.#passwords = new PasswordCheck(options.nowMs);
  }

  visitorOf(request: IncomingMessage): Visitor {
    const reading = this.#options.readAccounts();
    const accounts = (reading.ok ? reading.value : undefined) ?? [];
    const prefix = `${cookieName(request)}=`;
    const session = (request.headers.cookie ?? '')
      .split(/;\s*/)
      .filter((cookie) => cookie.startsWith(prefix))
      .map((cookie) => this.#sessions.find(cookie.slice(prefix.length), accounts))
      .find((found) => found !== undefined);
    return this.#visitorWith(session, reading);
  }

  extentOf(request: IncomingMessage): Extent {
    const { session, noDetails } = this.visitorOf(request);
    if (noDetails === undefined) return 'details';
    return !this.#options.isPrivate || session || hasProof(request, this.#options.peerCertificateFile)
      ? 'public'
      : 'summary';
  }

  /** Decides on the metrics and the reasons of `/health`. A program sends an account's password with each request. */
  async admit(request: IncomingMessage): Promise<Result<unknown>> {
    if (this.extentOf(request) !== 'summary') return success(undefined);
    const encoded = /^Basic +(\S+)$/i.exec(request.headers.authorization ?? '')?.[1] ?? '';
    const [, user, password = ''] = /^([^:]{1,100}):(.*)$/s.exec(Buffer.from(encoded, 'base64').toString()) ?? [];
    return user === undefined
      ? failure('web-sign-in-needed')
      : this.#check(request, { user, password }, 'checkRepeated');
  }

  /** Notes that a person is at the page. What the page loads by itself does not keep a session alive. */
  noteUse({ session }: Visitor): void {
    if (session !== undefined) this.#sessions.use(session);
  }

  async signIn(request: IncomingMessage, response: ServerResponse): Promise<Result<PageSession>> {
    const body = await readBody(request, parseSignIn);
    if (!body.ok) return body;
    const { session: previous } = this.visitorOf(request);
    const checked = await this.#check(request, body.value, 'check');
    if (!checked.ok) return checked;
    if (previous !== undefined) this.#sessions.end(previous);
    const session = this.#sessions.begin(checked.value);
    this.#options.log('sign-in', { user: checked.value.name, from: addressOf(request), role: checked.value.role });
    this.#setCookie(request, response, session.id);
    return success(pageSessionOf(this.#visitorWith(session, this.#options.readAccounts())));
  }

  signOut(request: IncomingMessage, response: ServerResponse): Result<PageSession> {
    const { session } = this.visitorOf(request);
    if (session !== undefined) {
      if (!hasToken(request, session)) return failure('web-token-wrong');
      this.#sessions.end(session);
      this.#options.log('sign-out', { user: session.account.name, from: addressOf(request) });
    }
    this.#setCookie(request, response, '; Max-Age=0');
    return success(pageSessionOf(this.visitorOf(request)));
  }

  async #check(
    request: IncomingMessage,
    { user, password }: SignIn,
    how: keyof PasswordCheck,
  ): Promise<Result<Account>> {
    const [name, from, reading] = [accountNameOf(user), addressOf(request), this.#options.readAccounts()];
    const noSignIn = this.#whyNoSignIn(reading);
    const account = reading.ok ? reading.value?.find((known) => known.name === name) : undefined;
    const checked: Result<Account> = noSignIn
      ? { ok: false, problem: noSignIn }
      : await this.#passwords[how]({ name, password, from, account });
    if (!checked.ok) this.#logRefusal(name, from, checked.problem.code);
    return checked;
  }

  #visitorWith(session: Session | undefined, reading: AccountsReading): Visitor {
    const { isLoopback, isDemo, isPrivate, hasActions, hasRights } = this.#options;
    const noSignIn = this.#whyNoSignIn(reading);
    const noRights = hasRights() ? undefined : problem('web-rights-missing');
    const noSession = session === undefined ? (noSignIn ?? problem('web-sign-in-needed')) : undefined;
    // A file that is empty or unreadable keeps the details closed: removing the last account must not publish them.
    const isOpen = isLoopback && !isPrivate && (isDemo || (reading.ok && reading.value === undefined));
    const noRole = session?.account.role === 'operator' ? undefined : problem('web-viewer-only');
    return {
      session,
      noSignIn,
      noDetails: noRights ?? (isOpen ? undefined : noSession),
      noActions: hasActions ? (noRights ?? noSession ?? noRole) : problem('web-actions-off'),
    };
  }

  #whyNoSignIn(reading: AccountsReading): Problem | undefined {
    if (!this.#options.isLoopback && !this.#options.hasTls) return problem('web-tls-needed');
    if (!reading.ok) return problem('web-users-unusable');
    return (reading.value ?? []).length === 0 ? problem('web-no-accounts') : undefined;
  }

  #logRefusal(user: string, from: string, reason: string): void {
    const minute = Math.floor(this.#options.nowMs() / 60_000);
    if (minute !== this.#cheapRefusals.minute) this.#cheapRefusals = { minute, count: 0 };
    if (reason !== 'web-sign-in-refused' && ++this.#cheapRefusals.count > cheapRefusalsMax) return;
    this.#options.log('sign-in-refused', { user, from, reason });
  }

  #setCookie(request: IncomingMessage, response: ServerResponse, value: string): void {
    // The origin is also `https` behind a proxy that provides TLS.
    const secure = request.headers.origin?.startsWith('https:') === true ? '; Secure' : '';
    response.setHeader('set-cookie', `${cookieName(request)}=${value}; Path=/; HttpOnly; SameSite=Strict${secure}`);
  }
}

export function pageSessionOf({ session, noSignIn, noDetails, noActions }: Visitor): PageSession {
  return {
    ...(session && { user: { name: session.account.name, token: session.token } }),
    ...(noSignIn && { noSignIn: refusalOf(noSignIn) }),
    ...(noDetails && { noDetails: refusalOf(noDetails) }),
    ...(noActions && { noActions: refusalOf(noActions) }),
  };
}

export function hasToken(request: IncomingMessage, { token }: Session): boolean {
  const sent = Buffer.from(String(request.headers[tokenHeader] ?? ''));
  return sent.length === token.length && timingSafeEqual(sent, Buffer.from(token));
}

export const addressOf = (request: IncomingMessage): string => request.socket.remoteAddress ?? 'unknown';

/** Browsers share cookies between ports, and two SSH tunnels to the two nodes differ only in the port. */
const cookieName = ({ headers }: IncomingMessage): string =>
  `pairbeat-${/:(\d+)$/.exec(headers.host ?? '')?.[1] ?? 'session'}`;
