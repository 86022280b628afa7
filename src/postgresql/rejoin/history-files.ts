/** Makes the local timeline history files agree with the primary's, because recovery follows the newest one that it finds. */
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { endOf, historyFileName, parseHistory } from '../server/timelines.ts';
import { exists, listDirectory, readText, removeFile, replaceFile } from '../server/user-files.ts';
import type { RejoinContext } from './context.ts';

/** Returns the files of timelines after `reached` that do not lead to the primary. An interrupted promotion leaves one. */
export function misleadingHistoryFiles(
  { installation: { user, pgdata }, facts }: RejoinContext,
  reached: number,
): string[] {
  const pathOf = (name: string): string => join(pgdata, 'pg_wal', name);
  const misleads = (name: string): boolean => {
    const timeline = Number.parseInt(name, 16);
    const expected = facts.history.filter((span) => span.timeline <= timeline);
    return !isDeepStrictEqual(parseHistory(readText(user, pathOf(name)) ?? '', timeline, endOf(expected)), expected);
  };
  return listDirectory(user, pathOf('.'))
    .filter((name) => name.endsWith('.history') && name > historyFileName(reached) && misleads(name))
    .map(pathOf);
}

/** The server must be stopped. */
export function adoptHistory(context: RejoinContext, reached: number): void {
  const { user, pgdata } = context.installation;
  for (const file of misleadingHistoryFiles(context, reached)) removeFile(user, file);
  const lines = context.facts.historyText.split('\n').filter((line) => /^\s*\d/.test(line));
  for (const [index, { timeline }] of context.facts.history.entries()) {
    const file = join(pgdata, 'pg_wal', historyFileName(timeline));
    if (timeline <= reached || exists(user, file)) continue;
    replaceFile(user, file, Buffer.from(`${lines.slice(0, index).join('\n\n')}\n`), { mode: 0o600, flush: true });
  }
}
