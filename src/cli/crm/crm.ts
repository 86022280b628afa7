/**
 * `crm`: the shell for people who know crmsh. One command from the arguments, or lines from a file, a pipe, or a person at the
 * prompt. A line that fails changes nothing, and the exit code tells that there was one.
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
  const read = readOptions(argv, terminal.environment);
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
    // "options set wait yes" holds from then on.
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
    // One command is a whole session: it is committed if it changed something.
    if (!isLevel)
      return code === exitCodes.ok && context.editing?.bench.session.isChanged ? shell.run('configure commit') : code;
  }
  if (input.isTTY === true && read.script !== '-') return runInteractive(shell);
  // What comes is about the configuration as it is now, however long it takes.
  if (shell.level === configure) await context.workbench();
  const text = await textFrom(input);
  // "crm history" without anything behind it, and nobody who would type: what could have been meant.
  if (text.trim() === '' && read.words.length > 0) return shell.run('help');
  return runText(shell, text);
}

/** A whole line may stand in quotation marks. */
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

/** Lines that fail do not stop the others. The end is a commit, as in crmsh: nobody is there who could still say it. */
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
  // What a commit has just refused would be refused once more.
  if (session?.isChanged === true && session.draft.root !== refused) await run('configure commit');
  return code;
}
