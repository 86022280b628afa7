/**
 * `Terminal` is a command's view of its process: the output streams, the width, the environment and Ctrl-C. Every
 * command takes it as an argument, so that tests see exactly what an administrator sees. The entry points in src/bin
 * create the real one with `processTerminal`.
 */
import type { CibSource } from '../../client/cib-source.ts';
import { escapeControls } from '../../core/base/control-characters.ts';
import type { Directories } from '../../protocol/directories.ts';
import { withReachableCommands } from './crm-command-path.ts';

/**
 * Control characters are escaped in all output, with two exceptions. A `value` stays exact in a pipe or file, where a
 * script reads it. A `redraw` may begin by clearing the screen or the line.
 */
export type OutputForm = 'value' | 'redraw';

export interface Terminal {
  out(text: string, form?: OutputForm): void;
  error(text: string, form?: OutputForm): void;
  /** Standard output is a terminal that allows colour and redrawing. */
  readonly interactive: boolean;
  readonly columns: number;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Fires on Ctrl-C, so that a long-running command can end cleanly. */
  readonly interrupted: AbortSignal;
  /** Loads the list of resource agents on demand, because few commands need it. */
  readonly agents?: () => Promise<InstalledAgents>;
  /**
   * The CIB, if the command runs inside the planner, the process that stores it. Otherwise the command connects to the
   * cluster itself.
   */
  readonly cluster?: CibSource;
}

/** The resource agents of this machine, including the built-in ones. */
export interface InstalledAgents {
  readonly ocfRoot: string;
  /** Lists agent types. For the standard `ocf` without a provider, it lists the providers. */
  list(standard: string, provider?: string): readonly string[];
  /** Returns the agent's metadata as XML. */
  metadata(standard: string, provider: string, type: string): string | undefined;
  /**
   * Returns the command line of an OCF agent, to which the caller appends the action, or undefined if there is no such
   * agent.
   */
  command(provider: string, type: string): readonly [file: string, ...args: string[]] | undefined;
  /** Returns the systemd unit or the script that serves an agent of a class such as `systemd` or `lsb`. */
  service(standard: string, type: string): { readonly file: string; readonly isUnit: boolean } | undefined;
  /** Lets a guarded unit start on this node. A running daemon ends that within a minute. */
  allowStart?(directories: Directories, standard: string, type: string): void;
  /** Returns the variables that the cluster gives to every agent, so that a direct call finds the same state files. */
  environment(directories: Directories): Readonly<Record<string, string>>;
  /** Returns the path of a `fence_*` program, or undefined if it is not installed. */
  fenceAgent(type: string): string | undefined;
}

/**
 * Returns the terminal of this process. Errors name `crm` by a path that works. So does the standard output if it is
 * `'prose'`; as `'data'`, such as a configuration, it keeps its words.
 */
export function processTerminal(output: 'prose' | 'data' = 'data'): Terminal {
  const reachable = (text: string): string =>
    withReachableCommands(text, process.argv[1] ?? '', process.env['PATH'] ?? '');
  const interruption = new AbortController();
  process.once('SIGINT', () => interruption.abort());
  const plain = (process.env['NO_COLOR'] ?? '') !== '' || process.env['TERM'] === 'dumb';
  const interactive = process.stdout.isTTY === true && !plain;
  const write = (stream: NodeJS.WriteStream, text: string, form?: OutputForm): void =>
    void stream.write(form === 'value' && !stream.isTTY ? text : printable(text, interactive, form));
  return {
    out: (text, form) => write(process.stdout, output === 'prose' ? reachable(text) : text, form),
    error: (text, form) => write(process.stderr, reachable(text), form),
    interactive,
    columns: process.stdout.columns || parseColumns(process.env['COLUMNS']),
    environment: process.env,
    interrupted: interruption.signal,
  };
}

/** The colours of `paint` (text.ts). None of them can hide text. */
const colours = /(\u001b\[(?:1|22|31|32|33|39|90)m)/;
const clearing = /^(?:\u001b\[H\u001b\[2J|\r\u001b\[K)/;

function printable(text: string, hasColours: boolean, form?: OutputForm): string {
  const start = form === 'redraw' ? (clearing.exec(text)?.[0] ?? '') : '';
  const rest = text.slice(start.length);
  const parts = hasColours && form !== 'value' ? rest.split(colours) : [rest];
  return start + parts.map((part, index) => (index % 2 === 0 ? escapeControls(part) : part)).join('');
}

/** Returns the width for a pipe or file from `$COLUMNS`. A script that wants unwrapped lines sets it high. */
function parseColumns(text = ''): number {
  const columns = /^\d{2,5}$/.test(text) ? Number(text) : 80;
  return Math.max(columns, 40);
}

/**
 * Runs a command with the arguments of this process. It only sets the exit code, so that Node.js exits after all output
 * is written.
 */
export async function runAsProcess(
  command: (argv: readonly string[], terminal: Terminal) => Promise<number>,
  output?: 'prose' | 'data',
): Promise<void> {
  process.exitCode = await command(process.argv.slice(2), processTerminal(output));
}
