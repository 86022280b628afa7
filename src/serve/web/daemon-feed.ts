/**
 * Follows a daemon for all open pages, over one connection to its public socket: the status as a stream, and once a
 * second the quality of the links. It connects again whenever the daemon has gone or has fallen silent.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { type Connection, connect } from '../../client/connection.ts';
import type { Problem } from '../../core/base/result.ts';
import type { LinkQuality } from '../../protocol/web-api.ts';
import type { FeedSource, NodeFeed } from './node-feed.ts';

/** What the daemon reports beside its status. */
export interface DaemonExtras {
  links: readonly LinkQuality[];
  /** Changes with each event of the history. A daemon of an earlier release leaves it empty. */
  historyRevision: string;
}

/** A daemon sends its status at least once a second. */
const silenceMs = 1600;
const retryMs = 250;
const linksIntervalMs = 1000;
const silent: Problem = { code: 'web-daemon-silent', fields: {} };

export function daemonSource(runDir: string, extras: DaemonExtras): FeedSource {
  return async (feed, signal) => {
    while (!signal.aborted) {
      const connection = await connect(runDir, 'read', silenceMs);
      const problem = connection.ok ? await follow(connection.value, feed, extras, signal) : connection.problem;
      extras.links = [];
      if (!signal.aborted) feed.fail(problem.code === 'answer-timeout' ? silent : problem);
      await pause(retryMs, undefined, { signal }).catch(() => undefined);
    }
  };
}

/** Returns why the stream has ended. */
async function follow(
  connection: Connection,
  feed: NodeFeed,
  extras: DaemonExtras,
  signal: AbortSignal,
): Promise<Problem> {
  const ended = new AbortController();
  const close = (): void => connection.close();
  let isSilent = false;
  const watchdog = setTimeout(() => {
    isSilent = true;
    close();
  }, silenceMs);
  signal.addEventListener('abort', close);
  if (signal.aborted) close();
  void askForLinks(connection, extras, ended.signal);
  let problem = silent;
  // A daemon of an earlier release refuses the argument.
  for (const args of [{ prompt: true }, {}]) {
    for await (const answer of connection.stream('watch', args)) {
      if (answer.ok) {
        watchdog.refresh();
        const { historyRevision = '', ...status } = answer.value;
        extras.historyRevision = historyRevision;
        feed.set({ status, ageMs: 0 });
      } else problem = answer.problem;
    }
    if (problem.code !== 'invalid-arguments') break;
  }
  ended.abort();
  clearTimeout(watchdog);
  signal.removeEventListener('abort', close);
  close();
  return isSilent ? silent : problem;
}

async function askForLinks(connection: Connection, extras: DaemonExtras, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    const answer = await connection.request('linkQuality', {});
    if (signal.aborted || (!answer.ok && answer.problem.code === 'unknown-verb')) return;
    extras.links = answer.ok && Array.isArray(answer.value) ? answer.value : [];
    await pause(linksIntervalMs, undefined, { signal }).catch(() => undefined);
  }
}
