/** Sends one DNS query over UDP, and reports which address has answered. */
import { createSocket, type Socket } from 'node:dgram';

interface DnsAnswer {
  readonly kind: 'dns';
  readonly status: number;
  /** It is set if the answer has come from another address than the one that was asked. */
  readonly strayFrom?: string;
  /** That other address is the one from which the query was sent. */
  readonly isLocal?: boolean;
}

export type DnsReply = DnsAnswer | { readonly kind: 'garbled' | 'silent' };

export interface DnsQuery {
  readonly address: string;
  readonly port: number;
  /** Without a name, it asks for version.bind (TXT, class CHAOS), which a server answers or refuses without its upstream. */
  readonly name?: string;
  /** The local address. By default, the kernel chooses it. */
  readonly from?: string;
}

const repeatMs = 200;
/** BIND answers only three queries for version.bind per second and network, whoever has sent them. */
const alternativeMs = 30;
const inClassA = [0, 1, 0, 1];
const chaosText = [0, 16, 0, 3];

const queryOf = (name: string, typeAndClass: readonly number[], recurses: boolean): Buffer =>
  Buffer.from([
    ...[0x70, 0x62, Number(recurses), 0, 0, 1, 0, 0, 0, 0, 0, 0],
    ...name.split('.').flatMap((label) => (label === '' ? [] : [label.length, ...Buffer.from(label)])),
    ...[0, ...typeAndClass],
  ]);

/**
 * Only a connected socket reports a closed port, but it drops an answer from another address. So an unconnected socket
 * repeats a query that has got no answer.
 */
export async function queryDns({ address, port, name, from }: DnsQuery, timeoutMs: number): Promise<DnsReply> {
  const question = name ? queryOf(name, inClassA, true) : queryOf('version.bind', chaosText, true);
  let source: string | undefined;
  const sockets: Socket[] = [];
  const timers: NodeJS.Timeout[] = [];
  return new Promise<DnsReply>((resolve, reject) => {
    const ask = (isConnected: boolean): void => {
      const socket = createSocket(address.includes(':') ? 'udp6' : 'udp4');
      sockets.push(socket);
      socket.on('error', reject);
      socket.on('message', (bytes, sender) => {
        const isResponse = bytes.length >= 12 && bytes.readUInt16BE(0) === 0x7062 && bytes.readUInt8(2) >= 0x80;
        const stray = !isConnected &&
          sender.address !== address && { strayFrom: sender.address, isLocal: sender.address === source };
        if (isResponse && sender.port === port) resolve({ kind: 'dns', status: bytes.readUInt8(3) & 15, ...stray });
        else if (isConnected) resolve({ kind: 'garbled' });
      });
      const send = (bytes: Buffer): void => (isConnected ? socket.send(bytes) : socket.send(bytes, port, address));
      const begin = (): void => {
        if (isConnected) source = socket.address().address;
        send(question);
        if (!name) timers.push(setTimeout(() => send(queryOf('localhost', inClassA, false)), alternativeMs));
      };
      // With a callback, a failed connect would emit no error.
      socket.once('connect', begin);
      socket.bind(0, from, () => (isConnected ? socket.connect(port, address) : begin()));
    };
    timers.push(setTimeout(() => resolve({ kind: 'silent' }), timeoutMs));
    timers.push(setTimeout(() => ask(false), repeatMs));
    ask(true);
  }).finally(() => {
    for (const timer of timers) clearTimeout(timer);
    for (const socket of sockets) socket.close();
  });
}
