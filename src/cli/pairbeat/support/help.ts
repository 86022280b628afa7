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
import { type Match, searchManual } from './manual-search.ts';
import { pageText } from './page-text.ts';

interface Options {
  readonly all?: boolean;
  readonly search?: boolean;
  readonly json?: boolean;
}

/** The task pages and their folders. Other pages are not listed. */
const chapters: readonly string[] = ['questions', 'start', 'configure', 'operate', 'recipes', 'migrate'];
const mostMatches: number = 5;

export function addHelp(program: Command, session: QuerySession): void {
  const command = program
    .command('help')
    .description('print the help of a command, or list, search and print the pages of the manual')
    .argument('[words...]', 'a command, "topics", a topic, a path such as docs/configure/links.md, or a question')
    .addOption(new Option('--all', 'list all commands').conflicts('search'))
    .option('--search', 'search the manual, even if the word is a command or a topic')
    .option('--json', 'print JSON: {apiVersion, request, ..., status: {code, message}}')
    .addHelpText('after', examplesText(['help topics', 'help fencing | less', 'help how do I add a VIP']));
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
  const forUsers = manual.value.filter(({ topic }) => !/^(README|internals|diagrams)/.test(topic));
  const topics: readonly Match[] = isList
    ? tasks.map(({ topic, title }) => ({ topic, title }))
    : searchManual(forUsers, subject);
  if (topics.length > 0) return succeed(invocation, { topics }, () => listText(terminal, topics, isList));
  const unknown = options.search || subject.includes(' ') ? '' : `${unknownCommand(subject)} `;
  const reason = `${unknown}The manual has nothing on '${subject}'; "pairbeat help topics" lists its pages.`;
  return fail(invocation, { code: 'usage', fields: { reason } });
}

/** A task page also answers to its last name, if no other has the same. */
function pageNamed(name: string, all: readonly ManualPage[], tasks: readonly ManualPage[]): ManualPage | undefined {
  const wanted = topicOf(name.replace(/^docs\/|#.*/g, ''));
  const short = tasks.filter(({ topic }) => topic.endsWith(`/${wanted}`));
  return all.find(({ topic }) => topic === wanted) ?? (short.length === 1 ? short[0] : undefined);
}

function listText(terminal: Terminal, matches: readonly Match[], isWhole: boolean): string {
  const shown = isWhole ? matches : matches.slice(0, mostMatches);
  const entry = ({ topic, title, excerpt = '' }: Match): string =>
    wrap(`${topic}: ${title}`, terminal.columns, '  ', '') + wrap(excerpt, terminal.columns, '    ');
  const rows = shown.map(({ topic, title }) => [{ text: topic }, { text: title }]);
  const rest = shown.length < matches.length ? `These are ${shown.length} of ${matches.length} pages. ` : '';
  return `${isWhole ? table(terminal, rows) : shown.map(entry).join('')}\n${rest}"pairbeat help TOPIC" prints a page.\n`;
}
