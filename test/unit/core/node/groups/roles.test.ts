/** The rules that link the instance `db` to its Promoted role. */
import { expect, it } from 'vitest';
import { operationFor } from '../../../../../src/core/node/groups/group-driver.ts';
import {
  checkRoleFromExitCode,
  hasItsInstance,
  isMonitoredAsPromoted,
  settleRole,
  stopRoleFirst,
} from '../../../../../src/core/node/groups/roles.ts';
import { nodeOptions } from '../lone-node.ts';
import { type GroupSituation, type NodeSituation, situation } from './situation.ts';

const running = { is: 'running' } as const;
const unmanaged = { ...running, set: { unmanaged: { who: 'root', at: '' } } };
const monitored = { options: { monitoring: { ...nodeOptions('node1').monitoring, intervalMs: 1000 } } };
const instanceWith = (role: GroupSituation, node: NodeSituation = {}) =>
  situation({ db: running, 'db#promoted': { roleOf: 'db', ...role } }, node);

it.each([
  ['running', 'running stopping'],
  ['starting', 'running starting'],
  ['stopped', 'stopping stopped'],
  ['stopFailed', 'stopping stopFailed'],
] as const)('a stop of an instance whose role is %s leaves them %s', (is, expected) => {
  const [state, db] = instanceWith({ is });
  stopRoleFirst(state, db, 'stopped');
  expect(state.groups.map(({ snapshot }) => snapshot.value).join(' ')).toBe(expected);
});

it('a role needs its own instance, running and managed', () => {
  const has = (db: GroupSituation) => hasItsInstance(...situation({ role: { roleOf: 'db' }, db, other: running }));
  expect([has(running), has({ is: 'starting' }), has(unmanaged)]).toEqual([true, false, false]);
  expect(hasItsInstance(...situation({ db: {} }))).toBe(true);
});

it("only the monitor of a held and managed role replaces the instance's", () => {
  expect(isMonitoredAsPromoted(...instanceWith(running, monitored))).toBe(true);
  expect(isMonitoredAsPromoted(...instanceWith(running))).toBe(false);
  expect(isMonitoredAsPromoted(...situation({ db: running }, monitored))).toBe(false);
  for (const role of [{}, unmanaged, { is: 'stopFailed' }] as const)
    expect(isMonitoredAsPromoted(...instanceWith(role, monitored))).toBe(false);
});

it.each<[GroupSituation, number, string]>([
  [{}, 8, 'unknown'],
  [{}, 191, 'unknown'],
  [{}, 0, 'stopped'],
  [{ isUnmanaged: true }, 8, 'stopped'],
  [running, 8, 'running'],
  [running, 1, 'running'],
])('the role %j is not lost by the exit code %i of its instance, and is then %s', (role, code, expected) => {
  const [state, db] = instanceWith(role);
  expect(checkRoleFromExitCode(state, db, code)).toBeUndefined();
  expect(state.groups[1]?.ownership).toBe(expected);
});

it('an unpromoted instance reports the loss of a role that has no monitor', () => {
  expect(checkRoleFromExitCode(...instanceWith(running), 0)?.key).toBe('db#promoted');
  expect(checkRoleFromExitCode(...instanceWith(running, monitored), 0)).toBeUndefined();
  expect(checkRoleFromExitCode(...situation({ db: running }), 0)).toBeUndefined();
});

it('a failed demotion is repeated once the instance has stopped, an agent can run and the delay has passed', () => {
  function settled(groups: Record<string, GroupSituation>, node: NodeSituation = {}): string {
    const [state, group] = situation(groups, node);
    settleRole(state, group);
    return group.ownership;
  }
  const role = { roleOf: 'db', is: 'stopFailed' } as const;
  const inFlight = operationFor(...situation({ role }), 0, 'stop');
  expect([settled({ role, db: {} }), settled({ role })]).toEqual(['stopping', 'stopping']);
  expect(settled({ role, db: running })).toBe('stopFailed');
  expect(settled({ role }, { set: { hostReady: false } })).toBe('stopFailed');
  expect(settled({ role: { ...role, set: { inFlight } } })).toBe('stopFailed');
  expect(settled({ role: { ...role, set: { backOff: { stop: { failures: 2, untilUs: 1 } } } } })).toBe('stopFailed');
  expect(settled({ role: { ...role, is: 'failed' } })).toBe('startFailed');
  expect(settled({ db: { is: 'stopFailed' } })).toBe('stopFailed');
});
