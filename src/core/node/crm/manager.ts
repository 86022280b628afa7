/** The rules of crm mode, applied after every event: who coordinates, what is asked, what is carried out, what is obeyed. */

import { setOf } from '../../base/derived.ts';
import { arm, disarm } from '../../base/timers.ts';
import { usPerMs } from '../../base/types.ts';
import type { CrmPlan } from '../crm-plan.ts';
import { formerNamesHere } from '../groups/called.ts';
import { sendToGroup } from '../groups/groups.ts';
import { isUnmanaged } from '../groups/maintenance.ts';
import { needsRestart } from '../groups/new-parameters.ts';
import { stopRoleFirst } from '../groups/roles.ts';
import { digestDigits, failuresMax } from '../holdings/crm-word.ts';
import { statementOf } from '../holdings/facts.ts';
import type { CrmWord } from '../holdings/report-state.ts';
import { answer, type Manager } from '../manager.ts';
import { isStepFull } from '../pace.ts';
import { settleCutOff } from '../ping/cut-off.ts';
import { type NodeState, stageOf } from '../state.ts';
import { settleCarriers } from './carrier.ts';
import { isFit, peerWord, settleCoordinator } from './coordinator.ts';
import type { CrmState } from './crm-state.ts';
import { settleDifference } from './difference.ts';
import {
  complaints,
  countFailure,
  dropExpired,
  forgetCrmFailures,
  hearFailures,
  noteProbe,
  startedAnew,
} from './failures.ts';
import { settleLivingPeer, wantsToEnd } from './fence.ts';
import { leftRunning, letGoInOrder } from './leave.ts';
import { instancesOf, leaveAlone, leftAloneAt } from './left-alone.ts';
import { callsOver, followCalls, forgetCalls, tellGroups } from './notices.ts';
import { isOvertaken, runningNow } from './overtaken.ts';
import { settleOwed, tellWhatWasDone, toldAtPeer } from './owed-notices.ts';
import { basisOf, isQuiet, questionFor, situationOf } from './question.ts';
import {
  carryOut,
  hasFailed,
  startIfPermitted,
  startsAtPeer,
  takeBack,
  tasksAtPeer,
  withdrawOffers,
} from './runner.ts';
import { beInStandby } from './standby.ts';
import { settleWaiting } from './waiting.ts';

const recheckTimer = 'crm recheck';
/** OCF's words for what no exit code says. */
const notRunning = 7;
const genericError = 1;

export const crm: Manager = {
  settle,
  settleGroup: () => {},
  outline,
  result(state, operation, result) {
    if (state.crm === undefined) return;
    const { outcome } = result;
    // What could not migrate is stopped and started: that is no failure of the resource.
    if (operation.action === 'migrate_to' || operation.action === 'migrate_from') return;
    if (outcome === 'failed' || outcome === 'timeout') countFailure(state, state.crm, operation, result);
    else if (outcome === 'done' && operation.action === 'start') startedAnew(state.crm, operation.group);
  },
  probed: (state, key, result) => state.crm !== undefined && noteProbe(state, state.crm, key, result),
  takesFailure(state, { configuration }, intervalMs, said) {
    if (state.crm === undefined) return false;
    const before = state.crm.failures;
    const operation = { group: configuration.key, action: 'status', intervalMs } as const;
    const exitCode = configuration.roleOf === undefined ? exitCodeOf(said) : Number(said['exitCode']);
    countFailure(state, state.crm, operation, { exitCode, reason: String(said['reason'] ?? '') });
    if (state.crm.failures !== before)
      state.effects.push({ type: 'log', level: 'error', message: { code: 'crm-resource-failed', fields: said } });
    return true;
  },
  seenRunning: (state, { key }, intervalMs) => state.crm !== undefined && startedAnew(state.crm, key, intervalMs),
  isTimeoutFailure: true,
  leave: letGoInOrder,
  move: (state, command, requestId) =>
    answer(state, requestId, beInStandby(state, command, command.verb === 'standby')),
  forget: forgetCrmFailures,
  word,
};

/** Old scripts say in words that they do not run, and end with 0. */
function exitCodeOf(said: Readonly<Record<string, string | number>>): number {
  return said['said'] === 'not-running' ? notRunning : Number(said['exitCode']) || genericError;
}

function settle(state: NodeState): void {
  const { crm } = state;
  if (crm === undefined || state.options.crm === undefined) return;
  settleCoordinator(state, crm);
  settleLivingPeer(state, crm);
  settleDifference(state, crm);
  dropExpired(state, crm);
  hearFailures(state, crm, peerWord(state)?.failures);
  settleWaiting(state, crm);
  settleCutOff(state);
  settleCarriers(state, crm);
  const stage = stageOf(state);
  if (stage !== 'member' && stage !== 'leaving') return;
  if (crm.coordinator === state.options.self) coordinate(state, crm);
  else follow(state, crm);
}

/** The planner's answer. One to an earlier question, or about what is no longer so, is worth nothing. */
export function planned(state: NodeState, plan: CrmPlan): void {
  const { crm } = state;
  if (crm?.asked === undefined || crm.asked.id !== plan.id) return;
  const { basis, situation } = crm.asked;
  crm.asked = undefined;
  crm.unanswered = 0;
  if (basisOf(questionFor(state, crm)) !== basis) return;
  crm.idle = plan.idle;
  crm.fence = plan.fence ?? [];
  if (plan.recheckInMs === undefined) disarm(state.timers, recheckTimer);
  else {
    crm.recheckAtUs = state.nowUs + plan.recheckInMs * usPerMs;
    arm(state.timers, recheckTimer, crm.recheckAtUs);
  }
  // An answer that changes nothing must not be asked for again and again.
  crm.settledBasis = basis;
  crm.leftAlone = instancesOf(state, plan);
  tellGroups(state, plan.notices ?? {});
  forgetCalls(crm);
  if (plan.tasks.length > 0)
    crm.plan = { ...plan, situation, ran: runningNow(state), begun: new Set(), done: new Set() };
}

/** Whatever it was asked is open again. */
export function plannerLost({ crm }: NodeState): void {
  if (crm?.asked === undefined) return;
  crm.asked = undefined;
  crm.unanswered += 1;
}

function word(state: NodeState): CrmWord | undefined {
  const { crm, options } = state;
  if (crm === undefined || options.crm === undefined) return undefined;
  return {
    coordinator: crm.coordinator ?? options.self,
    isFit: isFit(state),
    configuration: options.crm.digest.slice(0, digestDigits),
    stops:
      crm.coordinator === options.self
        ? [...tasksAtPeer(state, crm.plan, 'stop').map(({ resource }) => resource), ...leftRunning(state, crm)]
        : [],
    starts: crm.coordinator === options.self ? startsAtPeer(state, crm.plan) : [],
    moves:
      crm.coordinator === options.self ? tasksAtPeer(state, crm.plan, 'migrate').map(({ resource }) => resource) : [],
    ...(crm.coordinator === options.self ? toldAtPeer(state, crm) : { calls: [], notices: {} }),
    answered: crm.coordinator === options.self ? [] : callsOver(crm),
    failures: [...crm.failures, ...complaints(state)].slice(0, failuresMax).map(({ lastUs: _, ...failure }) => failure),
    ...outdatedHere(state),
    ...leftAloneThere(state, crm),
    ...calledHere(state),
    ...(wantsToEnd(state, crm) ? { wantsToEnd: true } : {}),
  };
}

function outdatedHere(state: NodeState): Pick<CrmWord, 'outdated'> {
  const outdated = state.groups.filter((group) => needsRestart(state, group)).map(({ key }) => key);
  return outdated.length === 0 ? {} : { outdated };
}

function leftAloneThere({ options }: NodeState, crm: CrmState): Pick<CrmWord, 'leftAlone'> {
  const leftAlone = crm.coordinator === options.self ? leftAloneAt(crm, options.peer) : [];
  return leftAlone.length === 0 ? {} : { leftAlone };
}

function calledHere(state: NodeState): Pick<CrmWord, 'called'> {
  const called = formerNamesHere(state);
  return called === undefined ? {} : { called };
}

/** What of crm mode a later round of rules may go by. */
function outline({ crm, fencing, groups }: NodeState): string {
  if (crm === undefined) return '';
  const leftAlone = groups.filter(({ isLeftAlone }) => isLeftAlone === true).map(({ key }) => key);
  return `${leftAlone.join()} ${fencing.isPeerToEnd} ${crm.coordinator} ${crm.asked?.id} ${crm.plan?.id} ${crm.plan?.begun.size} ${crm.plan?.done.size}`;
}

function coordinate(state: NodeState, crm: CrmState): void {
  const isOver =
    crm.plan !== undefined &&
    (!mayAsk(state) ||
      hasFailed(state, crm.plan) ||
      isOvertaken(state, crm.plan) ||
      situationOf(questionFor(state, crm, false)) !== crm.plan.situation);
  if (isOver) {
    crm.givenUp = crm.plan;
    crm.plan = undefined;
    crm.settledBasis = '';
  }
  settleOwed(state, crm);
  if (crm.plan !== undefined) carryOut(state, crm, crm.plan);
  withdrawOffers(state, crm.plan);
  const isOpen = crm.plan === undefined && mayAsk(state) && isQuiet(state);
  const question =
    isOpen || (crm.plan === undefined && (crm.leftAlone?.length ?? 0) > 0) ? questionFor(state, crm) : undefined;
  const basis = question === undefined ? undefined : basisOf(question);
  // Where no answer is to come, whatever is left alone until then would be so for good.
  if (basis !== undefined && (!mayAsk(state) || crm.settledBasis === basis)) crm.leftAlone = [];
  leaveAlone(state, leftAloneAt(crm, state.options.self));
  if (!isOpen || question === undefined || basis === undefined) return;
  const isDue = crm.recheckAtUs !== undefined && crm.recheckAtUs <= state.nowUs;
  if (isDue) crm.recheckAtUs = undefined;
  if (crm.asked?.basis === basis || (crm.settledBasis === basis && !isDue)) return;
  tellWhatWasDone(state, crm);
  const id = crm.nextQuestionId++;
  crm.asked = { id, basis, situation: situationOf(question) };
  state.effects.push({ type: 'ask', question: { id, ...question } });
}

/** Beside a node that goes by another configuration, or by none, nothing is begun. */
function mayAsk(state: NodeState): boolean {
  if (state.peer.presence !== 'up') return true;
  return peerWord(state)?.configuration === state.options.crm?.digest.slice(0, digestDigits);
}

/** What the coordinator offers is an order to start it, and what it names is to be stopped. */
function follow(state: NodeState, crm: CrmState): void {
  const word = peerWord(state);
  leaveAlone(state, word?.leftAlone ?? []);
  if (word === undefined || word.coordinator !== crm.coordinator || !mayAsk(state)) return;
  tellGroups(state, word.notices);
  followCalls(state, crm, word);
  const [stops, starts, moves] = [setOf(word.stops), setOf(word.starts), setOf(word.moves)];
  for (const group of state.groups) {
    // Orders are said until they are answered.
    if (isStepFull(state)) return;
    const { key, ownership } = group;
    // S21. The coordinator has not read yet that somebody has taken it in hand; when it has, it plans anew.
    const isManaged = !isUnmanaged(state, group) && (group.unmanaged === undefined || stageOf(state) === 'leaving');
    const mayEnd = ownership === 'running' && isManaged;
    if (mayEnd && stops.has(key)) stopRoleFirst(state, group, 'stopped');
    if (mayEnd && moves.has(key)) sendToGroup(state, group, { type: 'migrate' });
    const offered = group.isShared ? starts.has(key) : statementOf(state, group)?.ownership === 'offered';
    // Whoever coordinates has read that the start failed, and offers it no longer.
    if (!offered && (ownership === 'startFailed' || ownership === 'offered')) takeBack(state, group);
    if (offered) startIfPermitted(state, group);
  }
}
