import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { runScript, type ScriptResult } from '../../../../src/agent-host/runners/script-runner.ts';
import { groupKey } from '../../../../src/core/base/types.ts';
import { setGivenBack } from '../../../../src/io/agents/given-back-units.ts';
import { markerDirectory } from '../../../../src/io/agents/start-markers.ts';
import type { AgentAction } from '../../../../src/ports/agents.ts';
import { installFakeSystemctl, setSystemState, setUnit } from '../../../support/fake-systemctl.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

let directory: string;
beforeEach(() => {
  directory = temporaryDirectory();
  installFakeSystemctl(join(directory, 'bin'), directory);
});

function run(action: AgentAction, written = 'systemd::web', timeoutMs = 20_000, flags = {}): Promise<ScriptResult> {
  const [type = '', ...args] = written.split('::');
  const settings = {
    haDir: '/nonexistent',
    initDir: directory,
    ocfRoot: '/nonexistent',
    agentStateDir: directory,
    environment: { PATH: `${join(directory, 'bin')}:/usr/bin:/bin` },
    systemd: existsSync(join(directory, 'run'))
      ? { runtimeUnitDir: join(directory, 'run'), runDir: directory }
      : undefined,
    calls: { web: { resource: 'web', class: 'systemd', type: 'web', parameters: {} } },
    conflictCheck: false,
    stopTimeoutMs: 5000,
  };
  const resource =
    written === 'systemd:web'
      ? ({ written: 'web', kind: 'call', type, args: ['web'] } as const)
      : ({ written, kind: 'script', type, args } as const);
  const operation = { id: 1, group: groupKey('g'), index: 0, resource, action, timeoutMs, ...flags };
  return runScript(operation, settings, 'test', false, () => undefined).result;
}

const calls = (): string[] => readFileSync(join(directory, 'calls'), 'utf8').trim().split('\n');

describe('a unit', () => {
  it('is started and stopped by systemctl, with a name that cannot be read as an option', async () => {
    setUnit(directory, 'web.service', {});
    expect(await run('start')).toEqual({ outcome: 'done' });
    expect(await run('status')).toMatchObject({ outcome: 'running' });
    expect(await run('stop')).toEqual({ outcome: 'done' });
    expect(await run('status')).toMatchObject({ outcome: 'not-running' });
    expect(calls()[0]).toBe('--no-ask-password --no-pager start -- web.service');
    expect(calls()[1]).toBe(
      '--no-ask-password --no-pager show --property=LoadState,ActiveState,SubState,Result,MainPID,ControlPID,ControlGroup,KillMode -- web.service',
    );
  });

  it('is stopped with ignore-dependencies during a shutdown, where the job would wait for heartbeat', async () => {
    setUnit(directory, 'web.service', { ActiveState: 'active' });
    setSystemState(directory, 'stopping');
    expect(await run('stop')).toEqual({ outcome: 'done' });
    expect(calls()).toContain('--no-ask-password --no-pager stop --job-mode=ignore-dependencies -- web.service');
  });

  it('of another kind is named in full', async () => {
    setUnit(directory, 'backup@daily.timer', { ActiveState: 'active' });
    expect(await run('status', 'systemd::backup@daily.timer')).toMatchObject({ outcome: 'running' });
  });

  it.each([
    [{ ActiveState: 'active', SubState: 'running' }, 'running'],
    [{ ActiveState: 'reloading', SubState: 'reload' }, 'running'],
    [{ ActiveState: 'inactive' }, 'not-running'],
    [{ ActiveState: 'failed', SubState: 'failed', Result: 'exit-code' }, 'not-running'],
    [{ ActiveState: 'failed', SubState: 'failed', Result: 'timeout', MainPID: '4711' }, 'failed'],
    [{ ActiveState: 'inactive', MainPID: '4711' }, 'unknown'],
    [{ ActiveState: 'activating', SubState: 'auto-restart' }, 'unknown'],
    [{ ActiveState: 'deactivating', SubState: 'stop-sigterm' }, 'unknown'],
    [{ ActiveState: 'maintenance' }, 'unknown'],
  ])('%o is %s', async (state, outcome) => {
    setUnit(directory, 'web.service', state);
    expect(await run('status')).toMatchObject({ outcome });
  });

  // After its last timeout, systemd forgets the main process, which SendSIGKILL=no or a hung disk has left alive.
  it.each([
    ['control-group', 'timeout', 1, 'failed'],
    ['mixed', 'exit-code', 1, 'failed'],
    ['process', 'timeout', 1, 'failed'],
    ['process', 'success', 1, 'done'],
    ['control-group', 'timeout', 0, 'done'],
  ])(
    'with KillMode=%s, Result=%s and a group that is populated %d, ends its stop as %s',
    async (KillMode, Result, count, outcome) => {
      writeFileSync(join(directory, 'cgroup.events'), `populated ${count}\nfrozen 0\n`);
      const state = { ActiveState: 'active', KillMode, Result, ControlGroup: `/../../..${directory}` };
      setUnit(directory, 'web.service', state, { afterStop: 'failed' });
      expect(await run('stop')).toMatchObject({ outcome });
    },
  );

  it('that does not exist cannot be started, and has nothing to stop', async () => {
    expect(await run('start')).toMatchObject({ outcome: 'failed', reason: expect.stringContaining('not found') });
    expect(await run('stop')).toMatchObject({ outcome: 'done' });
    expect(await run('status')).toMatchObject({ outcome: 'not-running', reason: expect.stringContaining('not-found') });
  });

  it('whose job fails has failed, with the message of systemctl', async () => {
    setUnit(directory, 'web.service', {}, { job: 1 });
    expect(await run('start')).toMatchObject({
      outcome: 'failed',
      exitCode: 1,
      reason: expect.stringContaining('control process exited'),
    });
  });

  it('that is not active after its start has not started, such as a oneshot or one that died at once', async () => {
    setUnit(directory, 'web.service', {}, { afterStart: 'inactive' });
    expect(await run('start')).toMatchObject({ outcome: 'failed', reason: expect.stringContaining('RemainAfterExit') });
    setUnit(directory, 'web.service', {}, { afterStart: 'activating' });
    expect(await run('start')).toMatchObject({ outcome: 'failed', reason: expect.stringContaining('activating') });
  });

  it('is stopped exactly when no process of it is left, whatever the result of the job', async () => {
    setUnit(directory, 'web.service', { ActiveState: 'active' }, { afterStop: 'failed' });
    expect(await run('stop')).toEqual({ outcome: 'done' });
    setUnit(directory, 'web.service', { ActiveState: 'inactive' }, { job: 1 });
    expect(await run('stop')).toEqual({ outcome: 'done' });
    setUnit(directory, 'web.service', { ActiveState: 'active' }, { job: 1 });
    expect(await run('stop')).toMatchObject({ outcome: 'failed' });
    setUnit(directory, 'web.service', { ActiveState: 'active', MainPID: '4711' });
    expect(await run('stop')).toMatchObject({ outcome: 'failed', reason: expect.stringContaining('after its stop') });
  });

  it('whose job does not finish in time has timed out, and the following stop is a new job', async () => {
    setUnit(directory, 'web.service', {}, { slow: 1000 });
    expect(await run('start', 'systemd::web', 1500)).toMatchObject({ outcome: 'timeout' });
    expect(await run('stop', 'systemd::web', 1500)).toMatchObject({ outcome: 'timeout' });
  });

  it.each(['systemd', 'systemd::-H', 'systemd::../x', 'systemd::a::b'])('%s is not a unit name', async (written) => {
    expect(await run('start', written)).toMatchObject({ outcome: 'failed', notCalled: true });
  });
});

describe('under systemd', () => {
  beforeEach(() => mkdirSync(join(directory, 'run')));
  const dropIn = (name = 'zz-pairbeat-restart.conf', unit = 'web.service') => join(directory, 'run', `${unit}.d`, name);
  const order = 'pairbeat-order@web.service.target';
  const changes = () =>
    calls()
      .map((call) => call.replace(/--\S* /g, ''))
      .filter((call) => !call.startsWith('show'));
  const leaveFormerDropIn = () => {
    mkdirSync(dropIn(''));
    writeFileSync(dropIn('zz-pairbeat.conf'), '[Unit]\nBefore=heartbeat.service\n');
    setUnit(directory, 'web.service', { ActiveState: 'active' });
  };

  it.each([
    ['systemd::web', 'web.service'],
    ['systemd:web', 'web'],
  ])('%s has its marker and its order from its start to its stop, without a reload', async (name, unit) => {
    for (const known of ['web', 'web.service']) setUnit(directory, known, {});
    expect(await run('start', name)).toEqual({ outcome: 'done' });
    expect(readdirSync(markerDirectory(directory))).toEqual(['web.service']);
    expect(readFileSync(join(directory, 'run/pairbeat-order@.target'), 'utf8')).toContain('Before=heartbeat.service');
    await run('status', name);
    expect(await run('stop', name)).toEqual({ outcome: 'done' });
    expect(readdirSync(markerDirectory(directory))).toEqual([]);
    expect(changes()).toEqual([`start ${unit}`, `start ${order}`, `stop ${order}`, `stop ${unit}`]);
  });

  it('a unit that is given back keeps running only through the stop of its deleted resource', async () => {
    setUnit(directory, 'web.service', {});
    await run('start');
    setGivenBack(directory, ['web.service']);
    expect(await run('stop', undefined, undefined, { isDeleted: true })).toMatchObject({ outcome: 'done' });
    expect(changes().slice(2)).toEqual([`stop ${order}`]);
    await run('stop');
    expect(changes().at(-1)).toBe('stop web.service');
  });

  it('a deleted resource is stopped unless it is given back', async () => {
    setUnit(directory, 'web.service', {});
    await run('start');
    await run('stop', undefined, undefined, { isDeleted: true });
    expect(changes().at(-1)).toBe('stop web.service');
  });

  it('a unit that is found running gets its order, but no marker', async () => {
    setUnit(directory, 'web.service', {});
    await run('status');
    expect(changes()).toEqual([]);
    setUnit(directory, 'web.service', { ActiveState: 'active' });
    await run('status');
    expect(changes()).toEqual([`start ${order}`]);
    expect(existsSync(markerDirectory(directory))).toBe(false);
  });

  it('the order forms no cycle', async () => {
    setUnit(directory, 'web.service', { After: 'multi-user.target basic.target' });
    await run('start');
    expect(changes()).toEqual(['start web.service']);
  });

  it('Restart= is turned off for one instance of a template, and stays off after the stop', async () => {
    setUnit(directory, 'web@b.c.service', { Restart: 'always' });
    await run('start', 'systemd::web@b.c');
    await run('stop', 'systemd::web@b.c');
    expect(readFileSync(dropIn(undefined, 'web@b.c.service'), 'utf8')).toContain('Restart=no');
    expect(changes().filter((change) => change === 'daemon-reload')).toHaveLength(1);
  });

  it('a failed reload fails no start, and the monitor repeats it', async () => {
    setUnit(directory, 'web.service', { Restart: 'always' });
    writeFileSync(join(directory, 'reload-fails'), '');
    expect(await run('start')).toEqual({ outcome: 'done', reason: expect.stringContaining('daemon-reload failed') });
    rmSync(join(directory, 'reload-fails'));
    await run('status');
    await run('status');
    expect(changes().filter((change) => change === 'daemon-reload')).toHaveLength(2);
  });

  it('the drop-in of an earlier release is unloaded before the stop, and others stay', async () => {
    leaveFormerDropIn();
    writeFileSync(dropIn('limits.conf'), '');
    await run('stop');
    expect(changes()).toEqual(['daemon-reload', 'stop web.service']);
    expect(readdirSync(dropIn(''))).toEqual(['limits.conf']);
  });

  it('a stop keeps its whole timeout when that reload hangs, and the next one tries again', async () => {
    leaveFormerDropIn();
    writeFileSync(join(directory, 'reload-hangs'), '');
    expect(await run('stop', 'systemd::web', 5000)).toEqual({ outcome: 'done' });
    expect(existsSync(dropIn('zz-pairbeat.conf'))).toBe(true);
  });

  it.each([
    ['web.socket', { Triggers: 'web.service' }],
    ['web.timer', { Triggers: 'web.service' }],
    ['web.target', { Wants: 'web.service network.target', ConsistsOf: 'web.service' }],
  ])('the stop of %s ends its service, and fails if that keeps running', async (unit, relations) => {
    setUnit(directory, unit, { ActiveState: 'active', ...relations });
    setUnit(directory, 'web.service', { ActiveState: 'activating' });
    expect(await run('stop', `systemd::${unit}`)).toEqual({ outcome: 'done' });
    expect(changes()).toEqual([`stop ${unit}`, 'stop web.service']);
    setUnit(directory, 'web.service', { ActiveState: 'active' }, { afterStop: 'active' });
    expect(await run('stop', `systemd::${unit}`)).toMatchObject({ outcome: 'failed' });
  });

  it('the stop of an init script waits for the parts of its unit', async () => {
    writeFileSync(join(directory, 'db'), '#!/bin/sh\n', { mode: 0o755 });
    setUnit(directory, 'db.service', { Wants: 'db@a.service', ConsistsOf: 'db@a.service' });
    setUnit(directory, 'db@a.service', { ActiveState: 'deactivating' });
    expect(await run('stop', 'db')).toMatchObject({ outcome: 'done' });
    expect(changes()).toEqual(['stop db@a.service']);
  });

  it('the stop of a socket spares a service that the cluster runs as its own resource', async () => {
    setUnit(directory, 'web.socket', { ActiveState: 'active', Triggers: 'web.service' });
    setUnit(directory, 'web.service', {});
    await run('start');
    await run('stop', 'systemd::web.socket');
    expect(await run('status')).toMatchObject({ outcome: 'running' });
  });
});
