/**
 * The fence adapter for an `external/NAME` script of cluster-glue. The script is called as `SCRIPT ACTION [HOST]`, gets
 * its parameters as environment variables, and reports success by exit code 0.
 *
 * The script must list the target (`gethosts`) before it is asked to act, because success from a device that does not
 * know the target proves nothing. Its `status` action describes the device and not the target's power, so a success is
 * `confirmed` (the script reported it) but never `verified` (the power was seen to be off).
 *
 * A `FenceRun` runs the programs of one attempt under a common timeout, and kills them if it is cancelled. A probe
 * tests the device without switching anything.
 */

import { nodeName } from '../../core/base/types.ts';
import { type FenceDevice, plugOf } from '../../core/config/fencing/fence-device.ts';
import type { ProcessResult } from '../process/agent-process.ts';
import {
  describeResult,
  exitCodeOf,
  type FenceAdapter,
  type FenceReport,
  type ProbeReport,
  unconfirmedReport,
} from './fence-report.ts';
import type { FenceRun } from './fence-run.ts';

type NamedParameters = Readonly<Record<string, string>>;

const snmpClients: Readonly<Record<string, NamedParameters>> = { 'external/rackpdu': { snmpset: '', snmpwalk: '' } };

/** By default, this script passes the password to ipmitool as an argument. */
const withPrivatePassword = ({ type }: FenceDevice, values: NamedParameters): NamedParameters =>
  type === 'external/ipmi' && values['passwd_method'] !== 'file' ? { ...values, passwd_method: 'env' } : values;

export function createExternalPlugin(device: FenceDevice, file: string): FenceAdapter {
  const callScript = (run: FenceRun, environment: NamedParameters, ...args: string[]): Promise<ProcessResult> =>
    run.call({ file, args, environment: withPrivatePassword(device, environment), clients: snmpClients[device.type] });

  /** Returns the host argument for the target, or a failure report if the device does not list it. */
  async function hostArgumentFor(
    run: FenceRun,
    environment: NamedParameters,
    target: string,
  ): Promise<FenceReport | string> {
    const end = await callScript(run, environment, 'gethosts');
    if (end.kind !== 'exited' || end.exitCode !== 0)
      // Listing hosts switches nothing, so even a script that was killed has certainly not fenced the target.
      return { ...unconfirmedReport(device, 'gethosts', end), outcome: 'failed' };
    // `plugOf` returns the device's name for the node, if `pcmk_host_map` has one.
    const outlet = plugOf(device.parameters, nodeName(target)) ?? target;
    const found = end.output.split(/[\s,]+/).find((host) => host.toLowerCase() === outlet.toLowerCase());
    return found ?? { outcome: 'failed', verified: false, detail: `it does not list ${outlet}` };
  }

  async function fence(run: FenceRun, action: 'reset' | 'off', target: string): Promise<FenceReport> {
    const environment = await parametersOf(device, file, run);
    if (environment === undefined) return parametersUnknown;
    const host = await hostArgumentFor(run, environment, target);
    if (typeof host !== 'string') return host;
    const end = await callScript(run, environment, action, host);
    // The outcome is `failed`, or `unknown` if the script was killed and so may have acted.
    if (exitCodeOf(end) !== 0) return unconfirmedReport(device, action, end);
    return { outcome: 'confirmed', verified: false, detail: describeResult(device, action, end) };
  }

  async function probe(run: FenceRun, target: string): Promise<ProbeReport> {
    const environment = await parametersOf(device, file, run);
    if (environment === undefined) return { ok: false, detail: parametersUnknown.detail };
    const end = await callScript(run, environment, 'status');
    if (exitCodeOf(end) !== 0) return { ok: false, detail: describeResult(device, 'status', end) };
    const host = await hostArgumentFor(run, environment, target);
    return typeof host === 'string'
      ? { ok: true, detail: describeResult(device, 'status', end) }
      : { ok: false, detail: host.detail };
  }

  async function switchOn(run: FenceRun, target: string): Promise<ProbeReport> {
    const environment = await parametersOf(device, file, run);
    if (environment === undefined) return { ok: false, detail: parametersUnknown.detail };
    const host = await hostArgumentFor(run, environment, target);
    if (typeof host !== 'string') return { ok: false, detail: host.detail };
    const end = await callScript(run, environment, 'on', host);
    return { ok: exitCodeOf(end) === 0, detail: describeResult(device, 'on', end) };
  }

  return { fence, probe, switchOn };
}

const parametersUnknown: FenceReport = {
  outcome: 'failed',
  verified: false,
  detail: 'the script does not list its parameter names (getconfignames), or too few parameters are configured',
};

/** The parameter names of each script. They do not change while it is installed. */
const parameterNamesCache = new Map<string, readonly string[]>();
const cacheSizeMax = 32;

/**
 * Returns the parameters by name. Positional parameters get their names from the script, and the last one takes the
 * rest of the line.
 */
async function parametersOf(device: FenceDevice, file: string, run: FenceRun): Promise<NamedParameters | undefined> {
  const { parameters } = device;
  // The other form is one text with the values in order, as in Heartbeat's `stonith_host` line.
  if (parameters.form === 'named') return parameters.values;
  const names = parameterNamesCache.get(file) ?? (await configurationNames(file, run));
  if (names === undefined) return undefined;
  if (parameterNamesCache.size < cacheSizeMax) parameterNamesCache.set(file, names);
  return nameParametersByPosition(names, parameters.text);
}

export function nameParametersByPosition(names: readonly string[], text: string): NamedParameters | undefined {
  const values: Record<string, string> = {};
  let rest = text.trim();
  for (const [index, name] of names.entries()) {
    if (rest === '') return undefined;
    const value = index === names.length - 1 ? rest : (/^\S+/.exec(rest)?.[0] ?? '');
    values[name] = value;
    rest = rest.slice(value.length).trimStart();
  }
  return values;
}

async function configurationNames(file: string, run: FenceRun): Promise<readonly string[] | undefined> {
  const end = await run.call({ file, args: ['getconfignames'] });
  if (end.kind !== 'exited' || end.exitCode !== 0) return undefined;
  return end.output.split(/\s+/).filter((name) => /^[A-Za-z_][A-Za-z0-9_]*$/.test(name));
}
