import { expect, it } from 'vitest';
import { createMessageTranslation, createTranslation } from '../../../../src/core/base/format-names.ts';

const table = createTranslation({
  fields: { items: { as: 'things', each: { fields: { state: { as: 's', values: { running: 'r' } } } } } },
});

it('translates properties and values in both directions, and keeps their order', () => {
  const value = { first: 1, items: [{ state: 'running', id: 1 }, { state: 'stopped' }], last: 2 };
  const text = '{"first":1,"things":[{"s":"r","id":1},{"s":"stopped"}],"last":2}';
  expect(JSON.stringify(table.encode(value))).toBe(text);
  expect(JSON.stringify(table.decode(JSON.parse(text)))).toBe(JSON.stringify(value));
});

it('does not change its input', () => {
  const value = { items: [{ state: 'running' }] };
  table.encode(value);
  expect(value).toEqual({ items: [{ state: 'running' }] });
});

it('leaves the keys of a record alone, even if they equal a name in the table', () => {
  const text = '{"things":{"s":{"s":"r"},"__proto__":{"s":"constructor"}}}';
  expect(JSON.stringify(table.decode(JSON.parse(text)))).toBe(
    '{"items":{"s":{"state":"running"},"__proto__":{"state":"constructor"}}}',
  );
});

it.each([null, 1, 'text', undefined])('passes %s through where it expects an object', (value) => {
  expect(table.decode(value)).toBe(value);
  expect(table.decode({ things: value })).toEqual({ items: value });
});

it('translates the type of a message, and does not copy a message of another type', () => {
  const messages = createMessageTranslation({ stall: { as: 'pause' } });
  const keepalive = { type: 'keepalive' };
  expect(messages.encode({ type: 'stall' })).toEqual({ type: 'pause' });
  expect(messages.decode({ type: 'pause' })).toEqual({ type: 'stall' });
  expect(messages.encode(keepalive)).toBe(keepalive);
});
