/**
 * The last phase of a step (step.ts): builds this node's ownership report and, if it has changed, emits an `advertise`
 * effect. The transport sends the new report at once and repeats it in every keepalive. Heartbeat's `resource` message
 * is also sent whenever the held classes change.
 *
 * Terms:
 * - A report holds the group states that a node sends in every keepalive; the peer's is `fresh` if it was written for
 *   the current run of this daemon.
 * - An offer is a reported state that lets the peer start the group.
 * - A step is the handling of one event.
 * - The held classes say whether this node runs its own groups, the peer's, both or none.
 * - A field `...AtVersion` is `unpublished` until `takeNewVersion` gives it the version that first shows the change.
 *   Comparing it with the peer's `ack` tells whether the peer has seen that change.
 */

import type { Unfinished } from '../base/types.ts';
import { type Field, messageOf } from '../transport/codec/message.ts';
import type { NodeStatus } from '../transport/events.ts';
import { attributeFields, attributesChanged, attributeText } from './attributes/attributes.ts';
import { fencingFields, fencingReportKey } from './fencing/pair-rule.ts';
import { fencedGeneration } from './fencing/proof.ts';
import type { GroupState } from './groups/group-state.ts';
import { isAddress } from './groups/is-address.ts';
import { staysRunning } from './groups/maintenance.ts';
import { probeResultOf } from './groups/probe.ts';
import { copyRankOf } from './groups/probe-state.ts';
import { reportedLists } from './groups/reservations.ts';
import { heldClass, heldClassesOf } from './haresources/held-classes.ts';
import type { Manager } from './manager.ts';
import { digestDigits } from './membership/configuration-difference.ts';
import { addressesToAdvertise } from './own-addresses.ts';
import { isSameCrmReport } from './ownership/crm-report.ts';
import { encodeNetworks } from './ownership/network-report.ts';
import { unpublished } from './ownership/ownership-record.ts';
import { isInTransition } from './ownership/ownership-state.ts';
import { encodeReport, reportContent } from './ownership/report.ts';
import { type CrmReport, type GroupStatement, isFoundRunning, type Report } from './ownership/report-state.ts';
import { servedHere } from './ping/carrier-view.ts';
import { reachReport } from './ping/reach.ts';
import { networkReport } from './ping/service-network.ts';
import { isInStandby } from './standby-state.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from './state.ts';
import { traitsOf } from './traits.ts';

export function publish(state: NodeState, manager: Manager): void {
  const crmReport = manager.crmReport(state);
  // Our report acknowledges the version of the peer's report that we have read.
  const ack = state.peer.report?.version ?? 0;
  const status = wireStatus(state);
  const before = state.published.report;
  const changed = !isReportCurrent(state, crmReport) && updateReport(state, crmReport);
  const digest = state.options.configurationDigest;
  const hasReportChange =
    changed ||
    ack !== state.published.ack ||
    status !== state.published.status ||
    digest !== state.published.configurationDigest;
  const hasAddressChange = addressesToAdvertise(state) !== (state.published.addresses ?? '');
  // Keepalives also carry this node's addresses, its attributes, and its ability to fence the peer. `fencingReportKey`
  // is a text that changes whenever the last of these does.
  const hasOtherChange =
    hasAddressChange || attributesChanged(state) || fencingReportKey(state) !== state.fencing.publishedReportKey;
  const isDue = hasReportChange || hasOtherChange;
  // The `resource` message for a Heartbeat 3 peer can change although the report does not.
  if (!isDue && !isHeartbeat3Peer(state)) return;
  const fields = encodeReport(state.published.report!, { version: state.reportVersion, ack });
  const isTransient = changed && ack === state.published.ack && isReleasingAddresses(state, before);
  // Without `immediately`, the new report waits for the next scheduled keepalive.
  const immediately = hasOtherChange || status !== state.published.status || !(isTransient || isProbingMany(state));
  if (isDue) advertise(state, status, ack, fields, immediately);
  if ((changed && !isTransient) || isHeartbeat3Peer(state)) publishHeldClasses(state, fields);
}

/** Returns the fields of the current report, for a message that must carry it. */
export function presentReport(state: NodeState, manager: Manager): Field[] {
  updateReport(state, manager.crmReport(state));
  return encodeReport(state.published.report!, { version: state.reportVersion, ack: state.peer.report?.version ?? 0 });
}

/** Rebuilds the report. Returns true if it got a new version. */
function updateReport(state: NodeState, crmReport: CrmReport | undefined): boolean {
  const report = buildReport(state, crmReport);
  const content = reportContent(report);
  state.published.report = report;
  // A state that changed and changed back still needs a new version, because a start waits for the peer to acknowledge
  // that change.
  if (content === state.published.reportContent && !state.groups.some(hasUnpublishedChange)) return false;
  takeNewVersion(state, content, report.lists);
  return true;
}

/**
 * An offer that was made and withdrawn within one step was never published. Publishing it would make the nodes exchange
 * reports forever.
 */
const hasUnpublishedChange = ({ offeredAtVersion, heldAtVersion, withdrawnAtVersion }: GroupState): boolean =>
  offeredAtVersion !== unpublished && (heldAtVersion === unpublished || withdrawnAtVersion === unpublished);

/**
 * Returns whether the last published report equals what `buildReport` would return. It compares every part, so that no
 * rule has to flag its changes. It runs in every step and nearly always returns true.
 */
function isReportCurrent(state: NodeState, crmReport: CrmReport | undefined): boolean {
  const { groups } = state;
  const published = state.published.report;
  if (
    published === undefined ||
    published.ackGeneration !== state.peer.generation ||
    published.stage !== stageOf(state)
  )
    return false;
  if (published.groups.length !== groups.length || !isSameReach(published.pings, reachReport(state))) return false;
  if (encodeNetworks(published.networks) !== encodeNetworks(networkReport(state))) return false;
  if ((published.standby === true) !== isInStandby(state)) return false;
  if ((published.fenced ?? 0) !== fencedGeneration(state)) return false;
  // `lists` names the resources of each group. It is absent if their digest is enough for the peer.
  const { digest, lists } = reportedLists(state);
  if (digest !== published.lists) return false;
  if (!isSameCrmReport(published.crm, crmReport)) return false;
  for (let at = 0; at < groups.length; at++) {
    const { configuration, takenUnfenced, unmanaged } = groups[at]!;
    const statement = published.groups[at]!;
    if (statement.key !== configuration.key || statement.owner !== configuration.owner) return false;
    if (
      statement.ownership !== groups[at]!.ownership ||
      statement.takenUnfenced !== takenUnfenced ||
      hasUnpublishedChange(groups[at]!)
    )
      return false;
    if (statement.served !== servedHere(state, groups[at]!)) return false;
    if (statement.probeResult !== probeResultOf(groups[at]!)) return false;
    if (statement.copyRank !== undefined && statement.copyRank !== copyRankOf(groups[at]?.probe)) return false;
    if ((statement.staysRunning === true) !== staysRunning(state, groups[at]!)) return false;
    if ((statement.unmanaged === true) !== (unmanaged !== undefined) || statement.resources !== lists?.[at])
      return false;
  }
  return true;
}

function isSameReach(published: Report['pings'], now: Report['pings']): boolean {
  return published?.live === now?.live && published?.disputed === now?.disputed;
}

/**
 * Crm mode waits a second for probes before it plans, and there may be hundreds at startup. While many are pending,
 * each result can wait for the next keepalive. `traitsOf` returns the properties of the current mode, haresources or
 * crm.
 */
const isProbingMany = (state: NodeState): boolean =>
  traitsOf(state).batchesProbeReports &&
  state.probes.size >= manyProbes &&
  // The peer must learn of a second copy, which may be gone by the next keepalive.
  !state.groups.some((group) => group.ownership === 'stopping' && isFoundRunning(group.releasedProbeResult));
const manyProbes = 8;

/**
 * Returns whether the only change is that address groups have begun to stop. Their stop is published within a
 * millisecond. Publishing its start too would keep both nodes busy while clients wait.
 */
function isReleasingAddresses(state: NodeState, before: Report | undefined): boolean {
  const { groups } = state;
  if (
    !traitsOf(state).skipsReportOfAddressRelease ||
    isHeartbeat3Peer(state) ||
    before?.groups.length !== groups.length
  )
    return false;
  const changed = groups.filter(({ ownership }, at) => ownership !== before.groups[at]!.ownership);
  return (
    changed.length > 0 &&
    changed.every(
      ({ ownership, configuration }) => ownership === 'stopping' && configuration.resources.every(isAddress),
    )
  );
}

function advertise(
  state: NodeState,
  status: NodeStatus,
  ack: number,
  fields: readonly Field[],
  immediately: boolean,
): void {
  state.published.ack = ack;
  state.published.status = status;
  state.published.configurationDigest = state.options.configurationDigest;
  state.published.attributes = attributeText(state);
  state.fencing.publishedReportKey = fencingReportKey(state);
  const addresses = addressesToAdvertise(state);
  if (addresses !== (state.published.addresses ?? '')) state.published.addresses = addresses;
  state.effects.push({
    type: 'advertise',
    status,
    deadtimeMs: state.options.deadtimeMs,
    fields: [
      ...fields,
      // `pbdig` is the configuration digest, and `pbaddr` lists the addresses to use if the heartbeat links fail.
      { name: 'pbdig', value: state.options.configurationDigest.slice(0, digestDigits) },
      ...attributeFields(state),
      ...fencingFields(state),
      ...(addresses === '' ? [] : [{ name: 'pbaddr', value: addresses }]),
    ],
    immediately,
  });
}

/**
 * Returns the value that `cl_status rscstatus` prints. It is `transition` while a group is starting, stopping or in an
 * unknown state.
 */
export function resourceClass(state: NodeState): 'local' | 'foreign' | 'all' | 'none' | 'transition' {
  const states = state.groups.map(({ ownership }) => ownership);
  if (states.some(isInTransition)) return 'transition';
  return heldClass(state);
}

/**
 * Builds the report, whose `version` and `ack` are filled in when it is encoded. `pings` counts the live ping nodes,
 * `fenced` is the peer generation that this node has fenced, and `lists` is the digest of which resources each group
 * has.
 */
function buildReport(state: NodeState, crmReport: CrmReport | undefined): Report {
  const pings = reachReport(state);
  const networks = networkReport(state);
  const { digest, lists } = reportedLists(state);
  const fenced = fencedGeneration(state);
  return {
    ...(pings === undefined ? {} : { pings }),
    ...(networks.length === 0 ? {} : { networks }),
    ...(fenced === 0 ? {} : { fenced }),
    ...(isInStandby(state) && { standby: true }),
    version: 0,
    ack: 0,
    ackGeneration: state.peer.generation,
    stage: stageOf(state),
    groups: state.groups.map((group, at) => statementFor(state, group, lists?.[at])),
    lists: digest,
    ...(crmReport === undefined ? {} : { crm: crmReport }),
  };
}

/**
 * Returns the report's entry for one group. `ownership` is its state here, `owner` the node that may start it without
 * an offer, and `takenUnfenced` marks a takeover without fencing. `unmanaged` is set by `pairbeat unmanage`, and
 * `staysRunning` by the configuration's maintenance settings. `served` says whether clients could reach its address
 * here.
 */
function statementFor(state: NodeState, group: GroupState, resources: GroupStatement['resources']): GroupStatement {
  const { configuration, ownership, takenUnfenced } = group;
  const statement: Unfinished<GroupStatement> = {
    key: configuration.key,
    ownership,
    takenUnfenced,
    owner: configuration.owner,
  };
  const served = servedHere(state, group);
  const found = probeResultOf(group);
  if (group.unmanaged !== undefined) statement.unmanaged = true;
  if (staysRunning(state, group)) statement.staysRunning = true;
  if (served !== undefined) statement.served = served;
  if (found !== undefined) statement.probeResult = found;
  if (isFoundRunning(found)) statement.copyRank = copyRankOf(group.probe);
  if (resources !== undefined) statement.resources = resources;
  return statement;
}

/**
 * Raises the report's version, and stamps it on each change that awaits the peer's acknowledgement: the ping count that
 * was frozen for a split brain (`disputed`), the resource lists, and a group's offer, start (`held`) or withdrawn
 * offer.
 */
function takeNewVersion(state: NodeState, content: string, lists: string | undefined): void {
  state.reportVersion++;
  state.published.reportContent = content;
  if (state.reach.disputedAtVersion === unpublished) state.reach.disputedAtVersion = state.reportVersion;
  if (lists !== undefined && lists !== state.published.listsDigest) {
    state.published.listsDigest = lists;
    state.published.listsVersion = state.reportVersion;
  }
  for (const group of state.groups) {
    if (group.offeredAtVersion === unpublished) group.offeredAtVersion = state.reportVersion;
    if (group.heldAtVersion === unpublished) group.heldAtVersion = state.reportVersion;
    if (group.withdrawnAtVersion === unpublished) group.withdrawnAtVersion = state.reportVersion;
  }
}

/**
 * Sends Heartbeat's `resource` message if the held classes or their stability have changed. The report's `fields` are
 * appended for a Pairbeat peer.
 */
function publishHeldClasses(state: NodeState, fields: readonly Field[]): void {
  const claim = heldClassesOf(state);
  if (claim === undefined) return;
  const { hold, stable, info } = claim;
  const published = `${hold} ${stable ? 1 : 0} ${info ?? ''}`;
  if (published === state.published.heldClasses) return;
  state.published.heldClasses = published;
  const claimFields = {
    rsc_hold: hold,
    rtype: 'full',
    isstable: stable ? '1' : '0',
    ...(info === undefined ? {} : { info }),
  };
  state.effects.push({ type: 'send', message: { fields: [...messageOf('resource', claimFields).fields, ...fields] } });
}

/** Translates this node's membership stage into the status that Heartbeat's keepalive carries. */
function wireStatus(state: NodeState): NodeStatus {
  const stage = stageOf(state);
  // Heartbeat 3 becomes active as soon as its peer has replied, before any decision about resources. `knowsUsSince` is
  // set once it has replied to our request for its node list.
  if (stage === 'joining' && isHeartbeat3Peer(state) && state.peer.heartbeat3.knowsUsSince !== undefined)
    return 'active';
  // Heartbeat 3 treats `dead` as a death and any later status as the end of a partition, and would restart itself.
  if (stage === 'left' && isHeartbeat3Peer(state)) return 'active';
  return stage === 'joining' || stage === 'paused' ? 'up' : stage === 'left' ? 'dead' : 'active';
}
