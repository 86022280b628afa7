/** With fencing configured, the daemon of the promoted node dies and its guardian stops the resources there, some of them slowly. */

import { describe, expect, it } from 'vitest';
import { groupKey } from '../../../../../src/core/base/types.ts';
import { setDampenedAttribute } from '../../../../../src/core/node/attributes/attributes.ts';
import type { FencingSettings } from '../../../../../src/core/node/fencing/settings.ts';
import { holdOf } from '../../../../../src/core/transport/liveness/guardian-state.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { type Name, other, Pair } from './pair.ts';

const fencing: FencingSettings = {
  devices: [{ name: 'board', type: 'fence_ipmilan' }],
  action: 'reset',
  timeoutMs: 5000,
  delayMs: 0,
  waitForAll: false,
  probeIntervalMs: 0,
};
const role = 'db#promoted';
const stopsFirst =
  '<rsc_order id="o" first="slow" first-action="stop" then="all" then-action="promote" symmetrical="false"/>';

function daemonDies(primary: Name, notify: boolean, constraints = '') {
  const options = `<nvpair id="m1" name="promotable" value="true"/><nvpair id="m2" name="notify" value="${notify}"/>`;
  const resources = `<clone id="all"><meta_attributes id="m">${options}</meta_attributes>${dummy('db')}</clone>${dummy('slow')}`;
  const home = `<rsc_location id="l" rsc="slow" node="${primary}" score="100"/>`;
  const pair = new Pair(cibOf(resources, { 'stonith-enabled': 'true' }, home + constraints), 'node1', false, {
    fencing,
  });
  for (const [at, score] of [[primary, '10'] as const, [other(primary), '5'] as const]) {
    setDampenedAttribute(pair.nodes[at].state, 'master-db', score, 0);
    pair.nodes[at].heard();
    pair.rounds(20);
  }
  expect(pair.held[primary]).toEqual(['db', role, 'slow']);
  const survivor = pair.nodes[other(primary)].forget();
  survivor.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
  const { generation } = survivor.state.peer;
  let number = 0;
  const guardianReports = (
    keys: readonly string[],
    ownership: 'stopping' | 'stopFailed' = 'stopping',
    certain = true,
  ): void => {
    const holds = keys.map((key) => holdOf(groupKey(key), ownership));
    const node = survivor.state.options.peer;
    survivor.dispatch({ type: 'guardianReport', node, generation, incarnation: 'a', number: ++number, certain, holds });
  };
  pair.off.add(primary);
  guardianReports(['db', role, 'slow']);
  survivor.silent();
  /** Returns the starts on the survivor after the guardian has reported that it still holds these. */
  const stillHolds = (...report: Parameters<typeof guardianReports>): string[] => {
    guardianReports(...report);
    pair.rounds(4);
    return survivor.changes.filter((words) => words.startsWith('start'));
  };
  const notified = (): string[] =>
    survivor
      .ofType('operation')
      .flatMap(({ operation: { action, metaAttributes: told } }) =>
        action === 'notify' ? [`${told?.['notify_type']}-${told?.['notify_operation']}`] : [],
      );
  return { stillHolds, notified };
}

describe.each([
  ['node1', false],
  ['node2', true],
] as const)('after the daemon on %s has died (notify=%s)', (primary, notify) => {
  it('the promotion waits for the stop of its own clone, and not for an unrelated resource', () => {
    const { stillHolds } = daemonDies(primary, notify);
    expect(stillHolds(['db', role, 'slow'])).toEqual([]);
    expect(stillHolds(['slow'])).toEqual([`start ${role}#0`]);
    expect(stillHolds([])).toEqual([`start ${role}#0`, 'start slow#0']);
  });

  it('the promotion waits for a stop that a constraint orders before it', () => {
    const { stillHolds } = daemonDies(primary, notify, stopsFirst);
    expect(stillHolds(['slow'])).toEqual([]);
    expect(stillHolds([])).toContain(`start ${role}#0`);
  });

  it('everything waits for the stop of a resource that the plan does not know', () => {
    expect(daemonDies(primary, notify).stillHolds(['unheard-of'])).toEqual([]);
  });

  it('everything waits for the fencing once a stop has failed there', () => {
    expect(daemonDies(primary, notify).stillHolds(['slow'], 'stopFailed')).toEqual([]);
  });
});

function primaryIsLost(primary: Name) {
  const options = '<nvpair id="m1" name="promotable" value="true"/><nvpair id="m2" name="notify" value="true"/>';
  const clone = `<clone id="all"><meta_attributes id="m">${options}</meta_attributes>${dummy('db')}</clone>`;
  const pair = new Pair(cibOf(clone, { 'stonith-enabled': 'true' }), primary, false, { fencing });
  for (const [at, score] of [[primary, '10'] as const, [other(primary), '5'] as const]) {
    setDampenedAttribute(pair.nodes[at].state, 'master-db', score, 0);
    pair.nodes[at].heard();
    pair.rounds(30);
  }
  const survivor = pair.nodes[other(primary)].forget();
  survivor.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
  const calls = () =>
    survivor.ofType('operation').flatMap(({ operation: { action, metaAttributes: told } }) => {
      const call = action === 'notify' ? `${told?.['notify_type']}-${told?.['notify_operation']}` : action;
      return action === 'status' ? [] : [`${call} ${told?.['notify_demote_uname']}`];
    });
  const told = (...names: string[]): string[] => names.map((name) => `${name} ${primary}`);
  pair.cutPower(primary).rounds(200);
  const confirmFencing = (): void => {
    const { attempt } = survivor.ofType('fence').at(-1)!;
    survivor.dispatch({ type: 'fenceResult', attempt, outcome: 'confirmed', verified: true, detail: '' });
  };
  /** Takes effect with the next event. */
  const abortPlan = (): void => {
    survivor.state.crm!.plan = { ...survivor.state.crm!.plan!, situation: 'another' };
  };
  return { pair, calls, told, confirmFencing, abortPlan };
}

describe.each(['node1', 'node2'] as const)('the survivor of the primary %s', (primary) => {
  it('hears of the demotion, the stop and the promotion only after the fencing, with the former role', () => {
    const { pair, calls, told, confirmFencing } = primaryIsLost(primary);
    expect(calls()).toEqual(told('pre-demote'));
    confirmFencing();
    pair.rounds(60);
    const departure = told('pre-demote', 'post-demote', 'pre-stop', 'post-stop');
    expect(calls()).toEqual([...departure, ...told('pre-promote', 'start', 'post-promote')]);
  });

  it('does not hear of them from a plan that is aborted before the fencing', () => {
    const { pair, calls, told, abortPlan } = primaryIsLost(primary);
    abortPlan();
    pair.nodes[other(primary)].command({ verb: 'cleanup' });
    pair.rounds(20);
    expect(calls()).toEqual(told('pre-demote', 'pre-demote'));
  });

  it('still hears of the stop if the fencing ends between an aborted plan and its replacement', () => {
    const { pair, calls, told, confirmFencing, abortPlan } = primaryIsLost(primary);
    const survivor = pair.nodes[other(primary)];
    abortPlan();
    survivor.command({ verb: 'cleanup' });
    expect(survivor.state.crm).toMatchObject({ plan: undefined, pendingQuestion: expect.anything() });
    pair.answers.clear();
    confirmFencing();
    pair.rounds(60).answers.add(other(primary));
    expect(survivor.state.fencing.proof).toBeDefined();
    pair.rounds(60);
    expect(calls().filter((call) => /^post-(demote|stop)/.test(call))).toEqual(told('post-demote', 'post-stop'));
  });

  it('still hears of the stop if the plan is aborted after the fencing', () => {
    const { pair, calls, told, confirmFencing, abortPlan } = primaryIsLost(primary);
    pair.nodes[other(primary)].answer = ({ action, metaAttributes }) => {
      if (metaAttributes?.['notify_key_operation'] === 'demoted') abortPlan();
      return action === 'status' ? 'running' : 'done';
    };
    confirmFencing();
    pair.rounds(60);
    expect(calls().slice(0, 3)).toEqual(told('pre-demote', 'post-demote', 'post-stop'));
  });
});

it('notifies of the demotion and the stop on a node without a daemon as its guardian confirms each', () => {
  const { notified, stillHolds } = daemonDies('node2', true);
  stillHolds(['db', role, 'slow']);
  expect(notified()).toEqual(['pre-demote']);
  stillHolds(['db', 'slow']);
  expect(notified()).toEqual(['pre-demote', 'post-demote', 'pre-stop']);
  stillHolds(['slow']);
  expect(notified()).toContain('post-stop');
});
