/**
 * The main function of `crm`, the shell that is compatible with crmsh.
 *
 * It parses the options and then runs one command from the arguments, a script from a file or pipe, or the interactive
 * prompt. After a single command or a script, a changed `configure` draft is committed automatically. The exit code is
 * nonzero if any line failed.
 */
import { readFileSync } from 'node:fs';
import { readText } from '../../core/config/syntax/decode-text.ts';
import { exitCodes } from '../../protocol/exit-codes.ts';
import { logicalLines } from './configure/tokenize.ts';
import { loadPreferences } from './context/preferences.ts';
import { ShellContext } from './context/shell-context.ts';
import type { SystemAccess } from './context/system-access.ts';
import { runInteractive } from './interactive.ts';
import { configure } from './levels.ts';
import { readOptions, usage } from './options.ts';
import { Shell } from './shell.ts';

export async function runCrm(argv: readonly string[], system: SystemAccess): Promise<number> {
  const { terminal, input } = system;
  const read = readOptions(argv, terminal.environment, (warning) => terminal.error(`crm: warning: ${warning}\n`));
  if ('complaint' in read) {
    terminal.error(`crm: ${read.complaint}\n${usage}`);
    return exitCodes.usage;
  }
  if (read.ask !== undefined) {
    terminal.out(read.ask === 'help' ? usage : `crm ${system.version}\n`);
    return exitCodes.ok;
  }
  const preferences = loadPreferences(system);
  const context = new ShellContext(system, {
    ...read,
    preferences,
    // This is a getter, so that "options set wait yes" takes effect in the running shell.
    get wait() {
      return read.wait || preferences.wait === 'yes';
    },
  });
  const shell = new Shell(context);
  if (read.script !== undefined && read.script !== '-') {
    if (read.words.length > 0) await shell.run(lineOf(read.words));
    return runScript(shell, read.script);
  }
  if (read.words.length > 0) {
    if (read.json) context.deferredRemarks = [];
    const code = await shell.run(lineOf(read.words));
    const isLevel = code === exitCodes.ok && shell.level.name !== '';
    // A single command is a whole session, so its changes are committed. A command that only names a level goes on to
    // read lines.
    if (!isLevel)
      return code === exitCodes.ok && context.editing?.bench.session.isChanged ? shell.run('configure commit') : code;
  }
  if (input.isTTY === true && read.script !== '-') return runInteractive(shell);
  // Read the CIB before waiting for input, so that the commit detects changes that others make in the meantime.
  if (shell.level === configure) await context.workbench();
  const text = await textFrom(input);
  // A level without a command and without input, such as "crm history" in a script, prints the level's help.
  if (text.trim() === '' && read.words.length > 0) return shell.run('help');
  return runText(shell, text);
}

/**
 * Joins the arguments into one line. A single argument with spaces is taken as a whole line, as in `crm "configure
 * show"`.
 */
const lineOf = (words: readonly string[]): string =>
  words.length === 1 && /\s/.test(words[0]!) ? words[0]! : words.map(asWord).join(' ');

const asWord = (text: string): string =>
  text === '' || /[\s"'\\#]/.test(text) ? `"${text.replace(/(["\\])/g, '\\$1')}"` : text;

async function textFrom(input: NodeJS.ReadableStream): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of input) chunks.push(Buffer.from(chunk));
  return readText(Buffer.concat(chunks));
}

async function runScript(shell: Shell, script: string): Promise<number> {
  let text: string;
  try {
    text = readText(readFileSync(script));
  } catch (error) {
    shell.desk.system.terminal.error(`ERROR: could not open ${script}: ${(error as Error).message}\n`);
    return exitCodes.error;
  }
  return runText(shell, text);
}

/**
 * Runs the lines of a script. A line that fails does not stop the others. As in crmsh, a changed draft is committed at
 * the end.
 */
async function runText(shell: Shell, text: string): Promise<number> {
  const { desk: context } = shell;
  let code: number = exitCodes.ok;
  let refused: unknown;
  const run = async (line: string): Promise<void> => {
    const isTaken = (await shell.run(line)) === exitCodes.ok;
    if (isTaken) return;
    code = exitCodes.error;
    if (/\bcommit\b/.test(line)) refused = context.editing?.bench.session.draft.root;
  };
  for (const { text: line } of logicalLines(text)) {
    if (shell.hasQuit) break;
    await run(line);
  }
  const session = context.editing?.bench.session;
  // Do not retry a draft that an explicit commit has just rejected.
  if (session?.isChanged === true && session.draft.root !== refused) await run('configure commit');
  return code;
}
