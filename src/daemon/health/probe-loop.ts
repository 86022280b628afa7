/** Repeats one probe, and measures how long its symptom has lasted. It counts steps, so a pause of the daemon adds nothing. */
import type { Observed } from '../../core/health/course.ts';
import type { Symptom } from '../../core/health/report.ts';
import type { HostProbe } from '../../ports/host-probes.ts';

const stepMs = 2000;
/** A disk that completes other writes gets this many times as long. */
const patience = 10;

export class ProbeLoop {
  readonly #probe: HostProbe;
  readonly #changed: () => void;
  #timer: NodeJS.Timeout | undefined;
  #phase: 'resting' | 'hurried' | 'running' | 'closed' = 'resting';
  observed: Observed | undefined;
  /** Whether a run has ended since `repeat`. */
  hasAnswered = false;

  constructor(probe: HostProbe, changed: () => void) {
    this.#probe = probe;
    this.#changed = changed;
    this.#runAfter(probe.intervalMs);
  }

  /** Makes the next run begin within a step. */
  hurry(): void {
    if (this.#phase !== 'resting') return;
    this.#phase = 'hurried';
    this.#runAfter(stepMs);
  }

  /** Runs the probe at once, unless it is running. */
  repeat(): void {
    this.hasAnswered = false;
    if (this.#phase !== 'resting' && this.#phase !== 'hurried') return;
    this.#phase = 'hurried';
    this.#runAfter(0);
  }

  close(): void {
    this.#phase = 'closed';
    clearTimeout(this.#timer);
  }

  #runAfter(delayMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#run(), delayMs).unref();
  }

  #run(): void {
    const probe = this.#probe;
    let late: Symptom | undefined;
    this.#phase = 'running';
    this.#timer = setInterval(() => {
      late = probe.overdue();
      this.#note(late, (this.observed?.lastedMs ?? 0) + (probe.hasProgressed?.() ? stepMs / patience : stepMs));
    }, stepMs).unref();
    const ended = (symptom: Symptom | undefined): void => {
      if (this.#phase === 'closed') return;
      this.#phase = 'resting';
      this.hasAnswered = true;
      this.#runAfter(probe.intervalMs);
      // A late answer keeps the host suspect until a prompt one, because the monitors were delayed too.
      this.#note(symptom ?? late, symptom === undefined ? 0 : (this.observed?.lastedMs ?? 0) + stepMs);
      if (this.observed !== undefined) this.hurry();
    };
    void probe.run().then(ended, () => ended(undefined));
  }

  #note(symptom: Symptom | undefined, lastedMs: number): void {
    this.observed = symptom && { symptom, lastedMs };
    this.#changed();
  }
}
