/**
 * Opens the connections to qnetd, and checks the server while the node does not compete for the vote. It keeps a spare
 * TLS connection that has not joined the cluster, so that a claim needs no handshake.
 *
 * The server logs an error for every request on a connection that has not joined. So a check greets the server on a
 * new plain connection, and takes the open spare as proof that it is still the process that accepted the certificate.
 * Before each new spare, a trial connection joins for one round trip without competing. Only that shows whether the
 * server accepts the certificate, and whether another cluster uses the pair's name.
 */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { connectionProblem } from '../connection-problem.ts';
import type { Dialer } from '../dial/dialer.ts';
import { endpointOf } from '../dial/endpoint.ts';
import { serverErrors } from './codec.ts';
import { Connection } from './connection.ts';
import { credentialsReader, type QnetdCredentials } from './credentials.ts';
import { initMessage, type Member, refusalProblem } from './member.ts';

const defaultPort = 5403;
/** The server closes a connection that has not joined after 180 s. */
const spareRenewalMs = 120_000;

interface Spare {
  readonly connection: Connection;
  readonly credentials: QnetdCredentials;
  readonly openedAtMs: number;
}

export class Connector {
  readonly #member: Member;
  readonly #dialer: Dialer;
  readonly #readCredentials: () => Result<QnetdCredentials>;
  readonly #connections = new Set<Connection>();
  #spare: Spare | undefined;
  /** The renewal of the spare. It outlasts a check that times out, so that it also completes on a slow link. */
  #renewal: Promise<Result<void>> | undefined;
  #renewals = 0;
  #isClosed = false;

  constructor(member: Member, credentialsDirectory: string, dialer: Dialer) {
    this.#dialer = dialer;
    this.#member = member;
    this.#readCredentials = credentialsReader(credentialsDirectory, member.name);
  }

  /** The number of renewals of the spare that have begun. */
  get renewals(): number {
    return this.#renewals;
  }

  /** Identifies the server that a claim would reach. */
  get serverId(): string | undefined {
    return this.#spare?.connection.serverId;
  }

  /** Returns a TLS connection that has not joined: the spare, or else a new one. */
  async take(): Promise<Result<Connection>> {
    const spare = this.#spare?.connection;
    this.#spare = undefined;
    return spare?.isOpen ? success(spare) : this.open(this.#member.name);
  }

  /** Returns a new TLS connection for the cluster with this name. */
  async open(name: string): Promise<Result<Connection>> {
    const credentials = this.#readCredentials();
    return credentials.ok ? this.#openTls(credentials.value, name) : credentials;
  }

  /** Finds out whether a claim would reach the server now. It reads the files again, so a renewal needs no restart. */
  async check(): Promise<Result<void>> {
    const credentials = this.#readCredentials();
    if (!credentials.ok) return credentials;
    const spare = this.#spare;
    if (spare?.connection.isOpen && spare.credentials === credentials.value) {
      if (performance.now() - spare.openedAtMs > spareRenewalMs) void this.#renew(credentials.value);
      const greeted = await this.#ping();
      if (!greeted.ok || this.#spare?.connection.isOpen) return greeted;
    }
    // A renewal that began before this check does not show that the server answers now.
    const hasBegun = this.#renewal !== undefined;
    const renewed = await this.#renew(credentials.value);
    return renewed.ok && hasBegun ? this.#ping() : renewed;
  }

  close(): void {
    this.#isClosed = true;
    this.#dialer.close();
    for (const connection of this.#connections) connection.end();
  }

  async #ping(): Promise<Result<void>> {
    const greeted = await this.#openPlain();
    if (!greeted.ok) return greeted;
    greeted.value.end();
    return success(undefined);
  }

  #renew(credentials: QnetdCredentials): Promise<Result<void>> {
    if (this.#renewal === undefined) this.#renewals++;
    this.#renewal ??= this.#openVerified(credentials).then((opened) => {
      this.#renewal = undefined;
      this.#spare?.connection.end();
      this.#spare = opened.ok ? { connection: opened.value, credentials, openedAtMs: performance.now() } : undefined;
      return opened.ok ? success(undefined) : opened;
    });
    return this.#renewal;
  }

  async #openVerified(credentials: QnetdCredentials): Promise<Result<Connection>> {
    const trial = await this.#openTls(credentials);
    if (!trial.ok) return trial;
    const reply = await trial.value.request(initMessage(this.#member));
    trial.value.end();
    if (!reply.ok) return reply;
    // A duplicate is this node itself: a connection that the server has not dropped yet, or the daemon beside a command.
    const { error } = reply.value;
    const isAccepted = error === serverErrors.none || error === serverErrors.duplicateNodeId;
    return isAccepted ? this.#openTls(credentials) : { ok: false, problem: refusalProblem(this.#member, error) };
  }

  async #openTls(credentials: QnetdCredentials, name?: string): Promise<Result<Connection>> {
    const greeted = await this.#openPlain(name);
    if (!greeted.ok) return greeted;
    const secured = await greeted.value.startTls(credentials);
    return secured.ok ? greeted : secured;
  }

  async #openPlain(name: string = this.#member.name): Promise<Result<Connection>> {
    const { address } = this.#member;
    if (this.#isClosed) return failure('witness-closed');
    const { host, port = defaultPort } = endpointOf(address);
    let connection: Connection;
    try {
      connection = new Connection(address, await this.#dialer.dial(host, port));
    } catch (error) {
      return { ok: false, problem: connectionProblem(error as Error, address) };
    }
    if (this.#isClosed) return connection.end(failure('witness-closed').problem);
    this.#connections.add(connection);
    void connection.ended.then(() => this.#connections.delete(connection));
    const greeted = await connection.greet(name);
    return greeted.ok ? success(connection) : greeted;
  }
}
