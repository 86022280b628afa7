/**
 * `crm_rule`: tells whether a rule with a date is in effect, has expired, or is not yet in effect. pcs calls it for
 * every rule that it shows, and reads only the exit code. As in Pacemaker, only a rule with exactly one date expression
 * can be judged, and its other expressions are ignored.
 */
import { readConfigurationOption } from '../../../admin/input-text.ts';
import { utcOffsetS } from '../../../admin/preview/time-zone.ts';
import { parseDateRange, parseDateS, partsOfDate } from '../../../core/cib/dates.ts';
import type { DateExpression, Rule } from '../../../core/cib/model.ts';
import { parseCib } from '../../../core/cib/xml.ts';
import { References } from '../../../core/scheduler/cluster-state/attribute-sets.ts';
import { ruleHolds } from '../../../core/scheduler/cluster-state/rules.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call, CrmCommand } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';
import { usageError } from './argument-checks.ts';

export const crmRule: CrmCommand = {
  summary:
    'Checks whether a rule with a date is in effect. Exits with 110 if it has expired, and 111 if it is yet to come.',
  synopsis: '--check -r RULE [-d DATE] [-X XML]',
  examples: [['Check whether a move with a lifetime still holds:', 'crm_rule --check -r cli-prefer-rule-web']],
  optionTable: [
    { long: 'check', short: 'c', help: 'check the rules named by --rule' },
    { long: 'rule', short: 'r', value: 'ID', isRepeatable: true, help: 'the rule to check; may be repeated' },
    { long: 'date', short: 'd', value: 'DATE', help: 'check for this time (ISO 8601) instead of now' },
    { long: 'xml-text', short: 'X', value: 'XML', help: 'use this CIB; - reads it from standard input' },
  ],
  async run(call) {
    const { options } = call;
    if (!options.has('check')) return usageError(call, 'No mode operation given');
    if (!options.has('rule')) return usageError(call, '--check requires use of --rule=');
    const date = options.get('date');
    const nowS = date === undefined ? Math.floor(Date.now() / 1000) : parseDateS(date, utcOffsetS);
    if (nowS === undefined) {
      call.printError(`${call.name}: Invalid date specified: '${date}'`);
      return exitCodes['bad-data'];
    }
    const text = await readInput(call);
    if (typeof text === 'number') return text;
    const parsed = parseCib(text);
    if (!parsed.ok) {
      call.failWithProblem(parsed.problem);
      return exitCodes['bad-data'];
    }
    const references = new References(parsed.value.cib);
    const codes = options.all('rule').map((id) => {
      const { code, text } = judge(references.get<Rule>(id), nowS);
      const result = element('rule-check', { 'rule-id': id, rc: code });
      const isJudged = code !== exitCodes.unimplemented && code !== exitCodes['no-such-object'];
      if (isJudged || call.isXml) call.print(`Rule ${id} ${text}`, result);
      if (!isJudged) call.printError(`Rule ${id} cannot be checked: ${text}`);
      return code;
    });
    // As in Pacemaker, the last rule decides the exit code.
    return codes.at(-1)!;
  },
};

/** Returns the XML text of the CIB. If there is none, it prints an error and returns the exit code. */
async function readInput(call: Call): Promise<string | number> {
  const inline = call.options.get('xml-text');
  if (inline !== undefined && inline !== '-') return inline;
  if (inline === '-') {
    try {
      return await readConfigurationOption('-', call.terminal.interrupted);
    } catch (error) {
      call.printError(`${call.name}: Cannot read standard input: ${(error as Error).message}`);
      return exitCodes['bad-data'];
    }
  }
  const source = await call.open();
  const reading = source.ok ? await source.value.read() : source;
  return reading.ok ? reading.value.text : call.failWithProblem(reading.problem);
}

interface Verdict {
  readonly code: number;
  readonly text: string;
}

const expired: Verdict = { code: exitCodes.expired, text: 'is expired' };
const notYet: Verdict = { code: exitCodes['not-yet-in-effect'], text: 'has not yet taken effect' };
const undecidable = (text: string): Verdict => ({ code: exitCodes.unimplemented, text });

const datesIn = ({ expressions }: Rule): DateExpression[] =>
  expressions.flatMap((part) => (part.kind === 'rule' ? datesIn(part) : part.kind === 'date' ? [part] : []));

function judge(rule: Rule | undefined, nowS: number): Verdict {
  if (rule?.kind !== 'rule') return { code: exitCodes['no-such-object'], text: 'Rule not found' };
  const [date, ...others] = datesIn(rule);
  if (date === undefined) return undecidable('it tests no date');
  if (others.length > 0) return undecidable('it tests several dates');
  const { dateSpec } = date;
  if (dateSpec !== undefined && dateSpec['years'] === undefined) return undecidable('its date_spec names no years');
  const context = { nowS, utcOffsetS, ruleById: new Map<string, Rule>() };
  if (ruleHolds({ kind: 'rule', expressions: [date] }, context))
    return { code: exitCodes.ok, text: dateSpec === undefined ? 'is still in effect' : 'satisfies conditions' };
  if (dateSpec !== undefined) return judgeSpec(dateSpec, nowS);
  const startS = date.operation === 'lt' ? undefined : parseDateS(date.start, utcOffsetS);
  return startS !== undefined && nowS <= startS ? notYet : expired;
}

const unitsBySize = [
  'years',
  'months',
  'monthdays',
  'hours',
  'minutes',
  'seconds',
  'yeardays',
  'weekyears',
  'weeks',
  'weekdays',
];

/** The largest unit of a `<date_spec>` that does not match decides whether the time is before or after it. */
function judgeSpec(spec: Readonly<Record<string, string>>, nowS: number): Verdict {
  const now = partsOfDate(nowS + utcOffsetS(nowS));
  for (const unit of unitsBySize) {
    const range = spec[unit] === undefined ? undefined : parseDateRange(spec[unit]);
    if (range !== undefined && now[unit]! < range.low) return notYet;
    if (range !== undefined && now[unit]! > range.high) return expired;
  }
  return expired;
}
