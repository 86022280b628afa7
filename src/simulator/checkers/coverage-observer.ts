/**
 * Counts coverage points during a simulation run: notable events, such as a healed split brain or a failed handover,
 * that a batch of runs must reach at least once (`../coverage.ts`). It uses the checker interface but never reports a
 * violation.
 *
 * The guardian is the part of the agent host (the process that runs resource agents) that stops the resources if the
 * daemon dies or hangs. A restart in place is the restart of a failed resource on the same node. To offer a group is to
 * report a state that lets the peer start it.
 *
 * A handover is an agreed move of groups between two live nodes. Its reason is `failback` if the groups return to their
 * preferred node, and `ipfail` if they go to the node that reaches more ping nodes.
 */

import type { Problem } from '../../core/base/result.ts';
import { betterReach } from '../../core/node/ping/reach.ts';
import type { CoveragePoint } from '../coverage.ts';
import type { Machine } from '../world/machine.ts';
import { ownershipOf, statementOf } from '../world/versions.ts';
import type { Checker } from './checker.ts';
import { isHeld } from './definitions.ts';

/** The coverage point that each log message counts. */
const ofLogCode: Readonly<Record<string, CoveragePoint>> = {
  'group-adopted': 'daemon restarted, group adopted',
  'split-found': 'split found',
  'split-healed': 'split healed',
  'group-stop-failed': 'stop failed for good',
  'ping-node-dead': 'ping node dead',
  'leave-refused': 'leaving refused: failed stop',
  'handover-done': 'handover done',
  'handover-failed': 'handover failed',
  'resource-left-out': 'resource left out',
  'resource-elsewhere': 'resource elsewhere',
  'group-removed': 'group removed',
  'group-restarted': 'restarted in place',
  'monitor-gave-up': 'given up after failures',
  'monitor-nobody-else': 'peer could not run it',
  'group-runs-nowhere': 'runs nowhere',
  'status-unreliable': 'status unreliable',
  'status-unknown': 'status unknown',
  'group-unmanaged': 'unmanaged',
  'fenced-but-alive': 'fenced but alive, stopped everything',
  'waiting-for-peer': 'waited for all',
  'operator-confirmed-off': 'operator confirmed that the peer is off',
  'confirm-off-device-says-on': 'operator refused by a fence device',
  'confirm-off-insisted': 'operator insisted against a fence device',
  'group-managed': 'managed again',
  'peer-still-stopping': 'guardian was waited for',
  'unmanage-over': 'unmanaged group stopped',
};

/** Returns whether the two daemons run different releases, each of which has its own `core` (its pure logic). */
const runTwoReleases = ({ daemon, other }: Machine): boolean =>
  other.daemon !== undefined && other.daemon.core !== daemon?.core;

function isIpfailDone({ code, fields }: Problem): boolean {
  return code === 'handover-done' && fields['reason'] === 'ipfail';
}

export function createCoverageObserver(): Checker {
  return {
    effect(world, { machine, engine }, effect) {
      if (effect.type === 'exit') world.count('left gracefully');
      if (effect.type === 'operation') {
        const { state, group } = { state: engine.node, group: effect.operation.group };
        const value = state.groups.find(({ configuration }) => configuration.key === group)?.snapshot.value;
        // `heldHere` justifies a start inside a group that this node already holds, as when a reload adds a resource.
        if (effect.evidence?.kind === 'heldHere') world.count('resource added live');
        // A group is `trimming` while it stops some of its resources and keeps the others running.
        if (value === 'trimming' && effect.operation.action === 'stop') world.count('resource stopped live');
      }
      // `ownDeadtime` announces the deadtime that the peer now applies to this node.
      if (effect.type === 'ownDeadtime' && effect.deadtimeMs > world.setup.deadtimeMs)
        world.count('longer deadtime acknowledged');
      if (effect.type !== 'log') return;
      const { code, fields } = effect.message;
      const name = ofLogCode[code];
      if (name !== undefined) world.count(name);
      const restarted = engine.node.groups.find(({ configuration }) => configuration.key === fields['group'])?.monitor;
      // `restartedFrom` is set during a restart in place, to the index of the first resource that is restarted.
      if (code === 'group-start-failed' && restarted?.restartedFrom !== undefined)
        world.count('restart in place failed');
      if (code === 'handover-asked' && fields['reason'] === 'failback') world.count('failback');
      // This node gave up a group that ran on both nodes, and the peer reaches more ping nodes.
      if (code === 'split-yielded' && betterReach(engine.node) === 'theirs') world.count('split decided by ping nodes');
      if (code === 'handover-failed' && fields['problem'] === 'peer-asked-first')
        world.count('crossing standby requests');
      if (code === 'peer-silent') {
        const blocked = engine.node.groups.some((group) => statementOf(engine.node, group)?.ownership === 'stopFailed');
        if (blocked) world.count('failed stop blocked a takeover');
      }
      // A takeover without fencing (`unprotected`) from a peer whose daemon is dead and whose guardian has `acted`,
      // that is, begun to stop everything.
      const { daemon, host, powered } = machine.other;
      if (
        code === 'group-starting' &&
        fields['evidence'] === 'unprotected' &&
        powered &&
        daemon === undefined &&
        host?.acted === true
      ) {
        world.count('guardian released before the peer started');
      }
    },
    stepped(world, { engine, machine }, event, effects) {
      if (effects.length === 0) return;
      if (event?.to === 'node' && engine.node.peer.presence === 'up' && runTwoReleases(machine))
        world.count('two releases in one cluster');
      const moved = effects.some((effect) => effect.type === 'log' && isIpfailDone(effect.message));
      if (moved) world.count('ipfail moved resources');
      const { node } = engine;
      for (const effect of effects) {
        if (effect.type !== 'reply' || event?.to !== 'node' || event.event.type !== 'command') continue;
        const { verb } = event.event.command;
        if (verb === 'standby') world.count(effect.ok ? 'standby accepted' : 'standby refused');
        if (verb === 'takeover' && effect.ok) world.count('takeover accepted');
      }
      // Skip the scan of the groups after a timer or a packet that caused neither an operation nor a log message. An
      // event with `to: 'node'` is one for the membership and resource logic, as opposed to the packet layer.
      if (event?.to !== 'node' && !effects.some((effect) => effect.type === 'operation' || effect.type === 'log'))
        return;
      for (const group of node.groups) {
        const ownership = ownershipOf(group);
        // `watching` is false once the group as a whole is no longer running.
        if (group.monitor.restartedFrom !== undefined && !group.monitor.watching) {
          // The whole group is being stopped before its restart in place has finished.
          if (ownership === 'stopping') world.count('restart in place overtaken');
        }
        if (ownership === 'startFailed') {
          world.count('start-failed group offered');
          const there = machine.other.daemon?.engine.node.groups[node.groups.indexOf(group)];
          if (there !== undefined && ownershipOf(there) === 'startFailed') world.count('start failed on both nodes');
        }
        if (ownership === 'unknown') world.count('unknown after lost operation');
        // `withdrawnAtVersion` is the version of the state report in which this node took an offer back, or 0.
        if (ownership === 'stopped' && group.withdrawnAtVersion > 0) {
          world.count('offer withdrawn');
          // The peer has not yet acknowledged the version of our report that withdrew the offer.
          if ((node.peer.report?.ack ?? 0) < group.withdrawnAtVersion && !isHeld(ownership))
            world.count('withdrawal not yet acknowledged');
        }
      }
      if (event?.to === 'node' && event.event.type === 'boot' && node.groups.some((group) => group.unmanaged))
        world.count('unmanaged group adopted');
      if (
        event?.to === 'node' &&
        event.event.type === 'boot' &&
        // The agent host lists a resource as `unknown` if its start or stop has not finished.
        event.event.hello.inventory.some((entry) => entry.state === 'unknown')
      ) {
        world.count('daemon restarted in the middle of an operation');
      }
    },
  };
}
