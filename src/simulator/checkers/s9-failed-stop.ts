/**
 * The simulator's checker for S9 (a failed stop blocks every start). A node that knows of a failed stop on its peer
 * must not start that group, until an operator cleans it up, the peer is fenced, or the stop succeeds after all. A
 * restarted daemon knows the failed stops that it had written to disk.
 *
 * A report is the list of group states in the peer's keepalives, and `statementOf` returns one group's entry. It is
 * `fresh` if the peer wrote it for this run of our daemon. A start's evidence is its reason for believing that the peer
 * does not run the group. The guardian is the part of the agent host (the process that runs resource agents) that stops
 * the resources if the daemon dies or hangs.
 */

import { isShared } from '../world/clones.ts';
import type { Daemon } from '../world/daemon.ts';
import { statementOf } from '../world/versions.ts';
import { type Checker, isLog } from './checker.ts';
import { isExcused } from './exceptions.ts';

/** Returns whether the peer's current report shows that the stop is no longer failed. */
function isClearedByPeer({ engine }: Daemon, key: string): boolean {
  const group = engine.node.groups.find((candidate) => candidate.configuration.key === key);
  return group !== undefined && engine.node.peer.fresh && statementOf(engine.node, group)?.ownership !== 'stopFailed';
}

export function createFailedStopChecker(): Checker {
  /** For each daemon, the groups whose stop it knows to have failed on the peer. */
  const known = new WeakMap<Daemon, Set<string>>();
  return {
    effect(world, daemon, effect) {
      // Powering the peer off also ends the resources that it could not stop.
      if (isLog(effect, 'peer-fenced') || isLog(effect, 'operator-confirmed-off')) known.delete(daemon);
      if (effect.type !== 'operation' || effect.operation.action !== 'start') return;
      const { group } = effect.operation;
      // A clone instance may run on both nodes anyway.
      if (isExcused('S9: the resource is a clone', isShared(world, group))) return;
      if (isExcused('S9: the peer reports that the failure has ended', isClearedByPeer(daemon, group))) return;
      if (isExcused('S9: the evidence shows that the resource has stopped', provesStoppedOnPeer(effect.evidence?.kind)))
        known.get(daemon)?.delete(group);
      if (!known.get(daemon)?.has(group)) return;
      world.violate(
        'S9',
        `${daemon.machine.name}: start of ${group} on ${effect.evidence?.kind} although its stop failed on the peer`,
      );
    },
    stepped(_world, daemon, event) {
      const { node } = daemon.engine;
      const command = event?.to === 'node' && event.event.type === 'command' ? event.event.command : undefined;
      const cleaned = command?.verb === 'cleanup' ? command : undefined;
      // A daemon's first event carries the failed stops that its predecessor wrote to disk.
      if (event?.to === 'node' && event.event.type === 'boot') known.set(daemon, new Set(event.event.stopFailedAtPeer));
      let failedStops = known.get(daemon);
      for (const group of node.groups) {
        const { key } = group.configuration;
        // A cleanup without a group applies to all groups.
        if (cleaned !== undefined && (cleaned.group === undefined || cleaned.group === key)) {
          failedStops?.delete(key);
          continue;
        }
        if (!node.peer.fresh || node.peer.presence !== 'up') continue;
        const ownership = statementOf(node, group)?.ownership;
        if (ownership === 'stopFailed') {
          failedStops ??= new Set();
          failedStops.add(key);
        } else failedStops?.delete(key);
      }
      if (failedStops !== undefined) known.set(daemon, failedStops);
    },
  };
}

/**
 * Returns whether this evidence shows that the resource no longer runs on the peer: an operator's confirmation,
 * fencing, the enforced end of its lease, or a later successful stop by the peer's guardian. The S2 checker verifies that the evidence is true.
 */
const provesStoppedOnPeer = (evidence: string | undefined): boolean =>
  ['operator', 'peerFenced', 'guardianStopped', 'leaseEnded'].includes(evidence ?? '');
