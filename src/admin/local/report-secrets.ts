/**
 * Finds the secrets that `pairbeat report` must mask, apart from those of the CIB (`report-cib.ts`). Logs and journals of
 * an older release can contain any of them.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  isSecretName,
  maskEmbeddedSecrets,
  maskedValue,
  secretsInRecipient,
  secretsInValue,
} from '../../core/base/secret.ts';
import { withoutWitnessPassword } from '../../core/config/syntax/mask-secrets.ts';
import { attributesInEvent } from '../../core/node/attributes/attributes-in-event.ts';
import type { NodeEvent } from '../../core/node/events.ts';
import { nameOfFile } from '../../io/files/attribute-files.ts';
import { openJournal } from '../../io/journal/read.ts';

/**
 * The lines of ha.cf and pairbeat.conf whose remainder is secret: the URL of `alert_webhook`, the value of `env`, and the
 * parameters of a fence device. They may be commented out, or quoted after `12 |` by `pairbeat check`.
 */
const secretLine =
  /^((?:[ \t]*\d+ \|)?[ \t#]*(?:alert_webhook[ \t]+(?=\w+:)|env[ \t]+\w+[= \t][ \t]*|stonith(?:_host)?[ \t]+\S+[ \t]+\S+[ \t]+))(\S.*)$/gim;
/** The arguments of a `check` or `notify` program may hold a password in any form. */
const programArguments =
  /^((?:[ \t]*\d+ \|)?[ \t#]*(?:check|notify)[ \t]+\S+[ \t]+(?:[\w.-]+=\S*[ \t]+)*["']?\/\S+[ \t]+)\S.*$/gm;
/** Programs also print a secret in this way: `password: VALUE`. */
const labelled = /\b([\w-]{1,64})(:[ \t]+)(?=([^\s:"]+))\3(?!:)/g;

/** Masks what looks like a secret. This also covers lines that the daemon ignores or cannot parse. */
export const maskLikelySecrets = (text: string): string =>
  maskEmbeddedSecrets(
    text
      .replace(secretLine, `$1${maskedValue}`)
      .replace(programArguments, `$1${maskedValue}`)
      .replace(/\bwitness[ \t]+(?:etcd|qnetd)[ \t]+\S*:\S*@/gi, withoutWitnessPassword),
  ).replace(labelled, (whole, name: string, colon: string) =>
    isSecretName(name) ? name + colon + maskedValue : whole,
  );

/**
 * Returns the likely secrets in the text of a configuration file, without parsing it. A report is most needed when the
 * configuration does not load.
 */
export function secretsInUnparsedFile(name: string, text: string): readonly string[] {
  if (name === 'authkeys') return Array.from(text.matchAll(/^\s*\d+\s+\S+\s+(\S+)/gm), (match) => match[1]!);
  const remainders = Array.from(text.matchAll(secretLine), (match) => match[2]!.trim());
  const recipients = Array.from(text.matchAll(/^\s*alert_agent\s+\S+\s+([^\s=]+)(?!\S)/gm), (match) => match[1]!);
  const words = [
    ...remainders.flatMap((rest) => rest.split(/\s+/)).filter((word) => !word.includes('=')),
    ...recipients,
  ];
  return [...words.flatMap(secretsInRecipient), ...secretsInValue('', text.replaceAll('::', ' '))];
}

/** Returns the secrets in the attributes that the daemon has published, or has not committed yet. */
export function secretsInAttributeFiles(runDir: string): readonly string[] {
  const folders = ['known', 'owed'].map((name) => join(runDir, name)).filter((folder) => existsSync(folder));
  const files = folders.flatMap((folder) => readdirSync(folder, { recursive: true, withFileTypes: true }));
  return files.flatMap(({ parentPath, name }) => {
    try {
      return secretsInValue(nameOfFile(name), readFileSync(join(parentPath, name), 'utf8').trim());
    } catch {
      // It is a folder, has just been removed, or belongs to root.
      return [];
    }
  });
}

/** Returns the secrets in the transient attributes that an older release has recorded unmasked. */
export async function secretsInJournal(directory: string): Promise<readonly string[]> {
  const opened = await openJournal(directory);
  if (!opened.ok) return [];
  const secrets = new Set<string>();
  for await (const entry of opened.value) {
    if (entry.type !== 'record' || entry.record.kind !== 'event' || entry.record.to !== 'node') continue;
    for (const { name, value } of attributesInEvent(entry.record.event as NodeEvent))
      for (const secret of secretsInValue(name, value)) secrets.add(secret);
  }
  return [...secrets];
}
