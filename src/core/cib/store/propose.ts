/**
 * The part of the configuration store that forwards a commit to the coordinator, the node that creates all versions
 * while both are members.
 *
 * The other node sends the document as a proposal, in the format of a version file. The coordinator commits it and
 * sends back a version that names the request's digest. So a request that arrives twice is committed once, and a
 * requester that has stored that version knows that both nodes have it. If the coordinator cannot write to its disk,
 * the requester commits locally.
 */
import { pauseAfterWaiting } from '../../base/back-off.ts';
import { failure, success } from '../../base/result.ts';
import { answer, buildVersionFile, enqueue, rejectionReason } from './commit.ts';
import { entriesOf, isRingFile } from './file-layout.ts';
import type { Outcome } from './messages.ts';
import { readRootVersion } from './root-element.ts';
import {
  activeDigest,
  activeVersion,
  type Committed,
  commitTimeUs,
  currentDigest,
  type QueuedCommit,
  type StoreState,
  type StoreStep,
  send,
} from './state.ts';
import { offer, resendOffer } from './transfer.ts';
import { isDiskProblem } from './unwritten.ts';
import { decodeDocument } from './verify.ts';
import type { Version } from './version.ts';
import { type Digest, decodeVersionFile, sanitizeName, type VersionEntry } from './version-file.ts';

const offerAgainUs = 1_000_000;

export function propose(step: StoreStep, { candidate, requester, answerByUs }: QueuedCommit): void {
  const { state, nowUs } = step;
  // A commit that the peer has proposed is never proposed back to it.
  if (requester.from !== 'here') return;
  const problem = rejectionReason(state, candidate);
  if (problem !== undefined) return answer(step, requester, { ok: false, problem });
  const { node, sha256 } = state.options;
  const entry: Omit<VersionEntry, 'digest'> = {
    version: readRootVersion(candidate.document)!,
    parent: candidate.parent,
    who: sanitizeName(candidate.who),
    when: sanitizeName(candidate.when),
    tool: sanitizeName(candidate.tool),
    node: sanitizeName(node),
    // `difference` normally lists the changed lines, which the coordinator computes later. Here it only makes each
    // request's digest unique, even if the same document is committed twice.
    difference: [`${requester.id} ${nowUs}`],
    ...requestedConfirmation(state, candidate),
    ...(candidate.temporaryStep && { temporaryStep: candidate.temporaryStep }),
  };
  const file = buildVersionFile(candidate.document, entry, sha256);
  // `offer` starts sending the file and returns its digest, which identifies the request from now on.
  const request = offer(step, 'proposal', file, currentDigest(state));
  state.proposal = { id: requester.id, candidate, request, answerByUs, offerAtUs: nowUs + offerAgainUs };
}

/** Repeats the offer when it is due, because the offer or its outcome may have been lost. */
export function proposeAgain(step: StoreStep): void {
  const { state, nowUs } = step;
  const { proposal } = state;
  if (proposal === undefined || nowUs < proposal.offerAtUs) return;
  // The pause grows with the time since the commit was requested, which is its deadline minus `commitTimeUs`.
  proposal.offerAtUs = nowUs + pauseAfterWaiting(nowUs - (proposal.answerByUs - commitTimeUs), offerAgainUs);
  resendOffer(step, 'proposal');
}

/** On the coordinator, queues the peer's proposal once all its parts have arrived. */
export function handleProposalIfComplete(step: StoreStep): void {
  const { incoming } = step.state;
  const { proposal } = incoming;
  if (proposal?.completeFile === undefined) return;
  delete incoming.proposal;
  onProposal(step, proposal.reassembly.file, proposal.completeFile);
}

function onProposal(step: StoreStep, request: Digest, bytes: Uint8Array): void {
  const { state } = step;
  // The peer repeats a proposal until it gets an answer. A request that has already ended gets its result again.
  const outcome = state.outcomes.get(request) ?? writtenOutcome(state, request);
  if (outcome !== undefined) return send(step, { kind: 'outcome', request, outcome });
  if (isUnderWay(state, request)) return;
  const file = decodeVersionFile(bytes, state.options.sha256);
  const document = file === undefined ? undefined : decodeDocument(file.document);
  // An invalid proposal gets no answer, and the requester gives up at its deadline.
  if (file === undefined || document === undefined) return;
  const { parent, who, when, tool, node, unconfirmed, resolvesUnconfirmed, temporaryStep } = file.entry;
  const confirmation = {
    ...(unconfirmed === undefined ? {} : { confirmWithinMs: unconfirmed.withinMs }),
    ...(resolvesUnconfirmed === undefined ? {} : { resolvesUnconfirmed }),
    ...(temporaryStep && { temporaryStep }),
  };
  enqueue(step, { document, parent, who, when, tool, ...confirmation }, { from: 'peer', request, node });
}

/**
 * Returns the proposal's fields about `crm confirm`. A commit with `confirmWithinMs` is rolled back unless it is
 * confirmed in time, and `resolvesUnconfirmed` marks that confirmation or rollback. Of `unconfirmed`, the coordinator
 * uses only the time, and fills in the versions itself.
 */
function requestedConfirmation(
  state: StoreState,
  { confirmWithinMs, resolvesUnconfirmed, who }: QueuedCommit['candidate'],
): Partial<VersionEntry> {
  const current = activeVersion(state);
  if (resolvesUnconfirmed === true) return { resolvesUnconfirmed };
  if (confirmWithinMs === undefined || current === undefined) return {};
  const { digest, version } = current.entry;
  return {
    unconfirmed: { before: digest, beforeVersion: version, version, withinMs: confirmWithinMs, who: sanitizeName(who) },
  };
}

/**
 * Answers the local requester when its proposed version has become active here. The coordinator wrote it to disk before
 * sending it.
 */
export function onOwnRequestAccepted(step: StoreStep, { request, version, digest }: VersionEntry): void {
  const { proposal } = step.state;
  if (proposal === undefined || proposal.request !== request) return;
  endProposal(step.state);
  answer(step, { from: 'here', id: proposal.id }, success(committed(step.state, version, digest)));
}

/** Builds the result. `unwritten` is a version that is active here but could not be written to this node's disk. */
function committed({ unwritten, options }: StoreState, version: Version, digest: Digest): Committed {
  if (unwritten?.version.entry.digest !== digest) return { version, digest, where: 'both' };
  const fields = { node: options.node, cause: unwritten.problem.code };
  return { version, digest, where: 'peer', notice: { code: 'configuration-committed-at-peer', fields } };
}

export function onOutcome(step: StoreStep, request: Digest, outcome: Outcome): void {
  const { state } = step;
  const { proposal } = state;
  if (proposal === undefined || proposal.request !== request) return;
  const requester = { from: 'here', id: proposal.id } as const;
  if (!outcome.ok && isDiskProblem(outcome.code) && state.unwritten === undefined) {
    endProposal(state);
    // The coordinator cannot write but this node can, so queue the commit again, to be made here.
    state.waiting.unshift({
      candidate: proposal.candidate,
      requester,
      answerByUs: proposal.answerByUs,
      isHandedBack: true,
    });
  } else if (!outcome.ok) {
    endProposal(state);
    answer(step, requester, { ok: false, problem: { code: outcome.code, fields: outcome.fields } });
  } else if (outcome.digest === activeDigest(state)) {
    endProposal(state);
    answer(step, requester, success(committed(state, outcome.version, outcome.digest)));
  }
  // Otherwise the commit succeeded, but its version has not arrived yet.
}

/**
 * Ends the proposal when its deadline has passed or the peer has left. The coordinator may have committed it, so the
 * answer is that the outcome is unknown.
 */
export function giveUpProposal(step: StoreStep): void {
  const { state } = step;
  const { proposal } = state;
  if (proposal === undefined) return;
  endProposal(state);
  answer(step, { from: 'here', id: proposal.id }, failure('configuration-outcome-unknown'));
}

function endProposal(state: StoreState): void {
  state.proposal = undefined;
  delete state.outgoing.proposal;
}

/** Looks for the request in the stored versions, in case it was committed before this process started. */
function writtenOutcome({ files }: StoreState, request: Digest): Outcome | undefined {
  const entry = entriesOf(files, isRingFile).find((item) => item.request === request);
  return entry === undefined ? undefined : { ok: true, version: entry.version, digest: entry.digest };
}

/**
 * Returns whether the request is queued (`waiting`), is being written (`job`), or has been written and waits for the
 * peer's acknowledgement.
 */
function isUnderWay({ waiting, job, unacknowledged }: StoreState, request: Digest): boolean {
  const purpose = job?.purpose;
  const requesters = [
    ...waiting.map(({ requester }) => requester),
    ...(purpose?.kind === 'commit' ? [purpose.requester] : []),
    unacknowledged?.requester,
  ];
  return requesters.some((requester) => requester?.from === 'peer' && requester.request === request);
}
