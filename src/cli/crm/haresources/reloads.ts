/**
 * Finds the reloads of the configuration files in the daemon's event history. In haresources mode they stand in for the
 * versions of `crm history versions`, because nothing stores the earlier files.
 */
import { ask } from '../../../client/connection.ts';
import { type Result, success } from '../../../core/base/result.ts';
import type { HistoryEvent } from '../../../core/journal/history/event.ts';
import type { ListedVersion } from '../../../protocol/cib-messages.ts';

export interface Reload extends ListedVersion {
  /** The changed lines, which the daemon has masked. Each begins with `+`, `-` or a space. */
  readonly lines: readonly string[];
}

export const reloadsNote =
  'Haresources mode keeps no versions of its files. These are the reloads of both nodes in the last 30 days. A change that took effect at a start or restart is missing.';

const periodMs = 30 * 86_400_000;
const pagesMax = 500;
const reloadsMax = 200;

/** Returns the reloads of both nodes, newest first. */
export async function readReloads(runDir: string): Promise<Result<readonly Reload[]>> {
  const events: HistoryEvent[] = [];
  let sinceMs: number | undefined = Date.now() - periodMs;
  for (let count = 0; sinceMs !== undefined && count < pagesMax; count++) {
    const page: Result<{ events: readonly HistoryEvent[]; nextMs?: number }> = await ask(runDir, 'history', {
      sinceMs,
    });
    if (!page.ok) return page;
    events.push(...page.value.events.filter(({ code }) => code === 'reload-begins' || code === 'reload-change'));
    sinceMs = page.value.nextMs;
  }
  const reloads = events.filter(({ code }) => code === 'reload-begins').slice(-reloadsMax);
  return success(reloads.map((begin) => reloadOf(begin, events)).reverse());
}

function reloadOf(begin: HistoryEvent, events: readonly HistoryEvent[]): Reload {
  const { node, id, atMs, text, subject } = begin;
  const later = events.filter((event) => event.node === node && event.id > id);
  const end = later.findIndex(({ code }) => code === 'reload-begins');
  // The history folds a long series of changed lines into a count, which may cover several reloads.
  const changes = later.slice(0, end < 0 ? undefined : end).filter(({ folded }) => folded === undefined);
  const expected = Number(/(\d+) line/.exec(text)?.[1] ?? changes.length);
  const lines = begin.folded === undefined ? changes.slice(0, expected).map((change) => change.text) : [];
  if (expected === 0) lines.push('  Only the keys of authkeys changed.');
  else if (lines.length < expected) lines.push(`  The history lacks ${expected - lines.length} changed line(s).`);
  const who = begin.who ?? subject;
  return {
    version: `${node}@${id}`,
    atMs,
    node,
    ...(who === undefined ? {} : { who }),
    tool: `reload on ${node}`,
    lines,
  };
}
