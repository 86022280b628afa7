/**
 * The interactive mode of the crm shell, which crm.ts starts when the input is a terminal.
 *
 * It reads lines with readline and passes them to `Shell`. It provides the prompt, history, tab completion and the
 * questions that commands ask. Ctrl-C cancels the current line, question or command, but never discards the draft of
 * `configure`.
 *
 * The draft (`context.editing`) holds the configuration changes that are not yet committed.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createInterface, type Interface } from 'node:readline';
import { escapeLine } from '../../core/base/control-characters.ts';
import { holdsSecret } from '../../core/base/secret.ts';
import { makeDirectoryDurably } from '../../durable/files.ts';
import { exitCodes } from '../../protocol/exit-codes.ts';
import { completionsFor } from './complete.ts';
import type { SystemAccess } from './context/system-access.ts';
import type { Shell } from './shell.ts';

const historySizeMax = 1000;

export async function runInteractive(shell: Shell): Promise<number> {
  const { context } = shell;
  const { system } = context;
  const historyFile = historyIn(system);
  const lines = createInterface({
    input: system.input,
    output: system.output,
    history: historyFrom(historyFile),
    historySize: historySizeMax,
    removeHistoryDuplicates: true,
    completer: (line: string, done: (error: Error | null, result: [string[], string]) => void) => {
      const partial = /(\S*)$/.exec(line)?.[1] ?? '';
      // A unique completion gets a trailing space, unless it ends with `=` or `:` and more must follow.
      completionsFor(context, shell.level, line)
        .then((words) => words.map(escapeLine))
        .then(
          (words) =>
            done(null, [words.length === 1 && !/[=:]$/.test(words[0]!) ? [`${words[0]} `] : [...words], partial]),
          () => done(null, [[], partial]),
        );
    },
  });
  /** Set while a question is open. It answers with an empty string, which every question treats as "change nothing". */
  let cancelQuestion: (() => void) | undefined;
  context.prompt = (text) =>
    new Promise((resolve) => {
      const unanswered = new AbortController();
      const finish = (answer: string): void => {
        cancelQuestion = undefined;
        resolve(answer);
      };
      cancelQuestion = () => {
        unanswered.abort();
        system.output.write('^C\n');
        finish('');
      };
      lines.question(text, { signal: unanswered.signal }, finish);
    });
  let isBusy = false;
  /** The previous input lines that ended with a backslash. */
  let continued = '';
  const open = (): void => {
    lines.setPrompt(shell.prompt);
    lines.prompt();
  };
  lines.on('SIGINT', () => {
    if (cancelQuestion !== undefined) cancelQuestion();
    else if (isBusy) system.interrupt();
    else {
      // Discard the typed line, but keep the draft.
      system.output.write('^C\n');
      continued = '';
      clearLine(lines);
      open();
    }
  });
  lines.on('history', (history) => saveHistory(historyFile, history));
  open();
  for await (const line of lines) {
    if (/(^|[^\\])\\\s*$/.test(line)) {
      continued += line.replace(/\\\s*$/, ' ');
      lines.setPrompt('> ');
      lines.prompt();
      continue;
    }
    isBusy = true;
    system.resume();
    // After SIGTERM or SIGHUP the signal stays aborted.
    if (system.terminal.interrupted.aborted) {
      lines.close();
      return exitCodes.error;
    }
    await shell.run(continued + line);
    isBusy = false;
    continued = '';
    if (shell.hasQuit && (await mayLeave(shell))) break;
    open();
  }
  if (!shell.hasQuit) system.output.write('\n');
  lines.close();
  if (context.editing?.workingCopy.session.isChanged)
    system.terminal.error('The changes since the last "commit" were discarded.\n');
  return exitCodes.ok;
}

/**
 * Asks whether to commit or discard a changed draft, and returns whether the shell may exit. Any other answer, or a
 * failed commit, keeps it open.
 */
async function mayLeave(shell: Shell): Promise<boolean> {
  const { context } = shell;
  if (context.editing?.workingCopy.session.isChanged !== true) return true;
  const answer =
    (await context.prompt?.('There are changes that are not committed. Commit them? [y]es, [n]o, [c]ancel: ')) ?? 'n';
  if (/^n/i.test(answer)) {
    context.editing = undefined;
    return true;
  }
  if (/^y/i.test(answer) && (await shell.run('configure commit')) === exitCodes.ok) return true;
  shell.hasQuit = false;
  return false;
}

/** Erases the typed text by sending readline Ctrl-E (go to the end) and Ctrl-U (delete back to the start). */
function clearLine(lines: Interface): void {
  lines.write(null, { ctrl: true, name: 'e' });
  lines.write(null, { ctrl: true, name: 'u' });
}

/** Returns the path of the user's history file. */
function historyIn({ terminal: { environment } }: SystemAccess): string {
  const state = environment['XDG_STATE_HOME'] || join(environment['HOME'] || '/root', '.local', 'state');
  return join(state, 'pairbeat', 'crm-history');
}

/** Reads the history, newest line first, which is the order that readline uses. */
function historyFrom(file: string): string[] {
  try {
    return readFileSync(file, 'utf8')
      .split('\n')
      .filter((line) => line !== '');
  } catch {
    return [];
  }
}

/** A recipient follows `to` in the statement `alert`. */
const mayHoldSecret = (line: string): boolean => holdsSecret(line, line) || /\balert\s.*\sto\s/.test(line);

/** Saves the history, without the lines that mention a password or secret. */
function saveHistory(file: string, history: readonly string[]): void {
  try {
    makeDirectoryDurably(dirname(file), 0o700);
    writeFileSync(file, history.filter((line) => !mayHoldSecret(line)).join('\n'), { mode: 0o600 });
  } catch {
    // History is optional, so an unwritable home directory is no error.
  }
}
