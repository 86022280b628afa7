/**
 * The pair's record in etcd, and what each request does with it. It is the value of the one key `/pairbeat/NAME`:
 *
 *     {"nodes":["alpha","beta"],"holder":"alpha","id":"9b1e...","formerId":"c47a...","writeId":"5f0c..."}
 *
 * `holder` is the node that has the vote, and is absent if nobody has it. `writeId` is random, so that no two writes
 * store the same value. `id` is random too, and tells this record from one on another server. Release 1.0.0 ignores
 * both IDs, and drops them when it writes.
 */
import { randomUUID } from 'node:crypto';
import { jsonParser } from '../../../core/base/json.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { VoteSource, WitnessAnswer, WitnessRequest } from '../../../core/lease/witness-request.ts';
import type { WitnessIdentity } from '../../../ports/witness.ts';
import { sourceId } from '../source-id.ts';
import type { Entry } from './gateway.ts';

export interface PairRecord {
  readonly nodes: readonly string[];
  readonly holder?: string;
  readonly id?: string;
  readonly formerId?: string;
}

/** The next step of a request: it is complete, or the record must first be written with this holder. */
export type Step = { readonly answer: WitnessAnswer } | { readonly writeHolder: string | undefined };

const parseValue = jsonParser({
  type: 'object',
  properties: {
    nodes: { type: 'array', items: { type: 'string' } },
    holder: { type: 'string' },
    id: { type: 'string' },
    formerId: { type: 'string' },
  },
  required: ['nodes'],
});

export const recordKey = (name: string): string => `/pairbeat/${name}`;

export interface RecordContent {
  readonly holder: string | undefined;
  /** Without one, the record gets a new ID. */
  readonly id: string | undefined;
  readonly formerId: string | undefined;
}

export function sourceOf({ id, formerId }: Partial<PairRecord>, clusterId: string): VoteSource | undefined {
  if (id === undefined) return undefined;
  const former = formerId === undefined ? {} : { formerId: sourceId(`${clusterId} ${formerId}`) };
  return { id: sourceId(`${clusterId} ${id}`), ...former };
}

export function encodeRecord(
  { self, peer }: WitnessIdentity,
  { holder, id = randomUUID(), formerId }: RecordContent,
): string {
  return JSON.stringify({ nodes: [self, peer].sort(), holder, id, formerId, writeId: randomUUID() });
}

export function decodeRecord(entry: Entry | undefined, name: string): Result<PairRecord | undefined> {
  if (entry === undefined) return success(undefined);
  const parsed = parseValue(entry.value.toString());
  return parsed.ok ? parsed : failure('witness-record-invalid', { key: recordKey(name) });
}

/** One common node name is enough, so that a pair keeps its record when a node is renamed or replaced. */
export function isOurs({ nodes }: PairRecord, { self, peer }: WitnessIdentity): boolean {
  return nodes.includes(self) || nodes.includes(peer);
}

/** Like `decodeRecord`, but the record of another pair is a problem. */
export function ownRecord(
  entry: Entry | undefined,
  name: string,
  identity: WitnessIdentity,
): Result<PairRecord | undefined> {
  const record = decodeRecord(entry, name);
  if (!record.ok || record.value === undefined || isOurs(record.value, identity)) return record;
  return failure('witness-name-taken', { name, nodes: record.value.nodes.join(' and ') });
}

/**
 * `mayBeOvertaken` says that an earlier write of this node may still be on its way. An answer that such a write could
 * make false is given only after the record has been written again, which makes that write fail.
 */
export function nextStep(
  request: WitnessRequest,
  record: PairRecord | undefined,
  { self, peer }: WitnessIdentity,
  mayBeOvertaken: boolean,
): Step {
  const answer = (holder: 'self' | 'peer' | 'nobody' | 'unrecorded'): Step => ({ answer: { ok: true, holder } });
  if (request === 'release' && record === undefined) return answer('unrecorded');
  if (request === 'release' || request === 'create') {
    const holder = record?.holder === peer ? peer : undefined;
    const namesBoth = record?.nodes.includes(self) && record.nodes.includes(peer);
    if (mayBeOvertaken || !namesBoth || record?.id === undefined || record.holder !== holder)
      return { writeHolder: holder };
    return answer(holder === undefined ? 'nobody' : 'peer');
  }
  if (record?.holder === self) return mayBeOvertaken ? { writeHolder: self } : answer('self');
  if (request === 'seize') return { writeHolder: self };
  // A holder with an unknown name is the peer under its former name, or the node that this one replaces.
  if (record?.holder !== undefined) return answer('peer');
  // A node that the record does not name was never together with the other one, so its data may be old.
  if (!record?.nodes.includes(self)) return answer('unrecorded');
  return request === 'claim' ? { writeHolder: self } : answer('nobody');
}
