/** Searches a lab host for planted secrets: in its files, in the arguments of its processes, and in any given text. */
import { lstatSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Host } from '../../../src/demo/lab/host.ts';

/** Every planted secret has this form, with the place where it was planted in the middle. */
export const planted = (place: string): string => `Zq7-${place}-x9Kv`;
const plantedPattern = /Zq7-[a-z]+/g;

/** Returns a line for each secret in the content. Archives are unpacked, and so are the journal's byte arrays. */
export function leaksIn(where: string, content: string | Buffer): readonly string[] {
  const isPacked = Buffer.isBuffer(content) && content[0] === 0x1f && content[1] === 0x8b;
  if (isPacked) return leaksIn(where, gunzipSync(content));
  const text = content.toString();
  const bytes = Array.from(text.matchAll(/"\$bytes":"([^"]*)"/g), (match) => Buffer.from(match[1]!, 'base64'));
  const found = new Set([text, ...bytes.map(String)].flatMap((part) => part.match(plantedPattern) ?? []));
  const around = (secret: string): string => text.slice(Math.max(0, text.indexOf(secret) - 80), text.indexOf(secret));
  return [...found].map((secret) => `${where}: ${secret} after ${JSON.stringify(around(secret))}`);
}

/** Logs and the journal may hold no secret whatever their mode. Any other file may if only root can read it. */
const isRecord = (path: string): boolean => /^\/var\/log\/|\/journal\/|\.log(\.\d+)?$/.test(path);

export function leaksInFiles(host: Host): readonly string[] {
  const walk = (path: string, isReachable: boolean): readonly string[] => {
    try {
      const status = lstatSync(host.path(path));
      const allows = (bits: number): boolean =>
        isReachable && (status.uid !== process.getuid?.() || (status.mode & bits) !== 0);
      if (status.isDirectory())
        return readdirSync(host.path(path)).flatMap((name) => walk(join(path, name), allows(0o011)));
      const isChecked = status.isFile() && (isRecord(path) || allows(0o044));
      return isChecked ? leaksIn(`${host.name}:${path}`, readFileSync(host.path(path))) : [];
    } catch (error) {
      // The daemon replaces files while they are read.
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
      throw error;
    }
  };
  // A trailing slash follows the link through which the lab reaches the directory.
  return ['/run/', '/var/lib/heartbeat/', '/var/log/'].flatMap((top) => walk(top, true));
}

export const leaksInArguments = (host: Host): readonly string[] =>
  host.processes().flatMap(({ argv }) => leaksIn(`${host.name}: arguments of ${argv[0]}`, argv.join(' ')));
