/**
 * The interface through which the crm shell reaches the outside world: the terminal, the CIB, the installed agents and
 * other programs. The `crm` entry point in `src/bin` supplies the real implementation, and tests supply a fake.
 */
import type { Readable } from 'node:stream';
import type { CibSource } from '../../../client/cib-source.ts';
import type { Result } from '../../../core/base/result.ts';
import type { Directories } from '../../../protocol/directories.ts';
import type { Terminal } from '../../common/terminal.ts';
import type { AskAgent } from '../configure/agents.ts';

export interface SystemAccess {
  readonly terminal: Terminal;
  readonly input: Readable & { readonly isTTY?: boolean };
  readonly output: NodeJS.WritableStream;
  /** Aborts the current command, as Ctrl-C does. */
  interrupt(): void;
  /** Gives the next command at the prompt a new abort signal. */
  resume(): void;
  readonly version: string;
  readonly directories: Directories;
  /** The host name of this machine. */
  readonly localNode: string;
  readonly hasSystemd: boolean;
  /** Returns the network interfaces that can reach other machines. */
  interfaces(): Promise<readonly string[]>;
  /** Opens the named file, or the CIB of the cluster if there is none. */
  openCib(file: string | undefined): Promise<Result<CibSource>>;
  /** Returns the parameters and actions that an installed agent declares. */
  readonly askAgent: AskAgent;
  /** The installed resource agents and their metadata. */
  readonly agents: {
    /** Returns the agent names of a class and provider. For `ocf` without a provider, it returns the providers. */
    list(standard: string, provider?: string): readonly string[];
    metadata(standard: string, provider: string, type: string): string | undefined;
  };
  /** Replaces a file atomically, and makes it readable only by its owner. */
  readonly replaceFile: (path: string, text: string) => Result<void>;
  /**
   * Runs a program with its output on this terminal, and returns its exit code. Without `input`, it inherits the
   * shell's standard input.
   */
  runProgram(program: string, argv: readonly string[], input?: string | Uint8Array): Promise<number>;
  /** Like `runProgram`, but returns the output instead of printing it. */
  programOutput(
    program: string,
    argv: readonly string[],
    input?: string | Uint8Array,
  ): Promise<{ readonly code: number; readonly output: string }>;
  /** Starts another `crm` process with these arguments, which keeps running after this one has exited. */
  spawnDetached(argv: readonly string[]): void;
}
