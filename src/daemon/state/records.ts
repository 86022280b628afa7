/**
 * The small files that outlive the daemon: highest generation heard of each peer, groups whose stop failed, groups taken
 * on silence, unmanaged groups, the SPLIT record, a peer known to be off, whether silence permits anything. A failed stop is a fact about this boot of the machine: after a reboot nothing of it can
 * run any more, so the record carries the kernel's boot id and counts only under the same.
 */
import { readFileSync } from 'node:fs';
import { assert } from '../../core/base/assert.ts';
import type { JsonParser } from '../../core/base/json.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import { type NodeName, nodeName } from '../../core/base/types.ts';
import type { AttributeChange } from '../../core/node/attributes/attributes-state.ts';
import type { OwnFailure } from '../../core/node/crm/crm-state.ts';
import type { FenceProof } from '../../core/node/evidence.ts';
import type { FencingRule } from '../../core/node/fencing/fencing-report.ts';
import { type PeerContact, peerContactFile } from '../../core/node/fencing/predecessor-state.ts';
import type { UnmanagedGroup } from '../../core/node/groups/command-types.ts';
import type { UnmanagedAtPeer } from '../../core/node/ownership/report-state.ts';
import { unmanagedAtPeerFile } from '../../core/node/ownership/unmanaged-at-peer.ts';
import type { PersistedPeer } from '../../core/transport/settings.ts';
import type { Disk } from '../../ports/disk.ts';
import type { DurableRecords } from '../driver/driver-ports.ts';
import { CoalescingWriter } from './coalescing-writer.ts';
import { peerContactIn } from './peer-contact.ts';
import {
  type GroupsRecord,
  parseCrmFailures,
  parseFencedPeer,
  parseFencingRule,
  parseGroups,
  parseObject,
  parsePeers,
  parseUnmanaged,
  parseUnmanagedAtPeer,
} from './record-schemas.ts';

export const peersFile = 'peers.json';
const failedStopsFile = 'failed-stops.json';
const takenOnSilenceFile = 'taken-on-silence.json';
const splitFile = 'split.json';
const stuckAtPeerFile = 'stuck-at-peer.json';
const unmanagedFile = 'unmanaged.json';
const crmFailuresFile = 'crm-failures.json';
const fencedPeerFile = 'fenced-peer.json';
const fencingRuleFile = 'fencing-rule.json';
/** More peers than ever shared one pair's key. */
const peersMax = 32;

/** What earlier lives of this node left behind. */
export interface StoredRecords {
  readonly persistedPeers: readonly PersistedPeer[];
  readonly stickyStopFailures: readonly string[];
  readonly takenOnSilence: readonly string[];
  readonly splitGroups: readonly string[];
  readonly stuckAtPeer: readonly string[];
  readonly unmanaged: readonly UnmanagedGroup[];
  readonly unmanagedAtPeer?: UnmanagedAtPeer;
  readonly crmFailures: readonly OwnFailure[];
  readonly fencedPeer: FenceProof | undefined;
  readonly fencingRule: FencingRule | undefined;
  readonly peerContact: PeerContact | undefined;
}

export interface Records extends DurableRecords, StoredRecords {
  /** No daemon was ever started with this state directory. */
  readonly firstStart?: boolean;
  /** Attributes that an earlier daemon of this boot kept of this node. */
  readonly attributes?: readonly AttributeChange[];
}

export async function openRecords(
  disk: Disk,
  nextGeneration: DurableRecords['nextGeneration'],
): Promise<Result<Records>> {
  const bootId = readBootId();
  const reading = readRecords(bootId);
  let next = reading.next();
  while (next.done !== true) next = reading.next(await disk.read(next.value));
  if (!next.value.ok) return next.value;
  const written = next.value.value;
  let peers = written.persistedPeers;
  // A disk answers with a result; what it throws is a broken invariant, and ends the daemon as an unhandled rejection.
  const writes = new CoalescingWriter((name, bytes, done) => void disk.write(name, bytes).then(done));
  const write = (name: string, bytes: Uint8Array): Promise<Result<void>> =>
    new Promise((resolve) => writes.write(name, bytes, resolve));
  return success({
    ...written,
    nextGeneration,
    async savePeerGeneration(node, uuid, generation, life) {
      peers = withPeer(peers, nodeName(node), uuid, generation, life);
      return write(peersFile, peersContent(peers));
    },
    save(name, content) {
      return write(name, recordContent(content, bootId));
    },
  });
}

/** Asks for one file after the other by its name; takes what the disk port says of each. */
export function* readRecords(bootId: string): Generator<string, Result<StoredRecords>, Result<Uint8Array | undefined>> {
  const persisted = parseRecord(peersFile, yield peersFile, parsePeers);
  if (!persisted.ok) return persisted;
  const failedStops = parseRecord(failedStopsFile, yield failedStopsFile, parseGroups);
  if (!failedStops.ok) return failedStops;
  const taken = parseRecord(takenOnSilenceFile, yield takenOnSilenceFile, parseGroups);
  if (!taken.ok) return taken;
  const split = parseRecord(splitFile, yield splitFile, parseGroups);
  if (!split.ok) return split;
  const stuck = parseRecord(stuckAtPeerFile, yield stuckAtPeerFile, parseGroups);
  if (!stuck.ok) return stuck;
  const unmanaged = parseRecord(unmanagedFile, yield unmanagedFile, parseUnmanaged);
  if (!unmanaged.ok) return unmanaged;
  const atPeer = parseRecord(unmanagedAtPeerFile, yield unmanagedAtPeerFile, parseUnmanagedAtPeer);
  if (!atPeer.ok) return atPeer;
  const failures = parseRecord(crmFailuresFile, yield crmFailuresFile, parseCrmFailures);
  if (!failures.ok) return failures;
  const fenced = parseRecord(fencedPeerFile, yield fencedPeerFile, parseFencedPeer);
  if (!fenced.ok) return fenced;
  const rule = parseRecord(fencingRuleFile, yield fencingRuleFile, parseFencingRule);
  if (!rule.ok) return rule;
  /** What these say of running groups holds for one boot of the machine only. */
  const ofThisBoot = (record: GroupsRecord | undefined): readonly string[] =>
    record?.bootId === bootId ? record.groups : [];
  const persistedPeers = (persisted.value ?? []).map(
    ({ node, uuid, generation, life }): PersistedPeer => ({
      node: nodeName(node),
      uuid,
      generation,
      ...(typeof life === 'string' ? { life } : {}),
    }),
  );
  return success({
    persistedPeers,
    stickyStopFailures: ofThisBoot(failedStops.value),
    takenOnSilence: ofThisBoot(taken.value),
    splitGroups: split.value?.groups ?? [],
    stuckAtPeer: stuck.value?.groups ?? [],
    unmanaged: unmanaged.value?.bootId === bootId ? unmanaged.value.unmanaged : [],
    ...(atPeer.value === undefined
      ? {}
      : { unmanagedAtPeer: { node: atPeer.value.node, groups: atPeer.value.groups, others: atPeer.value.others } }),
    crmFailures: failures.value?.bootId === bootId ? failures.value.failures : [],
    fencedPeer: fenced.value?.bootId === bootId ? stillOff(fenced.value.fenced, persistedPeers) : undefined,
    fencingRule: rule.value && { needsProof: rule.value.needsProof, liars: rule.value.liars },
    peerContact: peerContactIn(yield peerContactFile, bootId, persistedPeers),
  });
}

/** A newer incarnation is on disk before it is believed: where one is, what was fenced has come back since. */
function stillOff(proof: FenceProof | undefined, peers: readonly PersistedPeer[]): FenceProof | undefined {
  const heardLast = peers.at(-1)?.generation ?? 0;
  return proof !== undefined && heardLast <= proof.peerGeneration ? proof : undefined;
}

/** Oldest first: the last entry of a name is its present uuid. */
export function withPeer(
  peers: readonly PersistedPeer[],
  node: NodeName,
  uuid: string,
  generation: number,
  life?: string,
): readonly PersistedPeer[] {
  const peer = { node, uuid, generation, ...(life === undefined ? {} : { life }) };
  return [...peers.filter((known) => known.uuid !== uuid), peer].slice(-peersMax);
}

export const peersContent = (peers: readonly PersistedPeer[]): Uint8Array => encode(peers);

/** `content`: JSON of an object, as the core wants it kept. */
export function recordContent(content: string, bootId: string): Uint8Array {
  const record = parseObject(content);
  assert(record.ok, 'the core persists only JSON objects');
  return encode({ ...record.value, bootId });
}

/**
 * `undefined` where there is no such file. The disk port has verified a checksum, so anything else than what this code
 * writes is another version's: it is refused, since an empty record would forget a failed stop (S9) or a generation (S16).
 */
function parseRecord<Value>(
  file: string,
  read: Result<Uint8Array | undefined>,
  parse: JsonParser<Value>,
): Result<Value | undefined> {
  if (!read.ok) return read;
  if (read.value === undefined) return success(undefined);
  const parsed = parse(new TextDecoder().decode(read.value));
  return parsed.ok ? parsed : failure('record-unreadable', { file });
}

const encode = (value: unknown): Uint8Array => new TextEncoder().encode(`${JSON.stringify(value)}\n`);

export function readBootId(): string {
  try {
    return readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
  } catch {
    return 'unknown';
  }
}
