import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { runScript, type ScriptResult } from '../../../../src/agent-host/runners/script-runner.ts';
import { groupKey } from '../../../../src/core/base/types.ts';
import type { AgentAction } from '../../../../src/ports/agents.ts';
import { installFakeSystemctl, setSystemState, setUnit } from '../../../support/fake-systemctl.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

let directory: string;
beforeEach(() => {
  directory = temporaryDirectory();
  installFakeSystemctl(join(directory, 'bin'), directory);
});

function run(action: AgentAction, written = 'systemd::web', timeoutMs = 20_000): Promise<ScriptResult> {
  const [type = '', ...args] = written.split('::');
  const settings = {
    haDir: '/nonexistent',
    initDir: '/nonexistent',
    ocfRoot: '/nonexistent',
    agentStateDir: directory,
    environment: { PATH: `${join(directory, 'bin')}:/usr/bin:/bin` },
    runtimeUnitDir: join(directory, 'run'),
    calls: { web: { resource: 'web', class: 'systemd', type: 'web', parameters: {} } },
    conflictCheck: false,
    stopTimeoutMs: 5000,
  };
  const resource =
    written === 'systemd:web'
      ? ({ written: 'web', kind: 'call', type, args: ['web'] } as const)
      : ({ written, kind: 'script', type, args } as const);
  const operation = { id: 1, group: groupKey('g'), index: 0, resource, action, timeoutMs };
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
      '--no-ask-password --no-pager show --property=LoadState,ActiveState,SubState,Result,MainPID,ControlPID -- web.service',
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

describe('the runtime drop-in', () => {
  beforeEach(() => mkdirSync(join(directory, 'run')));
  const path = (unit = 'web.service'): string => join(directory, 'run', `${unit}.d`, 'zz-pairbeat.conf');
  const lines = (unit?: string): string[] => readFileSync(path(unit), 'utf8').trim().split('\n').slice(1);
  const changes = (): string[] =>
    calls()
      .map((call) => call.split(' ')[2]!)
      .filter((verb) => verb !== 'show');

  it.each(['systemd::web', 'systemd:web'])(
    'of %s is loaded after its start and unloaded before its stop',
    async (name) => {
      setUnit(directory, 'web.service', {});
      setUnit(directory, 'web', {});
      expect(await run('start', name)).toEqual({ outcome: 'done' });
      expect(lines()).toEqual(['[Unit]', 'Before=heartbeat.service', '[Service]', 'Restart=no']);
      await run('status', name);
      expect(await run('stop', name)).toEqual({ outcome: 'done' });
      expect(changes()).toEqual(['start', 'daemon-reload', 'daemon-reload', 'stop']);
      expect(readdirSync(join(directory, 'run'))).toEqual([]);
    },
  );

  it('is written for a unit that is found running, and not for a stopped one', async () => {
    setUnit(directory, 'web.service', {});
    await run('status');
    expect(existsSync(path())).toBe(false);
    setUnit(directory, 'web.service', { ActiveState: 'active' });
    await run('status');
    expect(lines()).toContain('Restart=no');
  });

  it.each(['data.mount', 'web.socket', 'backup@daily.timer'])('of %s has no Service section', async (unit) => {
    setUnit(directory, unit, {});
    await run('start', `systemd::${unit}`);
    expect(lines(unit)).toEqual(['[Unit]', 'Before=heartbeat.service']);
    await run('stop', `systemd::${unit}`);
    expect(readdirSync(join(directory, 'run'))).toEqual([]);
  });

  it('applies to one instance of a template, and not to the others', async () => {
    for (const instance of ['a', 'b.c']) {
      setUnit(directory, `web@${instance}.service`, {});
      await run('start', `systemd::web@${instance}`);
    }
    await run('stop', 'systemd::web@a');
    expect(readdirSync(join(directory, 'run'))).toEqual(['web@b.c.service.d']);
    expect(lines('web@b.c.service')).toContain('Restart=no');
  });

  it('causes no reload at a start if it is in place, and is replaced if it is outdated', async () => {
    setUnit(directory, 'web.service', {});
    await run('start');
    setUnit(directory, 'web.service', {});
    expect(await run('start')).toEqual({ outcome: 'done' });
    expect(changes()).toEqual(['start', 'daemon-reload', 'start']);
    writeFileSync(join(directory, 'after'), 'multi-user.target');
    await run('start');
    expect(changes().slice(3)).toEqual(['daemon-reload', 'start', 'daemon-reload']);
    expect(lines()).toEqual(['[Service]', 'Restart=no']);
  });

  it('forms no ordering cycle', async () => {
    setUnit(directory, 'web.service', {});
    writeFileSync(join(directory, 'after'), 'multi-user.target basic.target');
    await run('start');
    expect(lines()).toEqual(['[Service]', 'Restart=no']);
  });

  it('fails no start or stop when systemd does not reload, and is tried again', async () => {
    setUnit(directory, 'web.service', {});
    writeFileSync(join(directory, 'reload-fails'), '');
    expect(await run('start')).toEqual({ outcome: 'done', reason: expect.stringContaining('without its drop-in') });
    expect(existsSync(path())).toBe(false);
    rmSync(join(directory, 'reload-fails'));
    await run('status');
    expect(existsSync(path())).toBe(true);
    writeFileSync(join(directory, 'reload-fails'), '');
    expect(await run('stop')).toEqual({ outcome: 'done' });
    expect(existsSync(path())).toBe(true);
  });

  it('leaves a stop its whole timeout when the reload hangs', async () => {
    setUnit(directory, 'web.service', {});
    await run('start');
    writeFileSync(join(directory, 'reload-hangs'), '');
    expect(await run('stop', 'systemd::web', 5000)).toEqual({ outcome: 'done' });
  });

  it('leaves other drop-ins of the unit in place', async () => {
    setUnit(directory, 'web.service', {});
    await run('start');
    writeFileSync(join(directory, 'run', 'web.service.d', 'limits.conf'), '');
    await run('stop');
    expect(readdirSync(join(directory, 'run', 'web.service.d'))).toEqual(['limits.conf']);
  });
});
