import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { readManual } from '../../../../src/admin/local/manual-pages.ts';
import type { Terminal } from '../../../../src/cli/common/terminal.ts';
import { runPairbeat } from '../../../../src/cli/pairbeat/pairbeat.ts';
import type { PairbeatServices } from '../../../../src/cli/pairbeat/session.ts';
import { pageText } from '../../../../src/cli/pairbeat/support/page-text.ts';
import { projectRoot } from '../../../support/project-root.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { run } from '../run-command.ts';

vi.mock('../../../../src/admin/local/manual-pages.ts', { spy: true });

const help = (...words: string[]) =>
  run((terminal) => runPairbeat(['help', ...words], terminal, { version: '7' } as PairbeatServices));
const titleOf = (path: string): string => readFileSync(join(projectRoot, 'docs', path), 'utf8').split('\n')[0]!;
const topicsOf = async (...words: string[]): Promise<string[]> =>
  JSON.parse((await help(...words, '--json')).out).topics.map(({ topic }: { topic: string }) => topic);

it('lists the task pages, and not the reference', async () => {
  const { out } = await help('topics');
  for (const topic of ['start/install', 'configure/fencing', 'operate/status', 'recipes/nfs', 'migrate'])
    expect(out).toMatch(new RegExp(`^${topic} +\\S`, 'm'));
  expect(out).not.toMatch(/^(reference|internals)/m);
});

it.each([
  ['fencing', 'configure/fencing.md'],
  ['configure/witness', 'configure/witness.md'],
  ['nfs', 'recipes/nfs/README.md'],
  ['docs/recipes/nfs/README.md', 'recipes/nfs/README.md'],
  ['docs/reference/fencing.md#any-heading', 'reference/fencing.md'],
])('prints the page for "%s"', async (name, path) => {
  const { out, code } = await help(name);
  expect([code, out.split('\n')[0]]).toEqual([0, titleOf(path)]);
});

it('prefers a command to a page of the same name, unless it is asked to search', async () => {
  expect((await help('witness')).out).toMatch(/^Usage: pairbeat witness /);
  expect((await topicsOf('--search', 'witness'))[0]).toBe('configure/witness');
});

it("names the search for words that follow a command, because the command's help may not cover them", async () => {
  const { out, error, code } = await help('backup', 'volume');
  expect([code, out]).toEqual([0, expect.stringMatching(/^Usage: pairbeat backup /)]);
  expect(error).toContain('"pairbeat help --search backup volume"');
  expect((await topicsOf('--search', 'backup', 'volume')).slice(0, 3)).toContain('configure/volume');
});

it('names no search after the help of an action', async () => {
  expect(await help('add', 'volume')).toMatchObject({
    code: 0,
    out: expect.stringMatching(/^Usage: pairbeat add volume /),
    error: '',
  });
});

it('lists only the pages that contain every word, in any capitals', async () => {
  const both = await topicsOf('REDFISH', 'proxmox');
  expect(both).toContain('configure/fencing');
  expect(both).not.toContain('recipes/redis');
  expect((await help('redfish', 'proxmox')).out).toMatch(/^configure\/fencing: .*\n {4}\S/m);
  expect((await help('redfish', 'xyzzy')).code).toBe(64);
});

const searchIn = (pages: Record<string, string>, ...words: string[]): Promise<string[]> => {
  const value = Object.entries(pages).map(([name, markdown]) => ({ topic: `start/${name}`, title: name, markdown }));
  vi.mocked(readManual).mockReturnValueOnce({ ok: true, value });
  return topicsOf('--search', ...words);
};

it('finds the beginning of a word, and not its middle', async () => {
  const pages = { a: 'The node reports it.', b: 'Open the ports.', c: 'It reads compose.env.' };
  expect(await searchIn(pages, 'port')).toEqual(['start/b']);
  expect(await searchIn(pages, '.env')).toEqual(['start/c']);
});

it('lists a page that has the words as a phrase first', async () => {
  const pages = { site: 'The site has a second link.', b: 'There is no second site.' };
  expect(await searchIn(pages, 'second', 'site')).toEqual(['start/b', 'start/site']);
});

it.each([['../CONTRIBUTING.md'], ['([xyzzy'], [' '], ['--all', 'status'], ['--search'], ['--bogus']])(
  'refuses %j as wrong usage',
  async (...words) => expect(await help(...words)).toMatchObject({ code: 64, out: '' }),
);

it('reports a manual that is not installed', () => {
  const folder = temporaryDirectory();
  for (const path of [folder, join(folder, 'gone')])
    expect(readManual(path)).toMatchObject({ problem: { code: 'manual-missing', fields: { folder: path } } });
});

it('takes an unknown command for wrong usage also without the manual', async () => {
  const missing = readManual(temporaryDirectory());
  vi.mocked(readManual).mockReturnValueOnce(missing).mockReturnValueOnce(missing);
  expect([(await help('stauts')).code, (await help('topics')).code]).toEqual([64, 66]);
});

it('names the target of a link as a topic', async () => {
  expect((await help('README')).out).toContain('[operate/troubleshooting]');
});

it('wraps prose and tables, and keeps code as it must be typed', () => {
  const markdown = [
    '# Title',
    '1. Run **this** on [a node](start/init#part), and\n   then [wait](#below).',
    "   ```\n   cat <<'EOF'\n     a line that is longer than the terminal\n\n   EOF\n   ```",
    '| Case | Result |\n|---|---|\n| `a\\|**` | The peer takes the address over |\n',
  ].join('\n\n');
  expect(pageText({ columns: 30, interactive: false } as Terminal, markdown).split('\n\n')).toEqual([
    '# Title',
    '1. Run this on a node\n   [start/init], and then\n   wait.',
    "```\ncat <<'EOF'\n  a line that is longer than the terminal",
    'EOF\n```',
    '- Case: `a|**`\n  Result: The peer takes the\n    address over\n',
  ]);
});
