/**
 * A fence agent (fence-agents API): no arguments, `name=value` lines on standard input. Exit 0 is success, and of
 * `status` ON; 2 is OFF; 1 is every failure.
 *
 * A reset is done as off, status, on: the answer goes out when the status says OFF, which is proof, and power is given
 * back afterwards. An agent without a status can say no more than "done".
 *
 * An attempt that is ended because nobody wants it any more may have cut the power already: it is given back as well.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { nodeName } from '../../core/base/types.ts';
import { type FenceDevice, plugOf } from '../../core/config/fencing/fence-device.ts';
import { noProofTexts } from '../../core/config/fencing/no-proof.ts';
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

const statusIsOff = 2;
/** Between two looks at a device that still says ON. */
const statusPollMs = 500;
/** A device that says ON for so long after it said that it had switched off has not. */
const statusPollsMax = 6;

/** What an agent's metadata say that it can do. */
interface Capabilities {
  readonly actions: ReadonlySet<string>;
  /** Parameter for the outlet: `plug`, or `port` of older agents. */
  readonly plug: string | undefined;
  /** `off` takes storage or network from the target, which lives on with its addresses. */
  readonly fabric: boolean;
}

/** Of an agent that does not tell. */
const defaultCapabilities: Capabilities = {
  actions: new Set(['on', 'off', 'reboot', 'status', 'monitor']),
  plug: 'port',
  fabric: false,
};

/** The metadata of an agent do not change while it is installed. */
const capabilitiesCache = new Map<string, Capabilities>();
const cacheSizeMax = 32;

export function createFenceAgent(device: FenceDevice, file: string): FenceAdapter {
  const callAgent = (run: FenceRun, action: string, target: string, { plug }: Capabilities): Promise<ProcessResult> =>
    run.call({ file, args: [], input: inputOf(device, action, target, plug) });
  const staysOff = parameterOf(device, 'pcmk_reboot_action') === 'off';

  async function fence(run: FenceRun, action: 'reset' | 'off', target: string): Promise<FenceReport> {
    const capabilities = await capabilitiesOf(file, run);
    if (capabilities.fabric) return refused(noProof);
    const switchesOff = capabilities.actions.has('off');
    if (!switchesOff && action === 'off') return refused('the agent cannot switch off');
    const verb = switchesOff ? 'off' : 'reboot';
    const restoresPower = switchesOff && action === 'reset' && !staysOff && capabilities.actions.has('on');
    const restorePower = restoresPower
      ? { restorePower: (later: FenceRun) => callAgent(later, 'on', target, capabilities) }
      : {};
    const restoringIfCancelled = (report: FenceReport): FenceReport =>
      run.isEnded() ? { ...report, ...restorePower } : report;
    // Ended while it waited for its turn, or while the agent told of itself: nothing has been switched.
    if (run.isEnded()) return { outcome: 'unknown', verified: false, detail: 'nobody wants it any more' };
    const end = await callAgent(run, verb, target, capabilities);
    if (exitCodeOf(end) !== 0) return restoringIfCancelled(unconfirmedReport(device, verb, end));
    const done = { detail: describeResult(device, verb, end) };
    if (!switchesOff || !capabilities.actions.has('status')) return { ...done, outcome: 'confirmed', verified: false };
    const status = await pollUntilOff(run, () => callAgent(run, 'status', target, capabilities));
    if (exitCodeOf(status) !== statusIsOff) return restoringIfCancelled(notVerifiedOff(device, status));
    return { ...done, outcome: 'confirmed', verified: true, ...restorePower };
  }

  async function power(run: FenceRun, target: string): Promise<ProbeReport> {
    const capabilities = await capabilitiesOf(file, run);
    if (capabilities.fabric) return { ok: false, detail: noProof };
    if (!capabilities.actions.has('status')) return probe(run, target);
    const end = await callAgent(run, 'status', target, capabilities);
    const code = exitCodeOf(end);
    const state = code === 0 ? 'on' : code === statusIsOff ? 'off' : 'unknown';
    return { ok: state !== 'unknown', detail: describeResult(device, 'status', end), power: state };
  }

  async function probe(run: FenceRun, target: string): Promise<ProbeReport> {
    const capabilities = await capabilitiesOf(file, run);
    if (capabilities.fabric) return { ok: false, detail: noProof };
    const verb = capabilities.actions.has('monitor') ? 'monitor' : 'status';
    const end = await callAgent(run, verb, target, capabilities);
    const ok = exitCodeOf(end) === 0 || (verb === 'status' && exitCodeOf(end) === statusIsOff);
    if (!ok || !capabilities.actions.has('list')) return { ok, detail: describeResult(device, verb, end) };
    const list = await callAgent(run, 'list', target, capabilities);
    const rows = list.kind === 'exited' && list.exitCode === 0 ? parseOutletList(list.output) : [];
    const outlet = outletOf(device, target) ?? target;
    // An agent without a list of its own prints nothing and ends with 0.
    if (rows.length === 0 || rows.includes(outlet.toLowerCase()))
      return { ok, detail: describeResult(device, verb, end) };
    return { ok: false, detail: `it does not list ${outlet}` };
  }

  async function switchOn(run: FenceRun, target: string): Promise<ProbeReport> {
    const end = await callAgent(run, 'on', target, await capabilitiesOf(file, run));
    return { ok: exitCodeOf(end) === 0, detail: describeResult(device, 'on', end) };
  }

  return { fence, probe, power, switchOn };
}

const noProof = `${noProofTexts.fabric}: no proof; use a device that cuts its power`;

const refused = (detail: string): FenceReport => ({ outcome: 'failed', verified: false, detail });

/** Off was said and cannot be seen: a part of it done is not done. */
function notVerifiedOff(device: FenceDevice, status: ProcessResult): FenceReport {
  if (exitCodeOf(status) === 0)
    return { outcome: 'failed', verified: false, detail: 'it said that it switched off, and its status says ON' };
  const detail = `it said that it switched off, and its status is not known: ${describeResult(device, 'status', status)}`;
  return { outcome: 'unknown', verified: false, detail };
}

async function pollUntilOff(run: FenceRun, queryStatus: () => Promise<ProcessResult>): Promise<ProcessResult> {
  let lastOnResult: ProcessResult | undefined;
  for (let polls = 1; ; polls += 1) {
    const end = await queryStatus();
    // A look for which no time was left takes nothing back of what the one before it saw.
    if (end.kind !== 'exited' && lastOnResult !== undefined) return lastOnResult;
    if (exitCodeOf(end) !== 0 || polls >= statusPollsMax || run.remainingMs() <= statusPollMs) return end;
    lastOnResult = end;
    await delay(statusPollMs);
  }
}

function parameterOf({ parameters }: FenceDevice, name: string): string | undefined {
  return parameters.form === 'named' ? parameters.values[name] : undefined;
}

/** What the cluster consumes itself is not for the agent. */
const notForAgents = /^(pcmk_|action$|nodename$)/;

/** `pcmk_host_argument` names the parameter for the outlet, and `pcmk_off_action` what the agent calls switching off. */
function inputOf(device: FenceDevice, verb: string, target: string, defaultPlug: string | undefined): string {
  const values = device.parameters.form === 'named' ? device.parameters.values : {};
  const argument = values['pcmk_host_argument'];
  const plug = argument === 'none' ? undefined : (argument ?? defaultPlug);
  const action = values[`pcmk_${verb}_action`] ?? verb;
  const outlet = outletOf(device, target);
  const defaultOutlet = outlet === undefined && plug !== undefined ? { [plug]: target } : {};
  const mapped = outlet !== undefined && plug !== undefined ? { [plug]: outlet } : {};
  const lines = { ...defaultOutlet, ...values, ...mapped, nodename: target, action };
  return Object.entries(lines)
    .filter(([name]) => !notForAgents.test(name) || name === 'action' || name === 'nodename')
    .map(([name, value]) => `${name}=${value}\n`)
    .join('');
}

/** Of the map, or as the line itself names it. */
function outletOf({ parameters }: FenceDevice, target: string): string | undefined {
  if (parameters.form !== 'named') return undefined;
  return plugOf(parameters, nodeName(target)) ?? parameters.values['plug'] ?? parameters.values['port'];
}

/** Rows of `list`: `outlet,alias`, one a line. */
function parseOutletList(output: string): string[] {
  return output
    .split('\n')
    .flatMap((row) => row.split(','))
    .map((name) => name.trim().toLowerCase())
    .filter((name) => name !== '');
}

async function capabilitiesOf(file: string, run: FenceRun): Promise<Capabilities> {
  const cached = capabilitiesCache.get(file);
  if (cached !== undefined) return cached;
  const end = await run.call({ file, args: [], input: 'action=metadata\n' });
  const found = end.kind === 'exited' && end.exitCode === 0 ? readMetadata(end.output) : undefined;
  if (found === undefined) return defaultCapabilities;
  if (capabilitiesCache.size < cacheSizeMax) capabilitiesCache.set(file, found);
  return found;
}

export function readMetadata(text: string): Capabilities | undefined {
  const actions = new Set([...text.matchAll(/<action\b[^>]*\bname="([^"]+)"/g)].map((match) => match[1]!));
  if (actions.size === 0) return undefined;
  const parameters = new Set([...text.matchAll(/<parameter\b[^>]*\bname="([^"]+)"/g)].map((match) => match[1]!));
  // fence-agents print `automatic="1"` for every agent of theirs that has the option fabric_fencing.
  const on = /<action\b[^>]*\bname="on"[^>]*>/.exec(text)?.[0] ?? '';
  return {
    actions,
    plug: parameters.has('plug') ? 'plug' : parameters.has('port') ? 'port' : undefined,
    fabric: /\b(automatic|on_target)="1"/.test(on) || /\bfabric_fencing="1"/.test(text),
  };
}
