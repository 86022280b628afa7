/** Stores the pair's requests. Each node publishes what it has stored and adopts a newer list, also after its replacement. */
import { setTimeout as delay } from 'node:timers/promises';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import { isProvisional, type UnitRequest } from '../../core/network/client-request.ts';
import type { NodeState } from '../../core/node/state.ts';
import type { Disk } from '../../ports/disk.ts';
import { awaitedSchema, requestsWaitMs, type StoredRequests, unitRequestsSchema } from '../../protocol/requests.ts';

export interface SettingParts {
  readonly disk: Pick<Disk, 'read' | 'write'>;
  readonly node: () => NodeState;
  readonly hasPeer: () => boolean;
  readonly publish: (name: string, value: string) => void;
}

interface Setting {
  readonly serial: number;
  readonly requests: readonly UnitRequest[];
  readonly awaited?: readonly string[];
}

const parseSetting: JsonParser<Setting> = jsonParser({
  type: 'object',
  properties: { serial: { type: 'integer' }, requests: unitRequestsSchema, awaited: awaitedSchema },
  required: ['serial', 'requests'],
});

const fileName = 'requests.json';
const attribute = '#host-requests';
const pollMs = 50;

export class RequestSetting {
  readonly #parts: SettingParts;
  #setting: Setting = { serial: 0, requests: [] };
  #text = '';
  /** The read and the writes run in sequence. */
  #disk: Promise<unknown> = Promise.resolve();

  constructor(parts: SettingParts) {
    this.#parts = parts;
  }

  load(): void {
    this.#disk = this.#parts.disk.read(fileName).then((read) => {
      if (read.ok && this.#adopt(new TextDecoder().decode(read.value))) this.#parts.publish(attribute, this.#text);
    });
  }

  current(): readonly UnitRequest[] {
    if (this.#adopt(this.#parts.node().attributes.peerHidden.get(attribute))) void this.#store();
    return this.#setting.requests;
  }

  /** The units whose request may be provisional, because they were starting when it was chosen. */
  get awaited(): readonly string[] {
    return this.#setting.awaited ?? [];
  }

  /** Resolves when the list is on the disk of each node that can take it. By default, the awaited units stay. */
  async change(requests: readonly UnitRequest[], wanted?: readonly string[]): Promise<Result<StoredRequests>> {
    const { node, hasPeer } = this.#parts;
    await this.#disk;
    this.current();
    const awaited = (wanted ?? this.awaited).filter((unit) => isProvisional(requests.find((one) => one.unit === unit)));
    const text = JSON.stringify({ serial: this.#setting.serial + 1, requests, ...(awaited.length > 0 && { awaited }) });
    this.#adopt(text);
    const stored = await this.#store();
    if (!stored.ok) return stored;
    for (let waitedMs = 0; hasPeer() && node().attributes.peerHidden.get(attribute) !== text; waitedMs += pollMs) {
      if (waitedMs > requestsWaitMs)
        return failure('change-not-stored', { node: node().options.peer, reason: 'timeout' });
      await delay(pollMs);
    }
    return success({ requests, isOnPeer: hasPeer() });
  }

  #adopt(text: string | undefined): boolean {
    if (text === undefined || text === this.#text) return false;
    const parsed = parseSetting(text);
    // The text decides between two changes that were made during a split.
    if (!parsed.ok || (parsed.value.serial - this.#setting.serial || Number(text > this.#text)) <= 0) return false;
    [this.#setting, this.#text] = [parsed.value, text];
    return true;
  }

  #store(): Promise<Result<void>> {
    const stored = this.#disk.then(async () => {
      const text = this.#text;
      const written = await this.#parts.disk.write(fileName, new TextEncoder().encode(text));
      if (written.ok) this.#parts.publish(attribute, text);
      return written;
    });
    this.#disk = stored;
    return stored;
  }
}
