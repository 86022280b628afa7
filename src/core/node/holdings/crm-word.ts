/**
 * `pbcrm` in every report: coordinator, fitness, configuration, stops; `pbcrs`: starts; `pbcrg`: moves; `pbcrf`: failures; `pbcro`: what runs
 * with former parameters; `pbcrq`: what is left alone; `pbcrk`: former names that agents hear; `pbcre`: fence me.
 */

import { nodeName } from '../../base/types.ts';
import type { Field, Message } from '../../transport/codec/message.ts';
import { textOf, textOfFields } from '../../transport/codec/message.ts';
import type { CrmFailure } from '../crm-plan.ts';
import { decodeNotices, encodeNotices } from './notice-word.ts';
import type { CrmWord } from './report-state.ts';

/** More would make keepalives long; the oldest matter least. */
export const failuresMax = 64;
export const digestDigits = 16;
const tasks = ['start', 'stop', 'monitor'] as const;

/** Names of resources are XML ids: no blanks, no slashes. */
export function encodeCrmWord(word: CrmWord): Field[] {
  const { coordinator, isFit, configuration, stops, starts, moves, failures, outdated, leftAlone, called } = word;
  const head = [coordinator, isFit ? 'y' : 'n', configuration === '' ? '-' : configuration, ...stops];
  const fields = [{ name: 'pbcrm', value: head.join(' ') }];
  if (starts.length > 0) fields.push({ name: 'pbcrs', value: starts.join(' ') });
  if (moves.length > 0) fields.push({ name: 'pbcrg', value: moves.join(' ') });
  if (failures.length > 0) fields.push({ name: 'pbcrf', value: failures.map(failureText).join(' ') });
  if (outdated !== undefined) fields.push({ name: 'pbcro', value: outdated.join(' ') });
  if (leftAlone !== undefined) fields.push({ name: 'pbcrq', value: leftAlone.join(' ') });
  if (called !== undefined) fields.push({ name: 'pbcrk', value: Object.entries(called).map(pairText).join(' ') });
  if (word.wantsToEnd === true) fields.push({ name: 'pbcre', value: 'fence' });
  return [...fields, ...encodeNotices(word)];
}

/** `undefined`: none, or one that makes no sense. */
export function decodeCrmWord(message: Message): CrmWord | undefined {
  const [coordinator, fit, configuration, ...stops] = (textOf(message, 'pbcrm') ?? '').split(' ');
  if (!coordinator || (fit !== 'y' && fit !== 'n') || configuration === undefined) return undefined;
  const failures = (textOf(message, 'pbcrf') ?? '')
    .split(' ')
    .filter((text) => text !== '')
    .map(failureOf);
  const old = textOf(message, 'pbcro');
  const leftAlone = wordsOf(message, 'pbcrq');
  const called = wordsOf(message, 'pbcrk').map((text) => text.split('/'));
  if (failures.length > failuresMax || failures.includes(undefined)) return undefined;
  return {
    coordinator: nodeName(coordinator),
    isFit: fit === 'y',
    configuration: configuration === '-' ? '' : configuration,
    stops,
    ...decodeNotices(message),
    starts: wordsOf(message, 'pbcrs'),
    moves: wordsOf(message, 'pbcrg'),
    failures: failures.filter((failure) => failure !== undefined),
    ...(old === undefined ? {} : { outdated: old.split(' ') }),
    ...(leftAlone.length === 0 ? {} : { leftAlone }),
    ...(called.length === 0 ? {} : { called: Object.fromEntries(called.map(([name, former = '']) => [name, former])) }),
    ...(textOf(message, 'pbcre') === 'fence' ? { wantsToEnd: true } : {}),
  };
}

const pairText = ([name, former]: readonly [string, string]): string => `${name}/${former}`;

const wordsOf = (message: Message, name: string): string[] =>
  (textOf(message, name) ?? '').split(' ').filter((text) => text !== '');

export function isSameCrmWord(one: CrmWord | undefined, other: CrmWord | undefined): boolean {
  return one === undefined || other === undefined ? one === other : textOfWord(one) === textOfWord(other);
}

/** One of the two is what was last said, and asked about in every step. */
const texts = new WeakMap<CrmWord, string>();

function textOfWord(word: CrmWord): string {
  const text = texts.get(word) ?? textOfFields(encodeCrmWord(word));
  texts.set(word, text);
  return text;
}

export function failureText({
  resource,
  task,
  intervalMs,
  exitCode,
  count,
  isPresent,
}: Omit<CrmFailure, 'ageMs'>): string {
  return [resource, task, intervalMs, exitCode, count, isPresent === true ? '!' : '.'].join('/');
}

function failureOf(text: string): Omit<CrmFailure, 'ageMs'> | undefined {
  const match = /^([^/]+)\/(start|stop|monitor)\/(\d{1,12})\/(-?\d{1,5})\/(\d{1,7})\/([!.])$/.exec(text);
  if (match === null) return undefined;
  const [, resource, task, intervalMs, exitCode, count, present] = match;
  return {
    resource: resource!,
    task: tasks.find((each) => each === task)!,
    intervalMs: Number(intervalMs),
    exitCode: Number(exitCode),
    count: Number(count),
    ...(present === '!' ? { isPresent: true } : {}),
  };
}
