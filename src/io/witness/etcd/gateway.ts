/**
 * The requests and responses of etcd's JSON gateway (API version 3) that the witness uses. Keys and values are in
 * base64, 64-bit numbers are strings, and a field that is false or empty is left out.
 */
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { HttpResponse, Post } from './http-post.ts';

export interface Call<Value> {
  readonly path: string;
  readonly body: Post['body'];
  /** Returns undefined for a response that etcd would not give. */
  readonly parse: (text: string) => Value | undefined;
}

/** One version of a key. */
export interface Entry {
  readonly revision: string;
  readonly value: Buffer;
}

export interface KeyState {
  readonly clusterId: string;
  /** The key after the request, or undefined if it does not exist. */
  readonly entry: Entry | undefined;
}

const text = { type: 'string' } as const;
const header = { type: 'object', properties: { cluster_id: text }, required: ['cluster_id'] } as const;
const kvs = {
  type: 'array',
  items: { type: 'object', properties: { mod_revision: text, value: text }, required: ['mod_revision'] },
} as const;

interface Range {
  readonly kvs?: readonly { readonly mod_revision: string; readonly value?: string }[];
}
interface Header {
  readonly header: { readonly cluster_id: string };
}

const parseRange: JsonParser<Header & Range> = jsonParser({
  type: 'object',
  properties: { header, kvs },
  required: ['header'],
});
const parseTransaction: JsonParser<Header & { readonly responses: readonly { readonly response_range?: Range }[] }> =
  jsonParser({
    type: 'object',
    properties: {
      header,
      responses: {
        type: 'array',
        items: { type: 'object', properties: { response_range: { type: 'object', properties: { kvs } } } },
      },
    },
    required: ['header', 'responses'],
  });
const parseToken = jsonParser({ type: 'object', properties: { token: text }, required: ['token'] });
const parseError = jsonParser({
  type: 'object',
  properties: { code: { type: 'integer' }, message: text },
  required: ['code', 'message'],
});

const base64 = (data: string | Buffer): string => Buffer.from(data).toString('base64');

function keyState({ header }: Header, range: Range): KeyState {
  const found = range.kvs?.[0];
  const entry = found && { revision: found.mod_revision, value: Buffer.from(found.value ?? '', 'base64') };
  return { clusterId: header.cluster_id, entry };
}

/** A linearizable read, which is etcd's default: a member that is cut off from the others does not answer it. */
export function readKey(key: string): Call<KeyState> {
  return {
    path: '/v3/kv/range',
    body: { key: base64(key) },
    parse(response) {
      const parsed = parseRange(response);
      return parsed.ok ? keyState(parsed.value, parsed.value) : undefined;
    },
  };
}

/**
 * Writes `value`, or deletes the key if it is undefined, provided that the key is still `expected`. Either way the key
 * is then read. The old value is compared too, because an etcd that has lost its data uses the same revisions again.
 * `value` is called for each transmission, so that separate servers never get the same random value.
 */
export function swapKey(key: string, expected: Entry | undefined, value: (() => string) | undefined): Call<KeyState> {
  const target = { key: base64(key) };
  const compare = [
    { ...target, result: 'EQUAL', target: 'MOD', mod_revision: expected?.revision ?? '0' },
    ...(expected === undefined ? [] : [{ ...target, result: 'EQUAL', target: 'VALUE', value: base64(expected.value) }]),
  ];
  const change = (): object =>
    value === undefined ? { request_delete_range: target } : { request_put: { ...target, value: base64(value()) } };
  const read = { request_range: target };
  return {
    path: '/v3/kv/txn',
    body: () => ({ compare, success: [change(), read], failure: [read] }),
    parse(response) {
      const parsed = parseTransaction(response);
      if (!parsed.ok) return undefined;
      const range = parsed.value.responses.at(-1)?.response_range;
      return range && keyState(parsed.value, range);
    },
  };
}

/** Reads the key with a write that never happens. It fails like a real write if etcd is full or denies permission. */
export function probeKey(key: string): Call<KeyState> {
  return swapKey(key, { revision: '-1', value: Buffer.from('none') }, () => 'none');
}

/** Creates an etcd lease without keys, which expires after a minute. It fails if the cluster has one with this ID. */
export function grantLease(id: string): Call<true> {
  return {
    path: '/v3/lease/grant',
    body: { ID: id, TTL: 60 },
    parse: (response) => parseRange(response).ok || undefined,
  };
}

/** Exchanges a password for a token. */
export function authenticate(user: { readonly name: string; readonly password: string }): Call<string> {
  return {
    path: '/v3/auth/authenticate',
    body: user,
    parse(response) {
      const parsed = parseToken(response);
      return parsed.ok ? parsed.value.token : undefined;
    },
  };
}

export function interpretResponse<Value>(call: Call<Value>, response: HttpResponse, address: string): Result<Value> {
  const value = response.status === 200 ? call.parse(response.text) : undefined;
  if (value !== undefined) return success(value);
  if (response.text.startsWith('CommonName of client')) return failure('witness-common-name', { address });
  if (/HTTP request to an HTTPS server/.test(response.text))
    return failure('witness-not-etcd', { address, reason: 'it expects https' });
  const error = parseError(response.text);
  // Newer versions of the gateway answer an unknown path in JSON, like their other errors.
  if (!error.ok || response.status === 404)
    return failure('witness-not-etcd', { address, reason: `unexpected response with HTTP status ${response.status}` });
  const reason = error.value.message.replace(/^etcdserver: /, '').slice(0, 200);
  if (/authentication failed/.test(reason)) return failure('witness-wrong-password', { address });
  if (/user name is empty|invalid auth token|revision of auth store is old/.test(reason))
    return failure('witness-login-needed', { address });
  if (/permission denied/.test(reason)) return failure('witness-no-permission', { address });
  if (/no leader|leader changed|request timed out/.test(reason)) return failure('witness-no-quorum', { address });
  return failure('witness-etcd-error', { address, reason });
}
