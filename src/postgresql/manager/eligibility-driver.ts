/** Collects the inputs of the eligibility rules, and carries out their steps. The caller runs one change at a time. */
import { success } from '../../core/base/result.ts';
import { areDifferentDatabases, type Copy, firstRecord } from '../eligibility/first-record.ts';
import {
  afterPromotion,
  type CopyRecord,
  messageOf,
  nextStep,
  type Promotion,
  type Session,
  type Step,
  type View,
} from '../eligibility/rules.ts';
import { ServerError } from '../server/outcome.ts';
import type { Outcome } from '../server/types.ts';
import { type Decision, DecisionLog } from './decisions.ts';
import type { LocalCopy } from './local-copy.ts';
import type { ManagerParts, Situation } from './parts.ts';
import { messageAttribute, type PeerMessage, peerKnowledge } from './peer-message.ts';
import type { ServerWatch } from './server-watch.ts';
import type { StandbyCondition } from './standby-keeper.ts';
import type { LifeCycle } from './state.ts';

const stepsMax = 12;
const retryMs = 1000;

interface DriverOwner {
  readonly parts: ManagerParts;
  readonly local: LocalCopy;
  readonly watch: ServerWatch;
  readonly life: Pick<LifeCycle, 'wantsPromotion' | 'isLeaving'>;
  readonly isStrict: boolean;
}

export class EligibilityDriver {
  readonly #owner: DriverOwner;
  readonly #parts: ManagerParts;
  readonly #local: LocalCopy;
  readonly #watch: ServerWatch;
  readonly #decisions: DecisionLog;
  #session: Session;
  #commits: 'waiting' | 'free' | 'unknown' = 'unknown';
  #failed: { readonly type: Step['type']; readonly atMs: number; readonly message: string } | undefined;
  #requiring: AbortController | undefined;
  #peerStreamedMs: number;
  /** As it was when the last round had read the data directory. */
  #standby: StandbyCondition = { isChanging: false, failsToStart: false };

  constructor(owner: DriverOwner) {
    const { parts, local, watch } = owner;
    this.#owner = owner;
    this.#parts = parts;
    this.#local = local;
    this.#watch = watch;
    this.#decisions = new DecisionLog(parts, local, watch);
    this.#peerStreamedMs = parts.clock.nowMs();
    const run = parts.link.marker('grant');
    const isPromoted = parts.link.marker('promoted') !== undefined;
    this.#session = { run: run ?? '', nonce: parts.freshId(), isGranted: run !== undefined, isPromoted };
    this.#dropUnprovenGrant();
  }

  get session(): Session {
    return this.#session;
  }

  /** The reason why the next step cannot be done. */
  get problem(): string | undefined {
    return this.#failed?.message;
  }

  note(decision: Decision, situation: Situation | undefined = this.situation()): void {
    this.#decisions.note(decision, situation);
  }

  /** The markers change first, so that a successor never has a grant that this manager has given up. */
  setSession(session: Session, situation?: Situation): void {
    this.note({ type: 'session', session }, situation);
    const { link } = this.#parts;
    const { isGranted, isPromoted, run } = session;
    if (isGranted !== this.#session.isGranted) link.setMarker('grant', isGranted ? run : undefined);
    if (isPromoted !== this.#session.isPromoted) link.setMarker('promoted', isPromoted ? '1' : undefined);
    if (!isPromoted) this.#commits = 'unknown';
    if (!isPromoted || session.challenge !== this.#session.challenge) this.#abortRequiring();
    this.#session = session;
  }

  /** Reads the daemon's files anew. Returns undefined if no daemon knows the instance. */
  situation(): Situation | undefined {
    const { link, resource } = this.#parts;
    const pair = link.facts();
    const instance = pair?.instances.find(({ name }) => name === resource);
    if (pair === undefined || instance === undefined) return undefined;
    const attribute = link.attribute(pair.peer, messageAttribute(instance.id));
    const { message: peer, hasEnded } = peerKnowledge(pair, instance, attribute);
    const record = this.#recordBeside(peer);
    const { life, isStrict } = this.#owner;
    const { isChanging, failsToStart } = this.#standby;
    const isStreaming = this.#watch.isStreaming && !isChanging && !life.isLeaving && instance.state !== 'stopped';
    // The period of a grant can only be recorded for a directory that has been read.
    const position = isStreaming && this.#local.data.kind === 'present' ? this.#watch.position : undefined;
    const view: View = {
      record,
      session: this.#session,
      run: instance.state === 'stopped' ? '' : `${pair.generation}.${instance.heldAtVersion}.${this.#local.created}`,
      peer: this.#usable(peer),
      hasPeerEnded: hasEnded && instance.role === 'held',
      isStrict,
      wantsPromotion: life.wantsPromotion,
      defect: this.#local.isLost ? 'data' : failsToStart ? 'server' : undefined,
      commits: this.#observedCommits(record),
      replica: this.#replica(peer),
      isStreaming,
      hasGrantedPosition:
        peer?.grant !== undefined && position !== undefined && position >= BigInt(peer.grant.position),
      freshId: this.#parts.freshId(),
    };
    return { pair, instance, peer, view };
  }

  message({ pair, instance, view }: Situation): PeerMessage {
    return {
      generation: pair.generation,
      heldAtVersion: instance.heldAtVersion,
      copy: this.#copy(),
      isOff: this.#owner.life.isLeaving || this.#watch.latest?.kind === 'stopped',
      ...messageOf(view),
    };
  }

  /** Reads the data directory again. */
  async inspect(isServing: boolean): Promise<void> {
    const hadPeriod = this.#local.hasRecordedPeriod;
    await this.#local.refresh(isServing);
    if (hadPeriod) this.#dropUnprovenGrant();
  }

  /** Applies the rules until nothing changes, or a step fails. */
  async settle(standby: StandbyCondition): Promise<void> {
    this.#standby = standby;
    if (this.#local.lastWrite === 'uncertain') await this.#local.rewrite();
    for (let count = 0; count < stepsMax; count += 1) {
      const situation = this.situation();
      const step = situation && (nextStep(situation.view) ?? this.#firstStep(situation));
      if (situation === undefined || step === undefined) break;
      if (this.#failed?.type === step.type && this.#parts.clock.nowMs() < this.#failed.atMs + retryMs) return;
      if (step.type === 'require') return void this.#require(step.offerTo);
      const done = await this.#perform(step, situation);
      if (!done.ok) this.#failed = { type: step.type, atMs: this.#parts.clock.nowMs(), message: done.problem.message };
    }
    this.#failed = undefined;
  }

  async promote({ view }: Situation, { synchronous, record }: Promotion, signal: AbortSignal): Promise<Outcome> {
    this.note({ type: 'promotion' });
    const promoted = await this.#parts.server.promote({ synchronous }, signal);
    const recorded = promoted.ok && record.term !== view.record?.term ? await this.write(record) : promoted;
    if (recorded.ok) {
      this.setSession(afterPromotion(view));
      this.#commits = synchronous ? 'waiting' : 'free';
    }
    this.#watch.forget();
    return recorded;
  }

  async write(record: CopyRecord, source?: Copy): Promise<Outcome> {
    const before = this.situation();
    if (await this.#local.write(record, source)) return success(this.note({ type: 'record', record }, before));
    const message = `The record in ${this.#parts.recordFile.directory} cannot be written. Repair that file system.`;
    return { ok: false, problem: new ServerError('system-error', message) };
  }

  async #perform(step: Exclude<Step, { type: 'require' }>, situation: Situation): Promise<Outcome> {
    if (step.type === 'session') return success(this.setSession(step.session, situation));
    if (step.type === 'record') return this.write(step.record, situation.peer?.copy);
    this.#abortRequiring();
    this.#commits = 'unknown';
    const done = await this.#parts.server.releaseSynchronous();
    if (!done.ok) return done;
    this.#commits = 'free';
    this.note({ type: 'release' }, situation);
    this.#watch.forget();
    return done;
  }

  /** This takes as long as a checkpoint, so other steps continue. A challenge, a release or a demotion aborts it. */
  async #require(nonce: string | undefined): Promise<void> {
    if (this.#requiring !== undefined) return;
    this.#requiring = new AbortController();
    const { signal } = this.#requiring;
    this.#commits = 'unknown';
    const done = await this.#parts.server.requireSynchronous(signal);
    if (signal.aborted) return;
    this.#requiring = undefined;
    this.#failed = done.ok
      ? undefined
      : { type: 'require', atMs: this.#parts.clock.nowMs(), message: done.problem.message };
    if (!done.ok) return;
    this.#commits = 'waiting';
    this.note({ type: 'wait', position: done.value, isOffered: nonce !== undefined });
    if (nonce !== undefined) this.setSession({ ...this.#session, offer: { nonce, position: String(done.value) } });
    this.#watch.forget();
  }

  /** An older snapshot of the directory leaves the run as it is, and shows only in the loss of the period. */
  #dropUnprovenGrant(): void {
    if (!this.#local.hasRecordedPeriod)
      this.setSession({ ...this.#session, isGranted: false, nonce: this.#parts.freshId() });
  }

  #abortRequiring(): void {
    this.#requiring?.abort();
    this.#requiring = undefined;
  }

  #firstStep({ pair, instance, peer, view }: Situation): Step | undefined {
    if (peer === undefined || !pair.isProtected || !instance.hasOnePrimary) return undefined;
    const own = { node: pair.self, copy: this.#copy(), record: view.record };
    const record = firstRecord(own, { node: pair.peer, copy: peer.copy, record: peer.record });
    return record && { type: 'record', record };
  }

  #copy(): Copy {
    const { copy, record } = this.#local;
    if (copy.kind !== 'standby' || record !== undefined) return copy;
    return { ...copy, end: this.#watch.steadyPosition?.toString() };
  }

  /** The record of a database that is gone from this node says nothing about the one that the peer serves. */
  #recordBeside(peer: PeerMessage | undefined): CopyRecord | undefined {
    const { record, recordedSystemId, copy } = this.#local;
    if (peer?.isPromoted !== true || !('systemId' in peer.copy) || areDifferentDatabases(copy, peer.copy))
      return record;
    return peer.copy.systemId === recordedSystemId ? record : undefined;
  }

  /** A node never follows the primary of another database, but it still answers its challenge. */
  #usable(peer: PeerMessage | undefined): View['peer'] {
    if (peer === undefined || this.#local.lastWrite === 'uncertain') return undefined;
    return areDifferentDatabases(this.#local.copy, peer.copy) ? { ...peer, isPromoted: false } : peer;
  }

  #observedCommits(record: CopyRecord | undefined): View['commits'] {
    const { latest } = this.#watch;
    if (latest?.kind !== 'primary') return this.#commits;
    if (latest.isSynchronousConfigured) return this.#commits === 'free' ? 'unknown' : this.#commits;
    return this.#commits === 'waiting' || record?.standing === 'shared' ? 'overridden' : this.#commits;
  }

  /** If a running primary refuses the manager, for example for lack of connections, the peer's statement counts. */
  #replica(peer: PeerMessage | undefined): View['replica'] {
    const { latest } = this.#watch;
    const isRefused = latest?.kind === 'refusing' && latest.cause === undefined;
    if (!isRefused || peer?.nonce !== undefined) this.#peerStreamedMs = this.#parts.clock.nowMs();
    if (this.#parts.clock.nowMs() - this.#peerStreamedMs >= this.#parts.replicaTimeoutMs) return 'lost';
    if (latest?.kind === 'primary' && peer?.isOff === true) return 'lost';
    // A short delay of the replica does not abort the change to synchronous commits.
    return this.#watch.replica === 'late' && this.#requiring !== undefined ? 'current' : this.#watch.replica;
  }
}
