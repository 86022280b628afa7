/** A recipe as the package installs it. A story takes its commands from the page, so the two cannot drift apart. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';

export const installedRecipes: string = '/usr/share/doc/pairbeat/docs/recipes';
/** The page of the recipes for haresources mode, relative to that folder. */
export const haresourcesPage: string = '../migrate/recipes.md';
/** The reader's copy of the recipe's folder, in which the commands are typed. */
export const workFolder: string = '/root/recipe';

export type Placeholders = Readonly<Record<string, string>>;

/** Puts in the test's addresses. A second service address becomes .111, because .101 is node1. */
export const withTestAddresses = (text: string): string =>
  text
    .replaceAll('192.168.1.101', '192.168.122.111')
    .replaceAll('203.0.113.10', '192.168.122.100')
    .replaceAll('192.168.1.', '192.168.122.');

/** Returns the code blocks and the inline code of a page. */
export function codeOf(markdown: string): string[] {
  return [...markdown.matchAll(/^( *)```\w*\n([\s\S]*?)\n *```|`([^`]+)`/gm)].map(
    ([, indent, block, inline = '']) =>
      block?.replace(new RegExp(`^${indent}`, 'gm'), '') ?? inline.replace(/\s+/g, ' '),
  );
}

export function assertNoWarning(what: string, output: string): void {
  if (process.env['RECIPES_TRANSCRIPT'] === '1') console.log(`# ${what}\n${output}`);
  assert.ok(!/\b(warnings?|errors?|deprecated)\b/i.test(output), `${what} warns:\n${output}`);
}

export class Page {
  readonly #path: string;
  readonly #host: Host;

  /** `path` is relative to the folder of all recipes. */
  constructor(site: Site, path: string) {
    this.#path = path;
    this.#host = site.hosts[0];
  }

  /** Returns the first code of the page that begins with `start`. */
  code(start: string, placeholders: Placeholders = {}): string {
    const found = codeOf(this.#host.read(join(installedRecipes, this.#path))).find((code) => code.startsWith(start));
    assert.ok(found !== undefined, `${this.#path} has no code that begins with "${start}".`);
    return withTestAddresses(found).replace(/\b[A-Z_]+\b/g, (word) => placeholders[word] ?? word);
  }

  /** Types that code in the copy of the recipe, and returns all output. It must succeed without a warning. */
  async type(host: Host, start: string, placeholders: Placeholders = {}): Promise<string> {
    const command = this.code(start, placeholders);
    const output = await host.must(['bash', '-ec', `cd ${workFolder}; exec 2>&1; ${command}`]);
    assertNoWarning(command, output);
    return output;
  }

  /** Returns a file of the copy. */
  file(name: string): string {
    return readFileSync(this.#host.path(join(workFolder, name)), 'utf8');
  }
}

/** Copies a recipe's folder with its file modes, and changes only the addresses. */
export async function copyRecipe(host: Host, folder: string): Promise<void> {
  await host.must(['cp', '-rT', join(installedRecipes, folder), workFolder]);
  for (const name of readdirSync(host.path(workFolder), { recursive: true, encoding: 'utf8' })) {
    const path = host.path(join(workFolder, name));
    if (statSync(path).isFile()) writeFileSync(path, withTestAddresses(readFileSync(path, 'utf8')));
  }
}
