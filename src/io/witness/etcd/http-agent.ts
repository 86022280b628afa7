/** Creates the HTTP agent that keeps the connections to one etcd member. */
import { once } from 'node:events';
import { Agent } from 'node:http';
import { Agent as TlsAgent } from 'node:https';
import type { Socket } from 'node:net';
import { connect as connectTls, type SecureContext } from 'node:tls';
import { type Dialer, errorWith } from '../dial/dialer.ts';

interface Target {
  readonly host: string;
  readonly port: number | string;
  readonly servername: string;
}

const handshakeTimeoutMs = 10_000;

export function createAgent(address: string, secureContext: SecureContext | undefined, dialer: Dialer): Agent {
  const options = { keepAlive: true, keepAliveMsecs: 30_000, maxFreeSockets: 2 };
  const usesTls = /^https:/i.test(address);
  const open = async ({ host, port, servername }: Target): Promise<Socket> => {
    const socket = await dialer.dial(host, Number(port));
    // The certificate must match the configured host, and not the address behind it.
    return usesTls ? afterHandshake(connectTls({ socket, host, servername, secureContext })) : socket;
  };
  return Object.assign(usesTls ? new TlsAgent(options) : new Agent(options), {
    createConnection(target: Target, done: (error: Error | null, socket?: Socket) => void): void {
      open(target).then((socket) => done(null, socket), done);
    },
  });
}

/**
 * Node.js refuses a socket with unread bytes, even those of the handshake. The handshake may outlast its request, and
 * must then not keep a command running.
 */
async function afterHandshake(socket: Socket): Promise<Socket> {
  const timer = setTimeout(() => socket.destroy(errorWith('ETIMEDOUT')), handshakeTimeoutMs).unref();
  await once(socket.unref(), 'secureConnect').finally(() => clearTimeout(timer));
  return socket.ref();
}
