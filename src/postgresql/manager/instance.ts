/** The loop of an instance manager. Each round applies the eligibility rules, looks after the standby, and publishes. */

import { isYes } from '../../../resource-agents/define-agent.ts';
import { hostsOf } from '../../../resource-agents/postgresql/parameters.ts';
import { type ActionRequest, residentRevision } from '../../core/agent-kit/resident.ts';
import { complaintAttribute, type ServiceComplaint } from '../../core/health/report.ts';
import type { ReplicationReport } from '../../core/replication/report.ts';
import { beforeDemotion, mayFollow, promotionOf, withoutGrant, withoutPeriod } from '../eligibility/rules.ts';
import { hostHealth } from './cluster-link.ts';
import { EligibilityDriver } from './eligibility-driver.ts';
import { LocalCopy } from './local-copy.ts';
import type { ManagerParts, Situation } from './parts.ts';
import { Publisher, type Score } from './publisher.ts';
import { reportOf } from './report.ts';
import { ServerWatch } from './server-watch.ts';
import { StandbyKeeper } from './standby-keeper.ts';
import { LifeCycle } from './state.ts';

const idleMs = 1000;
/** For a while after each change the rounds are frequent, because the next step probably follows soon. */
const busyMs = 50;
const busyForMs = 2000;
const inspectionMs = { running: 30_000, other: 2000 };
/** A peer that is up gets this long to tell of a forced promotion, which would outdate this copy. */
const greetingMs = 5000;

interface Settings {
  readonly isStrict: boolean;
  readonly revision: number;
  readonly hosts: string;
  /** The peer's addresses on the heartbeat links. */
  readonly ofLinks: readonly string[];
}

export class Instance {
  readonly life = new LifeCycle();
  readonly parts: ManagerParts;
  readonly local: LocalCopy;
  readonly watch: ServerWatch;
  readonly driver: EligibilityDriver;
  readonly keeper: StandbyKeeper;
  readonly publisher: Publisher;
  #shortageSinceMs: number | undefined;
  readonly #createdMs: number;
  #queue: Promise<unknown> = Promise.resolve();
  #nextRound: Promise<void> | undefined;
  #port: number | undefined;
  #cancelTimer: (() => void) | undefined;
  #inspectedMs: number;
  #change = { gist: '', atMs: 0 };
  #settings: Settings = { isStrict: false, revision: residentRevision, hosts: '', ofLinks: [] };
  /** The data directory has changed, and is read again at this time. */
  inspectAtMs = Number.POSITIVE_INFINITY;

  private constructor(parts: ManagerParts, local: LocalCopy) {
    this.parts = parts;
    this.#createdMs = this.#inspectedMs = parts.clock.nowMs();
    this.local = local;
    this.watch = new ServerWatch(parts, () => void this.round());
    this.driver = new EligibilityDriver(this);
    this.publisher = new Publisher(parts);
    this.keeper = new StandbyKeeper(parts, this.local, this.watch, {
      beforeChange: (signal) => this.exclusively(async () => !signal.aborted && this.#prepareChange()),
      chose: (method) => this.driver.note({ type: 'rejoin', method }),
      changed: (hasTaskEnded) => {
        if (hasTaskEnded) this.inspectAtMs = 0;
        void this.round();
      },
    });
  }

  static async open(parts: ManagerParts): Promise<Instance> {
    const local = new LocalCopy(parts.recordFile, parts.inspect, parts.link);
    await local.load();
    return new Instance(parts, local);
  }

  /** Every request carries the resource's parameters. */
  configure({ parameters, peerAddresses, revision = 0 }: ActionRequest): void {
    const ofLinks = peerAddresses.length > 0 ? peerAddresses : this.#settings.ofLinks;
    this.#settings = {
      isStrict: isYes(parameters['strict'] ?? ''),
      hosts: parameters['hosts'] ?? '',
      ofLinks,
      revision: Math.min(revision, residentRevision),
    };
  }

  get isStrict(): boolean {
    return this.#settings.isStrict;
  }

  /** Runs work between two rounds. */
  exclusively<Value>(work: () => Promise<Value>): Promise<Value> {
    const done = this.#queue.then(work);
    this.#queue = done;
    return done;
  }

  /** Resolves after a round that began after this call. At most one round waits. */
  round(): Promise<void> {
    this.#nextRound ??= this.exclusively(async () => {
      this.#nextRound = undefined;
      if (!this.life.isStarted) return;
      await this.#runRound();
      this.#schedule();
    });
    return this.#nextRound;
  }

  report(situation: Situation): ReplicationReport {
    const { local, watch, keeper, driver, parts } = this;
    return reportOf({ local, watch, keeper, problem: driver.problem, pgdata: parts.pgdata, ...situation });
  }

  /** Returns why the server of a promoted instance has failed. */
  get primaryFailure(): string | undefined {
    const { latest, isHung, isWritable, hungMs, lastingLoginFailure } = this.watch;
    if (latest?.kind === 'stopped') return "The server has ended. See PostgreSQL's log for the cause.";
    if (isHung && latest !== undefined && 'reason' in latest)
      return `The server has hung for ${Math.round(hungMs / 1000)} s. ${latest.reason}`;
    // Without a replica to take over, a restart would only end the sessions that still work.
    if (lastingLoginFailure !== undefined && this.driver.situation()?.peer?.isGranted === true)
      return `No client can log in. ${lastingLoginFailure}`;
    return latest === undefined || isWritable ? undefined : 'The server was restarted as a standby.';
  }

  /** A round follows each observation, and also comes while the server does not answer. */
  #schedule(): void {
    const { clock } = this.parts;
    const intervalMs = clock.nowMs() < this.#change.atMs + busyForMs ? busyMs : idleMs;
    const observe = (): void => {
      void this.watch.refresh();
      this.#cancelTimer = clock.after(intervalMs, () => void this.round());
    };
    this.#cancelTimer?.();
    this.#cancelTimer = clock.after(Math.max(0, this.watch.observedMs + intervalMs - clock.nowMs()), observe);
  }

  async #runRound(): Promise<void> {
    const { driver, keeper } = this;
    await this.#inspectIfDue();
    this.#noticeOutsideChanges();
    await driver.settle(keeper.condition);
    this.#port = driver.session.isPromoted ? (this.#port ?? (await this.parts.runningPort?.())) : undefined;
    const situation = driver.situation();
    if (situation === undefined) return;
    const { hosts, ofLinks, revision } = this.#settings;
    keeper.hosts = hosts === '' ? ofLinks : hostsOf(hosts, situation.pair.peer);
    keeper.port = this.local.data.kind === 'present' ? undefined : situation.peer?.port;
    if (!this.life.isInAction) keeper.update(situation);
    this.#runChecks(situation);
    this.#complain(situation);
    const message = { port: this.#port, revision, ...driver.message(situation) };
    this.publisher.publish(situation, message, this.#score(situation), this.report(situation), keeper.hasStartFailed);
    const gist = JSON.stringify([message, situation.peer]);
    if (gist !== this.#change.gist) this.#change = { gist, atMs: this.parts.clock.nowMs() };
  }

  /** A replica complains at once, so that the role is not moved to it. */
  #complain({ pair }: Situation): void {
    const { latest, observedMs, hungMs } = this.watch;
    const { link, resource } = this.parts;
    this.#shortageSinceMs = latest?.shortage === undefined ? undefined : (this.#shortageSinceMs ?? observedMs);
    const dueMs = (this.#shortageSinceMs ?? Number.POSITIVE_INFINITY) + (this.driver.session.isPromoted ? hungMs : 0);
    const complaint: ServiceComplaint = { cause: 'PostgreSQL cannot create sessions', restart: 'never' };
    const isDue = observedMs >= dueMs && hostHealth(link).isFailoverOn;
    link.publish(pair.self, complaintAttribute(resource), isDue ? JSON.stringify(complaint) : undefined, true);
  }

  #runChecks({ instance: { isManaged, addresses }, peer }: Situation): void {
    const { keeper, watch, parts } = this;
    if (this.life.isInAction || keeper.task !== undefined) parts.checks?.abort();
    else if (watch.latest !== undefined)
      parts.checks?.run({
        seen: watch.latest,
        upstream: { hosts: keeper.hosts, port: keeper.port },
        isManaged,
        addresses,
        primaryPort: peer?.port,
      });
  }

  async #inspectIfDue(): Promise<void> {
    const isServing = this.driver.session.isPromoted && this.primaryFailure === undefined;
    const { record, data, isReplaced } = this.local;
    const isSteady =
      record !== undefined && data.kind === 'present' && !isReplaced && this.watch.latest?.kind !== 'stopped';
    const dueMs = Math.min(this.inspectAtMs, this.#inspectedMs + inspectionMs[isSteady ? 'running' : 'other']);
    if (this.parts.clock.nowMs() < dueMs || this.life.isInAction || this.keeper.task !== undefined) return;
    this.#inspectedMs = this.parts.clock.nowMs();
    this.inspectAtMs = Number.POSITIVE_INFINITY;
    await this.driver.inspect(isServing);
  }

  #noticeOutsideChanges(): void {
    const { driver, watch } = this;
    const mayDiffer = driver.session.isPromoted ? this.primaryFailure !== undefined : !watch.isStreaming;
    const situation = mayDiffer && !this.life.isInAction ? driver.situation() : undefined;
    if (situation === undefined) return;
    const { instance, view } = situation;
    // In maintenance, the cluster may release the role without a demotion.
    if (view.session.isPromoted && (instance.role === 'stopped' || instance.role === 'unknown'))
      driver.setSession(beforeDemotion(view.session));
    // An administrator has promoted the replica, or may be changing its files.
    const isTouched = watch.isWritable
      ? instance.role === 'stopped'
      : !instance.isManaged && watch.latest?.kind === 'stopped';
    if (view.session.isGranted && isTouched) driver.setSession(withoutGrant(view));
  }

  async #prepareChange(): Promise<boolean> {
    const situation = this.driver.situation();
    if (situation === undefined || !situation.instance.isManaged || !mayFollow(situation.view)) return false;
    this.driver.setSession(withoutGrant(situation.view));
    const { record } = situation.view;
    if (record === undefined || !this.local.hasRecordedPeriod) return true;
    return (await this.driver.write(withoutPeriod(record), situation.peer?.copy)).ok;
  }

  /** Scores only steer the scheduler. Returns undefined while the state of the server is not known. */
  #score({ pair, instance, peer, view }: Situation): Score | undefined {
    const { latest, isHung } = this.watch;
    if (this.life.isShuttingDown) return 'never';
    // A failed primary keeps its score until its demotion. Otherwise the role would move before a monitor has failed.
    if (view.session.isPromoted) return 'primary';
    if (!instance.hasOnePrimary || (!pair.hasFencing && pair.peerIs === 'lost')) return 'never';
    const mayChallenge = view.record?.standing === 'shared' && peer?.record?.term === view.record.term;
    if (promotionOf(view) === undefined && !mayChallenge) return 'never';
    if (latest === undefined) return undefined;
    const isRecovering = latest.kind === 'refusing' && this.keeper.task !== undefined;
    if (latest.kind === 'stopped' || isHung || isRecovering) return 'never';
    if (view.record?.standing === 'replica') return 'granted';
    if (mayChallenge) return 'shared';
    const isPeerStarting = peer === undefined && pair.peerIs === 'up' && instance.peerStoppedAtVersion === undefined;
    return isPeerStarting && this.parts.clock.nowMs() < this.#createdMs + greetingMs ? 'never' : 'alone';
  }
}
