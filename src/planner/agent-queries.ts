/**
 * Answers the `crm_mon` and `cibadmin` calls of resource agents inside the planner, which already has the CIB. Starting
 * the real command takes about 0.2 s, and a database agent calls it some twenty times during a switchover. The wrapper
 * script (`src/commands/quick.sh`) writes the command line into a FIFO, and waits for a file with the output.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. The FIFO is `asked/questions` in
 * the run directory. The script with process ID 123 finds its reply in `asked/123`; if its `CIB_file` is set, it has
 * left a copy of that file in `asked/123.cib`.
 */
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Problem, Result } from '../core/base/result.ts';
import { openFifo } from '../io/files/fifo.ts';
import type { CibRead } from '../protocol/cib-messages.ts';

export type ReadCib = () => Promise<Result<CibRead>>;

/**
 * Returns the command's output, or undefined if it would fail; the script then runs the real command. `file` is the
 * copy of `CIB_file`.
 */
export type AnswerCommand = (
  words: readonly string[],
  read: ReadCib,
  file: string | undefined,
) => Promise<string | undefined>;

export interface AgentQueryOptions {
  readonly runDir: string;
  readonly read: ReadCib;
  readonly answer: AnswerCommand;
  /** Called if the folder or the FIFO cannot be used. The scripts then run the real commands. */
  readonly failed: (problem: Problem) => void;
}

/** A query consists of the script's process ID and the command line. */
const queryPattern = /^(\d{1,10}) ((?:crm_mon|cibadmin)(?: [\w=-]+)*)$/;
/** At most this much of an unfinished line is kept, so that input without line ends cannot fill the memory. */
const lineMax = 512;
/** After this time, the script has read the reply or has fallen back to the real command. */
const replyLifetimeMs = 10_000;

/** Starts serving queries, and returns a function that stops it. */
export function serveAgentQueries({ runDir, read, answer, failed }: AgentQueryOptions): () => void {
  const folder = join(runDir, 'asked');
  try {
    rmSync(folder, { recursive: true, force: true });
    // Replies can contain the configuration's passwords.
    mkdirSync(folder, { mode: 0o700 });
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    // The problem code is shared with the attribute files, from which the same script answers other commands.
    failed({ code: 'attribute-files-unwritable', fields: { directory: folder, error: code ?? message } });
    return () => undefined;
  }

  const writeReply = async (id: string, words: readonly string[]): Promise<void> => {
    const [file, cibFile] = [join(folder, id), join(folder, `${id}.cib`)];
    setTimeout(() => [file, cibFile].map((path) => rmSync(path, { force: true })), replyLifetimeMs).unref();
    const text = await answer(words, read, existsSync(cibFile) ? cibFile : undefined);
    if (text === undefined) return;
    // The rename ensures that the waiting script never reads half a reply.
    writeFileSync(`${file}.new`, text, { mode: 0o600 });
    renameSync(`${file}.new`, file);
  };

  let rest = '';
  const opened = openFifo(join(folder, 'questions'), {
    data(bytes) {
      const lines = (rest + Buffer.from(bytes).toString()).split('\n');
      rest = lines.pop()!.slice(-lineMax);
      for (const line of lines) {
        const [, id, command] = queryPattern.exec(line) ?? [];
        // Without a reply, the script runs the real command, which reports the error.
        if (id !== undefined && command !== undefined) void writeReply(id, command.split(' ')).catch(() => undefined);
      }
    },
    failed,
  });
  if (opened.ok) return () => opened.value.close();
  failed(opened.problem);
  return () => undefined;
}
