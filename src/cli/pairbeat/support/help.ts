/** `pairbeat help` with anything but a subcommand: lists all subcommands, and lists, searches and prints the manual. */
import { type Command, Option } from 'commander';
import { type ManualPage, readManual, topicOf } from '../../../admin/local/manual-pages.ts';
import { describeLine } from '../../../messages/catalogue.ts';
import { fail, succeed } from '../../common/report.ts';
import type { Terminal } from '../../common/terminal.ts';
import { table, wrap } from '../../common/text.ts';
import { examplesText } from '../actions.ts';
import { allCommandsText, subcommandNames, unknownCommand } from '../overview.ts';
import { invocationOf, type QuerySession } from '../session.ts';
import { inlineText, pageText } from './page-text.ts';

interface Options {
  readonly all?: boolean;
  readonly search?: boolean;
  readonly json?: boolean;
}

/** The folders of the task pages. Other pages are printed by name, but neither listed nor searched. */
const chapters: readonly string[] = ['start', 'configure', 'operate', 'recipes', 'migrate'];
const mostMatches: number = 10;

export function addHelp(program: Command, session: QuerySession): void {
  const command = program
    .command('help')
    .description('print the help of a command, or list, search and print the pages of the manual')
    .argument('[words...]', 'a command, "topics", a topic, a path such as docs/configure/links.md, or words to search')
    .addOption(new Option('--all', 'list all commands').conflicts('search'))
    .option('--search', 'search the task pages, even if the word is a command or a topic')
    .option('--json', 'print JSON: {apiVersion, request, ..., status: {code, message}}')
    .addHelpText('after', examplesText(['help topics', 'help fencing | less', 'help --search witness']));
  command.action((words: readonly string[], options: Options) => {
    if (options.all && words.length > 0) command.error('--all takes no words');
    if (options.search && words.length === 0) command.error('--search needs a word');
    session.finish(runHelp(session, words.join(' '), options));
  });
}

function runHelp(session: QuerySession, subject: string, options: Options): number {
  const { terminal } = session;
  const invocation = invocationOf(session, 'help', options);
  if (subject === '') return succeed(invocation, { commands: subcommandNames }, allCommandsText);
  const manual = readManual();
  if (!manual.ok && (options.search || subject === 'topics')) return fail(invocation, manual.problem);
  // A mistyped command has the same exit code with and without the manual.
  if (!manual.ok)
    return fail(invocation, {
      code: 'usage',
      fields: { reason: `${unknownCommand(subject)} ${describeLine(manual.problem)}` },
    });
  const tasks = chapters.flatMap((name) => manual.value.filter(({ topic }) => topic.split('/')[0] === name));
  const page = options.search ? undefined : pageNamed(subject, manual.value, tasks);
  if (page !== undefined) return succeed(invocation, { page }, () => pageText(terminal, page.markdown));
  const isList = subject === 'topics' && !options.search;
  const topics: readonly Match[] = isList
    ? tasks.map(({ topic, title }) => ({ topic, title }))
    : search(tasks, subject);
  if (topics.length > 0) return succeed(invocation, { topics }, () => listText(terminal, topics, isList));
  const unknown = options.search ? '' : `${unknownCommand(subject)} `;
  const reason = `${unknown}No task page contains '${subject}'; "pairbeat help topics" lists them.`;
  return fail(invocation, { code: 'usage', fields: { reason } });
}

/** A task page also answers to its last name, if no other has the same. */
function pageNamed(name: string, all: readonly ManualPage[], tasks: readonly ManualPage[]): ManualPage | undefined {
  const wanted = topicOf(name.replace(/^docs\/|#.*/g, ''));
  const short = tasks.filter(({ topic }) => topic.endsWith(`/${wanted}`));
  return all.find(({ topic }) => topic === wanted) ?? (short.length === 1 ? short[0] : undefined);
}

interface Match extends Omit<ManualPage, 'markdown'> {
  /** The sentence with the most of the words. */
  readonly excerpt?: string;
}

/** Tells whether a word of the text begins with `start`, so that "ports" does not find "reports". */
function hasWord(text: string, start: string): boolean {
  const escaped = start.replace(/[^\w ]/g, '\\$&');
  return new RegExp(/^\w/.test(start) ? `(?<![a-z])${escaped}` : escaped, 'i').test(text);
}

/** Returns the pages that contain every word. The phrase and words in the name count most, then words in one sentence. */
function search(pages: readonly ManualPage[], subject: string): Match[] {
  const words = subject.toLowerCase().match(/\S+/g) ?? [];
  const wordsIn = (text: string): number => words.filter((word) => hasWord(text, word)).length;
  const phraseIn = (text: string): number => Number(words.length > 1 && hasWord(text, words.join(' ')));
  const rank = (text: string): number => wordsIn(text) + phraseIn(text);
  const scored = pages.flatMap(({ topic, title, markdown }) => {
    if (words.length === 0 || wordsIn(`${topic} ${markdown}`) < words.length) return [];
    const sentences = inlineText(markdown.replace(/^# .*/, '')).split(/\n|(?<=[a-z]\.) | ?\| ?/);
    const hits = sentences.filter((text) => wordsIn(text) > 0).sort((a, b) => rank(b) - rank(a));
    const excerpt = hits[0]?.trim().replace(/^(#+|-|\d+\.) /, '') ?? '';
    const name = `${topic} ${title}`;
    const score = 1500 * phraseIn(`${name}\n${excerpt}`) + 1000 * wordsIn(name) + 100 * wordsIn(excerpt) + hits.length;
    return [{ score, match: { topic, title, excerpt } }];
  });
  return scored.sort((a, b) => b.score - a.score).map(({ match }) => match);
}

function listText(terminal: Terminal, matches: readonly Match[], isWhole: boolean): string {
  const shown = isWhole ? matches : matches.slice(0, mostMatches);
  const entry = ({ topic, title, excerpt = '' }: Match): string =>
    wrap(`${topic}: ${title}`, terminal.columns, '  ', '') + wrap(excerpt, terminal.columns, '    ');
  const rows = shown.map(({ topic, title }) => [{ text: topic }, { text: title }]);
  const rest = shown.length < matches.length ? `These are ${shown.length} of ${matches.length} pages. ` : '';
  return `${isWhole ? table(terminal, rows) : shown.map(entry).join('')}\n${rest}"pairbeat help TOPIC" prints a page.\n`;
}
