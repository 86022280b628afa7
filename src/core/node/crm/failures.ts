/** Failures of resources on this node: counted once, where they happen, and told to the coordinator until they are forgotten. */

import { arm, disarm } from '../../base/timers.ts';
import { usPerMs } from '../../base/types.ts';
import { crmResource } from '../../config/crm-configuration.ts';
import { notInstalled, type Operation, type OperationResult } from '../agents.ts';
import type { CrmFailure } from '../crm-plan.ts';
import { findGroup } from '../groups/find-group.ts';
import { failuresMax, failureText } from '../ownership/crm-report.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import type { NodeState } from '../state.ts';
import { matchesResourceName } from './cleanup.ts';
import { type CrmState, noFailures, type OwnFailure } from './crm-state.ts';

const infinity = 1_000_000;
const expiryTimer = 'crm failure';
/** Where the agent gave no exit code: a generic error. */
const genericError = 1;

export function countFailure(
  state: NodeState,
  crm: CrmState,
  { group, action, intervalMs = 0 }: Pick<Operation, 'group' | 'action' | 'intervalMs'>,
  { exitCode, reason }: Pick<OperationResult, 'exitCode' | 'reason'>,
): void {
  const task = action === 'start' || action === 'stop' ? action : 'monitor';
  const isSame = (failure: { resource: string; task: string; intervalMs: number }): boolean =>
    failure.resource === group && failure.task === task && failure.intervalMs === intervalMs;
  const known = crm.failures.find(isSame);
  // Until something is done about it, a dead service is found dead again and again: that is one failure.
  if (known?.isPresent === true) return;
  const before = known?.count ?? 0;
  const isFatal = task === 'start' && state.options.crm?.isStartFailureFatal === true;
  const failure = {
    resource: group,
    task,
    intervalMs,
    exitCode: exitCode ?? genericError,
    ...(reason === undefined || reason === '' ? {} : { reason }),
    count: isFatal ? infinity : Math.min(infinity, before + 1),
    ...(task === 'monitor' ? { isPresent: true as const } : {}),
    lastUs: state.nowUs,
  } as const;
  crm.failures = [...crm.failures.filter((other) => !isSame(other)), failure].slice(-failuresMax);
}

/** Said by a probe: the resource is kept from this node. Nothing has failed that would count. */
export function noteProbe(state: NodeState, crm: CrmState, resource: string, result: OperationResult): void {
  const definition = crmResource(state.options.crm, resource);
  if (definition === undefined || definition.roleOf !== undefined) return;
  const others = crm.failures.filter((failure) => failure.resource !== resource || !isNotInstalledResult(failure));
  const { exitCode, reason } = result;
  const { call } = definition;
  const reported = { resource, task: 'monitor', intervalMs: 0, count: 0, lastUs: state.nowUs, call } as const;
  if (exitCode === notInstalled)
    crm.failures = [...others, { ...reported, exitCode, ...(reason ? { reason } : {}) }].slice(-failuresMax);
  else if (others.length < crm.failures.length) crm.failures = others;
}

const isNotInstalledResult = ({ task, intervalMs, exitCode, count }: OwnFailure): boolean =>
  task === 'monitor' && intervalMs === 0 && exitCode === notInstalled && count === 0;

export const isNotInstalled = ({ crm }: NodeState, key: string): boolean =>
  crm?.failures.some((failure) => failure.resource === key && isNotInstalledResult(failure)) === true;

/**
 * It has been started anew, or its monitor with this interval finds that it runs after all: what was found dead is no reason any
 * more, but still counts.
 */
export function markRecovered(crm: CrmState, resource: string, intervalMs?: number): void {
  const isOver = (failure: OwnFailure): boolean =>
    failure.isPresent === true &&
    failure.resource === resource &&
    (intervalMs === undefined || failure.intervalMs === intervalMs);
  if (!crm.failures.some(isOver)) return;
  crm.failures = crm.failures.map((failure) => {
    if (!isOver(failure)) return failure;
    const { isPresent: _, ...past } = failure;
    return past;
  });
}

/** The last part of a step: a daemon that is restarted puts nothing back where it has failed too often. */
export function recordFailures(state: NodeState): void {
  const { crm } = state;
  if (crm === undefined || (crm.failures.length === 0 && crm.failuresRecorded === noFailures)) return;
  const failures = JSON.stringify(crm.failures);
  if (failures === crm.failuresRecorded) return;
  crm.failuresRecorded = failures;
  const recordId = state.nextRecordId++;
  state.effects.push({ type: 'persist', recordId, name: 'crm-failures.json', content: `{"failures":${failures}}` });
}

/** Of a daemon of this boot; they hold on where its host is still there, and else they are over, on the disk as well. */
export function adoptFailures({ crm }: NodeState, recorded: readonly OwnFailure[], isHostThere: boolean): void {
  if (crm === undefined) return;
  if (isHostThere) crm.failures = recorded;
  crm.failuresRecorded = JSON.stringify(recorded);
}

/** What is older than the configuration lets it count goes by itself, unless the resource is still here, and dead. */
export function dropExpired({ options, nowUs, timers, groups }: NodeState, crm: CrmState): void {
  const isObsolete = ({ resource, call }: OwnFailure): boolean => {
    const definition = crmResource(options.crm, resource);
    // Whoever is configured by that name later begins anew.
    if (definition === undefined && options.crm !== undefined)
      return !isHeld(findGroup({ groups }, resource)?.ownership ?? 'stopped');
    return call !== undefined && definition?.call !== call;
  };
  if (crm.failures.some(isObsolete)) crm.failures = crm.failures.filter((failure) => !isObsolete(failure));
  const expiries = crm.failures.map(({ resource, isPresent, lastUs }) => {
    const timeoutMs = options.crm?.resources.find(({ id }) => id === resource)?.failureTimeoutMs;
    const isDead =
      isPresent === true && groups.some(({ key, ownership }) => key === resource && ownership === 'running');
    return timeoutMs === undefined || isDead ? Number.POSITIVE_INFINITY : lastUs + timeoutMs * usPerMs;
  });
  if (expiries.some((atUs) => atUs <= nowUs))
    crm.failures = crm.failures.filter((_, index) => expiries[index]! > nowUs);
  const nextUs = Math.min(...expiries.filter((atUs) => atUs > nowUs));
  if (Number.isFinite(nextUs)) arm(timers, expiryTimer, nextUs);
  else disarm(timers, expiryTimer);
}

/** Of one resource with all that belongs to it, or of all. */
export function clearCrmFailures(state: NodeState, resource?: string): void {
  const { crm } = state;
  if (crm === undefined) return;
  const isKept = ({ resource: key }: OwnFailure): boolean =>
    resource !== undefined && !matchesResourceName(state, key, resource);
  crm.failures = crm.failures.filter(isKept);
  if (resource !== undefined && state.options.crm === undefined)
    crm.deferredCleanups = [...new Set([...(crm.deferredCleanups ?? []), resource])].slice(-failuresMax);
}

/** Completes the cleanups that came before the configuration. */
export function finishCleanups(state: NodeState): void {
  const { crm } = state;
  if (crm?.deferredCleanups === undefined || state.options.crm === undefined) return;
  for (const resource of crm.deferredCleanups) clearCrmFailures(state, resource);
  crm.deferredCleanups = undefined;
}

/** Of what runs, and is degraded by the word of its agent: no failure that counts, but tools show it. */
export function degradedResults({ groups }: NodeState): OwnFailure[] {
  const found: OwnFailure[] = [];
  for (const { key, monitor } of groups)
    for (const { degraded } of monitor.watches) {
      if (degraded === undefined) continue;
      const { sinceUs, intervalMs, exitCode, reason } = degraded;
      const reported = { resource: key, task: 'monitor', intervalMs, exitCode, count: 0, lastUs: sinceUs } as const;
      found.push(reason === '' ? reported : { ...reported, reason });
    }
  return found;
}

export function ownFailures(state: NodeState, crm: CrmState): CrmFailure[] {
  const { nowUs } = state;
  return [...crm.failures, ...degradedResults(state)].map(({ lastUs, call: _, ...failure }) => ({
    ...failure,
    ageMs: Math.floor((nowUs - lastUs) / usPerMs),
  }));
}

/** In every step: how old a failure of the peer is counts from when it was heard of, and not from when somebody asks. */
export function trackPeerFailures(
  state: NodeState,
  crm: CrmState,
  reported: readonly Omit<CrmFailure, 'ageMs'>[] = [],
): void {
  if (reported.length > 0 || crm.peerFailureSeenUs.size > 0) peerFailures(state, crm, reported);
}

/** The peer tells no times: machines do not share a clock. Each failure is as old as this node knows of it. */
export function peerFailures(
  { nowUs }: NodeState,
  crm: CrmState,
  reported: readonly Omit<CrmFailure, 'ageMs'>[],
): CrmFailure[] {
  const texts = new Set(reported.map(failureText));
  for (const text of crm.peerFailureSeenUs.keys()) if (!texts.has(text)) crm.peerFailureSeenUs.delete(text);
  return reported.map((failure) => {
    const text = failureText(failure);
    const sinceUs = crm.peerFailureSeenUs.get(text) ?? nowUs;
    crm.peerFailureSeenUs.set(text, sinceUs);
    return { ...failure, ageMs: Math.floor((nowUs - sinceUs) / usPerMs) };
  });
}
