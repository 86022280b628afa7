/** The man pages are generated from the reference, so these tests check their completeness and their format. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, test } from 'vitest';
import { manual } from '../../../packaging/manual/manual.ts';
import { blocksOf, partBelow } from '../../../packaging/manual/markdown.ts';
import { inline, literal, roffOf } from '../../../packaging/manual/roff.ts';
import { heartbeatUsage } from '../../../src/cli/heartbeat/daemon/heartbeat-options.ts';
import { directives } from '../../../src/core/config/directives.ts';
import { program } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';

const root = join(import.meta.dirname, '../../..');
const { bin, man } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
  readonly bin: object;
  readonly man: readonly string[];
};
const files = manual('1.2.3');
const pages = [...files].filter(([, text]) => !text.startsWith('.so '));
const plain = (text: string): string => text.replace(/\\f[BIP]/g, '').replaceAll('\\-', '-');
const pageOf = (name: string): string => {
  const text = [...files].find(([path]) => path.startsWith(`man`) && path.includes(`/${name}.`))?.[1] ?? '';
  return plain(files.get(text.replace(/^\.so (.*)\n$/, '$1')) ?? text);
};

describe('the manual', () => {
  it.each([...Object.keys(bin), 'ha.cf', 'haresources', 'authkeys', 'pairbeat.conf'])('has a page for %s', (name) => {
    expect(pageOf(name)).toMatch(new RegExp(`\\.SH NAME\n.*${name}.* - `));
  });

  it('matches the list in package.json', () => {
    expect([...man].sort()).toEqual([...files.keys()].map((path) => `./dist/man/${path}`).sort());
  });

  it.each(pages)('%s has the usual parts in the usual order', (path, text) => {
    const parts = [...text.matchAll(/^\.SH (.*)$/gm)].map(([, name]) => name);
    expect(parts.slice(0, 3)).toEqual(['NAME', 'SYNOPSIS', 'DESCRIPTION']);
    expect(parts.slice(-2)).toEqual(['EXAMPLES', 'SEE ALSO']);
    if (!path.startsWith('man5/')) expect(parts).toContain('EXIT STATUS');
  });

  it('matches the help texts and the directive tables', () => {
    for (const [, option] of heartbeatUsage.matchAll(/^ {2}(-[a-zA-Z]) /gm))
      expect(pageOf('heartbeat')).toContain(`.TP\n${option}`);
    for (const { name, file } of directives) expect(pageOf(file)).toContain(`.TP\n${name}`);
  });

  it('refers only to pages that exist', () => {
    for (const [path, text] of pages) {
      const others = [...plain(text.slice(text.indexOf('.SH SEE ALSO'))).matchAll(/([\w.-]+)\((\d)\)/g)];
      expect(others.length, path).toBeGreaterThan(0);
      expect(
        others.map(([, name, section]) => `man${section}/${name}.${section}`).filter((one) => !files.has(one)),
      ).toEqual([]);
    }
  });

  it.each(pages)('%s is understood without a warning', (_path, text) => {
    needs(program('groff', 'groff-base'));
    const done = spawnSync('groff', ['-man', '-Kutf8', '-Tutf8', '-ww', '-z'], { input: text, encoding: 'utf8' });
    expect(done.stderr).toBe('');
  });
});

describe('from Markdown to man', () => {
  test('a line that begins like a request is text', () => {
    expect(inline('.SH is no heading here')).toBe('\\&.SH is no heading here');
    expect(inline("'tis")).toBe('\\(aqtis');
    expect(literal('a\\b -x')).toBe('a\\(rsb \\-x');
  });

  test('keeps the text of code, links and escaped bars', () => {
    expect(inline('`-t` of [ping.md](../ping.md#dopd), [how](a.md)')).toBe('\\fB\\-t\\fP of ping.md, how (a.md)');
    expect(blocksOf('| a | b |\n|---|---|\n| `x\\|y` | z |')).toEqual([
      { kind: 'table', head: ['a', 'b'], rows: [['`x|y`', 'z']] },
    ]);
  });

  test('labels the columns of a wide table', () => {
    const [three] = blocksOf('| code | daemon | -s |\n|---|---|---|\n| 1 | error | dead |\n| 2 | wrong | |');
    expect(roffOf(three!)).toEqual(['.TP', '1', 'daemon: error', '.br', '-s: dead', '.TP', '2', 'daemon: wrong']);
  });

  test('a part ends at the next heading of its level', () => {
    const blocks = blocksOf('# t\n\n## a\n\none\n\n### b\n\ntwo\n\n## c\n\nthree\n');
    expect(partBelow(blocks, 'a')).toHaveLength(3);
    expect(() => partBelow(blocks, 'gone')).toThrow('there is no heading "gone"');
  });
});
