/**
 * Remembers this node's failed starts and drills until it has succeeded with the resource, or until a cleanup. Unlike
 * fail counts, the records outlast a timeout and a reboot, and only the status reads them.
 */

import { publicText } from '../../core/base/public-text.ts';
import type { Problem } from '../../core/base/result.ts';
import { usPerMs } from '../../core/base/types.ts';
import type { ResourceConfiguration } from '../../core/config/configuration.ts';
import { instanceOf } from '../../core/config/crm-configuration.ts';
import { isRepairAuthor } from '../../core/node/commands.ts';
import { matchesResourceName } from '../../core/node/crm/cleanup.ts';
import { findGroup } from '../../core/node/groups/find-group.ts';
import { resourceId } from '../../core/node/groups/resource-lists.ts';
import { type Message, textOf } from '../../core/transport/codec/message.ts';
import type { Disk } from '../../ports/disk.ts';
import type { Log } from '../../ports/log.ts';
import type { VerbArguments } from '../../protocol/schemas.ts';
import type { EarlierFailure } from '../../protocol/status.ts';
import type { Activity } from '../activity.ts';
import type { DriverJournal } from '../driver/driver-ports.ts';
import type { PeerChannel } from '../peer/channel.ts';
import { CoalescingWriter } from '../state/coalescing-writer.ts';
import { FailureExchange, repeatMs } from './exchange.ts';
import { type FailureRecord, isOver, parseRecords, recordsFile, recordsMax, resourceOf } from './records.ts';
import { type RepairParts, watchRecovery, watchRepairs } from './repairs.ts';

export interface EarlierFailuresParts extends RepairParts {
  readonly channel: PeerChannel;
  /** It must not share its queue of writes with the records for which a failover waits. */
  readonly disk: Pick<Disk, 'read' | 'write'>;
  readonly activity: Activity;
  readonly log: Log;
  readonly maskOutput?: (text: string) => string;
  /** Returns what the resource's unit has logged since that date. */
  readonly readError: (resource: ResourceConfiguration, sinceMs: number) => Promise<string | undefined>;
}

/** The recovery goes first, and journald needs a moment for the last lines. */
const errorDelayMs = 500;
const errorLengthMax = 300;

export class EarlierFailures {
  readonly #parts: EarlierFailuresParts;
  readonly #exchange: FailureExchange;
  readonly #writer: CoalescingWriter;
  #records: readonly FailureRecord[] = [];
  #stored: string | undefined = '[]';
  /** It is undefined before `begin` has read the file, and after `close`. */
  #stopFollowing: (() => void) | undefined;

  constructor(parts: EarlierFailuresParts) {
    this.#parts = parts;
    this.#exchange = new FailureExchange(parts);
    this.#writer = new CoalescingWriter((name, bytes, done) => void parts.disk.write(name, bytes).then(done));
    parts.channel.listen('failures', (topic, message) => this.#receive(topic, message));
  }

  /** A damaged file counts as empty. */
  async begin(): Promise<void> {
    const { disk, activity } = this.#parts;
    const read = await disk.read(recordsFile);
    const stored = parseRecords(read.ok ? new TextDecoder().decode(read.value) : '');
    const retryRepaired = watchRepairs(this.#parts);
    const repeatFailedStops = watchRecovery(this.#parts);
    const run = (): number | undefined => {
      retryRepaired();
      repeatFailedStops();
      if (this.#records.length === 0 && this.#stored === '[]') return undefined;
      this.#publish();
      return repeatMs;
    };
    this.#stopFollowing = activity.follow({ intervalMs: 2000, run });
    if (!stored.ok) return;
    this.#stored = JSON.stringify(stored.value);
    for (const record of [...this.#records, ...stored.value].reverse()) this.#add(record);
    this.#dropEnded();
  }

  close(): void {
    this.#stopFollowing?.();
    this.#stopFollowing = undefined;
  }

  /** The failures of both nodes. */
  list(): EarlierFailure[] {
    const { node: state } = this.#parts.engine;
    const shown = (node: string, records: readonly FailureRecord[]): EarlierFailure[] =>
      records.flatMap((record) => {
        const { kind, group, error } = record;
        const written = resourceOf(state, record)?.written;
        if (written === undefined) return [];
        const key = instanceOf(group);
        const start = key === group ? 'start' : 'promotion';
        const resource = state.crm === undefined ? written : key;
        return [{ node, key, resource, kind: kind === 'start' ? start : 'drill', ...(error && { error }) }];
      });
    return [...shown(state.options.self, this.#records), ...shown(state.options.peer, this.#exchange.peerRecords)];
  }

  wrapJournal(journal: DriverJournal): DriverJournal {
    return {
      ...journal,
      effect: (nowUs, effect) => {
        journal.effect(nowUs, effect);
        if (effect.type === 'log') this.#onLog(effect.message);
      },
      settled: (nowUs) => {
        journal.settled(nowUs);
        if (this.#records.length > 0) this.#dropEnded();
      },
    };
  }

  recordDrill({ results = [] }: VerbArguments['recordDrill']): void {
    const { self, peer } = this.#parts.engine.node.options;
    for (const { node, resource, result } of results)
      if (node === self) this.#onDrill(resource, result);
      else if (node === peer) this.#parts.channel.notify('failures', 'drill', { resource, result });
  }

  #receive(topic: string, message: Message): void {
    const [resource = '', result = ''] = ['resource', 'result'].map((name) => textOf(message, name));
    if (topic === 'list' && this.#exchange.receiveList(message)) this.#parts.activity.noteChange();
    else if (topic === 'drill') this.#onDrill(resource, result);
    else if (topic === 'cleanup') this.#onPeersCleanup(resource);
  }

  #onLog({ code, fields }: Problem): void {
    const { node } = this.#parts.engine;
    if (code === 'operation-failed') {
      if (fields['action'] === 'start' && fields['outcome'] !== 'unknown') this.#onFailure(fields, 'start');
    } else if (code === 'resource-failed' || code === 'crm-resource-failed') this.#onFailure(fields, 'monitor');
    else if (code === 'device-returned') this.#drop(({ group, kind }) => group === fields['group'] && kind === 'start');
    else if (code === 'cleanup-done' && !isRepairAuthor(fields['who'])) {
      const resource = String(fields['group']);
      this.#drop(({ group }) => this.#isNamed(group, resource));
      // In crm mode, the core forwards the cleanup.
      if (node.crm === undefined && fields['who'] !== node.options.peer)
        setImmediate(() => this.#parts.channel.notify('failures', 'cleanup', { resource }));
    }
  }

  #onFailure(fields: Problem['fields'], operation: 'start' | 'monitor'): void {
    const { engine, nowUs, readError } = this.#parts;
    const group = findGroup(engine.node, String(fields['group']));
    const at = group?.configuration.resources.findIndex(({ written }) => written === fields['resource']) ?? -1;
    const resource = group?.configuration.resources[at];
    // An address that the unheard peer still had is no fault of this node.
    if (group === undefined || resource === undefined || group.wasRefusedAlone === true) return;
    // The start of a unit of Type=simple succeeds even if its program exits at once.
    const hasDiedAtOnce = /^systemd\b/.test(resource.type) && (group.monitor.watches[at]?.resultCount ?? 0) <= 2;
    if (operation === 'monitor' && !hasDiedAtOnce) return;
    const error = this.#masked(String(fields['reason']));
    const record: FailureRecord = { kind: 'start', group: group.key, id: resourceId(resource), error };
    this.#add(record);
    const sinceMs = Date.now() - (nowUs() - Math.max(group.decidedUs, group.monitor.restartedUs)) / usPerMs;
    setTimeout(async () => {
      const logged = this.#records.includes(record) ? await readError(resource, sinceMs) : undefined;
      if (logged !== undefined && this.#records.includes(record)) this.#add({ ...record, error: this.#masked(logged) });
    }, errorDelayMs).unref();
  }

  /** `name` is the key of a resource, or an address. */
  #onDrill(name: string, result: string): void {
    const { node } = this.#parts.engine;
    const key = node.options.crm?.resources.find(({ address, watchedAddress }) =>
      hasAddress(address ?? watchedAddress, name),
    )?.id;
    const group =
      findGroup(node, key ?? name) ??
      node.groups.find(({ configuration }) => configuration.resources.some(({ args }) => hasAddress(args[0], name)));
    if (group === undefined) return;
    const place = { group: group.key, id: resourceId(group.configuration.resources[0]) };
    if (result === 'answered') this.#drop((record) => record.group === group.key && record.kind === 'request');
    else if (result === 'unanswered') this.#add({ kind: 'request', ...place });
    else if (!this.#records.some((record) => instanceOf(record.group) === group.key))
      this.#add({ kind: 'drill', ...place });
    this.#dropEnded();
  }

  /** A failed stop is left alone, because its cleanup is a confirmation that only this node's administrator can give. */
  #onPeersCleanup(name: string): void {
    const { engine, driver } = this.#parts;
    this.#drop(({ group }) => this.#isNamed(group, name));
    for (const { key, ownership } of engine.node.groups)
      if (ownership === 'startFailed' && this.#isNamed(key, name))
        void driver().command({ verb: 'cleanup', group: key }, engine.node.options.peer);
  }

  #isNamed(group: string, name: string): boolean {
    return name === 'all' || matchesResourceName(this.#parts.engine.node, group, name);
  }

  #masked(text: string): string {
    return publicText(this.#parts.maskOutput?.(text) ?? text, errorLengthMax);
  }

  #add(record: FailureRecord): void {
    const isSame = ({ group, kind }: FailureRecord): boolean =>
      group === record.group && (kind === 'request') === (record.kind === 'request');
    this.#replace([record, ...this.#records.filter((other) => !isSame(other))].slice(0, recordsMax));
  }

  #dropEnded(): void {
    this.#drop((record) => isOver(this.#parts.engine.node, record));
  }

  #drop(hasEnded: (record: FailureRecord) => boolean): void {
    if (this.#records.some(hasEnded)) this.#replace(this.#records.filter((record) => !hasEnded(record)));
  }

  #replace(records: readonly FailureRecord[]): void {
    this.#records = records;
    this.#parts.activity.noteChange();
    setImmediate(() => this.#records === records && this.#publish());
  }

  #publish(): void {
    if (this.#stopFollowing === undefined) return;
    this.#exchange.sendList(this.#records);
    const text = JSON.stringify(this.#records);
    if (text === this.#stored) return;
    const isRetry = this.#stored === undefined;
    this.#stored = text;
    this.#writer.write(recordsFile, Buffer.from(text), (written) => {
      if (written.ok) return;
      this.#stored = undefined;
      if (!isRetry) this.#parts.log.write('error', written.problem);
    });
  }
}

const hasAddress = (written: string | undefined, address: string): boolean => written?.split('/')[0] === address;
