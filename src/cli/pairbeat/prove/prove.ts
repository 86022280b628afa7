/**
 * `pairbeat prove`: runs the user's configuration files through simulated failures (src/prove), without touching the
 * running pair. Each seed is one reproducible failure. It exits with 1 if a resource ran on both nodes, if one in
 * a CIB never started, or if the simulation found a bug in Pairbeat.
 */

import { resolve } from 'node:path';
import type { Command } from 'commander';
import { ask } from '../../../client/connection.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { PeerConfiguration, ProveReport, ProveStory } from '../../../protocol/prove-report.ts';
import { fail, succeed, warn } from '../../common/report.ts';
import { wholeNumber } from '../option-values.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';
import { proveText, storyText } from './prove-text.ts';

interface Options extends CommonOptions {
  readonly seeds?: number;
  readonly cib: readonly string[];
  readonly seed?: number;
}

const answerTimeoutMs = 3000;
const seedMax = 2_000_000_000;

export function addProve(program: Command, session: Session): void {
  const command = program
    .command('prove')
    .argument('[dir]', 'configuration directory')
    .description('test the configuration against simulated failures; the running pair is not affected')
    .option(
      '--seeds <n>',
      'number of failures to simulate (default: 1000, or 300 in crm mode)',
      wholeNumber(1, 1_000_000),
    )
    .option(
      '--cib <file>',
      "in crm mode, use this XML or crm file instead of the cluster's CIB; repeat it to add more",
      (file: string, before: readonly string[]) => [...before, file],
      [],
    )
    .option('--seed <s>', 'show this one failure step by step', wholeNumber(1, seedMax));
  withCommonOptions(command).action(async (argument: string | undefined, options: Options) => {
    const invocation = invocationOf(session, 'prove', options);
    const { terminal, services } = session;
    const directory = resolve(argument ?? directoriesOf(session, options).haDir);
    if (options.seed !== undefined && options.seeds !== undefined)
      warn(invocation, '--seeds has no effect with --seed');
    // The progress line is shown only to a person at a terminal.
    const watched = terminal.interactive && !invocation.json;
    // For the node's own directory, the peer is simulated with the settings that it really runs with.
    const peer = argument === undefined ? await peerCopy(directoriesOf(session, options).runDir) : undefined;
    const answer = await services.prove(
      directory,
      {
        ...(peer === undefined ? {} : { peer }),
        ...(argument === undefined ? { stateDir: directoriesOf(session, options).stateDir } : {}),
        ...(options.seeds === undefined ? {} : { seeds: options.seeds }),
        ...(options.seed === undefined ? {} : { story: options.seed }),
        signal: terminal.interrupted,
        onProgress: watched ? progressLine((text) => terminal.error(text, 'redraw')) : () => {},
      },
      { files: options.cib, environment: terminal.environment, directories: directoriesOf(session, options) },
    );
    if (watched) terminal.error(clearLine, 'redraw');
    if (!answer.ok) {
      // The findings are the errors in the configuration files, worded as by `pairbeat check`.
      if (!invocation.json) for (const finding of answer.findings) terminal.error(`${finding}\n`);
      return session.finish(fail(invocation, answer.problem));
    }
    // With `--seed` the answer is a story: the steps of that one failure. `fault` and `faults` are bugs in Pairbeat.
    const { value } = answer;
    const code = isClean(value) ? exitCodes.ok : exitCodes.error;
    const text = () => ('story' in value ? storyText(terminal, value) : proveText(terminal, value, options.cib));
    session.finish(succeed(invocation, { prove: value }, text, code));
  });
}

/**
 * Returns the peer's active settings, if a daemon is running and has received them. `meaning` holds them as normalized
 * configuration lines.
 */
async function peerCopy(runDir: string): Promise<PeerConfiguration | undefined> {
  const answer = await ask(runDir, 'configuration', {}, { timeoutMs: answerTimeoutMs });
  const peer = answer.ok ? answer.value.peer : undefined;
  return peer?.meaning === undefined ? undefined : { node: peer.node, meaning: peer.meaning };
}

function isClean(found: ProveReport | ProveStory): boolean {
  if ('story' in found) return found.ranTwiceSeconds === 0 && found.fault === undefined;
  return found.ranTwice.length === 0 && found.faults.length === 0 && (found.cib?.neverStarted.length ?? 0) === 0;
}

const clearLine = '\r\u001b[K';

/** Returns a callback that rewrites one progress line, at most five times a second. */
function progressLine(write: (text: string) => void): (done: number, all: number) => void {
  let shownMs = 0;
  return (done, all) => {
    const nowMs = Date.now();
    if (nowMs - shownMs < 200) return;
    shownMs = nowMs;
    write(`${clearLine}${done} of ${all} failures ...`);
  };
}
