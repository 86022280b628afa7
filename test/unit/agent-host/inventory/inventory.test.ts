import { appendFileSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { createInventory } from '../../../../src/agent-host/inventory/inventory.ts';
import { groupKey } from '../../../../src/core/base/types.ts';
import { currentRecords, openInventoryFile, readInventoryFile } from '../../../../src/io/agent-host/inventory-file.ts';
import type { AgentAction, Operation } from '../../../../src/ports/agents.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

let directory = '';
let path = '';
beforeEach(() => {
  directory = temporaryDirectory();
  path = join(directory, 'host-inventory.ndjson');
});

const operation = (action: AgentAction, type = 'web', id = 1): Operation => ({
  id,
  group: groupKey('g'),
  index: 0,
  resource: { written: type, kind: 'script', type, args: [] },
  action,
  timeoutMs: 1000,
});
const open = () =>
  createInventory(
    openInventoryFile(path, [], () => undefined),
    [],
  );
const reread = () => currentRecords(readInventoryFile(path)?.records ?? []);

it('records a start before it begins, and its process as soon as there is one', () => {
  const inventory = open();
  inventory.begin(operation('start'), 'token-1');
  expect(reread()).toMatchObject([{ key: 'g web', token: 'token-1', entry: { state: 'unknown' } }]);
  inventory.processStarted(operation('start'), 'token-1', { pid: 7, startTime: 9 });
  expect(reread()).toMatchObject([{ process: { pid: 7, startTime: 9 } }]);
  inventory.end(operation('start'), 'done', false);
  expect(reread()).toEqual([{ key: 'g web', entry: expect.objectContaining({ state: 'running' }) }]);
});

it.each([
  ['start', 'done', false, 'running'],
  ['start', 'failed', false, 'unknown'],
  ['start', 'timeout', false, 'unknown'],
  ['start', 'failed', true, undefined],
  ['stop', 'done', false, undefined],
  ['stop', 'failed', false, 'stop-failed'],
  ['stop', 'timeout', false, 'stop-failed'],
] as const)('after a %s that is %s (nothing left: %s) a resource counts as %s', (action, outcome, gone, state) => {
  const inventory = open();
  inventory.begin(operation(action), 't');
  inventory.end(operation(action), outcome, gone);
  expect(inventory.entries().map((entry) => entry.state)).toEqual(state === undefined ? [] : [state]);
  expect(reread().map((record) => record.entry?.state)).toEqual(state === undefined ? [] : [state]);
});

it('does not list a stopping resource as running, and keeps a failed stop during its retry', () => {
  const inventory = open();
  const state = () => inventory.entries().map((entry) => entry.state);
  inventory.begin(operation('start'), 't');
  inventory.end(operation('start'), 'done', false);
  inventory.begin(operation('stop'), 't');
  expect(state()).toEqual(['unknown']);
  inventory.end(operation('stop'), 'failed', false);
  inventory.begin(operation('stop'), 't');
  expect(state()).toEqual(['stop-failed']);
});

it('is not changed by a probe', () => {
  const inventory = open();
  inventory.begin(operation('start'), 't');
  inventory.end(operation('start'), 'done', false);
  for (const outcome of ['running', 'not-running', 'failed'] as const) {
    inventory.begin(operation('status'), 't');
    inventory.end(operation('status'), outcome, false);
  }
  expect(inventory.entries().map((entry) => entry.state)).toEqual(['running']);
});

it('marks running resources as unknown after a restart, and keeps a failed stop', () => {
  const inventory = open();
  for (const type of ['a', 'b']) inventory.end(operation('start', type), 'done', false);
  inventory.end(operation('stop', 'b'), 'failed', false);
  const left = reread().map((record) => record.entry!);
  const next = createInventory(
    openInventoryFile(path, [], () => undefined),
    left,
  );
  expect(next.entries().map((entry) => entry.state)).toEqual(['unknown', 'stop-failed']);
});

it('survives a line that was torn by a crash', () => {
  const inventory = open();
  inventory.end(operation('start'), 'done', false);
  appendFileSync(path, '{"key":"g web","entry":{"gro');
  expect(reread()).toMatchObject([{ entry: { state: 'running' } }]);
});

it('ignores what was written before the machine booted', () => {
  open().end(operation('start'), 'done', false);
  expect(readInventoryFile(path, 'another boot')).toBeUndefined();
});

it('stays small, and keeps held resources and running operations when the file is rewritten', () => {
  const inventory = open();
  inventory.begin(operation('start', 'slow'), 'in-flight');
  inventory.end(operation('start', 'kept'), 'done', false);
  for (let round = 0; round < 3000; round += 1) {
    inventory.begin(operation('start', 'web', round), `t${round}`);
    inventory.end(operation('stop', 'web', round), 'done', false);
  }
  expect(statSync(path).size).toBeLessThan(300_000);
  expect(readFileSync(path, 'utf8').split('\n').length).toBeLessThan(3000);
  expect(reread()).toMatchObject([
    { key: 'g slow', token: 'in-flight' },
    { key: 'g kept', entry: { state: 'running' } },
  ]);
});

it('continues and reports the error if the file cannot be written', () => {
  const problems: string[] = [];
  const file = openInventoryFile(path, [], (reason) => problems.push(reason));
  const circular: Record<string, unknown> = {};
  circular['self'] = circular;
  file.append({ key: 'x', entry: circular as never }, () => []);
  expect(problems).toHaveLength(1);
});

it('remembers that a status has reported "running", through failed stops, starts and a new host', () => {
  const inventory = open();
  const asked = (outcome: 'running' | 'not-running'): void => {
    inventory.begin(operation('status'), 't');
    inventory.end(operation('status'), outcome, false);
  };
  const started = (): void => {
    inventory.begin(operation('start'), 't');
    inventory.end(operation('start'), 'done', false);
  };
  started();
  asked('not-running');
  expect(inventory.statusSeenRunning(operation('status'))).toBe(false);
  asked('running');
  started();
  expect(inventory.statusSeenRunning(operation('status'))).toBe(true);
  expect(reread()).toMatchObject([{ entry: { state: 'running', statusSeenRunning: true } }]);
  inventory.begin(operation('stop'), 't');
  inventory.end(operation('stop'), 'failed', false);
  expect(inventory.statusSeenRunning(operation('status'))).toBe(true);
});

it('drops a failed stop once the agent reports that the resource is not running', () => {
  const inventory = open();
  inventory.begin(operation('stop'), 't');
  inventory.end(operation('stop'), 'failed', false);
  inventory.begin(operation('status'), 't');
  inventory.end(operation('status'), 'not-running', true);
  expect(inventory.isEmpty()).toBe(true);
  expect(reread()).toEqual([]);
});

it('keeps a renamed resource under its new name, also for the next host', () => {
  const inventory = open();
  inventory.begin(operation('start'), 't');
  inventory.end(operation('start'), 'done', false);
  const resource = { written: 'web', kind: 'script', type: 'web', args: [] } as const;
  const renamed = inventory.rename({ from: groupKey('g'), group: groupKey('h'), resources: [resource] });
  expect(renamed).toEqual([['g web', 'h web']]);
  expect(reread().map(({ key }) => key)).toEqual(['h web']);
  expect(inventory.entries()).toMatchObject([{ group: 'h', state: 'running' }]);
});
