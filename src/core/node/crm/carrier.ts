/**
 * Moves an address away from a node whose network device has lost its carrier, in crm mode. Both nodes report for each
 * address whether clients could reach it there. From those reports each node derives the node that an address should
 * avoid, and the planner moves it if the other node can take it (planner/carrier.ts).
 *
 * An address avoids at most one node, so a lost carrier never stops it. It keeps avoiding that node until the carrier
 * has been back for a while, so a loose plug moves it only once.
 *
 * The carrier is the link signal of a network device. The planner is the process that stores the CIB and runs the
 * scheduler. The daemon settles after each event: it applies its rules in rounds until nothing changes.
 */
import { arm, disarm } from '../../base/timers.ts';
import type { Microseconds, NodeName } from '../../base/types.ts';
import { endAlarm, hasAlarm, raiseAlarm } from '../alarms.ts';
import type { CrmNode } from '../crm-plan.ts';
import { findGroup } from '../groups/find-group.ts';
import type { GroupState } from '../groups/group-state.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { lostForUs } from '../ping/carrier-state.ts';
import { faultyDeviceOf, servedHere } from '../ping/carrier-view.ts';
import { carrierStableUs } from '../ping/delays.ts';
import { lacksReply } from '../ping/service-network.ts';
import type { NodeState } from '../state.ts';
import type { AddressCarrier, Carrier, CrmState } from './crm-state.ts';

const timerName = 'carrier';

/** The situation of one address on one node. */
interface Side {
  readonly node: NodeName;
  readonly carrier: Carrier | undefined;
  readonly runs: boolean;
}

/** Returns whether `forUs` has passed since the carrier last changed. If not, a timer is set for that moment. */
type HasLasted = (carrier: Carrier, forUs: Microseconds) => boolean;

/** Updates the carrier state and the alarms of every address. This runs in every round of the rules. */
export function settleCarriers(state: NodeState, crm: CrmState): void {
  const before = crm.carriers ?? {};
  const carriers: Record<string, AddressCarrier> = {};
  let nextUs = Number.POSITIVE_INFINITY;
  const hasLasted: HasLasted = ({ sinceUs }, forUs) => {
    if (state.nowUs < sinceUs + forUs) nextUs = Math.min(nextUs, sinceUs + forUs);
    return state.nowUs >= sinceUs + forUs;
  };
  // `reachability` is this machine's latest view of its network, with the device and carrier for each address.
  for (const { key } of state.carrier.reachability?.groups ?? []) {
    const group = findGroup(state, key);
    const carrier = group && updateAddressCarrier(state, group, before[key], hasLasted);
    if (carrier !== undefined) carriers[key] = carrier;
  }
  const keys = new Set([...Object.keys(before), ...Object.keys(carriers)]);
  if (keys.size === 0) return;
  crm.carriers = carriers;
  // The former keys are included, so that the alarm of an address that has recovered is ended.
  for (const key of keys) settleUnreachable(state, key, carriers[key], hasLasted);
  for (const node of [state.options.self, state.options.peer]) settleLost(state, carriers, node);
  if (nextUs === Number.POSITIVE_INFINITY) disarm(state.timers, timerName);
  else arm(state.timers, timerName, nextUs);
}

/**
 * Returns, for the planner, the addresses with trouble on that node: `avoided` if the address is to run on the other
 * node, and `lost` if the carrier is gone but the other node is no better.
 */
export function noCarrierAt({ carriers = {} }: CrmState, node: NodeName): Pick<CrmNode, 'noCarrier'> {
  const found = Object.entries(carriers).flatMap(([key, { avoids, lostOn }]) => {
    if (avoids === node) return [[key, 'avoided']];
    return lostOn.includes(node) ? [[key, 'lost']] : [];
  });
  return found.length === 0 ? {} : { noCarrier: Object.fromEntries(found) };
}

/** Returns the new state of one address, or `undefined` if both nodes have had a carrier for long enough. */
function updateAddressCarrier(
  state: NodeState,
  group: GroupState,
  before: AddressCarrier | undefined,
  hasLasted: HasLasted,
): AddressCarrier | undefined {
  const { self, peer } = state.options;
  // `statement` is what the peer reports about the address. `served` means that its device has a carrier there.
  const statement = state.peer.presence === 'up' ? peerStatementOf(state, group) : undefined;
  const servedAtSelf =
    servedHere(state, group) && !(statement?.ownership === 'running' && lacksReply(state, group.key, 'self'));
  const servedAtPeer = statement?.served && !(group.ownership === 'running' && lacksReply(state, group.key, 'peer'));
  if (before === undefined && servedAtSelf !== false && servedAtPeer !== false) return undefined;
  const here = updateCarrier(before?.here, servedAtSelf, state.nowUs);
  const there = updateCarrier(before?.there, servedAtPeer, state.nowUs);
  const own: Side = { node: self, carrier: here, runs: group.ownership === 'running' };
  const other: Side = { node: peer, carrier: there, runs: statement?.ownership === 'running' };
  // `carrierStableUs` is the time that a restored carrier must last before the address may return.
  const isStillAvoided = ({ node, carrier }: Side): boolean =>
    before?.avoids === node && carrier !== undefined && !(carrier.isUp && hasLasted(carrier, carrierStableUs(state)));
  let avoided: Side | undefined;
  if (shouldAvoid(own, other, hasLasted)) avoided = own;
  else if (shouldAvoid(other, own, hasLasted)) avoided = other;
  else avoided = [own, other].find(isStillAvoided);
  if (avoided === undefined && here?.isUp !== false && there?.isUp !== false) return undefined;
  const lost = [own, other].filter(({ carrier }) => carrier?.isUp === false && hasLasted(carrier, lostForUs));
  return { here, there, avoids: avoided?.node, lostOn: lost.map(({ node }) => node) };
}

/** Returns the carrier with the time of its last change. `undefined` means that its state on that node is unknown. */
function updateCarrier(
  before: Carrier | undefined,
  isUp: boolean | undefined,
  nowUs: Microseconds,
): Carrier | undefined {
  if (isUp === undefined) return undefined;
  return before?.isUp === isUp ? before : { isUp, sinceUs: nowUs };
}

/**
 * Returns whether the address should avoid `side` because that has no carrier. If it runs there, it leaves only once
 * the loss and the other node's carrier have both lasted `lostForUs` (two seconds), so that replugging a cable moves
 * nothing. If it does not run there, it is kept away at once, provided that the other node runs it or has a carrier.
 */
function shouldAvoid(side: Side, other: Side, hasLasted: HasLasted): boolean {
  if (side.carrier?.isUp !== false) return false;
  if (!side.runs) return other.runs || other.carrier?.isUp === true;
  return other.carrier?.isUp === true && hasLasted(side.carrier, lostForUs) && hasLasted(other.carrier, lostForUs);
}

/** Raises an alarm if the address runs here without a carrier, and no plan moves it. */
function settleUnreachable(
  state: NodeState,
  key: string,
  carrier: AddressCarrier | undefined,
  hasLasted: HasLasted,
): void {
  const code = 'address-unreachable';
  const here = carrier?.here;
  if (here?.isUp !== false || findGroup(state, key)?.ownership !== 'running') return endAlarm(state, code, key);
  // The alarm waits twice as long as a move does, so that the move can begin. It also waits while resources are
  // stopping here, because a move begins with the stops of the dependents.
  if (!hasLasted(here, 2 * lostForUs) || hasAlarm(state, code, key)) return;
  if (carrier?.avoids === state.options.self && state.groups.some(({ ownership }) => ownership === 'stopping')) return;
  const fields = { group: key, device: faultyDeviceOf(state, key), peer: state.options.peer };
  raiseAlarm(state, { code, fields }, key);
  state.effects.push({ type: 'log', level: 'critical', message: { code, fields } });
}

/**
 * Raises an alarm for a node that has lost a carrier. The alarm stays after the address has moved, because the address
 * could not fail over to that node.
 */
function settleLost(state: NodeState, carriers: Readonly<Record<string, AddressCarrier>>, node: NodeName): void {
  const code = 'carrier-lost';
  const keys = Object.keys(carriers).filter((key) => carriers[key]?.lostOn.includes(node));
  if (keys.length === 0) return endAlarm(state, code, node);
  const groups = keys.join(' ');
  // The alarm is raised and logged again only if the list of addresses has changed.
  if (state.alarms.get(`${code} ${node}`)?.problem.fields['groups'] === groups) return;
  const devices = [...new Set(keys.map((key) => faultyDeviceOf(state, key)))].join(' ');
  // The device names are those of this machine, so they are left out of an alarm about the peer.
  const fields = { node, groups, ...(node === state.options.self ? { devices } : {}) };
  raiseAlarm(state, { code, fields }, node);
  state.effects.push({ type: 'log', level: 'warning', message: { code, fields } });
}
