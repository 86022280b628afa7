/** Keeps docs/recipes and its tests on whole hosts (test/system/recipes) in step. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { projectRoot } from '../../support/project-root.ts';
import { codeOf } from '../../system/recipes/page.ts';
import { recipes } from '../../system/recipes/stories.ts';
import { volumeRecipes } from '../../system/tasks/volume-life/recipes.ts';

const root: string = join(projectRoot, 'docs/recipes');
const read = (...path: string[]): string => readFileSync(join(root, ...path), 'utf8');
const folders: string[] = readdirSync(root).filter((name) => statSync(join(root, name)).isDirectory());

it.each(folders)('has a story for each mode of the recipe %s', (folder) => {
  const modes = recipes.filter((recipe) => recipe.folder === folder).map(({ mode }) => mode);
  if (Object.hasOwn(volumeRecipes, folder)) modes.push('crm');
  expect(modes, 'Add a story to test/system/recipes/stories.ts').not.toEqual([]);
  if (existsSync(join(root, folder, 'haresources'))) expect(modes).toContain('haresources');
  if (existsSync(join(root, folder, 'cluster.crm'))) expect(modes).toContain('crm');
});

it('shows only lines of haresources that are in a tested file', () => {
  const pages = recipes.map(({ folder, page }) => read(page ?? `${folder}/README.md`));
  const shown = pages.flatMap(codeOf).filter((code) => /^node1 .*192\.168\.1\.100\/24/.test(code));
  const tested = folders
    .filter((folder) => existsSync(join(root, folder, 'haresources')))
    .flatMap((folder) => read(folder, 'haresources').split('\n'));
  expect(shown).not.toEqual([]);
  expect(shown.filter((line) => !tested.includes(line))).toEqual([]);
});

it('has only executable scripts', () => {
  const scripts = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter(
    (path) => statSync(join(root, path)).isFile() && read(path).startsWith('#!'),
  );
  expect(scripts).not.toEqual([]);
  expect(scripts.filter((path) => (statSync(join(root, path)).mode & 0o100) === 0)).toEqual([]);
});
