/** Runs a server's own configuration test in a sandbox, with the arguments, the environment and the rights of its unit. */
import { existsSync } from 'node:fs';
import { isIPv6, SocketAddress } from 'node:net';
import { publicText } from '../../core/base/public-text.ts';
import type { Host } from '../check.ts';
import { afterLinks } from '../links.ts';
import { mountsFor } from '../sandbox/sandbox.ts';
import { type Job, runTrustedInSandbox, untrustedInput } from '../trusted-run.ts';
import { propertyOf } from '../unit-properties.ts';
import { accountOf } from '../units/account.ts';
import { environmentOf } from '../units/commands.ts';
import { isLog, pathsIn } from '../units/provided-paths.ts';
import { isRunning, type Unit } from '../units/unit.ts';
import { configurationOf } from './configuration.ts';
import { confinedCommand, isConfined, isSetUpFailure } from './confinement.ts';
import type { Server } from './table.ts';

export type TestResult =
  | { readonly kind: 'passed' }
  /** The test could not run, or it stopped at something that only the start provides. */
  | { readonly kind: 'inconclusive'; readonly obstacle?: string }
  | { readonly kind: 'timeout' }
  /** The host needs its memory, or is starting or stopping a resource. */
  | { readonly kind: 'postponed' }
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
  const { files, modules, isWhole, text } = configurationOf(unit, server);
  const hidden = mountsFor(host).hidden.map((mount) => `${mount}/`);
  const isHidden = (path: string): boolean =>
    host.isOnClusterMount(path) || hidden.some((mount) => `${afterLinks(path, hidden)}/`.startsWith(mount));
  if (files.some(isHidden)) return inconclusive;
  const reader = unit.account.user.uid === 0 ? server.reader : undefined;
  const account = reader === undefined ? unit.account : await accountOf(new Map([['User', [reader]]]));
  if (account.kind === 'missing') return failed(`the ${account.what} does not exist`);
  const { user } = account;
  const paths = [...files, ...modules];
  const env = environmentOf(properties);
  const test: Job = { command: server.test, user, cwd: workingDirectory, env, unit: properties, paths, isAccepted };
  const hasSystemd = isConfined(unit);
  const command = hasSystemd ? confinedCommand(unit, user, server.test) : server.test;
  if (command === undefined || (user.uid === 0 && !isWhole) || (hasSystemd && untrustedInput(test)))
    return inconclusive;
  // For a confined test, systemd reads the environment files as root.
  const job = hasSystemd ? { command, unit: properties, isAccepted } : test;
  const answer = await runTrustedInSandbox(host, job, { hasSystemd, logs: pathsIn(text).filter(isLog).slice(0, 256) });
  if (answer.kind === 'refused') return inconclusive;
  if (answer.kind === 'unavailable') return { kind: 'inconclusive', obstacle: answer.reason };
  if (answer.kind !== 'done') return { kind: answer.kind === 'timeout' ? 'timeout' : 'postponed' };
  const end = answer.value;
  if (hasSystemd && end.kind === 'exited' && isSetUpFailure(end.exitCode, end.errorOutput)) return inconclusive;
  if (end.kind === 'failed' && /^SIG(SEGV|BUS|ILL|ABRT)$/.test(end.reason))
    return failed(`it crashes with ${end.reason}`);
  if (end.kind === 'timeout') return { kind: 'timeout' };
  if (end.kind !== 'exited') return inconclusive;
  if (end.exitCode === 0) return { kind: 'passed' };
  const output = `${end.output}\n${end.errorOutput}`;
  const error = errorIn(output) || `exit code ${end.exitCode}`;
  if (pathsIn(error).some(isHidden) || error.includes('No space left on device')) return inconclusive;
  if (!isRunning(properties) && isCuredByStart(error, unit, host)) return inconclusive;
  return failed(error, !server.tolerated?.test(output));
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
