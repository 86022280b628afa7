/**
 * Checks that every relative link in README.md and docs has a target, including its heading, and that every page exists
 * which the source, the sample files or the units name. The index must list every page.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import { describe, expect, it } from 'vitest';
import { generatedPages } from '../../../packaging/manual/generated.ts';
import { sourceFiles } from './imports.ts';

const root = join(import.meta.dirname, '../../..');
/** The pages that the build would write now. Their files may be missing or outdated. */
const generated = new Map<string, string>();
for (const [page, generate] of Object.entries(generatedPages)) generated.set(page, await generate());
const read = (file: string): string => generated.get(file) ?? readFileSync(join(root, file), 'utf8');
const exists = (file: string): boolean => generated.has(file) || existsSync(join(root, file));

const pages = [
  ...['README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'SECURITY.md'],
  ...readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name}`)
    .filter((page) => !generated.has(page)),
  ...generated.keys(),
];
const sources = [
  ...sourceFiles(root, ['src', 'resource-agents', 'test']),
  ...readdirSync(join(root, 'scripts')).map((name) => `scripts/${name}`),
  ...[
    'ha.d/ha.cf',
    'ha.d/pairbeat.conf',
    'systemd/heartbeat.service',
    'systemd/pairbeat-serve.service',
    'systemd/pairbeat-web.service',
  ],
  ...sourceFiles(root, ['packaging']),
  'vitest.config.ts',
].filter((file) => file !== 'test/unit/tidy/links.test.ts');

describe('pages', () => {
  it('are found and contain links', () => {
    expect(pages).toContain('docs/reference/problems.md');
    expect(pages.flatMap((page) => relativeLinks(read(page))).length).toBeGreaterThan(5);
  });

  it('are ignored by git exactly if the build writes them', () => {
    expect(read('.gitignore').match(/(?<=^\/)docs\/.*/gm)).toEqual([...generated.keys()]);
  });

  it('link to files and headings that exist', () => {
    expect(pages.flatMap((page) => brokenLinks(page, read(page)))).toEqual([]);
  });

  it('are all listed in the index, or in the index of a chapter that it links to', () => {
    const listed = ['README.md', 'docs/README.md', 'docs/recipes/README.md', 'docs/migrate/README.md'].flatMap(
      (index) =>
        relativeLinks(read(index))
          .map((link) => normalize(join(dirname(index), link.split('#')[0]!)))
          // The README repeats some pages of the manual, which does not excuse them from the index.
          .filter((page) => index !== 'README.md' || dirname(page) === '.' || page === 'docs/README.md'),
    );
    listed.push(...helpPages(read('docs/README.md')));
    expect(pages.filter((page) => page !== 'README.md' && !listed.includes(page))).toEqual([]);
  });

  it('that a newcomer reads in the repository link to no page that git lacks', () => {
    const first = pages.filter((page) => /(^|^docs\/)README\.md$|^docs\/start\//.test(page));
    expect(first).toEqual(expect.arrayContaining(['README.md', 'docs/README.md', 'docs/start/concepts.md']));
    const dead = first.flatMap((page) =>
      relativeLinks(read(page))
        .filter((link) => generated.has(join(dirname(page), link.split('#')[0]!)))
        .map((link) => `${page}: ${link}`),
    );
    expect(dead, 'Write "pairbeat help reference/NAME" instead').toEqual([]);
  });

  it('give "pairbeat help" only reference pages that exist', () => {
    expect(pages.flatMap((page) => helpPages(read(page))).filter((page) => !exists(page))).toEqual([]);
  });

  it.each([
    ['[x](nowhere.md)', ['nowhere.md']],
    ['[x](internals/architecture.md#no-such-heading)', ['internals/architecture.md#no-such-heading']],
    ['[x](#no-such-heading)', ['#no-such-heading']],
    ['[x][1]\n\n[1]: ../nowhere.png', ['../nowhere.png']],
    ['[x](internals/architecture.md#architecture) [y](https://example.org/nowhere.md) `[z](nowhere.md)`', []],
    ['```\n[x](nowhere.md)\n```', []],
  ])('a planted %j is detected when it is broken', (text, broken) => {
    expect(brokenLinks('docs/planted.md', text)).toEqual(broken.map((link) => `docs/planted.md: ${link}`));
  });
});

describe('sources', () => {
  it('are found and name pages', () => {
    expect(sources.flatMap((file) => namedPages(read(file))).length).toBeGreaterThan(10);
  });

  it('name pages of docs that exist', () => {
    const missing = sources.flatMap((file) =>
      namedPages(read(file))
        .filter((page) => !exists(page))
        .map((page) => `${file}: ${page}`),
    );
    expect(missing).toEqual([]);
  });

  it.each(['// see docs/nowhere.md', ' * (docs/reference/nowhere.md, "Heading")'])('a planted %j is found', (text) => {
    expect(namedPages(text)).toEqual([expect.stringContaining('nowhere.md')]);
  });
});

function brokenLinks(page: string, text: string): string[] {
  return relativeLinks(text)
    .filter((link) => !leadsSomewhere(page, text, link))
    .map((link) => `${page}: ${link}`);
}

function leadsSomewhere(page: string, text: string, link: string): boolean {
  const [path = '', heading] = decodeURI(link).split('#', 2);
  const target = path === '' ? page : normalize(join(dirname(page), path));
  if (path !== '' && !exists(target)) return false;
  if (heading === undefined || !target.endsWith('.md')) return true;
  return anchors(path === '' ? text : read(target)).includes(heading);
}

/**
 * Returns the targets of inline links, images and link definitions. It skips URLs with a scheme and anything inside
 * code.
 */
function relativeLinks(markdown: string): string[] {
  const prose = withoutCode(markdown);
  const found = [
    ...prose.matchAll(/\]\(\s*<?([^()\s>]+)>?(?:\s+"[^"]*")?\s*\)/g),
    ...prose.matchAll(/^ {0,3}\[[^\]]+\]:\s*(\S+)/gm),
  ].map((match) => match[1]!);
  return found.filter((link) => !/^(?:[a-z][a-z0-9+.-]*:|\/\/)/i.test(link));
}

function withoutCode(markdown: string): string {
  return markdown.replace(/^ *(`{3,}|~{3,})[^\n]*\n[\s\S]*?^ *\1[^\n]*$/gm, '').replace(/(`+)[^\n]*?\1/g, '');
}

/**
 * Returns the anchors that GitHub derives from headings: lower case, no punctuation, dashes for spaces, and a number on
 * repeats.
 */
function anchors(markdown: string): string[] {
  const seen = new Map<string, number>();
  const fenceless = markdown.replace(/^ *(`{3,}|~{3,})[^\n]*\n[\s\S]*?^ *\1[^\n]*$/gm, '');
  return [...fenceless.matchAll(/^#{1,6}\s+(.*?)\s*#*$/gm)].map(([, heading = '']) => {
    const base = heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N}\p{M}_ -]/gu, '')
      .replaceAll(' ', '-');
    const times = seen.get(base) ?? 0;
    seen.set(base, times + 1);
    return times === 0 ? base : `${base}-${times}`;
  });
}

function helpPages(markdown: string): string[] {
  return [...markdown.matchAll(/`pairbeat help (reference\/[\w.-]+)`/g)].map(([, topic]) => `docs/${topic}.md`);
}

function namedPages(source: string): string[] {
  return [...source.matchAll(/\bdocs\/[\w./-]*\.md\b/g)].map((match) => match[0]);
}
