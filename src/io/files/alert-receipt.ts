/**
 * Writes and reads the receipt: the file in which `alert-sender` tells the daemon how an attempt to deliver an alert
 * ended. The receipt of a delivered alert is an empty file. That can be created even in a full run directory, where the
 * alert would otherwise be sent again and again.
 */
import { mkdirSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { jsonParser } from '../../core/base/json.ts';
import { readPlainFile, replacePlainFile } from './plain-file.ts';

/** After `failed`, another attempt may succeed. `refused` is final. */
export type Receipt =
  { readonly outcome: 'delivered' } | { readonly outcome: 'failed' | 'refused'; readonly reason: string };

const receiptBytesMax = 4096;

const parseFailure = jsonParser({
  type: 'object',
  properties: { outcome: { enum: ['failed', 'refused'] }, reason: { type: 'string' } },
  required: ['outcome', 'reason'],
});

export function writeReceipt(file: string, receipt: Receipt): void {
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  replacePlainFile(file, receipt.outcome === 'delivered' ? '' : JSON.stringify(receipt), 0o600);
}

/** Returns undefined if there is no readable receipt. */
export function readReceipt(file: string): Receipt | undefined {
  try {
    const text = readPlainFile(file, receiptBytesMax)?.toString();
    if (text === undefined) return undefined;
    if (text === '') return { outcome: 'delivered' };
    const parsed = parseFailure(text);
    return parsed.ok ? parsed.value : undefined;
  } catch {
    return undefined;
  }
}

/** Reads the receipt and removes it. */
export function takeReceipt(file: string): Receipt | undefined {
  const receipt = readReceipt(file);
  try {
    rmSync(file, { force: true });
  } catch {
    // A receipt that stays does no harm, because the next attempt replaces it.
  }
  return receipt;
}
