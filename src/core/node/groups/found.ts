/**
 * What already runs when the daemon starts, and that nobody has watched: left behind, or started by the boot of the machine.
 * Every resource is asked. Until all have answered and it is decided what becomes of the group, it counts as held (`u`), so the
 * peer cannot start it meanwhile; nothing is stopped either.
 *
 *   the peer holds it                       stopped here
 *   the peer is heard and does not          kept, without a stop; what is missing is started. If both found it, the one with
 *                                           the address keeps it, else the owner
 *   nobody was ever heard, on a first start kept, as long as no other machine answers for its address; what is missing is
 *                                           started after initdead
 *   anything else                           released
 *
 * In crm mode that goes along the chains: what is kept waits for what it rests on, and is released where that does not run here;
 * before something is released, whatever rests on it is.
 *
 * To keep it is a start like any other: the ownership gate decides, and agents do nothing to what runs.
 */

import { arm } from '../../base/timers.ts';
import { type Microseconds, usPerMs, usPerSecond } from '../../base/types.ts';
import type { ResourceConfiguration } from '../../config/configuration.ts';
import { heldStoppingBefore, inStopOrder } from '../../config/resources/stop-order.ts';
import { type InventoryEntry, type Operation, type OperationResult, saysGone } from '../agents.ts';
import { endAlarm, raiseAlarm } from '../alarms.ts';
import { factsFor, statementOf } from '../holdings/facts.ts';
import { effectiveOwner, evidenceForFound } from '../holdings/gate.ts';
import { isHeld } from '../holdings/letters.ts';
import type { FoundWord } from '../holdings/report-state.ts';
import { isClassic, type NodeState, stageOf } from '../state.ts';
import { isAddress, releaseAddresses } from './addresses.ts';
import { isOutdated, sameResource } from './change.ts';
import { heldByOtherName } from './former-names.ts';
import { groupNamed } from './group-named.ts';
import type { Found, GroupState } from './group-state.ts';
import { operationFor, sendToGroup, startGroup, stopGroup } from './groups.ts';
import { isGiving } from './handover-phase.ts';
import { isUnmanaged } from './maintenance.ts';
import { hasSuccessor } from './new-names.ts';
import { heldRole, stopRoleFirst } from './roles.ts';
import { groundUnder } from './stop-turns.ts';
import { hasContract } from './watch.ts';

const lookAgainEveryUs = 5 * usPerSecond;
/** OCF: generic error, failed while promoted. Other codes say that it cannot run here: nothing does. */
const brokenButThere: ReadonlySet<number> = new Set([1, 9]);

/** At boot: nobody knows whether any of it runs here. */
export function lookFor(
  state: NodeState,
  group: GroupState,
  entries: readonly InventoryEntry[],
  wasUnmanaged: boolean = isUnmanaged(state, group),
): void {
  // The agent of a pending group would report a resource that still belongs to another group.
  if (group.isPending) return;
  sendToGroup(state, group, { type: 'look' });
  const { nowUs } = state;
  const unproven = entries.flatMap(({ resource, statusSeenRunning }) => {
    const index = group.configuration.resources.findIndex((other) => sameResource(other, resource));
    return index < 0 || hasContract(resource) || statusSeenRunning === true ? [] : [index];
  });
  group.found = {
    asked: [],
    running: [],
    unproven,
    sinceUs: nowUs,
    told: false,
    recorded: entries.length > 0,
    keeps: false,
    conflict: false,
    lookAgainUs: 0,
    ...(wasUnmanaged ? { wasUnmanaged } : {}),
  };
  ask(state, group, group.configuration.resources.keys());
}

/** After a failed stop: what agents can tell of it is asked before another stop. */
export function lookAtStuck(state: NodeState, group: GroupState): void {
  sendToGroup(state, group, { type: 'look' });
  const nothingKnown = { asked: [], running: [], unproven: [], told: false, recorded: false, keeps: false };
  group.found = { ...nothingKnown, conflict: false, isStuck: true, sinceUs: state.nowUs, lookAgainUs: 0 };
  ask(state, group, group.configuration.resources.keys());
}

/** What a change of the configuration has brought may run already: somebody else has started it. */
export function lookOnce(state: NodeState, group: GroupState): void {
  if (group.isNew !== true || group.ownership !== 'stopped') return;
  group.isNew = false;
  lookFor(state, group, []);
}

/** A new agent host: what the one before it was asked is unanswered. */
export function askAgain(state: NodeState): void {
  for (const group of state.groups) {
    if (group.found === undefined) continue;
    for (const { id } of group.found.asked) state.probes.delete(id);
    group.found = { ...group.found, asked: [], running: [], told: false };
    ask(state, group, group.configuration.resources.keys());
  }
}

/** False: it was not asked here. */
export function foundResult(state: NodeState, result: OperationResult): boolean {
  const key = state.probes.get(result.id);
  if (key === undefined) return false;
  state.probes.delete(result.id);
  const group = groupNamed(state, key);
  const question = group?.found?.asked.find(({ id }) => id === result.id);
  if (group?.found === undefined || question === undefined) return true;
  const { index, again } = question;
  group.found.asked = group.found.asked.filter(({ id }) => id !== result.id);
  // The host may be dying: its next one is asked everything anew.
  if (result.outcome === 'unknown' && !again) ask(state, group, [index], true);
  else if (runs(group, index, result))
    group.found.running = [...new Set([...group.found.running, index])].sort(byNumber);
  else group.found.running = group.found.running.filter((other) => other !== index);
  if (result.conflictWith !== undefined) group.found.conflict = true;
  return true;
}

/** Only while it is open what becomes of it, or it is being let go of. */
export function foundWord(group: GroupState): FoundWord | undefined {
  const { found, configuration } = group;
  if (found === undefined) return group.ownership === 'stopping' ? group.lettingGoOf : undefined;
  if (!found.told && found.asked.length > 0) return 'probing';
  if (found.running.length === 0) return 'nothing';
  return hasAddress(found, configuration.resources) ? 'address' : 'service';
}

/** Of a group that is held because it was found here: what becomes of it, if that can be said. `mayStop`: nothing else stops before it. */
export function settleFound(state: NodeState, group: GroupState, mayStop: boolean): void {
  const { found } = group;
  if (found === undefined || !state.hostReady || (found.asked.length > 0 && !found.told)) return;
  if (found.running.length === 0) return nothingRuns(state, group, mayStop);
  if (found.isStuck === true) {
    forgetFound(state, group);
    return stopGroup(state, group, 'stopped');
  }
  if (!found.told) tell(state, group, found);
  const verdict = verdictOn(state, group, found);
  const ground = verdict === 'keep' && !isTakenAsFound(state, group) ? groundUnder(state, group) : 'there';
  if (verdict === 'release' || typeof ground === 'object') {
    if (!endWhatRestsOn(state, group) && mayStop && !waitsForDependent(state, group))
      return release(state, group, ground);
  } else if (verdict === 'keep' && ground === 'there' && keep(state, group, found)) return;
  const { nowUs } = state;
  if (nowUs >= found.lookAgainUs) {
    found.lookAgainUs = nowUs + lookAgainEveryUs;
    if (found.asked.length === 0) ask(state, group, found.running);
  }
  const patientUntilUs = found.sinceUs + patienceUs(state);
  arm(state.timers, 'found', nowUs < patientUntilUs ? Math.min(patientUntilUs, found.lookAgainUs) : found.lookAgainUs);
}

/** What was found and not decided goes the way of everything that may run: it is stopped. */
export function forgetFound(state: NodeState, group: GroupState): void {
  group.found = undefined;
  endAlarm(state, 'found-running-kept', group.configuration.key);
}

type Verdict = 'wait' | 'keep' | 'release';

function verdictOn(state: NodeState, group: GroupState, found: Found): Verdict {
  const { peer } = state;
  if (stageOf(state) === 'leaving') return isUnmanaged(state, group) ? 'wait' : 'release';
  if (found.conflict) return 'release';
  if (group.wanted === undefined && state.crm !== undefined && !isKept(state, group)) return 'release';
  const isPatient = state.nowUs < found.sinceUs + patienceUs(state);
  // The gate has the last word. An instance takes its new name first, which waits for the end of its demotion.
  if (group.isShared) return group.wanted === undefined && hasSuccessor(state, group) ? 'wait' : 'keep';
  // An unmanaged resource is stopped only where S1 demands it.
  if (isTakenAsFound(state, group) && (peer.presence !== 'up' || !peer.fresh)) return 'keep';
  const isFirst = state.firstStart && hasAddress(found, group.configuration.resources);
  switch (peer.presence) {
    case 'up':
      if (!peer.fresh || peer.report === undefined) return isPatient || isFirst ? 'wait' : 'release';
      return besidePeer(state, group, found);
    case 'never':
      // The gate has the last word: not before initdead, and not without a proof where one is needed.
      if (isFirst || isNewAndOurs(state, group)) return 'keep';
      return isPatient ? 'wait' : 'release';
    default:
      return isNewAndOurs(state, group) ? 'keep' : 'release';
  }
}

/** No configuration names it any more, and it goes on all the same: under another name, or as it is. */
const isKept = (state: NodeState, group: GroupState): boolean =>
  state.options.crm?.keepsRemoved === true || state.options.unmanaged === true || hasSuccessor(state, group);

/** New to a cluster of which this node is all there is: the gate knows whether that is certain. */
function isNewAndOurs(state: NodeState, group: GroupState): boolean {
  return group.isNew === false && evidenceForFound(factsFor(state, group), true).ok;
}

function besidePeer(state: NodeState, group: GroupState, found: Found): Verdict {
  const theirs = statementOf(state, group) ?? heldByOtherName(state, group);
  // In crm mode it has not read of it yet.
  if (theirs === undefined) return state.crm === undefined ? 'release' : 'wait';
  if (theirs.found === 'probing' || theirs.found === 'nothing') return 'wait';
  // It read what both have found before this node did, and has decided.
  if (theirs.found !== undefined && theirs.ownership === 'stopping') return 'wait';
  if (theirs.found !== undefined) {
    found.keeps = isOurs(state, group, found, theirs.found, theirs.owner);
    return found.keeps ? 'wait' : 'release';
  }
  // It lets go of what both had found.
  if (found.keeps && (theirs.ownership === 'unknown' || theirs.ownership === 'stopping')) return 'wait';
  // The peer does not monitor it, and probes it when it reads that it was found here (reprobe.ts).
  if (theirs.staysRunning === true) return 'wait';
  return isHeld(theirs.ownership) ? 'release' : 'keep';
}

/** Both nodes found it running: the same answer on both. */
function isOurs(state: NodeState, group: GroupState, found: Found, theirs: FoundWord, ownerByPeer: string): boolean {
  const here = hasAddress(found, group.configuration.resources);
  const there = theirs === 'address';
  if (here !== there) return here;
  return effectiveOwner(group.configuration.owner, ownerByPeer) === state.options.self;
}

/** False: the gate does not permit it, or not yet. */
function keep(state: NodeState, group: GroupState, found: Found): boolean {
  const evidence = evidenceForFound(
    factsFor(state, group, isClassic(state) && isGiving(state, group)),
    !isClassic(state),
  );
  if (!evidence.ok) return false;
  const key = group.configuration.key;
  const missing = missingBelow(found, group.configuration.resources);
  if (missing !== undefined) {
    release(state, group, { missing: missing.written });
    return true;
  }
  const isAdopted = isTakenAsFound(state, group);
  forgetFound(state, group);
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'found-kept', fields: { group: key } } });
  if (isAdopted) {
    group.startedUs = state.nowUs;
    const operations = found.running.map((index) => ({ ...operationFor(state, group, index, 'start'), isAdopted }));
    state.effects.push({ type: 'keep', operations });
  }
  startGroup(state, group, evidence.value, isAdopted ? 'adopt' : 'start');
  return true;
}

const isTakenAsFound = (state: NodeState, group: GroupState): boolean =>
  group.found?.wasUnmanaged === true || isUnmanaged(state, group);

/** A service that runs beside a file system that is not there must not go on when that is mounted over it (S10). */
function missingBelow(
  { running }: Found,
  resources: readonly ResourceConfiguration[],
): ResourceConfiguration | undefined {
  const services = running.filter((index) => !isAddress(resources[index]!));
  const last = services.at(-1) ?? 0;
  return resources.find((resource, index) => index < last && !running.includes(index) && !isAddress(resource));
}

/** S10. True: something rests on it, and ends first. */
function endWhatRestsOn(state: NodeState, base: GroupState): boolean {
  const { groups, options } = state;
  if (options.crm === undefined) {
    // Without a configuration only that is known.
    const role = heldRole(state, base);
    if (role !== undefined) end(state, role);
    return role !== undefined;
  }
  const isUp = (group: GroupState): boolean =>
    !isUnmanaged(state, group) &&
    (group.ownership === 'running' ? group.unmanaged === undefined : group.found !== undefined);
  const up = new Map<string, GroupState>(groups.flatMap((each) => (isUp(each) ? [[each.key, each]] : [])));
  const sooner = heldStoppingBefore(base.key, new Set(up.keys()), options.crm.lettingGo);
  for (const name of sooner) end(state, up.get(name)!);
  return sooner.length > 0;
}

/** S10. Unmanaged resources have no turn in stop-turns.ts, because most of them stay. Those that must yield keep their order here. */
function waitsForDependent(state: NodeState, base: GroupState): boolean {
  if (!isTakenAsFound(state, base)) return false;
  const isEnding = (group: GroupState): boolean =>
    group.found === undefined
      ? group.ownership === 'stopping' || group.ownership === 'unknown'
      : !group.found.told || verdictOn(state, group, group.found) === 'release';
  const ending = new Set<string>(state.groups.filter(isEnding).map(({ key }) => key));
  const table = state.options.crm?.lettingGo;
  // In a circle of orders, the first one waits for nothing.
  const earlier = inStopOrder(ending, table);
  return heldStoppingBefore(base.key, ending, table).some((key) => earlier.indexOf(key) < earlier.indexOf(base.key));
}

function end(state: NodeState, group: GroupState): void {
  if (group.ownership === 'running') sendToGroup(state, group, { type: 'suspect' });
  else forgetFound(state, group);
}

function release(state: NodeState, group: GroupState, ground: ReturnType<typeof groundUnder> = 'there'): void {
  if (typeof ground === 'object') {
    const fields = { group: group.configuration.key, resource: ground.missing };
    state.effects.push({ type: 'log', level: 'warning', message: { code: 'found-without-its-base', fields } });
  }
  const word = foundWord(group);
  forgetFound(state, group);
  group.lettingGoOf = word;
  const fields = { group: group.configuration.key, peer: state.options.peer };
  state.effects.push({ type: 'log', level: 'warning', message: { code: 'found-released', fields } });
  releaseAddresses(state, [group]);
  stopGroup(state, group, stageOf(state) === 'leaving' ? 'offered' : 'stopped');
}

/**
 * What ended by itself since it was found is stopped all the same: only that takes it off the host's record. In its turn, since a
 * status may be wrong.
 */
function nothingRuns(state: NodeState, group: GroupState, mayStop: boolean): void {
  const isRecorded = group.found?.recorded === true && !isTakenAsFound(state, group);
  if (isRecorded && (endWhatRestsOn(state, group) || !mayStop)) return;
  // The administrator may have restarted it by hand with the new parameters, so it is probed with those too (lookOnce).
  if (isTakenAsFound(state, group) && isOutdated(group)) group.isNew = true;
  forgetFound(state, group);
  if (isRecorded) stopRoleFirst(state, group, stageOf(state) === 'leaving' ? 'offered' : 'stopped');
  else sendToGroup(state, group, { type: 'absent' });
}

/** The administrator, and first of all the host: a guardian lets go only of what it knows. */
function tell(state: NodeState, group: GroupState, found: Found): void {
  found.told = true;
  found.recorded = true;
  found.lookAgainUs = state.nowUs + lookAgainEveryUs;
  const { key, resources } = group.configuration;
  const operations = found.running.map((index) => operationFor(state, group, index, 'start'));
  state.effects.push({ type: 'keep', operations });
  if (found.wasUnmanaged === true) return;
  const services = found.running.map((index) => resources[index]!).filter((resource) => !isAddress(resource));
  const fields = { group: key, outcome: 'running', units: services.map(({ type }) => type).join(' ') };
  const problem = { code: 'found-running-at-boot', fields };
  state.effects.push({ type: 'log', level: 'warning', message: problem });
  if (state.firstStart) raiseAlarm(state, { code: 'found-running-kept', fields: { group: key } }, key);
}

function ask(state: NodeState, group: GroupState, indexes: Iterable<number>, again = false): void {
  const { found } = group;
  if (found === undefined) return;
  for (const index of indexes) {
    const asked = operationFor(state, group, index, 'status');
    // An address that is here: does anybody else answer for it?
    const operation: Operation = {
      ...asked,
      ...(isAddress(asked.resource) ? { careful: true } : {}),
      ...(found.isStuck === true || isTakenAsFound(state, group) ? { endsHold: true } : {}),
    };
    state.probes.set(operation.id, group.configuration.key);
    found.asked = [...found.asked, { id: operation.id, index, again }];
    state.effects.push({ type: 'operation', operation });
  }
}

/**
 * An address counts as here unless its agent says that it is not. Many a script has no status worth the name: a service
 * counts only when it says that it runs, or that it is broken.
 */
function runs({ configuration, found }: GroupState, index: number, result: OperationResult): boolean {
  const { outcome, exitCode } = result;
  const resource = configuration.resources[index]!;
  if (found?.unproven.includes(index) === true) return true;
  // No stop follows in these cases, so a probe that fails or times out must not count as "stopped".
  if (found?.isStuck === true || (found?.wasUnmanaged === true && found.recorded)) return !saysGone(result);
  if (isAddress(resource)) return outcome !== 'not-running';
  if (outcome === 'failed') return resource.kind !== 'script' && brokenButThere.has(exitCode ?? 0);
  return outcome === 'running';
}

const hasAddress = ({ running }: Found, resources: readonly ResourceConfiguration[]): boolean =>
  running.some((index) => isAddress(resources[index]!));

/** So long a peer may take to be heard. */
const patienceUs = ({ options }: NodeState): Microseconds => Math.min(options.deadtimeMs, options.initdeadMs) * usPerMs;

const byNumber = (left: number, right: number): number => left - right;
