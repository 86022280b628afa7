/** Locates the manual of this installation for the output of `pairbeat init`. */
import { existsSync, realpathSync } from 'node:fs';
import { dirname } from 'node:path';
import { productFile } from '../../../io/system/product-files.ts';

/** Says where the pages are, if the text names one. */
export function docsNote(text: string): string {
  const folder = productFile('docs');
  return text.includes('docs/') && existsSync(folder)
    ? `The folder docs is in ${dirname(realpathSync(folder))}.\n`
    : '';
}
