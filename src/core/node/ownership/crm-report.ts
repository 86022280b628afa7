/**
 * Encodes and decodes the crm part of a node's report (`CrmReport` in report-state.ts), for report.ts. Each field is a
 * list separated by spaces, and all but the first are omitted when empty:
 *
 *   pbcrm   the coordinator, whether the sender can coordinate (y or n), its configuration digest, then the stops it orders
 *   pbcrs   starts that it orders              pbcrg   migrations that it orders
 *   pbcrf   its failures                       pbcro   resources that run with outdated parameters
 *   pbcrq   monitors to suspend                pbcrk   former names that agents receive, as CURRENT/FORMER
 *   pbcre   a request to be fenced             pbcrw   its priority in a fencing race
 *   pbcrb   instances whose agents may be setting promotion scores
 *   pbcrd   removed resources that may still run, as NAME/AGENT/PINNED/PINNED...
 *
 * notification-fields.ts adds the fields for clone notifications.
 *
 * A report holds the group states that a node sends in every keepalive. The coordinator is the node that runs the
 * scheduler's plan (Pacemaker's DC).
 */

import { nodeName } from '../../base/types.ts';
import type { Field, Message } from '../../transport/codec/message.ts';
import { textOf, textOfFields } from '../../transport/codec/message.ts';
import type { CrmFailure } from '../crm-plan.ts';
import { decodeNotifications, encodeNotifications } from './notification-fields.ts';
import type { CrmReport, RemovedResource } from './report-state.ts';

/** The most failures that a node keeps and reports. More would make keepalives long, and the oldest matter least. */
export const failuresMax = 64;
/** The number of leading digits of the configuration digest that a report carries. */
export const digestDigits = 16;
/** The operations whose failure a report can carry. */
const tasks = ['start', 'stop', 'monitor'] as const;

/**
 * Returns the fields. `moves` are the live migrations, and an empty digest is sent as `-`. Resource names are XML IDs,
 * so they contain no spaces or slashes and need no escaping.
 */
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
  // Only starts of clone instances are listed. The coordinator orders any other start by offering the resource to the
  // peer in the main part of the report.
  if (starts.length > 0) fields.push({ name: 'pbcrs', value: starts.join(' ') });
  if (moves.length > 0) fields.push({ name: 'pbcrg', value: moves.join(' ') });
  if (failures.length > 0) fields.push({ name: 'pbcrf', value: failures.map(failureText).join(' ') });
  // Earlier releases reject a further flag in `pbcrf`, so this field lists positions in it.
  const awaitingRestart = failures.flatMap(({ awaitsRestart }, index) => (awaitsRestart ? [index] : []));
  if (awaitingRestart.length > 0) fields.push({ name: 'pbcru', value: awaitingRestart.join(' ') });
  if (outdated !== undefined) fields.push({ name: 'pbcro', value: outdated.join(' ') });
  // These are the receiver's instances that the plan is about to demote or stop.
  if (suspendedMonitors !== undefined) fields.push({ name: 'pbcrq', value: suspendedMonitors.join(' ') });
  if (report.scoring !== undefined) fields.push({ name: 'pbcrb', value: report.scoring.join(' ') });
  if (report.removed !== undefined) fields.push({ name: 'pbcrd', value: report.removed.map(removedText).join(' ') });
  if (formerNames !== undefined)
    fields.push({ name: 'pbcrk', value: Object.entries(formerNames).map(pairText).join(' ') });
  // The coordinator asks the receiver to fence it if its own plan demands that, for example after a failed stop.
  if (report.requestsFencing === true) fields.push({ name: 'pbcre', value: 'fence' });
  if (report.fencePriority !== undefined) fields.push({ name: 'pbcrw', value: String(report.fencePriority) });
  return [...fields, ...encodeNotifications(report)];
}

/** Returns `undefined` if the message has no crm report, or a malformed one. */
export function decodeCrmReport(message: Message): CrmReport | undefined {
  const [coordinator, coordinateFlag, configuration, ...stops] = (textOf(message, 'pbcrm') ?? '').split(' ');
  if (!coordinator || (coordinateFlag !== 'y' && coordinateFlag !== 'n') || configuration === undefined)
    return undefined;
  const failures = (textOf(message, 'pbcrf') ?? '')
    .split(' ')
    .filter((text) => text !== '')
    .map(failureOf);
  const awaitingRestart = listField(message, 'pbcru');
  const outdated = textOf(message, 'pbcro');
  const suspendedMonitors = listField(message, 'pbcrq');
  const scoring = listField(message, 'pbcrb');
  const formerNames = listField(message, 'pbcrk').map((text) => text.split('/'));
  const removed = listField(message, 'pbcrd').map(removedOf);
  const fencePriority = textOf(message, 'pbcrw') ?? '';
  if (failures.length > failuresMax || failures.includes(undefined)) return undefined;
  return {
    coordinator: nodeName(coordinator),
    canCoordinate: coordinateFlag === 'y',
    configuration: configuration === '-' ? '' : configuration,
    stops,
    ...decodeNotifications(message),
    starts: listField(message, 'pbcrs'),
    moves: listField(message, 'pbcrg'),
    failures: failures
      .filter((failure) => failure !== undefined)
      .map((failure, index) =>
        awaitingRestart.includes(String(index)) ? { ...failure, awaitsRestart: true } : failure,
      ),
    ...(outdated === undefined ? {} : { outdated: outdated.split(' ') }),
    ...(suspendedMonitors.length === 0 ? {} : { suspendedMonitors }),
    ...(scoring.length === 0 ? {} : { scoring }),
    ...(removed.length === 0 ? {} : { removed }),
    ...(formerNames.length === 0
      ? {}
      : { formerNames: Object.fromEntries(formerNames.map(([name, former = '']) => [name, former])) }),
    ...(textOf(message, 'pbcre') === 'fence' ? { requestsFencing: true } : {}),
    ...(/^-?\d{1,15}$/.test(fencePriority) ? { fencePriority: Number(fencePriority) } : {}),
  };
}

/** The agent is only displayed, so separators in its name are simply replaced. */
const removedText = ({ key, agent, pins }: RemovedResource): string =>
  [key, agent.replace(/[\s/]/g, '_'), ...pins].join('/');

function removedOf(text: string): RemovedResource {
  const [key = '', agent = '', ...pins] = text.split('/');
  return { key, agent, pins };
}

const pairText = ([name, former]: readonly [string, string]): string => `${name}/${former}`;

const listField = (message: Message, name: string): string[] =>
  (textOf(message, name) ?? '').split(' ').filter((text) => text !== '');

export function isSameCrmReport(left: CrmReport | undefined, right: CrmReport | undefined): boolean {
  return left === undefined || right === undefined ? left === right : textOfReport(left) === textOfReport(right);
}

/** Caches the encoded text, because every step compares a new report with the last published one. */
const texts = new WeakMap<CrmReport, string>();

function textOfReport(report: CrmReport): string {
  const text = texts.get(report) ?? textOfFields(encodeCrmReport(report));
  texts.set(report, text);
  return text;
}

/**
 * Returns a failure as `RESOURCE/TASK/INTERVAL/EXIT/COUNT/FLAG`. The flag is `!` until the resource has recovered, then
 * `.`.
 */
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
