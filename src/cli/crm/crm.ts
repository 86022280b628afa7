/**
 * The main function of `crm`, the shell that is compatible with crmsh.
 *
 * It parses the options and then runs one command from the arguments, a script from a file or pipe, or the interactive
 * prompt. After a single command or a script, a changed `configure` draft is committed automatically. The exit code is
 * nonzero if any line failed.
 *
 * A level is a group of commands, such as `resource`. The draft holds the changes that the `configure` level has not
 * yet committed.
 */

import { CommitRetries } from '../../admin/commit-retries.ts';
import { readConfigurationStream, readConfigurationText } from '../../admin/input-text.ts';
import { wasInterrupted } from '../../client/interruption.ts';
import { exitCodes } from '../../protocol/exit-codes.ts';
import { terminalsForRuns } from '../common/repeated-output.ts';
import { exceededLimit } from './configure/text-limits.ts';
import { logicalLines } from './configure/tokenize.ts';
import { printError, reportLineError, sourceOfLine } from './context/output.ts';
import { loadPreferences } from './context/preferences.ts';
import { ShellContext } from './context/shell-context.ts';
import type { SystemAccess } from './context/system-access.ts';
import { runInteractive } from './interactive.ts';
import { configure } from './levels.ts';
import { readOptions, usage } from './options.ts';
import { Shell } from './shell.ts';

export async function runCrm(argv: readonly string[], system: SystemAccess): Promise<number> {
  const retries = new CommitRetries(system.terminal.interrupted);
  const nextTerminal = terminalsForRuns(system.terminal);
  for (;;) {
    const repetition = { retries, isOvertaken: false };
    const code = await runOnce(argv, { ...system, terminal: nextTerminal() }, repetition);
    if (!repetition.isOvertaken) return code;
  }
}

/** The user of an editor has seen one version, and a file may be a pipe, which can be read only once. */
const isRepeatable = (line: string): boolean =>
  !/^\s*\S+\s+(edit|filter)\b|\s(-|\/dev\/\S+|\/proc\/\S+)\s*$/.test(line);

async function runOnce(
  argv: readonly string[],
  system: SystemAccess,
  repetition: ShellContext['repetition'],
): Promise<number> {
  const { terminal, input } = system;
  const read = readOptions(argv, terminal.environment, (warning) => terminal.error(`crm: warning: ${warning}\n`));
  if ('complaint' in read) {
    terminal.error(`crm: ${read.complaint}\n${usage}`);
    return exitCodes.usage;
  }
  // `ask` is set by --help or --version. Below, `script` is the file of `-f` (`-` is standard input), and `words` are
  // the arguments after the options.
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
    const code = read.words.length > 0 ? await shell.run(lineOf(read.words)) : exitCodes.ok;
    return code === exitCodes.ok ? runScript(shell, read.script) : code;
  }
  if (read.words.length > 0) {
    // Warnings are collected, so that the command and its commit print a single JSON document.
    if (read.json) context.deferredRemarks = [];
    const code = await shell.run(lineOf(read.words));
    // The root level has an empty name, so any other name means that the command has entered a level.
    const readsLines = code === exitCodes.ok && (shell.level.name !== '' || read.script === '-');
    // A single command is a whole session, so its changes are committed. A command that only names a level goes on to
    // read lines.
    if (!readsLines && isRepeatable(lineOf(read.words))) context.repetition = repetition;
    if (!readsLines)
      return code === exitCodes.ok && context.editing?.workingCopy.session.isChanged
        ? shell.run('configure commit')
        : code;
  }
  if (input.isTTY === true && read.script !== '-') return runInteractive(shell);
  // Read the CIB before waiting for input, so that the commit detects changes that others make in the meantime.
  if (shell.level === configure) await context.workingCopy();
  const text = await readScript(shell, 'read standard input', () =>
    readConfigurationStream(input, terminal.interrupted),
  );
  if (text === undefined) return exitCodes.error;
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

/** Returns undefined after it has reported why the script cannot be read. */
async function readScript(
  { context }: Shell,
  attempt: string,
  read: () => string | Promise<string>,
): Promise<string | undefined> {
  let message: string | undefined;
  try {
    const text = await read();
    message = exceededLimit(text);
    if (message === undefined) return text;
  } catch (error) {
    message = `could not ${attempt}: ${(error as Error).message}`;
  }
  reportLineError(context, { message }, sourceOfLine(''));
  return undefined;
}

async function runScript(shell: Shell, script: string): Promise<number> {
  const text = await readScript(shell, `open ${script}`, () => readConfigurationText(script));
  return text === undefined ? exitCodes.error : runText(shell, text);
}

/**
 * Runs the lines of a script. A line that fails does not stop the others. A changed draft is committed at the end, but
 * not if a line has failed since the last commit: the draft would be only a part of what the script asked for.
 */
async function runText(shell: Shell, text: string): Promise<number> {
  const { context } = shell;
  // `context.editing` holds the draft, and is undefined while there is none.
  const hasChanges = (): boolean => context.editing?.workingCopy.session.isChanged === true;
  let code: number = exitCodes.ok;
  let isDraftIncomplete = false;
  // `logicalLines` joins a line that ends with a backslash to the next.
  for (const { text: line } of logicalLines(text)) {
    if (shell.hasQuit) break;
    if (await wasInterrupted(context.system.terminal.interrupted)) {
      const message = 'The script was interrupted. Its remaining lines and its uncommitted changes were discarded.';
      return reportLineError(context, { message }, sourceOfLine(''));
    }
    const draftBefore = context.editing;
    if ((await shell.run(line)) !== exitCodes.ok) {
      code = exitCodes.error;
      isDraftIncomplete = true;
    } else if (draftBefore !== undefined && context.editing === undefined) {
      // "commit" or "refresh" has ended that draft.
      isDraftIncomplete = false;
    }
  }
  if (!hasChanges()) return code;
  if (!isDraftIncomplete) return (await shell.run('configure commit')) === exitCodes.ok ? code : exitCodes.error;
  if (!context.options.json)
    printError(context, 'INFO: The changes since the last commit were discarded, because a line failed.\n');
  return code;
}
