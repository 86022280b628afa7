/** Finds out whether a machine answers, and how it reacts to a datagram for a port. */
import { createSocket } from 'node:dgram';
import { setTimeout as delay } from 'node:timers/promises';
import type { Target } from '../../daemon/contact/evidence.ts';
import { createPing } from '../../io/ping/ping.ts';

const intervalMs = { normal: 500, competing: 17 };

/** Both Pairbeat and Heartbeat 3 drop this text silently. Heartbeat 3 logs an error for each empty datagram. */
const probeText = 'pairbeat probe\n';

const reactions: Readonly<Record<string, Target['udp']>> = {
  ECONNREFUSED: 'closed',
  EHOSTUNREACH: 'rejected',
  EACCES: 'rejected',
  EPERM: 'not-sent',
};

export async function answersPing(address: string, timeoutMs: number): Promise<boolean> {
  const ping = createPing();
  const answered = new Set<string>();
  ping.open([], { answered: (from) => answered.add(from) });
  for (let waitedMs = 0; answered.size === 0 && waitedMs < timeoutMs; waitedMs += intervalMs.normal) {
    ping.send([{ address, family: address.includes(':') ? 6 : 4 }]);
    await delay(intervalMs.normal);
  }
  ping.close();
  return answered.size > 0;
}

/**
 * Sends datagrams until one causes an error. Linux returns only one ICMP error per second, so they must be more
 * frequent than the keepalives if those go to the same address (`isCompeting`).
 */
export async function reactionToUdp(
  address: string,
  port: number,
  timeoutMs: number,
  isCompeting: boolean,
): Promise<Target['udp']> {
  const socket = createSocket(address.includes(':') ? 'udp6' : 'udp4');
  let code: string | undefined;
  const note = (error?: NodeJS.ErrnoException | null): void => {
    code ??= error?.code;
  };
  socket.on('error', note);
  await new Promise((resolve) => socket.connect(port, address, (error?: Error) => resolve(note(error))));
  const pauseMs = isCompeting ? intervalMs.competing : intervalMs.normal;
  for (let waitedMs = 0; code === undefined && waitedMs < timeoutMs; waitedMs += pauseMs) {
    socket.send(probeText, note);
    await delay(pauseMs);
  }
  socket.close();
  return reactions[code ?? ''] ?? 'silent';
}
