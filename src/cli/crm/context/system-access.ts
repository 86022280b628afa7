/** What the shell needs from outside; the entry point brings it, tests bring their own. */
import type { CibSource } from '../../../client/cib-source.ts';
import type { Result } from '../../../core/base/result.ts';
import type { Directories } from '../../../protocol/directories.ts';
import type { Terminal } from '../../common/terminal.ts';
import type { AskAgent } from '../configure/agents.ts';

export interface SystemAccess {
  readonly terminal: Terminal;
  readonly input: NodeJS.ReadableStream & { readonly isTTY?: boolean };
  readonly output: NodeJS.WritableStream;
  /** Ends what goes on, as Ctrl-C does; the next command begins with a fresh signal. */
  interrupt(): void;
  readonly version: string;
  readonly directories: Directories;
  /** The name of this machine. */
  readonly localNode: string;
  readonly hasSystemd: boolean;
  /** Network interfaces that lead to other machines. */
  interfaces(): readonly string[];
  /** The file that is named, or else the configuration of the cluster. */
  openCib(file: string | undefined): Promise<Result<CibSource>>;
  readonly askAgent: AskAgent;
  /** What agents there are, and all that one says of itself. */
  readonly agents: {
    /** `ocf:heartbeat` and `systemd`, with the names in them. */
    list(standard: string, provider?: string): readonly string[];
    metadata(standard: string, provider: string, type: string): string | undefined;
  };
  /** Whole or not at all, whatever happens, and readable for its owner alone. */
  readonly replaceFile: (path: string, text: string) => Result<void>;
  /** A program with its output on this terminal; answers its exit code. Without an input of its own it has that of the shell. */
  runProgram(program: string, argv: readonly string[], input?: string | Uint8Array): Promise<number>;
  programOutput(
    program: string,
    argv: readonly string[],
    input?: string | Uint8Array,
  ): Promise<{ readonly code: number; readonly output: string }>;
  /** One that goes on when this one has ended. */
  spawnDetached(argv: readonly string[]): void;
}
