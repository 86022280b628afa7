/**
 * The simulator's checker for the end of a split brain. One node must keep the group without an interruption, and it
 * must be the node that ran the group before the partition. Each node decides alone, so the checker reports a violation
 * if both nodes stop the group, or if the wrong one does.
 *
 * To yield a group is to stop it in favour of the peer. A node flags a group that it took over without fencing
 * (`takenUnfenced`), and the node with the flag yields. `world.truth` is what really runs, as opposed to what the
 * daemons believe. There, such a start is `unprotected`, and `evidence` is the reason that allowed it.
 */

import type { NodeState } from '../../core/node/state.ts';
import type { Machine } from '../world/machine.ts';
import type { Instance } from '../world/truth.ts';
import { statementOf } from '../world/versions.ts';
import type { Checker } from './checker.ts';
import { isLog } from './checker.ts';
import { isExcused } from './exceptions.ts';

/**
 * Creates the checker. Set `linksAreSymmetric` for a run without long one-way faults, in which an apparent one-way link
 * is no excuse for yielding.
 */
export function createSplitBrainChecker(linksAreSymmetric = false): Checker {
  /** For each group, the last yield: by which node, when, and the start time of the instance that it yielded to. */
  const yielded = new Map<string, { readonly node: number; readonly atUs: number; readonly theirStartUs: number }>();
  return {
    effect(world, daemon, effect) {
      if (!isLog(effect, 'split-yielded')) return;
      world.count('split yielded');
      const { machine, engine } = daemon;
      // The peer does not receive our packets, so it cannot see the conflict and this node must yield.
      if (isExcused('split: the link is one-way', engine.node.peer.notReceivingSinceUs !== undefined)) {
        world.count('yielded over a one-way link');
        if (!linksAreSymmetric) return;
      }
      // If the peer could not stop the group, this node must yield, whichever ran it first: S9 (a failed stop
      // blocks every start).
      // The first field of the log message is the name of the group.
      const group = String(Object.values(effect.message.fields)[0]);
      if (
        isExcused(
          'split: the peer could not stop the group',
          machine.other.history.hasFailedStop && peerReportsStopFailed(engine.node, group),
        )
      )
        return;
      const ours = world.truth.ofGroup(machine.index, group)[0];
      const theirs = world.truth.ofGroup(1 - machine.index, group)[0];
      if (ours === undefined || theirs === undefined) return;
      if (
        isExcused(
          'split: a daemon died before it stored its takeover',
          hasForgotten(machine, ours) || hasForgotten(machine.other, theirs),
        )
      )
        return;
      // A start on an operator's confirmation is flagged as unfenced. If both starts are flagged, other rules decide.
      if (
        isExcused(
          "split: the start followed an operator's confirmation",
          isTakenUnfenced(engine.node, group) && ours.evidence === 'operator',
        )
      )
        return;
      // If two fence devices reported falsely, neither start is flagged, so ping nodes and UUIDs decide
      // (docs/configure/fencing.md).
      if (
        isExcused(
          'split: a fence device reported falsely',
          theirs.evidence === 'peerFenced' && !isTakenUnfenced(engine.node, group),
        )
      )
        return;
      // The daemon has restarted since the start, and may have read an outdated list of unfenced takeovers from disk.
      // `hasRotted` means that a file there was corrupted or restored from a backup at some time in this run.
      if (
        isExcused(
          'split: the stored takeovers may be outdated',
          isTakenUnfenced(engine.node, group) && daemon.bootedUs > ours.sinceUs && machine.disk.hasRotted,
        )
      )
        return;
      // Only the peer's instance comes from a takeover, so this node ran the group first and should have kept it.
      if (ours.excuse === undefined && theirs.excuse !== undefined) {
        world.violate('split', `${machine.name}: yields ${group}, which it had before the split`);
      }
      const before = yielded.get(group);
      // The peer has already yielded to this very instance, and has not restarted the group since.
      const peerYieldedToOurs = before?.node === 1 - machine.index && before.theirStartUs === ours.sinceUs;
      if (peerYieldedToOurs && theirs.sinceUs <= before.atUs) world.violate('split', `both nodes yield ${group}`);
      yielded.set(group, { node: machine.index, atUs: world.nowUs, theirStartUs: theirs.sinceUs });
    },
  };
}

function peerReportsStopFailed(node: NodeState, key: string): boolean {
  const group = node.groups.find((candidate) => candidate.configuration.key === key);
  return group !== undefined && statementOf(node, group)?.ownership === 'stopFailed';
}

function isTakenUnfenced(node: NodeState, key: string): boolean {
  return node.groups.some(({ configuration, takenUnfenced }) => configuration.key === key && takenUnfenced);
}

/**
 * Returns whether a daemon died after an unfenced start, before it had written that fact to disk. `daemon.written` is
 * what the present daemon read from disk at its start.
 */
function hasForgotten({ daemon }: Machine, { group, sinceUs, excuse }: Instance): boolean {
  // A machine without a daemon has no flag to compare, so it is treated in the same way.
  if (daemon === undefined) return true;
  return excuse !== undefined && daemon.bootedUs > sinceUs && !daemon.written.takenUnfenced.includes(group);
}
