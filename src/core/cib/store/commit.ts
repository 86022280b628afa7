/**
 * The part of the configuration store that turns a commit request into a new version.
 *
 * A request from this node or from the peer is queued, checked against the current version, numbered and written to
 * disk. It is answered when the peer has acknowledged the version, or with a notice of why only this node has it. A
 * request that is based on an older version is refused with a list of the changes since then; nothing is merged.
 *
 * While both nodes are members, the coordinator (Pacemaker's DC) creates the versions, and the other node proposes its
 * commits to it. `state.unwritten` is a version from the peer that is active here but could not be written to disk.
 *
 * The root version is the number in the attributes of `<cib>`: admin_epoch, epoch and num_updates. The ring is the set
 * of files that hold the last 64 versions.
 */

import { failure, type Problem, type Result, success } from '../../base/result.ts';
import { checkNoNewMasks } from '../masked-secrets.ts';
import { inheritedSettlement, mergePrecedence, relationTo } from './ancestry.ts';
import { confirmationFields, failedRollbackOf } from './confirmation.ts';
import { entriesOf, isRingFile } from './file-layout.ts';
import { lineDifference } from './line-difference.ts';
import type { LoadedVersion } from './load.ts';
import type { Outcome } from './messages.ts';
import { documentBytesMax } from './parts.ts';
import { readRootVersion, withoutRootVersion, withRootVersion } from './root-element.ts';
import {
  activeDigest,
  activeVersion,
  type Candidate,
  type Committed,
  commitTimeUs,
  coordinates,
  currentDigest,
  numberingOf,
  outcomesMax,
  type QueuedCommit,
  type Requester,
  type StoreState,
  type StoreStep,
  send,
  waitingMax,
} from './state.ts';
import { isAlteredBy, temporaryFields } from './temporary.ts';
import { nextVersion, versionText } from './version.ts';
import {
  type Digest,
  encodeVersionFile,
  fitInEntry,
  type Sha256,
  sanitizeName,
  type VersionEntry,
} from './version-file.ts';
import { beginWriteJob } from './write-job.ts';

const encoder = new TextEncoder();
const decoder = new TextDecoder();
/** The refusal of a stale commit lists this many newer versions, each with this many characters of changes. */
const staleVersionsListedMax = 4;
const staleChangesLengthMax = 300;

export function enqueue(step: StoreStep, candidate: Candidate, requester: Requester): void {
  const { state, nowUs } = step;
  if (state.waiting.length >= waitingMax)
    answer(step, requester, failure('configuration-busy', { waiting: waitingMax }));
  else state.waiting.push({ candidate, requester, answerByUs: nowUs + commitTimeUs });
}

/**
 * Returns whether a queued commit can start. With a peer in the cluster, its head (the summary of its history) must be
 * known, and both nodes must have the same version, unless this node creates the versions (`coordinates`) and the peer
 * merely lacks the newest ones (`ahead`). `apart` means that the histories have diverged; an unknown head is treated
 * the same way.
 */
export function mayCommit(state: StoreState): boolean {
  const { isMember, isLocalCoordinator, head } = state.peer;
  // This node could not write the active version. The coordinator has it on disk, and can create the next one.
  if (state.unwritten !== undefined) return isMember && !isLocalCoordinator;
  if (!isMember) return true;
  const relation = head === undefined ? 'apart' : relationTo(state, head);
  return relation === 'same' || (coordinates(state) && relation === 'ahead');
}

/**
 * Returns whether the commit is proposed to the peer instead of being made here. The caller has checked `mayCommit`.
 */
export function isForPeer(state: StoreState, { isHandedBack }: QueuedCommit): boolean {
  const { isMember, isLocalCoordinator, head } = state.peer;
  if (!isMember || isLocalCoordinator) return false;
  if (state.unwritten !== undefined) return true;
  // A commit is handed back if the coordinator could not write it. This node then creates the version itself.
  return isHandedBack !== true && head !== undefined && relationTo(state, head) === 'same';
}

/** Checks the commit and starts writing its version. The caller ensures that the store is idle. */
export function beginCommit(step: StoreStep, { candidate, requester, answerByUs }: QueuedCommit): void {
  const { state } = step;
  const problem = rejectionReason(state, candidate);
  if (problem !== undefined) return answer(step, requester, { ok: false, problem });
  if (state.current !== undefined && changesNothing(candidate, state.current))
    return answer(step, requester, success(unchanged(state, state.current)));
  const next = versionFrom(state, candidate, requester);
  if (!next.ok) return answer(step, requester, next);
  beginWriteJob(step, { kind: 'commit', requester, answerByUs }, next.value);
}

/** Sends the result of a commit to its requester, on this node or on the peer. */
export function answer(step: StoreStep, requester: Requester | undefined, result: Result<Committed>): void {
  if (requester === undefined) return;
  if (requester.from === 'here') {
    step.effects.push({ type: 'answer', id: requester.id, result });
    return;
  }
  const { request } = requester;
  const outcome: Outcome = result.ok
    ? { ok: true, version: result.value.version, digest: result.value.digest }
    : { ok: false, code: result.problem.code, fields: textFields(result.problem) };
  rememberOutcome(step.state, request, outcome);
  send(step, { kind: 'outcome', request, outcome });
}

/** Keeps the result, so that a proposal that the peer repeats gets the same answer and is not committed again. */
function rememberOutcome({ outcomes }: StoreState, request: Digest, outcome: Outcome): void {
  outcomes.set(request, outcome);
  const [oldest] = outcomes.keys();
  if (outcomes.size > outcomesMax && oldest !== undefined) outcomes.delete(oldest);
}

/** Returns the reason why the candidate cannot become a version, or undefined if this node knows of none. */
export function rejectionReason(state: StoreState, candidate: Candidate): Problem | undefined {
  const { condition } = state;
  // `foreign`: another program wrote cib.xml. `unreadable`: all version files are damaged. A commit may replace such
  // files only if it sets `adopts`.
  const isUnusable = (condition === 'foreign' || condition === 'unreadable') && state.unwritten === undefined;
  if (isUnusable && candidate.adopts !== true)
    return condition === 'foreign'
      ? { code: 'configuration-foreign', fields: {} }
      : { code: 'configuration-unreadable', fields: {} };
  if (candidate.parent !== activeDigest(state)) return staleProblem(state, candidate);
  const bytes = encoder.encode(candidate.document).length;
  if (bytes > documentBytesMax) return { code: 'configuration-too-large', fields: { bytes, limit: documentBytesMax } };
  if (readRootVersion(candidate.document) === undefined) return { code: 'configuration-without-root', fields: {} };
  const step = candidate.temporaryStep;
  if (step !== undefined && 'keeps' in step && !fitInEntry(step.keeps))
    return { code: 'temporary-change-crowded', fields: {} };
  const unmasked = checkNoNewMasks(candidate.document, () => decoder.decode(activeVersion(state)?.document));
  return unmasked.ok ? undefined : unmasked.problem;
}

export function documentText({ document }: LoadedVersion): string {
  return decoder.decode(document);
}

/** Builds the version file for a document, and completes the entry with the document's digest. */
export function buildVersionFile(document: string, entry: Omit<VersionEntry, 'digest'>, sha256: Sha256): LoadedVersion {
  const bytes = encoder.encode(document);
  const file = { document: bytes, entry: { ...entry, digest: sha256(bytes) } };
  return { ...file, bytes: encodeVersionFile(file, sha256) };
}

function versionFrom(state: StoreState, candidate: Candidate, requester: Requester): Result<LoadedVersion> {
  const { current, options, peer } = state;
  const requestedVersion = readRootVersion(candidate.document)!;
  // The new number must be higher than this one. `numberingOf` makes one node use even epochs and the other odd ones,
  // so that commits on both sides of a partition never get the same number.
  const below = [current === undefined ? requestedVersion : current.entry.version];
  // An imported first version keeps its own number (`keepsVersion`), so both nodes create the same version from the
  // same file. `skipped` counts the versions that may have existed in damaged files, whose numbers must not be reused.
  const isFirst = candidate.keepsVersion === true && current === undefined && state.skipped === 0;
  const version = isFirst
    ? { ...requestedVersion, numUpdates: 0 }
    : nextVersion(below, requestedVersion, numberingOf(state));
  if (version === undefined) return failure('configuration-version-exhausted');
  const document = withRootVersion(candidate.document, version);
  const digestOf = (): string => options.sha256(encoder.encode(document));
  const confirmation = confirmationFields(state, candidate, version, digestOf);
  if (!confirmation.ok) return confirmation;
  const node = sanitizeName(requester.from === 'here' ? options.node : requester.node);
  const temporary = temporaryFields(current?.entry, candidate.temporaryStep, node, digestOf);
  if (!temporary.ok) return temporary;
  const entry: Omit<VersionEntry, 'digest'> = {
    version,
    parent: currentDigest(state),
    who: sanitizeName(candidate.who),
    when: sanitizeName(candidate.when),
    tool: sanitizeName(candidate.tool),
    node,
    difference: current === undefined ? [] : lineDifference(documentText(current), document),
    ...(requester.from === 'peer' ? { request: requester.request } : {}),
    // Without the peer, record the facts (fencing, quorum, resources) that decide the winner if it commits too.
    ...(peer.isMember ? {} : { alone: mergePrecedence(state.precedenceSinceSync, state.currentPrecedence) }),
    ...confirmation.value,
    ...temporary.value,
    ...inheritedSettlement(state),
  };
  return success(buildVersionFile(document, entry, options.sha256));
}

/**
 * Returns whether the candidate equals the current version. Raising admin_epoch, ending a pending confirmation,
 * or altering the record of a temporary change counts as a change.
 */
function changesNothing({ document, resolvesUnconfirmed, temporaryStep }: Candidate, current: LoadedVersion): boolean {
  if (current.entry.temporary?.some((change) => isAlteredBy(temporaryStep, change))) return false;
  if (resolvesUnconfirmed === true && (current.entry.unconfirmed ?? failedRollbackOf(current.entry)) !== undefined)
    return false;
  if (readRootVersion(document)!.adminEpoch > current.entry.version.adminEpoch) return false;
  return withoutRootVersion(document) === withoutRootVersion(documentText(current));
}

/** Returns the result of a commit that changes nothing: the current version, and which nodes are known to have it. */
function unchanged(state: StoreState, { entry: { version, digest } }: LoadedVersion): Committed {
  const { isMember, head } = state.peer;
  const isOnBoth = isMember && head !== undefined && relationTo(state, head) === 'same';
  if (isOnBoth) return { version, digest, where: 'both' };
  return { version, digest, where: 'here', notice: localOnlyNotice(isMember ? 'slow' : 'alone', '') };
}

/**
 * Returns the notice for a commit that only this node has stored.
 * @param why - the peer was not a member (`alone`), left during the commit (`gone`), has not acknowledged the version
 * in time (`slow`), or could not store it (`refused`).
 */
export function localOnlyNotice(why: 'alone' | 'gone' | 'slow' | 'refused', detail: string): Problem {
  return { code: 'configuration-committed-here', fields: { why, detail } };
}

function staleProblem(state: StoreState, { parent }: Candidate): Problem {
  const unwritten = state.unwritten === undefined ? [] : [state.unwritten.version.entry];
  const entries = [...unwritten, ...entriesOf(state.files, isRingFile)];
  const known = entries.findIndex(({ digest }) => digest === parent);
  const since = known < 0 ? entries : entries.slice(0, known);
  const listed = since.slice(0, staleVersionsListedMax).map(describeEntry);
  const more = since.length - listed.length;
  return {
    code: 'configuration-stale',
    fields: {
      based: known < 0 ? '?' : versionText(entries[known]!.version),
      current: versionText(activeVersion(state)?.entry.version),
      changes: [...listed, ...(more > 0 ? [`and ${more} earlier`] : [])].join('; '),
    },
  };
}

function describeEntry({ version, who, tool, node, when, difference }: VersionEntry): string {
  const changes = difference.join(' ').slice(0, staleChangesLengthMax);
  return `${versionText(version)} by ${who} with ${tool} on ${node}, ${when}${changes === '' ? '' : `: ${changes}`}`;
}

function textFields({ fields }: Problem): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, String(value)]));
}
