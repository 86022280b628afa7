import { statSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { createCallStore } from '../../../../src/agent-host/inventory/call-store.ts';
import { groupKey } from '../../../../src/core/base/types.ts';
import { initialHostSettings } from '../../../../src/io/agents/host-settings.ts';
import type { InventoryEntry } from '../../../../src/ports/agents.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

let directory = '';
beforeEach(() => {
  directory = temporaryDirectory();
});

const fail = (reason: string): never => {
  throw new Error(reason);
};
const file = (): string => join(directory, 'calls.json');
const settings = (name: string, port: string) => ({
  ...initialHostSettings,
  calls: { [name]: { resource: 'web', class: 'ocf', provider: 'x', type: 'y', parameters: { port } } },
});
const runsBy = (call: string): InventoryEntry => ({
  group: groupKey('web'),
  index: 0,
  resource: { written: 'web', kind: 'call', type: 'ocf:x:y', args: [call] },
  state: 'running',
});

it('keeps the parameters of a running resource across a restart of both daemon and host', () => {
  createCallStore(file(), () => [], fail)(settings('first', '80'));
  const next = createCallStore(file(), () => [runsBy('first')], fail);
  expect(next(settings('second', '81')).calls).toMatchObject({
    first: { parameters: { port: '80' } },
    second: { parameters: { port: '81' } },
  });
});

it('keeps them for a running resource when the next daemon is in haresources mode', () => {
  const memory = createCallStore(file(), () => [runsBy('first')], fail);
  memory(settings('first', '80'));
  expect(Object.keys(memory(initialHostSettings).calls ?? {})).toEqual(['first']);
});

it('forgets them once no running resource needs them', () => {
  const memory = createCallStore(file(), () => [runsBy('second')], fail);
  memory(settings('first', '80'));
  expect(Object.keys(memory(settings('second', '81')).calls ?? {})).toEqual(['second']);
});

it('makes the file private, because it may contain passwords', () => {
  createCallStore(file(), () => [], fail)(settings('first', '80'));
  expect(statSync(file()).mode & 0o777).toBe(0o600);
});

it('continues from memory if the file cannot be written', () => {
  const reasons: string[] = [];
  const memory = createCallStore(
    join(directory, 'missing', 'calls.json'),
    () => [runsBy('first')],
    (reason) => reasons.push(reason),
  );
  memory(settings('first', '80'));
  expect(Object.keys(memory(settings('second', '81')).calls ?? {})).toEqual(['first', 'second']);
  expect(reasons).toHaveLength(2);
});

it('keeps the stop order of resources that are no longer configured', () => {
  const stops = (...after: string[]) => ({ after, timeoutMs: 1000 });
  const chained = { ...settings('first', '80'), stopOrder: { disk: stops('web'), web: stops() } };
  createCallStore(file(), () => [], fail)(chained);
  const next = createCallStore(file(), () => [runsBy('first')], fail);
  const order = next({ ...settings('second', '81'), stopOrder: { disk: stops() } }).stopOrder;
  expect(order).toMatchObject({ disk: { after: ['web'] }, web: { after: [] } });
});

it('keeps an order that leads through resources on the peer, for a daemon without its configuration', () => {
  const stops = (...after: string[]) => ({ after, timeoutMs: 1000 });
  const chain = { disk: stops('database'), database: stops('cache'), cache: stops('web'), web: stops() };
  const store = createCallStore(file(), () => [runsBy('first'), { ...runsBy('first'), group: groupKey('disk') }], fail);
  store({ ...settings('first', '80'), stopOrder: { ...chain, unrelated: stops() } });
  expect(store(initialHostSettings).stopOrder).toEqual(chain);
});
