/**
 * Decides when the pair's record gets a new ID. A snapshot copies the ID, so only a new one tells the record from its
 * copies. Each costs a revision in etcd, which keeps all revisions by default, and a write to the disks of both nodes.
 */

/** A proxy can change the server behind an open connection. */
const idLifetimeMs = 3_600_000;
/** The limit for a server that closes every connection. */
const burst = { count: 5, withinMs: 600_000 };

export class IdSchedule {
  #isRequested = true;
  /** The times of the last replacements, the oldest first. */
  #replacedMs: readonly number[] = [];

  /** Called when the answers may come from another server than before. */
  request(): void {
    this.#isRequested = true;
  }

  isDue(nowMs: number): boolean {
    if (this.#replacedMs.filter((atMs) => nowMs - atMs < burst.withinMs).length >= burst.count) return false;
    return this.#isRequested || this.#replacedMs.every((atMs) => nowMs - atMs >= idLifetimeMs);
  }

  replaced(nowMs: number): void {
    this.#isRequested = false;
    this.#replacedMs = [...this.#replacedMs, nowMs].slice(-burst.count);
  }
}
