/**
 * Keeps the record of the last `pairbeat drill` on either node, for the status. It has a file of its own in the state
 * directory, because it must outlive the event history. The history's exchange carries it to the peer.
 */
import { jsonParser } from '../../core/base/json.ts';
import type { Disk } from '../../ports/disk.ts';
import type { Log } from '../../ports/log.ts';
import type { VerbArguments } from '../../protocol/schemas.ts';
import type { DrillReport } from '../../protocol/status.ts';

/** `number` counts the drills of the pair. It tells which record is newer, even if the nodes' clocks differ. */
interface DrillRecord extends DrillReport {
  readonly number: number;
}

const fileName = 'last-drill.json';

const parseRecord = jsonParser({
  type: 'object',
  properties: {
    number: { type: 'integer', minimum: 1 },
    // The maximum is the last millisecond of the year 9999.
    atMs: { type: 'integer', minimum: 0, maximum: 253_402_300_799_999 },
    who: { type: 'string' },
    node: { type: 'string' },
    outcome: { enum: ['passed', 'failed'] },
    outageMs: { type: 'number' },
    returnOutageMs: { type: 'number' },
    text: { type: 'string' },
  },
  required: ['number', 'atMs', 'who', 'node', 'outcome', 'text'],
});

export class LastDrill {
  readonly #node: string;
  readonly #onRecorded: () => void;
  #record: DrillRecord | undefined;
  #files: { readonly disk: Pick<Disk, 'write'>; readonly log: Log } | undefined;
  /** Writes run one after the other, so that the last record stays on the disk. */
  #written = Promise.resolve();

  /** `onRecorded` is called after a drill on this node. */
  constructor(node: string, onRecorded: () => void) {
    this.#node = node;
    this.#onRecorded = onRecorded;
  }

  /** Reads the record of earlier daemons. A damaged one counts as none. */
  async open(disk: Pick<Disk, 'read' | 'write'>, log: Log): Promise<void> {
    const read = await disk.read(fileName);
    const stored = parseRecord(read.ok ? new TextDecoder().decode(read.value) : '');
    if (stored.ok) this.#record = stored.value;
    this.#files = { disk, log };
  }

  report(): DrillReport | undefined {
    if (this.#record === undefined) return undefined;
    const { number: _number, ...report } = this.#record;
    return report;
  }

  /** Logs the beginning or the end of a drill, and stores the end. */
  async record({ outcome, results: _, ...details }: VerbArguments['recordDrill'], caller: string): Promise<void> {
    if (outcome === 'none') return;
    const who = caller.replace(/^pairbeat of /, '').replace(/( \(pid \d+\))? on \w+\.sock$/, '');
    const code = ({ begun: 'drill-begun', passed: 'drill-passed', failed: 'drill-failed' } as const)[outcome];
    this.#files?.log.write(outcome === 'failed' ? 'warning' : 'notice', { code, fields: { who, text: details.text } });
    if (outcome === 'begun') return;
    const number = (this.#record?.number ?? 0) + 1;
    this.#replace({ number, atMs: Date.now(), who, node: this.#node, outcome, ...details });
    this.#onRecorded();
    await this.#written;
  }

  /** Returns the record as it is stored and sent. */
  encoded(): string | undefined {
    return this.#record && JSON.stringify(this.#record);
  }

  /** Adopts the peer's record if it is newer. */
  fromPeer(encoded: string): void {
    const theirs = parseRecord(encoded);
    if (!theirs.ok) return;
    const { number = 0, atMs = 0 } = this.#record ?? {};
    if ((theirs.value.number - number || theirs.value.atMs - atMs) > 0) this.#replace(theirs.value);
  }

  #replace(record: DrillRecord): void {
    this.#record = record;
    this.#written = this.#written.then(async () => {
      const saved = await this.#files?.disk.write(fileName, new TextEncoder().encode(this.encoded()));
      if (saved?.ok === false) this.#files?.log.write('error', saved.problem);
    });
  }
}
