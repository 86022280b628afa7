/**
 * Lets the units pairbeat-serve and pairbeat-web run together, although both have the same port. Each one records its
 * address in its runtime directory, which systemd removes when the unit stops. While the addresses overlap, the page's
 * server has the port, and answers plain HTTP for the metrics wherever pairbeat-serve would.
 */
import { readFileSync } from 'node:fs';
import type { Server, Socket } from 'node:net';
import { basename, dirname, join } from 'node:path';
import { type JsonParser, jsonParser } from '../core/base/json.ts';
import { replaceDurably } from '../durable/files.ts';
import { type MetricSettings, metricLabelVersions } from '../protocol/serve-options.ts';

export interface Listener extends MetricSettings {
  readonly address: string;
  readonly port: number;
  readonly hasTls: boolean;
}

export interface SharedPort {
  readonly isPage: boolean;
  /** Returns the listener of the other unit, if that runs and has this port at the address. */
  readonly otherAt: (address: string) => Listener | undefined;
}

const [pageUnit, metricsUnit] = ['pairbeat-web', 'pairbeat-serve'];
const fileName = 'listener.json';
const tlsHandshake = 0x16;

const parseListener: JsonParser<Listener> = jsonParser({
  type: 'object',
  required: ['address', 'port', 'hasTls'],
  properties: { address: { type: 'string' }, metricLabels: { enum: metricLabelVersions } },
});

const plain = (address: string): string => (address === 'localhost' ? '127.0.0.1' : address.replace(/^::ffff:/, ''));
const includes = (bound: string, address: string): boolean =>
  bound === '::' || bound === address || (bound === '0.0.0.0' && !address.includes(':'));

/** Returns an error if pairbeat-serve gives up addresses at which the page's server does not answer for it. */
export const lossOf = (own: string, page: Listener | undefined): string | undefined =>
  page === undefined || includes(plain(page.address), plain(own))
    ? undefined
    : `Error: pairbeat-serve cannot listen on ${own}, because pairbeat-web has port ${page.port} on ${page.address}. Other addresses get no answer. Give both units the same address in PAIRBEAT_LISTEN, or different ports.`;

function readListener(file: string): Listener | undefined {
  try {
    const parsed = parseListener(readFileSync(file, 'utf8'));
    return parsed.ok ? parsed.value : undefined;
  } catch {
    return undefined;
  }
}

/** Returns undefined unless `folder` is the runtime directory of one of the two units. */
export function sharePort(folder: string, own: Listener): SharedPort | undefined {
  if (![pageUnit, metricsUnit].includes(basename(folder))) return undefined;
  const isPage = basename(folder) === pageUnit;
  replaceDurably(join(folder, fileName), JSON.stringify(own), 0o644);
  const otherAt = (address: string): Listener | undefined => {
    const other = readListener(join(dirname(folder), isPage ? metricsUnit : pageUnit, fileName));
    const [ours, theirs] = [plain(address), plain(other?.address ?? '')];
    return other?.port === own.port && (includes(theirs, ours) || includes(ours, theirs)) ? other : undefined;
  };
  return { isPage, otherAt };
}

/** Passes a connection without TLS to `answer` if pairbeat-serve would have taken it. It lasts at most `limitMs`. */
export function divertPlainHttp(
  server: Server,
  { otherAt }: SharedPort,
  limitMs: number,
  answer: (socket: Socket, other: Listener) => void,
): void {
  const listeners = server.listeners('connection');
  const encrypt = (socket: Socket): void => {
    for (const listener of listeners) listener.call(server, socket);
  };
  server.removeAllListeners('connection').on('connection', (socket) => {
    const other = otherAt(socket.localAddress ?? '');
    if (other === undefined || other.hasTls) return encrypt(socket);
    const timer = setTimeout(() => socket.destroy(), limitMs);
    socket.on('error', () => undefined).once('close', () => clearTimeout(timer));
    socket.once('data', (start: Buffer) => {
      socket.pause().unshift(start);
      if (start[0] === tlsHandshake) {
        clearTimeout(timer);
        return encrypt(socket);
      }
      answer(socket, other);
      socket.resume();
    });
  });
}
