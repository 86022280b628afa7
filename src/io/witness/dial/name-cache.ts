/**
 * Keeps the last addresses of the witness's host names, so that no request waits for a name server. Lookups run in the
 * background, and one that fails changes nothing. An outdated address is safe, because a vote counts only from the
 * source on which both nodes have agreed.
 */
import { ADDRCONFIG } from 'node:dns';
import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import { jsonParser } from '../../../core/base/json.ts';
import type { Disk } from '../../../ports/disk.ts';

export type Resolve = (name: string) => Promise<readonly string[]>;

interface Entry {
  addresses: readonly string[];
  lookup: Promise<void> | undefined;
  lookedUpMs: number;
}

const addressesFile = 'witness-addresses.json';
const addressesMax = 16;
/** The shortest time between two lookups of a name with known addresses: for a new connection, and without one. */
const intervalMs = { connecting: 1000, idle: 30_000 };

const parseStored = jsonParser({
  type: 'object',
  properties: { names: { type: 'object', additionalProperties: { type: 'array', items: { type: 'string' } } } },
  required: ['names'],
});

const resolveBySystem: Resolve = async (name) =>
  (await lookup(name, { all: true, hints: ADDRCONFIG })).map(({ address }) => address);

const isSameSet = (one: readonly string[], other: readonly string[] = []): boolean =>
  one.toSorted().join() === other.toSorted().join();

export class NameCache {
  readonly #disk: Disk | undefined;
  readonly #resolve: Resolve;
  readonly #entries = new Map<string, Entry>();
  readonly #loaded: Promise<void>;
  /** The content of the file. */
  #stored = new Map<string, readonly string[]>();

  /** @param disk - keeps the addresses for a later process. */
  constructor(disk?: Disk, resolve: Resolve = resolveBySystem) {
    this.#disk = disk;
    this.#resolve = resolve;
    this.#loaded = this.#load();
  }

  get isLookingUp(): boolean {
    return [...this.#entries.values()].some((entry) => entry.lookup !== undefined);
  }

  /** Waits for a lookup only if the name has never been resolved. The list is empty if that lookup fails. */
  async addressesOf(host: string): Promise<readonly string[]> {
    if (isIP(host) !== 0) return [host];
    const entry = this.#entries.get(host) ?? { addresses: [], lookup: undefined, lookedUpMs: -Infinity };
    this.#entries.set(host, entry);
    this.#lookUp(host, entry, this.isUnresolved(host) ? 0 : intervalMs.connecting);
    // Either the disk or the name server may hang.
    if (this.isUnresolved(host)) await Promise.race([this.#loaded, entry.lookup]);
    if (this.isUnresolved(host)) await Promise.all([this.#loaded, entry.lookup]);
    return this.#known(host);
  }

  /** Returns whether the name has been asked for, and has no address yet. */
  isUnresolved(host: string): boolean {
    return this.#entries.has(host) && this.#known(host).length === 0;
  }

  /** Keeps the addresses current while a connection lasts. */
  refresh(): void {
    for (const [name, entry] of this.#entries) this.#lookUp(name, entry, intervalMs.idle);
  }

  #known(name: string): readonly string[] {
    const found = this.#entries.get(name)?.addresses ?? [];
    return found.length > 0 ? found : (this.#stored.get(name) ?? []);
  }

  /** A lookup cannot be cancelled, and occupies a thread. So each name has at most one. */
  #lookUp(name: string, entry: Entry, afterMs: number): void {
    if (entry.lookup !== undefined || performance.now() - entry.lookedUpMs < afterMs) return;
    const finish = (addresses: readonly string[]): void => {
      entry.lookup = undefined;
      entry.lookedUpMs = performance.now();
      if (addresses.length > 0) entry.addresses = addresses.slice(0, addressesMax);
      void this.#loaded.then(() => this.#store());
    };
    entry.lookup = this.#resolve(name).then(finish, () => finish([]));
  }

  /** A damaged file only costs a lookup. */
  async #load(): Promise<void> {
    const read = await this.#disk?.read(addressesFile);
    if (read?.ok !== true || read.value === undefined) return;
    const parsed = parseStored(Buffer.from(read.value).toString());
    if (!parsed.ok) return;
    for (const [name, addresses] of Object.entries(parsed.value.names))
      this.#stored.set(name, addresses.filter((address) => isIP(address) !== 0).slice(0, addressesMax));
  }

  /** A write that fails is repeated after the next lookup. */
  async #store(): Promise<void> {
    const current = [...this.#entries.keys()].map((name) => [name, this.#known(name)] as const);
    if (current.every(([name, addresses]) => isSameSet(addresses, this.#stored.get(name)))) return;
    const content = JSON.stringify({ names: Object.fromEntries(current) });
    const written = await this.#disk?.write(addressesFile, Buffer.from(content));
    if (written?.ok === true) this.#stored = new Map(current);
  }
}
