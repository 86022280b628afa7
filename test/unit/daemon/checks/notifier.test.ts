/** Tests which notify scripts run as the group `vip` changes its state on node1. */
import { expect, it } from 'vitest';
import type { CheckState } from '../../../../src/core/checks/report.ts';
import { type NotifyConfiguration, notifyStates } from '../../../../src/core/config/runtime/checks.ts';
import { Notifier } from '../../../../src/daemon/checks/notifier.ts';
import type { HookCall, HookOutcome } from '../../../../src/ports/agents.ts';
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
  const runs: { call: HookCall; ended: ((outcome?: HookOutcome) => void) | undefined }[] = [];
  const notifier = new Notifier({
    configuration: { groups: node.options.groups, tracking: { checks: [], priorities: [], notifications: [line] } },
    node: () => node,
    host: {
      runHook: (call, ended) => {
        calls.push(call.args.join(' '));
        runs.push({ call, ended });
      },
    },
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
  return { pair, notifier, calls, runs, check };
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

it('gives a script the timeout of its line, but lets it delay the next one only for a minute', () => {
  const { runs, check } = watching({ timeoutMs: 300_000 });
  check('passing');
  expect(runs).toMatchObject([{ call: { timeoutMs: 300_000, holdsQueueMs: 60_000 } }]);
});

it('raises an alarm for a killed script, until the script next finishes', () => {
  const { notifier, runs, check } = watching();
  check('passing');
  runs[0]?.ended?.({ kind: 'failed', how: 'timed out after 60000 ms and was killed' });
  check('failing');
  expect(notifier.alarms).toMatchObject([{ problem: { code: 'notify-unfinished', fields: { state: 'master' } } }]);
  runs[1]?.ended?.({ kind: 'failed', how: 'exit code 1' });
  expect(notifier.alarms).toEqual([]);
});

it('raises an alarm for a script that may not run, until a cleanup', () => {
  const { notifier, check } = watching({ program: { file: '/no/such/script', args: [] } });
  check('passing');
  expect(notifier.alarms).toMatchObject([{ problem: { code: 'notify-unfinished' } }]);
  notifier.clearUnfinished();
  expect(notifier.alarms).toEqual([]);
});

it('passes the fixed priority of its line', () => {
  const { calls, check } = watching({ type: 'GROUP', priority: 0 });
  check('passing');
  expect(calls).toEqual(['own GROUP vip MASTER 0']);
});
