import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { type HeartbeatServices, runHeartbeatCommand } from '../../../../src/cli/heartbeat/daemon/heartbeat-command.ts';
import { readHeartbeatOptions } from '../../../../src/cli/heartbeat/daemon/heartbeat-options.ts';
import { failure, success } from '../../../../src/core/base/result.ts';
import type { Configuration } from '../../../../src/core/config/configuration.ts';
import type { ReloadReport } from '../../../../src/protocol/schemas.ts';
import { expectGolden } from '../../../support/golden.ts';
import { projectRoot } from '../../../support/project-root.ts';
import { until } from '../../../support/soon.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { parseAdded } from '../../core/config/parsing.ts';
import { healthy, parameters } from '../fixtures.ts';
import { transcribe } from '../run-command.ts';

const configuration = {
  directory: '/etc/ha.d',
  localNode: 'node1',
  nodes: ['node1', 'node2'],
  links: [
    { id: 'bcast/eth0', kind: 'bcast', device: 'eth0', port: 694 },
    { id: 'ucast/eth1/10.0.9.121', kind: 'ucast', device: 'eth1', port: 694, peerAddress: '10.0.9.121' },
    { id: 'mcast/eth0/225.0.0.1', kind: 'mcast', device: 'eth0', port: 694, group: '225.0.0.1', ttl: 1, loop: false },
  ],
  realtime: { enabled: true, priority: 1 },
  logging: { debug: 0 },
  parameters: { ...parameters, deadtime: '20' },
  digest: 'different',
} as unknown as Configuration;

let runDir: string;
let children: ChildProcess[];

beforeEach(() => {
  runDir = temporaryDirectory(0o755);
  children = [];
});
afterEach(() => {
  for (const child of children) child.kill('SIGKILL');
});

/** Starts a process that looks like the daemon, and writes its PID file. */
async function daemonProcess(
  pidFile = join(runDir, 'heartbeat.pid'),
  script = 'process.stdout.write("up"); setInterval(() => {}, 1000);',
): Promise<ChildProcess> {
  const child = spawn(process.execPath, ['-e', script, 'heartbeat'], { stdio: ['ignore', 'pipe', 'ignore'] });
  children.push(child);
  await new Promise((resolve) => child.stdout?.once('data', resolve));
  writeFileSync(pidFile, `${child.pid}\n`);
  return child;
}

interface Recorded {
  readonly started: Configuration[];
  readonly signals: [number, string][];
}

async function heartbeat(
  line: string,
  changes: Partial<HeartbeatServices> = {},
  recorded: Recorded = { started: [], signals: [] },
) {
  let out = '';
  let error = '';
  const argv = [
    ...line.split(' ').filter((word) => word !== ''),
    '--run-dir',
    runDir,
    '--ha-dir',
    join(runDir, 'ha.d'),
  ];
  const code = await runHeartbeatCommand(argv, {
    startDaemon: (_options, started) => {
      recorded.started.push(started);
      return Promise.resolve(success(undefined));
    },
    startInBackground: () => {
      out += '(started in the background)\n';
      return Promise.resolve(0);
    },
    check: () => {
      out += '(checked)\n';
      return Promise.resolve(6);
    },
    load: () => Promise.resolve({ exitCode: 0, configuration }),
    daemon: {
      status: () => Promise.resolve(success(healthy)),
      reload: () => Promise.resolve(success(reloaded)),
      restart: () => Promise.resolve(success({ state: 'accepted' as const })),
    },
    directives: [
      { name: 'keepalive', default: '1', summary: 'interval of keepalives' },
      { name: 'deadtime', default: '30', summary: 'silence after which a node counts as dead' },
      { name: 'watchdog', summary: 'device' },
    ],
    version: '0.1.0',
    environment: {},
    out: (text) => {
      out += text;
    },
    error: (text) => {
      error += text;
    },
    kill: (pid, signal) => {
      recorded.signals.push([pid, signal]);
      process.kill(pid, signal);
    },
    pause: (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds)),
    ...changes,
  });
  return { code, out, error };
}

function golden(name: string, text: string): void {
  expectGolden(
    join(import.meta.dirname, '../golden', `${name}.txt`),
    text
      .replaceAll(runDir, '/run/heartbeat')
      .replaceAll(hostname().toLowerCase(), 'node1')
      .replaceAll(hostname(), 'node1'),
  );
}

const invalid: Partial<HeartbeatServices> = { load: () => Promise.resolve({ exitCode: 6 }) };

describe('heartbeat -s', () => {
  it('prints the status text of Heartbeat 3.0.6, with the LSB exit code', async () => {
    expect(await heartbeat('-s')).toEqual({ code: 3, out: 'heartbeat is stopped. No process\n', error: '' });
    writeFileSync(join(runDir, 'heartbeat.pid'), '99999999\n');
    expect(await heartbeat('-s')).toEqual({ code: 1, out: 'heartbeat is stopped. No process\n', error: '' });
    const child = await daemonProcess();
    const name = hostname();
    expect(await heartbeat('-s')).toEqual({
      code: 0,
      out: `heartbeat OK [pid ${child.pid} et al] is running on ${name} [${name.toLowerCase()}]...\n`,
      error: '',
    });
  });

  it('also finds the PID file of Heartbeat next to the run directory', async () => {
    const legacyPidFile = `${runDir}.pid`;
    await daemonProcess(legacyPidFile);
    expect((await heartbeat('-s')).code).toBe(0);
    rmSync(legacyPidFile);
  });

  it('does not mistake another program with the same PID for the daemon', async () => {
    const other = spawn('sleep', ['60']);
    onTestFinished(() => void other.kill());
    await once(other, 'spawn');
    writeFileSync(join(runDir, 'heartbeat.pid'), `${other.pid}\n`);
    expect((await heartbeat('-s')).code).toBe(1);
  });
});

describe('heartbeat -k', () => {
  it('sends SIGTERM and returns when the process is gone, however long that takes', async () => {
    const slow =
      'process.on("SIGTERM", () => setTimeout(() => process.exit(0), 200)); process.stdout.write("up"); setInterval(() => {}, 1000);';
    const child = await daemonProcess(undefined, slow);
    const recorded: Recorded = { started: [], signals: [] };
    const answer = await heartbeat('-k', {}, recorded);
    expect(recorded.signals).toEqual([[child.pid, 'SIGTERM']]);
    expect((await heartbeat('-s')).code).toBe(1);
    golden('heartbeat-stop', transcribe('heartbeat -k', answer, { [String(child.pid)]: 'PID' }));
  });

  it('shows that it still waits', async () => {
    const child = await daemonProcess();
    let pauses = 0;
    const answer = await heartbeat('-k', {
      kill: () => {},
      pause: async () => {
        pauses += 1;
        if (pauses < 800) return;
        child.kill('SIGKILL');
        await once(child, 'exit');
      },
    });
    golden('heartbeat-stop-slow', transcribe('heartbeat -k', answer, { [String(child.pid)]: 'PID' }));
  });

  it('counts a zombie as exited, as in a container without init', async () => {
    const program = '"$0" -e "setInterval(() => {}, 1000)" heartbeat & echo $!; exec sleep 60';
    const parent = spawn('sh', ['-c', program, process.execPath], { stdio: ['ignore', 'pipe', 'ignore'] });
    children.push(parent);
    const pid = await new Promise<string>((resolve) =>
      parent.stdout.once('data', (chunk) => resolve(String(chunk).trim())),
    );
    writeFileSync(join(runDir, 'heartbeat.pid'), `${pid}\n`);
    await until(async () => (await heartbeat('-s')).code === 0);
    expect(await heartbeat('-k')).toMatchObject({ code: 0, error: '' });
  });

  it('has nothing to do where nothing runs', async () => {
    expect(await heartbeat('-k')).toEqual({ code: 0, out: 'heartbeat: already stopped.\n', error: '' });
  });

  it('exits with 4 when it is not permitted', async () => {
    const child = await daemonProcess();
    const answer = await heartbeat('-k', {
      kill: () => {
        throw Object.assign(new Error(), { code: 'EPERM' });
      },
    });
    golden('heartbeat-stop-refused', transcribe('heartbeat -k', answer, { [String(child.pid)]: 'PID' }));
    expect(answer.code).toBe(4);
  });
});

describe('heartbeat', () => {
  it('starts in the background, or with -f here, with -l and -d applied', async () => {
    expect(await heartbeat('')).toEqual({ code: 0, out: '(started in the background)\n', error: '' });
    const recorded: Recorded = { started: [], signals: [] };
    expect((await heartbeat('-f -l -dd', {}, recorded)).code).toBe(0);
    expect(recorded.started).toMatchObject([{ realtime: { enabled: false, priority: 1 }, logging: { debug: 2 } }]);
  });

  it('does nothing when it runs already', async () => {
    const child = await daemonProcess();
    expect(await heartbeat('-f')).toEqual({
      code: 0,
      out: `heartbeat: already running [pid ${child.pid}].\n`,
      error: '',
    });
  });

  it('does not start with a wrong configuration, and exits with 6', async () => {
    expect(await heartbeat('', invalid)).toEqual({
      code: 6,
      out: '',
      error: 'heartbeat: not started: configuration error.\n',
    });
  });

  it.each([
    ['port-forbidden', { device: 'eth0', port: 694 }, 4],
    ['run-directory-unusable', { directory: '/run/heartbeat', error: 'EACCES' }, 4],
    ['port-in-use', { device: 'eth0', port: 694 }, 1],
    ['already-running', { path: '/run/heartbeat/status.sock' }, 0],
  ])('that cannot start because of %s exits with the LSB code', async (code, fields, expected) => {
    const answer = await heartbeat('-f', { startDaemon: () => Promise.resolve(failure(code, fields)) });
    expect(answer.code).toBe(expected);
    golden(`heartbeat-start-${code}`, transcribe('heartbeat -f', answer));
  });

  it("that opens no link fails too slowly for systemd's start limit, but at once by hand", async () => {
    const unit = readFileSync(join(projectRoot, 'systemd/heartbeat.service'), 'utf8');
    const setting = (name: string): number => Number(new RegExp(`^${name}=(\\d+)s?$`, 'm').exec(unit)?.[1]);
    const failsAfterMs = async (environment: HeartbeatServices['environment']): Promise<number> => {
      let pausedMs = 0;
      const { code } = await heartbeat('-f', {
        environment,
        startDaemon: async () =>
          failure('no-link-opens', { links: 1, first: 'port-in-use', device: 'eth0', port: 694 }),
        pause: async (ms) => {
          pausedMs += ms;
        },
      });
      expect(code).toBe(1);
      return pausedMs;
    };
    const burstMs = setting('StartLimitBurst') * (await failsAfterMs({ NOTIFY_SOCKET: '/notify' }));
    expect(burstMs).toBeGreaterThan(setting('StartLimitIntervalSec') * 1000);
    expect(await failsAfterMs({})).toBe(0);
  });
});

/** The answer of the daemon to `reload`. */
const reloaded: ReloadReport = {
  dryRun: false,
  keysChanged: true,
  changes: [
    { sign: '-', line: 'deadtime 10s', effect: 'now' },
    { sign: '-', line: 'watchdog /dev/watchdog', effect: 'restart' },
    { sign: '+', line: 'deadtime 20s', effect: 'now' },
  ],
  groups: [
    { group: 'vip', change: 'changed', runsHere: true, stops: ['old'], restarts: ['httpd'], starts: ['10.0.0.2'] },
    { group: 'web', change: 'changed', runsHere: false, stops: [], restarts: [], starts: ['10.0.0.3'] },
    { group: 'db', change: 'removed', runsHere: true, stops: ['db'], restarts: [], starts: [] },
    { group: 'mail', change: 'new', runsHere: false, stops: [], restarts: [], starts: ['postfix'] },
  ],
};
const noRequests = {
  status: () => Promise.resolve(failure('daemon-not-running')),
  reload: () => Promise.resolve(failure('daemon-not-running')),
  restart: () => Promise.resolve(failure('daemon-not-running')),
};

describe('heartbeat -R', () => {
  it('returns when a daemon of another generation answers', async () => {
    await daemonProcess();
    let asked = 0;
    const daemon = {
      ...noRequests,
      status: () => Promise.resolve(success({ ...healthy, generation: ++asked < 4 ? 7 : 8 })),
      restart: () => Promise.resolve(success({ state: 'accepted' as const, warnings: ['No watchdog.'] })),
    };
    const answer = await heartbeat('-R', { daemon });
    expect(answer).toMatchObject({ code: 0, out: expect.stringContaining('kept running') });
    expect(answer.error).toBe('WARNING: No watchdog.\n');
    expect(asked).toBe(4);
  });

  it.each([
    ['running', 'stopped', '; not running here any more: 192.168.1.100. Check "pairbeat status".\n'],
    ['stopped', 'stopped', '; no resource ran here.\n'],
  ])('does not claim that a resource kept running that was %s and is %s', async (before, after, text) => {
    await daemonProcess();
    let generation = 0;
    const groups = () => [{ ...healthy.groups[0]!, holdings: { node1: generation === 1 ? before : after } }];
    const daemon = {
      ...noRequests,
      status: async () => success({ ...healthy, generation: ++generation, groups: groups() }),
      restart: async () => success({ state: 'accepted' as const }),
    };
    const out = `heartbeat: restarted (version ${healthy.product.version})${text}`;
    expect(await heartbeat('-R', { daemon })).toMatchObject({ code: 0, out });
  });

  it('changes nothing if the files are wrong, or the daemon refuses', async () => {
    await daemonProcess();
    expect(await heartbeat('-R', invalid)).toMatchObject({ code: 6 });
    const daemon = {
      ...noRequests,
      status: () => Promise.resolve(success(healthy)),
      restart: () => Promise.resolve(failure('restart-not-covered', { deadtimeMs: 300 })),
    };
    expect(await heartbeat('-R', { daemon })).toMatchObject({
      code: 1,
      error: expect.stringContaining('pairbeat standby'),
    });
  });
});

describe('heartbeat -r', () => {
  it('makes the daemon reread its files, and prints the changes', async () => {
    await daemonProcess();
    const answer = await heartbeat('-r');
    golden('heartbeat-reload', transcribe('heartbeat -r', answer));
    expect(answer.code).toBe(0);
  });

  it('has nothing to do for the configuration that runs already', async () => {
    await daemonProcess();
    const same = { ...reloaded, changes: [], groups: [], keysChanged: false };
    const daemon = { ...noRequests, reload: () => Promise.resolve(success(same)) };
    expect(await heartbeat('-r', { daemon })).toEqual({
      code: 0,
      out: 'Nothing differs: the running daemon already has this configuration.\n',
      error: '',
    });
  });

  it('exits with 6 if the daemon refuses the configuration, and with 4 without permission', async () => {
    await daemonProcess();
    const refusing = (code: string) => ({ ...noRequests, reload: () => Promise.resolve(failure(code, { errors: 1 })) });
    expect((await heartbeat('-r', { daemon: refusing('reload-refused') })).code).toBe(6);
    expect((await heartbeat('-r', { daemon: refusing('root-rights-needed') })).code).toBe(4);
  });

  it('does not contact the daemon if the files are wrong', async () => {
    await daemonProcess();
    const recorded: Recorded = { started: [], signals: [] };
    const answer = await heartbeat('-r', invalid, recorded);
    expect(answer).toMatchObject({ code: 6, error: expect.stringContaining('keeps its current configuration') });
    expect(recorded.signals).toEqual([]);
  });

  it('starts where nothing runs', async () => {
    expect((await heartbeat('-r')).out).toBe('(started in the background)\n');
  });
});

describe('the other options', () => {
  it('print version, defaults, what is in effect, and the check', async () => {
    let text = '';
    const whole = parseAdded('respawn root /bin/true a\nwatchdog /dev/null\nenv A=1\nudpport 701\nbcast eth1\n')
      .configuration!;
    const load = () => Promise.resolve({ exitCode: 0, configuration: whole });
    for (const line of ['-V', '-D', '-D -W', '-v', '-t'])
      text += transcribe(`heartbeat ${line}`, await heartbeat(line, { load }));
    golden('heartbeat-print', text);
  });

  it('are refused where they are wrong or would do harm if ignored', async () => {
    let text = '';
    for (const line of ['-x', '-k -s', 'start', '--run-dir=', '-M', '-C all'])
      text += transcribe(`heartbeat ${line}`, await heartbeat(line));
    golden('heartbeat-usage', text);
  });

  it('may be joined, and directories are made absolute', () => {
    const options = readHeartbeatOptions(['-fld', '--state-dir', 'state'], { PAIRBEAT_HA_DIR: '/srv/ha.d' });
    expect(options).toMatchObject({
      ok: true,
      value: {
        action: 'start',
        foreground: true,
        realtime: false,
        debug: 1,
        directories: { haDir: '/srv/ha.d', stateDir: join(process.cwd(), 'state'), runDir: '/run/heartbeat' },
      },
    });
  });
});
