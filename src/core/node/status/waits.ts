/**
 * Explains why a group that runs nowhere is not started, and names the command that ends the wait. These reasons come
 * before the scheduler's, which knows neither the witness nor the state of the fencing. docs/operate/recovery.md lists the
 * waits that only a person can end.
 */
import { crmResource, instanceOf } from '../../config/crm-configuration.ts';
import type { LeaseView, TakeoverAbility } from '../../lease/view.ts';
import { hasAlarm } from '../alarms.ts';
import { fencePhaseOf } from '../fencing/fencing-state.ts';
import { canAttempt } from '../fencing/power.ts';
import { fencesUnheardPeer } from '../fencing/unheard-peer.ts';
import type { GroupState } from '../groups/group-state.ts';
import { isUnmanaged } from '../groups/maintenance.ts';
import { awaitsRejoin, isLinkOneWay } from '../membership/one-way-link.ts';
import { hasWaitedForPeer, isPeerUnresponsive } from '../membership/unresponsive-peer.ts';
import { isStalePeerAlive } from '../ownership/facts.ts';
import { isGuardianStoppingAll } from '../ownership/peer-guardian.ts';
import { isInStandby, isPeerInStandby } from '../standby-state.ts';
import { type NodeState, needsProof, stageOf, waitsUntilUs } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { waitForWitness } from './witness-protection.ts';

/** Both are clauses for the message `condition-nowhere`. */
export interface Wait {
  readonly reason: string;
  readonly remedy: string;
}

const untilTakeover: string = 'Wait. This node then takes over by itself';

export function waitOf(state: NodeState, group: GroupState): Wait | undefined {
  const { peer, crm } = state.options;
  if (crm?.maintenance?.isClusterWide === true && crm.maintenance.nodes.length > 1)
    return {
      reason: 'nothing is started in maintenance mode',
      remedy: 'When you are done, run "pairbeat maintenance off"',
    };
  if (isInStandby(state) && (state.peer.presence !== 'up' || isPeerInStandby(state))) {
    const { self } = state.options;
    const reason = isPeerInStandby(state) ? 'both nodes are in standby' : `${self} is in standby`;
    return { reason, remedy: `Run "pairbeat online ${self}"` };
  }
  const forPeer = waitForPeer(state);
  if (forPeer !== undefined || !group.stopFailedAtPeer || state.peer.presence === 'up') return forPeer;
  return {
    reason: `its stop failed on ${peer}, where it may still run`,
    remedy: `Make sure that it has stopped there, then run "pairbeat cleanup ${instanceOf(group.key)}" on this node`,
  };
}

/** Returns the command that makes the group managed on this node, or `undefined` if it is managed. */
export function commandToManage(state: NodeState, group: GroupState): string | undefined {
  const { self, crm } = state.options;
  if (group.unmanaged !== undefined) return `pairbeat manage ${group.key}`;
  if (!isUnmanaged(state, group)) return undefined;
  const id = instanceOf(group.key).replace(/:\d+$/, '');
  if (crmResource(crm, group.key)?.isInMaintenance === true) return `crm resource maintenance ${id} off`;
  if (crm?.maintenance?.nodes.includes(self) !== true) return `crm resource manage ${id}`;
  const isModeOn = crm.maintenance.isClusterWide === true && crm.maintenance.nodes.length > 1;
  return isModeOn ? 'pairbeat maintenance off' : `crm node ready ${self}`;
}

function waitForPeer(state: NodeState): Wait | undefined {
  const { lease, fencing, options, peer } = state;
  if (state.rejoinAsked && stageOf(state) === 'paused')
    return {
      reason: 'this node must write to its disk before it can rejoin',
      remedy: 'If this lasts, repair the disk of its state directory',
    };
  if (peer.presence === 'up' && peer.notReceivingSinceUs !== undefined && needsProof(state) && !isStalePeerAlive(state))
    return waitForUnhearingPeer(state);
  if (isBehindOneWayLink(state) && !needsProof(state)) return waitBehindOneWayLink(state);
  if (peer.presence === 'up' || isStalePeerAlive(state)) return undefined;
  const isPeerExcluded = fencing.proof !== undefined || peer.presence === 'left' || isGuardianStoppingAll(state);
  if (lease?.isValid !== false && (isPeerExcluded || !needsProof(state))) return undefined;
  if (lease?.abstains === 'carrier')
    return {
      reason: 'this node has no carrier, so it reaches neither its peer nor the witness',
      remedy: 'Check its cables and the switch',
    };
  // The node leaves the vote alone because it could not serve, so the reason for that is the useful one.
  if (lease?.abstains === 'placement' || lease?.abstains === 'failures') return undefined;
  const byWitness = lease && waitForVote(state, lease);
  if (byWitness !== undefined || isPeerExcluded) return byWitness;
  if (fencePhaseOf(fencing) === 'idle' && peer.presence === 'never' && !fencesUnheardPeer(state))
    return untilConfirmed(state, `this node has started alone, and ${options.peer} may be serving or have newer data`);
  if (!canAttempt(state) || fencing.lastFailure !== undefined)
    return untilConfirmed(state, `${options.peer} is lost and could not be fenced, so it may still be serving`);
  return untilConfirmed(state, `${options.peer} is lost, and has not been fenced yet`, 'Wait for the fencing');
}

/** `confirm-off` refuses a peer whose packets arrive, so the peer must first be powered off. */
function waitForUnhearingPeer(state: NodeState): Wait {
  const { lease, options } = state;
  const { peer } = options;
  const [reason, repair] = awaitsRejoin(state)
    ? [`${peer} cannot rejoin until it can write to its disk`, 'Repair that disk']
    : [`${peer} does not hear this node`, 'Repair the links'];
  const isEnforced = lease?.ability === 'watchdog' || lease?.ability === 'lifetime';
  const isWaiting =
    lease?.hasVote === true && (isEnforced || waitForWitness(state, lease) === 'protection-alone-waiting');
  if (isWaiting && isPeerUnresponsive(state))
    return { reason: `${reason}, and its lease has not ended yet`, remedy: untilTakeover };
  return untilConfirmed(state, reason, `${repair}, or power ${peer} off`);
}

function isBehindOneWayLink(state: NodeState): boolean {
  if (isStalePeerAlive(state)) return false;
  if (state.peer.presence === 'up') return isLinkOneWay(state);
  return hasAlarm(state, 'peer-does-not-hear-us') && state.nowUs < waitsUntilUs(state);
}

/** Without fencing, such a peer takes this node for dead, and starts a resource as soon as its own settings permit it. */
function waitBehindOneWayLink(state: NodeState): Wait {
  const { peer } = state.options;
  const online = traitsOf(state).explainsIdleResources
    ? ` If ${peer} is in standby, run "crm node online ${peer}" there.`
    : '';
  return {
    reason: `${peer} does not hear this node, and may run or start it`,
    remedy: `Repair the links.${online} To serve from this node, run "systemctl stop heartbeat" on ${peer}`,
  };
}

const missingVoteReasons: Partial<Record<TakeoverAbility, string>> = {
  ceded: 'this node had ceded its vote to it, so it may be serving or have newer data',
  unreachable: 'the witness does not answer either',
  outvoted: 'the witness names it as the survivor, so it may be serving or have newer data',
  unrecorded: 'the witness has lost its record of this pair',
  unconfirmed: 'the witness that answers is not the one that the nodes have agreed on',
};

function waitForVote(state: NodeState, lease: LeaseView): Wait | undefined {
  const { peer } = state.options;
  switch (waitForWitness(state, lease)) {
    case undefined:
      return undefined;
    case 'protection-alone-waiting':
      return { reason: `the lease of ${peer} has not ended yet`, remedy: untilTakeover };
    case 'protection-alone-unenforced':
      return untilConfirmed(state, `${peer} is not heard, and nothing shows that its resources have ended`);
    default: {
      const cause = missingVoteReasons[lease.ability] ?? "this node does not have the witness's vote";
      const first = asksAfterInitdead(state, lease)
        ? 'Wait until initdead has passed. This node then asks the witness'
        : undefined;
      return untilConfirmed(state, `${peer} is not heard, and ${cause}`, first);
    }
  }
}

/** Only a witness that remembers the last survivor decides for a node that has started alone. */
function asksAfterInitdead(state: NodeState, lease: LeaseView): boolean {
  const isWaiting = state.peer.presence === 'never' && !hasWaitedForPeer(state);
  const canDecide = state.options.witness?.keepsState === true;
  return isWaiting && canDecide && waitForWitness(state, lease) === 'protection-alone-asking';
}

function untilConfirmed(
  { options: { peer } }: NodeState,
  reason: string,
  first = `Start ${peer}, or repair the links to it`,
): Wait {
  return { reason, remedy: `${first}. If you are sure that ${peer} is off, run "pairbeat confirm-off ${peer} --yes"` };
}
