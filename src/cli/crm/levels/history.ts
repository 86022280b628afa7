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
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call, Command, Level } from '../context/command.ts';
import { delegated } from './delegated.ts';

const parseTimelineReport: JsonParser<{ readonly timeline?: { readonly incidents: readonly Incident[] } }> = jsonParser(
  {
    type: 'object',
    properties: {
      timeline: {
        type: 'object',
        properties: {
          incidents: {
            type: 'array',
            items: {
              type: 'object',
              properties: {
                fromWallSeconds: { type: 'number' },
                moments: { type: 'array', items: { type: 'object' } },
              },
              required: ['fromWallSeconds', 'moments'],
            },
          },
        },
        required: ['incidents'],
      },
    },
  },
);

/** `delegated` builds a command that runs `pairbeat` with `argv`, followed by the user's own arguments. */
export const history: Level = {
  name: 'history',
  summary: 'show past events and configuration changes',
  commands: [
    delegated({
      keyword: 'events',
      aliases: ['log'],
      usage: '[--since TIME] [--peer JOURNAL]',
      summary: 'show the incidents of the last day, or since a given time',
      example: 'events --since 14:30',
      argv: ['timeline', '--since', '1d'],
    }),
    delegated({ keyword: 'latest', summary: 'show the last incident in detail', argv: ['timeline', '--last'] }),
    delegated({
      keyword: 'transitions',
      aliases: ['info'],
      usage: '[--count NUMBER]',
      summary: 'show the last failovers, and how long each phase took',
      argv: ['timeline'],
    }),
    eventsCommand('resource', 'RESOURCE', 'show the events of a resource in the last day'),
    eventsCommand('node', 'NODE', 'show the events on a node in the last day'),
    {
      keyword: 'changes',
      aliases: ['show', 'diff'],
      usage: '[COUNT]',
      summary: 'show your last configuration changes on this node, numbered as for "undo"',
      examples: ['changes', 'changes 3'],
      run: changes,
    },
  ],
};

interface TimelineEvent {
  readonly node?: string;
  readonly at?: string;
  readonly text?: string;
  readonly fields?: { readonly resource?: unknown; readonly group?: unknown };
}

/**
 * Returns the text of an event. The timeline writes a resource in haresources notation (`resource`), such as its IP
 * address. That is replaced here with `group`, which in crm mode is the resource's ID.
 */
function textOf({ text = '', fields: { resource, group } = {} }: TimelineEvent): string {
  return typeof resource === 'string' && typeof group === 'string' ? text.replaceAll(resource, group) : text;
}

/**
 * Builds a command that filters the last day's timeline by node, or by a resource ID that occurs as a word in the text.
 */
function eventsCommand(keyword: string, placeholder: string, summary: string): Command {
  return {
    keyword,
    usage: `${placeholder} ...`,
    summary,
    examples: [`${keyword} ${placeholder === 'NODE' ? 'alpha' : 'web'}`],
    run: async (call) => {
      const names = call.words;
      const concerns = (event: TimelineEvent, name: string): boolean =>
        keyword === 'node'
          ? isSameNodeName(event.node ?? '', name)
          : textOf(event)
              .split(/[\s.,:;]+/)
              .includes(name);
      const { code, output } = await call.context.system.programOutput('pairbeat', [
        'timeline',
        '--since',
        '1d',
        '--json',
      ]);
      const incidents = incidentsIn(output);
      if (incidents === undefined) return code === 0 ? exitCodes.error : code;
      const events = incidents.flatMap(({ fromWallSeconds, moments }) =>
        moments
          .filter((event) => names.some((name) => concerns(event, name)))
          .map((event) => ({
            at: timeText(fromWallSeconds + event.atMs / 1000),
            node: event.node,
            text: textOf(event),
          })),
      );
      const lines = events.map(({ at, node, text }) => `${at}  ${node}  ${text}\n`);
      return call.answer(
        { events },
        lines.join('') || `The journal has no events for ${names.join(', ')} in the last day.\n`,
      );
    },
  };
}

/**
 * An episode in the journal, such as a crash. It begins at `fromWallSeconds` (seconds since 1970), and its `moments`
 * are its events, each `atMs` after that.
 */
interface Incident {
  readonly fromWallSeconds: number;
  readonly moments: readonly (TimelineEvent & { readonly atMs: number })[];
}

function incidentsIn(output: string): readonly Incident[] | undefined {
  const report = parseTimelineReport(output);
  return report.ok ? (report.value.timeline?.incidents ?? []) : undefined;
}

/** Formats seconds since 1970 as a date and time in UTC. */
const timeText = (seconds: number): string => new Date(seconds * 1000).toISOString().slice(0, 19).replace('T', ' ');

async function changes(call: Call): Promise<number> {
  // The undo history is kept under the name of the CIB source. The CIB itself is not needed, but reading it closes the
  // connection to the source.
  const snapshot = await call.context.read();
  const source = snapshot.ok ? await call.context.source() : snapshot;
  if (!source.ok) return call.refuse(source.problem);
  const entries = call.context.undo.list(source.value.name).slice(-Number(call.words[0] ?? '10'));
  const listed = entries.flatMap(({ before, after, tool, at }, index) => {
    const [old, next] = [parseCib(before), parseCib(after)];
    if (!old.ok || !next.ok) return [];
    // The description of each commit is limited to 20 lines.
    const difference = differenceLines(configurationDifferences(old.value.cib, next.value.cib), 20);
    return [{ undo: entries.length - index, at, tool, difference }];
  });
  const text = listed
    .map(
      ({ undo, at, tool, difference }) =>
        `${undo}. ${at}, ${tool}\n${difference.map((line) => `   ${line}\n`).join('')}`,
    )
    .join('');
  return call.answer({ changes: listed }, text === '' ? 'No changes are recorded for this user on this node.\n' : text);
}
