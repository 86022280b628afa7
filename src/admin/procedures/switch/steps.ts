/**
 * The steps that hand running resources from one cluster manager to the other. They are the same in both directions and
 * on the way back, and each can be repeated after an interruption.
 *
 * Three rules keep the resources running, and on one node only. A manager is stopped only while it manages nothing. A
 * manager is started only while the other runs on neither node. The maintenance ends only when the probes have found
 * every resource where it was, and the new scheduler would change nothing.
 */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { parseCib, printCib } from '../../../core/cib/xml.ts';
import {
  actionsAfterMaintenance,
  attributesOf,
  isInMaintenance,
  managedResources,
  missingProbes,
  placementOf,
  systemdUnitsOf,
  unrestOf,
} from './cluster-checks.ts';
import { ifExists, inOrder, type Machine, onEach, outputOf, runAll, writeFile, writeOwnFile } from './machine.ts';
import { checkConfirmed, command, isChanging, isRunning, type Manager, mainServiceOf, queryCib } from './managers.ts';
import { markerPathIn } from './marker.ts';
import { startQdevice } from './qdevice.ts';
import { admit, handOverUnits, lockOut, stopHelpers } from './services.ts';
import type { NodePlan, StepName, SwitchState } from './switch-state.ts';
import { addWitness } from './witness.ts';

export interface StepContext {
  readonly state: SwitchState;
  /** This node comes first. */
  readonly machines: readonly [Machine, Machine];
  readonly from: Manager;
  readonly to: Manager;
  /** Whether the user accepts that the new manager changes something. */
  readonly acceptsActions: boolean;
  saveSnapshot(snapshot: string): Result<void>;
  /** Converts a CIB of the first manager for the second. */
  convertCib(cib: Cib): Result<string>;
  /** Waits a moment, and returns false once the step's time is over or the user has interrupted it. */
  pause(): Promise<boolean>;
}

export const steps: Readonly<Record<StepName, (context: StepContext) => Promise<Result<unknown>>>> = {
  maintenance: unmanage,
  stop,
  install,
  start,
  probe,
  manage,
};

const planOf = ({ state }: StepContext, { name }: Machine): NodePlan => state.nodes.find((node) => node.name === name)!;

function snapshotOf({ state }: StepContext): Cib {
  const parsed = parseCib(state.snapshot);
  if (!parsed.ok) throw new Error('The snapshot was printed from a CIB, so it can be parsed.');
  return parsed.value.cib;
}

/** Reads a manager's CIB until nothing speaks against going on. */
async function awaitCib(
  context: StepContext,
  machine: Machine,
  manager: Manager,
  objectionsTo: (cib: Cib) => string[],
): Promise<Result<Cib>> {
  for (;;) {
    const cib = await queryCib(machine, manager);
    const objections = cib.ok ? objectionsTo(cib.value) : [];
    if (cib.ok && objections.length === 0) return cib;
    if (await context.pause()) continue;
    return cib.ok ? failure('switch-not-at-rest', { manager: manager.name, reasons: objections.join('; ') }) : cib;
  }
}

const setMaintenance = (machine: Machine, manager: Manager, isOn: boolean): Promise<Result<string>> =>
  command(machine, manager, [
    'crm_attribute',
    '--type',
    'crm_config',
    '--name',
    'maintenance-mode',
    '--update',
    String(isOn),
  ]);

/** Puts the old manager into maintenance mode wherever it runs, and records its last state. */
async function unmanage(context: StepContext): Promise<Result<unknown>> {
  const { from, machines, state } = context;
  // A start or stop that an interrupted switch has begun goes on without it.
  for (;;) {
    const changing = await onEach(machines, (machine) => isChanging(machine, from));
    if (!changing.ok) return changing;
    if (!changing.value.includes(true) || !(await context.pause())) break;
  }
  const running = await onEach(machines, (machine) => isRunning(machine, from));
  if (!running.ok) return running;
  const isWhole = !state.isGoingBack && !running.value.includes(false);
  const names = machines.map(({ name }) => name);
  for (const machine of machines.filter((_machine, at) => running.value[at])) {
    const before = await awaitCib(context, machine, from, () => []);
    if (!before.ok) return before;
    const set = await inOrder(
      () => checkConfirmed(machine, from),
      // An administrator may commit between the first check and the beginning of the maintenance.
      ...(isInMaintenance(before.value)
        ? []
        : [() => setMaintenance(machine, from, true), () => checkConfirmed(machine, from)]),
    );
    if (!set.ok) return set;
    const cib = await awaitCib(context, machine, from, (now) => [
      ...(isInMaintenance(now)
        ? managedResources(now).map((id) => `${id} is still managed`)
        : ['maintenance mode is off']),
      ...(isWhole ? unrestOf(now, names) : []),
    ]);
    if (!cib.ok) return cib;
    if (state.isGoingBack) continue;
    // Once a node has stopped, the status is incomplete. The other node can still have committed changes.
    const snapshot = isWhole ? cib.value : { ...snapshotOf(context), configuration: cib.value.configuration };
    const saved = context.saveSnapshot(printCib(snapshot));
    if (!saved.ok) return saved;
  }
  return success(undefined);
}

function stop(context: StepContext): Promise<Result<void>> {
  const { from, to, machines, state } = context;
  const fresh = state.isGoingBack ? [] : machines;
  return inOrder(
    () => onEach(machines, (machine) => writeOwnFile(machine, markerPathIn(), `${machines[0].name}\n`)),
    // A node that reboots from now on starts neither manager. Installing Pairbeat has enabled its service.
    () =>
      onEach(machines, (machine) =>
        inOrder(
          () => lockOut(machine, from),
          () => lockOut(machine, to),
        ),
      ),
    // An administrator may have ended the maintenance, or changed the configuration, since the previous step.
    () => unmanage(context),
    // The peer stops first, so that this node sees it leave cleanly.
    ...machines.toReversed().map((machine) => () => outputOf(machine, ['systemctl', 'stop', mainServiceOf(from)])),
    () => checkStopped(machines, from),
    () => onEach(machines, (machine) => stopHelpers(machine, from)),
    // Debian starts Corosync when it is installed, with a configuration that is about to be replaced.
    // On the way back, the first manager may still be running.
    () => checkStopped(fresh, to),
    () => onEach(fresh, (machine) => stopHelpers(machine, to)),
  );
}

export function checkStopped(machines: readonly Machine[], manager: Manager): Promise<Result<unknown>> {
  return onEach(machines, async (machine) => {
    const runs = await isRunning(machine, manager);
    return runs.ok && runs.value ? failure('switch-manager-runs', { manager: manager.name, node: machine.name }) : runs;
  });
}

/** Writes the new manager's files. The way back needs only those of the agents, because the others were not touched. */
async function install(context: StepContext): Promise<Result<unknown>> {
  const { from, to, machines, state } = context;
  if (state.isGoingBack && !state.returnsAgentFiles) return success(undefined);
  // A switch that was begun on the peer at the same time may have started the new manager.
  const stopped = await checkStopped(machines, to);
  if (!stopped.ok) return stopped;
  if (state.isGoingBack) return onEach(machines, (machine) => handOverAgentFiles(machine, from, to));
  const cib = context.convertCib(snapshotOf(context));
  if (!cib.ok) return cib;
  const [user, group] = to.cibOwner;
  const { cibDirectory } = to;
  return onEach(machines, (machine) =>
    inOrder(
      ...planOf(context, machine).files.map((file) => () => writeFile(machine, file)),
      // An older CIB with a higher version number would win against the new one.
      () =>
        ifExists(machine, cibDirectory, [
          'mv',
          '-T',
          '--backup=numbered',
          cibDirectory,
          `${cibDirectory}.before-switch`,
        ]),
      () => outputOf(machine, ['install', '-d', '-m', '750', '-o', user, '-g', group, cibDirectory]),
      () => writeFile(machine, { path: `${cibDirectory}/cib.xml`, text: cib.value, mode: '600', owner: to.cibOwner }),
      () => handOverAgentFiles(machine, from, to),
    ),
  );
}

function handOverAgentFiles(machine: Machine, from: Manager, { agentDirectory }: Manager): Promise<Result<void>> {
  return inOrder(
    // Files from this manager's last time would make its probes find resources that have moved since.
    () =>
      runAll(machine, ['mkdir', '-p', agentDirectory], ['find', agentDirectory, '-xdev', '-mindepth', '1', '-delete']),
    () => ifExists(machine, from.agentDirectory, ['cp', '-a', '--link', `${from.agentDirectory}/.`, agentDirectory]),
  );
}

function start(context: StepContext): Promise<Result<void>> {
  const { from, to, machines, state } = context;
  const startedAtBoot = ({ enabled }: NodePlan): boolean =>
    enabled.some((service) => `${service}.service` === mainServiceOf(from));
  const servicesToEnable = (plan: NodePlan): readonly string[] => {
    if (state.isGoingBack) return plan.enabled;
    return [...(startedAtBoot(plan) ? to.services : []), ...(state.usesSbdDisk ? [to.sbdService] : [])];
  };
  return inOrder(
    () => checkStopped(machines, from),
    () => onEach(machines, (machine) => admit(machine, to, servicesToEnable(planOf(context, machine)))),
    ...to.services.map(
      (service) => () => onEach(machines, (machine) => outputOf(machine, ['systemctl', 'start', service])),
    ),
    () =>
      onEach(to.name === 'Pacemaker' ? machines : [], (machine) =>
        startQdevice(machine, !state.isGoingBack && startedAtBoot(planOf(context, machine))),
      ),
  );
}

/** Returns what the new manager still has to find out. A failed resource may be recovered if the user accepts actions. */
function unknownsOf({ machines, acceptsActions }: StepContext, cib: Cib): string[] {
  const names = machines.map(({ name }) => name);
  return [...unrestOf(cib, names, acceptsActions), ...missingProbes(cib)];
}

const awaitProbes = (context: StepContext): Promise<Result<Cib>> =>
  awaitCib(context, context.machines[0], context.to, (cib) => unknownsOf(context, cib));

/** Waits for the probes, and gives the new manager what the old one knew: node attributes, units and the witness. */
async function probe(context: StepContext): Promise<Result<unknown>> {
  const { from, to, machines, state } = context;
  const cib = await awaitProbes(context);
  if (!cib.ok) return cib;
  const snapshot = snapshotOf(context);
  const restored = await onEach(machines, (machine) => {
    // A value that a probe has just set is newer than the recorded one.
    const present = attributesOf(cib.value, machine.name);
    const missing = [...attributesOf(snapshot, machine.name)].filter(([name]) => !present.has(name));
    return inOrder(
      ...missing.map(
        ([name, value]) =>
          () =>
            command(machine, to, ['attrd_updater', `--name=${name}`, `--update=${value}`]),
      ),
      () => handOverUnits(machine, systemdUnitsOf(snapshot), from, to),
    );
  });
  if (!restored.ok || state.witness === undefined || state.isGoingBack) return restored;
  return addWitness(machines, state.witness, state.nodes[1]?.host ?? '');
}

/** Ends the maintenance, if that changes nothing. */
async function manage(context: StepContext): Promise<Result<unknown>> {
  const { to, machines, state } = context;
  const snapshot = snapshotOf(context);
  const lostAttributes = (cib: Cib): string[] =>
    machines.flatMap(({ name: node }) =>
      [...attributesOf(snapshot, node).keys()]
        .filter((name) => !attributesOf(cib, node).has(name))
        .map((name) => `${node} lacks the attribute ${name}`),
    );
  const cib = await awaitCib(context, machines[0], to, (now) => [
    ...unknownsOf(context, now),
    ...(context.acceptsActions || !isInMaintenance(now) ? [] : lostAttributes(now)),
  ]);
  if (!cib.ok || !isInMaintenance(cib.value)) return cib;
  if (!context.acceptsActions) {
    const [before, after] = [placementOf(snapshot), placementOf(cib.value)];
    const lost = before.filter((entry) => !after.includes(entry)).join(', ');
    const added = after.filter((entry) => !before.includes(entry)).join(', ');
    if (lost !== '' || added !== '') return failure('switch-found-elsewhere', { manager: to.name, lost, added });
    const actions = state.wasInMaintenance ? success([]) : await actionsAfterMaintenance(machines[0], to, cib.value);
    if (!actions.ok) return actions;
    if (actions.value.length > 0)
      return failure('switch-would-act', { manager: to.name, actions: actions.value.join('; ') });
  }
  if (state.wasInMaintenance) return cib;
  return inOrder(
    () => checkConfirmed(machines[0], to),
    () => setMaintenance(machines[0], to, false),
    () => awaitProbes(context),
  );
}
