/**
 * The failures that `pairbeat prove` injects only in crm mode: one action of one resource fails, or something breaks and
 * is never repaired. Only a lasting failure shows that a resource cannot move, for example because of a ban.
 *
 * In an entry, `name` is a stable ID, `title` appears in the report, and `draw` picks one concrete failure at random.
 * `context.victims` has the resources and Promoted roles on the active node. Starting a role promotes, and stopping it
 * demotes.
 */

import { instanceOf } from '../../core/config/crm-configuration.ts';
import { gapOf } from '../../core/config/fencing/fencing-gap.ts';
import type { Machine } from '../../simulator/world/machine.ts';
import type { World } from '../../simulator/world/world.ts';
import { bothNodes, type FailureContext, type FailureKind, seconds } from '../failure.ts';
import type { UserPair } from '../user-pair.ts';
import { slowScripts } from './services.ts';

const isRole = (key: string): boolean => instanceOf(key) !== key;
const hasRoles = ({ setup }: UserPair): boolean => setup.groups.some(({ roleOf }) => roleOf !== undefined);

/** Falls back to a resource that does not run on the active node, whose failure then has no effect. */
function victimOf({ victims, setup }: FailureContext, wantsRole = false): string {
  return [...victims, ...setup.groups.map(({ key }) => key)].find((key) => isRole(key) === wantsRole)!;
}

function at(world: World, atMs: number, nodes: readonly string[], act: (machine: Machine) => void): void {
  for (const machine of world.machines.filter(({ name }) => nodes.includes(name)))
    world.schedule(Math.max(0, atMs * 1000 - world.nowUs), () => act(machine), 0);
}

const lostForGood: FailureKind = {
  name: 'node-lost-for-good',
  title: 'a node lost power and did not come back',
  draw: (_draw, context) => ({
    description: `${context.nameOf(context.activeNode)} lost power for good`,
    faults: [context.fault('powerLoss', { nodes: [context.activeNode] })],
  }),
};

const lostWithDevice: FailureKind = {
  name: 'fence-device-dead',
  title: 'a node and its first fence device lost power and did not come back',
  applies: ({ setup }) => setup.fencing !== undefined,
  draw: (_draw, context) => {
    const name = context.nameOf(context.activeNode);
    const all = context.fenceDevicesOf(context.standbyNode);
    const { fencing } = context.setup.daemonSettings![context.pair.names.findIndex((other) => other !== name)]!;
    const devices = gapOf(fencing?.devices) === undefined ? all.slice(0, 1) : all;
    return {
      description: `${name} and ${devices.length > 1 ? 'all its fence devices' : 'its first fence device'} lost power for good`,
      faults: [
        context.fault('fenceUnreachable', { devices, paths: [] }),
        context.fault('powerLoss', { nodes: [context.activeNode] }, 10),
      ],
    };
  },
};

/** Many of the cuts in `every-network-cut` end before the deadtime. This one never does, so a few trials are enough. */
const longSplit: FailureKind = {
  name: 'long-split',
  title: 'the nodes lost contact for longer than the deadtime',
  draw: (draw, context) => {
    const forMs = context.drawDurationMs(draw, 3, 5);
    return {
      description: `nothing got through between the nodes for ${seconds(forMs)}, and both kept running`,
      faults: [context.fault('cut', { paths: context.everyPath(), forMs })],
    };
  },
};

const uplinkLost: FailureKind = {
  name: 'uplink-lost',
  title: 'a node lost its way to the clients and the ping hosts for good',
  applies: ({ crm, setup }) => crm!.pings.length > 0 || setup.daemonSettings![0]!.reach.pingd.length > 0,
  draw: (_draw, context) => ({
    description: `${context.nameOf(context.activeNode)} no longer reached the clients and the ping hosts, although its cable was in`,
    faults: [context.fault('outsideCut', { nodes: [context.activeNode] })],
  }),
};

/** Defines a failure in which an action fails for a while on some nodes, just when the resources must move. */
function failsDuringMove(
  name: string,
  title: string,
  action: 'start' | 'stop' | 'promote' | 'demote',
  nodesOf: (context: FailureContext) => readonly string[],
): FailureKind {
  const wantsRole = action === 'promote' || action === 'demote';
  const operation = action === 'start' || action === 'promote' ? 'start' : 'stop';
  return {
    name,
    title,
    applies: (pair) => !wantsRole || hasRoles(pair),
    draw: (draw, context) => {
      const { atMs, activeNode } = context;
      const [victim, nodes] = [victimOf(context, wantsRole), nodesOf(context)];
      const forMs = context.drawDurationMs(draw, 3, 5);
      // If the agents of both nodes are broken, the standby ends early, so that both get to try.
      const standbyMs = nodes.length > 1 ? Math.round(forMs / 2) : forMs;
      const where = nodes.map((node) => context.nameOf(node)).join(' and ');
      return {
        description: `${context.nameOf(activeNode)} was in standby for ${seconds(standbyMs)}, and for ${seconds(forMs)} every ${action} of ${instanceOf(victim)} failed on ${where}`,
        faults: [
          context.fault('operator', { verb: 'standby', nodes: [activeNode], scope: 'all' }, 10),
          context.fault('operator', { verb: 'takeover', nodes: [activeNode], scope: 'all' }, standbyMs),
        ],
        prepare: (world) => {
          at(world, atMs, nodes, ({ agents }) => agents.broken.set(`${victim}#0`, operation));
          at(world, atMs + forMs, nodes, ({ agents }) => agents.repair());
        },
      };
    },
  };
}

/** Defines a failure in which a resource dies on the active node. `damage` decides how its next starts there go. */
function dies(name: string, title: string, rest: string, damage: (machine: Machine, key: string) => void): FailureKind {
  return {
    name,
    title,
    draw: (_draw, context) => {
      const victim = victimOf(context);
      return {
        description: `${victim} died on ${context.nameOf(context.activeNode)}${rest}`,
        faults: [],
        prepare: (world) =>
          at(world, world.nowUs / 1000, [context.activeNode], (machine) => {
            damage(machine, victim);
            machine.agents.die(machine, victim, 0);
          }),
      };
    },
  };
}

const onActive = ({ activeNode }: FailureContext): string[] => [activeNode];
const onStandby = ({ standbyNode }: FailureContext): string[] => [standbyNode];

export const crmFailures: readonly FailureKind[] = [
  lostForGood,
  lostWithDevice,
  longSplit,
  uplinkLost,
  failsDuringMove('start-failed', 'a service failed to start on the node that was to take it over', 'start', onStandby),
  failsDuringMove('start-failed-everywhere', 'a service could be started on neither node', 'start', () => bothNodes),
  failsDuringMove('stop-failed', 'a service could not be stopped', 'stop', onActive),
  failsDuringMove('promote-failed', 'a promotion failed on the node that was to take over', 'promote', onStandby),
  failsDuringMove('demote-failed', 'a demotion failed', 'demote', onActive),
  {
    ...slowScripts,
    // A standby lasts until it is ended, and a node in standby would count as unable to serve.
    draw: (draw, context) => {
      const { description, faults } = slowScripts.draw(draw, context);
      const ends = context.fault('operator', { verb: 'takeover', nodes: [context.activeNode] }, faults[0]!.forMs);
      return { description, faults: faults.some(({ kind }) => kind === 'operator') ? [...faults, ends] : faults };
    },
  },
  dies('service-died', 'a service died', '', () => {}),
  dies(
    'service-died-for-good',
    'a service died and could not be started again on its node',
    ', and every start there failed',
    ({ agents }, key) => agents.broken.set(`${key}#0`, 'start'),
  ),
  dies(
    'service-keeps-dying',
    'a service died after every start on its node',
    ', and again after every start there',
    ({ agents }, key) => agents.shortLived.add(key),
  ),
];
