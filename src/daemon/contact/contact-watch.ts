/**
 * Keeps the diagnosis of a node that has not met its peer, for the verdict and the log. It only gives advice: no
 * decision depends on it.
 */
import type { Problem } from '../../core/base/result.ts';
import { usPerMs } from '../../core/base/types.ts';
import type { Configuration } from '../../core/config/configuration.ts';
import type { Engine } from '../../core/engine.ts';
import { awaitsRejoin } from '../../core/node/membership/one-way-link.ts';
import { obstaclesSince } from '../../core/transport/view.ts';
import { describe } from '../../messages/catalogue.ts';
import type { Log } from '../../ports/log.ts';
import type { Activity } from '../activity.ts';
import { type ContactFacts, diagnoseContact } from './diagnosis.ts';
import type { ContactEvidence } from './evidence.ts';

export interface ContactWatchParts {
  readonly engine: Pick<Engine, 'node' | 'transport'>;
  readonly configuration: Pick<Configuration, 'links'>;
  readonly activity: Activity;
  readonly probe: (peer: string) => Promise<ContactEvidence | undefined>;
  readonly nowUs: () => number;
  readonly log: Log;
}

/** A time in which the links and the daemon's own observations stay the same. Evidence does not outlast it. */
interface Period {
  readonly key: string;
  readonly sinceMs: number;
  evidence?: ContactEvidence | undefined;
  probedMs?: number;
}

const intervalMs = 1000;
/** Nodes that start together need a moment to meet. */
const graceMs = 2000;
/** The pause between two probes is this share of the period's age, because a node may run alone for weeks. */
const pause = { share: 0.1, shortestMs: 5000, longestMs: 600_000 };
/** These causes are normal while the peer boots. */
const absences: ReadonlySet<string> = new Set([
  'contact-not-running',
  'contact-unreachable',
  'contact-nothing-arrives',
  'contact-serial-silent',
]);

export class ContactWatch {
  readonly #parts: ContactWatchParts;
  readonly #logged = new Set<string>();
  #apartSinceMs: number | undefined;
  #period: Period | undefined;
  #isProbing = false;
  #stop: (() => void) | undefined;

  constructor(parts: ContactWatchParts) {
    this.#parts = parts;
  }

  begin(): void {
    this.#apartSinceMs = this.#nowMs();
    this.#stop = this.#parts.activity.follow({ intervalMs, run: () => this.#run() });
  }

  close(): void {
    this.#stop?.();
  }

  get cause(): Problem | undefined {
    const facts = this.#facts();
    if (facts === undefined || !this.#isOverdue()) return undefined;
    const period = this.#period;
    return diagnoseContact({ ...facts, evidence: period?.key === keyOf(facts) ? period.evidence : undefined });
  }

  #nowMs(): number {
    return this.#parts.nowUs() / usPerMs;
  }

  #isOverdue(): boolean {
    return this.#apartSinceMs !== undefined && this.#nowMs() - this.#apartSinceMs >= graceMs;
  }

  /** Returns undefined if the nodes are in contact, or if the peer was heard and has then left or failed. */
  #facts(): ContactFacts | undefined {
    const { engine, configuration, nowUs } = this.#parts;
    const { peer, options } = engine.node;
    const isOneWay = peer.presence === 'up' && peer.notReceivingSinceUs !== undefined && !awaitsRejoin(engine.node);
    if (engine.transport.peer === undefined || (peer.presence !== 'never' && !isOneWay)) return undefined;
    const rejections = obstaclesSince(engine.transport, nowUs() - Math.max(options.deadtimeMs, graceMs) * usPerMs);
    return {
      node: options.self,
      peer: options.peer,
      links: configuration.links.filter((link) => link.kind !== 'serial'),
      hearsPeer: isOneWay || rejections.some(({ code }) => code === 'peer-does-not-hear-us'),
      rejections,
      evidence: undefined,
    };
  }

  #run(): number | undefined {
    const [facts, nowMs] = [this.#facts(), this.#nowMs()];
    if (facts === undefined) {
      this.#apartSinceMs = undefined;
      this.#period = undefined;
      this.#logged.clear();
      return undefined;
    }
    this.#apartSinceMs ??= nowMs;
    const key = keyOf(facts);
    const period: Period = this.#period?.key === key ? this.#period : { key, sinceMs: nowMs };
    this.#period = period;
    const pauseMs = Math.min(Math.max((nowMs - period.sinceMs) * pause.share, pause.shortestMs), pause.longestMs);
    const isDue = period.probedMs === undefined || nowMs - period.probedMs >= pauseMs;
    if (period.probedMs !== undefined) this.#report();
    if (isDue && this.#isOverdue() && !this.#isProbing) void this.#probe(period, facts.peer);
    return intervalMs;
  }

  async #probe(period: Period, peer: string): Promise<void> {
    this.#isProbing = true;
    period.evidence = await this.#parts.probe(peer);
    period.probedMs = this.#nowMs();
    this.#isProbing = false;
    this.#parts.activity.noteChange();
  }

  /** Logs each cause once until the nodes meet. */
  #report(): void {
    const { cause } = this;
    if (cause === undefined || this.#logged.has(cause.code)) return;
    this.#logged.add(cause.code);
    const { what, advice } = describe(cause);
    const level = absences.has(cause.code) ? 'notice' : 'warning';
    this.#parts.log.write(level, { code: 'no-contact', fields: { cause: what, advice } });
  }
}

const keyOf = (facts: ContactFacts): string => JSON.stringify([facts.links, diagnoseContact(facts).code]);
