/** Tests the built `heartbeat` as real processes, with one node on loopback: start, queries and stop. */
import { type ChildProcess, spawn } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { getPriority } from 'node:os';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { HeartbeatOptions } from '../../../src/cli/heartbeat/daemon/heartbeat-options.ts';
import { heartbeatServices } from '../../../src/cli/heartbeat/daemon/heartbeat-services.ts';
import { ask } from '../../../src/client/connection.ts';
import { findDaemon } from '../../../src/daemon/pid-files.ts';
import { until } from '../../support/soon.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { listening, mailServer } from './alerts/mock-servers.ts';

const bin = join(import.meta.dirname, '../../../dist/bin');

let directory: string;
let runDir: string;
let port: number;
const children = new Set<ChildProcess>();

beforeEach(async () => {
  directory = temporaryDirectory(0o755);
  runDir = join(directory, 'run');
  port = await freePort();
  mkdirSync(join(directory, 'ha.d/resource.d'), { recursive: true });
  configure();
  const marker = join(directory, 'runs');
  const script = `#!/bin/sh\ncase $1 in\nstart) : > ${marker};;\nstop) rm -f ${marker};;\nstatus) [ -e ${marker} ] && echo running || echo stopped;;\nesac\n`;
  writeFileSync(join(directory, 'ha.d/resource.d/marker'), script, { mode: 0o755 });
});

afterEach(async () => {
  const hosts = livingHosts();
  for (const child of children) if (child.exitCode === null && child.signalCode === null) child.kill('SIGKILL');
  children.clear();
  const daemon = findDaemon(runDir);
  for (const pid of [...hosts, ...(daemon.state === 'running' ? [daemon.pid] : [])]) killIfAlive(pid);
  rmSync(directory, { recursive: true, force: true });
  rmSync(`${runDir}.pid`, { force: true });
});

interface Ended {
  readonly code: number | null;
  readonly out: string;
  readonly error: string;
}

interface Started {
  readonly child: ChildProcess;
  readonly ended: Promise<Ended>;
}

function configure(link = `mcast lo 225.0.0.77 ${port} 0 1`): void {
  const timing = 'keepalive 100ms\ndeadtime 3\nwarntime 500ms\ninitdead 3\n';
  const haCf = `${timing}realtime off\nudpport ${port}\n${link}\nauto_failback on\nnode node1 node2\n`;
  for (const [name, text] of [
    ['ha.cf', haCf],
    ['haresources', 'node1 marker\n'],
    ['authkeys', 'auth 1\n1 sha256 a-secret-of-some-length-4711\n'],
    ['nodeinfo', 'node1\n'],
  ] as const)
    writeFileSync(join(directory, 'ha.d', name), text);
  chmodSync(join(directory, 'ha.d/authkeys'), 0o600);
}

const directories = (): string[] => [
  ...['--ha-dir', join(directory, 'ha.d'), '--state-dir', join(directory, 'state')],
  ...['--run-dir', runDir],
];

const commandLineOf = (command: string, argv: readonly string[]): string[] => [join(bin, `${command}.js`), ...argv];
const environment = (): NodeJS.ProcessEnv => ({ ...process.env, PAIRBEAT_RUN_DIR: runDir, NODE_OPTIONS: '' });

function start(command: string, argv: readonly string[]): Started {
  return follow(
    spawn(process.execPath, commandLineOf(command, argv), { stdio: ['ignore', 'pipe', 'pipe'], env: environment() }),
  );
}

/** Runs a command after the reader of the given output has closed it. */
async function endUnread(output: 'stdout' | 'stderr', command: string, argv: readonly string[]): Promise<Ended> {
  const gated = ['-c', 'read -r _; exec "$@" < /dev/null', 'sh', process.execPath, ...commandLineOf(command, argv)];
  const child = spawn('/bin/sh', gated, { env: environment() });
  const { ended } = follow(child);
  await once(child[output].destroy(), 'close');
  child.stdin.end();
  return ended;
}

function follow(child: ChildProcess & { readonly stdout: Readable; readonly stderr: Readable }): Started {
  children.add(child);
  let [out, error] = ['', ''];
  child.stdout.on('data', (chunk) => {
    out += String(chunk);
  });
  child.stderr.on('data', (chunk) => {
    error += String(chunk);
  });
  const ended = once(child, 'close').then(([code]) => ({ code: code as number | null, out, error }));
  return { child, ended };
}

const heartbeat = (...letters: string[]): Started => start('heartbeat', [...letters, ...directories()]);

/** Returns a local port on which nothing listens. */
async function closedPort(): Promise<number> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  await new Promise((resolve) => server.close(resolve));
  return typeof address === 'object' && address !== null ? address.port : 0;
}

async function status() {
  const answer = await ask(runDir, 'status', {});
  return answer.ok ? answer.value : undefined;
}

/** Starts a daemon in the foreground, and waits until it answers. */
async function running(): Promise<Started & { readonly hostPid: number }> {
  const daemon = heartbeat('-f');
  const { hostPid } = await until(status);
  await until(() => existsSync(join(runDir, 'heartbeat.pid')));
  return { ...daemon, hostPid };
}

function isAlive(pid: number): boolean {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
    return stat.slice(stat.lastIndexOf(')') + 2, stat.lastIndexOf(')') + 3) !== 'Z';
  } catch {
    return false;
  }
}

function livingHosts(): number[] {
  return readdirSync('/proc')
    .map(Number)
    .filter((pid) => pid > 1 && commandOf(pid).includes(runDir) && commandOf(pid).includes('agent-host.js'));
}

function parentOf(pid: number): number | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
    return Number(stat.slice(stat.lastIndexOf(')') + 2).split(' ')[1]);
  } catch {
    return undefined;
  }
}

function commandOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'latin1');
  } catch {
    return '';
  }
}

function killIfAlive(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // The process has already ended.
  }
}

async function freePort(): Promise<number> {
  const socket = createSocket('udp4');
  socket.bind(0, '127.0.0.1');
  await once(socket, 'listening');
  const { port: found } = socket.address();
  socket.close();
  return found;
}

const unusedRequests = (): Promise<never> => Promise.reject(new Error('the test makes no daemon request'));
const nobody = { status: unusedRequests, reload: unusedRequests, restart: unusedRequests };

describe('alerts', () => {
  it('reach an agent in order, while the mails for an unreachable server wait for the next daemon', async () => {
    const told = join(directory, 'told');
    const agent = join(directory, 'agent.sh');
    writeFileSync(agent, `#!/bin/sh\necho "$CRM_alert_kind $CRM_alert_rsc $CRM_alert_task" >> ${told}\n`, {
      mode: 0o755,
    });
    const smtpPort = await closedPort();
    const targets = `alert_mail ops@example.com\nalert_smtp 127.0.0.1:${smtpPort}\nalert_agent ${agent}\n`;
    writeFileSync(join(directory, 'ha.d/pairbeat.conf'), targets);
    writeFileSync(join(directory, 'ha.d/ha.cf'), `logfile ${directory}/ha-log\n`, { flag: 'a' });
    const { child, ended } = await running();
    const lines = (): string[] => (existsSync(told) ? readFileSync(told, 'utf8').trimEnd().split('\n') : []);
    await until(() => lines().length > 1);
    // A resource that does not run yet when the daemon starts is not reported as failed.
    expect(lines().slice(0, 2)).toEqual(['node  ', 'resource marker start']);
    const log = () => readFileSync(join(directory, 'ha-log'), 'utf8');
    await until(() => log().includes('could not be sent to alert_mail ops@example.com'));
    expect(log()).toContain('ECONNREFUSED');
    // A daemon that stops does not wait long for a slow disk.
    await until(() => existsSync(join(directory, 'state', 'outbox')));
    child.kill('SIGTERM');
    expect((await ended).code).toBe(0);
    const received: string[] = [];
    await listening(mailServer(received), smtpPort);
    const restartedAt = new Date().toISOString();
    const next = await running();
    // The encoding quoted-printable can break a line anywhere.
    const unfolded = (): string => received.join('\n').replaceAll('=\n', '');
    const times = (): string[] => unfolded().match(/(?<=^Reported by node1 at )\S+Z/gm) ?? [];
    await until(() => times().some((time) => time > restartedAt));
    expect(times()[0]! < restartedAt).toBe(true);
    expect(times()).toEqual(times().sort());
    next.child.kill('SIGTERM');
    expect((await next.ended).code).toBe(0);
  });
});

describe('heartbeat -f', () => {
  it('runs, answers queries, and leaves nothing behind after SIGTERM', async () => {
    const { child, ended, hostPid } = await running();
    expect(await start('cl_status', ['hbstatus']).ended).toMatchObject({
      code: 0,
      out: 'Heartbeat is running on this machine.\n',
    });
    expect(readFileSync(join(runDir, 'heartbeat.pid'), 'utf8')).toBe(`${child.pid}\n`);
    expect(readFileSync(`${runDir}.pid`, 'utf8')).toBe(`${child.pid}\n`);
    // Between its fork and its exec, a script has the agent host's command line.
    expect(livingHosts().filter((pid) => ![hostPid, undefined].includes(parentOf(pid)))).toEqual([hostPid]);
    // There is no peer, so the node starts its groups after initdead.
    await until(() => existsSync(join(directory, 'runs')));
    child.kill('SIGTERM');
    expect(await ended).toMatchObject({ code: 0 });
    expect(existsSync(join(directory, 'runs'))).toBe(false);
    await until(() => !isAlive(hostPid));
    expect([join(runDir, 'heartbeat.pid'), `${runDir}.pid`].filter(existsSync)).toEqual([]);
    expect(readdirSync(runDir).filter((name) => name.endsWith('.sock'))).toEqual([]);
    expect(await heartbeat('-s').ended).toMatchObject({ code: 3 });
  });

  it('starts at raised priority, and returns to normal priority with "realtime off"', async () => {
    const { child, hostPid } = await running();
    expect(readFileSync(`/proc/${child.pid}/environ`, 'latin1')).toContain(`PAIRBEAT_NICE=${getPriority()}`);
    for (const pid of [child.pid!, hostPid]) expect(getPriority(pid)).toBe(getPriority());
  });

  it('keeps running when its output is closed', async () => {
    const { child, ended } = await running();
    child.stderr?.destroy();
    child.stdout?.destroy();
    for (let number = 0; number < 3; number++) {
      child.kill('SIGHUP');
      expect(await status()).toBeDefined();
    }
    child.kill('SIGTERM');
    expect(await ended).toMatchObject({ code: 0 });
  });

  it('does not start with a broken ha.cf, and exits with 6', async () => {
    configure('mcast lo 225.0.0.77');
    const { code, error } = await heartbeat('-f').ended;
    expect(code).toBe(6);
    expect(error).toContain('heartbeat: not started: configuration error.');
    expect(livingHosts()).toEqual([]);
  });

  it('reports a port that is in use and exits, along with its agent host', async () => {
    const other = createSocket('udp4');
    other.bind(port, '0.0.0.0');
    await once(other, 'listening');
    const { code, error } = await heartbeat('-f').ended;
    other.close();
    expect(code).toBe(1);
    expect(error).toContain('heartbeat: not started: ');
    await until(() => livingHosts().length === 0);
    expect(existsSync(join(runDir, 'heartbeat.pid'))).toBe(false);
  });

  it('whose device is missing ends with an error', async () => {
    configure(`mcast nosuch0 225.0.0.77 ${port} 0 1`);
    const { code, error } = await heartbeat('-f').ended;
    expect(code).not.toBe(0);
    expect(error).toContain('nosuch0');
    await until(() => livingHosts().length === 0);
  });

  it('exits with an error if a control socket cannot be created, along with its agent host', async () => {
    mkdirSync(join(runDir, 'oper.sock'), { recursive: true });
    const { code, error } = await heartbeat('-f').ended;
    expect(code).toBe(1);
    expect(error).toContain('oper.sock exists and is not a socket');
    await until(() => livingHosts().length === 0);
  });

  it('does not start on records that it cannot read', async () => {
    const first = await running();
    first.child.kill('SIGTERM');
    await first.ended;
    writeFileSync(join(directory, 'state/failed-stops.json'), 'not what heartbeat writes\n');
    const { code, error } = await heartbeat('-f').ended;
    expect(code).toBe(1);
    expect(error).toContain('failed-stops.json');
  });
});

describe('a second daemon in the same run directory', () => {
  it('reports that a daemon is already running', async () => {
    const first = await running();
    expect(await heartbeat('-f').ended).toMatchObject({
      code: 0,
      out: `heartbeat: already running [pid ${first.child.pid}].\n`,
    });
  });

  it('does not disturb the first one, even if the pid files are missing', async () => {
    const first = await running();
    const before = await until(status);
    rmSync(join(runDir, 'heartbeat.pid'));
    rmSync(`${runDir}.pid`);
    const second = await heartbeat('-f').ended;
    expect(second).toMatchObject({ code: 0, out: expect.stringContaining('already running') });
    const after = await until(status);
    expect([after.pid, after.hostPid, after.alarms]).toEqual([first.child.pid, first.hostPid, []]);
    expect(before.pid).toBe(after.pid);
    // After a restart the first daemon has the next generation, so the second one used none.
    first.child.kill('SIGTERM');
    expect(await first.ended).toMatchObject({ code: 0 });
    const next = await running();
    expect((await until(status)).generation).toBe(after.generation + 1);
    next.child.kill('SIGTERM');
    await next.ended;
  });
});

describe('heartbeat in the background', () => {
  it('returns when the daemon is up, and -k when it is gone', async () => {
    expect(await heartbeat('-l').ended).toMatchObject({ code: 0 });
    expect(await status()).toBeDefined();
    expect(await heartbeat('-s').ended).toMatchObject({ code: 0 });
    expect(await heartbeat('-k').ended).toMatchObject({ code: 0 });
    expect(await heartbeat('-s').ended).toMatchObject({ code: 3 });
    await until(() => livingHosts().length === 0);
  });

  it.each([
    [5, 5],
    [0, 1],
  ])('reports a daemon that ends at once with %i as %i', async (exitCode, expected) => {
    const script = join(directory, 'heartbeat.mjs');
    writeFileSync(script, `process.exit(${exitCode});\n`);
    const said = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    const options: HeartbeatOptions = {
      ...{ action: 'start', foreground: false, realtime: false, debug: 1, wiki: false },
      directories: { haDir: directory, stateDir: directory, runDir, logDir: directory },
    };
    const services = heartbeatServices(script, nobody);
    const code = await services.startInBackground(options);
    const text = said.mock.calls.join('');
    said.mockRestore();
    expect(code).toBe(expected);
    expect(text).toContain('the daemon exited right after its start');
  });

  it('passes its options to the daemon', async () => {
    const script = join(directory, 'heartbeat.mjs');
    const heard = join(directory, 'heard');
    const program = `import { writeFileSync } from 'node:fs'; writeFileSync(${JSON.stringify(heard)}, JSON.stringify([process.cwd(), ...process.argv.slice(2)]));`;
    writeFileSync(script, `${program}\n`);
    const said = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    await heartbeatServices(script, nobody).startInBackground({
      ...{ action: 'start', foreground: false, realtime: false, debug: 2, wiki: false },
      directories: { haDir: '/a', stateDir: '/b', runDir, logDir: '/d' },
    });
    said.mockRestore();
    const expected = ['/', '-f', '-l', '-d', '-d', '--ha-dir', '/a', '--state-dir', '/b', '--run-dir', runDir];
    expect(JSON.parse(readFileSync(heard, 'utf8'))).toEqual(expected);
  });
});

describe('a reader that closes the pipe early', () => {
  it.each([
    ['heartbeat', ['-D'], 0],
    ['heartbeat', ['-k'], 0],
    ['cl_status', ['hbstatus'], 1],
    ['pairbeat', ['--help'], 141],
    ['agent-face', ['IPaddr', 'meta-data'], 0],
  ])('gets no stack trace from %s %j', async (command, argv, expected) => {
    expect(await endUnread('stdout', command, argv)).toEqual({ code: expected, out: '', error: '' });
  });

  it.each([
    ['heartbeat', ['-x'], 2],
    ['hb_standby', ['--help'], 1],
    ['hb_takeover', ['--help'], 1],
    ['cl_status', ['--help'], 11],
    ['pairbeat', ['nonsense'], 64],
    ['agent-face', ['nosuch'], 2],
  ])('of the errors of %s %j changes nothing', async (command, argv, expected) => {
    expect(await endUnread('stderr', command, argv)).toMatchObject({ code: expected });
  });
});

it.each(['-r', '-R'])('heartbeat %s refuses files that have new stars in the place of a secret', async (option) => {
  const { child, ended } = await running();
  writeFileSync(join(directory, 'ha.d/haresources'), 'node1 marker marker::password=******\n');
  const refused = await heartbeat(option).ended;
  expect(refused.error).toContain('the files have new stars');
  expect(refused.code).toBe(6);
  child.kill('SIGTERM');
  expect((await ended).code).toBe(0);
});
