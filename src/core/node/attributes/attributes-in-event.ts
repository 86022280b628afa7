/**
 * Lists the attribute values that an event brings into the node machine, whether it will accept them or not. The daemon
 * looks for secrets in them before it records the event in the journal.
 */
import { jsonParser } from '../../base/json.ts';
import { type Message, textOf } from '../../transport/codec/message.ts';
import type { NodeEvent } from '../events.ts';

interface NamedValue {
  readonly name: string;
  readonly value: string;
}

/** The empty schema accepts any JSON. */
const parseJson = jsonParser({});

export function attributesInEvent(event: NodeEvent): readonly NamedValue[] {
  if (event.type === 'boot') return (event.attributes ?? []).flatMap(valuesOf);
  if (event.type === 'command') return event.command.verb === 'attribute' ? valuesOf(event.command) : [];
  return 'message' in event && event.message !== undefined ? attributesInMessage(event.message) : [];
}

/** `pbattr` is in keepalives, `told` in `pbattrs` and `wish` in `pbattrset` (attribute-exchange.ts). */
function attributesInMessage(message: Message): readonly NamedValue[] {
  const listed = textOf(message, 'pbattr');
  if (listed !== undefined)
    return Array.from(listed.matchAll(/(?:^| )([^ =]+)=([^ ]*)/g)).flatMap(([, name, value = '']) =>
      valuesOf({ name, value, waits: value.replaceAll('%20', ' ').replaceAll('%25', '%') }),
    );
  const json = textOf(message, 'told') ?? textOf(message, 'wish');
  const parsed = json === undefined ? undefined : parseJson(json);
  return parsed?.ok === true ? [parsed.value].flat().flatMap(valuesOf) : [];
}

/** `waits` is a dampened value that is not effective yet. */
function valuesOf(change: unknown): NamedValue[] {
  const { name, value, waits } = (change ?? {}) as Partial<Record<'name' | 'value' | 'waits', unknown>>;
  if (typeof name !== 'string') return [];
  return [value, waits].flatMap((text) => (typeof text === 'string' ? [{ name, value: text }] : []));
}
