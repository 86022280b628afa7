/**
 * `pbcrm` in every report: coordinator, fitness, configuration, stops; `pbcrs`: starts; `pbcrg`: moves; `pbcrf`: failures; `pbcro`: what runs
 * with former parameters; `pbcrq`: what is left alone; `pbcrk`: former names that agents hear; `pbcre`: fence me.
 */

import { nodeName } from '../../base/types.ts';
import type { Field, Message } from '../../transport/codec/message.ts';
import { textOf, textOfFields } from '../../transport/codec/message.ts';
import type { CrmFailure } from '../crm-plan.ts';
import { decodeNotifications, encodeNotifications } from './notification-fields.ts';
import type { CrmReport } from './report-state.ts';

/** More would make keepalives long; the oldest matter least. */
export const failuresMax = 64;
export const digestDigits = 16;
const tasks = ['start', 'stop', 'monitor'] as const;

/** Names of resources are XML ids: no blanks, no slashes. */
export function encodeCrmReport(report: CrmReport): Field[] {
  const {
    coordinator,
    canCoordinate,
    configuration,
    stops,
    starts,
    moves,
    failures,
    outdated,
    suspendedMonitors,
    formerNames,
  } = report;
  const head = [coordinator, canCoordinate ? 'y' : 'n', configuration === '' ? '-' : configuration, ...stops];
  const fields = [{ name: 'pbcrm', value: head.join(' ') }];
  if (starts.length > 0) fields.push({ name: 'pbcrs', value: starts.join(' ') });
  if (moves.length > 0) fields.push({ name: 'pbcrg', value: moves.join(' ') });
  if (failures.length > 0) fields.push({ name: 'pbcrf', value: failures.map(failureText).join(' ') });
  if (outdated !== undefined) fields.push({ name: 'pbcro', value: outdated.join(' ') });
  if (suspendedMonitors !== undefined) fields.push({ name: 'pbcrq', value: suspendedMonitors.join(' ') });
  if (formerNames !== undefined)
    fields.push({ name: 'pbcrk', value: Object.entries(formerNames).map(pairText).join(' ') });
  if (report.requestsFencing === true) fields.push({ name: 'pbcre', value: 'fence' });
  return [...fields, ...encodeNotifications(report)];
}

/** `undefined`: none, or one that makes no sense. */
export function decodeCrmReport(message: Message): CrmReport | undefined {
  const [coordinator, coordinateFlag, configuration, ...stops] = (textOf(message, 'pbcrm') ?? '').split(' ');
  if (!coordinator || (coordinateFlag !== 'y' && coordinateFlag !== 'n') || configuration === undefined)
    return undefined;
  const failures = (textOf(message, 'pbcrf') ?? '')
    .split(' ')
    .filter((text) => text !== '')
    .map(failureOf);
  const outdated = textOf(message, 'pbcro');
  const suspendedMonitors = listField(message, 'pbcrq');
  const formerNames = listField(message, 'pbcrk').map((text) => text.split('/'));
  if (failures.length > failuresMax || failures.includes(undefined)) return undefined;
  return {
    coordinator: nodeName(coordinator),
    canCoordinate: coordinateFlag === 'y',
    configuration: configuration === '-' ? '' : configuration,
    stops,
    ...decodeNotifications(message),
    starts: listField(message, 'pbcrs'),
    moves: listField(message, 'pbcrg'),
    failures: failures.filter((failure) => failure !== undefined),
    ...(outdated === undefined ? {} : { outdated: outdated.split(' ') }),
    ...(suspendedMonitors.length === 0 ? {} : { suspendedMonitors }),
    ...(formerNames.length === 0
      ? {}
      : { formerNames: Object.fromEntries(formerNames.map(([name, former = '']) => [name, former])) }),
    ...(textOf(message, 'pbcre') === 'fence' ? { requestsFencing: true } : {}),
  };
}

const pairText = ([name, former]: readonly [string, string]): string => `${name}/${former}`;

const listField = (message: Message, name: string): string[] =>
  (textOf(message, name) ?? '').split(' ').filter((text) => text !== '');

export function isSameCrmReport(left: CrmReport | undefined, right: CrmReport | undefined): boolean {
  return left === undefined || right === undefined ? left === right : textOfReport(left) === textOfReport(right);
}

/** One of the two is what was last said, and asked about in every step. */
const texts = new WeakMap<CrmReport, string>();

function textOfReport(report: CrmReport): string {
  const text = texts.get(report) ?? textOfFields(encodeCrmReport(report));
  texts.set(report, text);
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
    task: tasks.find((known) => known === task)!,
    intervalMs: Number(intervalMs),
    exitCode: Number(exitCode),
    count: Number(count),
    ...(present === '!' ? { isPresent: true } : {}),
  };
}
