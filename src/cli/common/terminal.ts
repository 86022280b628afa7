/**
 * Where a command writes, and what it may assume about the reader. Commands take it as an argument, so that tests see
 * exactly what an administrator sees.
 */
import type { CibSource } from '../../client/cib-source.ts';

/** For one call of one command. */
export interface Terminal {
  out(text: string): void;
  error(text: string): void;
  /** A person is watching: colour and redrawing are welcome. */
  readonly interactive: boolean;
  readonly columns: number;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Fires at Ctrl-C: streams end tidily. */
  readonly interrupted: AbortSignal;
  /** Loaded only by a command that wants to know. */
  readonly agents?: () => Promise<InstalledAgents>;
  /** For a command that is carried out where the cluster's configuration is; others look for it. */
  readonly cluster?: CibSource;
}

/** The resource agents of this machine, own ones included. */
export interface InstalledAgents {
  readonly ocfRoot: string;
  /** Of the class `ocf` without a provider: the providers. */
  list(standard: string, provider?: string): readonly string[];
  /** As XML. */
  metadata(standard: string, provider: string, type: string): string | undefined;
  /** Before the action. `undefined`: there is no such OCF agent. */
  command(provider: string, type: string): readonly [file: string, ...args: string[]] | undefined;
}

export function processTerminal(): Terminal {
  const interruption = new AbortController();
  process.once('SIGINT', () => interruption.abort());
  const plain = (process.env['NO_COLOR'] ?? '') !== '' || process.env['TERM'] === 'dumb';
  return {
    out: (text) => void process.stdout.write(text),
    error: (text) => void process.stderr.write(text),
    interactive: process.stdout.isTTY === true && !plain,
    columns: process.stdout.columns || parseColumns(process.env['COLUMNS']),
    environment: process.env,
    interrupted: interruption.signal,
  };
}

/** For a pipe or a file: a script that reads line by line asks for long ones. */
function parseColumns(text = ''): number {
  const columns = /^\d{2,5}$/.test(text) ? Number(text) : 80;
  return Math.max(columns, 40);
}

/** For the entry points in bin: the exit code is set, and Node ends once everything is written. */
export async function runAsProcess(
  command: (argv: readonly string[], terminal: Terminal) => Promise<number>,
): Promise<void> {
  process.exitCode = await command(process.argv.slice(2), processTerminal());
}
