/**
 * Tells an archive that is down from one that already has a file. Many archive commands fail for such a duplicate, and
 * the former primary may have archived an inherited file in its last moments.
 */

/** A refusal is final if the archive has accepted another file after each of this many failures. */
const failuresMax = 2;

export class Refusals {
  readonly #files = new Map<string, { readonly failures: number; readonly atArchived: number }>();
  #archived = 0;
  #failed = 0;

  /** Takes the counters of pg_stat_archiver, and returns the file that has failed since the last call. */
  update(archived: number, failed: number, lastFailed: string | null | undefined): string | undefined {
    const isNew = failed !== this.#failed;
    [this.#archived, this.#failed] = [archived, failed];
    return isNew ? (lastFailed ?? undefined) : undefined;
  }

  add(name: string): void {
    this.#files.set(name, { failures: (this.#files.get(name)?.failures ?? 0) + 1, atArchived: this.#archived });
  }

  stateOf(name: string): 'due' | 'postponed' | 'final' {
    const file = this.#files.get(name);
    if (file === undefined) return 'due';
    if (this.#archived === file.atArchived) return 'postponed';
    return file.failures >= failuresMax ? 'final' : 'due';
  }
}
