/** Tests when a commit may turn on the options of diskless SBD. */
import { expect, it } from 'vitest';
import { checkWatchdogOptions, type WitnessFacts } from '../../../../src/core/cib/watchdog-options.ts';
import { readClusterState } from '../../../../src/core/scheduler/cluster-state/read-cluster-state.ts';
import { PlanService } from '../../../../src/planner/plan-service.ts';
import { ask, cibOf, dummy, environment, node, nowS } from '../../planner/cluster.ts';

type Properties = Record<string, string>;
const witness = { hasWatchdog: true, waitMs: 8000 };
const timeout = (value: string): Properties => ({ 'stonith-watchdog-timeout': value });
const flag = { 'have-watchdog': 'true' };

it.each<[Properties, Properties, WitnessFacts | undefined, boolean, string]>([
  [{}, timeout('10s'), undefined, true, 'refused crm-watchdog-no-witness'],
  [timeout('0'), { 'fencing-watchdog-timeout': '-1' }, undefined, false, 'refused crm-watchdog-no-witness'],
  [flag, { ...flag, ...timeout('10') }, undefined, true, 'refused crm-watchdog-no-witness'],
  [{}, flag, undefined, false, 'refused crm-watchdog-no-witness'],
  [{}, timeout('10s'), { ...witness, hasWatchdog: false }, false, 'refused crm-watchdog-no-device'],
  [{}, flag, undefined, true, 'accepted'],
  [{}, { ...timeout('0s'), 'have-watchdog': 'false' }, undefined, false, 'accepted'],
  [timeout('10s'), { 'fencing-watchdog-timeout': '20s' }, undefined, false, 'accepted'],
  [{}, { ...flag, ...timeout('10s') }, witness, false, 'accepted'],
  [{}, timeout('-1'), witness, false, 'accepted'],
  [{}, timeout('5'), witness, false, 'accepted crm-watchdog-timeout-short'],
  [timeout('5'), timeout('5'), witness, false, 'accepted'],
])('from %o to %o, with the witness %o and a device: %s, is %s', (before, after, facts, hasDevice, expected) => {
  const result = checkWatchdogOptions(cibOf('', before), cibOf('', after), { witness: facts, hasDevice });
  expect(result.ok ? `accepted ${result.value?.code ?? ''}`.trim() : `refused ${result.problem.code}`).toBe(expected);
});

it('shows the tools that a pair with a witness needs no fence device', () => {
  const cib = cibOf(dummy('a'), { 'stonith-enabled': 'true' });
  const question = ask(node('node1', {}), node('node2', {}));
  const canFence = [question, { ...question, witness }].map(
    (situation) =>
      readClusterState(new PlanService(cib, environment).withStatus(cib, situation, nowS), environment).canFence,
  );
  expect(canFence).toEqual([false, true]);
});
