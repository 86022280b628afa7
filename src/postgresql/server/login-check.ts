/** Tries a new connection now and then, because the kept one still answers when lost files prevent every login. */
import { queryOnce } from './connection.ts';
import type { Installation } from './types.ts';

const intervalMs = 5000;
const timeoutMs = 10_000;

export class LoginCheck {
  readonly #installation: Installation;
  #dueMs: number | undefined;
  #failure: string | undefined;

  constructor(installation: Installation) {
    this.#installation = installation;
  }

  /** Returns the last result at once. Access rules, connection limits and slowness are no failures. */
  failure(): string | undefined {
    this.#dueMs ??= performance.now() + intervalMs;
    if (performance.now() >= this.#dueMs) void this.#check();
    return this.#failure;
  }

  async #check(): Promise<void> {
    this.#dueMs = Number.POSITIVE_INFINITY;
    // Damage to one database does not affect the clients of another.
    this.#failure = (await this.#login('postgres')) && (await this.#login('template1'));
    this.#dueMs = performance.now() + intervalMs;
  }

  async #login(database: string): Promise<string | undefined> {
    const answer = await queryOnce(this.#installation, 'SELECT', { database, timeoutMs });
    return !answer.ok && answer.problem.code === 'server-fault' ? answer.problem.message : undefined;
  }
}
