/**
 * One TCP connection to qnetd. It begins in plain text with PREINIT, which names the cluster, and then switches to TLS.
 * Until the client sends INIT, the connection belongs to no cluster and has no effect on any vote. Every way in which
 * a connection can end becomes a `Problem`.
 */
import type { Socket } from 'node:net';
import { connect as connectTls, type PeerCertificate } from 'node:tls';
import { failure, type Problem, type Result, success } from '../../../core/base/result.ts';
import { connectionProblem } from '../connection-problem.ts';
import { sourceId } from '../source-id.ts';
import { type ClientMessage, decode, encode, messageBytesMax, type ServerMessage } from './codec.ts';
import type { QnetdCredentials } from './credentials.ts';

/** The common name that corosync-qnetd-certutil gives to the server. The same CA signs every client's certificate. */
const serverCommonName = 'Qnetd Server';
/** The longest wait for a reply while the connection has no vote to lose. A new one then does better. */
const replyTimeoutMs = 2000;
const tcpKeepaliveMs = 1000;

export class Connection {
  /** Resolves with the reason when the connection has ended. */
  readonly ended: Promise<Problem>;
  /** Receives the messages of each read. */
  onMessages: (messages: readonly ServerMessage[]) => void = () => {};

  readonly #address: string;
  #socket: Socket;
  #problem: Problem | undefined;
  #resolveEnded: (problem: Problem) => void = () => {};
  #replyTimer: NodeJS.Timeout | undefined;
  #replyTimeoutMs = replyTimeoutMs;
  #unread: Buffer = Buffer.alloc(0);
  #sequence = 0;
  #isQnetd = false;
  #serverId: string | undefined;

  /** @param address - is the configured address, to which `socket` is connected. */
  constructor(address: string, socket: Socket) {
    this.#address = address;
    this.ended = new Promise((resolve) => {
      this.#resolveEnded = resolve;
    });
    // TCP keepalives reveal that the server's machine has restarted while the connection was idle.
    this.#socket = socket.setKeepAlive(true, tcpKeepaliveMs);
    this.#listen(this.#socket);
  }

  get isOpen(): boolean {
    return this.#problem === undefined;
  }

  /** Identifies the server by its public key, which a renewed certificate keeps. Absent before the TLS handshake. */
  get serverId(): string | undefined {
    return this.#serverId;
  }

  /** Sends PREINIT. Success means that the server is qnetd, answers now, and offers TLS. */
  async greet(clusterName: string): Promise<Result<void>> {
    const address = this.#address;
    const reply = await this.request({ type: 'preinit', clusterName });
    if (!reply.ok) return reply;
    const { type, supportsTls } = reply.value;
    if (type !== 'preinitReply' || supportsTls === undefined)
      return this.end(failure('qnetd-other-service', { address }).problem);
    this.#isQnetd = true;
    return supportsTls ? success(undefined) : this.end(failure('qnetd-without-tls', { address }).problem);
  }

  /** Switches to TLS and verifies the server. With TLS 1.3, a refusal of the client's certificate arrives only later. */
  startTls(credentials: QnetdCredentials): Promise<Result<void>> {
    // STARTTLS has no reply of its own: the handshake follows at once.
    this.send({ type: 'startTls' });
    if (!this.isOpen) return this.#failure();
    // Nothing that arrived in plain text may be taken for a part of a protected message.
    this.#socket.removeAllListeners('data').removeAllListeners('close');
    this.#unread = Buffer.alloc(0);
    try {
      this.#socket = connectTls({
        socket: this.#socket,
        ...credentials,
        rejectUnauthorized: true,
        checkServerIdentity: (host, certificate) => {
          this.#serverId = sourceId(certificate.pubkey ?? certificate.raw);
          return checkServerIdentity(host, certificate);
        },
      });
    } catch (error) {
      return Promise.resolve(this.end(this.#problemOf(error as Error)));
    }
    this.#listen(this.#socket);
    const secured = new Promise<Result<void>>((resolve) => {
      this.#socket.once('secureConnect', () => {
        this.#stopReplyTimer();
        resolve(success(undefined));
      });
    });
    return Promise.race([secured, this.#failure()]);
  }

  /** Sends a message, and returns the next one from the server. It replaces `onMessages`. */
  request(message: ClientMessage): Promise<Result<ServerMessage>> {
    const reply = new Promise<Result<ServerMessage>>((resolve) => {
      this.onMessages = ([first]) => first && resolve(success(first));
    });
    this.send(message);
    return Promise.race([reply, this.#failure()]);
  }

  /** Sends requests in one write, and returns the sequence number of the last. Silence then ends the connection. */
  send(...messages: ClientMessage[]): number {
    const encoded = messages.map((message) => {
      this.#sequence = (this.#sequence + 1) >>> 0;
      return encode(message, this.#sequence);
    });
    this.#write(Buffer.concat(encoded));
    this.#expectReply();
    return this.#sequence;
  }

  /** Sets the time for which later requests wait for a reply. */
  setReplyTimeout(timeoutMs: number): void {
    this.#replyTimeoutMs = timeoutMs;
  }

  /** Confirms the receipt of a vote. The server does not reply to this. */
  acknowledgeVote(sequence: number): void {
    this.#write(encode({ type: 'voteInfoReply' }, sequence));
  }

  /** Closes the connection, because of a problem or because it is no longer needed. Returns the first reason for which it ended. */
  end(problem?: Problem): { readonly ok: false; readonly problem: Problem } {
    if (this.#problem === undefined) {
      this.#problem = problem ?? this.#lost('closed by this node');
      // Replies may still be on their way. A closed socket would answer them with a reset, which the server logs.
      if (problem === undefined) {
        this.#socket.end().unref();
        setTimeout(() => this.#socket.destroy(), replyTimeoutMs).unref();
      } else {
        this.#socket.destroy();
      }
      this.#stopReplyTimer();
      this.#resolveEnded(this.#problem);
    }
    return { ok: false, problem: this.#problem };
  }

  async #failure(): Promise<Result<never>> {
    return { ok: false, problem: await this.ended };
  }

  #write(bytes: Buffer): void {
    if (this.#socket.writableLength > messageBytesMax) this.end(this.#lost('the server does not read'));
    if (this.isOpen) this.#socket.write(bytes);
  }

  #listen(socket: Socket): void {
    socket.on('data', (bytes: Buffer) => this.#receive(bytes));
    socket.on('error', (error) => this.end(this.#problemOf(error)));
    socket.on('close', () => this.end(this.#lost('closed by the server')));
  }

  #receive(bytes: Buffer): void {
    if (!this.isOpen) return;
    const decoded = decode(Buffer.concat([this.#unread, bytes]));
    if (decoded === undefined) {
      this.end(failure('qnetd-other-service', { address: this.#address }).problem);
      return;
    }
    this.#unread = decoded.rest;
    if (decoded.messages.length === 0) return;
    this.#stopReplyTimer();
    this.onMessages(decoded.messages);
  }

  #expectReply(): void {
    if (!this.isOpen) return;
    this.#replyTimer ??= setTimeout(
      () => this.end(failure('witness-timeout', { address: this.#address }).problem),
      this.#replyTimeoutMs,
    );
  }

  #stopReplyTimer(): void {
    clearTimeout(this.#replyTimer);
    this.#replyTimer = undefined;
  }

  #lost(reason: string): Problem {
    const address = this.#address;
    return (
      this.#isQnetd ? failure('qnetd-connection-lost', { address, reason }) : failure('qnetd-no-greeting', { address })
    ).problem;
  }

  #problemOf(error: NodeJS.ErrnoException): Problem {
    const { code = '' } = error;
    if (code === 'ECONNRESET' || code === 'EPIPE') return this.#lost(code);
    return this.#isQnetd ? tlsFailure(error, this.#address).problem : connectionProblem(error, this.#address);
  }
}

function checkServerIdentity(_host: string, certificate: PeerCertificate): Error | undefined {
  const commonName = certificate.subject?.CN;
  if (commonName === serverCommonName) return undefined;
  return Object.assign(new Error(`its name is "${commonName}", not "${serverCommonName}"`), { code: 'CERT_NAME' });
}

function tlsFailure({ code = '', message }: NodeJS.ErrnoException, address: string): { readonly problem: Problem } {
  // An alert comes from the server. The other codes with CERT are this node's verdict on the server's certificate.
  const alert = /ALERT_(.*(?:CERTIFICATE|UNKNOWN_CA|DECRYPT_ERROR).*)/.exec(code)?.[1];
  if (alert !== undefined)
    return failure('qnetd-certificate-refused', { address, reason: alert.toLowerCase().replaceAll('_', ' ') });
  if (code === 'CERT_HAS_EXPIRED' || code === 'CERT_NOT_YET_VALID')
    return failure('qnetd-server-expired', { address, reason: message });
  if (/CERT|UNABLE_TO_VERIFY|INVALID_CA|INVALID_PURPOSE/.test(code))
    return failure('qnetd-server-untrusted', { address, reason: message });
  return failure('qnetd-connection-lost', { address, reason: code || message });
}
