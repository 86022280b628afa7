/** The version of Pairbeat, as the daemon reports it in its status, in the journal and to alert agents. */
import { readFileSync } from 'node:fs';
import { jsonParser } from '../core/base/json.ts';
import { productFile } from '../io/system/product-files.ts';

const parsePackage = jsonParser({ type: 'object', properties: { version: { type: 'string' } }, required: ['version'] });

/** The version in the installed package.json, or `unknown` if that file cannot be read. */
export const productVersion: string = readVersion();

function readVersion(): string {
  try {
    const manifest = parsePackage(readFileSync(productFile('package.json'), 'utf8'));
    return manifest.ok ? manifest.value.version : 'unknown';
  } catch {
    return 'unknown';
  }
}
