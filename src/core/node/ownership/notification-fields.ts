/**
 * Encodes and decodes the clone notifications in a crm report, for crm-report.ts. A call orders one `notify` action on
 * the peer's instance, and is repeated until the peer lists its ID as `answered`. Its TYPE is `pre` or `post`, and its
 * ID is `PLAN.TASK`: the plan's number and the task's index in it. The `notifications` are the values of the `notify_*`
 * variables for the agent: for each kind (`start`, `stop`, `active` and so on) a list of `INSTANCE@NODE`, separated by
 * commas. Each field is a list separated by spaces:
 *
 *   pbcrn   the calls that the coordinator orders, as ID/RESOURCE/TYPE/OPERATION
 *   pbcra   the IDs of the calls that the sender has finished
 *   pbcrt   for each clone, its key and the instance lists of `notificationKinds`, separated by |
 *
 * A report holds the group states that a node sends in every keepalive. The coordinator is the node that runs the
 * scheduler's plan (Pacemaker's DC).
 */
import type { Field, Message } from '../../transport/codec/message.ts';
import { textOf } from '../../transport/codec/message.ts';
import { type CrmNotification, notificationKinds } from '../crm-plan.ts';
import type { CrmReport, NotifyCall } from './report-state.ts';

type NotificationFields = Pick<CrmReport, 'calls' | 'answered' | 'notifications'>;

/** The most items that are read from one field, which is more than a pair can have in progress. */
const itemsMax = 512;

export function encodeNotifications({ calls, answered, notifications }: NotificationFields): Field[] {
  const values = {
    pbcrn: calls.map(({ id, resource, type, operation }) => [id, resource, type, operation].join('/')),
    pbcra: answered,
    pbcrt: Object.entries(notifications).map(([key, notification]) =>
      [key, ...notificationKinds.map((kind) => (notification[kind] ?? []).join(','))].join('|'),
    ),
  };
  return Object.entries(values).flatMap(([name, items]) =>
    items.length === 0 ? [] : [{ name, value: items.join(' ') }],
  );
}

/** Malformed items are skipped. The coordinator repeats a call until it is answered or no longer needed. */
export function decodeNotifications(message: Message): NotificationFields {
  const items = (name: string): string[] =>
    (textOf(message, name) ?? '')
      .split(' ')
      .filter((item) => item !== '')
      .slice(0, itemsMax);
  return {
    calls: items('pbcrn').flatMap((item) => decodeCall(item) ?? []),
    answered: items('pbcra'),
    notifications: Object.fromEntries(items('pbcrt').flatMap((item) => decodeNotification(item) ?? [])),
  };
}

function decodeCall(item: string): NotifyCall | undefined {
  const match = /^(\d{1,15}\.\d{1,6})\/([^/]+)\/(pre|post)\/(start|stop|promote|demote)$/.exec(item);
  if (match === null) return undefined;
  const [, id, resource, type, operation] = match;
  return {
    id: id!,
    resource: resource!,
    type: type as NotifyCall['type'],
    operation: operation as NotifyCall['operation'],
  };
}

/** Returns the entry inside a list of one, because the caller's `flatMap` removes one level. */
function decodeNotification(item: string): [[string, CrmNotification]] | undefined {
  const [key, ...lists] = item.split('|');
  if (!key || lists.length !== notificationKinds.length) return undefined;
  const notification = Object.fromEntries(
    notificationKinds.map((kind, at) => [kind, lists[at]!.split(',').filter(Boolean)]),
  );
  return [[key, notification]];
}
