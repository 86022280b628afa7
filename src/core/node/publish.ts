/**
 * The last part of every step: if anything changed that the peer should know, it is said at once, and every keepalive
 * says it again. The classic `resource` message goes out beside it whenever the class of what is held changes.
 */

import type { Unfinished } from '../base/types.ts';
import { type Field, messageOf } from '../transport/codec/message.ts';
import type { NodeStatus } from '../transport/events.ts';
import { attributeFields, attributesChanged, attributeText } from './attributes.ts';
import { fencingFields, fencingWordText } from './fencing/pair-rule.ts';
import { fencedGeneration } from './fencing/proof.ts';
import { isAddress } from './groups/addresses.ts';
import type { GroupState } from './groups/group-state.ts';
import { staysRunning } from './groups/maintenance.ts';
import { probeResultOf } from './groups/probe.ts';
import { reportedLists } from './groups/reservations.ts';
import { claimOf, heldClass } from './haresources/claim.ts';
import type { Manager } from './manager.ts';
import { digestDigits } from './membership/configuration-difference.ts';
import { addressesToTell } from './own-addresses.ts';
import { isSameCrmReport } from './ownership/crm-report.ts';
import { unpublished } from './ownership/ownership-record.ts';
import { isInTransition } from './ownership/ownership-state.ts';
import { encodeReport, reportContent } from './ownership/report.ts';
import type { CrmReport, GroupStatement, Report } from './ownership/report-state.ts';
import { servedHere } from './ping/carrier-view.ts';
import { reachReport } from './ping/reach.ts';
import { isClassic, type NodeState, stageOf } from './state.ts';
import { traitsOf } from './traits.ts';

export function publish(state: NodeState, manager: Manager): void {
  const word = manager.crmReport(state);
  const ack = state.peer.report?.version ?? 0;
  const status = wireStatus(state);
  const before = state.published.report;
  const changed = !isStillTrue(state, word) && takeReport(state, word);
  const digest = state.options.configurationDigest;
  const isNews =
    changed ||
    ack !== state.published.ack ||
    status !== state.published.status ||
    digest !== state.published.configurationDigest;
  const isMoved = addressesToTell(state) !== (state.published.addresses ?? '');
  const isElse = isMoved || attributesChanged(state) || fencingWordText(state) !== state.fencing.wordTold;
  const isDue = isNews || isElse;
  if (!isDue && !isClassic(state)) return;
  const fields = encodeReport(state.published.report!, { version: state.reportVersion, ack });
  const isPassing = changed && ack === state.published.ack && isReleasingAddresses(state, before);
  const immediately = isElse || status !== state.published.status || !(isPassing || isLookingAround(state));
  if (isDue) advertise(state, status, ack, fields, immediately);
  if ((changed && !isPassing) || isClassic(state)) sayResource(state, fields);
}

/** The report as it is now, for a message that must not be read without it. */
export function presentReport(state: NodeState, manager: Manager): Field[] {
  takeReport(state, manager.crmReport(state));
  return encodeReport(state.published.report!, { version: state.reportVersion, ack: state.peer.report?.version ?? 0 });
}

/** The report is put together anew; true: it says something else than the last one. */
function takeReport(state: NodeState, word: CrmReport | undefined): boolean {
  const report = buildReport(state, word);
  const content = reportContent(report);
  state.published.report = report;
  // What was changed and changed back is said once more: a start waits until the peer has read this very change.
  if (content === state.published.reportContent && !state.groups.some(isUnsaid)) return false;
  takeNewVersion(state, content, report.lists);
  return true;
}

/** An offer that came and went in one step was never said. To say that again and again would keep both nodes talking for ever. */
const isUnsaid = ({ offeredAtVersion, heldAtVersion, withdrawnAtVersion }: GroupState): boolean =>
  offeredAtVersion !== unpublished && (heldAtVersion === unpublished || withdrawnAtVersion === unpublished);

/**
 * Whether the report last said is what `buildReport` would give now: every part of it is looked at, so that nobody has
 * to tell when it has changed. Asked for in every step, and nearly always so.
 */
function isStillTrue(state: NodeState, word: CrmReport | undefined): boolean {
  const { groups } = state;
  const said = state.published.report;
  if (said === undefined || said.ackGeneration !== state.peer.generation || said.stage !== stageOf(state)) return false;
  if (said.groups.length !== groups.length || !isSameReach(said.pings, reachReport(state))) return false;
  if ((said.fenced ?? 0) !== fencedGeneration(state)) return false;
  const { digest, lists } = reportedLists(state);
  if (digest !== said.lists) return false;
  if (!isSameCrmReport(said.crm, word)) return false;
  for (let at = 0; at < groups.length; at++) {
    const { configuration, takenUnfenced, unmanaged } = groups[at]!;
    const statement = said.groups[at]!;
    if (statement.key !== configuration.key || statement.owner !== configuration.owner) return false;
    if (
      statement.ownership !== groups[at]!.ownership ||
      statement.takenUnfenced !== takenUnfenced ||
      isUnsaid(groups[at]!)
    )
      return false;
    if (statement.served !== servedHere(state, groups[at]!)) return false;
    if (statement.probeResult !== probeResultOf(groups[at]!)) return false;
    if ((statement.staysRunning === true) !== staysRunning(state, groups[at]!)) return false;
    if ((statement.unmanaged === true) !== (unmanaged !== undefined) || statement.resources !== lists?.[at])
      return false;
  }
  return true;
}

function isSameReach(said: Report['pings'], now: Report['pings']): boolean {
  return said?.live === now?.live && said?.disputed === now?.disputed;
}

/**
 * Crm mode plans nothing before all is known that runs, and hundreds of agents may be asked at the start. As long as more of them are yet
 * to answer than one could wait for in vain, the next keepalive is soon enough for each answer.
 */
const isLookingAround = (state: NodeState): boolean =>
  traitsOf(state).batchesProbeReports && state.probes.size >= manyProbes;
const manyProbes = 8;

/**
 * No letter has changed but those of addresses that are being taken away. That is over within a millisecond, and is said then: both
 * nodes would still be busy with the word that it has begun, and its answer, while a client waits.
 */
function isReleasingAddresses(state: NodeState, before: Report | undefined): boolean {
  const { groups } = state;
  if (!traitsOf(state).skipsReportOfAddressRelease || isClassic(state) || before?.groups.length !== groups.length)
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
  state.fencing.wordTold = fencingWordText(state);
  const addresses = addressesToTell(state);
  if (addresses !== (state.published.addresses ?? '')) state.published.addresses = addresses;
  state.effects.push({
    type: 'advertise',
    status,
    deadtimeMs: state.options.deadtimeMs,
    fields: [
      ...fields,
      { name: 'pbdig', value: state.options.configurationDigest.slice(0, digestDigits) },
      ...attributeFields(state),
      ...fencingFields(state),
      ...(addresses === '' ? [] : [{ name: 'pbaddr', value: addresses }]),
    ],
    immediately,
  });
}

/** local, foreign, all, none, or transition while something moves: the words of `cl_status rscstatus`. */
export function resourceClass(state: NodeState): 'local' | 'foreign' | 'all' | 'none' | 'transition' {
  const states = state.groups.map(({ ownership }) => ownership);
  if (states.some(isInTransition)) return 'transition';
  return heldClass(state);
}

function buildReport(state: NodeState, word: CrmReport | undefined): Report {
  const pings = reachReport(state);
  const { digest, lists } = reportedLists(state);
  const fenced = fencedGeneration(state);
  return {
    ...(pings === undefined ? {} : { pings }),
    ...(fenced === 0 ? {} : { fenced }),
    version: 0,
    ack: 0,
    ackGeneration: state.peer.generation,
    stage: stageOf(state),
    groups: state.groups.map((group, at) => statementFor(state, group, lists?.[at])),
    lists: digest,
    ...(word === undefined ? {} : { crm: word }),
  };
}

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
  if (resources !== undefined) statement.resources = resources;
  return statement;
}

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

/** R1: what this node holds, by class; `isstable` once nothing moves. */
function sayResource(state: NodeState, fields: readonly Field[]): void {
  const claim = claimOf(state);
  if (claim === undefined) return;
  const { hold, stable, info } = claim;
  const said = `${hold} ${stable ? 1 : 0} ${info ?? ''}`;
  if (said === state.published.heldClasses) return;
  state.published.heldClasses = said;
  const words = {
    rsc_hold: hold,
    rtype: 'full',
    isstable: stable ? '1' : '0',
    ...(info === undefined ? {} : { info }),
  };
  state.effects.push({ type: 'send', message: { fields: [...messageOf('resource', words).fields, ...fields] } });
}

function wireStatus(state: NodeState): NodeStatus {
  const stage = stageOf(state);
  // A real Heartbeat is active as soon as the other node has answered it, before anything is decided about resources.
  if (stage === 'joining' && isClassic(state) && state.peer.classic.knowsUsSince !== undefined) return 'active';
  // It takes `dead` for a death and every status after that for a return after a partition: it would restart itself.
  if (stage === 'left' && isClassic(state)) return 'active';
  return stage === 'joining' || stage === 'paused' ? 'up' : stage === 'left' ? 'dead' : 'active';
}
