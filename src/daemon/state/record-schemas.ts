/**
 * The JSON schemas of the records that the daemon keeps in its state directory. `records.ts` reads the files with these
 * parsers at startup. Each schema accepts what earlier releases wrote, and allows properties that later releases may
 * add.
 *
 * `bootId` is the kernel's boot ID at the time of writing. No schema restricts it, because any value other than the
 * current ID just means that the record is from another boot.
 *
 * A group is a line of haresources, or one resource or promoted role in crm mode. A generation is the increasing number
 * of one run of a daemon (an incarnation).
 */

import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import type { LeaseRecord } from '../../core/lease/record.ts';
import type { OwnFailure } from '../../core/node/crm/crm-state.ts';
import type { FenceProof } from '../../core/node/evidence.ts';
import type { FencingRule } from '../../core/node/fencing/fencing-report.ts';
import type { UnmanagedGroup } from '../../core/node/groups/command-types.ts';
import type { UnmanagedAtPeer } from '../../core/node/ownership/report-state.ts';

interface WrittenInBoot {
  readonly bootId?: unknown;
}

export interface GroupsRecord extends WrittenInBoot {
  readonly groups: readonly string[];
}

const text = { type: 'string' } as const;
const texts = { type: 'array', items: text } as const;
const safeInteger = { type: 'integer', minimum: Number.MIN_SAFE_INTEGER, maximum: Number.MAX_SAFE_INTEGER } as const;

/** A count or a point in time. */
export const nonNegativeInteger = { ...safeInteger, minimum: 0 } as const;

/** Parses any JSON object. */
export const parseObject = jsonParser({ type: 'object' });

/**
 * Parses the highest generation seen from each UUID of the peer. An entry may also have `life`, the ID of that
 * incarnation. The schema leaves it out so that a bad value does not fail the record; `records.ts` checks its type.
 */
export const parsePeers = jsonParser({
  type: 'array',
  items: {
    type: 'object',
    properties: { node: text, uuid: text, generation: safeInteger },
    required: ['node', 'uuid', 'generation'],
  },
});

/**
 * Parses a list of groups. Four records have this form: the stops that failed here, those that failed on the peer, the
 * takeovers without fencing, and the groups of a split brain.
 */
export const parseGroups: JsonParser<GroupsRecord> = jsonParser({
  type: 'object',
  properties: { groups: texts },
  required: ['groups'],
});

export const parseStandby: JsonParser<{ readonly standby: boolean }> = jsonParser({
  type: 'object',
  properties: { standby: { type: 'boolean' } },
  required: ['standby'],
});

/** Parses the groups that an operator has set unmanaged here, with `who` did it and `at` what time. */
export const parseUnmanaged: JsonParser<WrittenInBoot & { readonly unmanaged: readonly UnmanagedGroup[] }> = jsonParser(
  {
    type: 'object',
    properties: {
      unmanaged: {
        type: 'array',
        items: { type: 'object', properties: { group: text, who: text, at: text }, required: ['group', 'who', 'at'] },
      },
    },
    required: ['unmanaged'],
  },
);

/**
 * Parses what the peer last reported: `groups` are unmanaged there, and `others` are the other resources that it
 * listed. Unmanaged resources outlive the peer's daemon, so this record keeps them from being started here too.
 */
export const parseUnmanagedAtPeer: JsonParser<UnmanagedAtPeer> = jsonParser({
  type: 'object',
  properties: { node: text, groups: texts, others: texts },
  required: ['node', 'groups', 'others'],
});

/**
 * Parses the resource failures of this node in crm mode. `task` and `intervalMs` identify the failed operation, `count`
 * is its fail count, and `lastUs` the time of its last failure.
 */
export const parseCrmFailures: JsonParser<WrittenInBoot & { readonly failures: readonly OwnFailure[] }> = jsonParser({
  type: 'object',
  properties: {
    failures: {
      type: 'array',
      items: {
        type: 'object',
        properties: {
          resource: text,
          task: { enum: ['start', 'stop', 'monitor'] },
          intervalMs: { type: 'number' },
          exitCode: { type: 'number' },
          count: { type: 'number' },
          lastUs: { type: 'number' },
        },
        required: ['resource', 'task', 'intervalMs', 'exitCode', 'count', 'lastUs'],
      },
    },
  },
  required: ['failures'],
});

/**
 * Parses the fencing confirmation. `fenced` is absent once the peer is no longer known to be off. `name` is the fence
 * device or the operator that confirmed it, at the time `confirmedUs`. `verified` means that the device also reported
 * the power as off when it was queried afterwards. `peerGeneration` is the fenced incarnation; the confirmation ends
 * when a newer one is heard.
 */
export const parseFencedPeer: JsonParser<WrittenInBoot & FencedPeerRecord> = jsonParser({
  type: 'object',
  properties: {
    unheardGeneration: safeInteger,
    fenced: {
      type: 'object',
      properties: {
        name: text,
        verified: { type: 'boolean' },
        peerGeneration: safeInteger,
        requestedUs: safeInteger,
        confirmedUs: safeInteger,
        adoptedUs: safeInteger,
      },
      required: ['name', 'verified', 'peerGeneration', 'requestedUs', 'confirmedUs'],
      anyOf: [
        { properties: { by: { const: 'device' }, action: { enum: ['reset', 'off'] } }, required: ['by', 'action'] },
        // `word` is the stored name of a manual confirmation.
        { properties: { by: { const: 'operator' }, action: { const: 'word' } }, required: ['by', 'action'] },
        {
          properties: { by: { const: 'witness' }, action: { enum: ['watchdog', 'lifetime', 'none'] } },
          required: ['by', 'action'],
        },
      ],
    },
  },
});

export interface FencedPeerRecord {
  readonly fenced?: FenceProof;
  /** If the daemon had not heard the peer: the peer's generation in peers.json at that time. */
  readonly unheardGeneration?: number;
}

/**
 * Parses whether takeovers require fencing (`needsProof`). `liars` lists the fence devices that reported a running peer
 * as off.
 */
export const parseFencingRule: JsonParser<FencingRule> = jsonParser({
  type: 'object',
  properties: { needsProof: { type: 'boolean' }, liars: texts, doubted: texts, needsEnforcement: { type: 'boolean' } },
  required: ['needsProof', 'liars'],
});

/** Parses what the nodes of a pair with a witness have promised each other (core/lease/record.ts). */
export const parseLease: JsonParser<WrittenInBoot & LeaseRecord> = jsonParser({
  type: 'object',
  properties: {
    bound: {
      type: 'object',
      properties: {
        witness: text,
        deadtimeMs: safeInteger,
        reliedOn: {
          type: 'object',
          properties: { watchdogMs: safeInteger, limitsAddresses: { type: 'boolean' } },
          required: ['limitsAddresses'],
        },
      },
      required: ['witness', 'deadtimeMs'],
    },
    peerTerms: {
      type: 'object',
      properties: {
        witness: text,
        deadtimeMs: safeInteger,
        enforcement: {
          type: 'object',
          anyOf: [
            { properties: { kind: { const: 'watchdog' }, timeoutMs: safeInteger }, required: ['kind', 'timeoutMs'] },
            { properties: { kind: { enum: ['lifetime', 'none'] } }, required: ['kind'] },
          ],
        },
      },
      required: ['witness', 'deadtimeMs', 'enforcement'],
    },
    promiseMs: safeInteger,
    hasCeded: { type: 'boolean' },
    holdsCession: { type: 'boolean' },
    cededBy: safeInteger,
    survivorSinceUs: safeInteger,
    isSeizing: { type: 'boolean' },
    awayWitness: text,
    exemptGroups: texts,
    source: {
      type: 'object',
      anyOf: [
        { properties: { kind: { enum: ['proposed', 'agreed'] }, id: text }, required: ['kind', 'id'] },
        { properties: { kind: { const: 'none' } }, required: ['kind'] },
      ],
    },
  },
  required: ['promiseMs', 'hasCeded', 'holdsCession'],
});
