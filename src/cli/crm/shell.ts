/**
 * The dispatcher of the crm shell: it takes one line, finds the command and runs it.
 *
 * Commands are grouped in levels, such as `resource` and `configure`. A line can name a command of the current level,
 * or begin with another level's name. `Shell` keeps the current level, handles navigation and `help`, and prints
 * problems as text or JSON. crm.ts and interactive.ts supply the lines.
 *
 * In `configure`, edits collect in a draft, which reaches the cluster only with `commit`.
 */

import type { Problem } from '../../core/base/result.ts';
import { nearestWord } from '../../core/config/syntax/nearest.ts';
import { describe } from '../../messages/catalogue.ts';
import { exitCodeOf, exitCodes } from '../../protocol/exit-codes.ts';
import { type Invocation, succeed } from '../common/report.ts';
import { agentNames } from './complete.ts';
import { completionScript, shells } from './completion-script.ts';
import { findUnexpectedCharacter } from './configure/pasted-characters.ts';
import { isSessionCommand } from './configure/session.ts';
import { splitWords } from './configure/tokenize.ts';
import { checkCall } from './context/check-call.ts';
import type { Call, Command, Level } from './context/command.ts';
import { printError, printPaged, reportLineError, sourceOfLine } from './context/output.ts';
import type { ShellContext } from './context/shell-context.ts';
import { runInHaresourcesMode } from './haresources-mode.ts';
import { helpText, levelText } from './help.ts';
import { runConfigureLine } from './levels/configure.ts';
import { commandIn, configure, levelNamed, levels, root } from './levels.ts';
import { unsupportedCommandProblem } from './unsupported-commands.ts';

/** The number of arguments that each command of `#navigate` accepts. */
const navigationArgumentsMax: ReadonlyMap<string, number> = new Map([
  ...['quit', 'exit', 'bye', 'up', 'end', 'back', '..'].map((word) => [word, 0] as const),
  ...['cd', 'ls', 'completion'].map((word) => [word, 1] as const),
  ...['help', '?'].map((word) => [word, 2] as const),
]);

export class Shell {
  readonly context: ShellContext;
  level: Level = root;
  /** Whether the user has entered "quit". */
  hasQuit = false;

  constructor(context: ShellContext) {
    this.context = context;
  }

  get prompt(): string {
    const { options, shadow } = this.context;
    // `shadow` names the shadow CIB in use, a private copy that is edited instead of the cluster's CIB.
    const where = shadow ?? options.file?.replace(/^.*\//, '') ?? 'live';
    return `crm(${where})${this.level.name}# `;
  }

  /** Runs one line and returns its exit code. */
  async run(typed: string): Promise<number> {
    // Remove a leading prompt such as `crm(live)configure#`, which is often pasted along with a line from a manual.
    const line = typed.replace(/^\s*crm\([^()]*\)[\w/]*#\s*/, '');
    const unexpected = findUnexpectedCharacter(line);
    if (unexpected !== undefined) return reportLineError(this.context, unexpected, sourceOfLine(line));
    const words = splitWords(line);
    // `words` is undefined if a quotation is not closed. In "configure", that is left to the statement parser.
    if (words === undefined && this.level !== configure)
      return this.#refuse('', { code: 'crm-quotation-open', fields: {} });
    const texts = words?.map(({ text }) => text) ?? [line.trim()];
    if (texts.length === 0 || texts[0]!.startsWith('#')) return exitCodes.ok;
    try {
      return await this.#runIn(this.level, texts, line);
    } catch (error) {
      // An internal error must not end the shell, which would lose the draft and skip the remaining lines.
      this.#refuse('crm', { code: 'crm-line-broke', fields: { line: line.trim(), error: (error as Error).message } });
      this.context.system.terminal.error(`${(error as Error).stack}\n`);
      return exitCodes.software;
    }
  }

  async #runIn(level: Level, words: readonly string[], line: string): Promise<number> {
    const [first = '', ...rest] = words;
    // Accept a line that begins with "crm", as it would be typed in a system shell.
    if (first === 'crm' && rest.length > 0) return this.#runIn(root, rest, restOf(line));
    const navigated = await this.#navigate(level, first, rest);
    if (navigated !== undefined) return navigated;
    const command = commandIn(level, first);
    const asksForHelp = command !== undefined && rest.length === 1 && ['--help', '-h'].includes(rest[0] ?? '');
    if (asksForHelp && level.name === 'cluster') return this.#runIn(level, ['help', command.keyword], line);
    if (command !== undefined) return this.#call(level, command, rest, line);
    // Known commands that Pairbeat does not offer get an explanation instead of "no such command".
    const missing = unsupportedCommandProblem(level.name, first);
    if (missing !== undefined) return this.#refuse(level.name, missing);
    const other = levelNamed(first.replace(/^\.\.\//, ''));
    // In "configure", a line goes to the draft's editing session unless it begins with another level's name. A word
    // that is both a level and a command of that session (`isSessionCommand`), such as "node", means the command.
    if (level === configure && (other === undefined || isSessionCommand(first)))
      return runConfigureLine(this.context, line);
    if (other === undefined) return this.#refuse(level.name, unknown(level, first));
    if (rest.length === 0) {
      this.level = other;
      return exitCodes.ok;
    }
    return this.#runIn(other, rest, restOf(line));
  }

  /** Runs the commands that exist at every level. Returns undefined if `word` is not one of them. */
  async #navigate(level: Level, word: string, rest: readonly string[]): Promise<number | undefined> {
    const { terminal } = this.context.system;
    const surplus = rest.slice(navigationArgumentsMax.get(word.toLowerCase()) ?? rest.length);
    if (surplus.length > 0)
      return this.#refuse(word, { code: 'crm-surplus-arguments', fields: { command: word, words: surplus.join(' ') } });
    switch (word.toLowerCase()) {
      case 'quit':
      case 'exit':
      case 'bye':
        this.hasQuit = true;
        return exitCodes.ok;
      case 'up':
      case 'end':
      case 'back':
      case '..':
        this.level = root;
        return exitCodes.ok;
      case 'cd': {
        const target = levelNamed((rest[0] ?? '').replace(/^(\.\.\/|\/)/, ''));
        if (target === undefined && !/^(|\/|\.\.)$/.test(rest[0] ?? ''))
          return this.#refuse('cd', unknown(root, rest[0] ?? ''));
        this.level = target ?? root;
        return exitCodes.ok;
      }
      case 'ls': {
        const listed = rest[0] === undefined ? level : levelNamed(rest[0]);
        if (listed === undefined) return this.#refuse('ls', unknown(root, rest[0] ?? ''));
        terminal.out(levelText(listed));
        return exitCodes.ok;
      }
      case 'completion': {
        // The completion scripts call `completion --agents=PREFIX`, because the agents are too many for a file.
        const prefix = /^--agents=(.*)$/.exec(rest[0] ?? '')?.[1];
        if (prefix !== undefined) {
          const agents = agentNames(this.context.system.agents, prefix).filter((agent) => agent.startsWith(prefix));
          terminal.out(agents.map((agent) => `${agent}\n`).join(''));
          return exitCodes.ok;
        }
        const name = shells.find((item) => item === (rest[0] ?? 'bash'));
        if (name === undefined) return this.#refuse('completion', unknown(level, rest[0] ?? ''));
        terminal.out(completionScript(name));
        return exitCodes.ok;
      }
      case 'help':
      case '?': {
        const text = helpText(level, rest, terminal.columns);
        if (text === undefined) return this.#refuse('help', unknown(level, rest.at(-1) ?? ''));
        await printPaged(this.context, text);
        return exitCodes.ok;
      }
      default:
        return undefined;
    }
  }

  async #call(level: Level, command: Command, words: readonly string[], line: string): Promise<number> {
    const request = ['crm', level.name, command.keyword].filter((word) => word !== '').join(' ');
    const invocation: Invocation = { request, json: this.context.options.json, terminal: this.context.system.terminal };
    const call: Call = {
      context: this.context,
      words,
      options: new Map(),
      line,
      request,
      answer: (data, text, code = exitCodes.ok) => succeed(invocation, data, () => text, code),
      answerValue(value) {
        if (invocation.json) return call.answer({ value }, '');
        invocation.terminal.out(`${value}\n`, 'value');
        return exitCodes.ok;
      },
      refuse: (problem, code) => this.#refuse(request, problem, code),
      misuse: (reason) =>
        this.#refuse(request, { code: 'crm-misuse', fields: { reason, usage: `${command.keyword} ${command.usage}` } }),
    };
    // `checkCall` parses the arguments. It returns an exit code if they are wrong, or if `--dry-run` forbids the run.
    const checked = checkCall(command, call);
    if (typeof checked === 'number') return checked;
    this.context.readingForDeletions = undefined;
    // A cluster that uses haresources has no CIB, so a command about it is translated to its equivalent there, or
    // refused. For any other command or cluster, `runInHaresourcesMode` returns undefined.
    return (await runInHaresourcesMode(level, command.keyword, checked)) ?? command.run(checked);
  }

  /** Adds a "did you mean" name to the problem that an object does not exist. */
  #withNearest(problem: Problem): Problem {
    const { id, kind } = problem.fields;
    if (problem.code !== 'crm-no-such-object') return problem;
    const nearest = this.context.nearestName(String(kind), String(id));
    return nearest === undefined ? problem : { ...problem, fields: { ...problem.fields, nearest } };
  }

  #refuse(request: string, reported: Problem, code = exitCodeOf(reported)): number {
    const problem = this.#withNearest(reported);
    const { options, system } = this.context;
    const { what, meaning, advice } = describe(problem);
    if (options.json) {
      const data = { apiVersion: '1', request, problem: { ...problem, what, meaning, advice } };
      system.terminal.out(`${JSON.stringify({ ...data, status: { code, message: what } }, null, 2)}\n`);
      return code;
    }
    printError(this.context, `ERROR: ${what}\n`);
    for (const more of [meaning, advice]) if (more !== '') system.terminal.error(`  ${more}\n`);
    return code;
  }
}

function unknown(level: Level, word: string): Problem {
  const known = [...level.commands.map(({ keyword }) => keyword), ...levels.map(({ name }) => name)];
  const nearest = nearestWord(word, known);
  const where = level.name === '' ? '' : `${level.name}.`;
  return {
    code: 'crm-no-such-command',
    fields: { word: `${where}${word}`, ...(nearest === undefined ? {} : { nearest }) },
  };
}

/** Returns the line without its first word. */
const restOf = (line: string): string => line.replace(/^\s*\S+\s+/, '');
