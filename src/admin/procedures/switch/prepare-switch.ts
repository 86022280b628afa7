/**
 * Checks that a switch between Pacemaker and Pairbeat can keep every resource running, and returns its plan. It changes
 * nothing but a scratch directory in /run, in which each node lets the new manager judge its files.
 */
import { basename } from 'node:path';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { parseCib, printCib } from '../../../core/cib/xml.ts';
import type { QnetdWitness } from '../../../core/migration/pacemaker/import-pacemaker.ts';
import { withOwnDevices } from '../../../core/migration/pacemaker/interfaces.ts';
import { checkServer } from '../witness/secure-server.ts';
import { actionsAfterMaintenance, isInMaintenance, unrestOf, withoutFailCounts } from './cluster-checks.ts';
import {
  addressesOf,
  ask,
  type FileToWrite,
  holds,
  inOrder,
  type Machine,
  onEach,
  outputOf,
  remoteMachine,
  thisMachine,
  writeFile,
} from './machine.ts';
import {
  checkConfirmed,
  checkInstalled,
  command,
  isRunning,
  type Manager,
  type ManagerName,
  managers,
  otherThan,
  queryCib,
} from './managers.ts';
import { enabledServices } from './services.ts';
import { checkStopped } from './steps.ts';
import { type NodePlan, type SwitchState, statePath } from './switch-state.ts';
import { checkWatchdog } from './watchdog.ts';

export interface SwitchRequest {
  readonly target: ManagerName;
  readonly nodes: readonly string[];
  readonly peerHost: string | undefined;
  /** The converted files by name, as the user may have edited them. */
  readonly files: Readonly<Record<string, string>>;
  readonly usesSbdDisk: boolean;
  readonly witness?: QnetdWitness | undefined;
  readonly acceptsActions: boolean;
  convertCib(cib: Cib): Result<string>;
}

const scratch = '/run/pairbeat-switch';

export function machinesOf(nodes: readonly Pick<NodePlan, 'name' | 'host'>[]): readonly [Machine, Machine] {
  const [here, peer] = nodes.map(({ name, host }) =>
    host === undefined ? thisMachine(name) : remoteMachine(name, host),
  );
  return [here!, peer!];
}

/** Fails if the old manager does not run on this node, with the likely reason. `begunOn` is from the marker. */
export async function checkStartingPoint(
  machine: Machine,
  target: ManagerName,
  begunOn: string | undefined,
): Promise<Result<unknown>> {
  const from = otherThan(target);
  const runs = await isRunning(machine, from);
  if (!runs.ok || runs.value) return runs;
  if (begunOn !== undefined) return failure('switch-on-peer', { node: begunOn });
  const isDone = await isRunning(machine, managers[target]);
  if (!isDone.ok) return isDone;
  return isDone.value
    ? failure('switch-done', { manager: target })
    : failure('switch-manager-stopped', { manager: from.name, node: machine.name });
}

export async function prepareSwitch(request: SwitchRequest): Promise<Result<SwitchState>> {
  const { target, usesSbdDisk, witness } = request;
  const [from, to] = [otherThan(target), managers[target]];
  const own = await nodeNameOf(thisMachine('this node'), from);
  if (!own.ok) return own;
  const peer = request.nodes.find((name) => name !== own.value);
  if (peer === undefined || !request.nodes.includes(own.value))
    return failure('switch-wrong-node', { found: own.value, expected: request.nodes.join(' or ') });
  const hosts = [{ name: own.value }, { name: peer, host: request.peerHost ?? peer }];
  const machines = machinesOf(hosts);
  const usable = await inOrder(
    () => onEach(machines, (machine) => checkNode(machine, from, to)),
    () => onEach(machines, (machine) => checkWatchdog(machine, from)),
    () => checkStopped(machines, to),
    () => checkConfirmed(machines[0], from),
    async () =>
      witness === undefined
        ? success(undefined)
        : checkServer({ kind: 'qnetd', addresses: [witness.address] }, { given: {} }),
  );
  if (!usable.ok) return usable;

  const cib = await queryCib(machines[0], from);
  if (!cib.ok) return cib;
  const unrest = unrestOf(cib.value, request.nodes);
  if (unrest.length > 0) return failure('switch-not-at-rest', { manager: from.name, reasons: unrest.join('; ') });
  const converted = request.convertCib(cib.value);
  if (!converted.ok) return converted;
  const plans = await onEach(machines, (machine) => planNode(machine, request, converted.value));
  if (!plans.ok) return plans;
  const wasInMaintenance = isInMaintenance(cib.value);
  if (!wasInMaintenance && !request.acceptsActions) {
    const actions = await actionsAfterMaintenance(machines[0], to, forecast(cib.value, converted.value));
    if (!actions.ok) return actions;
    if (actions.value.length > 0)
      return failure('switch-would-act', { manager: to.name, actions: actions.value.join('; ') });
  }
  const nodes = plans.value.map((plan, at) => ({ ...plan, ...hosts[at]! }));
  const snapshot = printCib(cib.value);
  return success({
    target,
    isGoingBack: false,
    step: 'maintenance',
    nodes,
    wasInMaintenance,
    usesSbdDisk,
    witness,
    snapshot,
  });
}

/** Returns the CIB that the new manager can be expected to have after its probes. */
function forecast(cib: Cib, convertedText: string): Cib {
  const converted = parseCib(convertedText);
  const expected = withoutFailCounts(cib);
  if (!converted.ok) return expected;
  // The resources stay unconverted, because their history names the old agents, and a new agent would mean a restart.
  const { 'validate-with': schema = '' } = converted.value.cib.attributes;
  return { ...expected, attributes: { ...expected.attributes, 'validate-with': schema } };
}

async function nodeNameOf(machine: Machine, manager: Manager): Promise<Result<string>> {
  const runs = await isRunning(machine, manager);
  if (!runs.ok) return runs;
  if (!runs.value) return failure('switch-manager-stopped', { manager: manager.name, node: machine.name });
  const name = await command(machine, manager, ['crm_node', '--name']);
  return name.ok ? success(name.value.trim().split('\n').at(-1) ?? '') : name;
}

async function checkNode(machine: Machine, from: Manager, to: Manager): Promise<Result<unknown>> {
  const name = await nodeNameOf(machine, from);
  if (!name.ok) return name;
  if (name.value !== machine.name) return failure('switch-wrong-node', { found: name.value, expected: machine.name });
  const installed = await checkInstalled(machine, to);
  if (!installed.ok) return installed;
  const hasRecord = await holds(machine, ['test', '-e', statePath]);
  return hasRecord.ok && hasRecord.value ? failure('switch-on-peer', { node: machine.name }) : hasRecord;
}

/** Returns the files for one node, after the new manager has accepted them there. */
async function planNode(machine: Machine, request: SwitchRequest, cib: string): Promise<Result<NodePlan>> {
  const to = managers[request.target];
  const files = await filesFor(machine, request);
  if (!files.ok) return files;
  const copies = files.value.map((file) => ({ ...file, path: `${scratch}/${basename(file.path)}` }));
  const checks =
    to.name === 'Pairbeat'
      ? [() => outputOf(machine, ['pairbeat', 'check', '--ha-dir', scratch])]
      : [
          () => {
            const text = (request.files['corosync.conf'] ?? '').replace(
              /^totem\s*\{/m,
              `$&\nkeyfile: ${scratch}/authkey`,
            );
            return writeFile(machine, { path: `${scratch}/corosync.conf`, text, mode: '644' });
          },
          () => command(machine, to, ['corosync', '-t', '-c', `${scratch}/corosync.conf`]),
          () => verifyWithPacemaker(machine, cib),
        ];
  const checked = await inOrder(...copies.map((file) => () => writeFile(machine, file)), ...checks);
  await machine.run(['rm', '-rf', scratch]);
  if (!checked.ok) return checked;
  const enabled = await enabledServices(machine, otherThan(to.name));
  return enabled.ok ? success({ name: machine.name, files: files.value, enabled: enabled.value }) : enabled;
}

/** Pacemaker's crm_verify fails for mere warnings too, and a CIB without a status always has some. */
async function verifyWithPacemaker(machine: Machine, cib: string): Promise<Result<unknown>> {
  const ran = await ask(machine, [`${managers.Pacemaker.commands}/crm_verify`, '--verbose', '--xml-pipe'], cib);
  if (!ran.ok || ran.value.code === 0) return ran;
  const lines = `${ran.value.stderr}\n${ran.value.stdout}`.split('\n').filter((line) => line.trim() !== '');
  const errors = lines.filter((line) => /\berror:|with errors|Errors found|schema validation/.test(line));
  if (errors.length === 0 && lines.some((line) => /warning/i.test(line))) return ran;
  const reason = (errors.length > 0 ? errors : lines).slice(0, 3).join(' / ');
  return failure('switch-command-failed', { node: machine.name, command: 'crm_verify', reason });
}

async function filesFor(machine: Machine, { target, files }: SwitchRequest): Promise<Result<FileToWrite[]>> {
  const file = (folder: string, name: string, mode: FileToWrite['mode'], text = files[name] ?? ''): FileToWrite => ({
    path: `${folder}/${name}`,
    text,
    mode,
  });
  if (target === 'Pacemaker')
    return success([file('/etc/corosync', 'corosync.conf', '644'), file('/etc/corosync', 'authkey', '600')]);
  const addresses = await addressesOf(machine);
  if (!addresses.ok) return addresses;
  const hostName = await outputOf(machine, ['uname', '-n']);
  if (!hostName.ok) return hostName;
  const nodeinfo = `${machine.name.toLowerCase()}\n`;
  return success([
    file('/etc/ha.d', 'authkeys', '600'),
    file('/etc/ha.d', 'pairbeat.conf', '644'),
    // The node keeps its name in the cluster, even if its host name is another.
    ...(hostName.value.toLowerCase() === nodeinfo ? [] : [file('/etc/ha.d', 'nodeinfo', '644', nodeinfo)]),
    file('/etc/ha.d', 'ha.cf', '644', withOwnDevices(files['ha.cf'] ?? '', addresses.value)),
  ]);
}
