/**
 * The crm shell's `history` level. Past events come from the daemon's journal, which these commands read by running
 * `pairbeat timeline`. `changes` instead lists this user's recent commits, from the history that `crm undo` uses.
 *
 * The journal is the daemon's recording of its events on disk.
 */

import { isSameNodeName } from '../../../admin/nodes.ts';
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import { configurationDifferences, differenceLines } from '../../../core/cib/difference.ts';
import { parseCib } from '../../../core/cib/xml.ts';
import type { HistoryEvent } from '../../../core/journal/history/event.ts';
import { plainText } from '../../../messages/plain-text.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { historyEventText } from '../../common/history-text.ts';
import type { Call, Command, Level } from '../context/command.ts';
import { rolledBackEntries } from '../context/rolled-back.ts';
import { delegated } from './delegated.ts';
import { versionsCommand } from './versions.ts';

const parseTimelineReport: JsonParser<TimelineReport> = jsonParser({
  type: 'object',
  properties: {
    timeline: {
      type: 'object',
      properties: {
        incidents: {
          type: 'array',
          items: {
            type: 'object',
            properties: { fromWallSeconds: { type: 'number' }, moments: { type: 'array', items: { type: 'object' } } },
            required: ['fromWallSeconds', 'moments'],
          },
        },
      },
      required: ['incidents'],
    },
    history: {
      type: 'object',
      properties: { beginsMs: { type: 'number' }, events: { type: 'array', items: { type: 'object' } } },
      required: ['beginsMs', 'events'],
    },
  },
});

/** `delegated` builds a command that runs `pairbeat` with `argv`, followed by the user's own arguments. */
export const history: Level = {
  name: 'history',
  summary: 'show past events and configuration changes',
  commands: [
    delegated({
      keyword: 'events',
      aliases: ['log'],
      usage: '[--since TIME] [--steps] [--peer JOURNAL]',
      summary: 'show the events of both nodes in the last 30 days, or since a given time',
      example: 'events --since 14:30',
      argv: ['timeline', '--since', '30d'],
    }),
    delegated({ keyword: 'latest', summary: 'show the last incident in detail', argv: ['timeline', '--last'] }),
    delegated({
      keyword: 'transitions',
      aliases: ['info'],
      usage: '[--count NUMBER]',
      summary: 'show the last failovers, and how long each phase took',
      argv: ['timeline'],
    }),
    eventsCommand('resource', 'RESOURCE', 'show the events of a resource in the last 30 days'),
    eventsCommand('node', 'NODE', 'show the events on a node in the last 30 days'),
    {
      keyword: 'changes',
      aliases: ['show', 'diff'],
      usage: '[COUNT]',
      summary: 'show your last configuration changes on this node, numbered as for "undo"',
      examples: ['changes', 'changes 3'],
      run: changes,
    },
    versionsCommand,
  ],
};

/** The output of `pairbeat timeline --since --json`. */
interface TimelineReport {
  /** An incident begins at `fromWallSeconds` (seconds since 1970), and each of its `moments` is `atMs` after that. */
  readonly timeline?: {
    readonly incidents: readonly { readonly fromWallSeconds: number; readonly moments: readonly PastEvent[] }[];
  };
  readonly history?: { readonly beginsMs: number; readonly events: readonly PastEvent[] };
}

type PastEvent = Pick<HistoryEvent, 'atMs' | 'node' | 'text' | 'subject' | 'folded'>;

/** Returns the events of the history, preceded by those that only the journal of an earlier release has. */
function eventsIn({ timeline, history }: TimelineReport): PastEvent[] {
  const { beginsMs = Number.POSITIVE_INFINITY, events = [] } = history ?? {};
  // The journal's wall clock has whole seconds, so an incident may seem to begin up to a second early.
  const earlier = (timeline?.incidents ?? [])
    .filter(({ fromWallSeconds }) => (fromWallSeconds + 1) * 1000 < beginsMs)
    .flatMap(({ fromWallSeconds, moments }) =>
      moments.map((moment) => ({ ...moment, atMs: fromWallSeconds * 1000 + moment.atMs })),
    );
  return [...earlier, ...events];
}

/** Builds a command that filters the last 30 days by node, or by a resource ID that occurs as a word in the text. */
function eventsCommand(keyword: string, placeholder: string, summary: string): Command {
  return {
    keyword,
    usage: `${placeholder} ...`,
    summary,
    examples: [`${keyword} ${placeholder === 'NODE' ? 'alpha' : 'web'}`],
    run: async (call) => {
      const names = call.words;
      const concerns = ({ node, text, subject }: PastEvent, name: string): boolean =>
        keyword === 'node' ? isSameNodeName(node, name) : subject === name || text.split(/[\s.,:;]+/).includes(name);
      const argv = ['timeline', '--since', '30d', '--json'];
      const { code, output } = await call.context.system.programOutput('pairbeat', argv);
      const report = parseTimelineReport(output);
      if (!report.ok) return code === 0 ? exitCodes.error : code;
      const events = eventsIn(report.value)
        .filter((event) => names.some((name) => concerns(event, name)))
        .map((event) => ({ at: timeText(event.atMs / 1000), node: event.node, text: historyEventText(event) }));
      const lines = events.map(({ at, node, text }) => `${plainText(`${at}  ${node}  ${text}`)}\n`);
      return call.answer(
        { events },
        lines.join('') || `The journal has no events for ${names.join(', ')} in the last 30 days.\n`,
      );
    },
  };
}

/** Formats seconds since 1970 as a date and time in UTC. */
const timeText = (seconds: number): string => new Date(seconds * 1000).toISOString().slice(0, 19).replace('T', ' ');

async function changes(call: Call): Promise<number> {
  const snapshot = await call.context.read();
  if (!snapshot.ok) return call.refuse(snapshot.problem);
  // The undo history is kept under the name of the CIB source.
  const source = await call.context.source();
  if (!source.ok) return call.refuse(source.problem);
  const entries = call.context.undo.list(source.value.name);
  const rolledBack = rolledBackEntries(entries, snapshot.value.cib);
  const active = entries.filter((entry) => !rolledBack.has(entry));
  const listed = entries.slice(-Number(call.words[0] ?? '10')).flatMap((entry) => {
    const { before, after, tool, at } = entry;
    const [old, next] = [parseCib(before), parseCib(after)];
    if (!old.ok || !next.ok) return [];
    // The description of each commit is limited to 20 lines.
    const difference = differenceLines(configurationDifferences(old.value.cib, next.value.cib), 20);
    // A commit that was rolled back cannot be undone, which the number 0 expresses.
    const isRolledBack = rolledBack.has(entry);
    const undo = isRolledBack ? 0 : active.length - active.indexOf(entry);
    return [{ undo, at, tool, difference, ...(isRolledBack ? { rolledBack: true } : {}) }];
  });
  const text = listed
    .map(
      ({ undo, at, tool, difference }) =>
        `${undo === 0 ? 'Rolled back:' : `${undo}.`} ${at}, ${tool}\n${difference.map((line) => `   ${line}\n`).join('')}`,
    )
    .join('');
  return call.answer({ changes: listed }, text === '' ? 'No changes are recorded for this user on this node.\n' : text);
}
