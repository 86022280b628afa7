/**
 * Lists and counts the simulator's coverage points: situations that runs should reach sometimes, such as a healed split
 * brain. A simulator that never reaches a situation proves nothing about it, so the standard batch of runs fails if a
 * counter stays at zero.
 *
 * The names are only labels: the code that detects a situation passes its name to `world.count`. The agent host is the
 * separate process that runs resource agents; its guardian stops the resources if the daemon dies or hangs. An
 * adversary is a simulated attacker on the network. `start: X` counts the starts whose evidence, the reason to believe
 * that the peer does not run the group, was X; `unprotected` is a takeover without fencing. To offer a group is to let
 * the peer start it, and to yield it is to stop it after a split brain. A restart in place stays on the same node, and
 * "live" means by a reload while the group runs.
 */
import { coincidenceNames } from './coincidences.ts';

export const coveragePoints = [
  // Two faults at once, or a fault in the middle of an operation.
  ...coincidenceNames,
  // the wire
  'datagram lost',
  'datagram delayed',
  'datagram damaged',
  'datagram replayed',
  'receive buffer full',
  'datagram lost for its size',
  'adversary: play back',
  'adversary: play back an earlier incarnation',
  'adversary: reflect',
  'adversary: mutate',
  'adversary: splice',
  'adversary: garbage',
  'adversary: foreign cluster',
  'adversary: clash of names',
  'adversary: cloned machine',
  // faults of a node
  'power lost',
  'daemon killed',
  'state restored from a backup',
  'agent host killed',
  'machine frozen',
  'clock too fast',
  'clock too slow',
  'daemon stopped',
  'both nodes at once',
  'stall detected',
  'rejoined after a pause',
  'guardian acted',
  'guardian killed an operation',
  'daemon restarted, group adopted',
  'daemon restarted in the middle of an operation',
  'unknown after lost operation',
  'disk write failed',
  'power lost with a write under way',
  'power lost between two steps of a write',
  'unfinished write survived',
  'bit flipped on the disk',
  'damaged file, older copy used',
  'daemon refused to start on its disk',
  'older peer generation after bit rot',
  'went back to the previous release',
  'upgraded to the present release',
  'two releases in one cluster',
  'key rotated',
  'key change refused',
  'one node lost for good',
  'fence device works again',
  // agents
  'start failed',
  'stop failed',
  'operation timed out',
  'start-failed group offered',
  'stop failed for good',
  'start failed on both nodes',
  // monitoring
  'service died by itself',
  'status was wrong',
  'restarted in place',
  'restart in place failed',
  'restart in place overtaken',
  'given up after failures',
  'peer could not run it',
  'runs nowhere',
  'status unreliable',
  'status unknown',
  'unmanaged',
  'managed again',
  'unmanaged group stopped',
  'unmanaged group adopted',
  'died while unmanaged',
  // decisions
  'start: peerConfirmedStopped',
  'start: peerShutDown',
  'start: guardianStopped',
  'guardian sent a report',
  'guardian was waited for',
  'start: unprotected, peer seen',
  'start: unprotected, peer not seen',
  'start: operator',
  'start: held here',
  'offer accepted',
  'offer withdrawn',
  'withdrawal not yet acknowledged',
  // fencing
  'start: peerFenced',
  'start on a false confirmation',
  'fence result confirmed',
  'fence result failed',
  'fence result unknown',
  'fence device unreachable',
  'fence device says no, does nothing',
  'fence device says no, but has done it',
  'fence device says yes, does nothing',
  'fence device says nothing, has done it',
  'fence device says nothing, does nothing',
  'fence device says nothing, does it later',
  'fence device hits the wrong node',
  'node reset by a fence device',
  'node powered off by a fence device',
  'both nodes fenced each other',
  'the peer fences first',
  'fence effect after the peer was back',
  'fence devices on one node only',
  'fence devices changed',
  'attempt to fence cancelled',
  'operator refused by a fence device',
  'operator insisted against a fence device',
  'both off, the first with power serves',
  'daemon restarted while its peer hangs',
  'fenced but alive, stopped everything',
  // A node that started alone waited for its peer, instead of fencing it (`wait_for_all`).
  'waited for all',
  'operator confirmed that the peer is off',
  'operator was mistaken',
  'double running (false confirmation)',
  // operators
  'standby accepted',
  'standby refused',
  'takeover accepted',
  'handover done',
  'handover failed',
  'failback',
  // Both nodes asked to hand over at the same time.
  'crossing standby requests',
  'left gracefully',
  'leaving refused: failed stop',
  // ping nodes
  'ping node dead',
  'ipfail moved resources',
  'split decided by ping nodes',
  // configuration
  'configuration changed',
  'resource added live',
  'resource stopped live',
  // A reload added a resource that failed to start, or that the peer still runs as part of another group.
  'resource left out',
  'resource elsewhere',
  'group removed',
  'longer deadtime acknowledged',
  // splits
  'double running (unprotected)',
  'split found',
  'split yielded',
  'split healed',
  'yielded over a one-way link',
  'failed stop blocked a takeover',
  'guardian released before the peer started',
] as const;

/** The points that only a pair with a witness can reach. A trial is an ending of a run whose outcome is known. */
export const witnessPoints = [
  'witness request took effect after its timeout',
  'witness unreachable',
  'witness has no record',
  'vote won',
  'vote lost',
  'vote ceded',
  'vote recalled',
  'fenced with the vote',
  'own lease ended',
  'freed from the lease',
  'fallback on the devices',
  'return to the witness',
  'loser had stopped in time',
  'start refused without a lease',
  'address removed by the kernel',
  'address made permanent',
  'watchdog missing',
  'node reset by its watchdog',
  'hung node reset by its watchdog',
  'daemon restarted in place',
  'start: leaseEnded by lifetime',
  'start: leaseEnded by watchdog',
  'start: lease ended without enforcement',
  'double running (suspended machine)',
  'trial: witness outage',
  'trial: witness and then standby lost',
  'trial: peer left and then witness lost',
  'trial: witness and then any node lost',
  'trial: split',
  'trial: active node isolated',
  'trial: node lost',
  'trial: active node suspended',
  'trial: separate servers',
  'trial: both off',
  'trial: node returned alone and served',
  'trial: node returned alone and waited',
  'trial: restart in place',
] as const;

/** The points that a batch with complaints must reach. */
export const complaintPoints = [
  'recovery move',
  'recovery move after a pause',
  'recovery move after an expired count',
  'sick host fenced',
  'failback after a recovery move',
  'failing service waits for the ledger',
] as const;

export type CoveragePoint = (typeof coveragePoints | typeof witnessPoints | typeof complaintPoints)[number];

export class CoverageCounters {
  readonly counts = new Map<CoveragePoint, number>(coveragePoints.map((name) => [name, 0]));

  count(name: CoveragePoint): void {
    this.counts.set(name, (this.counts.get(name) ?? 0) + 1);
  }

  add(other: CoverageCounters): void {
    for (const [name, count] of other.counts) this.counts.set(name, (this.counts.get(name) ?? 0) + count);
  }

  /** Returns the points that no run has reached. */
  never(): CoveragePoint[] {
    return coveragePoints.filter((name) => this.counts.get(name) === 0);
  }
}
