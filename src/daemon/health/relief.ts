/**
 * Decides on the healthy node whether it takes the services of its sick peer. It does so only if its status shows that it
 * could serve one of them, because any stop on a sick host may end in fencing.
 */
import { traitsOf } from '../../core/agent-kit/traits.ts';
import { instanceOf } from '../../core/config/crm-configuration.ts';
import { type Course, firstHoldMs, relapseMs, withoutLongHold } from '../../core/health/course.ts';
import { actionableSymptom } from '../../core/health/placement.ts';
import {
  isHealthFailoverOn,
  type Relief,
  reliefAttribute,
  type Sickness,
  type Symptom,
  sicknessAttribute,
  sicknessOf,
} from '../../core/health/report.ts';
import { canFenceLivePeer } from '../../core/node/fencing/sick-peer.ts';
import type { GroupState } from '../../core/node/groups/group-state.ts';
import { isAddress } from '../../core/node/groups/is-address.ts';
import { peerStatementOf } from '../../core/node/ownership/facts.ts';
import { isHeld, type OwnershipState } from '../../core/node/ownership/ownership-state.ts';
import type { NodeState } from '../../core/node/state.ts';
import { replicationAttribute } from '../../core/replication/report.ts';
import { markerOf } from '../../io/agents/start-markers.ts';
import type { ClusterModel } from '../../protocol/cluster-model.ts';
import { awaitsPeerCopy } from './drbd-reports.ts';
import { worthTakingOver } from './takeover-gain.ts';

/** In this time every probe of this host runs again, and has to answer promptly. */
const confirmMs = 5000;
/** The time for the stops on a host on which they may work. */
const stopMs = 10_000;
/** A stall that was too short to make this host sick may still be the one that the peer has. */
const longStallMs = 12_000;

export class ReliefDecision {
  readonly #modelOf: (node: NodeState) => ClusterModel | undefined;
  #wellSinceMs: number | undefined;
  #suspectSinceMs: number | undefined;
  #waitsUntilMs = 0;
  /** The incarnation that this node last wanted fenced, and when the peer was last not known to have returned. */
  #fenced: { readonly generation: number; readonly holdMs: number; awayMs: number } | undefined;
  #movingSinceMs: number | undefined;
  /** When this host last took over from one that had no memory or processes left. */
  #exhaustedMs = Number.NEGATIVE_INFINITY;
  #holdEndedMs = Number.NEGATIVE_INFINITY;

  constructor(modelOf: (node: NodeState) => ClusterModel | undefined) {
    this.#modelOf = modelOf;
  }

  /** A service that has exhausted one host after the other would do so again after each move. */
  hasFollowedService(symptom: Symptom, nowMs: number): boolean {
    return isExhaustion(symptom) && nowMs < this.#exhaustedMs + relapseMs;
  }

  /**
   * The long hold after a relapse would keep the services of a sick peer down, so it ends for them. That happens once in its
   * time, because a service that makes each host sick would otherwise move for ever.
   */
  endHoldIfNeeded(course: Course, node: NodeState, nowMs: number): Course {
    const ended = withoutLongHold(course, nowMs);
    if (ended === undefined || nowMs < Math.max(this.#waitsUntilMs, this.#holdEndedMs + relapseMs)) return course;
    if (!this.#couldRelieve(asIfWell(node))) return course;
    this.#holdEndedMs = nowMs;
    return ended;
  }

  update(node: NodeState, nowMs: number): Relief | undefined {
    const { generation, presence } = node.peer;
    const relief = this.#decide(node, nowMs);
    const fenced = this.#fenced;
    const endMs = fenced === undefined ? Number.NEGATIVE_INFINITY : fenced.awayMs + fenced.holdMs;
    if (relief?.includes('fence')) {
      const holdMs = nowMs < endMs + relapseMs ? relapseMs : firstHoldMs;
      this.#fenced = { generation, holdMs: fenced?.generation === generation ? fenced.holdMs : holdMs, awayMs: nowMs };
    }
    if (relief !== undefined || fenced === undefined || nowMs >= endMs) return relief;
    if (presence !== 'up') fenced.awayMs = nowMs;
    const { hidden } = node.attributes;
    return isHealthFailoverOn(hidden) && sicknessOf(hidden)?.stage !== 'sick' ? 'keep' : undefined;
  }

  #decide(node: NodeState, nowMs: number): Relief | undefined {
    const { hidden } = node.attributes;
    const symptom = peerSymptomOf(node);
    const stuck = symptom === undefined ? [] : node.groups.filter((group) => mustLeave(node, group, symptom));
    const isWell = this.#isWell(sicknessOf(hidden), nowMs) && stuck.length > 0;
    this.#wellSinceMs = isWell ? (this.#wellSinceMs ?? nowMs) : undefined;
    if (symptom === undefined || stuck.length === 0) {
      this.#movingSinceMs = undefined;
      return undefined;
    }
    if (nowMs - (this.#wellSinceMs ?? nowMs) < confirmMs || !this.#wouldServeAny(node, stuck)) {
      if (this.#movingSinceMs === undefined) return undefined;
      // A resource that can follow only later gets the whole time for its stop.
      if (stuck.every((group) => atPeer(node, group) === 'running')) this.#movingSinceMs = nowMs;
      return 'move';
    }
    if (isExhaustion(symptom)) this.#exhaustedMs = nowMs;
    const canFence = canFenceLivePeer(node);
    if (!mayStop(symptom, stuck, canFence) && this.#movingSinceMs === undefined) return canFence ? 'fence' : undefined;
    this.#movingSinceMs ??= nowMs;
    return canFence && nowMs - this.#movingSinceMs >= stopMs ? 'move fence' : 'move';
  }

  #isWell(own: Sickness | undefined, nowMs: number): boolean {
    if (nowMs - (this.#suspectSinceMs ?? nowMs) >= longStallMs) this.#waitsUntilMs = nowMs + firstHoldMs;
    const isStalled = own?.stage === 'suspect' || own?.stage === 'relapsing';
    this.#suspectSinceMs = isStalled ? (this.#suspectSinceMs ?? nowMs) : undefined;
    return own === undefined && nowMs >= this.#waitsUntilMs;
  }

  #couldRelieve(node: NodeState): boolean {
    const symptom = peerSymptomOf(node);
    if (symptom === undefined) return false;
    const stuck = node.groups.filter((group) => mustLeave(node, group, symptom));
    return (canFenceLivePeer(node) || mayStop(symptom, stuck, false)) && this.#wouldServeAny(node, stuck);
  }

  #wouldServeAny(node: NodeState, stuck: readonly GroupState[]): boolean {
    const resources = this.#modelOf(asIfFenced(node))?.resources;
    if (resources?.every(({ managed }) => managed) !== true) return false;
    const held = new Set(node.groups.filter((group) => isHeld(atPeer(node, group))).map(({ key }) => instanceOf(key)));
    const gained = worthTakingOver(
      resources.filter(({ key }) => held.has(key)),
      node.options.self,
      node.options.peer,
    );
    return stuck.some(({ key }) => gained.includes(instanceOf(key)));
  }
}

const peerSymptomOf = ({ attributes: { hidden, peerHidden } }: NodeState): Symptom | undefined =>
  peerHidden.get(reliefAttribute) === 'stay' ? undefined : actionableSymptom(peerHidden, hidden);

const mayStop = ({ kind }: Symptom, stuck: readonly GroupState[], canFence: boolean): boolean =>
  kind === 'failedDisk' ||
  stuck.every(({ configuration }) => configuration.resources.every(isAddress)) ||
  (!canFence && (kind === 'hungDisk' || kind === 'memory'));

function asIfWell(node: NodeState): NodeState {
  const hidden = new Map([...node.attributes.hidden].filter(([name]) => name !== sicknessAttribute));
  return { ...node, attributes: { ...node.attributes, hidden } };
}

const isExhaustion = ({ kind }: Symptom): boolean => kind === 'memory' || kind === 'processes';

const atPeer = (node: NodeState, group: GroupState): OwnershipState =>
  peerStatementOf(node, group)?.ownership ?? 'stopped';

/**
 * A clone instance may stay, and so may a unit that runs beside a silent systemd, unless an action on it is stuck. A replica
 * must go if its host is too sick to outdate it.
 */
function mustLeave(node: NodeState, group: GroupState, { kind }: Symptom): boolean {
  const ownership = atPeer(node, group);
  const isChanging = ['starting', 'stopping', 'stopFailed'].includes(ownership);
  if (kind === 'systemd') return isChanging && group.configuration.resources.some((one) => markerOf(one) !== undefined);
  if (isChanging || !isHeld(ownership)) return isChanging;
  return group.isShared === true ? awaitsPeerCopy(node, group) : group.ownership !== 'running';
}

/**
 * Leaves out what does not speak against an attempt: the peer's failed stops, which fencing ends, and a failed device,
 * which is retried. A replica of PostgreSQL or DRBD is judged by its promotion score, which outlasts the stream from a sick primary.
 */
function asIfFenced(node: NodeState): NodeState {
  const { peer, fencing, attributes, groups } = node;
  const reports = groups
    .flatMap(({ isShared, configuration }) => (isShared ? configuration.resources : []))
    .flatMap(({ type, written }) => (traitsOf(type).replication ? [replicationAttribute(written)] : []));
  const others = (values: ReadonlyMap<string, string>): Map<string, string> =>
    new Map([...values].filter(([name]) => !reports.includes(name)));
  const devices: NodeState['fencing']['devices'] = new Map();
  for (const [name, health] of fencing.devices)
    devices.set(name, health.state === 'failing' ? { ...health, state: 'ok' } : health);
  const report = peer.report && {
    ...peer.report,
    groups: peer.report.groups.map((one) =>
      one.ownership === 'stopFailed' ? { ...one, ownership: 'stopping' as const } : one,
    ),
  };
  return {
    ...node,
    peer: { ...peer, report },
    fencing: { ...fencing, devices },
    attributes: { ...attributes, hidden: others(attributes.hidden), peerHidden: others(attributes.peerHidden) },
  };
}
