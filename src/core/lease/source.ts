/**
 * Makes both nodes take their votes from one source: one record in etcd, or one qnetd server. Equal `witness` lines do
 * not ensure that, because an address can lead each node to another server.
 *
 * A node stores the source that it observes as its proposal, and thereby gives up the former one. The proposal is agreed
 * when the peer has since stated the same choice. docs/internals/safety.md has the argument.
 */
import { chosenId, type Observation, type SourceChoice, type SourceStatement } from './source-statement.ts';
import { agreedWitness, hasUnknownExemption, isOnDisk, type LeaseState, type LeaseStep } from './state.ts';
import { isTogether } from './turn.ts';
import type { VoteSource } from './witness-request.ts';

/** Fewer rounds can be due to an observation that was merely out of date. */
const conflictsUntilSeparate = 3;

/** Returns whether a vote from this source counts. Without a choice, the peer's release compares no sources. */
export function acceptsSource({ record: { source: choice } }: LeaseState, source: VoteSource | undefined): boolean {
  if (choice === undefined) return true;
  return choice.kind === 'agreed' && (choice.id === source?.id || choice.id === source?.formerId);
}

/** Returns whether no vote counts at present, wherever it comes from. */
export const lacksSource = ({ record: { source } }: LeaseState): boolean =>
  source !== undefined && source.kind !== 'agreed';

/** Returns whether the nodes are known to reach different servers. */
export const areServersSeparate = ({ witness }: LeaseState): boolean =>
  witness.observed?.conflicts === conflictsUntilSeparate;

export function sourceStatement(state: LeaseState): SourceStatement {
  const { source = { kind: 'none' } } = state.record;
  const isStored = isOnDisk(state, (stored) => chosenId(stored.source) === chosenId(source));
  return { choice: isStored ? source : { kind: 'none' }, observed: state.witness.observed };
}

/** Returns the peer's observation while that is current. */
export function observationOfPeer(step: LeaseStep): Observation | undefined {
  return isTogether(step) ? step.state.exchange.received?.source?.observed : undefined;
}

/** Returns the ID that the witness may replace. Both nodes have stored it, so both will accept its successor. */
export function replaceableId(step: LeaseStep): string | undefined {
  const id = observationOfPeer(step)?.id;
  const choices = [sourceStatement(step.state).choice, step.state.exchange.received?.source?.choice];
  return choices.every((choice) => choice?.kind === 'agreed' && choice.id === id) ? id : undefined;
}

/** Notes the source of an answer. `ofPeer` is what the peer had observed before the request was sent. */
export function observe(
  { witness }: LeaseState,
  source: VoteSource | undefined,
  ofPeer: Observation | undefined,
): void {
  witness.observed = source && {
    ...source,
    conflicts: conflictsAfter(witness.observed?.conflicts ?? 0, source, ofPeer),
  };
}

function conflictsAfter(before: number, own: VoteSource, ofPeer: Observation | undefined): number {
  if (ofPeer === undefined) return 0;
  const trials = [own.trial, ofPeer.trial];
  if (own.id !== ofPeer.id || trials.every((trial) => trial === 'won'))
    return Math.min(before + 1, ofPeer.conflicts + 1, conflictsUntilSeparate);
  return trials.includes('open') && !trials.includes('lost') ? before : 0;
}

/** Takes the source at which this node has seized the vote. The operator's confirmation replaces the peer's consent. */
export function imposeSource(state: LeaseState, source: VoteSource): void {
  if (state.record.source !== undefined) choose(state, { kind: 'agreed', id: source.id });
}

/** Decides whether the pair compares sources. It runs before a node binds itself, so a new pair is never unchecked. */
export function settleSourceUse({ state, facts }: LeaseStep): void {
  const { received } = state.exchange;
  if (received === undefined) return;
  if (received.source === undefined) choose(state, undefined);
  else if (agreedWitness(state) === undefined) choose(state, facts.witness && { kind: 'none' });
}

export function settleSource(step: LeaseStep): void {
  const { state } = step;
  const ofPeer = state.exchange.received?.source;
  if (ofPeer === undefined || agreedWitness(state) === undefined || !isTogether(step)) return;
  // Another choice frees the vote for the peer, which must first know what outlives this node's lease.
  if (hasUnknownExemption(step)) return;
  const { observed, problem } = state.witness;
  if (observed !== undefined) {
    const isKept = acceptsSource(state, observed) && !areServersSeparate(state);
    choose(state, { kind: isKept ? 'agreed' : 'proposed', id: observed.id });
  } else if (problem !== undefined && ofPeer.choice.kind === 'proposed') {
    // A node that cannot reach the witness must not keep its peer from using it.
    if (ofPeer.choice.id !== chosenId(state.record.source)) choose(state, ofPeer.choice);
  }
  const { choice } = sourceStatement(state);
  if (choice.kind === 'proposed' && hasPeerChosen(state, choice.id) && isOneServer(step, ofPeer))
    choose(state, { kind: 'agreed', id: choice.id });
}

/** An earlier statement does not count: the peer may since have agreed to this node's former choice. */
function hasPeerChosen({ exchange: { received, sentUs }, sourceSinceUs }: LeaseState, id: string): boolean {
  if (received === undefined || chosenId(received.source?.choice) !== id) return false;
  return received.echoUs > sourceSinceUs && received.echoUs <= sentUs;
}

/** Copies of a qnetd server have the same ID. Only at a common server can a node lose the trial vote. */
function isOneServer({ state, facts }: LeaseStep, ofPeer: SourceStatement): boolean {
  const { observed } = state.witness;
  if (areServersSeparate(state)) return false;
  if (observed === undefined) return facts.witness?.keepsState === true;
  if (observed.trial === undefined || observed.trial === 'lost' || ofPeer.observed?.trial === 'lost') return true;
  // A peer without a server uses no vote, and needs the trial vote before it does.
  const hasNoServer = ofPeer.observed === undefined && state.exchange.received?.flags.includes('noWitness') === true;
  return hasNoServer && ofPeer.choice.kind === 'proposed';
}

function choose(state: LeaseState, choice: SourceChoice | undefined): void {
  const { source: former, ...record } = state.record;
  if (former?.kind === choice?.kind && chosenId(former) === chosenId(choice)) return;
  state.record = choice === undefined ? record : { ...record, source: choice };
  state.sourceSinceUs = state.nowUs;
}
