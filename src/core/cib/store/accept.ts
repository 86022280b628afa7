/**
 * The part of the configuration store that accepts a new version from the peer. store.ts calls it after each event.
 *
 * A version that has arrived completely is written to disk if it is based on this node's current version. Some versions
 * need a second one to be stored with them: one that settles a divergence needs the version that lost, and a commit
 * that awaits `crm confirm` needs those around its change. If only the peer has that version, a copy is fetched first, so
 * that either node can go back to it. A divergence means that both nodes committed during a partition, and settling it
 * keeps one side's version.
 *
 * The current version is the newest on this node's disk. The active version is the same, unless a newer one from the
 * peer is used from memory because writing it failed.
 */

import { pauseAfter } from '../../base/back-off.ts';
import { settlementSince } from './ancestry.ts';
import { rollbackDigests } from './confirmation.ts';
import { fileOfVersion } from './history.ts';
import type { LoadedVersion } from './load.ts';
import { activeVersion, currentDigest, type Incoming, type StoreState, type StoreStep, send } from './state.ts';
import { sendHead } from './synchronize.ts';
import { requestBackOff } from './transfer.ts';
import { verifiedVersion } from './verify.ts';
import { isAbove } from './version.ts';
import type { Digest, VersionEntry, VersionFile } from './version-file.ts';
import { beginWriteJob } from './write-job.ts';

/**
 * The number of answered requests for a copy after which the version is accepted without it, so that a peer that has
 * lost the copy blocks nothing. Such a peer answers with its head, a summary of its version history. An
 * unanswered request does not count, nor does one made while the copy is arriving. If the link stays down, the wait
 * ends when the peer leaves the membership.
 */
const copyAsksMax = 20;

/**
 * Starts writing the incoming version, requests the copy that it needs, or discards it. The caller ensures that no
 * write job is running.
 */
export function acceptIfComplete(step: StoreStep): void {
  const { state } = step;
  const incoming = state.incoming.version;
  if (incoming?.completeFile === undefined) return;
  // A file is dropped if its checksums or size are wrong, or if its entry and its document name different versions.
  const file = verifiedVersion(incoming.completeFile, state.options.sha256);
  if (file === undefined) delete state.incoming.version;
  else if (!follows(step, incoming, file)) {
    delete state.incoming.version;
    // The peer is mistaken about this node's version. Send it the head, and ask (`true`) for the peer's head in return.
    sendHead(step, true);
  } else {
    const versionsToKeep = neededVersions(step, incoming, file.entry);
    if (versionsToKeep === 'awaited') return;
    delete state.incoming.version;
    beginWriteJob(step, { kind: 'accept' }, { ...file, bytes: incoming.completeFile }, versionsToKeep);
  }
}

/**
 * Returns whether the peer sent the version as the successor of this node's current one, and it has a higher number.
 * `base` is the digest of the version that the peer believes this node to have.
 */
function follows({ state }: StoreStep, { base }: Incoming, { entry }: VersionFile): boolean {
  return base === currentDigest(state) && isAbove(entry.version, activeVersion(state)?.entry.version);
}

/**
 * Returns the versions to keep before this one is written: the loser of a divergence (`settled.lost`), and those that a
 * rollback needs. Returns 'awaited' while a copy is being fetched.
 */
function neededVersions(
  step: StoreStep,
  incoming: Incoming,
  entry: VersionEntry,
): readonly LoadedVersion[] | 'awaited' {
  const { state } = step;
  const { current, files } = state;
  const settled = settlementSince(entry, currentDigest(state));
  const lost = settled === undefined ? [] : [settled.lost];
  incoming.copies ??= new Map();
  const { copies } = incoming;
  // If this node's own version lost, no copy has to be fetched.
  if (current !== undefined && lost.includes(current.entry.digest)) copies.set(current.entry.digest, current);
  for (const needed of [...lost, ...rollbackDigests(files, entry)]) {
    if (copies.has(needed) || fileOfVersion(state, needed) !== undefined) continue;
    const copy = fetchCopy(step, incoming, needed);
    if (copy === 'awaited') return copy;
    copies.set(needed, copy);
    incoming.asked = 0;
  }
  return [...copies.values()].filter((copy) => copy !== undefined);
}

/** Returns undefined if the peer cannot supply the version. */
function fetchCopy(step: StoreStep, incoming: Incoming, needed: Digest): LoadedVersion | 'awaited' | undefined {
  const { state, nowUs } = step;
  const { options } = state;
  const copy = state.incoming.copy?.completeFile;
  const file = copy === undefined ? undefined : verifiedVersion(copy, options.sha256);
  if (copy !== undefined && file?.entry.digest === needed) {
    delete state.incoming.copy;
    return { ...file, bytes: copy };
  }
  if (incoming.asked >= copyAsksMax) return undefined;
  if (nowUs >= incoming.askAtUs || state.wanted !== needed) {
    const isArriving = state.incoming.copy?.digest === needed && copy === undefined;
    // `asked` counts the answers. `copyRequests` counts the requests since the last answer, for the back-off.
    if (incoming.isAnswered && !isArriving) incoming.asked += 1;
    incoming.copyRequests = incoming.isAnswered ? 1 : (incoming.copyRequests ?? 0) + 1;
    incoming.isAnswered = false;
    incoming.askAtUs = nowUs + pauseAfter(incoming.copyRequests, requestBackOff);
    // The store receives an offered copy only if it is the `wanted` one.
    state.wanted = needed;
    send(step, { kind: 'want', digest: needed });
  }
  return 'awaited';
}

/** Records a head that answers a request. One that the peer sends by itself does not show that a request has arrived. */
export function noteAnswer({ incoming }: StoreState): void {
  if (incoming.version !== undefined) incoming.version.isAnswered = true;
}

/** Returns whether this node has a version that the peer needs in order to accept the current one. */
export function hasNeededCopy(state: StoreState, digest: Digest): boolean {
  const entry = state.current?.entry;
  if (entry === undefined || fileOfVersion(state, digest) === undefined) return false;
  return [(entry.settled ?? entry.settledEarlier)?.lost, ...rollbackDigests(state.files, entry)].includes(digest);
}
