/**
 * Answers the web page's questions and performs its actions by running `crm`, the very command that the page shows. So
 * the page can do nothing that the shell cannot, and the scheduler never runs in the server.
 *
 * A preview is the command's `--dry-run`. Its digest covers the command and that output, which holds no ages or times.
 */
import { createHash } from 'node:crypto';
import type { JsonParser } from '../../../core/base/json.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import type {
  Action,
  ActionOrder,
  Answer,
  ConfigurationVersions,
  Explanation,
  Preview,
  WhatIfEvent,
} from '../../../protocol/web-api.ts';
import { commandEnvironment } from './command-environment.ts';
import { actionWords, commandText, differenceWords, explainWords, type Words, whatIfWords } from './command-lines.ts';
import { dataOf, linesOf, parseChange, parseExplanation, parseVersions } from './command-output.ts';
import { type CommandLimits, CommandRunner, defaultLimits, type Environment } from './command-runner.ts';

export interface PageCommandOptions {
  readonly runDir: string;
  /** The server's environment. The undo histories are kept under its STATE_DIRECTORY, XDG_STATE_HOME or HOME. */
  readonly environment: Environment;
  /** Returns the path of one of the package's scripts, or else an executable with its first arguments. */
  readonly programOf: (name: 'crm') => string | Words;
  /** Only tests pass this. */
  readonly limits?: Partial<CommandLimits>;
}

export interface PageCommands {
  explain(status: StatusReport, key: string): Promise<Result<Explanation>>;
  whatIf(status: StatusReport, event: WhatIfEvent, subject?: string): Promise<Result<Answer>>;
  versions(status: StatusReport): Promise<Result<ConfigurationVersions>>;
  difference(status: StatusReport, version: string): Promise<Result<Answer>>;
  preview(status: StatusReport, action: Action, user: string): Promise<Result<Preview>>;
  /** Repeats the preview, and runs the action only if that is still the same. */
  run(status: StatusReport, order: ActionOrder, user: string): Promise<Result<Answer>>;
}

export function createPageCommands({ runDir, environment, programOf, limits }: PageCommandOptions): PageCommands {
  const runner = new CommandRunner(startOf(programOf('crm')), { ...defaultLimits, ...limits });
  let isActing = false;

  async function askForData<Value>(words: Words, parse: JsonParser<Value>): Promise<Result<Value>> {
    const output = await runner.run('question', ['--json', ...words], commandEnvironment(environment, runDir));
    return output.ok ? dataOf(commandText(words), output.value, parse) : output;
  }

  async function answer(kind: 'question' | 'preview' | 'action', words: Result<Words>, user?: string) {
    if (!words.ok) return words;
    const command = commandText(words.value);
    const output = await runner.run(
      kind === 'action' ? kind : 'question',
      kind === 'preview' ? ['--dry-run', ...words.value] : words.value,
      commandEnvironment(environment, runDir, user),
    );
    const lines = output.ok ? linesOf(command, output.value) : output;
    return lines.ok ? success({ command, lines: lines.value }) : lines;
  }

  /** Maintenance that root has begun with the cluster option must be ended with that option, which needs root too. */
  async function wordsFor(status: StatusReport, action: Action): Promise<Result<Words>> {
    const words = actionWords(status, action);
    if (!words.ok || action.kind !== 'maintenance' || action.isOn || action.resource !== undefined) return words;
    const byOption = ['maintenance', 'off'];
    const change = await askForData(['--dry-run', ...byOption], parseChange);
    if (!change.ok) return change;
    return (change.value.difference ?? []).length > 0 ? success(byOption) : words;
  }

  async function preview(words: Result<Words>, user: string): Promise<Result<Preview>> {
    const shown = await answer('preview', words, user);
    if (!shown.ok) return shown;
    const digest = createHash('sha256').update(JSON.stringify(shown.value)).digest('hex');
    return success({ ...shown.value, lines: shown.value.lines.map(withoutDryRunRemark), digest });
  }

  return {
    async explain(status, key) {
      const words = explainWords(status, key);
      if (!words.ok) return words;
      const data = await askForData(words.value, parseExplanation);
      if (!data.ok) return data;
      // `heldBack` says why the daemon does not follow the scheduler's plan yet.
      const { sentence, advice, nodes, heldBack } = data.value;
      return success({
        command: commandText(words.value),
        sentence: heldBack === undefined ? sentence : `${heldBack} The plan for afterwards: ${sentence}`,
        ...(advice === undefined ? {} : { advice }),
        nodes,
      });
    },
    whatIf: (status, event, subject = '') => answer('question', whatIfWords(status, event, subject)),
    async versions() {
      const data = await askForData(['history', 'versions'], parseVersions);
      if (!data.ok) return data;
      const { versions, note } = data.value;
      return success({ versions, ...(note === undefined ? {} : { note }) });
    },
    difference: (_status, version) => answer('question', differenceWords(version)),
    preview: async (status, action, user) => preview(await wordsFor(status, action), user),
    async run(status, { action, digest }, user) {
      // Two actions at once could both pass the check of their previews, such as two undos after a double click.
      if (isActing) return failure('page-action-running');
      isActing = true;
      try {
        const words = await wordsFor(status, action);
        const current = await preview(words, user);
        if (!current.ok) return current;
        if (current.value.digest !== digest) return failure('page-preview-changed');
        return await answer('action', words, user);
      } finally {
        isActing = false;
      }
    },
  };
}

/** The page shows the command without `--dry-run`, and keeps the preview on the screen while the command runs. */
const withoutDryRunRemark = (line: string): string => line.replace(/^Nothing was changed\. Without --dry-run, t/, 'T');

function startOf(program: string | Words): Words {
  if (typeof program !== 'string') return program;
  return program.endsWith('.js') ? [process.execPath, program] : [program];
}
