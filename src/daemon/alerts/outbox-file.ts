/**
 * Keeps the undelivered alerts in the file `outbox` of the state directory, so that they survive a restart of
 * the daemon and a reboot. The file names each recipient only by a hash. Delivery never depends on the file: with a
 * full or hung disk, the alerts are still sent from memory.
 */
import { jsonParser } from '../../core/base/json.ts';
import type { Disk } from '../../ports/disk.ts';
import type { Log } from '../../ports/log.ts';
import type { Queues, WaitingAlert } from './outbox.ts';

const fileName = 'outbox';
/** Most alerts are delivered within this time and are never written, so the disk stays free for the failover. */
const saveDelayMs = 1000;

/** An alert is stored once, with all recipients that still wait for it. */
export interface StoredAlert extends WaitingAlert {
  readonly recipients: readonly string[];
}

const parseStored = jsonParser({
  type: 'array',
  items: {
    type: 'object',
    properties: {
      id: { type: 'string', pattern: '^[0-9a-f-]{1,64}$' },
      alert: {
        type: 'object',
        properties: { kind: { type: 'string' }, node: { type: 'string' }, text: { type: 'string' } },
        required: ['kind', 'node', 'text'],
      },
      sequence: { type: 'integer' },
      wallMs: { type: 'number', minimum: 0, maximum: 8e15 },
      recipients: { type: 'array', items: { type: 'string' } },
    },
    required: ['id', 'alert', 'sequence', 'wallMs', 'recipients'],
  },
});

export class OutboxFile {
  readonly #disk: Disk;
  readonly #log: Log;
  readonly #queues: () => Queues;
  #timer: NodeJS.Timeout | undefined;
  /** What the file holds, or will hold when the last write has ended. */
  #content = '[]';
  #lastWrite: Promise<void> = Promise.resolve();
  #isFailing = false;

  constructor(disk: Disk, log: Log, queues: () => Queues) {
    this.#disk = disk;
    this.#log = log;
    this.#queues = queues;
  }

  /** Returns the alerts that the previous daemon left, oldest first. */
  async load(): Promise<readonly StoredAlert[]> {
    const read = await this.#disk.read(fileName);
    if (read.ok && read.value === undefined) return [];
    this.#content = read.ok ? new TextDecoder().decode(read.value) : '';
    const parsed = parseStored(this.#content);
    if (parsed.ok) return parsed.value as unknown as readonly StoredAlert[];
    this.#log.write('warning', { code: 'alerts-unreadable', fields: { file: fileName } });
    this.saveSoon();
    return [];
  }

  saveSoon(): void {
    this.#timer ??= setTimeout(() => void this.save(), saveDelayMs).unref();
  }

  /** Resolves when the file is up to date, or its write has failed. */
  save(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const content = JSON.stringify(storedForm(this.#queues()));
    if (content !== this.#content) this.#lastWrite = this.#write(content);
    return this.#lastWrite;
  }

  async #write(content: string): Promise<void> {
    this.#content = content;
    const written = await this.#disk.write(fileName, new TextEncoder().encode(content));
    if (!written.ok) {
      // No list has this content, so the next save writes again.
      this.#content = '';
      if (!this.#isFailing)
        this.#log.write('warning', { code: 'alerts-not-saved', fields: { reason: written.problem.code } });
    }
    this.#isFailing = !written.ok;
  }
}

function storedForm(queues: Queues): StoredAlert[] {
  const stored = new Map<string, StoredAlert & { recipients: string[] }>();
  for (const [recipient, entries] of queues)
    for (const { id, alert, sequence, wallMs } of entries) {
      const known = stored.get(id) ?? { id, alert, sequence, wallMs, recipients: [] };
      known.recipients.push(recipient);
      stored.set(id, known);
    }
  // A daemon continues the numbering of the alerts that it takes over, so the numbers give their order.
  return [...stored.values()].sort((first, second) => first.sequence - second.sequence);
}
