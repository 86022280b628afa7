/** Tests that the frequent reports of agents cause no attribute alerts. */
import { expect, it } from 'vitest';
import type { Engine } from '../../../../src/core/engine.ts';
import { AlertWatcher } from '../../../../src/daemon/alerts/watcher.ts';

it("sends no alert for a report or its deletion, but does for a user's attributes", () => {
  const texts: string[] = [];
  const engine = { node: { options: { self: 'a' } } } as Engine;
  const changed = new AlertWatcher(engine, ({ text }) => texts.push(text)).wrapAttributeListener(undefined);
  for (const [name, isHidden] of [
    ['pairbeat-replication-db', true],
    ['pairbeat-site', false],
    ['gtid', true],
  ] as const) {
    changed?.({ node: engine.node.options.self, name, value: '1', isHidden });
    changed?.({ node: engine.node.options.self, name });
  }
  expect(texts).toEqual([
    'pairbeat-site of a is 1',
    'pairbeat-site of a is unset',
    'gtid of a is 1',
    'gtid of a is unset',
  ]);
});
