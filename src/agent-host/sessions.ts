/**
 * The agent host's server socket and its connections from daemons. One daemon is served at a time: a new `hello` ends
 * the previous session, whose messages are ignored from then on. The socket has mode 0600 in a directory owned by root,
 * so the kernel controls who can connect.
 *
 * The connection of a replaced daemon stays open until that daemon closes it. A suspended daemon writes first when it
 * wakes up. On a closed socket it would never read the `superseded` message, would take the host for dead, and would
 * kill it under the new daemon.
 *
 * The agent host is the separate process that runs resource agents and outlives the daemon. Its daemon opens each
 * connection with a `hello` message.
 */

import { chmodSync, rmSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import {
  encodeLine,
  hostProtocolVersion,
  lineReader,
  type MessageFromHost,
  type MessageToHost,
} from '../io/agent-host/host-messages.ts';
import { parseMessageToHost } from '../io/agent-host/host-schemas.ts';
import { afterIterations } from '../io/process/after-iterations.ts';
import { credentialsOf } from '../io/system/peer-credentials.ts';
import type { Operation } from '../ports/agents.ts';

export interface Session {
  /** The daemon's process ID, if the kernel reports it. */
  readonly pid: number | undefined;
  /** Has no effect once the session has ended. */
  send(message: MessageFromHost): void;
  /** Reports the operation as failed without running it. */
  refuse(operation: Operation, reason: string, nowUs: number): void;
}

export interface Sessions {
  current(): Session | undefined;
  listen(handle: (session: Session, message: MessageToHost) => void, disconnected: () => void): void;
}

const helloTimeoutMs = 5000;
/** The number of replaced daemons' connections that stay open. Beyond it, the oldest is closed. */
const replacedLimit = 8;
/** A daemon that leaves this much unread is disconnected: S18 (bounded resources). */
const maximumUnsentBytes = 16 << 20;

export function createSessions(path: string): Sessions {
  let current: { readonly session: Session; readonly socket: Socket } | undefined;
  const replaced = new Set<Socket>();

  const replace = (former: { readonly session: Session; readonly socket: Socket }): void => {
    former.session.send({ type: 'superseded' });
    replaced.add(former.socket);
    const [oldest] = replaced;
    if (replaced.size > replacedLimit) oldest?.destroy();
  };

  const accept = (
    socket: Socket,
    handle: (session: Session, message: MessageToHost) => void,
    disconnected: () => void,
  ): void => {
    const session = sessionOn(socket);
    let hasGreeted = false;
    // After a stall of this process the timer fires before a pending hello is read. So the check waits for two
    // iterations of the event loop, in which the socket is read.
    const helloTimer = setTimeout(() => afterIterations(2, () => hasGreeted || socket.destroy()), helloTimeoutMs);
    const read = lineReader(parseMessageToHost, (message) => {
      if (message.type === 'hello' && message.version === hostProtocolVersion && current?.session !== session) {
        clearTimeout(helloTimer);
        hasGreeted = true;
        const former = current;
        current = { session, socket };
        if (former !== undefined) replace(former);
      }
      if (current?.session === session) handle(session, message);
      // A client that has not sent a valid hello is disconnected.
      else if (!replaced.has(socket)) socket.destroy();
    });
    socket.setEncoding('utf8');
    // `read` returns false for an invalid or overlong line.
    socket.on('data', (chunk: string) => void (read(chunk) || socket.destroy()));
    // An error is followed by `close`, which does the clean-up.
    socket.on('error', () => undefined);
    socket.once('close', () => {
      clearTimeout(helloTimer);
      replaced.delete(socket);
      if (current?.session !== session) return;
      current = undefined;
      disconnected();
    });
  };

  return {
    current: () => current?.session,
    listen(handle, disconnected) {
      rmSync(path, { force: true });
      const server = createServer((socket) => accept(socket, handle, disconnected));
      // The socket is created with mode 0600, so that no other user can connect before the `chmod`.
      const umask = process.umask(0o177);
      server.listen(path);
      process.umask(umask);
      chmodSync(path, 0o600);
    },
  };
}

function sessionOn(socket: Socket): Session {
  let ended = false;
  const send = (message: MessageFromHost): void => {
    if (ended || socket.destroyed) return;
    ended = message.type === 'superseded';
    socket.write(encodeLine(message));
    if (socket.writableLength > maximumUnsentBytes) socket.destroy();
  };
  return {
    pid: credentialsOf(socket)?.pid || undefined,
    send,
    refuse(operation, reason, nowUs) {
      send({
        type: 'result',
        result: { id: operation.id, outcome: 'failed', reason, startedUs: nowUs, finishedUs: nowUs },
      });
    },
  };
}
