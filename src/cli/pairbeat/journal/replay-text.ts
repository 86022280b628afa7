/**
 * Formats the result of `pairbeat replay`: how much was replayed, any gaps in the journal, and either "Identical" or
 * the first event at which this version's core behaves differently. It also formats the single decisions of
 * `--decisions`.
 *
 * The core is the daemon's deterministic decision logic. In each step it takes one event and returns effects. The
 * journal records the steps in files (segments), with occasional checkpoints of the whole state.
 */

import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import {
  type Divergence,
  type Gap,
  isDecision,
  type ReplayedStep,
  type ReplayReport,
} from '../../../core/journal/recording/replay.ts';
import type { NodeEffect } from '../../../core/node/effects.ts';
import { plainText } from '../../../messages/plain-text.ts';
import { effectText, eventText } from '../../common/journal-text.ts';
import type { Terminal } from '../../common/terminal.ts';
import { age, paint, wrap } from '../../common/text.ts';
import { formatTime } from '../../common/time.ts';

const parseEffect: JsonParser<NodeEffect> = jsonParser({
  type: 'object',
  properties: { type: { type: 'string' } },
  required: ['type'],
});

/** One step for `--decisions`: its event (`because`) and the effects that count as decisions (`decided`), as text. */
export interface Decision {
  readonly step: number;
  readonly wallSeconds: number;
  readonly because: string;
  readonly decided: readonly string[];
}

export function decisionOf({ step, wallSeconds, event, effects, state }: ReplayedStep): Decision {
  const decided = effects.filter(isDecision).map((effect) => effectText(effect, state.options.peer));
  return { step, wallSeconds, because: eventText(event), decided };
}

export function decisionText(terminal: Terminal, { step, wallSeconds, because, decided }: Decision): string {
  const head = `${formatTime(wallSeconds)}  event ${step}: ${because}`;
  return (
    wrap(head, terminal.columns, '      ', '') +
    decided.map((entry) => wrap(entry, terminal.columns, '      ', '  ')).join('')
  );
}

export function replayText(terminal: Terminal, report: ReplayReport, version: string): string {
  const { divergence } = report;
  const verdict =
    divergence === undefined
      ? paint(terminal, 'good', 'Identical: this version makes the same decisions as the recorded one.\n')
      : divergenceText(terminal, divergence);
  return `${summary(terminal, report)}${gapsText(terminal, report.gaps)}${versionsText(terminal, report, version)}${verdict}`;
}

function summary(terminal: Terminal, report: ReplayReport): string {
  const { segments, daemons, events, decisions, stepsCompared, statesCompared } = report;
  const { fromWallSeconds: from = 0, untilWallSeconds: until = 0 } = report;
  // The 0 leaves out the fractions of a second, and `age` formats a duration.
  const span = `${formatTime(from, 0)} to ${formatTime(until, 0)} (${age((until - from) * 1000)})`;
  return (
    wrap(
      `Replayed ${counted(events, 'event')} of ${counted(daemons, 'run')} of the daemon, ${span}, from ${counted(segments, 'segment')}.`,
      terminal.columns,
      '  ',
      '',
    ) +
    wrap(
      `${counted(decisions, 'decision')}; ${counted(stepsCompared, 'step')} and ${counted(statesCompared, 'whole state')} compared.`,
      terminal.columns,
      '  ',
      '',
    )
  );
}

function gapsText(terminal: Terminal, gaps: readonly Gap[]): string {
  // `headless` steps have no earlier checkpoint, so there is no state from which to replay them.
  const gapTexts = {
    lost: (records: number) => `${counted(records, 'record')} were not written (the disk was full or too slow)`,
    damage: () => 'a line is damaged or fails its checksum',
    masked: (records: number) => `${counted(records, 'record')} after a secret was masked`,
    headless: (records: number) => `${counted(records, 'step')} before the first checkpoint`,
    ended: () => 'a line is incomplete (the daemon was killed while writing it, or is writing it now)',
  };
  return gaps
    .map(({ what, wallSeconds, records }) => {
      const text = `Not replayed, ${formatTime(wallSeconds)}: ${gapTexts[what](records)}. The replay resumes at the next checkpoint.`;
      return paint(terminal, 'doubtful', wrap(text, terminal.columns, '  ', ''));
    })
    .join('');
}

/**
 * Warns if another version has written the journal. `otherRelease` means that the recorded state has other fields than
 * this version's, which also reveals a different build with the same version number.
 */
function versionsText(terminal: Terminal, { versions, otherRelease }: ReplayReport, version: string): string {
  const others = versions.filter((entry) => entry !== version);
  if (others.length === 0 && !otherRelease) return '';
  const names = others.map((entry) => entry || 'not named').join(', ') || `${version} (an earlier build)`;
  const text = `Recorded by version ${names}; this is ${version}. A difference may be due to a change between the versions.`;
  return paint(terminal, 'doubtful', wrap(text, terminal.columns, '  ', ''));
}

function divergenceText(terminal: Terminal, divergence: Divergence): string {
  const { step, wallSeconds, event, agreedAtStep, what, fault } = divergence;
  const head = `DIFFERENT at event ${step}, ${formatTime(wallSeconds)}${event === undefined ? '' : `: ${eventText(event)}`}`;
  // `quiet` is a step without decisions, of whose effects the journal stores only a digest.
  const reasons = {
    effects: 'This version makes a different decision than the recorded one.',
    quiet: 'This version produces different queries, log lines or messages than the recorded one.',
    state: `The effects match, but the node's state does not. It last matched after event ${agreedAtStep}, so the difference arose since then.`,
    fault:
      fault === undefined
        ? 'The recorded core failed here, but this version does not.'
        : `This version fails here: ${fault}`,
  };
  return (
    paint(terminal, 'bad', wrap(head, terminal.columns, '  ', '')) +
    wrap(reasons[what], terminal.columns, '  ') +
    differences(terminal, divergence)
  );
}

/** Lists the effects that only the recording or only the replay has. */
function differences(terminal: Terminal, { what, recorded, replayed }: Divergence): string {
  if (what === 'state') return '';
  const left = (recorded ?? []).map((effect) => JSON.stringify(effect));
  const right = replayed.map((effect) => JSON.stringify(effect));
  const only = (own: readonly string[], other: readonly string[]) => own.filter((entry) => !other.includes(entry));
  const lines = (head: string, effects: readonly string[], sign: string) =>
    effects
      .map((entry) => wrap(`${head} ${serializedEffectText(entry)}`, terminal.columns, '      ', `  ${sign} `))
      .join('');
  // `recorded` is undefined if the journal has only a digest of this step's effects.
  const missing =
    recorded === undefined
      ? wrap('recorded: only queries, which the journal does not store', terminal.columns, '      ', '  - ')
      : '';
  return missing + lines('recorded:', only(left, right), '-') + lines('replayed:', only(right, left), '+');
}

/**
 * Describes an effect that is given as JSON. One that another version has recorded may have fields that `effectText`
 * cannot handle, and is then printed as JSON. `plainText` makes control characters harmless.
 */
function serializedEffectText(effect: string): string {
  const parsed = parseEffect(effect);
  if (!parsed.ok) return plainText(effect);
  try {
    return plainText(effectText(parsed.value, 'the peer'));
  } catch {
    return plainText(effect);
  }
}

function counted(count: number, singular: string, plural = `${singular}s`): string {
  return `${count.toLocaleString('en-US')} ${count === 1 ? singular : plural}`;
}
