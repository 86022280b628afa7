/** Runs a server's own configuration test, with the arguments, the environment and the rights of its unit. */
import { closeSync, existsSync, rmSync } from 'node:fs';
import { isIPv6, SocketAddress } from 'node:net';
import { publicText } from '../../core/base/public-text.ts';
import { readStart } from '../../io/files/file-start.ts';
import { openPath } from '../../io/files/path-writers.ts';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import { findUserId } from '../../io/system/users.ts';
import type { Host } from '../check.ts';
import { type ProgramEnd, runProgram } from '../program.ts';
import { propertyOf } from '../unit-properties.ts';
import { accountOf, runAs } from '../units/account.ts';
import { environmentFilesOf, environmentOf } from '../units/commands.ts';
import { pathsIn } from '../units/provided-paths.ts';
import { isRunning, type Unit } from '../units/unit.ts';
import { listOf, statusOf } from '../units/unit-files.ts';
import { configurationOf } from './configuration.ts';
import { isConfined, isSandboxFailure, sandboxArguments } from './sandbox.ts';
import type { Server } from './table.ts';

export type TestResult =
  | { readonly kind: 'passed' }
  /** The test could not run, or it stopped at something that only the start provides. */
  | { readonly kind: 'inconclusive' }
  | { readonly kind: 'timeout' }
  | { readonly kind: 'failed'; readonly error: string; readonly preventsStart: boolean };

const inconclusive = { kind: 'inconclusive' } as const;
const failed = (error: string, preventsStart = true): TestResult => ({
  kind: 'failed',
  error: publicText(error, 320),
  preventsStart,
});

/** Take `unit` from `unitOf`, and `server` from `serverOf`. Root has accepted the files that `isAccepted` names, whoever can change them. */
export async function testConfiguration(
  unit: Unit,
  server: Server,
  host: Host,
  isAccepted: (path: string) => boolean = () => false,
): Promise<TestResult> {
  const { properties, workingDirectory } = unit;
  if (unit.account.kind === 'missing' || propertyOf(properties, 'DynamicUser') === 'yes') return inconclusive;
  const { files, text } = configurationOf(unit, server);
  // The test creates logs and caches, which would lie beneath the mount point.
  const created = text.match(/(?<=(_log|_path)[ \t]{1,40})\/[^\s;]+/g) ?? [];
  if (!isRunning(properties) && [...files, ...created].some(host.isOnClusterMount)) return inconclusive;
  if (unit.account.user.uid === 0 && hasOtherWorkers(unit, server)) return inconclusive;
  const reader = unit.account.user.uid === 0 ? server.reader : undefined;
  const account = reader === undefined ? unit.account : await accountOf(new Map([['User', [reader]]]));
  if (account.kind === 'missing') return failed(`the ${account.what} does not exist`);
  const [program, ...args] = server.test;
  const inputs = [program, ...files, ...environmentFilesOf(properties).map(({ path }) => path)];
  if (account.user.uid === 0 && inputs.some((path) => !isAccepted(path) && isOpenToOthers(path))) return inconclusive;
  const absentPidFiles = listOf(properties, 'PIDFile').filter((file) => !existsSync(file));
  let end: ProgramEnd;
  if (isConfined(unit)) {
    const sandboxed = sandboxArguments(unit, account.user, server.test);
    if (sandboxed === undefined) return inconclusive;
    end = await runProgram('systemd-run', sandboxed);
    if (end.kind === 'exited' && isSandboxFailure(end.exitCode, end.errorOutput)) return inconclusive;
  } else end = await runAs(account.user, program, args, { env: environmentOf(properties), cwd: workingDirectory });
  // `nginx -t` leaves an empty PID file. Under SELinux, its label would keep the server from writing it.
  for (const file of absentPidFiles)
    if (statusOf(file)?.size === 0) withRightsOf(account.user, () => rmSync(file, { force: true }));
  if (end.kind === 'failed' && /^SIG(SEGV|BUS|ILL|ABRT)$/.test(end.reason))
    return failed(`it crashes with ${end.reason}`);
  if (end.kind === 'timeout') return { kind: 'timeout' };
  if (end.kind !== 'exited') return inconclusive;
  if (end.exitCode === 0) return { kind: 'passed' };
  const output = `${end.output}\n${end.errorOutput}`;
  const error = errorIn(output) || `exit code ${end.exitCode}`;
  if (!isRunning(properties) && isCuredByStart(error, unit, host)) return inconclusive;
  return failed(error, !server.tolerated?.test(output));
}

/** A configuration can load code, and its author may lack the right to reload the server. */
function isOpenToOthers(path: string): boolean {
  const opened = openPath(path);
  if ('descriptor' in opened) closeSync(opened.descriptor);
  return (opened.influence ?? opened.exposure) !== undefined;
}

/** `nginx -t` gives its temporary folders to the configured user, which would lock out workers that run as another. */
function hasOtherWorkers(unit: Unit, server: Server): boolean {
  if (server.worker === undefined || !isRunning(unit.properties)) return false;
  const pid = propertyOf(unit.properties, 'MainPID');
  const children = readStart(`/proc/${pid}/task/${pid}/children`, 256).match(/\d+(?= )/g) ?? [];
  const uid = findUserId(server.worker.exec(configurationOf(unit, server).text)?.[1] ?? 'nobody');
  return uid !== undefined && children.length > 0 && children.every((child) => statusOf(`/proc/${child}`)?.uid !== uid);
}

const noise =
  /\[(\w+:)?(warn|warning|notice)\]|warning:|loaded serial|deprecated|obsolete|AH0055[78]|^Action '|^The Apache error log|^Setting ulimit|: ulimit: /i;
const timeOrPid =
  /^[\d/]{10} [\d:]{8} |^\[[^\]]*\d[^\]]*\] |\d+#\d+: |(?<=\w)\[[\d:]+\]|\[pid [^\]]*\] |(?<=^\[ALERT\])[\s\d/]+\(\d+\) :/g;

/** Returns the first error, without the parts that change from run to run. */
export function errorIn(output: string): string {
  const lines = output.split('\n').filter((line) => line.trim() !== '' && !noise.test(line));
  const [first = '', second = ''] = lines.map((line) => line.replace(timeOrPid, '').trim());
  return first.endsWith(':') ? `${first} ${second}` : first;
}

function isCuredByStart(error: string, unit: Unit, host: Host): boolean {
  const address = /bind\(\) to \[?([\da-f.:]+?)\]?:\d+ failed \(99:/.exec(error)?.[1];
  if (address !== undefined) return host.clusterAddresses.some((own) => canonical(own) === canonical(address));
  const paths = pathsIn(error).filter((path) => !existsSync(path) || /permission denied/i.test(error));
  return paths.some(unit.isProvided);
}

const canonical = (address: string): string =>
  isIPv6(address) ? new SocketAddress({ address, family: 'ipv6' }).address : address;
