/**
 * Implements the `Ping` port, with which the daemon checks that ping nodes such as a router are reachable. It sends
 * ICMP echo requests over one socket per address family, and falls back to the `ping` command. Each request carries a
 * random token. Only a reply with that token from the target's address counts, so a reply cannot be forged without
 * seeing the request.
 *
 * Native calls are direct calls into the C library through the package koffi. `libc()` provides them, and returns
 * undefined on a platform for which koffi has no build.
 */
import { randomBytes, randomInt } from 'node:crypto';
import type { Problem } from '../../core/base/result.ts';
import type { PingTarget } from '../../core/config/configuration.ts';
import type { Ping, PingHandlers } from '../../ports/ping.ts';
import { equalBytes } from '../raw-socket/frames.ts';
import { type Libc, libc } from '../system/libc.ts';
import type { Echo, Family } from './echo.ts';
import { type EchoSocket, openEchoSocket } from './echo-socket.ts';
import { createPingCommand, type PingCommand } from './ping-command.ts';
import { type TargetAddress, targetAddress } from './target-address.ts';

export interface PingOptions {
  readonly native?: Libc | undefined;
  readonly command?: PingCommand;
}

interface EchoRequest {
  /** The target's address as the caller wrote it, by which the answer is reported. */
  readonly text: string;
  readonly address: TargetAddress;
  readonly token: Uint8Array;
}

const tokenBytes = 16;
/** The limit on outstanding requests. Beyond it, the oldest is forgotten. */
const requestsMax = 1024;
/** The limit on replies read in one go. It exceeds the number of outstanding requests. */
const readsMax = 2048;

export function createPing(options: PingOptions = {}): Ping {
  // An explicit `native: undefined` selects the `ping` command, as on a platform without native calls.
  const native = 'native' in options ? options.native : libc();
  const command = options.command ?? createPingCommand();
  // The ICMP identifier, by which a raw socket tells this process's replies from those for other programs.
  const identifier = randomInt(0x10000);
  /** The socket of each family. The value is undefined if it could not be opened. */
  const sockets = new Map<Family, EchoSocket | undefined>();
  const requests = new Map<number, EchoRequest>();
  let handlers: PingHandlers | undefined;
  let sequence = 0;
  let closed = false;

  function onReply(source: Uint8Array, echo: Echo): void {
    const request = requests.get(echo.sequence);
    // The comparison also tells the families apart, because their addresses differ in length.
    if (request === undefined || !equalBytes(request.address.bytes, source)) return;
    if (!equalBytes(request.token, echo.payload)) return;
    requests.delete(echo.sequence);
    if (!closed) handlers?.answered(request.text);
  }

  function sendRequest(target: PingTarget, address: TargetAddress, socket: EchoSocket): void {
    sequence = (sequence + 1) & 0xffff;
    const token = randomBytes(tokenBytes);
    // A reused sequence number must move to the end of the map, whose order tells which request is the oldest.
    requests.delete(sequence);
    requests.set(sequence, { text: target.address, address, token });
    if (requests.size > requestsMax) forgetOldest(requests);
    if (!socket.send(address, sequence, token)) requests.delete(sequence);
  }

  /** Opens the family's socket on first use. Returns a problem if the `ping` command must be used instead. */
  function openFor(family: Family): Problem | undefined {
    if (sockets.has(family)) return undefined;
    const opened = native === undefined ? undefined : openEchoSocket(native, family, identifier, onReply);
    sockets.set(family, opened?.ok ? opened.value : undefined);
    if (opened?.ok) return undefined;
    const error = opened === undefined ? 'no native calls' : String(opened.problem.fields['error']);
    return { code: 'ping-by-command', fields: { family: family === 4 ? 'IPv4' : 'IPv6', error } };
  }

  return {
    open(targets, newHandlers) {
      handlers = newHandlers;
      return targets.flatMap((target) => openFor(target.family) ?? []);
    },
    send(targets) {
      if (closed || handlers === undefined) return;
      // Replies to earlier requests are collected first, in case the event loop cannot watch the socket.
      for (const socket of sockets.values()) socket?.read(readsMax);
      for (const target of targets) {
        const address = targetAddress(target.address);
        if (address === undefined) continue;
        // A reload may add the first target of a family.
        const problem = openFor(target.family);
        if (problem !== undefined) handlers.problem?.(problem);
        const socket = sockets.get(target.family);
        if (socket !== undefined) sendRequest(target, address, socket);
        else command.send(target, () => handlers?.answered(target.address));
      }
    },
    close() {
      closed = true;
      command.close();
      for (const socket of sockets.values()) socket?.close();
      sockets.clear();
    },
  };
}

function forgetOldest(requests: Map<number, EchoRequest>): void {
  for (const oldest of requests.keys()) {
    requests.delete(oldest);
    return;
  }
}
