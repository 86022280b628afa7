/** Caps the hand-written pages together, so that moving text to another folder does not make room. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { generatedPages } from '../../../packaging/manual/generated.ts';
import { withDownload } from '../../../packaging/repository/pages.ts';
import { projectRoot } from '../../support/project-root.ts';

const wordsMax: number = 114_000;

const pagesIn = (folder: string): string[] =>
  readdirSync(join(projectRoot, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => `${folder}/${name}`);

/** Counts as `wc -w` does. The download is generated, and setting the repository's address must not exceed the cap. */
const wordsOf = (page: string): number =>
  withDownload(page, readFileSync(join(projectRoot, page), 'utf8'), undefined).match(/\S+/g)?.length ?? 0;

it(`has at most ${wordsMax} hand-written words in the manual`, () => {
  // packaging/manual has the hand-written parts of generated pages, and a test writes docs/diagrams.
  const pages = ['docs', 'packaging/manual']
    .flatMap(pagesIn)
    .filter((page) => !Object.hasOwn(generatedPages, page) && !page.startsWith('docs/diagrams/'));
  expect(pages).toContain('docs/internals/safety.md');
  const words = pages.reduce((sum, page) => sum + wordsOf(page), 0);
  expect(words, 'Delete a topic, or a text that repeats another page or the code').toBeLessThanOrEqual(wordsMax);
});
