/** Finds and masks secrets in the text of configuration files without parsing it, for reports and differences. */
import { isSecretName, maskEmbeddedSecrets, maskedValue, secretsInRecipient, secretsInValue } from '../base/secret.ts';
import { sourceOf } from './syntax/lexer.ts';
import { withoutAlertSecrets, withoutSecrets, withoutWitnessPassword } from './syntax/mask-secrets.ts';

/**
 * The lines of ha.cf and pairbeat.conf whose remainder is secret: the URL of `alert_webhook`, the value of `env`, and the
 * parameters of a fence device. They may be commented out, or quoted after `12 |` by `pairbeat check`.
 */
const secretLine =
  /^((?:[ \t]*\d+ \|)?[ \t#]*(?:alert_webhook[ \t]+(?=\w+:)|env[ \t]+[\w-]+[= \t][ \t]*|stonith(?:_host)?[ \t]+\S+[ \t]+\S+[ \t]+))(\S.*)$/gim;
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
      .replace(/^[ \t#]*alert_agent[ \t].*$/gm, withoutAlertSecrets)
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

/** Masks one line of a difference between two versions of the file with this name. */
export function maskFileLine(file: string, text: string): string {
  if (/^authkeys?\b/.test(file)) return /^\s*(?:auth\s+\d+\s*)?$/.test(text) ? text : maskedValue;
  const hasDirectives = file === 'ha.cf' || file === 'pairbeat.conf';
  return maskLikelySecrets(hasDirectives ? sourceOf(withoutSecrets({ file, number: 1, text })) : text);
}
