/**
 * Reads and writes the small JSON files in the state directory that outlive the daemon. The core requests the writes,
 * and the next daemon reads the files at startup.
 *
 * Some records, such as a failed stop, are true only until the machine reboots. Every record except peers.json
 * therefore carries the kernel's boot ID, and those records count only under the same ID. `StoredRecords` lists what is
 * kept.
 *
 * The core is the daemon's pure logic: it takes events and returns effects, and does no I/O. A group is a line of
 * haresources, or one resource or promoted role in crm mode. A generation is the increasing number of one run of a
 * daemon (an incarnation). In `fencingRule`, `liars` are the fence devices that reported a running peer as off.
 */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert } from '../../core/base/assert.ts';
import type { JsonParser } from '../../core/base/json.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import { type NodeName, nodeName } from '../../core/base/types.ts';
import { type LeaseRecord, leaseFile } from '../../core/lease/record.ts';
import { withoutSurvivor } from '../../core/lease/survivor.ts';
import type { AttributeChange } from '../../core/node/attributes/attributes-state.ts';
import type { OwnFailure } from '../../core/node/crm/crm-state.ts';
import type { FenceProof } from '../../core/node/evidence.ts';
import type { FencingRule } from '../../core/node/fencing/fencing-report.ts';
import { type Departure, type PeerContact, peerContactFile } from '../../core/node/fencing/predecessor-state.ts';
import type { UnmanagedGroup } from '../../core/node/groups/command-types.ts';
import { failbackFile } from '../../core/node/haresources/failback-due.ts';
import type { UnmanagedAtPeer } from '../../core/node/ownership/report-state.ts';
import { unmanagedAtPeerFile } from '../../core/node/ownership/unmanaged-at-peer.ts';
import { standbyFile } from '../../core/node/standby-state.ts';
import type { PersistedPeer } from '../../core/transport/settings.ts';
import { plainTextOf, replacePlainFile } from '../../io/files/plain-file.ts';
import type { Disk } from '../../ports/disk.ts';
import type { DurableRecords } from '../driver/driver-ports.ts';
import { CoalescingWriter } from './coalescing-writer.ts';
import { departureIn, peerContactIn } from './peer-contact.ts';
import {
  type FencedPeerRecord,
  type GroupsRecord,
  parseCrmFailures,
  parseFencedPeer,
  parseFencingRule,
  parseGroups,
  parseLease,
  parseObject,
  parsePeers,
  parseStandby,
  parseUnmanaged,
  parseUnmanagedAtPeer,
} from './record-schemas.ts';

export const peersFile = 'peers.json';
const failedStopsFile = 'failed-stops.json';
const takenUnfencedFile = 'taken-on-silence.json';
const splitFile = 'split.json';
const stopFailedAtPeerFile = 'stuck-at-peer.json';
const unmanagedFile = 'unmanaged.json';
const crmFailuresFile = 'crm-failures.json';
export const fencedPeerFile = 'fenced-peer.json';
const fencingRuleFile = 'fencing-rule.json';
/** Limits the remembered UUIDs of the peer. A real pair has far fewer. */
const peersMax = 32;
const noteBytesMax = 4096;

/**
 * The records that earlier daemons left.
 *
 *  - `persistedPeers`: the highest generation seen from each UUID of the peer.
 *  - `stickyStopFailures`, `stopFailedAtPeer`: the groups whose stop failed here (in this boot) and on the peer.
 *  - `takenUnfenced`: the groups taken over without fencing in this boot.
 *  - `splitGroups`: the groups of a split brain that no operator has acknowledged.
 *  - `unmanaged`, `unmanagedAtPeer`: the unmanaged groups here (in this boot) and on the peer.
 *  - `awaitingFailback`: the groups that wait for their failback in this boot.
 *  - `standby`: the lasting standby of haresources mode, from any boot.
 *  - `crmFailures`: the resource failures of crm mode in this boot.
 *  - `fencedPeer`: the confirmation, from this boot, that the peer is off.
 *  - `fencingRule`: whether a takeover requires fencing.
 *  - `peerContact`: the last contact with the peer in this boot.
 *  - `departure`: the peer's clean shutdown in this boot.
 *  - `leaseRecord`: what the nodes of a pair with a witness have promised each other.
 */
export interface StoredRecords {
  readonly persistedPeers: readonly PersistedPeer[];
  readonly stickyStopFailures: readonly string[];
  readonly takenUnfenced: readonly string[];
  readonly splitGroups: readonly string[];
  readonly awaitingFailback?: readonly string[];
  readonly standby?: true;
  readonly stopFailedAtPeer: readonly string[];
  readonly unmanaged: readonly UnmanagedGroup[];
  readonly unmanagedAtPeer?: UnmanagedAtPeer;
  readonly crmFailures: readonly OwnFailure[];
  readonly fencedPeer: FenceProof | undefined;
  readonly fencingRule: FencingRule | undefined;
  readonly peerContact: PeerContact | undefined;
  readonly departure?: Departure;
  readonly leaseRecord?: LeaseRecord;
}

export interface Records extends DurableRecords, StoredRecords {
  /** True if no daemon has run with this state directory before. */
  readonly firstStart?: boolean;
  /** The transient node attributes that an earlier daemon of this boot left. */
  readonly attributes?: readonly AttributeChange[];
}

/**
 * Reads the stored records and returns them with the functions that write new ones. `nextGeneration` is only passed
 * through: it stores and returns a new generation for this node.
 */
export async function openRecords(
  disk: Disk,
  nextGeneration: DurableRecords['nextGeneration'],
  runDir?: string,
): Promise<Result<Records>> {
  const bootId = readBootId();
  const note = runDir === undefined ? undefined : join(runDir, peersFile);
  const reading = readRecords(bootId, note && plainTextOf(note, noteBytesMax));
  let next = reading.next();
  while (next.done !== true) next = reading.next(await disk.read(next.value));
  if (!next.value.ok) return next.value;
  const written = next.value.value;
  let peers = written.persistedPeers;
  // The writer keeps one waiting write per file, and newer content replaces it, so a slow disk builds no backlog.
  // The disk port returns errors as results. An exception is a broken invariant, and ends the daemon as an unhandled
  // rejection.
  const writes = new CoalescingWriter((name, bytes, done) => void disk.write(name, bytes).then(done));
  const write = (name: string, bytes: Uint8Array): Promise<Result<void>> =>
    new Promise((resolve) => writes.write(name, bytes, resolve));
  return success({
    ...written,
    nextGeneration,
    async savePeerGeneration(node, uuid, generation, incarnationId) {
      peers = withPeer(peers, nodeName(node), uuid, generation, incarnationId);
      return write(peersFile, peersContent(peers));
    },
    notePeers() {
      try {
        if (note !== undefined) replacePlainFile(note, peersNote(peers), 0o600);
      } catch {
        return false;
      }
      return note !== undefined;
    },
    save(name, content) {
      return write(name, recordContent(content, bootId));
    },
  });
}

/**
 * Reads all records. It yields each file name and expects the file's content back, so that both the daemon and the
 * simulator's synchronous disk can drive it. `note` is from the run directory, and counts if the disk is behind it.
 */
export function* readRecords(
  bootId: string,
  note = '',
): Generator<string, Result<StoredRecords>, Result<Uint8Array | undefined>> {
  const persisted = parseRecord(peersFile, yield peersFile, parsePeers);
  if (!persisted.ok) return persisted;
  const failedStops = parseRecord(failedStopsFile, yield failedStopsFile, parseGroups);
  if (!failedStops.ok) return failedStops;
  const taken = parseRecord(takenUnfencedFile, yield takenUnfencedFile, parseGroups);
  if (!taken.ok) return taken;
  const split = parseRecord(splitFile, yield splitFile, parseGroups);
  if (!split.ok) return split;
  const failedAtPeer = parseRecord(stopFailedAtPeerFile, yield stopFailedAtPeerFile, parseGroups);
  if (!failedAtPeer.ok) return failedAtPeer;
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
  const lease = parseRecord(leaseFile, yield leaseFile, parseLease);
  if (!lease.ok) return lease;
  /** Returns the groups of a record only if it was written in this boot. */
  const ofThisBoot = (record: GroupsRecord | undefined): readonly string[] =>
    record?.bootId === bootId ? record.groups : [];
  // Without this record a group only stays where it is, so a damaged one does not prevent the start.
  const failback = parseRecord(failbackFile, yield failbackFile, parseGroups);
  const awaitingFailback = failback.ok ? ofThisBoot(failback.value) : [];
  // A node that is online is safe, so a damaged record does not prevent the start either.
  const standby = parseRecord(standbyFile, yield standbyFile, parseStandby);
  // The incarnation ID is a random name of the peer's run. It tells apart two runs that have the same generation.
  const [noted, stored] = [parsePeers(note), persisted.value ?? []];
  const unwritten = (noted.ok ? noted.value : []).filter(({ uuid, generation }) =>
    stored.every((peer) => peer.uuid !== uuid || peer.generation < generation),
  );
  const persistedPeers = [...stored, ...unwritten].map(
    ({ node, uuid, generation, life: incarnationId }): PersistedPeer => ({
      node: nodeName(node),
      uuid,
      generation,
      ...(typeof incarnationId === 'string' ? { incarnationId } : {}),
    }),
  );
  const contactRead = yield peerContactFile;
  const peerContact = peerContactIn(contactRead, bootId, persistedPeers);
  const departure = departureIn(contactRead, bootId, persistedPeers);
  return success({
    persistedPeers,
    // A failed stop is sticky: the resource may still run, so a restart of the daemon must not forget the failure.
    stickyStopFailures: ofThisBoot(failedStops.value),
    takenUnfenced: ofThisBoot(taken.value),
    splitGroups: split.value?.groups ?? [],
    ...(awaitingFailback.length === 0 ? {} : { awaitingFailback }),
    ...(standby.ok && standby.value?.standby === true && { standby: true as const }),
    stopFailedAtPeer: failedAtPeer.value?.groups ?? [],
    unmanaged: unmanaged.value?.bootId === bootId ? unmanaged.value.unmanaged : [],
    // `groups` are the unmanaged groups that the peer last held, and `others` are the rest of those that it listed.
    ...(atPeer.value === undefined
      ? {}
      : { unmanagedAtPeer: { node: atPeer.value.node, groups: atPeer.value.groups, others: atPeer.value.others } }),
    crmFailures: failures.value?.bootId === bootId ? failures.value.failures : [],
    fencedPeer: fenced.value?.bootId === bootId ? stillOff(fenced.value, persistedPeers, peerContact) : undefined,
    // `needsProof` survives a reboot, so that removing the devices while the peer is silent permits no takeover.
    fencingRule: rule.value && {
      needsProof: rule.value.needsProof,
      liars: rule.value.liars,
      ...(rule.value.doubted && { doubted: rule.value.doubted }),
      ...(rule.value.needsEnforcement && { needsEnforcement: true }),
    },
    ...(lease.value && { leaseRecord: lease.value.bootId === bootId ? lease.value : withoutSurvivor(lease.value) }),
    // This tells a restarted daemon how long the peer has been silent, so that it need not wait the whole `initdead`.
    peerContact,
    ...(departure && { departure }),
  });
}

/**
 * Drops the fencing confirmation if a newer generation of the peer is on disk, which means that the peer has come back
 * since. A generation is always stored before it is accepted.
 */
function stillOff(
  { fenced: proof, unheardGeneration }: FencedPeerRecord,
  peers: readonly PersistedPeer[],
  contact: PeerContact | undefined,
): FenceProof | undefined {
  const latestGeneration = peers.at(-1)?.generation ?? 0;
  if (proof === undefined) return undefined;
  if (unheardGeneration !== undefined) return latestGeneration === unheardGeneration ? proof : undefined;
  // Release 1.0.0 stored no generation for an unheard peer. It did record the contact when the peer came back.
  if (proof.peerGeneration === 0 && contact === undefined) return proof;
  return latestGeneration <= proof.peerGeneration ? proof : undefined;
}

/**
 * Adds or updates a peer. The list is ordered oldest first, so the last entry has the peer's current UUID.
 */
export function withPeer(
  peers: readonly PersistedPeer[],
  node: NodeName,
  uuid: string,
  generation: number,
  incarnationId?: string,
): readonly PersistedPeer[] {
  const peer = { node, uuid, generation, ...(incarnationId === undefined ? {} : { incarnationId }) };
  return [...peers.filter((known) => known.uuid !== uuid), peer].slice(-peersMax);
}

/** In the file, the incarnation ID is named `life`. */
export const peersContent = (peers: readonly PersistedPeer[]): Uint8Array =>
  encode(peers.map(({ incarnationId, ...peer }) => ({ ...peer, life: incarnationId })));

export const peersNote = (peers: readonly PersistedPeer[]): string =>
  new TextDecoder().decode(peersContent(peers.slice(-1)));

/** Returns the file content for a record, which is the core's JSON object plus the boot ID. */
export function recordContent(content: string, bootId: string): Uint8Array {
  const record = parseObject(content);
  assert(record.ok, 'the core persists only JSON objects');
  return encode({ ...record.value, bootId });
}

/**
 * Parses one record, or returns undefined if the file does not exist. The disk port has verified a checksum, so content
 * that does not match the schema comes from an incompatible version. It is an error, because treating it as empty would
 * break S9 (a failed stop blocks every start) or S16 (no replay).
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

/** Returns `unknown` if /proc cannot be read. Records of an earlier such boot then count as being of this one. */
export function readBootId(): string {
  try {
    return readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
  } catch {
    return 'unknown';
  }
}
