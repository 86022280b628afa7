/**
 * What agents ask in each of their monitors, answered where the configuration is: a program of its own takes a fifth of a second, and a
 * database that changes places asks some twenty times. The script (src/commands/quick.sh) writes a line into a FIFO and waits for a file.
 */
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Problem, Result } from '../core/base/result.ts';
import { openFifo } from '../io/files/fifo.ts';
import type { CibRead } from '../protocol/cib-messages.ts';

export type ReadCib = () => Promise<Result<CibRead>>;

/** What the command prints; `undefined` where it would fail, and has to say so itself. `file`: what `CIB_file` named. */
export type AnswerCommand = (
  words: readonly string[],
  read: ReadCib,
  file: string | undefined,
) => Promise<string | undefined>;

export interface AgentQueryOptions {
  readonly runDir: string;
  readonly read: ReadCib;
  readonly answer: AnswerCommand;
  readonly failed: (problem: Problem) => void;
}

/** Process id of the script, then the command as it was called. */
const queryPattern = /^(\d{1,10}) ((?:crm_mon|cibadmin)(?: [\w=-]+)*)$/;
const lineMax = 512;
/** By then a script has read its answer, or has given up and called the program. */
const replyLifetimeMs = 10_000;

/** What it returns ends it. */
export function serveAgentQueries({ runDir, read, answer, failed }: AgentQueryOptions): () => void {
  const folder = join(runDir, 'asked');
  try {
    rmSync(folder, { recursive: true, force: true });
    // What is answered has the passwords of the configuration in it.
    mkdirSync(folder, { mode: 0o700 });
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    failed({ code: 'attribute-files-unwritable', fields: { directory: folder, error: code ?? message } });
    return () => undefined;
  }

  const writeReply = async (id: string, words: readonly string[]): Promise<void> => {
    const [file, cibFile] = [join(folder, id), join(folder, `${id}.cib`)];
    setTimeout(() => [file, cibFile].map((path) => rmSync(path, { force: true })), replyLifetimeMs).unref();
    const text = await answer(words, read, existsSync(cibFile) ? cibFile : undefined);
    if (text === undefined) return;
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
        // Whoever gets no answer calls the program, which says what is wrong.
        if (id !== undefined && command !== undefined) void writeReply(id, command.split(' ')).catch(() => undefined);
      }
    },
    failed,
  });
  if (opened.ok) return () => opened.value.close();
  failed(opened.problem);
  return () => undefined;
}
