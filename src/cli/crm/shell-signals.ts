/** Turns the signals that the crm shell receives into the abort signal of its current command. */
import { constants } from 'node:os';
import { deliverPendingSignals } from '../../client/interruption.ts';
import { onTermination } from '../common/termination.ts';

export class ShellSignals {
  #command = new AbortController();
  #isTerminating = false;
  /** The programs that the shell waits for, such as an editor or ssh. They receive Ctrl-C too. */
  readonly #children = new Set<{ wasSignalled: boolean }>();

  constructor() {
    process.on('SIGINT', () => {
      if (this.#children.size > 0) for (const child of this.#children) child.wasSignalled = true;
      // A second Ctrl-C does not wait for the cleanup.
      else if (this.interrupted.aborted) process.exit(128 + constants.signals.SIGINT);
      else this.interrupt();
    });
    // Closing the terminal acts like Ctrl-C. An interrupted "resource restart" can then still start the resource again.
    onTermination(() => {
      this.#isTerminating = true;
      this.interrupt();
    });
  }

  get interrupted(): AbortSignal {
    return this.#command.signal;
  }

  interrupt(): void {
    this.#command.abort();
  }

  resume(): void {
    if (!this.#isTerminating) this.#command = new AbortController();
  }

  /** Ctrl-C interrupts the command only if the child then fails, because editors and pagers use the key themselves. */
  async whileChildRuns<Outcome extends { readonly failed: boolean }>(running: Promise<Outcome>): Promise<Outcome> {
    const child = { wasSignalled: false };
    this.#children.add(child);
    const outcome = await running.finally(deliverPendingSignals).finally(() => this.#children.delete(child));
    if (child.wasSignalled && outcome.failed) this.interrupt();
    return outcome;
  }
}
