/** Runs one case: the start of the pair, the state, the accident and the repair. The pair is judged after each. */
import type { StatusReport } from '../../../../src/protocol/status.ts';
import { waitUntil } from '../../hosts/commands.ts';
import type { Host } from '../../hosts/host.ts';
import type { Violation } from '../judge.ts';
import { crm, load, Overdue } from '../pair.ts';
import { timing } from '../timing.ts';
import { strike } from './accidents.ts';
import { membersOn, runsGroup } from './client.ts';
import { cibOf, groupOf } from './configuration.ts';
import { nameOf } from './selection.ts';
import { enterState } from './states.ts';
import { announcedLeaseMs, describeNodes, type Ending, reactionMs, type Wait, watch } from './watch.ts';
import { statusOf, stepTimeoutMs, type World } from './world.ts';

export interface CaseVerdict {
  /** How the accident ended before any command or repair. It is absent if the case failed before. */
  readonly ending: Wait['exception'] | 'served' | 'no-node' | undefined;
  readonly violations: readonly Violation[];
}

export async function runCase(world: World): Promise<CaseVerdict> {
  const { plan, installation } = world;
  const violations: Violation[] = [];
  let ending: CaseVerdict['ending'];
  let stage = '';
  const begin = (name: string): void => {
    stage = name;
    installation.observer.note(world.target, `stage ${new Date().toISOString()} ${name}`);
  };
  installation.observer.note(world.target, `event ${nameOf(plan)}`);
  try {
    begin('At the start');
    await startPair(world);
    begin('In the state');
    await enterState(world);
    const hasLostContact = plan.state === 'one-way-link' || (plan.state === 'peer-fenced' && !plan.hasDevice);
    if (plan.state !== 'command-half-done') await watch(world, hasLostContact ? reactionMs(world) : 0);
    begin('After the accident');
    await strike(world);
    const first = await watch(world, reactionMs(world));
    ending = first.kind === 'may-wait' ? first.exception : first.kind;
    begin("After the operator's command");
    await operate(world, first);
    begin('After the repair');
    await repair(world);
  } catch (error) {
    const text = [`${stage}: ${(error as Error).message}`, ...(await describeNodes(world))].join('\n');
    violations.push({ check: error instanceof Overdue ? error.check : 'service', text });
  }
  const seen = new Map(installation.observer.takeViolations().map((violation) => [violation.text, violation]));
  violations.unshift(...[...seen.values()].filter(({ check }) => check !== 'twice' || plan.protection !== 'none'));
  return { ending, violations };
}

const hasJoined = (status: StatusReport | undefined): boolean =>
  status?.nodes.filter((node) => node.status === 'active').length === 2;

async function startPair(world: World): Promise<void> {
  const { site, plan, active } = world;
  const isCrm = plan.mode === 'crm';
  const isNew = !active.isUp;
  await site.both((host) => host.powerOn());
  await site.both((host) => world.untilStatus(host, 'it has joined its peer', hasJoined));
  if (isNew && isCrm) await world.type(active, load(cibOf(plan, active.name)));
  // The failures of an earlier case must not count in this one.
  if (!isNew) await site.both((host) => world.type(host, { argv: ['pairbeat', 'cleanup'] }));
  await waitUntil('the group runs', stepTimeoutMs, () => site.hosts.some((host) => runsGroup(host, plan)));
  if (!runsGroup(active, plan)) {
    await world.type(
      active,
      isCrm ? crm('-w', 'resource', 'move', 'web', active.name) : { argv: ['hb_takeover', '--wait'] },
    );
    if (isCrm) await world.type(active, crm('resource', 'clear', 'web'));
  }
  await waitUntil(`${active.name} runs the group`, stepTimeoutMs, () => runsGroup(active, plan));
  const isProtectable = plan.hasDevice || !plan.hasService;
  const isReady = ({ protection, witness }: StatusReport): boolean =>
    (!isProtectable || protection.state === 'PROTECTED') &&
    (witness?.voteHolder ?? witness?.cededBy) === undefined &&
    (witness?.nodes.every(({ bound, reachesWitness }) => bound && reachesWitness) ?? plan.witness === undefined);
  await site.both((host) => world.untilStatus(host, 'its protection is in effect', isReady));
  world.leaseMs = await announcedLeaseMs(world);
}

/**
 * Ends the maintenance, and each wait that has nothing to do with a lost peer, while the faults last. A wait for the
 * peer is left to the repair, which must end it without a command.
 */
async function operate(world: World, first: Ending): Promise<void> {
  const { site, plan } = world;
  for (let ending = first; ending.kind !== 'no-node';) {
    const wait = ending.kind === 'may-wait' ? ending : undefined;
    const running = [world.active, world.passive].filter((host) => world.historyOf(host).isRunning);
    const host = wait ? site.hosts[wait.node] : running[0];
    if (host === undefined) return;
    if (world.isInMaintenance) {
      // In haresources mode, the loss of the group has already ended the maintenance.
      if (plan.mode === 'crm') await world.type(host, crm('maintenance', 'off'));
      else await world.active.run(['pairbeat', 'manage', groupOf(plan)]);
      world.isInMaintenance = false;
    } else if (wait?.exception === 'standby') {
      await world.type(host, crm('node', 'online', host.name));
      world.historyOf(host).isInStandby = false;
    } else if (wait?.exception === 'failed-stop') await cleanUp(world, world.target);
    else return;
    ending = await watch(world, world.isInContact ? timing.deadtime : reactionMs(world));
  }
}

/** Stops the resource by hand, and assures the cluster of that. */
async function cleanUp(world: World, host: Host): Promise<void> {
  for (const file of ['started', 'sick']) host.remove(`/run/week/app.${file}`);
  world.installation.observer.note(host, 'lost app');
  await world.type(host, { argv: ['pairbeat', 'cleanup'] });
  world.historyOf(host).hasFailedStop = false;
}

async function repair(world: World): Promise<void> {
  const { site, plan } = world;
  await world.repair();
  await site.both(async (host) => {
    const { isRunning, startedOnFullDisk } = world.historyOf(host);
    if (!isRunning || startedOnFullDisk) await (host.hasPower ? world.startService(host) : host.powerOn());
  });
  const missingPair = async (): Promise<string | undefined> => {
    // A fencing that was pending may leave a node off.
    await site.both((host) => host.powerOn());
    if (site.hosts.every((host) => membersOn(host, plan).length > 0)) return 'both nodes run members of the group';
    return (await site.both(statusOf)).every(hasJoined) ? undefined : 'the nodes have not joined';
  };
  await operate(world, await watch(world, timing.deadtime, missingPair));
  const last = await watch(world, 0, missingPair);
  if (last.kind !== 'served') throw new Overdue('service', 'The pair still waits.');
  if (world.historyOf(world.active).isInStandby)
    await world.type(world.active, crm('node', 'online', world.active.name));
}
