import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { readManual } from '../../../../src/admin/local/manual-pages.ts';
import type { Terminal } from '../../../../src/cli/common/terminal.ts';
import { runPairbeat } from '../../../../src/cli/pairbeat/pairbeat.ts';
import type { PairbeatServices } from '../../../../src/cli/pairbeat/session.ts';
import { pageText } from '../../../../src/cli/pairbeat/support/page-text.ts';
import { performTask } from '../../../../src/cli/pairbeat/tasks/perform-task.ts';
import { projectRoot } from '../../../support/project-root.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { run } from '../run-command.ts';

vi.mock('../../../../src/admin/local/manual-pages.ts', { spy: true });
vi.mock('../../../../src/cli/pairbeat/tasks/perform-task.ts', () => ({ performTask: vi.fn() }));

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

it.each(['add volume', 'request add', 'postgresql promote', 'patch --reboot'])(
  'prints the usage for "%s"',
  async (line) => {
    const out = expect.stringMatching(`^Usage: pairbeat ${line.split(' ')[0]} `);
    expect(await help(...line.split(' '))).toMatchObject({ code: 0, out, error: '' });
  },
);

it('searches for words that follow a command and are not its action', async () => {
  expect((await topicsOf('backup', 'volume')).slice(0, 3)).toContain('configure/volume');
});

it.each(['patch the hosts', 'patch -- apt upgrade', 'patch'])('runs no command for "%s"', async (line) => {
  await help(...line.split(' '));
  expect(performTask).not.toHaveBeenCalled();
});

// The first three results leave room for edits of the manual, and for an answer on the page of questions.
it.each([
  ['How do I add a second "Virtual IP"?', 'configure/addresses'],
  ['Which ports must I open in the firewall?', 'configure/links'],
  ['Can I get an e-mail notification?', 'configure/alerts'],
  ['qdevice', 'configure/witness'],
  ['How to reinit a Patroni replica', 'recipes/postgresql/rejoin'],
  ['exit codes', 'reference/exit-codes'],
  ['cron jobs', 'configure/systemd-units'],
])('answers %j, as one argument or several', async (question, topic) => {
  const topics = await topicsOf(question);
  expect(topics.slice(0, 3)).toContain(topic);
  expect(await topicsOf(...question.split(' '))).toEqual(topics);
  expect(topics.filter((one) => one.startsWith('internals'))).toEqual([]);
});

it('reports an unknown command only for a single word without a hit', async () => {
  expect(await help('stauts')).toMatchObject({ code: 64, error: expect.stringContaining('Did you mean status?') });
  expect(await help('redfish', 'xyzzy')).toMatchObject({ code: 64, error: expect.not.stringContaining('Unknown') });
  expect(await help('REDFISH')).toMatchObject({ code: 0, error: '' });
});

function useManual(pages: Record<string, string>): void {
  const value = Object.entries(pages).map(([topic, text]) => ({
    topic,
    title: 'Title',
    markdown: `# Title\n\n${text}`,
  }));
  vi.mocked(readManual).mockReturnValueOnce({ ok: true, value });
}

it('finds other forms of a word, and not its middle', async () => {
  useManual({ a: 'The node reports it.', b: 'Open the ports.' });
  expect(await topicsOf('port')).toEqual(['b']);
});

it('lists a page that has the words as a phrase first', async () => {
  useManual({ a: 'One site, second link.', b: 'One link, second site.' });
  expect(await topicsOf('second', 'site')).toEqual(['b', 'a']);
});

it('prints the best passage of a page with its heading', async () => {
  useManual({ a: 'Use a cable.\n\n## Does a bond work?\n\nYes, as [a link](links).\n\n## Ports\n\nOpen them.' });
  expect((await help('bonds')).out).toMatch(/^a: Title\n {4}Does a bond work\? Yes, as a link \[links]\.\n\n/);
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
