/**
 * A pair with a witness and no fence device, on QEMU's watchdogs. node1 has the device under test, and node2 an i6300esb.
 * QEMU exits when its machine is reset, and the service reports each start to this process, so neither time comes from
 * Pairbeat.
 */
import assert from 'node:assert/strict';
import { createSocket } from 'node:dgram';
import { witnessLine } from '../../../src/core/config/runtime/witness.ts';
import type { StatusReport } from '../../../src/protocol/status.ts';
import { startEtcd } from '../../unit/io/witness/etcd/etcd-server.ts';
import { clientAddress } from '../hosts/network.ts';
import type { Machine } from './machine.ts';
import { type Pair, type Suite, until } from './pair.ts';

type Mode = 'haresources' | 'crm';

const i6300esb = ['-device', 'i6300esb'];
const q35 = (noReboot: boolean): string[] => ['-machine', 'q35', '-global', `ICH9-LPC.noreboot=${noReboot}`];

const reportPort = 7001;
const service = `#!/bin/bash
case $1 in
start) echo started >/dev/udp/${clientAddress}/${reportPort}; : >/run/service ;;
stop) [ ! -e /run/stop-hangs ] || sleep 9999; rm -f /run/service ;;
status) [ -e /run/service ] && echo running || { echo stopped; exit 3; } ;;
esac
`;
const cib = 'primitive service lsb:service\nlocation home service 100: node2\nop_defaults timeout=240s\n';

const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
const loadDrivers = (machine: Machine): Promise<string> =>
  machine.must('modprobe', '-a', 'i6300esb', 'lpc_ich', 'iTCO_wdt');
const untilRuns = (machine: Machine): Promise<void> =>
  until(
    `${machine.name} runs the service`,
    async () => (await machine.run(['test', '-e', '/run/service'])).code === 0,
    5000,
  );

async function untilStatus(
  machine: Machine,
  what: string,
  holds: (status: StatusReport) => boolean,
): Promise<StatusReport> {
  let status: StatusReport | undefined;
  const isReached = async (): Promise<boolean> => {
    const { code, stdout } = await machine.run(['perl', '/guest/status.pl']);
    status = code === 0 ? JSON.parse(stdout).result : undefined;
    return status !== undefined && holds(status);
  };
  await until(`${machine.name} reports ${what}`, isReached, 5000);
  return status!;
}

/** Returns the verdicts of both nodes, once they have agreed on their leases. */
async function verdicts(pair: Pair): Promise<string[]> {
  const isSettled = ({ witness, watchdog, protection }: StatusReport): boolean =>
    watchdog?.state === 'armed' &&
    protection.state !== 'CANNOT FAIL OVER' &&
    witness?.nodes.every(({ enforcement, reachesWitness }) => enforcement !== undefined && reachesWitness) === true;
  return pair.both(async (machine) => (await untilStatus(machine, 'both leases', isSettled)).protection.state);
}

async function expectUnprotected(pair: Pair, command: 'status' | 'check', reason: RegExp): Promise<void> {
  assert.deepEqual(await verdicts(pair), ['UNPROTECTED', 'UNPROTECTED']);
  const { stdout } = await pair.machines[0].run(['pairbeat', command]);
  console.log(stdout);
  assert.match(stdout.replace(/\s+/g, ' '), reason);
  assert.doesNotMatch(stdout, /\bPROTECTED\b/);
}

async function passTest(pair: Pair): Promise<string> {
  const [node1, node2] = pair.machines;
  await verdicts(pair);
  const refused = await node2.run(['pairbeat', 'watchdog-test', '--yes']);
  assert.equal(refused.code, 107, `the node with the service must refuse the test: ${refused.stdout}`);
  const { stdout } = await node1.run(['pairbeat', 'watchdog-test', '--yes']);
  assert.ok(!node1.hasPower, `node1 was not reset: ${stdout}`);
  await pair.start(loadDrivers);
  const { watchdog } = await untilStatus(node1, 'the result', (status) => status.watchdog?.lastTest !== undefined);
  const { outcome, resetAfterMs = 0, timeoutSeconds } = watchdog!.lastTest!;
  assert.equal(outcome, 'passed');
  const measured = `the test measured ${seconds(resetAfterMs)} at a timeout of ${timeoutSeconds} s`;
  console.log(`  ${measured}`);
  return measured;
}

/** The daemon is frozen and the stop never ends, so the agent host feeds the watchdog until the end of the lease. */
async function hang(pair: Pair, mode: Mode): Promise<string> {
  const [node1, node2] = pair.machines;
  const untilProtected = (): Promise<StatusReport[]> =>
    pair.both((machine) => untilStatus(machine, 'PROTECTED', ({ protection }) => protection.state === 'PROTECTED'));
  await untilProtected();
  await node2.must(
    ...(mode === 'crm' ? ['crm', 'resource', 'move', '--sticky', 'service', 'node1'] : ['hb_standby', 'all']),
  );
  await untilRuns(node1);
  const [status] = await untilProtected();
  let [resetMs, startMs] = [Infinity, Infinity];
  node1.once('down', () => {
    resetMs = performance.now();
  });
  const reports = createSocket('udp4').bind(reportPort, clientAddress).unref();
  reports.once('message', () => {
    startMs = performance.now();
  });
  await node1.must('touch', '/run/stop-hangs');
  await node1.must('kill', '-STOP', String(status!.pid));
  const hungMs = performance.now();
  await pair.cut('eth0', 'eth1');
  await until('node2 starts the service', () => startMs < Infinity);
  reports.close();
  assert.ok(
    resetMs < startMs,
    `node2 started the service after ${seconds(startMs - hungMs)}, while node1 still ran it`,
  );
  return `after the hang, the reset took ${seconds(resetMs - hungMs)} and the takeover ${seconds(startMs - hungMs)}`;
}

function suiteOf(name: string, hardware: readonly string[], mode: Mode, cases: Suite['cases']): Suite {
  return {
    name,
    cases,
    hardware: [hardware, i6300esb],
    configuration: () => ({
      deadtime: 30,
      hasFenceDevice: false,
      haCf: ['watchdog /dev/watchdog', mode === 'crm' ? 'crm respawn' : 'auto_failback off'],
      files: { '/etc/init.d/service': service, '/etc/ha.d/haresources': 'node2 service\n', '/root/cluster.crm': cib },
    }),
    async prepare(pair) {
      const [node1, node2] = pair.machines;
      const line = witnessLine((await startEtcd({ host: clientAddress })).configurationFor('pair'));
      const setUp = 'chmod +x /etc/init.d/service && echo "$0" >/etc/ha.d/pairbeat.conf && sync';
      await pair.both((machine) => machine.must('sh', '-c', setUp, line));
      await pair.start(loadDrivers);
      await until('the nodes have met', () => node1.console.includes('formed a cluster'));
      const load = ['crm', 'configure', 'load', 'update', '/root/cluster.crm'];
      if (mode === 'crm') await until('the CIB is loaded', async () => (await node2.run(load)).code === 0, 10_000);
      await untilRuns(node2);
    },
  };
}

export const watchdogSuites: readonly Suite[] = [
  suiteOf('watchdog-i6300esb', i6300esb, 'crm', {
    async 'passes its test, and resets a hung node before the takeover'(pair) {
      await untilStatus(pair.machines[0], 'PROTECTED', ({ protection }) => protection.state === 'PROTECTED');
      return `${await passTest(pair)}; ${await hang(pair, 'crm')}`;
    },
  }),
  suiteOf('watchdog-itco', q35(false), 'haresources', {
    async 'protects only after its test, and resets a hung node before the takeover'(pair) {
      await expectUnprotected(pair, 'check', /is untested/);
      return `${await passTest(pair)}; ${await hang(pair, 'haresources')}`;
    },
  }),
  suiteOf('watchdog-noreboot', q35(true), 'haresources', {
    async 'fails its test, and never protects'(pair) {
      assert.deepEqual(await verdicts(pair), ['UNPROTECTED', 'UNPROTECTED']);
      const { code, stdout } = await pair.machines[0].run(['pairbeat', 'watchdog-test', '--yes']);
      console.log(stdout);
      assert.equal(code, 1);
      await expectUnprotected(pair, 'status', /did not reset its machine/);
      return 'node1 was not reset';
    },
  }),
];
