/**
 * The protocol of `query.sock`, on which the planner runs read-only command lines for `src/commands/query.pl`. It is
 * private to one installation: the planner declines a client of any other, so the format may change in each release.
 *
 * A request is its length in bytes, a line feed, and the fields of `readQuery` separated by NUL. A reply is the line
 * `EXIT_CODE STREAM BYTES`, followed by that many bytes for standard output (1) or standard error (2). To decline, the
 * planner closes the connection, and the client runs the full program.
 */
import type { Result } from '../core/base/result.ts';
import type { Cib } from '../core/cib/model.ts';
import { cibSocket } from './cib-messages.ts';

/** The socket admits the same users as `cib.sock`. */
export const querySocket = { ...cibSocket, name: 'query.sock' } as const;

/** The client sends at most 1 MiB of `CIB_file`. The rest is for the command line. */
export const queryBytesMax = (1 << 20) + (16 << 10);
const argumentsMax = 256;

export interface Query {
  /** Identifies the client's files by the inode number and change time of query.pl. */
  readonly installation: string;
  /** Standard output is a terminal. */
  readonly isOnTerminal: boolean;
  /** The client's `TZ`. */
  readonly timeZone: string | undefined;
  /** The contents of `CIB_file`, if that is set. */
  readonly file: Uint8Array | undefined;
  readonly name: string;
  readonly argv: readonly string[];
}

/** What the planner gives to the command that answers a query. */
export interface QueryContext {
  readonly runDir: string;
  /** Reads the CIB as the client's user may see it. */
  readonly read: (withStatus: boolean) => Promise<Result<Cib>>;
  /** The full program would use the same time zone as the planner. */
  readonly hasSameTimeZone: boolean;
}

export interface QueryReply {
  readonly code: number;
  readonly stream: 'out' | 'error';
  readonly text: string;
}

/** Decodes a request without its first line. Returns undefined if it is malformed. */
export function readQuery(bytes: Buffer): Query | undefined {
  const [installation = '', terminal, zone = '', source, file = '', name, ...argv] = bytes
    .toString('latin1')
    .split('\0', 2 * argumentsMax);
  if (name === undefined || argv.length > argumentsMax) return undefined;
  const decoded = (field: string): string => Buffer.from(field, 'latin1').toString();
  return {
    installation,
    isOnTerminal: terminal === 'terminal',
    timeZone: zone === '' ? undefined : decoded(zone.slice('TZ='.length)),
    file: source === 'file' ? Buffer.from(file, 'latin1') : undefined,
    name,
    argv: argv.map(decoded),
  };
}

export const encodeQueryReply = ({ code, stream, text }: QueryReply): string =>
  `${code} ${stream === 'out' ? 1 : 2} ${Buffer.byteLength(text)}\n${text}`;
