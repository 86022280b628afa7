/**
 * Opens a new session now and then, to find two faults that the kept connection does not show: lost files that prevent
 * every login, and an error that makes the server ignore each reload of its configuration.
 */
import { queryOnce } from './connection.ts';
import type { Installation, SessionFindings } from './types.ts';
import { fileSettings } from './views.ts';

const intervalMs = 5000;
const timeoutMs = 10_000;

/** A value that cannot be applied, for example before a restart, does not keep the others from being loaded. */
const errorSql = `
  SELECT format('%s, line %s: %s', sourcefile, sourceline, error) AS error FROM ${fileSettings}
  WHERE error <> 'setting could not be applied' AND sourcefile IS NOT NULL LIMIT 1`;

export class SessionCheck {
  readonly #installation: Installation;
  #dueMs: number | undefined;
  #findings: SessionFindings = {};

  constructor(installation: Installation) {
    this.#installation = installation;
  }

  /** Returns the last result at once. Access rules, connection limits and slowness are no failures. */
  findings(): SessionFindings {
    this.#dueMs ??= performance.now() + intervalMs;
    if (performance.now() >= this.#dueMs) void this.#check();
    return this.#findings;
  }

  async #check(): Promise<void> {
    this.#dueMs = Number.POSITIVE_INFINITY;
    const findings = await this.#ask('postgres');
    // Damage to one database does not affect the clients of another.
    this.#findings = findings.loginFailure === undefined ? findings : await this.#ask('template1');
    this.#dueMs = performance.now() + intervalMs;
  }

  async #ask(database: string): Promise<SessionFindings> {
    const answer = await queryOnce(this.#installation, errorSql, { database, timeoutMs });
    if (!answer.ok) return answer.problem.code === 'server-fault' ? { loginFailure: answer.problem.message } : {};
    const configurationError = answer.value[0]?.['error'];
    return configurationError ? { configurationError } : {};
  }
}
