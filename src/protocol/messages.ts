/**
 * Defines the three kinds of frames on a control socket: the daemon's hello, a command's request, and the daemon's
 * answers. It also has the client's parsers for the hello and the answers; `validate.ts` parses requests. These parsers
 * ignore unknown fields, so that the daemon and the command may be from different releases.
 */
import type { Problem } from '../core/base/result.ts';
import { protocolVersion, type RightsClass, type Verb } from './verbs.ts';

/** The daemon's first frame on a connection. `min` and `max` are the protocol versions that it supports. */
export interface Hello {
  readonly min: number;
  readonly max: number;
  readonly product: string;
  readonly version: string;
  readonly node: string;
  /** The class of requests that this socket allows. */
  readonly rights: RightsClass;
}

export interface Request {
  /** The protocol version. */
  readonly v: number;
  /** The request ID. The client chooses it, and every answer repeats it. */
  readonly id: number;
  /** The type of the request, such as `status`. */
  readonly verb: Verb;
  readonly args: Readonly<Record<string, unknown>>;
  /** The client name that `apiauth` rules are matched against. The default is `anon`. */
  readonly client?: string;
}

/** `more` means that further answers to the same request follow. */
export type Answer =
  | { readonly v: number; readonly id: number; readonly ok: true; readonly more?: true; readonly result: unknown }
  | { readonly v: number; readonly id: number; readonly ok: false; readonly problem: Problem };

/**
 * The ID of an answer that belongs to no request, such as the error for an unreadable frame or for too many clients.
 */
export const noRequest = 0;

/** Returns the newest protocol version that both sides support, or `undefined` if there is none. */
export function commonVersion(hello: Pick<Hello, 'min' | 'max'>): number | undefined {
  const version = Math.min(hello.max, protocolVersion.max);
  return version >= Math.max(hello.min, protocolVersion.min) ? version : undefined;
}

export function readHello(frame: unknown): Hello | undefined {
  const hello = recordOf(recordOf(frame)?.['hello']);
  if (hello === undefined) return undefined;
  const { min, max, product, version, node, rights } = hello;
  if (typeof min !== 'number' || typeof max !== 'number') return undefined;
  if (typeof product !== 'string' || typeof version !== 'string' || typeof node !== 'string') return undefined;
  return { min, max, product, version, node, rights: rights === 'operate' || rights === 'admin' ? rights : 'read' };
}

export function readAnswer(frame: unknown): Answer | undefined {
  const answer = recordOf(frame);
  if (answer === undefined) return undefined;
  const { v, id, ok } = answer;
  if (typeof v !== 'number' || typeof id !== 'number') return undefined;
  if (ok === true) {
    return { v, id, ok, result: answer['result'], ...(answer['more'] === true ? { more: true } : {}) };
  }
  const problem = readProblem(answer['problem']);
  return ok === false && problem !== undefined ? { v, id, ok, problem } : undefined;
}

function readProblem(value: unknown): Problem | undefined {
  const problem = recordOf(value);
  if (typeof problem?.['code'] !== 'string') return undefined;
  const fields: Record<string, string | number | boolean> = {};
  for (const [name, field] of Object.entries(recordOf(problem['fields']) ?? {})) {
    if (typeof field === 'string' || typeof field === 'number' || typeof field === 'boolean') fields[name] = field;
  }
  return { code: problem['code'], fields };
}

export function recordOf(value: unknown): Readonly<Record<string, unknown>> | undefined {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
    ? (value as Readonly<Record<string, unknown>>)
    : undefined;
}
