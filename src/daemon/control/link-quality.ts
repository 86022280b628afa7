/**
 * Measures the delay and loss of each link for the verb `linkQuality`, which the web page asks. Probes are sent only
 * while somebody has asked within the last seconds, and at one pace however many ask.
 *
 * Each round is a link test so short that the transport, the daemon's state machine for packets, sends a single probe
 * on each link. So every peer that answers `pairbeat link-test` answers these. The transport runs one test at a time,
 * and the rounds therefore pause during a real one.
 */
import { usPerMs } from '../../core/base/types.ts';
import { answersProbes, answerTimeoutUs, linkTestView } from '../../core/transport/links/link-test.ts';
import type { TransportState } from '../../core/transport/state.ts';
import { singleProbeMs } from '../../protocol/link-test.ts';
import type { LinkQuality } from '../../protocol/web-api.ts';

export interface LinkQualityParts {
  readonly transport: TransportState;
  /** Begins a link test in the transport. */
  readonly begin: (durationMs: number) => void;
  readonly nowMs: () => number;
}

/** Probing goes on for this long after the last question. */
const interestMs = 5000;
const keptMs = 60_000;

interface Round {
  readonly atMs: number;
  /** The round trip by link, with `null` for a lost probe. */
  readonly roundTripsMs: ReadonlyMap<string, number | null>;
}

export class LinkQualityMeter {
  readonly #parts: LinkQualityParts;
  #rounds: Round[] = [];
  #askedMs = 0;
  /** Resolves when the current round has ended. */
  #round: Promise<void> | undefined;
  #isPaused = false;

  constructor(parts: LinkQualityParts) {
    this.#parts = parts;
  }

  /** Returns the last minute of each link that has been measured, and keeps the probing going. */
  report(): LinkQuality[] {
    this.#askedMs = this.#parts.nowMs();
    this.#beginRoundIfWanted();
    this.#forgetOldRounds();
    return this.#parts.transport.options.links.flatMap((link) => {
      const recentMs = this.#rounds.map(({ roundTripsMs }) => roundTripsMs.get(link)).filter((ms) => ms !== undefined);
      return recentMs.length === 0 ? [] : [qualityOf(link, recentMs)];
    });
  }

  /**
   * Runs a real link test without rounds. It first lets the current round end, because a late probe of another test
   * would reset the peer's counts.
   */
  async pausedDuring<Value>(test: () => Promise<Value>): Promise<Value> {
    this.#isPaused = true;
    try {
      await this.#round;
      return await test();
    } finally {
      this.#isPaused = false;
    }
  }

  #beginRoundIfWanted(): void {
    const { transport, begin, nowMs } = this.#parts;
    if (this.#round !== undefined || this.#isPaused || nowMs() - this.#askedMs > interestMs) return;
    // A peer that is online but answers no probes, such as Heartbeat 3, has not lost any.
    if (transport.peer === undefined || (transport.peer.heard === 'up' && !answersProbes(transport.peer))) return;
    const earlierTest = transport.linkTest;
    begin(singleProbeMs);
    this.#round = new Promise((resolve) => {
      setTimeout(() => {
        // A stalled transport begins no test.
        if (transport.linkTest !== earlierTest) this.#keepRound();
        this.#round = undefined;
        resolve();
        this.#beginRoundIfWanted();
      }, this.#roundMs()).unref();
    });
  }

  /** Probes must leave enough bandwidth for keepalives on a serial line. */
  #roundMs(): number {
    const { serialLinks = [], timing } = this.#parts.transport.options;
    return Math.max(answerTimeoutUs / usPerMs, serialLinks.length > 0 ? 2 * timing.keepaliveMs : 0);
  }

  /** No probe is sent to a silent peer. That counts as a loss, because the link delivers nothing. */
  #keepRound(): void {
    const roundTripsMs = new Map<string, number | null>();
    for (const { link, roundTripsUs } of linkTestView(this.#parts.transport)?.links ?? [])
      roundTripsMs.set(link, roundTripsUs === undefined ? null : Math.round(roundTripsUs.median / 10) / 100);
    this.#rounds.push({ atMs: this.#parts.nowMs(), roundTripsMs });
    this.#forgetOldRounds();
  }

  #forgetOldRounds(): void {
    const oldestMs = this.#parts.nowMs() - keptMs;
    this.#rounds = this.#rounds.filter(({ atMs }) => atMs > oldestMs);
  }
}

function qualityOf(link: string, recentMs: readonly (number | null)[]): LinkQuality {
  const answered = recentMs.filter((ms) => ms !== null).sort((left, right) => left - right);
  const median = answered[Math.floor(answered.length / 2)];
  const loss = (recentMs.length - answered.length) / recentMs.length;
  return { link, ...(median === undefined ? {} : { roundTripMs: median }), loss, recentMs };
}
