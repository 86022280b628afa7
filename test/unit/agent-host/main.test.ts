/** Tests of the real agent host process, for behaviour that involves processes, signals, files and sockets. */
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { groupKey, nodeName } from '../../../src/core/base/types.ts';
import type { ResourceConfiguration } from '../../../src/core/config/configuration.ts';
import { encodeLine, hostProtocolVersion } from '../../../src/io/agent-host/host-messages.ts';
import { fenceMarker } from '../../../src/io/fencing/fence-run.ts';
import { daemonMarker } from '../../../src/io/fencing/fencer.ts';
import { processRecord } from '../../../src/io/process/process-identity.ts';
import type {
  AgentAction,
  AgentHost,
  FenceProbeResult,
  FenceResult,
  GuardianSettings,
  HostHello,
  InventoryEntry,
  OperationResult,
} from '../../../src/ports/agents.ts';
import { script } from '../../compatibility/contract/agent-host-contract.ts';
import { installFakeSystemctl, setUnit } from '../../support/fake-systemctl.ts';
import { until } from '../../support/soon.ts';
import { isAlive, openRealHarness, type RealHarness, showsVariable } from '../io/agent-host/real-harness.ts';

interface Hand {
  readonly host: AgentHost;
  readonly hello: HostHello;
  readonly lost: string[];
  readonly ready: HostHello[];
  readonly acted: (readonly InventoryEntry[])[];
  readonly fenced: FenceResult[];
  readonly probed: FenceProbeResult[];
  run(action: AgentAction, resource: ResourceConfiguration, timeoutMs?: number): Promise<OperationResult>;
}

let harness: RealHarness;
beforeEach(async () => {
  harness = await openRealHarness();
});
afterEach(() => harness.close());

/** The deadtime is long enough that a busy machine does not trigger the guardian. */
const longDeadtime: GuardianSettings = { deadtimeMs: 60_000, marginMs: 6000, realtime: false, realtimePriority: 1 };
const impatient: GuardianSettings = { ...longDeadtime, deadtimeMs: 300, marginMs: 30 };

async function daemon(deadtimeMs = longDeadtime.deadtimeMs, host = harness.createHost()): Promise<Hand> {
  const results = new Map<number, OperationResult>();
  const lost: string[] = [];
  const ready: HostHello[] = [];
  const acted: (readonly InventoryEntry[])[] = [];
  const fenced: FenceResult[] = [];
  const probed: FenceProbeResult[] = [];
  let ids = 0;
  const hello = await host.connect(
    { ...longDeadtime, deadtimeMs, marginMs: deadtimeMs / 10 },
    {
      result: (result) => void results.set(result.id, result),
      lost: (reason) => void lost.push(reason),
      ready: (again) => void ready.push(again),
      guardianActed: (inventory) => void acted.push(inventory),
      fenced: (result) => void fenced.push(result),
      fenceDeviceProbed: (result) => void probed.push(result),
    },
  );
  host.keepaliveSent(harness.nowUs());
  return {
    host,
    hello,
    lost,
    ready,
    acted,
    fenced,
    probed,
    async run(action, resource, timeoutMs = 10_000) {
      ids += 1;
      const id = ids;
      host.run({ id, group: groupKey('g'), index: 0, resource, action, timeoutMs });
      await until(() => results.has(id));
      return results.get(id)!;
    },
  };
}

const noted = (name: string): string[] => readFileSync(join(harness.directory, name), 'utf8').trim().split('\n');
/** Returns the calls of one action that the scripts have recorded. */
const calls = (action: string): string[] =>
  existsSync(join(harness.directory, 'calls')) ? noted('calls').filter((line) => line.endsWith(action)) : [];

it('asks an R1 script for its status before a start, gives it its arguments, and does not start what runs', async () => {
  harness.install(
    'web',
    `#!/bin/sh\necho "$@" >> ${harness.directory}/calls\n[ "$3" = status ] && echo "web is running"\nexit 0\n`,
  );
  const client = await daemon();
  const resource: ResourceConfiguration = { written: 'web::a::b', kind: 'script', type: 'web', args: ['a', 'b'] };
  expect(await client.run('start', resource)).toMatchObject({ outcome: 'done', reason: 'it was running already' });
  expect(noted('calls')).toEqual(['a b status']);
});

it('gives a systemd unit a drop-in from its start until the cluster ends', async () => {
  const { directory } = harness;
  const units = join(directory, 'units');
  mkdirSync(units);
  installFakeSystemctl(join(directory, 'bin'), directory);
  setUnit(directory, 'web.service', { Restart: 'always' });
  // This entry point differs from the real one only in the directory, so that the machine's units are not touched.
  const hostEntry = join(directory, 'host.mjs');
  const main = new URL('../../../dist/src/agent-host/main.js', import.meta.url);
  writeFileSync(
    hostEntry,
    `import { runAgentHost } from '${main}';\nawait runAgentHost(process.argv[2], ${JSON.stringify(units)});\n`,
  );
  const environment = { PATH: `${join(directory, 'bin')}:/usr/bin:/bin` };
  const client = await daemon(longDeadtime.deadtimeMs, harness.createHost({ hostEntry, environment }));
  const web: ResourceConfiguration = { written: 'systemd::web', kind: 'script', type: 'systemd', args: ['web'] };
  expect(await client.run('start', web)).toMatchObject({ outcome: 'done' });
  expect(readFileSync(join(units, 'web.service.d/zz-pairbeat-restart.conf'), 'utf8')).toContain('Restart=no');
  expect(await client.run('stop', web)).toMatchObject({ outcome: 'done' });
  client.host.dismiss(false);
  await until(() => !existsSync(join(units, 'web.service.d')));
});

it('calls an LSB script with the action alone', async () => {
  const file = join(harness.directory, 'init.d', 'httpd');
  writeFileSync(file, `#!/bin/sh\necho "$@" >> ${harness.directory}/calls\n[ "$1" = status ] && exit 3\nexit 0\n`, {
    mode: 0o755,
  });
  const client = await daemon();
  expect(await client.run('start', { written: 'httpd::x', kind: 'script', type: 'httpd', args: ['x'] })).toMatchObject({
    outcome: 'done',
  });
  expect(noted('calls')).toEqual(['status', 'start']);
});

it('calls an OCF agent with its parameters in a clean environment', async () => {
  const file = join(harness.directory, 'ocf/resource.d/heartbeat', 'Thing');
  writeFileSync(
    file,
    `#!/bin/sh\necho "$@" >> ${harness.directory}/calls\nenv > ${harness.directory}/environment\n[ "$1" = monitor ] && exit 7\nexit 0\n`,
    { mode: 0o755 },
  );
  mkdirSync(join(harness.haDir, 'conf/OCF/Thing'));
  writeFileSync(join(harness.haDir, 'conf/OCF/Thing/one'), 'colour=light blue\n');
  const client = await daemon();
  const resource: ResourceConfiguration = { written: 'OCF::Thing::one', kind: 'ocf', type: 'Thing', args: ['one'] };
  expect(await client.run('start', resource)).toMatchObject({ outcome: 'done' });
  expect(await client.run('status', resource)).toMatchObject({ outcome: 'not-running', exitCode: 7 });
  expect(noted('calls')).toEqual(['start', 'monitor']);
  const environment = noted('environment');
  expect(environment).toContain('OCF_RESKEY_colour=light blue');
  expect(environment).toContain('OCF_RESOURCE_INSTANCE=one');
  expect(environment).toContain('OCF_RESKEY_CRM_meta_timeout=10000');
  expect(environment).toContain(`HA_DIR=${harness.haDir}`);
  expect(environment).toContain('HA_TEST=yes');
  expect(environment.some((line) => line.startsWith('VITEST') || line.startsWith('HOME='))).toBe(false);
});

it('keeps a renamed resource running, and stops a resource with the parameters of its start', async () => {
  const file = join(harness.directory, 'ocf/resource.d/heartbeat', 'Thing');
  const says = '$1 $OCF_RESOURCE_INSTANCE $OCF_RESKEY_port';
  writeFileSync(file, `#!/bin/sh\necho "${says}" >> ${harness.directory}/calls\nexit 0\n`, { mode: 0o755 });
  const called = (resource: string, port: string) => ({
    ...{ resource, class: 'ocf', provider: 'heartbeat', type: 'Thing', parameters: { port } },
  });
  const thing = (call: string) =>
    ({ written: 'former', kind: 'call', type: 'ocf:heartbeat:Thing', args: [call] }) as const;
  const client = await daemon();
  client.host.reconfigure({ calls: { first: called('former', '80') } });
  await client.run('start', thing('first'));
  client.host.reconfigure({ calls: { second: called('present', '80') } });
  client.host.rename({ from: groupKey('g'), group: groupKey('present'), resources: [thing('second')] });
  client.host.reconfigure({ calls: { third: called('present', '81') } });
  const next = await daemon();
  expect(next.hello.inventory).toMatchObject([{ group: 'present', resource: thing('second'), state: 'running' }]);
  next.host.reconfigure({ calls: { third: called('present', '81') } });
  expect(await next.run('stop', thing('second'))).toMatchObject({ outcome: 'done' });
  expect(noted('calls')).toEqual(['start former 80', 'stop former 80']);
});

it('reports an unknown status for a missing script, and names the paths searched', async () => {
  const client = await daemon();
  expect(await client.run('status', script('nowhere'))).toMatchObject({ outcome: 'unknown' });
  expect(await client.run('start', script('nowhere'))).toMatchObject({
    outcome: 'failed',
    reason: expect.stringContaining('resource.d/nowhere'),
  });
});

it('kills the running operations of a dead host before it answers a daemon', async () => {
  harness.behave('web', 'start-hangs');
  const client = await daemon();
  void client.run('start', script('web')).catch(() => undefined);
  await until(() => harness.runs(script('web')));
  const notedPid = (): number | undefined =>
    readFileSync(join(harness.runDir, 'host-inventory.ndjson'), 'utf8')
      .split('\n')
      .slice(0, -1)
      .map((line) => JSON.parse(line))
      .at(-1)?.process?.pid;
  // The script may start before the host has recorded it. Until then, the recorded process is that of its status.
  await until(() => notedPid() !== undefined && isAlive(notedPid()!));
  const pid = notedPid()!;
  process.kill(client.hello.hostPid, 'SIGKILL');
  await until(() => client.ready.length > 0);
  expect(isAlive(pid)).toBe(false);
});

it('reports the inventory of a host that died together with its daemon', async () => {
  const client = await daemon();
  await client.run('start', script('web'));
  client.host.dismiss(true);
  process.kill(client.hello.hostPid, 'SIGKILL');
  await until(() => !isAlive(client.hello.hostPid));
  const next = await daemon();
  expect(next.hello).toMatchObject({ adopted: false, inventory: [{ state: 'unknown', resource: { type: 'web' } }] });
});

it('replaces a host that hangs, and only that very process', async () => {
  const client = await daemon(1000);
  const beating = setInterval(() => client.host.keepaliveSent(harness.nowUs()), 50);
  try {
    process.kill(client.hello.hostPid, 'SIGSTOP');
    // The next host gets a longer deadtime, so that it is not taken for hung.
    client.host.reconfigure({ guardianSettings: longDeadtime });
    await until(() => client.ready.length > 0);
    expect(client.lost).toEqual(['the agent host hangs']);
    expect(isAlive(client.hello.hostPid)).toBe(false);
    expect(client.ready[0]!.hostPid).not.toBe(client.hello.hostPid);
    expect(await client.run('start', script('web'))).toMatchObject({ outcome: 'done' });
  } finally {
    clearInterval(beating);
  }
});

it('stops a group last resource first, and addresses before everything', async () => {
  for (const name of ['web', 'database'])
    harness.install(
      name,
      `#!/bin/sh\necho "${name} $2" >> ${harness.directory}/calls\n[ "$2" = status ] && echo stopped\nexit 0\n`,
    );
  const client = await daemon();
  for (const [index, name] of ['database', 'web'].entries()) {
    client.host.run({
      id: 100 + index,
      group: groupKey('g'),
      index,
      resource: script(name),
      action: 'start',
      timeoutMs: 60_000,
    });
  }
  await until(() => calls('start').length === 2);
  client.host.reconfigure({ guardianSettings: impatient });
  await until(() => calls('stop').length === 2);
  expect(calls('stop')).toEqual(['web stop', 'database stop']);
});

it('does not let the guardian stop a resource that an informed daemon has started again', async () => {
  for (const name of ['web', 'database'])
    harness.install(
      name,
      `#!/bin/sh\n[ "$2" = status ] && echo stopped\n[ "${name} $2" = "web stop" ] && until [ -e ${harness.directory}/go ]; do sleep 0.02; done\necho "${name} $2" >> ${harness.directory}/calls\nexit 0\n`,
    );
  const client = await daemon();
  const start = (id: number, index: number, name: string) =>
    client.host.run({ id, group: groupKey('g'), index, resource: script(name), action: 'start', timeoutMs: 60_000 });
  start(100, 0, 'database');
  start(101, 1, 'web');
  await until(() => calls('start').length === 2);
  client.host.reconfigure({ guardianSettings: impatient });
  await until(() => client.acted.length > 0);
  client.host.reconfigure({ guardianSettings: longDeadtime });
  // This waits until the host has the new deadtime. A keepalive that it saw earlier would count by the old one, and
  // this is the only keepalive.
  await client.run('status', script('database'));
  client.host.keepaliveSent(harness.nowUs());
  expect(await client.run('start', script('database'))).toMatchObject({ outcome: 'done' });
  writeFileSync(join(harness.directory, 'go'), '');
  await until(() => calls('stop').includes('web stop'));
  await new Promise((resolve) => setTimeout(resolve, 100));
  expect(calls('stop')).toEqual(['web stop']);
});

it('kills a running start when the guardian acts, and stops that resource too', async () => {
  harness.behave('web', 'start-hangs');
  const client = await daemon();
  const result = client.run('start', script('web'), 240_000);
  await until(() => harness.runs(script('web')));
  client.host.reconfigure({ guardianSettings: impatient });
  expect(await result).toMatchObject({ outcome: 'unknown', reason: 'stopped by the guardian' });
  await until(() => !harness.runs(script('web')));
  await until(() => client.acted.length > 0);
});

it('ends when its daemon is gone, the deadline has passed, and nothing is held', async () => {
  const client = await daemon();
  await client.run('start', script('web'));
  client.host.reconfigure({ guardianSettings: impatient });
  client.host.dismiss(true);
  await until(() => !isAlive(client.hello.hostPid));
  expect(harness.runs(script('web'))).toBe(false);
  expect(noted('run/guardian.log').map((line) => JSON.parse(line).code)).toContain('guardian-acted');
});

it('ends at once when it is dismissed with nothing held', async () => {
  const client = await daemon();
  client.host.dismiss(false);
  await until(() => !isAlive(client.hello.hostPid));
});

it('retries a failing stop without a daemon, keeps running, and informs the next daemon', async () => {
  const client = await daemon();
  await client.run('start', script('web'));
  harness.behave('web', 'stop-fails');
  client.host.reconfigure({ guardianSettings: impatient });
  client.host.dismiss(true);
  await until(() => readFileSync(join(harness.runDir, 'guardian.log'), 'utf8').includes('guardian-stop-failed'));
  expect(isAlive(client.hello.hostPid)).toBe(true);
  const next = await daemon();
  expect(next.hello).toMatchObject({ adopted: true, guardianActed: true, inventory: [{ state: 'stop-failed' }] });
  harness.behave('web', 'normal');
  expect(await next.run('stop', script('web'))).toMatchObject({ outcome: 'done' });
});

it('is reachable for root alone', async () => {
  await daemon();
  expect(statSync(join(harness.runDir, 'host.sock')).mode & 0o777).toBe(0o600);
  expect(statSync(join(harness.runDir, 'host-inventory.ndjson')).mode & 0o777).toBe(0o600);
});

it('disconnects a client that sends invalid data, and keeps serving its daemon', async () => {
  const client = await daemon();
  for (const content of ['nonsense\n', '{"type":"run"}\n', '[]\n', `{"type":"hello","version":99}\n`, '\n']) {
    const socket = connect(join(harness.runDir, 'host.sock'));
    let closed = false;
    socket.on('close', () => {
      closed = true;
    });
    socket.on('error', () => undefined);
    socket.resume();
    socket.write(content);
    await until(() => closed);
  }
  expect(await client.run('status', script('web'))).toMatchObject({ outcome: 'not-running' });
  expect(client.lost).toEqual([]);
});

it('logs an internal error, stops everything before it exits, and is replaced', async () => {
  const client = await daemon();
  await client.run('start', script('web'));
  client.host.dismiss(true);
  const settings = {
    haDir: harness.haDir,
    initDir: '/nonexistent',
    ocfRoot: '/nonexistent',
    agentStateDir: join(harness.directory, 'agents'),
    environment: {},
    conflictCheck: true,
    stopTimeoutMs: 10_000,
  };
  const socket = connect(join(harness.runDir, 'host.sock'));
  socket.on('error', () => undefined);
  socket.write(encodeLine({ type: 'hello', version: hostProtocolVersion, guardianSettings: longDeadtime, settings }));
  // The host does not expect that it cannot create this directory, so the error is not caught.
  const broken = { ...settings, agentStateDir: '/dev/null/agents' };
  socket.write(
    encodeLine({ type: 'hello', version: hostProtocolVersion, guardianSettings: longDeadtime, settings: broken }),
  );
  await until(() => !isAlive(client.hello.hostPid));
  expect(harness.runs(script('web'))).toBe(false);
  const codes = noted('run/guardian.log').map((line) => JSON.parse(line).code);
  expect(codes).toEqual(['host-fault', 'guardian-acted']);
  expect((await daemon()).hello).toMatchObject({ adopted: false, inventory: [] });
});

it('reports unknown for the status, and failed for the start, of a script whose interpreter is missing', async () => {
  harness.install('odd', '#!/no/such/interpreter\n');
  const client = await daemon();
  expect(await client.run('status', script('odd'))).toMatchObject({
    outcome: 'unknown',
    reason: expect.stringContaining('needs /no/such/interpreter'),
  });
  expect(await client.run('start', script('odd'))).toMatchObject({
    outcome: 'failed',
    reason: expect.stringContaining('needs /no/such/interpreter'),
  });
});

it('keeps the operations of one resource in order and bounds how many wait', async () => {
  const client = await daemon();
  harness.behave('web', 'start-hangs');
  const first = client.run('start', script('web'), 1000);
  const others = Array.from({ length: 70 }, () => client.run('status', script('web'), 1000));
  const outcomes = (await Promise.all(others)).map((result) => result.reason);
  expect(outcomes.filter((reason) => reason === 'too many operations are waiting')).toHaveLength(6);
  expect(await first).toMatchObject({ outcome: 'timeout' });
});

const attempt = (id: number) =>
  ({ attempt: id, device: 'fence_test', action: 'off', target: nodeName('node2'), timeoutMs: 60_000 }) as const;

/** Begins a fencing attempt whose device hangs, and returns its process. */
async function hangingAttempt(host: AgentHost, id = 1): Promise<number> {
  harness.behaveFence('hangs');
  host.fence(attempt(id));
  await until(() => harness.hanging().length === id && isAlive(harness.hanging().at(-1)!));
  return harness.hanging().at(-1)!;
}

it('ends a fencing attempt together with its daemon, and powers nothing off afterwards', async () => {
  const gone = await daemon();
  await gone.run('start', script('web'));
  const device = await hangingAttempt(gone.host);
  gone.host.fence(attempt(2));
  harness.behaveFence('works');
  gone.host.dismiss(true);
  await until(() => !isAlive(device));
  const next = await daemon();
  // A device does one thing at a time, so a queued attempt would have run before this probe.
  next.host.probeFenceDevice({ device: 'fence_test', target: nodeName('node2'), timeoutMs: 10_000 });
  await until(() => next.probed.length === 1);
  expect(harness.switchedOff()).toEqual([]);
});

it('ends the attempt of a daemon that falls silent, and of one that is replaced', async () => {
  const silent = await daemon();
  const first = await hangingAttempt(silent.host);
  silent.host.reconfigure({ guardianSettings: impatient });
  await until(() => !isAlive(first));
  await until(() => silent.fenced.length === 1);
  expect(silent.fenced).toMatchObject([{ attempt: 1, outcome: 'unknown' }]);

  const superseded = await daemon();
  const second = await hangingAttempt(superseded.host, 2);
  await daemon();
  await until(() => !isAlive(second));
});

it('first kills an attempt that a dead daemon had run in its own process', async () => {
  const identity = join(harness.runDir, 'host.pid');
  const left = spawn('sleep', ['1000'], { env: { [fenceMarker]: daemonMarker(identity) }, detached: true });
  const others = spawn('sleep', ['1000'], { env: { [fenceMarker]: daemonMarker(`${identity}x`) }, detached: true });
  try {
    await until(() => [left, others].every(({ pid }) => showsVariable(pid!, fenceMarker)));
    await daemon();
    await until(() => !isAlive(left.pid!));
    expect(isAlive(others.pid!)).toBe(true);
    expect(harness.logged).toContainEqual({ level: 'warning', code: 'fencing-reaped' });
  } finally {
    others.kill('SIGKILL');
  }
});

it('kills an attempt that a daemon ran itself, also if a host is running when the daemon dies', async () => {
  const gone = await daemon();
  const identity = join(harness.runDir, 'host.pid');
  const left = spawn('sleep', ['1000'], { env: { [fenceMarker]: daemonMarker(identity) }, detached: true });
  await until(() => showsVariable(left.pid!, fenceMarker));
  gone.host.dismiss(true);
  await until(() => !isAlive(left.pid!));
});

it('a daemon gives up when its host has ended and another daemon has started a new one', async () => {
  const client = await daemon();
  const others = spawn('sleep', ['1000']);
  try {
    const startTime = processRecord(others.pid!)!.startTime;
    writeFileSync(join(harness.runDir, 'host.pid'), JSON.stringify({ pid: others.pid, startTime }));
    harness.killHost(client.hello.hostPid);
    await until(() => client.lost.length > 0);
    // To take the host back, the daemon would first have killed this process.
    expect(isAlive(others.pid!)).toBe(true);
    expect(await client.run('status', script('web'))).toMatchObject({ outcome: 'unknown' });
    expect(client.ready).toEqual([]);
  } finally {
    others.kill('SIGKILL');
  }
});
