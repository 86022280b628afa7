import { chmodSync, closeSync, mkdirSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runScript, type ScriptRun } from '../../../../src/agent-host/runners/script-runner.ts';
import { groupKey } from '../../../../src/core/base/types.ts';
import type { ResourceConfiguration } from '../../../../src/core/config/configuration.ts';
import type { AgentAction } from '../../../../src/ports/agents.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

let directory: string;
let held: number | undefined;
beforeEach(() => {
  directory = temporaryDirectory();
  mkdirSync(join(directory, 'resource.d'));
  writeFileSync(join(directory, 'resource.d', 'web'), '#!/bin/sh\necho stopped\n', { mode: 0o755 });
});
afterEach(() => {
  closeScript();
});

const web: ResourceConfiguration = { written: 'web', kind: 'script', type: 'web', args: [] };

function run(
  action: AgentAction,
  timeoutMs = 20_000,
  resource = web,
  more = {},
  flags: { careful?: true } = {},
): ScriptRun {
  const settings = {
    haDir: directory,
    initDir: '/nonexistent',
    ocfRoot: join(directory, 'ocf'),
    agentStateDir: directory,
    environment: { PATH: '/usr/bin:/bin' },
    conflictCheck: false,
    stopTimeoutMs: 5000,
    ...more,
  };
  const operation = { id: 1, group: groupKey('g'), index: 0, resource, action, timeoutMs, ...flags };
  return runScript(operation, settings, 'test', false, () => undefined);
}

it('passes the arguments of a missing script to its fallback agent, with an instance name that is a valid file name', async () => {
  mkdirSync(join(directory, 'ocf/resource.d/heartbeat'), { recursive: true });
  const agent = '#!/bin/sh\necho "$OCF_RESOURCE_INSTANCE $OCF_RESKEY_device $OCF_RESKEY_directory $1" >&2\nexit 7\n';
  writeFileSync(join(directory, 'ocf/resource.d/heartbeat/Filesystem'), agent, { mode: 0o755 });
  const args = ['/dev/sdb1', '/srv'];
  const resource = { written: 'Filesystem::/dev/sdb1::/srv', kind: 'script', type: 'Filesystem', args } as const;
  expect(await run('status', 20_000, resource).result).toMatchObject({
    outcome: 'not-running',
    reason: 'Filesystem_dev_sdb1_srv /dev/sdb1 /srv monitor',
  });
});

it.each([
  [0, 'done'],
  [7, 'failed'],
])('starts an added OCF resource only if it does not run: its monitor exits with %i', async (code, outcome) => {
  mkdirSync(join(directory, 'ocf/resource.d/heartbeat'), { recursive: true });
  const agent = `#!/bin/sh\n[ "$1" = monitor ] && exit ${code}\nexit 1\n`;
  writeFileSync(join(directory, 'ocf/resource.d/heartbeat/Filesystem'), agent, { mode: 0o755 });
  const resource = { written: 'Filesystem', kind: 'script', type: 'Filesystem', args: ['/dev/sdb1', '/srv'] } as const;
  expect(await run('start', 20_000, resource, {}, { careful: true }).result).toMatchObject({ outcome });
});

/** Opens the script for writing, so that the kernel refuses to run it (ETXTBSY in execve(2)). */
function hold(): void {
  held = openSync(join(directory, 'resource.d', 'web'), 'r+');
}

function closeScript(): void {
  if (held !== undefined) closeSync(held);
  held = undefined;
}

describe('a script that cannot be run at the moment', () => {
  it.each(['start', 'stop'] as const)('is retried until it can, and its %s succeeds', async (action) => {
    hold();
    const { result } = run(action);
    setTimeout(closeScript, 250);
    expect(await result).toMatchObject({ outcome: 'done' });
  });

  it('fails to stop when the timeout expires, with the reason', async () => {
    hold();
    expect(await run('stop', 300).result).toMatchObject({
      outcome: 'failed',
      reason: expect.stringContaining('ETXTBSY') as string,
    });
  });

  it('is not retried for its status, which is then unknown', async () => {
    hold();
    expect(await run('status').result).toMatchObject({ outcome: 'unknown' });
  });

  it('can be cancelled at once', async () => {
    hold();
    const running = run('stop');
    setTimeout(() => running.kill(), 50);
    expect((await running.result).outcome).not.toBe('done');
  });
});

describe('a script that can never run', () => {
  it.each(['start', 'stop'] as const)(
    'counts as not called by its %s, and the reason names the cause',
    async (action) => {
      const script = join(directory, 'resource.d', 'web');
      writeFileSync(script, '#!/bin/sh\r\nexit 0\r\n');
      expect(await run(action).result).toMatchObject({
        outcome: 'failed',
        notCalled: true,
        reason: expect.stringContaining(`sed -i 's/\\r$//' ${script}`) as string,
      });
    },
  );

  it('is reported as not executable, and not as missing', async () => {
    const script = join(directory, 'resource.d', 'web');
    chmodSync(script, 0o644);
    expect(await run('start').result).toMatchObject({
      notCalled: true,
      reason: expect.stringContaining(`chmod 755 ${script}`) as string,
    });
  });
});

describe('the status of a script that is replaced', () => {
  const write = (status: string): void =>
    writeFileSync(join(directory, 'resource.d', 'web'), `#!/bin/sh\n${status}\n`, { mode: 0o755 });

  it.each([
    ['is no answer when its words are not known', 'echo "Uptime: 5 sec  Threads: 1"', 'unknown'],
    ['is no answer when it says nothing', 'exit 0', 'unknown'],
    ['is no answer when it knows no status', 'echo "Usage: web {start|stop}"; exit 3', 'unknown'],
    ['counts when it says so plainly', 'echo "web is stopped"', 'not-running'],
    ['counts with the exit code of a stopped service', 'exit 3', 'not-running'],
    ['counts when it says "running"', 'echo running', 'running'],
  ])('%s', async (_, status, outcome) => {
    write('echo running # the first one');
    expect(await run('status').result).toMatchObject({ outcome: 'running' });
    write(status);
    expect(await run('status').result).toMatchObject({ outcome });
  });

  it('is judged as in Heartbeat while the script is unchanged: no output means "stopped"', async () => {
    write(`[ -e ${directory}/up ] && echo running; exit 0`);
    writeFileSync(join(directory, 'up'), '');
    expect(await run('status').result).toMatchObject({ outcome: 'running' });
    rmSync(join(directory, 'up'));
    expect(await run('status').result).toMatchObject({ outcome: 'not-running' });
  });
});

describe('a start with a start-delay', () => {
  function start(delayMs: number): ScriptRun {
    mkdirSync(join(directory, 'ocf/resource.d/own'), { recursive: true });
    writeFileSync(join(directory, 'ocf/resource.d/own/Web'), '#!/bin/sh\n', { mode: 0o755 });
    const operationMeta = { 'start 0': { start_delay: String(delayMs) } };
    const call = { resource: 'web', class: 'ocf', provider: 'own', type: 'Web', parameters: {}, operationMeta };
    return run('start', 20_000, { written: 'web', kind: 'call', type: 'Web', args: ['c'] }, { calls: { c: call } });
  }

  it('calls the agent after the delay', async () => {
    const beginMs = performance.now();
    expect(await start(400).result).toMatchObject({ outcome: 'done' });
    expect(performance.now() - beginMs).toBeGreaterThanOrEqual(400);
  });

  it('ends without calling the agent if it is killed meanwhile', async () => {
    const started = start(3_600_000);
    started.kill();
    expect(await started.result).toMatchObject({ outcome: 'timeout' });
  });
});
