/** Runs one round of `npm test -- store`, with real processes, real files and SIGKILL. It needs the build. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import type { realRound } from './real/round.ts';

const built = pathToFileURL(join(import.meta.dirname, '../../../dist/test/simulation/store/real/round.js')).href;

it('a real round loses nothing', async () => {
  const { realRound: round } = (await import(built)) as { readonly realRound: typeof realRound };
  const directory = temporaryDirectory();
  try {
    const { objections, counts } = await round(1, directory, 1);
    expect(objections).toEqual([]);
    expect(counts['confirmed versions looked for']).toBeGreaterThan(0);
  } finally {
    rmSync(directory, { recursive: true });
  }
});
