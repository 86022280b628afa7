import { expect, it } from 'vitest';
import { findingsAttribute } from '../../../../src/core/findings/report.ts';
import { Publisher } from '../../../../src/postgresql/manager/publisher.ts';
import { messageAttribute } from '../../../../src/protocol/postgresql.ts';

it.each([
  ['plain-database', true, undefined],
  [undefined, false, 'note: text'],
])('a note with the code %s sets isPlain to %s, and is published as %s', (code, isPlain, text) => {
  const published = new Map<string, string | undefined>();
  const publisher = new Publisher({
    resource: 'db',
    clock: { nowMs: () => 0 },
    link: { publish: (_: string, name: string, value?: string) => published.set(name, value) },
    checks: { findings: [{ level: 'note', code, text: 'text' }] },
    log() {},
  } as never);
  const situation = { pair: { self: 'node1' }, instance: { id: 'db' } };
  publisher.publish(situation as never, {} as never, undefined, { state: 'synchronous' } as never, false);
  expect(JSON.parse(published.get(messageAttribute('db'))!)).toEqual({ isPlain });
  expect(published.get(findingsAttribute('db'))).toBe(text);
});
