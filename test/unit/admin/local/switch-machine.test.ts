/** How the switch between Pacemaker and Pairbeat reads the answers of the programs that it runs on a node. */
import { expect, it } from 'vitest';
import { holds, type Machine, thisMachine } from '../../../../src/admin/procedures/switch/machine.ts';
import { isRunning, managers } from '../../../../src/admin/procedures/switch/managers.ts';
import { checkStartingPoint } from '../../../../src/admin/procedures/switch/prepare-switch.ts';
import { qdeviceRemarks } from '../../../../src/admin/procedures/switch/qdevice.ts';
import { enabledServices } from '../../../../src/admin/procedures/switch/services.ts';
import { checkWatchdog } from '../../../../src/admin/procedures/switch/watchdog.ts';
import { success } from '../../../../src/core/base/result.ts';

const here = thisMachine('a');
const failed = { ok: false, problem: { code: 'switch-command-failed' } };

it('takes the exit codes 0 and 1 as answers', async () => {
  expect([await holds(here, ['true']), await holds(here, ['false'])]).toEqual([success(true), success(false)]);
});

it.each([
  ['was killed', ['sh', '-c', 'kill -KILL $$']],
  ['was killed under a shell, as over ssh', ['sh', '-c', 'exit 137']],
  ['does not exist', ['/no/such/program']],
  ['cannot be executed', ['/dev/null']],
])('takes no answer from a program that %s', async (_what, argv) => {
  expect(await holds(here, argv)).toMatchObject(failed);
});

it('takes no answer from a program that has timed out', async () => {
  expect(await holds(thisMachine('a', 10), ['sleep', '3600'])).toMatchObject(failed);
});

const killing = (word: string): Machine => ({
  name: 'b',
  run: async (argv) => success({ code: argv.includes(word) ? 137 : 0, stdout: 'inactive\n', stderr: '' }),
});

it('does not take a manager for stopped, or a service for disabled, if the query was killed', async () => {
  expect(await isRunning(killing('pidof'), managers.Pacemaker)).toMatchObject(failed);
  expect(await enabledServices(killing('is-enabled'), managers.Pacemaker)).toMatchObject(failed);
});

/** A node on which the commands that contain one of the words succeed with the given output, and all others fail. */
const answering = (name: string, answers: Readonly<Record<string, string>>): Machine => ({
  name,
  async run(argv) {
    const stdout = Object.entries(answers).find(([word]) => argv.includes(word))?.[1];
    return success({ code: stdout === undefined ? 1 : 0, stdout: stdout ?? '', stderr: '' });
  },
});

it.each([
  ['Pacemaker', 'sbd', 'active\n1\n', 'switch-watchdog-stays'],
  ['Pairbeat', 'pairbeat-sbd', 'active\n1\n', 'switch-watchdog-stays'],
  ['Pairbeat', '/etc/ha.d/ha.cf', 'active\n1\n', 'switch-watchdog-stays'],
  ['Pacemaker', 'sbd', 'active\n0\n', undefined],
  ['Pacemaker', 'sbd', 'inactive\n1\n', undefined],
  ['Pacemaker', 'another program', 'active\n1\n', undefined],
] as const)('judges leaving %s, where %s has a watchdog with the state %j', async (from, holder, state, code) => {
  const machine = answering('a', {
    [holder]: '',
    ls: 'watchdog0\nwatchdog1\n',
    '/sys/class/watchdog/watchdog1/state': state,
  });
  const checked = await checkWatchdog(machine, managers[from]);
  expect(checked.ok ? undefined : checked.problem.code).toBe(code);
});

it('reports each node that is not connected to its quorum device', async () => {
  const remarks = await qdeviceRemarks([
    answering('connected', { grep: '', '-s': 'State:\t\t\tConnected\n' }),
    answering('refused', { grep: '', '-s': 'State:\t\t\tConnect failed\n' }),
    answering('stopped', { grep: '' }),
    answering('without a device', {}),
  ]);
  expect(remarks.map(({ fields }) => fields['node'])).toEqual(['refused', 'stopped']);
});

it.each([
  ['pacemaker.service', undefined, undefined],
  ['pacemaker.service', 'b', undefined],
  ['heartbeat.service', undefined, 'switch-done'],
  ['heartbeat.service', 'b', 'switch-on-peer'],
  ['nothing', 'b', 'switch-on-peer'],
  ['nothing', undefined, 'switch-manager-stopped'],
])('judges a new switch to Pairbeat where %s runs, and the marker names %s', async (service, begunOn, code) => {
  const machine = answering('a', { [service]: 'active\n', show: 'inactive\n' });
  const checked = await checkStartingPoint(machine, 'Pairbeat', begunOn);
  expect(checked.ok ? undefined : checked.problem.code).toBe(code);
});
