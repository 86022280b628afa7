/** A TCP relay on loopback between one node and the witness, with which a test cuts or slows that node's connections. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

export interface Relay {
  readonly address: string;
  /** The present connections pass nothing more, not even their end. To the server, the node is frozen or has no power. */
  silence(): void;
  /** Holds back all data for this time, as TCP does while packets are lost. */
  interrupt(durationMs: number): Promise<void>;
  /** Like `silence`, but the node learns that its connections have ended. */
  resetClients(): void;
  /** Ends the silent connections at the server, as the server does when their timeout expires. */
  dropSilent(): void;
  /** Ends the present connections, and leads new ones to this server. */
  redirect(to: { host: string; port: number }): void;
  close(): void;
}

export async function startRelay(first: { host: string; port: number }, delayMs = 0): Promise<Relay> {
  let target = first;
  let interruption = Promise.resolve();
  const links: { client: Socket; server: Socket; isSilent: boolean }[] = [];
  const listener = createServer({ noDelay: true }, (client) => {
    const link = { client, server: connect({ host: target.host, port: target.port, noDelay: true }), isSilent: false };
    links.push(link);
    const pass = (action: () => void): void =>
      void sleep(delayMs)
        .then(() => interruption)
        .then(() => link.isSilent || action());
    const forward = (from: Socket, to: Socket): void => {
      from.on('data', (bytes) => pass(() => to.write(bytes)));
      from.on('close', () => pass(() => to.end()));
      from.on('error', () => undefined);
    };
    forward(client, link.server);
    forward(link.server, client);
  }).listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const silence = (): void => {
    for (const link of links) link.isSilent = true;
  };
  return {
    address: `127.0.0.1:${(listener.address() as AddressInfo).port}`,
    silence,
    interrupt(durationMs) {
      interruption = sleep(durationMs);
      return interruption;
    },
    resetClients() {
      silence();
      for (const { client } of links) client.destroy();
    },
    dropSilent() {
      for (const { server, isSilent } of links) if (isSilent) server.destroy();
    },
    redirect(to) {
      target = to;
      for (const { client, server } of links.splice(0)) for (const socket of [client, server]) socket.destroy();
    },
    close() {
      listener.close();
      for (const { client, server } of links) for (const socket of [client, server]) socket.destroy();
    },
  };
}
