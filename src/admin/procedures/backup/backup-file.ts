/** The file of `pairbeat backup`, which is JSON compressed with gzip. */
import { existsSync, lstatSync, realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { type Entry, isSound } from '../../../core/kept-files/entries.ts';
import { productVersion } from '../../../daemon/version.ts';
import { createDurably, removeDurably, renameDurably } from '../../../durable/files.ts';
import { readPlainFile } from '../../../io/files/plain-file.ts';
import { withTrustedPath } from '../../../io/files/trusted-path.ts';
import { digestOf } from '../../../io/kept-files/walk.ts';
import { untrustedInput } from '../../../readiness/trusted-run.ts';
import type { Needs } from '../replace/needs.ts';
import type { Both } from '../runner/running-pair.ts';
import { type Image, savedTree, serverUnits } from './image.ts';

export interface Backup {
  readonly release: string;
  readonly time: string;
  /** The node that has made the backup comes first, also in `images`, which may lack the peer. */
  readonly nodes: Both<string>;
  readonly images: readonly [Image, Image?];
  /** It is absent in haresources mode. */
  readonly cib?: string;
  readonly haCf: string;
  readonly udpport: number;
  readonly witness?: 'etcd' | 'qnetd';
  /** The identities of all hosts that the pair has had. */
  readonly uuids: readonly string[];
  readonly addresses: readonly string[];
  readonly needs: Needs;
  /** The digest of each copied path. */
  readonly copied: Readonly<Record<string, string>>;
  /** The size of each volume's disk, by the volume's ID. */
  readonly megabytes: Readonly<Record<string, number>>;
  /** The resources of haresources that replicate data. */
  readonly replicated: readonly string[];
}

/** An image travels in one line of the connection to its host. */
export const imageBytesMax: number = 7 << 20;
const bytesMax = 48 << 20;

const text = { type: 'string' } as const;
const texts = { type: 'array', items: text } as const;
const entry = {
  type: 'object',
  required: ['name', 'type', 'content', 'owner', 'group', 'mode'],
  properties: { name: text, type: { enum: ['folder', 'file', 'link'] }, content: text, mode: { type: 'integer' } },
} as const;
const image = {
  type: 'object',
  required: ['node', 'host', 'trees', 'contents', 'enabled', 'devices', 'packaged'],
  properties: {
    ...{ node: text, host: text, enabled: texts, devices: texts, packaged: texts },
    contents: { type: 'object', additionalProperties: text },
    trees: { type: 'object', required: ['ha.d'], additionalProperties: { type: 'array', items: entry } },
  },
} as const;
/** Both values go into a unit, and the name also into its path. */
const project = {
  type: 'object',
  required: ['name', 'file'],
  properties: { name: { type: 'string', pattern: '^[\\w-]+$' }, file: { type: 'string', pattern: '^/[^\\n\\r]+$' } },
} as const;
export const parseImage: JsonParser<Image> = jsonParser(image);
const parseRelease: JsonParser<Pick<Backup, 'release'>> = jsonParser({
  type: 'object',
  required: ['format', 'release'],
  properties: { format: { const: 'pairbeat-backup' }, release: text },
});
const parseBackup: JsonParser<Backup> = jsonParser({
  type: 'object',
  required: 'time nodes images haCf udpport uuids addresses needs copied megabytes replicated'.split(' '),
  properties: {
    ...{ time: text, cib: text, haCf: text, addresses: texts, replicated: texts },
    udpport: { type: 'integer' },
    copied: { type: 'object' },
    megabytes: { type: 'object' },
    nodes: { ...texts, minItems: 2, maxItems: 2 },
    images: { type: 'array', items: image, minItems: 1, maxItems: 2 },
    uuids: { type: 'array', items: { type: 'string', pattern: '^[0-9a-f-]+$' } },
    needs: {
      type: 'object',
      required: ['units', 'triggers', 'files', 'devices'],
      properties: {
        units: texts,
        triggers: texts,
        devices: texts,
        watchdog: { type: 'string' },
        projects: { type: 'array', items: project },
      },
    },
  },
});

/** Throws if the bytes are damaged, or expand too far. */
export const expanded = (bytes: Buffer): string => gunzipSync(bytes, { maxOutputLength: bytesMax }).toString();

function isWhole(saved: Image): boolean {
  const { trees, contents, enabled } = saved;
  const hasContent = ({ type, content }: Entry): boolean =>
    type !== 'file' || digestOf(Buffer.from(contents[content] ?? '', 'base64')) === content;
  const isPlaced = ([key, entries]: [string, readonly Entry[]]): boolean =>
    savedTree.test(key) && isSound(entries) && entries.every(hasContent);
  return (
    JSON.stringify(saved).length <= imageBytesMax &&
    Object.entries(trees).every(isPlaced) &&
    enabled.every((unit) => serverUnits.includes(unit))
  );
}

/** A backup chooses the key and the hooks. If no other user can change any step of its path, none can exchange it after the check. */
export function readBackup(file: string): Result<Backup> {
  const reason = untrustedInput({ paths: [resolve(file)] })?.reason;
  if (reason === undefined) return decodeBackup(file);
  return existsSync(file)
    ? failure('restore-file-untrusted', { file, reason })
    : failure('file-not-readable', { path: file, error: 'ENOENT' });
}

function decodeBackup(file: string): Result<Backup> {
  let json: string;
  try {
    json = expanded(readPlainFile(realpathSync(file), bytesMax)!);
  } catch (error) {
    const { code = '', message } = error as NodeJS.ErrnoException;
    return /^(Z_|ERR_BUFFER)/.test(code)
      ? failure('restore-file-unusable', { file })
      : failure('file-not-readable', { path: file, error: code || message });
  }
  const [head, parsed] = [parseRelease(json), parseBackup(json)];
  if (head.ok && head.value.release.localeCompare(productVersion, 'en', { numeric: true }) > 0)
    return failure('restore-file-newer', { file, release: head.value.release, version: productVersion });
  const isUsable = head.ok && parsed.ok && parsed.value.images.every((one) => isWhole(one!));
  return isUsable ? parsed : failure('restore-file-unusable', { file });
}

/** Returns the time of a backup that has both hosts, unless another user could have written it. */
export function completeSince(file: string): string | undefined {
  const backup =
    lstatSync(file, { throwIfNoEntry: false })?.uid === process.geteuid?.() ? decodeBackup(file) : undefined;
  return backup?.ok && backup.value.images.length === 2 ? backup.value.time : undefined;
}

/** An earlier backup stays until the new one is on the disk, and beside it if only it has the peer. Its owner does not get the new one. */
export function writeBackup(file: string, backup: Backup): Result<void> {
  try {
    const named = lstatSync(file, { throwIfNoEntry: false });
    if (named?.isSymbolicLink() && named.uid !== process.geteuid?.()) throw new Error('it is a link of another user');
    withTrustedPath(file, ({ path }) => {
      if (lstatSync(path, { throwIfNoEntry: false })?.isFile() === false) throw new Error('it is not a regular file');
      const temporary = `${path}.${process.pid}.new`;
      try {
        createDurably(temporary, gzipSync(JSON.stringify({ format: 'pairbeat-backup', ...backup })), 0o600);
        if (!backup.images[1] && completeSince(path)) renameDurably(path, `${path}.complete`);
        renameDurably(temporary, path);
      } finally {
        removeDurably(temporary);
      }
    });
    return success(undefined);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    return failure('file-not-writable', { path: file, error: code ?? message });
  }
}
