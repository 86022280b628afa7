/** What a daemon is told and tells its node machine, as src/daemon does. */

import { isAddressResource } from '../../core/network/view.ts';
import type { CrmPlan } from '../../core/node/crm-plan.ts';
import type { NodeEvent } from '../../core/node/events.ts';
import type { Predecessor } from '../../core/node/fencing/predecessor-state.ts';
import { stageOf } from '../../core/node/state.ts';
import type { HostHello, OperationResult } from '../../ports/agents.ts';
import type { Daemon } from './daemon.ts';
import type { Machine } from './machine.ts';

export function bootEvent({ machine, engine, written }: Daemon, hello: HostHello): NodeEvent {
  const { generation } = engine.transport;
  return {
    type: 'boot',
    nowUs: machine.clock(),
    generation,
    hello,
    firstStart: generation === 1,
    peerNeverHeard: machine.disk.peers.length === 0,
    stickyStopFailures: written.stickyStopFailures,
    takenOnSilence: written.takenOnSilence,
    stuckAtPeer: written.stuckAtPeer,
    splitGroups: written.splitGroups,
    unmanaged: written.unmanaged,
    ...(written.unmanagedAtPeer === undefined ? {} : { unmanagedAtPeer: written.unmanagedAtPeer }),
    crmFailures: written.crmFailures,
    ...(written.fencedPeer === undefined ? {} : { fencedPeer: written.fencedPeer }),
    ...(written.fencingRule === undefined ? {} : { fencingRule: written.fencingRule }),
    ...(written.peerContact === undefined ? {} : { peerContact: written.peerContact }),
    ...(machine.lastBooted === undefined ? {} : { predecessor: predecessorOf(machine.lastBooted) }),
  };
}

/** As src/daemon/state/run-record.ts reports it. */
function predecessorOf({ machine, engine: { node } }: Daemon): Predecessor {
  const end = stageOf(node) === 'left' ? { kind: 'stop' as const, atUs: node.nowUs } : { kind: 'crash' as const };
  return { beganUs: node.bootUs, end, followedUs: machine.clock() };
}

/** What the kernel says of the device that the addresses are on. */
export function cableEvent(machine: Machine, isOut: boolean): NodeEvent {
  const withAddress = machine.files.groups.filter(({ resources }) => resources.some(isAddressResource));
  const groups = withAddress.map(({ key }) => ({
    key,
    device: 'eth9',
    cable: isOut ? ('lost' as const) : ('connected' as const),
    missing: [],
  }));
  return { type: 'network', nowUs: machine.clock(), outlook: { groups, cutOff: [] } };
}

export function describeBoot(generation: number, { inventory }: HostHello): string {
  const held = inventory.map((entry) => `${entry.group}#${entry.index}:${entry.state}`).join(' ');
  return `generation ${generation}${held === '' ? '' : `, host holds ${held}`}`;
}

/** An operator looks at the other machine before he gives his word that a group is off there. */
export function wouldBeALie({ machine, engine }: Daemon, group: string | undefined): boolean {
  const { world, other } = machine;
  // His word counts only while the peer is not there to speak for itself.
  if (engine.node.peer.presence === 'up') return false;
  return engine.node.groups.some(
    ({ configuration: { key }, stopFailedAtPeer: stuckAtPeer }) =>
      stuckAtPeer && (group === undefined || group === key) && world.truth.ofGroup(other.index, key).length > 0,
  );
}

/** What came of a question to the planner of crm mode; undefined: it died over it. */
export function planAnswered(daemon: Daemon, plan: CrmPlan | undefined): void {
  daemon.deliver('control', () => {
    const nowUs = daemon.machine.clock();
    const event =
      plan === undefined ? { type: 'plannerLost' as const, nowUs } : { type: 'planned' as const, nowUs, plan };
    daemon.feed({ to: 'node', event });
  });
}

export function resultEvent(machine: Machine, result: OperationResult): NodeEvent {
  const isFollowed = machine.world.setup.answersTogether === true && result.id % 3 === 0;
  return { type: 'operationResult', nowUs: machine.clock(), result, ...(isFollowed ? { isFollowed } : {}) };
}
