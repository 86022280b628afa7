/**
 * The peer's version becomes ours, if it follows what is current here. One that settles a divergence is accepted together with the
 * version that lost, and one on trial with the version before it: if that is only on the other node, a copy is fetched first, so that
 * either node can go back to it.
 */
import { pauseAfter } from '../../base/back-off.ts';
import { fileOfVersion } from './history.ts';
import type { LoadedVersion } from './load.ts';
import { activeVersion, currentDigest, type Incoming, type StoreStep, send } from './state.ts';
import { sendHead } from './synchronize.ts';
import { requestBackOff } from './transfer.ts';
import { verifiedVersion } from './verify.ts';
import { isAbove } from './version.ts';
import type { VersionEntry, VersionFile } from './version-file.ts';
import { beginWriteJob } from './write-job.ts';

/**
 * A peer that cannot find the copy does not hold up the version. It answers each question with its head; one that it has not
 * answered does not count, nor one while the copy is arriving. A link that stays cut ends the wait with the membership.
 */
const copyAsksMax = 20;

/** Begins the work, or asks for what it needs, or gives the version up. The caller has seen that nothing else is under way. */
export function acceptIfComplete(step: StoreStep): void {
  const { state } = step;
  const incoming = state.incoming.version;
  if (incoming?.completeFile === undefined) return;
  const file = verifiedVersion(incoming.completeFile, state.options.sha256);
  if (file === undefined) delete state.incoming.version;
  else if (!follows(step, incoming, file)) {
    delete state.incoming.version;
    sendHead(step, true);
  } else {
    const versionsToKeep = neededVersion(step, incoming, file.entry);
    if (versionsToKeep === 'awaited') return;
    delete state.incoming.version;
    beginWriteJob(step, { kind: 'accept' }, { ...file, bytes: incoming.completeFile }, versionsToKeep);
  }
}

function follows({ state }: StoreStep, { base }: Incoming, { entry }: VersionFile): boolean {
  return base === currentDigest(state) && isAbove(entry.version, activeVersion(state)?.entry.version);
}

/** What must be put aside before this version is taken: what lost, or what comes back if nobody confirms it. */
function neededVersion(
  step: StoreStep,
  incoming: Incoming,
  { settled, trial }: VersionEntry,
): readonly LoadedVersion[] | 'awaited' {
  const { state, nowUs } = step;
  const { current, options } = state;
  const needed = settled?.lost ?? trial?.before;
  if (needed === undefined) return [];
  if (current?.entry.digest === settled?.lost && current !== undefined) return [current];
  if (fileOfVersion(state, needed) !== undefined) return [];
  const copy = state.incoming.copy?.completeFile;
  const file = copy === undefined ? undefined : verifiedVersion(copy, options.sha256);
  if (copy !== undefined && file?.entry.digest === needed) {
    delete state.incoming.copy;
    return [{ ...file, bytes: copy }];
  }
  if (incoming.asked >= copyAsksMax) return [];
  if (nowUs >= incoming.askAtUs || state.wanted !== needed) {
    const isArriving = state.incoming.copy?.digest === needed && copy === undefined;
    if (state.peer.head !== incoming.headWhenAsked && !isArriving) incoming.asked += 1;
    incoming.copyRequests = state.peer.head === incoming.headWhenAsked ? (incoming.copyRequests ?? 0) + 1 : 1;
    incoming.headWhenAsked = state.peer.head;
    incoming.askAtUs = nowUs + pauseAfter(incoming.copyRequests, requestBackOff);
    state.wanted = needed;
    send(step, { kind: 'want', digest: needed });
  }
  return 'awaited';
}
