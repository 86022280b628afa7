/** Formats the state of both simulated nodes, for the report of a failed run. */

import { type NodeState, stageOf } from '../../../src/core/node/state.ts';
import type { Machine } from '../../../src/simulator/world/machine.ts';
import { ownershipOf, statementOf } from '../../../src/simulator/world/versions.ts';
import type { World } from '../../../src/simulator/world/world.ts';

export function describeWorld(world: World): string[] {
  return world.machines.flatMap((machine) => describeMachine(world, machine));
}

function describeMachine(world: World, machine: Machine): string[] {
  const runs = [...world.truth.all(machine.index)].map(
    ({ group, index, excuse }) => `${group}#${index}${excuse === undefined ? '' : '*'}`,
  );
  const lines = [
    `${machine.name}: ${machine.powered ? 'on' : 'off'}${machine.frozen ? ', frozen' : ''}; really runs: ${runs.join(' ') || 'nothing'}`,
  ];
  const { daemon, host } = machine;
  const holds = [...(host?.inventory ?? [])].map(([key, entry]) => `${key}:${entry.state}`).join(' ');
  lines.push(
    `  host ${host === undefined ? 'none' : host.alive ? 'alive' : 'dead'}${host?.acted ? ', guardian acted' : ''}: ${holds || 'holds nothing'}`,
  );
  if (daemon === undefined) return [...lines, '  no daemon'];
  const { node, transport } = daemon.engine;
  const { peer } = transport;
  lines.push(
    `  node: ${stageOf(node)} generation ${node.generation}, handover ${node.handoverPhase.value}, host ready ${node.hostReady}; peer ${node.peer.presence} ` +
      `generation ${node.peer.generation} fresh ${node.peer.fresh} deaf ${node.peer.notReceivingSinceUs !== undefined}, report ${node.peer.report?.version ?? '-'} ack ${node.peer.report?.ack ?? '-'} ${node.peer.report?.stage ?? ''}`,
    `  transport: generation ${transport.generation} sequence ${transport.sequence} paused ${transport.paused}; peer ${peer?.heard} generation ${peer?.generation} ` +
      `accepted ${peer?.accepted} confirmation ${peer?.confirmationRequired} pending ${peer?.pending?.generation ?? '-'} missing ${peer?.window.missing.size}; refused ${refusals(transport.accounts.counters)}`,
    ...crmText(node),
    ...(world.witness === undefined ? [] : [`  lease: ${JSON.stringify(daemon.engine.lease)}`]),
    ...node.groups.map(
      (group) =>
        `  ${group.configuration.key}@${group.configuration.owner}: ${ownershipOf(group)} ${group.snapshot.value}${group.takenUnfenced ? ' marked' : ''}, in flight ${group.inFlight?.action ?? '-'}, ` +
        `offered ${group.offeredAtVersion} withdrawn ${group.withdrawnAtVersion} of ${node.reportVersion}; peer says ${statementOf(node, group)?.ownership ?? 'nothing'}`,
    ),
  );
  return lines;
}

function crmText({ crm }: NodeState): string[] {
  if (crm === undefined) return [];
  const { coordinator, pendingQuestion: asked, plan, settledBasis, failures, idle } = crm;
  const said = { coordinator, asked, plan, settledBasis, failures, idle };
  return [`  crm: ${JSON.stringify(said, (_, part: unknown) => (part instanceof Set ? [...part] : part))}`];
}

function refusals(counters: Readonly<Record<string, number>>): string {
  return Object.entries(counters)
    .filter(
      ([name]) =>
        name.startsWith('stale') ||
        name === 'unconfirmed' ||
        name === 'replay' ||
        name === 'unheard' ||
        name === 'generation-waiting',
    )
    .map(([name, count]) => `${name} ${count}`)
    .join(', ');
}
