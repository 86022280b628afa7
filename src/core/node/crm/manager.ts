/**
 * The resource manager of crm mode, which the node machine calls through the `Manager` interface. In every round it
 * determines the coordinator. The coordinator asks its planner for a plan whenever the situation has changed and
 * no short action is in progress, and executes it (plan-runner.ts). The other node follows the orders in the coordinator's
 * report. Every start on either node still passes that node's ownership gate.
 *
 * Terms:
 * - The node machine is the daemon's pure state machine, which takes events and returns effects.
 * - The coordinator is the node that runs the scheduler's plan (Pacemaker's DC).
 * - The planner is the process that stores the CIB and runs the scheduler.
 * - A report holds the group states that a node sends in every keepalive.
 * - In crm mode, a group is one resource or Promoted role.
 * - The gate is the check that every start passes; it demands evidence that the peer does not run the group.
 * - A question describes the cluster to the planner. Its basis is its text form, by which two questions are compared;
 *   its situation is the basis without the resource states, which a running plan changes itself.
 * - `settledBasis` is the basis of the last answered question. Emptying it forces a new question.
 * - `group.unmanaged` is set by the command `pairbeat unmanage`, whereas `isUnmanaged` tests whether the CIB leaves the
 *   resource unmanaged.
 * - The Promoted role of a clone instance is a group of its own, whose `roleOf` names the instance.
 * - A node's stage is `joining` while it first waits for its peer, then `member`, and `leaving` while it shuts down.
 */

import { setOf } from '../../base/derived.ts';
import { arm, disarm } from '../../base/timers.ts';
import { usPerMs } from '../../base/types.ts';
import { cleanup } from '../commands.ts';
import type { CrmPlan, CrmQuestion } from '../crm-plan.ts';
import { ownFencePriority } from '../fencing/precedence.ts';
import { isUnmanaged } from '../groups/maintenance.ts';
import { beginMigration } from '../groups/migration.ts';
import { needsRestart } from '../groups/reload-parameters.ts';
import { formerAgentNames } from '../groups/renaming/identity.ts';
import { stopRoleFirst } from '../groups/roles.ts';
import { type Manager, replyToCommand } from '../manager.ts';
import { digestDigits, failuresMax } from '../ownership/crm-report.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import type { CrmReport } from '../ownership/report-state.ts';
import { isStepFull } from '../pace.ts';
import { settleCutOff } from '../ping/cut-off.ts';
import { isRestartOrdered } from '../recovery/services.ts';
import { type NodeState, stageOf } from '../state.ts';
import { settleCarriers } from './carrier.ts';
import { readCleanupRequest } from './cleanup.ts';
import { settleConfigurationDifference } from './configuration-difference.ts';
import { canCoordinate, peerCrmReport, settleCoordinator } from './coordinator.ts';
import type { CrmState, RunningPlan } from './crm-state.ts';
import { continueAfterDeparture } from './departed-plan.ts';
import {
  clearCrmFailures,
  countFailure,
  degradedResults,
  dropExpired,
  dropFailuresOfNetwork,
  finishCleanups,
  markFormerFailures,
  markRecovered,
  noteProbe,
  recordFailures,
  trackPeerFailures,
} from './failures.ts';
import { requestsOwnFencing, settleLivePeerFencing } from './fence-live-peer.ts';
import { continueAfterFencing } from './fenced-plan.ts';
import { stopInOrderOnLeave, stopsForLeavingPeer } from './leave.ts';
import { finishedCalls, followCalls, forgetCalls, setNotifyVariables } from './notifications.ts';
import { isPlanOutdated, runningNow } from './outdated-plan.ts';
import { notificationOrders, notifyForAbortedPlan, settlePendingNotifications } from './pending-notifications.ts';
import {
  executePlan,
  hasFailed,
  startIfPermitted,
  startsAtPeer,
  tasksAtPeer,
  withdrawOffer,
  withdrawOffers,
} from './plan-runner.ts';
import { scoringInstances, waitsForOrderedInstances, waitsForScores } from './promotion-scores.ts';
import { actionsInProgress, basisOf, mayPlan, questionFor, situationOf } from './question.ts';
import { removedHere } from './removed-resources.ts';
import { handleFailCountRequest } from './set-failures.ts';
import { clearShutdownLocks, settleShutdownLocks } from './shutdown-lock.ts';
import { hasSlowActionEnded, mayPlanAround, noteRemoval, questionAround } from './slow-actions.ts';
import { setStandby } from './standby.ts';
import {
  instancesToSuspend,
  suspendedMonitorsOn,
  suspendForPromotions,
  suspendMonitors,
  suspendOwnMonitors,
} from './suspended-monitors.ts';
import { crmTraits } from './traits.ts';

const recheckTimer = 'crm recheck';
/** The OCF exit codes that are recorded when the agent gave no usable one. */
const notRunning = 7;
const genericError = 1;

export const crm: Manager = {
  ...crmTraits,
  settle,
  // Handles the peer's requests to set a fail count or to clean up. `reprobe` marks a refresh. A request with `node`
  // was for the peer itself, and only ends shutdown locks here.
  message(state, message) {
    handleFailCountRequest(state, message);
    const request = readCleanupRequest(state, message);
    if (request === undefined) return;
    if (request.reprobe === true) clearShutdownLocks(state, request.group);
    // No client waits for a forwarded cleanup, so its request ID is 0.
    if (request.node === undefined) cleanup(state, request, 0, state.options.peer, crm);
  },
  plannerEvent: (state, event) => (event.type === 'planned' ? handlePlan(state, event.plan) : handlePlannerLost(state)),
  reconfigured(state) {
    finishCleanups(state);
    markFormerFailures(state);
  },
  persist: recordFailures,
  // Crm mode has no rule for single groups, because the plan decides.
  settleGroup: () => {},
  decisionSummary,
  operationFinished(state, operation, result) {
    if (state.crm === undefined) return;
    const { outcome } = result;
    // A resource that could not migrate is stopped and started instead, which is not a failure of the resource.
    if (operation.action === 'migrate_to' || operation.action === 'migrate_from') return;
    if (outcome === 'failed' || outcome === 'timeout') countFailure(state, state.crm, operation, result);
    else if (outcome === 'done' && operation.action === 'start') markRecovered(state.crm, operation.group);
  },
  probed: (state, key, result) => state.crm !== undefined && noteProbe(state, state.crm, key, result),
  // Returns true to tell the caller not to restart the resource, because the scheduler decides on the recovery.
  handleMonitorFailure(state, { configuration }, intervalMs, fields) {
    if (state.crm === undefined) return false;
    const before = state.crm.failures;
    const operation = { group: configuration.key, action: 'status', intervalMs } as const;
    // A role keeps the real exit code, because 0 there means that the instance runs but is no longer promoted.
    const exitCode = configuration.roleOf === undefined ? exitCodeOf(fields) : Number(fields['exitCode']);
    countFailure(state, state.crm, operation, { exitCode, reason: String(fields['reason'] ?? '') });
    // The list is unchanged if this failure is known already, so it is logged only once.
    if (state.crm.failures !== before)
      state.effects.push({ type: 'log', level: 'error', message: { code: 'crm-resource-failed', fields } });
    return true;
  },
  // A monitor has found the resource running, so its earlier failure needs no recovery any more.
  seenRunning: (state, { key }, intervalMs) =>
    state.crm !== undefined && !isRestartOrdered(state, key) && markRecovered(state.crm, key, intervalMs),
  // A monitor that times out counts as failed, and not as an unknown result.
  isTimeoutFailure: true,
  leave: stopInOrderOnLeave,
  // `hb_standby` and `hb_takeover` switch the standby of this node on and off.
  move: (state, command, requestId) =>
    replyToCommand(state, requestId, setStandby(state, command, command.verb === 'standby')),
  clearFailures: clearCrmFailures,
  crmReport: buildCrmReport,
};

/**
 * Returns the exit code to record; `said` is the monitor's outcome. Old scripts print that they are not running, but
 * exit with 0.
 */
function exitCodeOf(fields: Readonly<Record<string, string | number>>): number {
  return fields['said'] === 'not-running' ? notRunning : Number(fields['exitCode']) || genericError;
}

function settle(state: NodeState): void {
  const { crm } = state;
  if (crm === undefined || state.options.crm === undefined) return;
  // These calls choose the coordinator, decide whether a live peer must be fenced, and raise an alarm if the two CIBs
  // differ for too long.
  settleCoordinator(state, crm);
  settleLivePeerFencing(state, crm);
  settleConfigurationDifference(state, crm);
  // A report of the peer supersedes an administrator's confirmation.
  if (crm.cleanedUpOnPeer !== undefined && state.peer.presence === 'up') crm.cleanedUpOnPeer = undefined;
  // Our expired failures are dropped, and the peer's new ones get the time from which their age counts.
  dropExpired(state, crm);
  dropFailuresOfNetwork(state, crm);
  trackPeerFailures(state, crm, peerCrmReport(state)?.failures);
  // With `shutdown-lock`, this locks the resources of a leaving node to it, and drops the locks that have ended.
  settleShutdownLocks(state, crm);
  // These two handle lost network carriers: of the whole node, and of single addresses.
  settleCutOff(state);
  settleCarriers(state, crm);
  const stage = stageOf(state);
  if (stage !== 'member' && stage !== 'leaving') return;
  if (crm.coordinator === state.options.self) coordinate(state, crm);
  else followCoordinator(state, crm);
}

/**
 * Takes the planner's answer. It is discarded if it belongs to an earlier question, or the situation has changed since.
 */
export function handlePlan(state: NodeState, plan: CrmPlan): void {
  const { crm } = state;
  if (crm?.pendingQuestion === undefined || crm.pendingQuestion.id !== plan.id) return;
  const { basis, situation } = crm.pendingQuestion;
  crm.pendingQuestion = undefined;
  crm.unanswered = 0;
  const question = questionAround(state, crm);
  if (basisOf(question) !== basis) return;
  crm.plannedAround = question.inProgress;
  // This plan has the notifications that an aborted one still withheld for a lost peer.
  crm.abortedPlan = undefined;
  // `idle` lists the resources that cannot run, with the reasons, and `fence` the nodes to be fenced.
  // A node that has given its vote back keeps the reasons for that, since the scheduler now sees only a lack of quorum.
  if (state.lease?.abstains !== 'placement') crm.idle = plan.idle;
  crm.fence = plan.fence ?? [];
  if (plan.recheckInMs === undefined) disarm(state.timers, recheckTimer);
  else {
    crm.recheckAtUs = state.nowUs + plan.recheckInMs * usPerMs;
    arm(state.timers, recheckTimer, crm.recheckAtUs);
  }
  // The same question is not asked again, even if the plan changes nothing.
  crm.settledBasis = basis;
  // The promotable instances that the plan demotes or stops are not monitored meanwhile.
  crm.suspendedMonitors = instancesToSuspend(state, crm, plan);
  setNotifyVariables(state, plan.notifications ?? {});
  // The IDs of notification calls belong to one plan, so those of the previous plan are dropped.
  forgetCalls(crm);
  if (plan.tasks.length > 0)
    crm.plan = { ...plan, situation, ran: runningNow(state), begun: new Set(), done: new Set() };
}

/** Called when the planner has exited. Its open question counts as unanswered, and will be asked again. */
export function handlePlannerLost({ crm }: NodeState): void {
  if (crm?.pendingQuestion === undefined) return;
  crm.pendingQuestion = undefined;
  crm.unanswered += 1;
}

function buildCrmReport(state: NodeState): CrmReport | undefined {
  const { crm, options } = state;
  if (crm === undefined || options.crm === undefined) return undefined;
  const removed = removedHere(state);
  return {
    coordinator: crm.coordinator ?? options.self,
    // This is false unless the node is a member whose planner answers.
    canCoordinate: canCoordinate(state),
    configuration: options.crm.digest.slice(0, digestDigits),
    ...(crm.coordinator === options.self ? coordinatorFields(state, crm) : followerFields(crm)),
    failures: [...crm.failures, ...degradedResults(state)]
      .slice(0, failuresMax)
      .map(({ lastUs: _, ...failure }) => failure),
    ...outdatedHere(state),
    ...suspendedMonitorsAtPeer(state, crm),
    ...scoringHere(state, crm),
    ...formerNamesHere(state),
    ...(removed.length === 0 ? {} : { removed }),
    ...(requestsOwnFencing(state, crm) ? { requestsFencing: true } : {}),
    ...ownFencePriority(state),
  };
}

type OrderFields = Pick<CrmReport, 'stops' | 'starts' | 'moves' | 'calls' | 'notifications' | 'answered'>;

/**
 * Returns the coordinator's orders to the peer. `moves` are live migrations, `calls` are clone notifications, and
 * `answered` is the other node's list of finished calls.
 */
function coordinatorFields(state: NodeState, crm: CrmState): OrderFields {
  const resourcesOf = (task: 'stop' | 'migrate'): string[] =>
    tasksAtPeer(state, crm.plan, task).map(({ resource }) => resource);
  return {
    stops: [...resourcesOf('stop'), ...stopsForLeavingPeer(state, crm)],
    starts: startsAtPeer(state, crm.plan),
    moves: resourcesOf('migrate'),
    ...notificationOrders(state, crm),
    answered: [],
  };
}

/** The other node gives no orders, and reports only the notifications that it has finished. */
function followerFields(crm: CrmState): OrderFields {
  return { stops: [], starts: [], moves: [], calls: [], notifications: {}, answered: finishedCalls(crm) };
}

/** Lists the resources that run here but need a restart, usually because their parameters have changed. */
function outdatedHere(state: NodeState): Pick<CrmReport, 'outdated'> {
  const outdated = state.groups.filter((group) => needsRestart(state, group)).map(({ key }) => key);
  return outdated.length === 0 ? {} : { outdated };
}

function suspendedMonitorsAtPeer(state: NodeState, crm: CrmState): Pick<CrmReport, 'suspendedMonitors'> {
  const { options } = state;
  const suspendedMonitors = crm.coordinator === options.self ? suspendedMonitorsOn(state, crm, options.peer) : [];
  return suspendedMonitors.length === 0 ? {} : { suspendedMonitors };
}

/** Only the coordinator needs to know which agents may be setting promotion scores. */
function scoringHere(state: NodeState, crm: CrmState): Pick<CrmReport, 'scoring'> {
  const scoring = crm.coordinator === state.options.self ? [] : scoringInstances(state, crm);
  return scoring.length === 0 ? {} : { scoring };
}

/** Lists the resources that were renamed while they ran here, with the names that their agents still receive. */
function formerNamesHere(state: NodeState): Pick<CrmReport, 'formerNames'> {
  const formerNames = formerAgentNames(state);
  return formerNames === undefined ? {} : { formerNames };
}

/** Returns, as text, the crm state that other rules depend on. A change causes another round. */
function decisionSummary({ crm, fencing, groups }: NodeState): string {
  if (crm === undefined) return '';
  const suspendedMonitors = groups
    .filter(({ isMonitorSuspended }) => isMonitorSuspended === true)
    .map(({ key }) => key);
  return `${suspendedMonitors.join()} ${fencing.mustFencePeer} ${crm.coordinator} ${crm.pendingQuestion?.id} ${crm.plan?.id} ${crm.plan?.begun.size} ${crm.plan?.done.size}`;
}

/** Aborts a plan that no longer fits, advances the current one, and asks for the next one. */
function coordinate(state: NodeState, crm: CrmState): void {
  continueAfterFencing(state, crm);
  continueAfterDeparture(state, crm);
  if (crm.plan !== undefined && mustAbort(state, crm, crm.plan)) {
    if (hasSameConfiguration(state) && waitsForOrderedInstances(state, crm.plan)) return;
    crm.abortedPlan = crm.plan;
    crm.plan = undefined;
    crm.settledBasis = '';
  }
  // This checks off the notifications of aborted plans that the peer has delivered by now.
  settlePendingNotifications(state, crm);
  if (crm.plan !== undefined && !waitsForScores(state, crm, crm.plan)) executePlan(state, crm, crm.plan);
  if (crm.plan !== undefined) suspendForPromotions(state, crm, crm.plan);
  // An offer orders the peer to start a group. It is withdrawn once it is taken up, or no task needs it any more.
  withdrawOffers(state, crm.plan);

  if (crm.plan !== undefined) return suspendOwnMonitors(state, crm);
  const actions = actionsInProgress(state);
  if (hasSameConfiguration(state)) noteRemoval(state, crm, actions);
  const isReadyToPlan = mayPlanAround(state, crm, actions) && hasSameConfiguration(state) && mayPlan(state);
  if (!isReadyToPlan && (crm.suspendedMonitors?.length ?? 0) === 0) return suspendOwnMonitors(state, crm);
  const question = questionAround(state, crm);
  const basis = basisOf(question);
  // If no further answer will come, the monitors would otherwise stay suspended for good.
  if (!hasSameConfiguration(state) || (crm.settledBasis === basis && actions.length === 0)) crm.suspendedMonitors = [];
  if (isReadyToPlan) askPlanner(state, crm, question, basis);
  suspendOwnMonitors(state, crm);
}

/**
 * Returns whether the plan no longer fits: the CIBs differ, a task has failed, a resource has started or stopped other
 * than by the plan (`isPlanOutdated`), or the situation has changed. The argument `false` leaves the resource states
 * out of the question, because the situation ignores them.
 */
function mustAbort(state: NodeState, crm: CrmState, plan: RunningPlan): boolean {
  if (!hasSameConfiguration(state) || hasFailed(state, plan) || isPlanOutdated(state, plan)) return true;
  return hasSlowActionEnded(state, crm, plan) || situationOf(questionFor(state, crm, false)) !== plan.situation;
}

/** Sends the question, unless the same one is pending, or has been answered and no recheck is due. */
function askPlanner(state: NodeState, crm: CrmState, question: Omit<CrmQuestion, 'id'>, basis: string): void {
  const isRecheckDue = crm.recheckAtUs !== undefined && crm.recheckAtUs <= state.nowUs;
  if (isRecheckDue) crm.recheckAtUs = undefined;
  if (crm.pendingQuestion?.basis === basis || (crm.settledBasis === basis && !isRecheckDue)) return;
  // Clones still get the `post` notifications for the actions that an aborted plan completed.
  notifyForAbortedPlan(state, crm);
  const id = crm.nextQuestionId++;
  crm.pendingQuestion = { id, basis, situation: situationOf(question) };
  state.effects.push({ type: 'ask', question: { id, ...question } });
}

/** Returns whether the peer is absent or has the same configuration. Otherwise no plan is made or followed. */
function hasSameConfiguration(state: NodeState): boolean {
  if (state.peer.presence !== 'up') return true;
  return peerCrmReport(state)?.configuration === state.options.crm?.digest.slice(0, digestDigits);
}

/**
 * Carries out the orders in the coordinator's report. The state `offered` there is an order to start the group. A clone
 * instance (`isShared`) is listed in `starts` instead.
 */
function followCoordinator(state: NodeState, crm: CrmState): void {
  const orders = peerCrmReport(state);
  crm.unfinishedPlans = crm.besideRemoved = undefined;
  suspendMonitors(state, orders?.suspendedMonitors ?? []);
  if (orders === undefined || orders.coordinator !== crm.coordinator || !hasSameConfiguration(state)) return;
  setNotifyVariables(state, orders.notifications);
  followCalls(state, crm, orders);
  const [stops, starts, moves] = [setOf(orders.stops), setOf(orders.starts), setOf(orders.moves)];
  for (const group of state.groups) {
    // The rest can wait for a later step, because orders are repeated until they are carried out.
    if (isStepFull(state)) return;
    const { key, ownership } = group;
    // S21 (unmanaged means untouched). The coordinator may not know yet that the group is unmanaged, and plans again
    // when it does.
    const isManaged = !isUnmanaged(state, group) && (group.unmanaged === undefined || stageOf(state) === 'leaving');
    const mayStop = ownership === 'running' && isManaged;
    // A promoted instance is demoted first, and is stopped when the order is read again. `stopped` is the state
    // afterwards.
    if (mayStop && stops.has(key)) stopRoleFirst(state, group, 'stopped');
    if (mayStop && moves.has(key)) beginMigration(state, group);
    const offered = group.isShared ? starts.has(key) : peerStatementOf(state, group)?.ownership === 'offered';
    // The coordinator has seen that the start failed, and no longer offers the group.
    if (!offered && (ownership === 'startFailed' || ownership === 'offered')) withdrawOffer(state, group);
    if (offered) startIfPermitted(state, group);
  }
}
