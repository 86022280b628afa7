/** Tests which notify scripts run as the group `vip` changes its state on node1. */
import { expect, it } from 'vitest';
import type { CheckState } from '../../../../src/core/checks/report.ts';
import { type NotifyConfiguration, notifyStates } from '../../../../src/core/config/runtime/checks.ts';
import { Notifier } from '../../../../src/daemon/checks/notifier.ts';
import { published } from '../../core/checks/attributes.ts';
import { TwoNodes } from '../../core/node/two-nodes.ts';

function watching(more: Partial<NotifyConfiguration> = {}, adopted: readonly string[] = []) {
  const pair = TwoNodes.settled({ autoFailback: true, afterSplit: { notified: ['vip'] } });
  const { node } = pair.members.node1.engine;
  const program = { file: '/bin/sh', args: ['own'] };
  const line: NotifyConfiguration = {
    states: notifyStates,
    program,
    hasArguments: true,
    type: 'INSTANCE',
    groups: ['vip'],
    ...more,
  };
  const calls: string[] = [];
  const notifier = new Notifier({
    configuration: { groups: node.options.groups, tracking: { checks: [], priorities: [], notifications: [line] } },
    node: () => node,
    host: { runHook: ({ args }) => void calls.push(args.join(' ')) },
    log: { write: (_, { code }) => void calls.push(code) },
  });
  notifier.begin(adopted);
  const check = (state: CheckState): void => {
    for (const [name, value] of Object.entries(published({ state })))
      pair.command('node1', { verb: 'attribute', name, value });
    for (let step = 0; step < 100; step++) {
      pair.run(5);
      notifier.afterStep();
    }
  };
  for (const [name, value] of Object.entries(published())) pair.command('node2', { verb: 'attribute', name, value });
  return { pair, notifier, calls, check };
}

it("announces each state once, with keepalived's arguments after the script's own", () => {
  const { notifier, calls, check } = watching();
  for (const state of ['passing', 'failing', 'failing', 'recovering'] as const) check(state);
  notifier.stop();
  expect(calls).toEqual(['MASTER', 'FAULT', 'BACKUP', 'STOP'].map((state) => `own INSTANCE vip ${state} 100`));
});

it('runs a script only for its states, and can leave the arguments out', () => {
  const { calls, check } = watching({ states: ['fault'], hasArguments: false });
  for (const state of ['passing', 'failing', 'recovering'] as const) check(state);
  expect(calls).toEqual(['own']);
});

it('waits for the first result before it calls a node the backup', () => {
  const { calls, check } = watching({ groups: ['web'] });
  for (const state of ['unknown', 'failing'] as const) check(state);
  expect(calls).toEqual(['own INSTANCE web FAULT 100']);
});

it('says nothing about a group that keeps running while the daemon restarts', () => {
  const { notifier, calls, check } = watching({}, ['vip']);
  check('passing');
  notifier.stop();
  expect(calls).toEqual([]);
});

it.each([
  [notifyStates, 1],
  [['split'], 1],
  [['backup'], 0],
] as const)('runs a script for %j %i times when it keeps the group after a split', (states, times) => {
  const { pair, calls, check } = watching({ states });
  check('passing');
  calls.length = 0;
  pair.network = () => false;
  check('passing');
  expect(calls).toEqual([]);
  pair.network = () => true;
  check('passing');
  check('passing');
  expect(calls).toEqual(Array(times).fill('own INSTANCE vip MASTER 100'));
});
