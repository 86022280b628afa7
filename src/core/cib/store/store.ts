/**
 * The entry point of the configuration store, the pure state machine that keeps the versions of the CIB on the disks of
 * both nodes.
 *
 * The caller (src/io/files/configuration-store.ts) calls `createStore` with the files found at startup, and then
 * `stepStore` for each event. It must execute the effects in order, report the result of each write, deliver the peer's
 * messages, and send `tick` at the time that `dueUs` returns. state.ts defines the events and effects, and
 * docs/internals/configuration-store.md the guarantees.
 *
 * The ring is the files of the last 64 versions, and a head is the summary of its history that a node sends. The
 * coordinator (Pacemaker's DC) creates the versions, and the other node sends it proposals. A job writes one version to
 * disk: a new one (`commit`), the peer's (`accept`), the peer's again after a failed write (`catch-up`), the winner
 * after both nodes committed during a partition (`settle`), or the current one over damaged files (`repair`).
 * `state.unwritten` is a version from the peer that is active here although writing it failed. `state.unacknowledged`
 * is a local commit that is on disk and waits for the peer to store it too.
 */
import { failure, type Problem } from '../../base/result.ts';
import type { Microseconds } from '../../base/types.ts';
import { acceptIfComplete, hasNeededCopy, noteAnswer } from './accept.ts';
import { headOf } from './ancestry.ts';
import { answer, beginCommit, enqueue, isForPeer, localOnlyNotice, mayCommit } from './commit.ts';
import { reportSettlement, settleIfComplete } from './divergence.ts';
import { fileOf, isRingFile } from './file-layout.ts';
import type { Loaded } from './load.ts';
import type { StoreMessage } from './messages.ts';
import {
  giveUpProposal,
  handleProposalIfComplete,
  onOutcome,
  onOwnRequestAccepted,
  propose,
  proposeAgain,
} from './propose.ts';
import {
  acknowledgeTimeUs,
  createState,
  currentDigest,
  never,
  report,
  type StoreEffect,
  type StoreEvent,
  type StoreOptions,
  type StoreState,
  type StoreStep,
  send,
  type WriteJob,
} from './state.ts';
import { onAccepted, onHead, onPeer, onPrecedenceFacts, onRefused, sendHead, synchronize } from './synchronize.ts';
import { onAsk, onOffer, onPart, onRead, onWant, purposes, requestMissingParts } from './transfer.ts';
import { catchUpIfDue, catchUpNow, keepUnwritten, refuse } from './unwritten.ts';
import { versionText } from './version.ts';
import type { VersionEntry } from './version-file.ts';
import { beginRepair, type JobResult, onWritten } from './write-job.ts';

export interface StoreStart {
  readonly state: StoreState;
  readonly effects: readonly StoreEffect[];
}

export function createStore(options: StoreOptions, loaded: Loaded): StoreStart {
  const state = createState(options, loaded);
  const step: StoreStep = { state, nowUs: 0, effects: [] };
  for (const problem of loaded.problems) report(step, problem);
  // `unreadable`: every version file is damaged. `foreign`: there is only a cib.xml that another program wrote.
  if (loaded.condition === 'unreadable') report(step, { code: 'configuration-unreadable', fields: {} });
  if (loaded.condition === 'foreign') report(step, { code: 'configuration-foreign', fields: {} });
  const { current } = state;
  if (current !== undefined && needsRepair(loaded)) beginRepair(step, current);
  return { state, effects: step.effects };
}

export function stepStore(state: StoreState, event: StoreEvent, nowUs: Microseconds): readonly StoreEffect[] {
  const step: StoreStep = { state, nowUs, effects: [] };
  handleEvent(step, event);
  startNextJob(step);
  return step.effects;
}

/** Returns the time at which the next `tick` is due, or infinity if none is. */
export function dueUs(state: StoreState): Microseconds {
  const { peer, retryAtUs, unacknowledged, unwritten, proposal, incoming, waiting, job } = state;
  return Math.min(
    job === undefined ? (unwritten?.retryAtUs ?? never) : never,
    peer.isMember ? retryAtUs : never,
    unacknowledged?.answerByUs ?? never,
    proposal?.answerByUs ?? never,
    proposal?.offerAtUs ?? never,
    job?.purpose.kind === 'commit' && job.purpose.requester !== undefined ? job.purpose.answerByUs : never,
    ...waiting.map(({ answerByUs }) => answerByUs),
    ...purposes.map((purpose) => {
      const item = incoming[purpose];
      if (item === undefined) return never;
      // A complete version may still be requesting the copy of another one. Any other complete file only waits for the
      // write job to end.
      const isAsking = item.completeFile === undefined || (purpose === 'version' && job === undefined);
      return isAsking ? item.askAtUs : never;
    }),
  );
}

function needsRepair({ files, current, isCurrentFileStale }: Loaded): boolean {
  return isCurrentFileStale || ![...files.values()].some(({ entry }) => entry.digest === current?.entry.digest);
}

function handleEvent(step: StoreStep, event: StoreEvent): void {
  switch (event.type) {
    case 'commit':
      return enqueue(step, event.candidate, { from: 'here', id: event.id });
    case 'written': {
      const ended = onWritten(step, event.id, event.result.ok ? undefined : event.result.problem);
      if (ended !== undefined) onJobEnded(step, ...ended);
      return;
    }
    case 'peer':
      return onPeer(step, event);
    case 'precedence':
      return onPrecedenceFacts(step, event);
    case 'message':
      if (step.state.peer.isMember) onMessage(step, event.message);
      return;
    case 'read':
      if (!onRead(step, event.digest, event.bytes)) sendHead(step, false);
      return;
    case 'tick':
      return onTick(step);
  }
}

/**
 * Handles a message of the peer's store. `offer` announces a version file, `part` carries a piece of it, `ask` requests
 * missing pieces, and `want` requests a whole version. `accepted` and `refused` say whether the peer could store a
 * version, and `outcome` is the result of a proposal.
 */
function onMessage(step: StoreStep, message: StoreMessage): void {
  switch (message.kind) {
    case 'head':
      if (!message.wantsAnswer) noteAnswer(step.state);
      return onHead(step, message.head, message.wantsAnswer);
    case 'offer':
      return considerOffer(step, message);
    case 'part':
      onPart(step, message.file, { number: message.number, sum: message.sum, bytes: message.data });
      return;
    case 'ask':
      return onAsk(step, message.file, message.from, message.to);
    case 'want':
      // Send the head too, so that the peer does not settle a divergence against a version that is no longer current.
      // `false` means that the peer need not answer with its own head. To a peer that fetches a copy for the current
      // version, the head means that there is none.
      if (message.digest !== currentDigest(step.state) && !hasNeededCopy(step.state, message.digest))
        sendHead(step, false);
      return onWant(step, message.digest);
    case 'accepted':
      return onAccepted(step, message.digest);
    case 'refused':
      return onRefused(step, message.digest, message.code, message.reason);
    case 'outcome':
      return onOutcome(step, message.request, message.outcome);
  }
}

/**
 * Decides whether to receive an offered file: a new `version`, a `proposal` to commit, or a `copy` that this node has
 * requested (`wanted`). `base` is the version that the peer believes this node to have. If that is wrong, this node
 * sends its head and asks (`true`) for the peer's.
 */
function considerOffer(step: StoreStep, message: StoreMessage & { readonly kind: 'offer' }): void {
  const { state } = step;
  const { purpose, digest, base } = message;
  if (purpose === 'version') {
    // Acknowledge only a version that is in the ring. One that is merely known as an ancestor or a loser may have no
    // file here.
    if (fileOf(state.files, digest, isRingFile) !== undefined) return send(step, { kind: 'accepted', digest });
    // This version is already active here, but writing it failed. Try again now.
    if (digest === state.unwritten?.version.entry.digest) return catchUpNow(step);
    if (base !== currentDigest(state)) return sendHead(step, true);
  }
  if (purpose === 'proposal' && !state.peer.isLocalCoordinator) return;
  if (purpose === 'copy' && digest !== state.wanted) return;
  onOffer(step, message);
}

function onTick(step: StoreStep): void {
  const { state, nowUs } = step;
  const { unacknowledged, proposal, job } = state;
  // The write continues and may still succeed, so its outcome is unknown. Clearing the requester prevents a second
  // answer.
  if (job?.purpose.kind === 'commit' && nowUs >= job.purpose.answerByUs) {
    answer(step, job.purpose.requester, failure('configuration-outcome-unknown'));
    job.purpose.requester = undefined;
  }
  for (const { requester } of state.waiting.filter(({ answerByUs }) => nowUs >= answerByUs))
    answer(step, requester, failure('configuration-not-in-sync'));
  state.waiting = state.waiting.filter(({ answerByUs }) => nowUs < answerByUs);
  if (unacknowledged !== undefined && nowUs >= unacknowledged.answerByUs) {
    state.unacknowledged = undefined;
    const { requester, version, digest } = unacknowledged;
    answer(step, requester, {
      ok: true,
      value: { version, digest, where: 'here', notice: localOnlyNotice('slow', '') },
    });
  }
  if (proposal !== undefined && nowUs >= proposal.answerByUs) giveUpProposal(step);
  proposeAgain(step);
  requestMissingParts(step);
  // `true` marks a retry, which sends a message again even if it was sent before.
  if (nowUs >= state.retryAtUs) synchronize(step, true);
}

/** Starts the next job if the store is idle. A version from the peer goes before local commits. */
function startNextJob(step: StoreStep): void {
  const { state } = step;
  handleProposalIfComplete(step);
  if (state.job === undefined) acceptIfComplete(step);
  if (state.job === undefined) settleIfComplete(step);
  // This retries the write of `state.unwritten`. If a queued commit is blocked, it does not wait for the retry timer.
  if (state.job === undefined) catchUpIfDue(step, state.waiting.length > 0 && !mayCommit(state));
  // `mayCommit` holds commits back until it is known that the peer has no version that this node lacks.
  while (isIdle(state) && mayCommit(state)) {
    const waiting = state.waiting.shift();
    if (waiting === undefined) return;
    if (isForPeer(state, waiting)) propose(step, waiting);
    else beginCommit(step, waiting);
  }
}

function isIdle({ job, unacknowledged, proposal }: StoreState): boolean {
  return job === undefined && unacknowledged === undefined && proposal === undefined;
}

function onJobEnded(step: StoreStep, job: WriteJob, result: JobResult): void {
  if (result.ok) onJobDone(step, job);
  else onJobFailed(step, job, result.problem, result.isUncertain);
}

function onJobDone(step: StoreStep, { purpose, next }: WriteJob): void {
  const { state } = step;
  const { entry } = next;
  // `rejected` is an invalid cib.xml that was found at startup. The job has saved it as cib.xml.rejected.
  state.rejected = undefined;
  if (purpose.kind === 'repair') return;
  if (state.unwritten !== undefined) {
    const fields = { node: state.options.node, version: versionText(entry.version) };
    report(step, { code: 'configuration-caught-up', fields });
  }
  state.unwritten = undefined;
  const previous = currentDigest(state);
  state.current = next;
  state.condition = 'loaded';

  step.effects.push({ type: 'changed', version: entry.version, digest: entry.digest, document: next.document });
  reportSettlement(step, entry, previous);
  endUnacknowledged(step, entry);
  if (purpose.kind === 'accept') return onAcceptDone(step, entry);
  if (purpose.kind === 'catch-up') return onCaughtUp(step);
  // The new version's number is above any that damaged files or failed writes may have used.
  state.skipped = 0;
  if (purpose.kind === 'commit') onCommitDone(step, purpose, entry);
  synchronize(step, false);
}

function onCommitDone(
  step: StoreStep,
  { requester }: WriteJob['purpose'] & { readonly kind: 'commit' },
  { version, digest, alone }: VersionEntry,
): void {
  const { state, nowUs } = step;
  if (state.peer.isMember) {
    state.unacknowledged = { requester, version, digest, answerByUs: nowUs + acknowledgeTimeUs };
    return;
  }
  // `alone` is set if the peer was already absent when the version was made. Otherwise it left during the write.
  const notice = localOnlyNotice(alone === undefined ? 'gone' : 'alone', '');
  answer(step, requester, { ok: true, value: { version, digest, where: 'here', notice } });
}

/**
 * Answers a commit that the peer had not yet acknowledged when another version became current. That version is its
 * child, or a settlement.
 */
function endUnacknowledged(step: StoreStep, { parent, settled }: VersionEntry): void {
  const { state } = step;
  const { unacknowledged } = state;
  if (unacknowledged === undefined) return;
  state.unacknowledged = undefined;
  const { requester, version, digest } = unacknowledged;
  if (parent === digest && settled === undefined)
    answer(step, requester, { ok: true, value: { version, digest, where: 'both' } });
  else if (settled?.lost === digest) answer(step, requester, failure('configuration-superseded'));
  else
    answer(step, requester, {
      ok: true,
      value: { version, digest, where: 'here', notice: localOnlyNotice('slow', '') },
    });
}

function onAcceptDone(step: StoreStep, entry: VersionEntry): void {
  const { state } = step;
  send(step, { kind: 'accepted', digest: entry.digest });
  onOwnRequestAccepted(step, entry);
  // The version came from the peer, so this node's head stands in for the peer's until that sends a new one.
  if (state.peer.isMember) state.peer.head = headOf(state);
  synchronize(step, false);
}

/**
 * The peer may have created more versions meanwhile, so forget its head. No commit starts until it has sent a new one.
 */
function onCaughtUp(step: StoreStep): void {
  step.state.peer.head = undefined;
  synchronize(step, true);
}

function onJobFailed(
  step: StoreStep,
  { purpose, next, versionsToKeep }: WriteJob,
  problem: Problem,
  isUncertain: boolean,
): void {
  const { state } = step;
  if (purpose.kind === 'accept' || purpose.kind === 'catch-up') {
    // The peer has this version on disk, so it becomes active here from memory, and the write is retried later.
    keepUnwritten(step, next, versionsToKeep, problem);
    onOwnRequestAccepted(step, next.entry);
    if (!mayCommit(state))
      for (const { requester } of state.waiting.splice(0)) answer(step, requester, { ok: false, problem });
    return;
  }
  report(step, problem);
  // `isUncertain` means that the file could not be removed again, so the version may reappear after a restart.
  if (purpose.kind === 'commit')
    answer(step, purpose.requester, isUncertain ? failure('configuration-outcome-unknown') : { ok: false, problem });
  // Tell the peer that this node cannot write, so that the peer settles the divergence.
  const peerSide = state.peer.head?.current?.digest;
  if (purpose.kind === 'settle' && peerSide !== undefined) refuse(step, peerSide, problem);
}
