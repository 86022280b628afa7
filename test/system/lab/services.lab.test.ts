/** Lab tests of respawn, failfast and the watchdog. The fake watchdog is a FIFO that is copied into a file. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { currentLabMode } from '../../../src/demo/lab/enter.ts';
import { eventually, expectEqual, expectTrue } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import { sendSignal, sleep } from '../../../src/demo/lab/machine.ts';
import type { LabProcess } from '../../../src/demo/lab/processes.ts';
import { type LabTest, labTest } from './runner.ts';
import { openScene } from './scene.ts';

const seedDirectory = join(import.meta.dirname, '../../../../test/support/data/seed-config');

/** A user namespace has only the user root. */
const user = (): string => (currentLabMode() === 'root' ? 'nobody' : 'root');

/** A program that keeps running and logs each of its starts. */
const program = `#!/bin/sh
umask 0
echo "$1 $$ $(id -un) $HA_COLOUR" >> /run/lives/$1
trap 'echo "$1 ended" >> /run/lives/order; exit 0' TERM
while :; do sleep 0.1; done
`;

export const serviceTests: readonly LabTest[] = [
  labTest('respawn: a killed program comes back, a restarted daemon finds it, a stop ends it', async (context) => {
    const scene = await openScene(context, {
      keepaliveMs: 200,
      // The deadtime lets the daemon restart even on the busiest machine.
      deadtimeMs: 30_000,
      start: false,
      extra: [
        'env COLOUR=blue',
        `respawn ${user()} /etc/ha.d/lab-program first`,
        `respawn ${user()} /etc/ha.d/lab-program second`,
        'respawn root /bin/false',
        'watchdog /run/watchdog',
      ],
    });
    const { pair, node1, node2 } = scene;
    await prepare(node1);
    const fake = await prepare(node2);
    await pair.startBoth();
    const [first] = await eventually(
      'it runs',
      () => runs(node1, 'first'),
      (all) => all.length === 1,
    );
    expectEqual([first?.user, first?.colour], [user(), 'blue'], 'user and environment');
    await node1.exec(['kill', '-KILL', first!.pid]);
    const [, again] = await eventually(
      'it runs again',
      () => runs(node1, 'first'),
      (all) => all.length === 2,
    );

    pair.daemon(node1).kill('SIGKILL');
    await pair.daemon(node1).exited;
    await pair.start(node1);
    await pair.settled();
    await eventually(
      'the host has told the new daemon of programs and watchdog',
      () => pair.status(node1),
      (status) => status?.services !== undefined && status.watchdog !== undefined,
    );
    await sleep(500);
    expectEqual(runs(node1, 'first').length, 2, 'lives after the daemon was restarted');
    expectTrue(existsSync(node1.path(`/proc/${again!.pid}`)), 'the restarted daemon left it running');
    const report = await pair.status(node1);
    expectEqual(
      report?.services?.slice(0, 2).map(({ phase }) => phase),
      ['running', 'running'],
      'programs in status',
    );
    // A FIFO cannot report a timeout.
    expectEqual(
      [report?.watchdog?.state, report?.watchdog?.timeoutSeconds],
      ['armed', undefined],
      'watchdog in status',
    );

    const { hostPid } = (await pair.status(node2))!;
    node2.pause(pair.daemon(node2).pid);
    await sleep(200);
    // A last write may still be on its way from the daemon through the agent host to the FIFO.
    await reaches(`/proc/${pair.daemon(node2).pid}`, 'stopped');
    await reaches(node2.path(`/proc/${hostPid}`), 'sleeping');
    await reaches(`/proc/${fake.pid}`, 'sleeping');
    const frozen = watchdogWrites(node2);
    await sleep(800);
    expectEqual(watchdogWrites(node2), frozen, 'signs of life while the daemon is suspended');
    node2.resume(pair.daemon(node2).pid);
    await eventually(
      'signs of life again',
      () => watchdogWrites(node2).length,
      (count) => count > frozen.length,
    );

    expectEqual(await pair.stop(node1), 0, 'exit code of the stop');
    expectEqual(ended(node1), ['second', 'first'], 'order of the stop');
    const said = await eventually(
      'the stand-in has copied the last word',
      () => watchdogWrites(node1),
      (text) => text.endsWith('V'),
    );
    context.note(`${said.length - 1} signs of life, then ${JSON.stringify(said.at(-1))}`);
    expectTrue(/^\0+V$/.test(said), 'zeros while keepalives went out, V when nothing was held', said);

    // The program exits more than ten times, a second apart.
    const givenUp = await eventually(
      'what dies at once is given up',
      () => pair.status(node2),
      (status) => status?.services?.[2]?.phase === 'given-up',
    );
    expectEqual(
      givenUp?.alarms.map(({ code }) => code),
      ['service-given-up'],
      'alarms',
    );
    expectEqual((await pair.run(node2, 'pairbeat', 'cleanup')).code, 0, 'exit code of cleanup');
    await eventually(
      'it is tried again',
      () => pair.status(node2),
      (status) => status?.services?.[2]?.phase !== 'given-up',
    );
  }),

  labTest('failfast: the death of a program reboots the machine, and the peer takes over', async (context) => {
    const scene = await openScene(context, { start: false, extra: ['failfast root /etc/ha.d/lab-program vital'] });
    const { pair, node1, node2, probe } = scene;
    for (const host of [node1, node2]) await prepare(host);
    await pair.startBoth();
    await probe.steady({ owner: 'node1' });
    const [vital] = await eventually(
      'it runs',
      () => runs(node1, 'vital'),
      (all) => all.length === 1,
    );
    const pid = node1.processes().find(({ argv }) => argv.includes('/etc/ha.d/lab-program'))?.pid;
    expectTrue(pid !== undefined, 'the program is found', vital, node1.processes());
    // Wait for a late daemon, because only the daemon writes the log.
    const daemon = pair.daemon(node1).pid;
    node1.pause(daemon);
    sendSignal(pid!, 'SIGSEGV');
    await sleep(400);
    if (node1.running) node1.resume(daemon);
    await eventually(
      'node1 has been reset',
      () => node1.running,
      (running) => !running,
    );
    await probe.steady({ owner: 'node2' });
    expectEqual(await scene.doubleOwnerMs(), 0, 'milliseconds with two owners');
    const log = readFileSync(join(node1.logDirectory, 'ha-log'), 'utf8');
    expectTrue(
      /CRIT: .*lab-program vital, a failfast program, died \(signal SIGSEGV\)/.test(log),
      'the log says why',
      log,
    );
  }),

  labTest(
    'crm mode: the seed configuration runs its haresources after the commands that the messages advise',
    async (context) => {
      const scene = await openScene(context, { start: false });
      const { pair, node1, node2 } = scene;
      const seed = (name: string): string => readFileSync(join(seedDirectory, name), 'utf8');
      const files = { haCf: seed('ha.cf'), authkeys: seed('authkeys'), haresources: seed('haresources') };
      for (const host of [node1, node2]) host.writeConfiguration(files);
      const check = await pair.run(node1, 'pairbeat', 'check');
      expectEqual(check.code, 0, `exit code of check (${check.stdout})`);
      expectTrue(/^CANNOT FAIL OVER {2}crm mode/m.test(check.stdout), 'check says so', check.stdout);
      await pair.startBoth();
      const report = await pair.status(node1);
      expectEqual([report?.resourceManager, report?.groups], ['crm', []], 'manager and groups');
      expectEqual(report?.protection.state, 'CANNOT FAIL OVER', 'protection');
      const said = await pair.run(node1, 'cl_status', 'hbstatus', '-v');
      expectTrue(said.stdout.includes('managed by:\t"crm"'), 'cl_status', said.stdout);
      await eventually(
        'the log says so',
        () => readFileSync(join(node1.logDirectory, 'ha-log'), 'utf8'),
        (log) => log.includes('Crm mode has no configuration'),
      );
      // The seed's key is only a checksum, so the nodes cannot exchange a configuration yet.
      const refused = await pair.run(node1, 'pairbeat', 'import', 'haresources');
      expectTrue(refused.code !== 0 && refused.stderr.includes('rotate-key'), 'the import names rotate-key', refused);
      const rotated = pair.run(node1, 'pairbeat', 'rotate-key');
      const keys = join(node1.configurationDirectory, 'authkeys');
      await eventually(
        'there is a new key to take over',
        () => readFileSync(keys, 'utf8'),
        (text) => text.includes('aes256gcm'),
      );
      node2.writeFile('authkeys', readFileSync(keys, 'utf8'), 0o600);
      const [here, there] = [await pair.run(node2, 'pairbeat', 'rotate-key'), await rotated];
      expectEqual([here.code, there.code], [0, 0], `exit codes of rotate-key (${here.stderr}${there.stderr})`);
      const imported = await pair.run(node1, 'pairbeat', 'import', 'haresources');
      expectEqual(imported.code, 0, `exit code of the import (${imported.stderr})`);
      expectTrue(imported.stdout.includes('stonith-enabled=false'), 'it says what lets it run', imported.stdout);
      expectEqual(pair.httpdRuns(node1) || pair.httpdRuns(node2), false, 'anything runs without fencing');
      const switched = await pair.run(node1, 'crm_attribute', '--name', 'stonith-enabled', '--update', 'false');
      expectEqual(switched.code, 0, `exit code of crm_attribute (${switched.stderr})`);
      await scene.probe.steady({ owner: 'node1' });
      await eventually('the web server runs', () => pair.httpdRuns(node1), Boolean);
      expectEqual(await pair.stop(node2), 0, 'exit code of the stop');
    },
  ),
];

/** Prepares the host and returns its fake watchdog. */
async function prepare(host: Host): Promise<LabProcess> {
  host.writeFile('lab-program', program, 0o755);
  await host.exec(['mkdir', '-m', '777', '-p', '/run/lives']);
  const fake = await host.spawn([
    'sh',
    '-c',
    'mkfifo /run/watchdog && exec 3<>/run/watchdog && exec cat <&3 >/var/log/watchdog',
  ]);
  await eventually('the stand-in is there', () => existsSync(host.path('/run/watchdog')), Boolean);
  return fake;
}

/**
 * Waits until the process with this /proc directory is in the given state. A process with pending input does not sleep.
 */
async function reaches(directory: string, state: 'stopped' | 'sleeping'): Promise<void> {
  await eventually(
    `${directory} is ${state}`,
    () => /^State:.*\((.*)\)$/m.exec(readFileSync(join(directory, 'status'), 'utf8'))?.[1],
    (now) => now === state,
  );
}

interface ProgramRun {
  readonly pid: string;
  readonly user: string | undefined;
  readonly colour: string | undefined;
}

function runs(host: Host, name: string): ProgramRun[] {
  return lines(host, name).map((line) => {
    const [, pid = '', owner, colour] = line.split(' ');
    return { pid, user: owner, colour };
  });
}

const ended = (host: Host): string[] => lines(host, 'order').map((line) => line.split(' ')[0]!);

/** Returns the complete lines of a file, which exists before its first line is written. */
function lines(host: Host, name: string): string[] {
  const file = host.path(`/run/lives/${name}`);
  return existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
}

/** Returns everything that was written to the fake watchdog. */
const watchdogWrites = (host: Host): string => readFileSync(join(host.logDirectory, 'watchdog'), 'latin1');
