/**
 * Keeps the weight and site of each node in the file `hostcache` of the state directory, in Heartbeat 3's format
 * `name<TAB>uuid<TAB>weight<TAB>site`. The file `delhostcache` lists the nodes that were deleted and have not been seen
 * since. The values affect no decision in a pair; they exist for commands and scripts that query them. They are updated
 * from the `setweight` and `setsite` messages of either node.
 */

import { join } from 'node:path';
import { type Result, success } from '../../core/base/result.ts';
import type { ClusterEvent } from '../../core/node/effects.ts';
import { type FileOperations, fileProblem, realFileOperations } from '../../io/files/file-operations.ts';
import { plainTextOf } from '../../io/files/plain-file.ts';
import type { Log } from '../../ports/log.ts';

export interface WeightAndSite {
  readonly weight: number;
  /** Empty if no site has been set. */
  readonly site: string;
}

export interface HostCache {
  weightAndSiteOf(node: string): WeightAndSite;
  /** Applies `setweight` and `setsite` messages, and restores a deleted node that reappears. */
  onClusterEvent(event: ClusterEvent): void;
  /** Discards the node's weight and site, and adds it to the deleted nodes. */
  remove(node: string): void;
  /** Resolves when all pending writes have finished or have failed and been logged. */
  settled(): Promise<void>;
}

export interface HostCacheOptions {
  readonly stateDir: string;
  readonly nodes: readonly string[];
  /** Returns a node's UUID as 32 hexadecimal digits, or an empty string if it is not known yet. */
  readonly uuidOf: (node: string) => string;
  readonly log: Log;
  readonly files?: FileOperations;
  readonly onSave?: (saved: Promise<Result<void>>) => void;
}

/** Heartbeat's defaults. */
export const defaultWeightAndSite: WeightAndSite = { weight: 100, site: '' };

export const weightMax = 1_000_000;
export const sitePattern = /^[^\s\u0000-\u001f\u007f]{1,100}$/u;

const bytesMax = 64 * 1024;

export function createHostCache(options: HostCacheOptions): HostCache {
  const { stateDir, nodes, log, files = realFileOperations } = options;
  const path = join(stateDir, 'hostcache');
  const removedPath = join(stateDir, 'delhostcache');
  const byNode = new Map<string, WeightAndSite>();
  const removed = new Set<string>();
  /** The UUIDs from the files, which are used until a node has been heard. */
  const uuids = new Map<string, string>();
  const uuidOf = (name: string): string => options.uuidOf(name) || (uuids.get(name) ?? '');
  /** The last queued write. Each waits for the one before, so that older content never replaces newer. */
  let writing: Promise<void> = Promise.resolve();

  for (const { name, uuid, weightAndSite } of readLines(path)) {
    if (!nodes.includes(name)) continue;
    byNode.set(name, weightAndSite);
    uuids.set(name, uuid);
  }
  for (const { name, uuid } of readLines(removedPath)) {
    removed.add(name);
    uuids.set(name, uuid);
  }

  function readLines(file: string): ReturnType<typeof parseHostCache>['entries'] {
    const { entries, ignored } = parseHostCache(plainTextOf(file, bytesMax));
    if (ignored > 0) log.write('warning', { code: 'host-cache-unreadable', fields: { file, lines: ignored } });
    return entries;
  }

  function save(): void {
    const line = (name: string): string => {
      const { weight, site } = byNode.get(name) ?? defaultWeightAndSite;
      return `${name}\t${withDashes(uuidOf(name))}\t${weight}\t${site}\n`;
    };
    // The format requires a UUID, so the values of a node that was never heard are kept only in memory.
    const kept = nodes.filter((name) => !removed.has(name) && uuidOf(name) !== '');
    const contents: [string, string][] = [
      [path, kept.map(line).join('')],
      [removedPath, [...removed].map(line).join('')],
    ];
    const saved = writing.then(async () => {
      const results: Result<void>[] = [];
      for (const [file, text] of contents) results.push(await replace(file, text));
      return results.find(({ ok }) => !ok) ?? success(undefined);
    });
    writing = saved.then(() => undefined);
    options.onSave?.(saved);
  }

  async function replace(file: string, text: string): Promise<Result<void>> {
    try {
      await files.writeSynced(`${file}.new`, Buffer.from(text));
      await files.rename(`${file}.new`, file);
      await files.syncDirectory(stateDir);
      return success(undefined);
    } catch (error) {
      const problem = fileProblem(error, file);
      log.write('error', problem);
      return { ok: false, problem };
    }
  }

  return {
    weightAndSiteOf: (node) => byNode.get(node) ?? defaultWeightAndSite,
    onClusterEvent({ fields }) {
      // The fields of a Heartbeat message: `t` is its type, `src` its sender, and `st` the sender's status.
      const { t: type, src = '', st = '' } = fields;
      // A deleted node that is alive again no longer counts as deleted.
      if (type === 'status' && st !== 'dead' && removed.delete(src)) save();
      const name = (fields['node'] ?? '').toLowerCase();
      if (!nodes.includes(name)) return;
      const weightAndSite = applyMessage(byNode.get(name) ?? defaultWeightAndSite, fields);
      if (weightAndSite === undefined) return;
      byNode.set(name, weightAndSite);
      removed.delete(name);
      save();
    },
    remove(node) {
      byNode.delete(node);
      removed.add(node);
      save();
    },
    settled: () => writing,
  };
}

/**
 * Returns the values after a `setweight` or `setsite` message, or undefined for any other message or an invalid value.
 */
function applyMessage(weightAndSite: WeightAndSite, fields: ClusterEvent['fields']): WeightAndSite | undefined {
  const { t: type, weight = '', site = '' } = fields;
  if (type === 'setweight' && isWeight(weight)) return { ...weightAndSite, weight: Number(weight) };
  if (type === 'setsite' && sitePattern.test(site)) return { ...weightAndSite, site };
  return undefined;
}

export const isWeight = (text: string): boolean => /^\d{1,7}$/.test(text) && Number(text) <= weightMax;

/** Parses the file, and counts the invalid lines. Weight and site may be missing, as in files of older versions. */
export function parseHostCache(text: string): {
  readonly entries: { readonly name: string; readonly uuid: string; readonly weightAndSite: WeightAndSite }[];
  readonly ignored: number;
} {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  const entries = lines.flatMap((line) => {
    const [name = '', uuid = '', weight = String(defaultWeightAndSite.weight), site = ''] = line.split('\t');
    const hex = uuid.replaceAll('-', '').toLowerCase();
    if (!/^[^\s]{1,100}$/.test(name) || !/^[0-9a-f]{32}$/.test(hex) || !isWeight(weight)) return [];
    if (site !== '' && !sitePattern.test(site)) return [];
    return [{ name: name.toLowerCase(), uuid: hex, weightAndSite: { weight: Number(weight), site } }];
  });
  return { entries, ignored: lines.length - entries.length };
}

/** Formats a UUID in the 8-4-4-4-12 form of RFC 9562. */
function withDashes(uuid: string): string {
  const hex = uuid.padEnd(32, '0');
  return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join('-');
}
