/**
 * The fence adapter for an agent of the fence-agents package, such as `fence_ipmilan`. The agent takes no arguments and
 * reads `name=value` lines from standard input. Exit code 0 means success (for `status`: ON), 2 means OFF, and 1 means
 * failure.
 *
 * A reset is performed as off, status, on. The result is reported as soon as the status is OFF, which proves the
 * fencing, and power is restored afterwards. With an agent that has no `status` action, the result is `confirmed` (the
 * agent reported success) but not `verified` (the power was seen to be off). An attempt that is cancelled may already
 * have cut the power, so power is restored then too.
 *
 * The agent's own `reboot` replaces these steps if it has no `off`, if its method is `cycle` (except over IPMI), or if
 * `pcmk_reboot_action` names an action. That result is never `verified` either.
 *
 * A device that fences storage is only ever switched off, because its target must unfence itself (unfence.ts).
 *
 * A `FenceRun` runs the programs of one attempt under a common timeout, and kills them if it is cancelled.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { isFlagSet, readMetadata } from '../../core/agent-kit/read-metadata.ts';
import { nodeName } from '../../core/base/types.ts';
import {
  type FenceDevice,
  fenceProgramOf,
  hostCheckOf,
  outletsIn,
  plugOf,
} from '../../core/config/fencing/fence-device.ts';
import { sbdAgentTimeoutMs, sbdDisksOf, usesSbd } from '../../core/config/fencing/sbd.ts';
import { isStorageDevice } from '../../core/config/fencing/storage-fencing.ts';
import type { ProcessResult } from '../process/agent-process.ts';
import {
  type DeviceResult,
  describeResult,
  exitCodeOf,
  type FenceAdapter,
  type FenceReport,
  type ProbeReport,
  resumable,
  unconfirmedReport,
} from './fence-report.ts';
import type { DeviceCommand, FenceRun } from './fence-run.ts';
import { callProxmoxAgent } from './proxmox-locks.ts';
import { readSbdSettings } from './sbd-settings.ts';

export const statusIsOff = 2;
/** The pause between two status queries while the device still reports ON. */
const statusPollMs = 500;
/** If the device still reports ON after this many queries, the power-off has failed. */
const statusPollsMax = 6;

/** The capabilities that an agent declares in its metadata. */
interface Capabilities {
  readonly actions: ReadonlySet<string>;
  /** The name of the parameter that selects the outlet: `plug`, or `port` in older agents. */
  readonly plug: string | undefined;
  /**
   * Fabric fencing: `off` only cuts the target off from storage or a network. The target keeps running with its
   * addresses.
   */
  readonly fabric: boolean;
  /** The default of the parameter `method`: `onoff`, or `cycle` if the device resets the target in one step. */
  readonly method?: string;
  /** The agent drives a BMC over IPMI, as `fence_ipmilan` and its variants for iLO and iDRAC do. */
  readonly isIpmi?: true;
  /** The agent has the parameter `disable_timeout`. */
  readonly canDisableTimeouts?: true;
  readonly clients?: DeviceCommand['clients'];
}

/** The capabilities assumed for an agent without usable metadata. */
const defaultCapabilities: Capabilities = {
  actions: new Set(['on', 'off', 'reboot', 'status', 'monitor']),
  plug: 'port',
  fabric: false,
};

/** The capabilities of each agent. They do not change while it is installed. */
const capabilitiesCache = new Map<string, Capabilities>();
const cacheSizeMax = 32;

/** Actions that leave the target running. Their success must never count as a fencing, whatever is configured. */
const harmlessActions = /^(on|status|monitor|list|list-status|meta-?data|manpage|validate-all)$/i;

/** `isOneOfSeveral`: other devices of a level feed the same machine, so a reset by this one alone would not stop it. */
export function createFenceAgent(device: FenceDevice, file: string, isOneOfSeveral = false): FenceAdapter {
  async function callAgent(
    run: FenceRun,
    action: string,
    target: string,
    capabilities: Capabilities,
  ): Promise<DeviceResult> {
    const input = inputOf(device, action, target, capabilities);
    const call = (): Promise<ProcessResult> => run.call({ file, args: [], input, clients: capabilities.clients });
    const program = fenceProgramOf(device.type);
    if (program === 'fence_pve') return callProxmoxAgent(input, run, call);
    const end = await call();
    // `fence_virsh` has one message for every refused state, so the script of `pairbeat add fencing` lists the saved guests.
    if (program !== 'fence_virsh' || action === 'list' || end.kind !== 'exited') return end;
    const list = end.errorOutput.includes('name/UUID') ? await callAgent(run, 'list', target, capabilities) : end;
    const guest = outletOf(device, target) ?? target;
    if (list.kind !== 'exited' || !parseOutletList(list.output).includes(`saved/${guest.toLowerCase()}`)) return end;
    return {
      ...end,
      mayResume: true,
      errorOutput: `guest ${guest} has saved memory. Delete that, then run "pairbeat confirm-off"`,
    };
  }
  // As in Pacemaker, `pcmk_reboot_action=off` turns a reset into a power-off.
  const rebootAction = parameterOf(device, 'pcmk_reboot_action');
  const staysOff = rebootAction === 'off';

  /** Returns whether the configuration or the agent's defaults leave a reset to the agent. */
  function rebootsByItself({ actions, method, isIpmi }: Capabilities): boolean {
    if (isOneOfSeveral || staysOff) return false;
    if (rebootAction !== undefined && rebootAction !== 'reboot') return !harmlessActions.test(rebootAction);
    // A BMC can acknowledge a power cycle before the power drops, while the target still runs its resources.
    if (isIpmi) return false;
    return actions.has('reboot') && (parameterOf(device, 'method') ?? method)?.toLowerCase() === 'cycle';
  }

  const isStorage = ({ fabric }: Capabilities): boolean => fabric || isStorageDevice(device);

  async function fence(run: FenceRun, requested: 'reset' | 'off', target: string): Promise<FenceReport> {
    const capabilities = await capabilitiesOf(file, run);
    const action = isStorage(capabilities) ? 'off' : requested;
    const canPowerOff = capabilities.actions.has('off');
    if (!canPowerOff && action === 'off') return refused('the fence agent has no "off" action');
    const verb = !canPowerOff || (action === 'reset' && rebootsByItself(capabilities)) ? 'reboot' : 'off';
    const replacement = parameterOf(device, `pcmk_${verb}_action`) ?? verb;
    if (harmlessActions.test(replacement)) return refused(`pcmk_${verb}_action=${replacement} switches nothing off`);
    const restoresPower = verb === 'off' && action === 'reset' && !staysOff && capabilities.actions.has('on');
    // The caller runs `restorePower` after it has reported the result. `run.isEnded()` means that the attempt was
    // cancelled.
    const restorePower = restoresPower
      ? { restorePower: (later: FenceRun) => callAgent(later, 'on', target, capabilities) }
      : {};
    const restoringIfCancelled = (report: FenceReport): FenceReport =>
      run.isEnded() ? { ...report, ...restorePower } : report;
    // The attempt was cancelled while it was queued or while the metadata was read. Nothing has been switched.
    if (run.isEnded()) return { outcome: 'unknown', verified: false, detail: 'the attempt was cancelled' };
    const first = await callAgent(run, verb, target, capabilities);
    const end = hasSkippedSbdMessage(device, first)
      ? await askFenceAgent(cycling(device), file, run, 'reboot', target)
      : first;
    // The outcome is `failed`, or `unknown` if the agent was killed and so may have acted.
    if (exitCodeOf(end) !== 0) return restoringIfCancelled(unconfirmedReport(device, verb, end));
    const done = { detail: describeResult(device, verb, end) };
    // The status of `fence_sbd` only repeats the message, and fails if any one of three disks does.
    const isStatusUseless = usesSbd(device.type) && !isOneOfSeveral;
    if (verb === 'reboot' || !capabilities.actions.has('status') || isStatusUseless)
      return { ...done, outcome: 'confirmed', verified: false, ...restorePower };
    const status = await pollUntilOff(run, () => callAgent(run, 'status', target, capabilities));
    if (exitCodeOf(status) !== statusIsOff) return restoringIfCancelled(notVerifiedOff(device, status));
    return { ...done, outcome: 'confirmed', verified: true, ...restorePower };
  }

  /** Queries whether the target has power. An agent without `status` is only probed. */
  async function power(run: FenceRun, target: string): Promise<ProbeReport> {
    const capabilities = await capabilitiesOf(file, run);
    // A node without access to the storage may well be running, and be about to unfence itself.
    if (isStorage(capabilities) || !capabilities.actions.has('status')) return probe(run, target);
    const end = await callAgent(run, 'status', target, capabilities);
    const code = exitCodeOf(end);
    const state = code === 0 ? 'on' : code === statusIsOff ? 'off' : 'unknown';
    return { ok: state !== 'unknown', detail: describeResult(device, 'status', end), power: state, ...resumable(end) };
  }

  /** Checks that the device answers and knows the target, without switching anything. */
  async function probe(run: FenceRun, target: string): Promise<ProbeReport> {
    const capabilities = await capabilitiesOf(file, run);
    const check = hostCheckOf(device.parameters);
    const asksStatus = check === 'status' && capabilities.actions.has('status');
    const verb = capabilities.actions.has('monitor') && !asksStatus ? 'monitor' : 'status';
    const end = await callAgent(run, verb, target, capabilities);
    const ok = exitCodeOf(end) === 0 || (verb === 'status' && exitCodeOf(end) === statusIsOff);
    const report = { ok, detail: describeResult(device, verb, end) };
    if (!ok || check !== 'dynamic-list' || !capabilities.actions.has('list')) return report;
    const list = await callAgent(run, 'list', target, capabilities);
    const names = list.kind === 'exited' && list.exitCode === 0 ? parseOutletList(list.output) : [];
    const missing = outletsIn(outletOf(device, target) ?? target).filter((outlet) => !names.includes(outlet));
    // An agent that does not implement `list` exits with 0 and lists nothing.
    if (names.length === 0 || missing.length === 0) return report;
    return { ok: false, detail: `it does not list ${missing.join(',')}` };
  }

  async function switchOn(run: FenceRun, target: string): Promise<ProbeReport> {
    const capabilities = await capabilitiesOf(file, run);
    if (isStorage(capabilities)) return { ok: false, detail: 'a node unfences itself, when it rejoins the cluster' };
    const end = await callAgent(run, 'on', target, capabilities);
    return { ok: exitCodeOf(end) === 0, detail: describeResult(device, 'on', end) };
  }

  return { fence, probe, power, switchOn };
}

/** Runs one action of an agent, and leaves the meaning of its result to the caller. */
export async function askFenceAgent(
  device: FenceDevice,
  file: string,
  run: FenceRun,
  action: string,
  target: string,
): Promise<ProcessResult> {
  const capabilities = await capabilitiesOf(file, run);
  return run.call({
    file,
    args: [],
    input: inputOf(device, action, target, capabilities),
    clients: capabilities.clients,
  });
}

/** A timeout may end a program this long before the run's own clock shows it. */
const timerErrorMs = 50;

/** Returns whether the agent's metadata declare storage fencing, or undefined if the agent did not answer in time. */
export async function declaresStorageFencing(file: string, run: FenceRun): Promise<boolean | undefined> {
  const capabilities = await capabilitiesOf(file, run);
  return capabilities === defaultCapabilities && run.remainingMs() < timerErrorMs ? undefined : capabilities.fabric;
}

export const hasAction = async (file: string, run: FenceRun, action: string): Promise<boolean> =>
  (await capabilitiesOf(file, run)).actions.has(action);

const refused = (detail: string): FenceReport => ({ outcome: 'failed', verified: false, detail });

/** Returns the report for a power-off that the agent acknowledged but that its status does not confirm. */
function notVerifiedOff(device: FenceDevice, status: ProcessResult): FenceReport {
  if (exitCodeOf(status) === 0)
    return {
      outcome: 'failed',
      verified: false,
      detail: 'the device acknowledged the power-off, but its status is still ON',
    };
  const detail = `the device acknowledged the power-off, but its status is unknown: ${describeResult(device, 'status', status)}`;
  return { outcome: 'unknown', verified: false, detail, ...resumable(status) };
}

async function pollUntilOff(run: FenceRun, queryStatus: () => Promise<ProcessResult>): Promise<ProcessResult> {
  let lastOnResult: ProcessResult | undefined;
  for (let polls = 1; ; polls += 1) {
    const end = await queryStatus();
    // If this query ran out of time, the ON that the previous query saw still stands.
    if (end.kind !== 'exited' && lastOnResult !== undefined) return lastOnResult;
    if (exitCodeOf(end) !== 0 || polls >= statusPollsMax || run.remainingMs() <= statusPollMs) return end;
    lastOnResult = end;
    await delay(statusPollMs);
  }
}

function parameterOf({ parameters }: FenceDevice, name: string): string | undefined {
  return parameters.form === 'named' ? parameters.values[name] : undefined;
}

/** Configured parameters that are not passed to the agent, because the cluster interprets or sets them. */
const notForAgents = /^(pcmk_|action$|nodename$|provides$)/;

/**
 * Builds the agent's standard input. `pcmk_host_argument` overrides the name of the outlet parameter, and
 * `pcmk_off_action` and the like override the names of actions.
 */
function inputOf(device: FenceDevice, verb: string, target: string, capabilities: Capabilities): string {
  const values = device.parameters.form === 'named' ? device.parameters.values : {};
  const argument = values['pcmk_host_argument'];
  // The value `none` means that no outlet parameter is added for the target.
  const plug = argument === 'none' ? undefined : (argument ?? capabilities.plug);
  const action = values[`pcmk_${verb}_action`] ?? verb;
  const outlet = outletOf(device, target);
  // Without a configured outlet, the target's node name selects it.
  const defaultOutlet = outlet === undefined && plug !== undefined ? { [plug]: target } : {};
  const mapped = outlet !== undefined && plug !== undefined ? { [plug]: outlet } : {};
  const lines = {
    ...defaultOutlet,
    ...values,
    ...withoutOwnTimeouts(device, capabilities),
    ...defaultDisks(device),
    ...mapped,
    nodename: target,
    action,
  };
  return (
    Object.entries(lines)
      // `action` and `nodename` pass, because the values set above have replaced any configured ones.
      .filter(([name]) => !notForAgents.test(name) || name === 'action' || name === 'nodename')
      .map(([name, value]) => `${name}=${value}\n`)
      .join('')
  );
}

const timeoutParameters = ['disable_timeout', 'power_timeout', 'shell_timeout', 'login_timeout'];
/** Longer than any `msgwait`. The timeout of the attempt ends the agent first. */
const longPowerTimeoutSeconds = 86_400;

/**
 * Returns the parameters that leave the time limit to the attempt, as under Pacemaker, unless the device sets its own.
 * With its default, `fence_sbd` gives up after 30 s, however long `msgwait` is.
 */
function withoutOwnTimeouts(device: FenceDevice, { canDisableTimeouts }: Capabilities): Record<string, string> {
  const isSbd = usesSbd(device.type);
  const isLimited = isSbd
    ? sbdAgentTimeoutMs(device) !== undefined
    : timeoutParameters.some((name) => parameterOf(device, name) !== undefined);
  if (isLimited) return {};
  if (canDisableTimeouts) return { disable_timeout: 'true' };
  return isSbd ? { power_timeout: String(longPowerTimeoutSeconds) } : {};
}

/**
 * The `off` of `fence_sbd` writes nothing if it finds a message in the slot. A failed attempt may have left that on a
 * minority of the disks, which the target need not be able to read.
 */
const hasSkippedSbdMessage = (device: FenceDevice, end: ProcessResult): boolean =>
  usesSbd(device.type) && end.kind === 'exited' && end.exitCode === 0 && /already off/i.test(end.output);

/** With these parameters, `reboot` always writes its message. A target that has read the earlier `off` stays off. */
function cycling(device: FenceDevice): FenceDevice {
  const values = device.parameters.form === 'named' ? device.parameters.values : {};
  return {
    ...device,
    parameters: { form: 'named', values: { ...values, method: 'cycle', pcmk_reboot_action: 'reboot' } },
  };
}

/** Under Pacemaker, `fence_sbd` without `devices` inherits the disks of the `sbd` daemon's settings. */
function defaultDisks(device: FenceDevice): { readonly devices?: string } {
  const disks = usesSbd(device.type) && sbdDisksOf(device).length === 0 ? readSbdSettings().disks : [];
  return disks.length === 0 ? {} : { devices: disks.join(',') };
}

/** Returns the target's outlet from the host map, or else from the `plug` or `port` parameter. */
function outletOf({ parameters }: FenceDevice, target: string): string | undefined {
  if (parameters.form !== 'named') return undefined;
  return plugOf(parameters, nodeName(target)) ?? parameters.values['plug'] ?? parameters.values['port'];
}

/**
 * Parses the output of `list` into lower-case names. A line is usually `outlet,alias`, but some agents separate names by
 * spaces, while others have spaces within names. Both readings are returned.
 */
function parseOutletList(output: string): string[] {
  return (
    output
      .split('\n')
      // Where they have no list, agents of the fence-agents package print a notice or `N/A`.
      .filter((row) => !/^\s*(N\/A\s*$|(NOTICE|WARNING|INFO):)/i.test(row))
      .flatMap(outletsIn)
      .flatMap((name) => [name, ...name.split(/\s+/)])
  );
}

async function capabilitiesOf(file: string, run: FenceRun): Promise<Capabilities> {
  const cached = capabilitiesCache.get(file);
  if (cached !== undefined) return cached;
  const end = await run.call({ file, args: [], input: 'action=metadata\n' });
  const found = end.kind === 'exited' && end.exitCode === 0 ? capabilitiesIn(end.output) : undefined;
  if (found === undefined) return defaultCapabilities;
  if (capabilitiesCache.size < cacheSizeMax) capabilitiesCache.set(file, found);
  return found;
}

export function capabilitiesIn(text: string): Capabilities | undefined {
  const metadata = readMetadata(text);
  const actions = new Set(metadata.actions.flatMap(({ name }) => name || []));
  if (actions.size === 0) return undefined;
  const parameters = new Map(metadata.parameters.map((parameter) => [parameter.name, parameter]));
  // The fence-agents package prints `automatic="1"` for every agent that has the option `fabric_fencing`.
  const on = metadata.actions.find(({ name }) => name === 'on') ?? {};
  const tags = [metadata.attributes, ...metadata.actions, ...metadata.parameters.map(({ attributes }) => attributes)];
  const method = parameters.get('method')?.content['default'] || undefined;
  const clients = ['ipmitool', 'snmpget', 'snmpset', 'snmpwalk']
    .filter((name) => parameters.has(`${name}_path`))
    .map((name) => [name, parameters.get(`${name}_path`)?.content['default']]);
  return {
    actions,
    ...(clients.length > 0 && { clients: Object.fromEntries(clients) }),
    ...(method === undefined ? {} : { method }),
    ...(parameters.has('disable_timeout') ? { canDisableTimeouts: true } : {}),
    ...(parameters.has('lanplus') ? { isIpmi: true } : {}),
    plug: parameters.has('plug') ? 'plug' : parameters.has('port') ? 'port' : undefined,
    // These attributes of `on` ask for unfencing, which a running node needs only after it was cut off from a fabric.
    fabric: [on['automatic'], on['on_target'], ...tags.map((tag) => tag['fabric_fencing'])].some(isFlagSet),
  };
}
