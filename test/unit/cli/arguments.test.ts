/** A command never ignores an argument: it uses it, warns that it has no effect, or fails without changing anything. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { parsedOptionsOf } from '../../../src/cli/common/options.ts';
import { runCrmCommand } from '../../../src/cli/common/pacemaker/command.ts';
import type { Terminal } from '../../../src/cli/common/terminal.ts';
import { readOptions } from '../../../src/cli/crm/options.ts';
import { runClStatus } from '../../../src/cli/heartbeat/cl-status.ts';
import { readHeartbeatOptions } from '../../../src/cli/heartbeat/daemon/heartbeat-options.ts';
import { runDrbdPeerOutdater } from '../../../src/cli/heartbeat/drbd-peer-outdater.ts';
import { runNodeCommand } from '../../../src/cli/heartbeat/node-tools.ts';
import { crmCommands } from '../../../src/cli/pacemaker/all-crm-commands.ts';
import { backgroundArguments } from '../../../src/cli/pacemaker/crm-mon/crm-mon.ts';
import { runCrmSimulate } from '../../../src/cli/pacemaker/crm-simulate/crm-simulate.ts';
import { runPairbeat } from '../../../src/cli/pairbeat/pairbeat.ts';
import type { PairbeatServices } from '../../../src/cli/pairbeat/session.ts';
import { success } from '../../../src/core/base/result.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { type FakeDaemon, startFakeDaemon } from './fake-daemon.ts';
import { healthy, noAgents } from './fixtures.ts';
import { folder } from './pacemaker/commands/answers.ts';
import { type Run, run } from './run-command.ts';

const scratch = temporaryDirectory(0o755);
const cibFile = join(scratch, 'cib.xml');
const sample = readFileSync(join(folder, 'cib.xml'), 'utf8');
let daemon: FakeDaemon;

beforeAll(async () => {
  daemon = await startFakeDaemon({
    status: success(healthy),
    membership: success(healthy),
    clientStatus: success({ state: 'online' }),
  });
});
beforeEach(() => {
  writeFileSync(cibFile, sample);
  daemon.asked.length = 0;
});
afterAll(async () => {
  await daemon.end();
});

const services = { version: '0', agents: noAgents, check: async () => 0 } as unknown as PairbeatServices;

function dispatch(name: string, argv: readonly string[], terminal: Terminal): Promise<number> {
  if (name === 'pairbeat') return runPairbeat(argv, terminal, services);
  if (name === 'cl_status') return runClStatus(argv, terminal);
  if (name === 'drbd-peer-outdater') return runDrbdPeerOutdater(argv, terminal);
  if (name === 'hb_setsite') return runNodeCommand(name, argv, terminal);
  if (name === 'crm_simulate') return runCrmSimulate(argv, terminal, '0');
  return runCrmCommand(name, crmCommands[name]!, argv, terminal);
}

function call(line: string, ...more: string[]): Promise<Run> {
  const [name = '', ...argv] = line.replace('CIB', cibFile).split(' ');
  const environment = { PAIRBEAT_RUN_DIR: daemon.runDir, PAIRBEAT_STATE_DIR: scratch, CIB_file: cibFile };
  return run((terminal) => dispatch(name, [...argv, ...more], terminal), { environment, columns: 200 });
}

const requests = () => daemon.asked.filter(({ verb }) => verb !== 'status' && verb !== 'membership');

it.each([
  ...Object.keys(crmCommands).map((name): [string, number, string] => [`${name} surplus`, 64, 'surplus']),
  ['crm_simulate -x CIB surplus', 64, 'surplus'],
  ['cl_status nodestatus node1 surplus', 11, 'surplus'],
  ['drbd-peer-outdater -r r0 -p node2 surplus', 1, 'surplus'],
  ['pairbeat ra info Dummy surplus', 64, 'surplus'],
  ['pairbeat cleanup a surplus', 64, 'oo many arguments'],
  ['attrd_updater -n a -U 1 -d soon', 64, 'soon'],
  ['attrd_updater -n a -U 1 -Q', 64, '--update and --query'],
  ['stonith_admin -B node2 -t soon', 64, 'soon'],
  ['stonith_admin -B node2 -U node2', 64, '--reboot and --unfence'],
  ['stonith_admin -H node9', 105, 'There is no node node9'],
  ['stonith_admin -s nothing', 105, 'fence device named nothing'],
  ['crm_ticket --grant -t site', 3, 'not supported'],
  ['cibadmin -E --force -o constraints', 64, 'whole CIB'],
  ['cibadmin -D -o constrants -X <rsc_location/>', 64, 'constrants'],
  ['cibadmin -C -x /nonexistent', 78, '/nonexistent'],
  ['cibadmin -M --xpath //nodes -X <nvpair/>', 105, 'Call failed'],
  ['cibadmin -B --output-to /nonexistent/out', 73, '/nonexistent/out'],
  ['crm_mon -1 --output-to /nonexistent/out', 73, '/nonexistent/out'],
  ['crm_mon -1 --output-as=yaml', 64, 'yaml'],
  ['crm_mon -i soon', 64, 'soon'],
  ['crm_simulate -x CIB -w maybe', 64, 'maybe'],
  ['cl_status clientstatus node1 ipfail soon', 11, 'soon'],
  ['pairbeat timeline --count 1e1', 64, 'whole number'],
  ['pairbeat timeline --since 2026-02-31', 64, '2026-02-31'],
  ['pairbeat timeline --since 14:30:99', 64, '14:30:99'],
  ['pairbeat shares 192.168.1.50 +1 three', 1, 'three'],
])('"%s" fails with %i and changes nothing', async (line, code, cause) => {
  expect(await call(line)).toMatchObject({ code, error: expect.stringContaining(cause) });
  expect(requests()).toEqual([]);
  expect(readFileSync(cibFile, 'utf8')).toBe(sample);
});

it.each([
  ['cibadmin -Q -t 5', '--timeout'],
  ['cibadmin -Q -c', '--allow-create'],
  ['crm_mon -1 -E /bin/true', '--external-agent'],
  ['crm_node -l -n', '--list'],
  ['attrd_updater -n a -U 1 -l forever', '--lifetime'],
  ['crm_simulate -x CIB -a', '--all-actions'],
  ['pairbeat ra list --dir /tmp', '--dir'],
  ['pairbeat check --node a --node b', '--node'],
  ['pairbeat simulate --cib CIB --as-pacemaker 3', '--as-pacemaker'],
])('"%s" succeeds, and warns about %s', async (line, option) => {
  expect(await call(line)).toMatchObject({ code: 0, error: expect.stringContaining(`warning: ${option}`) });
});

describe('a host name in capitals', () => {
  it.each([
    'crm_mon -1D --node alpha',
    'crmadmin -S node2',
    'stonith_admin -h node2',
    'pairbeat simulate --cib CIB --why vip@alpha',
  ])('gives the same output in "%s"', async (line) => {
    const expected = await call(line);
    expect(expected.code).toBe(0);
    expect(await call(line.replace(/alpha|node2/, (name) => name.toUpperCase()))).toEqual(expected);
  });

  it.each([
    'attrd_updater -n a -U 1 -N NODE2',
    'stonith_admin -C NODE2',
    'pairbeat confirm-off NODE2 --yes',
    'cl_status clientstatus NODE2 ipfail',
    'drbd-peer-outdater -r r0 -p NODE2',
    'hb_setsite NODE2 cellar',
  ])('reaches the daemon in lower case from "%s"', async (line) => {
    await call(line);
    expect(JSON.stringify(requests())).toContain('"node2"');
  });
});

it('--output-to and crm_verify --save-xml write their files', async () => {
  const file = join(scratch, 'output');
  expect(await call(`crmadmin -N --output-to ${file}`)).toEqual({ code: 0, out: '', error: '' });
  expect(readFileSync(file, 'utf8')).toBe((await call('crmadmin -N')).out);
  await call(`crm_verify -x CIB -S ${file}`);
  expect(readFileSync(file, 'utf8')).toBe(sample);
});

it('crm_node answers in XML', async () => {
  expect((await call('crm_node -n --output-as=xml')).out).toContain('uname="node1"');
});

it('cibadmin --modify changes the element that --xpath selects, also if the input has no ID', async () => {
  expect((await call("cibadmin -M --xpath //nvpair[@id='vip-ia-ip'] -X", '<nvpair value="10.9.9.9"/>')).code).toBe(0);
  expect(readFileSync(cibFile, 'utf8')).toContain('10.9.9.9');
});

it('crm_mon starts its background process without --daemonize, and with an absolute output path', () => {
  const order = [
    { long: 'inactive', value: '' },
    { long: 'daemonize', value: '' },
    { long: 'as-html', value: 'page.html' },
  ];
  expect(backgroundArguments({ options: parsedOptionsOf(order, []) })).toEqual([
    '--inactive',
    `--as-html=${join(process.cwd(), 'page.html')}`,
  ]);
});

it('crm_mon names the PID file among the arguments of its background process, where ClusterMon expects it', () => {
  const order = [
    { long: 'pid-file', value: '/run/mon.pid' },
    { long: 'daemonize', value: '' },
  ];
  expect(backgroundArguments({ options: parsedOptionsOf(order, []) })).toEqual(['--pid-file=/run/mon.pid']);
});

it('crm refuses an option without its value, and crm and heartbeat warn about options without effect', () => {
  expect(readOptions(['-c'], {})).toEqual({ complaint: 'Missing argument for -c' });
  const warnings: string[] = [];
  readOptions(['-D', 'plain', 'status'], {}, (warning) => warnings.push(warning));
  readHeartbeatOptions(['-sW'], {}, (warning) => warnings.push(warning));
  expect(warnings).toEqual(['--display has no effect in Pairbeat', '-W has no effect without -D']);
});
