/** The check that compares each resource's configuration with the peer's, and with what the running service has loaded. */
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { type Checked, type CheckRequest, isNamedBy, type ReadinessFinding } from '../../protocol/readiness.ts';
import type { Check, CheckContext, CheckResult, Host } from '../check.ts';
import { keptFileTest } from '../host/files-check.ts';
import { digestsOf, type HostWords } from './content.ts';
import {
  differenceFinding,
  keyed,
  listOf,
  nextRecord,
  publicNames,
  type Statement,
  statementOf,
  unequalNames,
} from './differences.ts';
import { type ContentCache, type FileWalk, itemsMax } from './file-walk.ts';
import { itemsOf } from './items.ts';
import { type ComparisonRecord, ignoredAfter, type ResourceRecord, readRecord, writeRecord } from './record.ts';
import { runtimeChanges } from './runtime-changes.ts';
import { type Edit, type Loaded, nextLoaded, unloadedEdits } from './unloaded.ts';

type Settings = Pick<CheckRequest, 'digestKeys' | 'acceptance'>;

interface ForPeer {
  /** It identifies the key, because the nodes use different ones during a rotation. */
  readonly key: string;
  readonly resources: Record<string, Statement>;
}

interface Memory {
  readonly cache: ContentCache;
  /** The edits up to this time are reported. */
  readonly dueMs: number;
  readonly loaded: Record<string, Loaded>;
}

const parseForPeer: JsonParser<ForPeer> = jsonParser({
  type: 'object',
  required: ['key', 'resources'],
  properties: {
    resources: {
      type: 'object',
      additionalProperties: { type: 'object', required: ['digests', 'changed', 'accepted', 'skipped'] },
    },
  },
});
const parseMemory: JsonParser<Memory> = jsonParser({ type: 'object', required: ['cache', 'dueMs', 'loaded'] });

/** The time that an administrator gets between an edit and its reload. */
const reloadGraceMs = 10_000;

export const comparisonCheck = (settings: Settings): Check => ({
  name: 'comparison',
  run: (context) => new Comparison(context, settings).run(),
});

class Comparison {
  readonly #context: CheckContext;
  readonly #settings: Settings;
  readonly #stored: ComparisonRecord;
  readonly #records: Record<string, ResourceRecord>;
  readonly #ignored: readonly string[];
  readonly #peer: ForPeer | undefined;
  readonly #statements: Record<string, Statement> = {};
  readonly #checked: Checked[] = [];
  readonly #findings: ReadinessFinding[] = [];

  constructor(context: CheckContext, settings: Settings) {
    this.#context = context;
    this.#settings = settings;
    this.#stored = readRecord(context.directories.stateDir);
    this.#records = { ...this.#stored.resources };
    this.#ignored = ignoredAfter(settings.acceptance, this.#stored.ignored);
    const peer = parseForPeer(context.fromPeer ?? '');
    this.#peer = peer.ok ? peer.value : undefined;
  }

  async run(): Promise<CheckResult> {
    const context = this.#context;
    const parsed = parseMemory(context.memory ?? '');
    const former = parsed.ok ? parsed.value : undefined;
    const dueMs = Math.max(former?.dueMs ?? 0, Date.now() - (context.isRequested ? 0 : reloadGraceMs));
    const memory: Memory = { cache: {}, dueMs, loaded: {} };
    const earlier = (!context.isRequested && former?.cache) || {};
    const parts = { ...context, words: hostWords(context), earlier, cache: memory.cache };
    const inputs: string[] = [];
    let room = itemsMax;
    for (const resource of context.resources) {
      const { id } = resource;
      const walk = itemsOf(context, resource, parts);
      if (walk === undefined) continue;
      for (const service of context.services.filter((one) => one.id === id))
        for (const [name, value] of await runtimeChanges(service, context)) walk.items.set(name, digestsOf(value));
      if (walk.items.size > room) {
        this.#findings.push({
          resource: id,
          level: 'note',
          text: `The hosts are not compared, because the resources have more than ${itemsMax} files and settings.`,
        });
        continue;
      }
      room -= walk.items.size;
      inputs.push(...[...walk.items.keys()].filter((name) => name.startsWith('/')));
      this.#findExpired(id, walk);
      const differing = this.#compare(id, walk);
      const isReported = ({ path, atMs }: Edit): boolean => !differing.includes(path) && Math.floor(atMs) <= dueMs;
      memory.loaded[id] = await this.#findEdits(id, walk, former?.loaded[id], isReported);
    }
    this.#store();
    const forPeer: ForPeer = { key: keyed(this.#settings.digestKeys[0] ?? '', ''), resources: this.#statements };
    return {
      checked: this.#checked,
      findings: this.#findings,
      memory: JSON.stringify(memory),
      forPeer: JSON.stringify(forPeer),
      inputs,
    };
  }

  /** Returns the names that it has reported. */
  #compare(id: string, walk: FileWalk): string[] {
    const { digestKeys } = this.#settings;
    if (digestKeys[0] === undefined) return [];
    const peerKey = digestKeys.find((key) => keyed(key, '') === this.#peer?.key);
    const theirs = this.#peer?.resources[id];
    const unequal = peerKey && theirs && unequalNames(statementOf(walk, undefined, peerKey), theirs);
    if (unequal) this.#records[id] = nextRecord(walk, this.#records[id], unequal, (name) => this.#decide(name));
    const ours = statementOf(walk, this.#records[id], digestKeys[0]);
    this.#statements[id] = ours;
    if (!unequal || theirs === undefined) return [];
    const isKept = keptFileTest(this.#context);
    const uncopied = unequal.filter((name) => !isKept(name));
    const open = uncopied.filter(
      (name) => !this.#isIgnored(name) && ![ours, theirs].every(({ accepted }) => accepted.includes(name)),
    );
    const accepted = uncopied.filter((name) => !open.includes(name));
    this.#checked.push({
      resource: id,
      what: `comparison of the hosts${accepted.length > 0 ? ` (accepted: ${listOf(accepted)})` : ''}`,
    });
    if (open.length > 0)
      this.#findings.push(differenceFinding(id, open, { [this.#context.self]: ours, [this.#context.peer]: theirs }));
    return open;
  }

  async #findEdits(
    id: string,
    { items }: FileWalk,
    loaded: Loaded | undefined,
    isReported: (edit: Edit) => boolean,
  ): Promise<Loaded> {
    const services = this.#context.services.filter((service) => service.id === id && service.isActive);
    const edits = (await unloadedEdits(services, items, loaded)).filter(
      ({ path }) => this.#decide(path) !== true && !this.#isIgnored(path),
    );
    const paths = edits.filter(isReported).map(({ path }) => path);
    const advice =
      'Reload or restart the service. If it has read the change by itself, run "pairbeat readiness accept".';
    const text = `The service has not been reloaded since the edit of ${listOf(paths)}, so a failover would start an untried configuration. ${advice}`;
    if (paths.length > 0) this.#findings.push({ resource: id, level: 'warning', text, edits: publicNames(paths) });
    return nextLoaded(items, loaded, edits);
  }

  #findExpired(resource: string, { items }: FileWalk): void {
    for (const [path, { expiresMs }] of items) {
      if (expiresMs === undefined || expiresMs > Date.now() || this.#isIgnored(path)) continue;
      const day = new Date(expiresMs).toISOString().slice(0, 10);
      this.#findings.push({
        resource,
        level: 'warning',
        subject: path,
        text: `The certificate ${path} expired on ${day}, so clients may refuse it. Renew it.`,
      });
    }
  }

  #decide(item: string): boolean | undefined {
    const { scope, names = [] } = this.#settings.acceptance ?? {};
    const isMeant = names.length === 0 || names.some((name) => isNamedBy(name, item));
    return scope !== undefined && isMeant ? scope === 'present' : undefined;
  }

  #isIgnored(item: string): boolean {
    return this.#ignored.some((name) => isNamedBy(name, item));
  }

  #store(): void {
    const record = { resources: this.#records, ignored: this.#ignored };
    try {
      if (JSON.stringify(record) !== JSON.stringify(this.#stored))
        writeRecord(this.#context.directories.stateDir, record);
    } catch (error) {
      // On a full disk the comparison goes on, but a command must not report a success.
      if (this.#settings.acceptance !== undefined) throw error;
    }
  }
}

export function hostWords({ self, peer, localAddresses, clusterAddresses }: Host): HostWords {
  const addresses = localAddresses.filter(
    ({ device, address }) => device !== 'lo' && !clusterAddresses.includes(address),
  );
  const names: [string, string][] = [
    [self, '<self>'],
    [peer, '<peer>'],
  ];
  return new Map([
    ...addresses.map(({ address }): [string, string] => [address, '<address>']),
    ...names.sort(([left], [right]) => right.length - left.length),
  ]);
}
