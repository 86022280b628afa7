import { describe, expect, it } from 'vitest';
import { type Doubt, driftOf, type Mark } from '../../../../src/core/kept-files/direction.ts';
import { changesBetween, type DatedEntry, filesIn, parentOf } from '../../../../src/core/kept-files/entries.ts';
import { type MergeRule, merge } from '../../../../src/core/kept-files/merge.ts';

/** A text that begins with `>` is a link. */
type Files = Readonly<Record<string, string>>;

function tree(files: Files, ms = 2): DatedEntry[] {
  const names = new Set(Object.keys(files));
  for (const name of names) names.add(parentOf(name));
  return [...names].map((name) => {
    const type = files[name] === undefined ? 'folder' : files[name].startsWith('>') ? 'link' : 'file';
    const content = files[name]?.replace(/^>/, '') ?? '';
    const rest = { owner: 'root', group: 'root', mode: 0o644, mtimeMs: ms, ctimeMs: ms, birthtimeMs: 0 };
    return { name, type, content, size: type === 'file' ? content.length : 0, ...rest };
  });
}

const drift = (before: Files, after: Files, mark?: Mark, doubt?: Doubt): string =>
  driftOf({ id: '', earlier: [], entries: tree(before, 1), doubt }, tree(after), 0, mark);
const site = { a: 'a', b: 'b', c: 'c' };

describe('the drift of a folder', () => {
  it.each([
    ['emptied', '', 'truncated'],
    ['cut off at the end of a page', 'x'.repeat(8192), 'truncated'],
    ['shortened', 'x', 'edited'],
  ])('with a file that was %s', (_, a, expected) => {
    expect(drift({ ...site, a: 'x'.repeat(5000) }, { ...site, a })).toBe(expected);
  });

  it.each([
    ['data.db', 'x'.repeat(4096)],
    ['data.db-wal', ''],
    ['data.db-journal', ''],
  ])('is an edit if %s shrinks, unless the host was full', (name, left) => {
    const [before, after] = ['x'.repeat(8192), left].map((content) => ({ ...site, [name]: content }));
    expect([drift(before!, after!), drift(before!, after!, 'full')]).toEqual(['edited', 'full']);
  });

  it('is an edit if a file that consists of pages grows', () => {
    expect(drift({ ...site, a: 'x'.repeat(4096) }, { ...site, a: 'x'.repeat(8192) })).toBe('edited');
  });

  it.each(['full', 'sick', 'patched'] as const)('is doubted on a host that was %s, but only after a change', (mark) => {
    expect([drift(site, { ...site, d: 'd' }, mark), drift(site, site, mark)]).toEqual([mark, 'touched']);
  });

  it('shows a full disk or a wipe in spite of a patch', () => {
    expect(drift(site, { ...site, a: 'x' }, 'full', 'patched')).toBe('full');
    expect(drift(site, { a: 'a' }, 'patched', 'patched')).toBe('emptied');
  });

  const releases = (...names: string[]): Files =>
    Object.fromEntries(
      names.flatMap((name) => ['index', 'app', `${name}.js`].map((one) => [`r/${name}/${one}`, name])),
    );

  it.each([
    ['1', '2', '3', '4'],
    ['ant', 'bee', 'cat', 'dog'],
  ])('is an edit if the old releases %s, %s and %s are deleted', (...names) => {
    const current = `>r/${names[3]}`;
    expect(drift({ ...releases(...names), current }, { ...releases(names[3]), current })).toBe('edited');
  });

  it.each([
    ['all releases', { current: '>r/1' }],
    ['the current release too', { ...releases('3'), 'r/3/app': '', current: '>r/1' }],
  ])('is a wipe if %s went', (_, left) => {
    expect(drift({ ...releases('1', '2', '3'), current: '>r/1' }, left)).toBe('emptied');
  });

  it('is an edit if Git has packed its objects, but not if the repository is gone', () => {
    const packed = { page: 'a', '.git/HEAD': 'main' };
    const loose = { ...packed, '.git/objects/a': 'a', '.git/objects/b': 'b', '.git/objects/c': 'c' };
    expect([drift(loose, packed), drift(loose, { page: 'a' })]).toEqual(['edited', 'emptied']);
  });
});

describe('a merge', () => {
  function merged(base: Files, first: Files, second: Files, rule: MergeRule = 'disjoint'): Files | undefined {
    const [one, other] = [first, second].map((files) => {
      const changes = changesBetween(tree(base), tree(files));
      const added = changes.flatMap(({ name, before }) => (before ? [] : name));
      return { entries: tree(files), edits: { base: '', changed: changes.map(({ name }) => name), added } };
    });
    const entries = merge(one!, other!, rule);
    return entries && Object.fromEntries(filesIn(entries).map(({ name, content }) => [name, content]));
  }

  it('combines changes to different files', () => {
    expect(merged(site, { a: '1', b: 'b', c: 'c' }, { a: 'a', b: 'b', d: '2' })).toEqual({ a: '1', b: 'b', d: '2' });
  });

  it.each([
    ['the same file', { a: '1', 'd/e': 'e' }, { a: '2', 'd/e': 'e' }],
    ['a deleted file', { 'd/e': 'e' }, { a: '2', 'd/e': 'e' }],
    ['a deleted folder', { a: 'a' }, { a: 'a', 'd/e': 'e', 'd/f': 'f' }],
  ])('fails for changes to %s', (_, first, second) => {
    expect(merged({ a: 'a', 'd/e': 'e' }, first, second)).toBeUndefined();
  });

  it('takes the index and the logs of Git from one host, but never chooses between commits', () => {
    const git = (index: string, commit: string): Files => ({
      '.git/index': index,
      '.git/logs/HEAD': index,
      '.git/refs/heads/main': commit,
    });
    expect(merged(git('0', 'a'), git('1', 'b'), git('2', 'b'))).toEqual(git('1', 'b'));
    expect(merged(git('0', 'a'), git('1', 'b'), git('2', 'c'))).toBeUndefined();
  });

  it('keeps only the new files of the host that was not chosen', () => {
    const second = { a: '2', b: '2', 'd/e': 'e', 'd/new': '2' };
    const base = { a: 'a', b: 'b', 'd/e': 'e' };
    expect(merged(base, { a: '1', b: 'b' }, second, 'additions')).toEqual({ a: '1', b: 'b', 'd/new': '2' });
  });

  it('fails beside a host of release 1.2.0', () => {
    const edits = { base: '', changed: [], added: [] };
    expect(merge({ entries: tree(site), edits }, { entries: tree(site) }, 'disjoint')).toBeUndefined();
  });
});
