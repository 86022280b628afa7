/**
 * The framework of the Pacemaker-compatible commands, which `crm status` also uses. A command is a `CrmCommand`: an
 * option table and a `run` function. `runCrmCommand` parses the command line, and gives `run` a `Call`, through which
 * it opens the CIB and prints text or XML.
 */

import { existsSync } from 'node:fs';
import { CommitRetries } from '../../../admin/commit-retries.ts';
import { openCib } from '../../../admin/open-cib.ts';
import { selectedCibFile } from '../../../admin/shadows.ts';
import type { CibSource } from '../../../client/cib-source.ts';
import { parseMilliseconds } from '../../../core/base/duration.ts';
import { failure, type Problem, type Result, success } from '../../../core/base/result.ts';
import type { RawElement } from '../../../core/cib/model.ts';
import { writeXml } from '../../../core/cib/xml/write.ts';
import { outputDurably } from '../../../durable/files.ts';
import { describe } from '../../../messages/catalogue.ts';
import { directoriesFrom } from '../../../protocol/directories.ts';
import { exitCodeOf, exitCodes } from '../../../protocol/exit-codes.ts';
import {
  type OptionTable,
  oneOf,
  optionWarnings,
  type ParsedOptions,
  parseOptions,
  type ValueCheck,
} from '../options.ts';
import { terminalsForRuns } from '../repeated-output.ts';
import type { Terminal } from '../terminal.ts';
import { element } from './element.ts';
import { exitCodeText } from './exit-code-texts.ts';
import { helpText } from './help.ts';
import { describePastedValue } from './pasted-values.ts';

/** The Pacemaker version that these commands report. Scripts compare it to find out which features exist. */
export const pacemakerVersion = '2.1.5';
export { featureSet } from '../../../core/cib/schema-version.ts';
/** The version of the XML output schema, for the `api-version` attribute. */
export const apiVersion = '2.25';

export interface CrmCommand {
  readonly summary: string;
  readonly synopsis: string;
  /** Pairs of a description and command lines, for the reference and the man page. */
  readonly examples: readonly (readonly [string, string])[];
  readonly optionTable: OptionTable;
  /** The name used in error messages, if the command is a shortcut for another one. */
  readonly reportsAs?: string;
  /** The command handles `--output-as` and `--output-to` itself. */
  readonly writesOwnOutput?: true;
  /**
   * Returns true if the command uses arguments that are not options. Without it, any such argument is a usage error.
   */
  takesWords?(options: ParsedOptions): boolean;
  run(call: Call): Promise<number>;
}

/** The fields of an option that is accepted for compatibility and does nothing. */
export const withoutEffect = { noEffect: true, help: 'accepted for compatibility; no effect' } as const;

export const duration: ValueCheck = {
  expected: 'a duration such as 5s or 500ms',
  accepts: (value) => parseMilliseconds(value) !== undefined,
};

/**
 * The options of every command. A command's own table overrides those with the same long name. Each character of
 * `short` selects the option, so `h?` means `-h` and `-?`.
 */
export const commonOptions: OptionTable = [
  { long: 'output-as', value: 'FORMAT', check: oneOf('text', 'xml', 'none'), help: 'output format: text, xml or none' },
  { long: 'output-to', value: 'FILE', help: 'write the output to FILE instead of standard output' },
  { long: 'verbose', short: 'V', ...withoutEffect },
  { long: 'version', short: '$', help: 'print the version' },
  { long: 'help', short: 'h?', aliases: ['help-all'], help: 'print this help' },
];

const notRunning = 'daemon-not-running';

const isNotRunning = ({ code }: Problem): boolean => code === notRunning;

/**
 * One invocation of a command. With XML output, it collects the elements and errors, and `finish` prints them in one
 * `<pacemaker-result>`.
 */
export class Call {
  readonly name: string;
  readonly argv: readonly string[];
  readonly options: ParsedOptions;
  /** The command line as it was typed. */
  readonly request: string;
  readonly terminal: Terminal;
  /**
   * Present until the command has committed something. If another client's commit comes first, commit.ts sets
   * `isOvertaken` instead of printing an error, and the whole command is run again.
   */
  repetition: { readonly retries: CommitRetries; isOvertaken: boolean } | undefined;
  readonly #elements: RawElement[] = [];
  readonly #errors: string[] = [];

  constructor(name: string, argv: readonly string[], options: ParsedOptions, terminal: Terminal, request: string) {
    this.request = request;
    this.name = name;
    this.argv = argv;
    this.options = options;
    this.terminal = terminal;
  }

  get isXml(): boolean {
    return this.options.get('output-as') === 'xml';
  }

  get runDir(): string {
    return directoriesFrom({}, this.terminal.environment).runDir;
  }

  /** Prints `text` as a line, or adds `elements` to the XML output. */
  print(text: string, ...elements: readonly RawElement[]): void {
    if (this.isXml) this.#elements.push(...elements);
    else this.terminal.out(`${text}\n`);
  }

  /** Like `print`, for a value alone, which a script must get exactly. */
  printValue(value: string, xml: RawElement): void {
    if (this.isXml) this.#elements.push(xml);
    else this.terminal.out(`${value}\n`, 'value');
  }

  printError(text: string): void {
    if (this.isXml) this.#errors.push(text);
    else this.terminal.error(`${text}\n`);
  }

  /** Prints a warning on standard error, also with XML output. It does not affect the exit code. */
  warn(text: string): void {
    this.terminal.error(`${this.name}: warning: ${text}\n`);
  }

  /** Prints `Error performing operation: ...`, the line by which scripts recognize a failure, and returns `code`. */
  fail(code: number, reason = exitCodeText(code)): number {
    this.printError(`${this.name}: Error performing operation: ${reason}`);
    return code;
  }

  /**
   * Prints the problem and returns its exit code. A stopped cluster and a missing file get Pacemaker's wording, which
   * scripts look for.
   */
  failWithProblem(problem: Problem): number {
    if (isNotRunning(problem)) {
      this.printError(`${this.name}: Could not connect to the CIB: Transport endpoint is not connected`);
      this.printError('Error performing operation: Not connected');
      return exitCodes.disconnected;
    }
    if (problem.code === 'cib-file-missing')
      this.printError(`${this.name}: Could not connect to the CIB: No such device or address`);
    const { what, advice } = describe(problem);
    this.printError(`${this.name}: ${what}`);
    if (advice !== '' && !this.isXml) this.terminal.error(`  -> ${advice}\n`);
    return exitCodeOf(problem);
  }

  /**
   * Opens the given file, `CIB_shadow`, `CIB_file`, or else the cluster's CIB. A missing file is an error, so that a typing mistake
   * does not look like an empty cluster.
   */
  async open(file?: string): Promise<Result<CibSource>> {
    const path = file || selectedCibFile(this.terminal.environment);
    if (path && !existsSync(path)) return failure('cib-file-missing', { path });
    // `terminal.cluster` is set if the command runs inside the process that stores the CIB.
    if (!path && this.terminal.cluster !== undefined) return success(this.terminal.cluster);
    return openCib({ environment: this.terminal.environment, file: path });
  }

  /** Like `open`, but fails if the cluster is stopped, because its stored CIB does not describe the present status. */
  async openRunning(): Promise<Result<CibSource>> {
    const source = await this.open();
    // `isLive` means that the CIB comes from the running cluster, and not from a file. A file that the user named is
    // also accepted, as is one whose contents the planner has received.
    const isNamed = selectedCibFile(this.terminal.environment) !== undefined || this.terminal.cluster !== undefined;
    return !source.ok || source.value.isLive || isNamed ? source : failure(notRunning, { directory: this.runDir });
  }

  finish(code: number): number {
    if (!this.isXml) return code;
    const errors = this.#errors.map((text) => ({ name: 'error', attributes: {}, children: [], text }));
    const list = errors.length === 0 ? [] : [element('errors', {}, errors)];
    const status = element('status', { code, message: exitCodeText(code) }, list);
    const head = { 'api-version': apiVersion, request: this.request };
    this.terminal.out(writeXml(element('pacemaker-result', head, [...this.#elements, status])));
    return code;
  }
}

function optionTableOf({ optionTable }: CrmCommand): OptionTable {
  const ownNames = optionTable.map(({ long }) => long);
  return [...optionTable, ...commonOptions.filter(({ long }) => !ownNames.includes(long))];
}

/** With `equalsAfterLetter`, `-n=value` means `-n value`, as in Pacemaker's tools. */
export const parseCommandLine = (command: CrmCommand, argv: readonly string[]): Result<ParsedOptions> =>
  parseOptions(argv, optionTableOf(command), { equalsAfterLetter: true });

/** Parses the command line, answers `--help` and `--version`, and otherwise runs the command. Returns the exit code. */
export async function runCrmCommand(
  name: string,
  command: CrmCommand,
  argv: readonly string[],
  terminal: Terminal,
): Promise<number> {
  const optionTable = optionTableOf(command);
  const parsed = parseCommandLine(command, argv);
  if (!parsed.ok) {
    terminal.error(`${name}: ${parsed.problem.fields['reason']}\n`);
    return exitCodes.usage;
  }
  const options = parsed.value;
  if (options.has('help')) {
    terminal.out(helpText(name, command.synopsis, command.summary, optionTable));
    return exitCodes.ok;
  }
  if (options.has('version')) {
    // Resource agents parse the number after "Pacemaker". src/commands/quick.sh prints the same text.
    terminal.out(`Pacemaker ${pacemakerVersion}\nProvided by Pairbeat, compatible with that version\n`);
    return exitCodes.ok;
  }
  // An empty word is what a script passes for a quoted variable that is not set.
  const surplus = options.words.find((word) => word !== '');
  if (surplus !== undefined && command.takesWords?.(options) !== true) {
    terminal.error(`${name}: Unexpected argument "${surplus}". See ${name} --help.\n`);
    return exitCodes.usage;
  }
  // Warns of options that have no effect, and then of values that were probably pasted with a typographic quotation
  // mark or a carriage return. `options.order` lists the options as they were given.
  for (const warning of optionWarnings(optionTable, options)) terminal.error(`${name}: warning: ${warning}\n`);
  for (const { long, value } of options.order) {
    const warning = describePastedValue(long, value);
    if (warning !== undefined) terminal.error(`${name}: warning: ${warning}\n`);
  }

  const callOn = (target: Terminal): Call =>
    new Call(command.reportsAs ?? name, argv, options, target, [name, ...argv].join(' '));
  if (command.writesOwnOutput) return command.run(callOn(terminal));
  return withRedirectedOutput(name, options, terminal, async (target) => {
    const retries = new CommitRetries(target.interrupted);
    const nextTerminal = terminalsForRuns(target);
    for (;;) {
      const call = callOn(nextTerminal());
      call.repetition = { retries, isOvertaken: false };
      const code = await command.run(call);
      if (call.repetition?.isOvertaken !== true) return call.finish(code);
    }
  });
}

/** Calls `run` with a terminal whose standard output follows `--output-to` and `--output-as=none`. */
async function withRedirectedOutput(
  name: string,
  options: ParsedOptions,
  terminal: Terminal,
  run: (target: Terminal) => Promise<number>,
): Promise<number> {
  if (options.get('output-as') === 'none') return run({ ...terminal, out: () => undefined });
  const file = options.get('output-to');
  if (file === undefined || file === '-') return run(terminal);
  // The file is first opened without truncating it: nothing is changed if it cannot be written, and it may be the
  // command's input.
  if (!writeOutputFile(name, terminal, () => outputDurably(file, '', 0o666, 'a'))) return cannotCreateExitCode;
  const parts: string[] = [];
  const code = await run({ ...terminal, out: (text) => void parts.push(text) });
  return writeOutputFile(name, terminal, () => outputDurably(file, parts.join(''))) ? code : cannotCreateExitCode;
}

/** Pacemaker's CRM_EX_CANTCREAT. */
export const cannotCreateExitCode = 73;

/** Calls `write`. If that throws, it prints the reason and returns false. */
export function writeOutputFile(name: string, terminal: Terminal, write: () => void): boolean {
  try {
    write();
    return true;
  } catch (error) {
    terminal.error(`${name}: Cannot create output file: ${(error as Error).message}\n`);
    return false;
  }
}
