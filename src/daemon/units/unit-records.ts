/** Stores the records that restrict where a unit may start (core/node/groups/withheld.ts), and adopts the peer's newer ones. */

import { isDeepStrictEqual } from 'node:util';
import { jsonParser } from '../../core/base/json.ts';
import { publicText } from '../../core/base/public-text.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import { unitName, unitOfResource } from '../../core/config/resources/units.ts';
import {
  formatRecord,
  newerRecord,
  parseRecord,
  recordAttribute,
  recordPrefix,
  type UnitRecord,
} from '../../core/node/attributes/unit-records.ts';
import type { GroupState } from '../../core/node/groups/group-state.ts';
import { peerStatementOf } from '../../core/node/ownership/facts.ts';
import { isHeld } from '../../core/node/ownership/ownership-state.ts';
import type { NodeState } from '../../core/node/state.ts';
import type { Disk } from '../../ports/disk.ts';
import type { Log } from '../../ports/log.ts';
import { readinessCapability, type UnitObservation, unitRecordsCapability } from '../../protocol/readiness.ts';
import type { VerbArguments, VerbResults } from '../../protocol/schemas.ts';
import type { Activity } from '../activity.ts';
import type { PeerChannel } from '../peer/channel.ts';

export interface RecordParts {
  readonly node: () => NodeState;
  readonly channel: Pick<PeerChannel, 'isOnline' | 'has' | 'publish'>;
  readonly log: Log;
  readonly disk: Pick<Disk, 'read' | 'write'>;
  readonly activity: Pick<Activity, 'follow' | 'noteChange'>;
}

const fileName = 'unit-records.json';
const parseFile = jsonParser({ type: 'object', additionalProperties: { type: 'string' } });
const retryMs = 5000;
const changes = {
  new: { takeover: 'waits' },
  'never-twice': { takeover: 'forbidden' },
  'running-twice': { takeover: undefined },
} as const;

export class UnitRecords {
  readonly #parts: RecordParts;
  /** The text of each record, by the name of its attribute. */
  #texts: Record<string, string> = {};
  #stored = '{}';
  #isWriting = false;
  #stop: (() => void) | undefined;

  constructor(parts: RecordParts) {
    this.#parts = parts;
  }

  /** It must end before the boot, and `begin` must follow the boot at once, so that no start precedes the records. */
  async load(): Promise<Result<unknown>> {
    const read = await this.#parts.disk.read(fileName);
    if (!read.ok || read.value === undefined) return read;
    const parsed = parseFile(new TextDecoder().decode(read.value));
    if (!parsed.ok) return failure('file-damaged', { file: fileName });
    this.#texts = { ...parsed.value };
    this.#stored = JSON.stringify(this.#texts);
    return parsed;
  }

  begin(): void {
    this.#update();
    this.#stop = this.#parts.activity.follow({ intervalMs: 1000, run: () => this.#update() });
  }

  close(): void {
    this.#stop?.();
  }

  /** The core forgets the peer's attributes when the peer is lost, so its records are taken after every step. */
  afterStep(): void {
    for (const [name, theirs] of this.#parts.node().attributes.peerHidden)
      if (name.startsWith(recordPrefix) && newerRecord(this.#texts[name], theirs) !== (this.#texts[name] ?? ''))
        this.#set(name, theirs);
  }

  /** Takes what the readiness check has seen. Only the host that runs a unit can claim its data. */
  observe(observations: readonly UnitObservation[]): void {
    const { options } = this.#parts.node();
    for (const { resource, folder, isServer, hasCopiedData } of this.#hasOutdatedPeer() ? [] : observations) {
      const [found] = this.#find(resource);
      if (found === undefined) continue;
      const runs = found.group.ownership === 'running';
      this.#change(found.unit, ({ data, takeover }) => ({
        data: (data ? data.uuid === options.uuid : runs) ? this.#here(folder) : data,
        takeover:
          takeover && takeover !== 'forbidden' && runs && (hasCopiedData || isServer)
            ? hasCopiedData
              ? 'waits'
              : 'harmless'
            : takeover,
      }));
    }
  }

  /** Performs `pairbeat allow`. `new` is for a unit that is about to be added on `node`. */
  async choose({
    unit: name,
    choice,
    node: active,
  }: VerbArguments['chooseForUnit']): Promise<Result<VerbResults['chooseForUnit']>> {
    const node = this.#parts.node();
    const [found] = choice === 'new' ? [] : this.#find(name);
    const unit = found?.unit ?? [unitName(name)].find((one) => choice === 'new' || this.#units().includes(one ?? ''));
    if (unit === undefined) return failure('allow-unknown-unit', { name });
    const former = parseRecord(this.#texts[recordAttribute(unit)])?.data;
    if (choice === 'new' && former !== undefined && former.node !== (active ?? former.node))
      return failure('service-data-recorded', { ...former, unit, active: active ?? '' });
    const isElsewhere = former !== undefined && former.uuid !== node.options.uuid;
    const atPeer = found && node.peer.presence === 'up' ? peerStatementOf(node, found.group)?.ownership : undefined;
    if (choice === 'old-data' && isElsewhere && former.uuid === node.peer.uuid && isHeld(atPeer ?? 'stopped'))
      return failure('allow-unit-runs', { unit, node: node.options.peer });
    // Units that use one folder must use the same copy.
    for (const other of choice === 'old-data' && isElsewhere ? this.#units() : [])
      this.#change(other, ({ data }) => (isDeepStrictEqual(data, former) ? { data: this.#here(data?.folder) } : {}));
    if (choice !== 'old-data') this.#change(unit, () => changes[choice]);
    const stored = await this.#write();
    return stored.ok ? success({ unit, ...(isElsewhere && { left: former }) }) : stored;
  }

  /** `name` is the ID of a resource, or its unit. */
  #find(name: string): { readonly unit: string; readonly group: GroupState }[] {
    return this.#parts.node().groups.flatMap((group) =>
      (group.isShared ? [] : (group.wanted?.resources ?? [])).flatMap((resource) => {
        const unit = unitOfResource(resource);
        const id = resource.kind === 'call' ? group.key : resource.written;
        return unit !== undefined && (name === id || unitName(name) === unit) ? { unit, group } : [];
      }),
    );
  }

  #units(): string[] {
    return Object.keys(this.#texts).map((name) => name.slice(recordPrefix.length));
  }

  #here(folder: string | undefined): UnitRecord['data'] {
    const { uuid, self } = this.#parts.node().options;
    return folder === undefined ? undefined : { uuid, node: self, folder: publicText(folder, 200) };
  }

  /** Such a peer starts a unit on its own copy, so this node cannot know which copy is current. */
  #hasOutdatedPeer(): boolean {
    const { channel, node } = this.#parts;
    // A peer that has just restarted may not have named any capability yet.
    const isKnown = channel.has(readinessCapability) || (channel.isOnline && node().peer.product === 'heartbeat');
    return isKnown && !channel.has(unitRecordsCapability);
  }

  #change(unit: string, choose: (former: UnitRecord) => Omit<UnitRecord, 'serial'>): void {
    const name = recordAttribute(unit);
    const former = parseRecord(this.#texts[name]) ?? { serial: 0 };
    const chosen = { ...former, ...choose(former) };
    if (formatRecord(chosen) === formatRecord(former)) return;
    // A choice of the other host's data must outweigh whatever the data's host changes while it is cut off.
    const step = former.data && chosen.data && former.data.uuid !== chosen.data.uuid ? 1000 : 1;
    this.#set(name, formatRecord({ ...chosen, serial: former.serial + step }));
  }

  #set(name: string, text: string): void {
    const [former, data] = [this.#texts[name], text].map((one) => parseRecord(one)?.data);
    const fields = { unit: name.slice(recordPrefix.length), ...data };
    if (former?.uuid !== data?.uuid)
      this.#parts.log.write('notice', { code: data ? 'unit-stays-with-data' : 'unit-fails-over-again', fields });
    this.#texts[name] = text;
    this.#parts.channel.publish(name, text);
    this.#parts.activity.noteChange();
    if (!this.#isWriting) void this.#write();
  }

  /** Returns the time until a failed write is repeated. */
  #update(): number | undefined {
    for (const unit of this.#hasOutdatedPeer() ? this.#units() : []) this.#change(unit, () => ({ data: undefined }));
    for (const [name, text] of Object.entries(this.#texts)) this.#parts.channel.publish(name, text);
    if (this.#stored === JSON.stringify(this.#texts)) return undefined;
    if (!this.#isWriting) void this.#write();
    return retryMs;
  }

  async #write(): Promise<Result<void>> {
    const text = JSON.stringify(this.#texts);
    this.#isWriting = true;
    const written = await this.#parts.disk.write(fileName, Buffer.from(text));
    this.#isWriting = false;
    if (written.ok) this.#stored = text;
    return written;
  }
}
