/** The sessions of those who have signed in. They are kept in memory only, so a restart of the server ends them. */
import { randomBytes } from 'node:crypto';
import type { Account } from '../../protocol/web-accounts.ts';

export interface Session {
  /** The value of the cookie, which no script can read. */
  readonly id: string;
  /** What the page sends with each change. A foreign page cannot read it. */
  readonly token: string;
  readonly account: Account;
  readonly beganMs: number;
  usedMs: number;
}

const idleMs = 15 * 60_000;
const lifetimeMs = 12 * 3_600_000;
const sessionsPerAccount = 16;

export class Sessions {
  readonly #byId = new Map<string, Session>();
  readonly #nowMs: () => number;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  begin(account: Account): Session {
    const all = [...this.#byId.values()];
    const surplus = all.filter((other) => other.account.name === account.name).slice(0, 1 - sessionsPerAccount);
    for (const old of [...surplus, ...all.filter((other) => this.#isExpired(other))]) this.end(old);
    const nowMs = this.#nowMs();
    const session = { id: randomText(), token: randomText(), account, beganMs: nowMs, usedMs: nowMs };
    this.#byId.set(session.id, session);
    return session;
  }

  /** A session also ends when its account is removed, or gets another password or role. */
  find(id: string, accounts: readonly Account[]): Session | undefined {
    const session = this.#byId.get(id);
    if (session === undefined) return undefined;
    const { name, role, key } = session.account;
    const hasAccount = accounts.some((other) => other.name === name && other.role === role && other.key === key);
    if (hasAccount && !this.#isExpired(session)) return session;
    this.end(session);
    return undefined;
  }

  /** Restarts the idle time. */
  use(session: Session): void {
    session.usedMs = this.#nowMs();
  }

  end(session: Session): void {
    this.#byId.delete(session.id);
  }

  #isExpired({ beganMs, usedMs }: Session): boolean {
    return this.#nowMs() - usedMs >= idleMs || this.#nowMs() - beganMs >= lifetimeMs;
  }
}

const randomText = (): string => randomBytes(32).toString('base64url');
