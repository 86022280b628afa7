/** The agent's actions, as the instance manager performs them. */
import { type AgentResult, ocf } from '../../../resource-agents/context.ts';
import { done, failed, notRunning } from '../../../resource-agents/define-agent.ts';
import type { ActionRequest } from '../../core/agent-kit/resident.ts';
import { afterPromotion, beforeDemotion, isSuperseded, promotionOf } from '../eligibility/rules.ts';
import { type ManagerClock, sleep } from './clock.ts';
import type { Instance } from './instance.ts';
import type { Situation } from './parts.ts';
import { needsClone, needsProtection } from './report.ts';

/** The daemon publishes its facts just after it has ordered an action. */
const daemonMs = 2000;
const peerMs = 3000;
/** A monitor uses the previous observation of a server that takes longer to answer. */
const observationMs = 200;
const pollMs = 20;
/** The time for the rest of a move: the peer's promotion after a demotion, and the addresses after a promotion. */
const moveMs = { demoted: 1500, promoted: 300 };

export class Actions {
  readonly #instance: Instance;
  readonly #clock: ManagerClock;
  #current: { readonly abort: AbortController; readonly ended: Promise<AgentResult> } | undefined;

  constructor(instance: Instance) {
    this.#instance = instance;
    this.#clock = instance.parts.clock;
  }

  /** An action other than a monitor aborts the previous one, which has then timed out. */
  run(request: ActionRequest): Promise<AgentResult> {
    const { type, timeoutMs } = request;
    const instance = this.#instance;
    const { life } = instance;
    instance.configure(request);
    life.advance(instance.parts.link.marker('pgdata') === undefined ? 'end' : 'begin');
    if (type === 'monitor') return this.#monitor(timeoutMs);
    const previous = this.#current;
    previous?.abort.abort();
    const abort = new AbortController();
    const perform = async (): Promise<AgentResult> => {
      await previous?.ended;
      if (type === 'start') return this.#start();
      if (!life.isStarted && type === 'promote')
        return failed('The instance is not started, so it cannot be promoted.');
      if (!life.isStarted && (await this.#begin()) !== undefined) return done;
      life.advance('act');
      instance.parts.checks?.abort();
      await instance.keeper.cancel();
      const result = await (type === 'promote'
        ? this.#promote(abort.signal, timeoutMs)
        : this.#shutDown(type, timeoutMs));
      life.advance('finish');
      void instance.round();
      return result;
    };
    this.#current = { abort, ended: perform() };
    return this.#current.ended;
  }

  /** Runs rounds until the condition holds or the time is over, and returns the last situation. */
  async #until(limitMs: number, isMet: (situation: Situation) => boolean): Promise<Situation | undefined> {
    const endMs = this.#clock.nowMs() + limitMs;
    for (;;) {
      const situation = this.#instance.driver.situation();
      if ((situation !== undefined && isMet(situation)) || this.#clock.nowMs() >= endMs) return situation;
      void this.#instance.round();
      await sleep(this.#clock, pollMs);
    }
  }

  /** Marks the instance as started, or returns why the configuration does not allow that. */
  async #begin(known?: Situation): Promise<string | undefined> {
    const { link, resource, pgdata } = this.#instance.parts;
    const situation = known ?? (await this.#until(daemonMs, ({ instance }) => instance.state !== 'stopped'));
    if (situation?.instance.hasOnePrimary !== true) return needsClone;
    const other = situation.pair.instances.find(
      ({ name }) => name !== resource && link.marker('pgdata', name) === pgdata,
    );
    if (other !== undefined)
      return `The resource ${other.name} already uses ${pgdata}. Give each resource its own pgdata.`;
    link.setMarker('pgdata', pgdata);
    this.#instance.life.advance('begin');
    return undefined;
  }

  /** Recovery, a rewind and a copy continue in the background, so no timeout limits them. */
  async #start(): Promise<AgentResult> {
    const situation = await this.#until(4 * daemonMs, ({ instance }) => instance.state !== 'stopped');
    if (situation?.instance.state === 'stopped')
      return failed('Only the cluster can start this resource. Use "crm resource start".');
    // The daemon may only be restarting, and an error of the configuration would stop the peer's instance too.
    if (situation === undefined) return failed(needsClone);
    const reason = await this.#begin(situation);
    if (reason !== undefined) return { exitCode: ocf.configured, reason };
    this.#instance.life.advance('resume');
    await this.#instance.round();
    // A command that waits for the cluster then also waits for the promotion, unless the recovery is long.
    const { publisher } = this.#instance;
    await this.#until(
      peerMs,
      ({ view }) => publisher.hasScore && (publisher.isPromotable || view.record?.standing === 'replica'),
    );
    return done;
  }

  async #monitor(timeoutMs: number): Promise<AgentResult> {
    const instance = this.#instance;
    const { watch, driver, publisher } = instance;
    watch.hungMs = timeoutMs / 2;
    const isProbe = !instance.life.isStarted || driver.situation()?.instance.role === 'unknown';
    if (isProbe || watch.latest === undefined) await watch.refresh();
    else if (driver.session.isPromoted) await Promise.race([watch.refresh(), sleep(this.#clock, observationMs)]);
    if (!instance.life.isStarted) {
      const isStopped = watch.latest?.kind === 'stopped' && !watch.latest.hasOrphans;
      // A server that this resource may not manage is not stopped either. The start then reports the reason.
      if (isStopped || (await this.#begin()) !== undefined) return notRunning;
    }
    if (isProbe) {
      instance.life.advance('resume');
      await this.#adopt();
      await instance.round();
      await this.#until(daemonMs, () => publisher.hasScore);
    }
    if (!driver.session.isPromoted) return done;
    const failure = instance.primaryFailure;
    return failure === undefined ? { exitCode: ocf.promoted } : failed(failure);
  }

  /** A probe reports a writable server as promoted only if its copy is current. */
  async #adopt(): Promise<void> {
    const { watch, driver, life } = this.#instance;
    if (!watch.isWritable || driver.session.isPromoted) return;
    life.advance('adopt');
    await this.#until(peerMs, ({ pair, instance, peer, view }) => {
      const hasPeer = pair.peerIs === 'up' && instance.peerStoppedAtVersion === undefined;
      return !hasPeer || isSuperseded(view) || (peer !== undefined && (view.record?.standing ?? 'shared') !== 'shared');
    });
    life.advance('adopted');
    await this.#instance.exclusively(async () => {
      const { view, instance } = driver.situation() ?? {};
      if (instance?.role !== 'unknown' || view?.record?.standing !== 'alone' || promotionOf(view) === undefined) return;
      driver.note({ type: 'adoption' });
      driver.setSession(afterPromotion(view));
    });
  }

  async #promote(signal: AbortSignal, timeoutMs: number): Promise<AgentResult> {
    const { driver, watch, parts, publisher, life } = this.#instance;
    if (driver.session.isPromoted) return done;
    if (watch.latest === undefined) await watch.refresh();
    if (watch.latest?.kind !== 'standby' && !watch.isWritable) {
      await this.#instance.exclusively(() => driver.inspect(false));
      const mayStart = this.#instance.local.record !== undefined && !this.#instance.local.isReplaced;
      const started = mayStart ? await parts.server.startStandby(signal) : undefined;
      if (started?.ok === false) return failed(started.problem.message);
    }
    life.advance('claim');
    await this.#until(Math.min(timeoutMs / 2, 5 * peerMs), ({ instance, peer, view }) => {
      const awaitsAnswer = view.record?.standing === 'shared' && peer !== undefined && !isSuperseded(view);
      return signal.aborted || (instance.role !== 'stopped' && !awaitsAnswer);
    });
    life.advance('claimed');
    return this.#instance.exclusively(async () => {
      const situation = driver.situation();
      if (situation?.instance.role === 'unfenced') return this.#refuse(needsProtection);
      if (situation?.instance.role !== 'held' || signal.aborted)
        return this.#refuse('The cluster has not ordered a promotion.');
      if (!situation.instance.hasOnePrimary) return this.#refuse(needsClone);
      const promotion = promotionOf(situation.view);
      if (promotion === undefined)
        return this.#refuse(`This copy may lack acknowledged writes. ${this.#instance.report(situation).detail ?? ''}`);
      const promoted = await driver.promote(situation, promotion, signal);
      if (!promoted.ok) return failed(promoted.problem.message);
      publisher.holdScore(moveMs.promoted);
      this.#instance.inspectAtMs = this.#clock.nowMs() + peerMs;
      return done;
    });
  }

  #refuse(reason: string): AgentResult {
    this.#instance.driver.note({ type: 'refusal', reason });
    return failed(reason);
  }

  async #shutDown(action: 'stop' | 'demote', timeoutMs: number): Promise<AgentResult> {
    const instance = this.#instance;
    const { driver, watch, parts, keeper, publisher } = instance;
    const endMs = this.#clock.nowMs() + 0.8 * timeoutMs;
    const isServing = driver.session.isPromoted && instance.primaryFailure === undefined;
    // The score falls at once, so that the scheduler plans again while clients still write.
    instance.life.advance(action);
    publisher.holdScore(0);
    void instance.round();
    if (isServing) await this.#prepareHandover(timeoutMs);
    else if (action === 'stop') await this.#announceLeave(timeoutMs);
    await instance.exclusively(async () => driver.setSession(beforeDemotion(driver.session)));
    const isSilent = watch.isHung || watch.latest?.kind === 'unresponsive';
    const stopped = await parts.server.stop({ fastMs: isSilent ? 0 : Math.max(0, endMs - this.#clock.nowMs()) });
    watch.forget();
    // Only a peer with a grant can take over, and so make the restart as a plain standby needless.
    const waitMs = driver.situation()?.peer?.isGranted === true ? moveMs.demoted : 0;
    keeper.startAtMs = this.#clock.nowMs() + waitMs;
    // The record notes the last checkpoint, so that an older snapshot of the directory is recognized.
    if (action === 'stop') await instance.exclusively(() => driver.inspect(false));
    return stopped.ok ? done : failed(stopped.problem.message);
  }

  /** Clients still write meanwhile. A replica that is about to get its grant is waited for. */
  async #prepareHandover(timeoutMs: number): Promise<void> {
    if (this.#instance.driver.situation() !== undefined)
      await this.#until(Math.min(timeoutMs / 6, 10_000), ({ peer }) => peer?.isGranted !== false);
    await this.#instance.parts.server.checkpoint(timeoutMs / 3);
  }

  /** The primary stops waiting for this replica while it still streams, so no commit is delayed. */
  async #announceLeave(timeoutMs: number): Promise<void> {
    const { driver, isStrict } = this.#instance;
    if (driver.situation() === undefined || isStrict) return;
    await this.#until(
      Math.min(timeoutMs / 6, peerMs),
      ({ peer }) => !peer?.isPromoted || peer.record?.standing !== 'shared',
    );
  }
}
