/**
 * Analyses the log that all writers of a service append to, with lines of `NODE BOOT PID UPTIME`. The kernel keeps the
 * order of the lines, so no clock is needed: if one writer writes after another has begun, both were running at once.
 */
export interface Interleaving {
  readonly service: string;
  /** The writer that had begun when another was still writing. */
  readonly begun: string;
  readonly goesOn: string;
}

export interface LockLog {
  readonly lines: number;
  readonly writers: number;
  readonly interleavings: readonly Interleaving[];
}

const interleavingsMax = 100;

export function readLockLog(service: string, text: string): LockLog {
  const over = new Set<string>();
  const found = new Map<string, Interleaving>();
  let current: string | undefined;
  let lines = 0;
  for (const line of text.split('\n')) {
    const [node, boot, pid, uptime] = line.split(' ');
    if (uptime === undefined) continue;
    lines += 1;
    const writer = `${node} ${boot} ${pid}`;
    if (writer === current) continue;
    const begun = current;
    if (over.has(writer) && begun !== undefined && found.size < interleavingsMax)
      found.set(`${begun}/${writer}`, { service, begun, goesOn: writer });
    if (begun !== undefined) over.add(begun);
    current = writer;
  }
  const writers = over.size + (current === undefined || over.has(current) ? 0 : 1);
  return { lines, writers, interleavings: [...found.values()] };
}
