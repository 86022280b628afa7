/** Notifications in the report: `pbcrn` calls, `pbcra` which of them are over, `pbcrt` what agents are told. */
import type { Field, Message } from '../../transport/codec/message.ts';
import { textOf } from '../../transport/codec/message.ts';
import { type CrmNotice, noticeKinds } from '../crm-plan.ts';
import type { CrmCall, CrmWord } from './report-state.ts';

type NoticeWord = Pick<CrmWord, 'calls' | 'answered' | 'notices'>;

/** More than a pair can have under way at a time. */
const wordsMax = 512;

export function encodeNotices({ calls, answered, notices }: NoticeWord): Field[] {
  const values = {
    pbcrn: calls.map(({ id, resource, type, operation }) => [id, resource, type, operation].join('/')),
    pbcra: answered,
    pbcrt: Object.entries(notices).map(([key, notice]) =>
      [key, ...noticeKinds.map((kind) => (notice[kind] ?? []).join(','))].join('|'),
    ),
  };
  return Object.entries(values).flatMap(([name, words]) =>
    words.length === 0 ? [] : [{ name, value: words.join(' ') }],
  );
}

/** What makes no sense is left out: the coordinator names it again, or gives it up. */
export function decodeNotices(message: Message): NoticeWord {
  const words = (name: string): string[] =>
    (textOf(message, name) ?? '')
      .split(' ')
      .filter((word) => word !== '')
      .slice(0, wordsMax);
  return {
    calls: words('pbcrn').flatMap((word) => callOf(word) ?? []),
    answered: words('pbcra'),
    notices: Object.fromEntries(words('pbcrt').flatMap((word) => noticeOf(word) ?? [])),
  };
}

function callOf(word: string): CrmCall | undefined {
  const match = /^(\d{1,15}\.\d{1,6})\/([^/]+)\/(pre|post)\/(start|stop|promote|demote)$/.exec(word);
  if (match === null) return undefined;
  const [, id, resource, type, operation] = match;
  return { id: id!, resource: resource!, type: type as CrmCall['type'], operation: operation as CrmCall['operation'] };
}

function noticeOf(word: string): [[string, CrmNotice]] | undefined {
  const [key, ...lists] = word.split('|');
  if (!key || lists.length !== noticeKinds.length) return undefined;
  const notice = Object.fromEntries(noticeKinds.map((kind, at) => [kind, lists[at]!.split(',').filter(Boolean)]));
  return [[key, notice]];
}
