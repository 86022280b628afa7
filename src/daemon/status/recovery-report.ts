/** Shows each wait of the arbiter, with its end and the command that ends it. */

import type { Problem } from '../../core/base/result.ts';
import { usPerMs, usPerSecond } from '../../core/base/types.ts';
import { standingOf } from '../../core/checks/standing.ts';
import { instanceOf } from '../../core/config/crm-configuration.ts';
import type { Placement } from '../../core/node/crm-plan.ts';
import { canFenceLivePeer } from '../../core/node/fencing/sick-peer.ts';
import { findGroup } from '../../core/node/groups/find-group.ts';
import { isInTransit } from '../../core/node/recovery/cases.ts';
import { checksOn, complaintsAbout } from '../../core/node/recovery/complaint.ts';
import { entryOf, nextFailbackUs, nextMoveUs } from '../../core/node/recovery/ledger.ts';
import { placementsIn } from '../../core/node/recovery/placement.ts';
import {
  type Case,
  isLeftOnSickHost,
  type LedgerEntry,
  otherSide,
  type Service,
  type Side,
  sides,
} from '../../core/node/recovery/recovery-state.ts';
import { holdsAny, serviceOf, servicesOf } from '../../core/node/recovery/services.ts';
import { isOwnerOf, type NodeState } from '../../core/node/state.ts';
import { describe, describeWithAdvice } from '../../messages/catalogue.ts';
import { moveObstacles } from '../../messages/sick-hosts.ts';
import type { Outlook } from '../../ports/outlook.ts';
import type { VerdictReason } from '../../protocol/cluster-model.ts';
import type { GroupReport, StatusReport } from '../../protocol/status.ts';

const notesMax = 4;

const minutesUntil = (endUs: number, nowUs: number): number =>
  Math.max(1, Math.ceil((endUs - nowUs) / (60 * usPerSecond)));

const pauseOf = (node: NodeState, { id, ledgerKey }: Service, nowUs: number): Problem['fields'] => ({
  group: id,
  count: entryOf(node, ledgerKey)?.count ?? 0,
  minutes: minutesUntil(nextMoveUs(node, ledgerKey), nowUs),
});

/** Of the services that share an entry of the ledger, an administrator knows a group better than a role. */
const serviceWith = (node: NodeState, key: string): Service | undefined =>
  servicesOf(node).find(({ ledgerKey, isRole }) => ledgerKey === key && !isRole) ?? serviceOf(node, key);

const waitReasons = ['stall', 'restarting', 'no-better-host', 'cannot-stop', 'moved-too-often'];

/** Returns what keeps the peer of the node `from` from serving these groups. */
type Obstacles = (keys: readonly string[], from: string) => readonly (Problem | undefined)[];
type Wait = readonly [one: Case, service: Service, reason: string, obstacle?: Problem];

/** Returns the cases in which a service stays where it fails. `cannot-stop` is also the reason of a fencing. */
function waitsIn(node: NodeState, obstacles?: Obstacles): Wait[] {
  return [...(node.recovery?.cases.values() ?? [])].flatMap((one): Wait[] => {
    const { side, source, reason = '' } = one;
    // The first pause that ends lets all services leave a sick host.
    const [key = ''] = one.moving
      .flatMap((each) => serviceOf(node, each)?.ledgerKey ?? [])
      .sort((left, right) => nextMoveUs(node, left) - nextMoveUs(node, right));
    const service = serviceWith(node, key);
    if (service === undefined) return [];
    // The arbiter knows the peer's standby and constraints only for a sick host.
    const mayBeBlocked =
      reason === 'no-better-host' ||
      (source !== 'host' && ['better-host', 'moved-too-often'].includes(reason) && !isInTransit(node, one));
    const found = mayBeBlocked && node.peer.presence === 'up' ? obstacles?.(service.together, node.options[side]) : [];
    // A move needs no witness, but a sick host is left only for a peer that would also survive its loss.
    const lacksOnlyWitness =
      source === 'host' && found?.length && found.every((each) => each?.code === 'survival-no-lease');
    const obstacle = lacksOnlyWitness
      ? { code: 'move-lacks-witness', fields: { node: node.options[side], other: node.options[otherSide(side)] } }
      : found?.find((each) => each && Object.hasOwn(moveObstacles, each.code));
    if (obstacle !== undefined) return [[one, service, 'no-better-host', obstacle]];
    // `cannot-stop` is also the reason of a fencing.
    const isFencing = reason === 'cannot-stop' && canFenceLivePeer(node);
    return waitReasons.includes(reason) && !isFencing ? [[one, service, reason]] : [];
  });
}

/** Returns how certain it is that the end of the pause fences that host. */
function fencingOf(node: NodeState, side: Side): string {
  if (!isLeftOnSickHost(node.recovery, side) || !canFenceLivePeer(node)) return '';
  return complaintsAbout(node, side).get(`${side} host`)?.stop === 'likely' ? 'may' : 'will';
}

/** Returns whether the reason reports the trouble of this case. */
function reports(node: NodeState, { side, source, moving }: Case, { state, code, subject }: VerdictReason): boolean {
  if (source === 'host') return code === 'host-sick';
  const service = serviceOf(node, moving[0]!)!;
  if (source === 'check')
    return subject === `${standingOf(checksOn(node, side), service, true).troubled[0]?.[0]} on ${node.options[side]}`;
  const names = service.keys.flatMap((key) => [
    instanceOf(key),
    ...(findGroup(node, key)?.configuration.resources.map(({ written }) => written) ?? []),
  ]);
  return code === 'agent-finding' && state === 'down' && names.includes(subject ?? '');
}

/**
 * Adds each wait to the reason that reports its trouble, or else as a reason of its own. The code and the text of a reason
 * stay as they are, because scripts and alerts recognize it by them.
 */
export function withWaits(
  node: NodeState,
  nowUs: number,
  found: readonly VerdictReason[],
  obstacles?: Obstacles,
): VerdictReason[] {
  const reasons = [...found];
  for (const [one, service, reason, obstacle] of waitsIn(node, obstacles)) {
    const { side, source, cause } = one;
    const waitsUntilUs = reason === one.reason ? one.waitsUntilUs : undefined;
    const [here, other] = [node.options[side], node.options[otherSide(side)]];
    const endUs = reason === 'moved-too-often' ? nextMoveUs(node, service.ledgerKey) : waitsUntilUs;
    const remainingMs = Math.max(0, Math.round(((endUs ?? nowUs) - nowUs) / usPerMs));
    const fields = {
      ...pauseOf(node, service, nowUs),
      ...{ cause, node: here, other, stalled: source === 'host' ? other : here },
      seconds: Math.max(1, Math.ceil(remainingMs / 1000)),
      restartMinutes: endUs === undefined ? '' : minutesUntil(endUs, nowUs),
      obstacle: obstacle?.code ?? (node.peer.presence === 'up' ? 'unfit' : 'absent'),
      reason: obstacle?.fields['reason'] ?? '',
      fencing: fencingOf(node, side),
    };
    const wait = { reason, ...(endUs !== undefined && reason !== 'no-better-host' && { remainingMs }) };
    const { what, advice: usual } = describe({ code: `wait-${reason}`, fields });
    const advice = `${what} ${(obstacle && describe(obstacle).advice) || usual}`;
    const at = reasons.findIndex((each) => each.wait === undefined && reports(node, one, each));
    const code = 'recovery-waits';
    const known = reasons[at];
    if (known === undefined)
      reasons.push({
        state: 'degraded',
        code,
        subject: service.id,
        text: describe({ code, fields }).what,
        advice,
        wait,
      });
    // The advice for a sick host would promise a move.
    else reasons[at] = { ...known, wait, advice: source === 'check' ? `${advice} ${known.advice}`.trim() : advice };
  }
  return reasons;
}

const leftProblem = ({ id }: Service, { node, cause }: NonNullable<LedgerEntry['left']>): Problem => ({
  code: 'recovery-left',
  fields: { group: id, node, cause },
});

/** Returns the nodes to which a service does not return before a cleanup. */
export const recoveryProblems = (node: NodeState): Problem[] =>
  [...(node.recovery?.ledger ?? [])].flatMap(([key, { left }]) => {
    const service = serviceWith(node, key);
    return left && service ? [leftProblem(service, left)] : [];
  });

/** The checks of this node have alarms. */
export const failedPeerChecks = (node: NodeState): Problem[] =>
  [...(checksOn(node, 'peer')?.checks ?? [])].flatMap(([check, { state, reason: cause }]) =>
    state !== 'unknown' && cause ? { code: 'check-failed', fields: { check, node: node.options.peer, cause } } : [],
  );

/** The codes of `knownFault`. The node still starts the resource, so they must not keep a rescue from it. */
export const knownFaultCodes: readonly (string | undefined)[] = ['recovery-left', 'check-failed'];

/** Returns why the resource would probably not serve on that node, although it would start there. */
export function knownFault(node: NodeState, key: string, name: string): Problem | undefined {
  const service = node.recovery && serviceOf(node, key);
  if (service === undefined) return undefined;
  const { left } = entryOf(node, service.ledgerKey) ?? {};
  if (left?.node === name) return leftProblem(serviceWith(node, service.ledgerKey) ?? service, left);
  const { troubled } = standingOf(checksOn(node, name === node.options.self ? 'self' : 'peer'), service, true);
  const [check, entry] = troubled.find(([, { state, weight }]) => state === 'failing' && weight === 0) ?? [];
  return check ? { code: 'check-failed', fields: { check, node: name, cause: entry?.reason ?? '' } } : undefined;
}

/** Returns the waits during which everything works. */
export function recoveryNotes(node: NodeState, nowUs: number, outlook?: Outlook): Pick<StatusReport, 'recoveryNotes'> {
  if (node.recovery === undefined) return {};
  const shown = waitsIn(node).flatMap(([, { id }, reason]) => (reason === 'moved-too-often' ? id : []));
  const wouldFailBack = (key: string): boolean =>
    node.crm === undefined
      ? node.options.autoFailback && holdsAny(node, isOwnerOf(node, findGroup(node, key)!) ? 'peer' : 'self', [key])
      : outlook?.heldBack?.includes(key) === true;
  const paused = [...node.recovery.ledger.keys()].flatMap((key) => {
    const service = serviceWith(node, key);
    const [endUs, isPaused] = [nextFailbackUs(node, key), nowUs < nextMoveUs(node, key)];
    if (service === undefined || shown.includes(service.id)) return [];
    const failbackMinutes = nowUs < endUs && service.together.some(wouldFailBack) ? minutesUntil(endUs, nowUs) : '';
    const fields = { ...pauseOf(node, service, nowUs), failbackMinutes };
    return isPaused || failbackMinutes ? { code: isPaused ? 'recovery-paused' : 'recovery-stays', fields } : [];
  });
  const placementOf = placementsIn(node);
  const isHeldOff = (placement?: Placement): boolean => placement?.kind === 'hold' && placement.source === 'host';
  const held = sides
    .filter(
      (side) => node.peer.presence === 'up' && servicesOf(node).some((one) => isHeldOff(placementOf?.(one, side))),
    )
    .map((side) => ({ code: 'recovery-held', fields: { node: node.options[side] } }));
  const notes = [...held, ...paused].slice(0, notesMax).map(describeWithAdvice);
  return notes.length === 0 ? {} : { recoveryNotes: notes };
}

/** Says for a line of haresources what speaks against each node. In crm mode the planner explains that instead. */
export function checkTroubles(node: NodeState): (key: string) => Pick<GroupReport, 'checks'> {
  const placementOf = node.crm === undefined ? placementsIn(node) : undefined;
  return (key) => {
    const service = placementOf && serviceOf(node, key);
    const causes = sides.flatMap((side) => {
      const cause = service && placementOf(service, side)?.cause;
      return cause === undefined ? [] : [[node.options[side], cause]];
    });
    return causes.length === 0 ? {} : { checks: Object.fromEntries(causes) };
  };
}
