/**
 * Runs the commands that reach the node machine from the control sockets and the FIFO, such as standby, cleanup and
 * fence. step.ts calls `runCommand` for each `command` event. Every request gets a `reply` effect: a final one at once,
 * or an acceptance now and the final one when the work is done.
 *
 * The node machine is the daemon's pure state machine, which takes events and returns effects. A group is a line of
 * haresources, or one resource or Promoted role in crm mode. A manager holds the rules of one mode, haresources or crm.
 */

import type { Problem } from '../base/result.ts';
import type { Message } from '../transport/codec/message.ts';
import { endAlarm } from './alarms.ts';
import { askPeerToChange } from './attributes/attribute-exchange.ts';
import { changeAttribute } from './attributes/attributes.ts';
import { queryPeerClient } from './clients/client-queries.ts';
import { outdatePeer } from './clients/dopd.ts';
import { checkScriptMessage } from './clients/script-messages.ts';
import { forwardCleanup, matchesResourceName } from './crm/cleanup.ts';
import { hasFailedHere } from './crm/failures.ts';
import { cleanUpRemovedOnPeer } from './crm/removed-resources.ts';
import { setFailures } from './crm/set-failures.ts';
import { clearShutdownLocks } from './crm/shutdown-lock.ts';
import type { NodeCommand, NodeEvent } from './events.ts';
import { trustDevicesAgain } from './fencing/devices.ts';
import { orderFencing } from './fencing/order.ts';
import { confirmPeerOff } from './fencing/workflow.ts';
import { runOrForward } from './forwarded-commands.ts';
import { endBackOff } from './groups/back-off.ts';
import { clearLeftOut } from './groups/change.ts';
import { persistFailedStops, sendToGroup } from './groups/group-driver.ts';
import type { GroupState } from './groups/group-state.ts';
import { clearMonitorFailures } from './groups/monitor.ts';
import { noSuchGroup } from './groups/no-such-group.ts';
import { probeAfterFailedStop } from './groups/probe.ts';
import { probeAfterCleanup } from './groups/reprobe.ts';
import { type Manager, replyToCommand } from './manager.ts';
import { endWaits } from './recovery/placement.ts';
import { type NodeState, stageOf } from './state.ts';
import { traitsOf } from './traits.ts';

type CommandEvent = Extract<NodeEvent, { type: 'command' }>;

/** The authors of the cleanups that follow a repair. They leave the failure in the verdict, and the moves in the ledger. */
export const repairAuthors = { readiness: 'the readiness check', host: 'the probe of the host' } as const;
export const isRepairAuthor = (who: unknown): boolean => Object.values<unknown>(repairAuthors).includes(who);

export function runCommand(state: NodeState, event: CommandEvent, manager: Manager): void {
  const { command, requestId, who } = event;
  switch (command.verb) {
    case 'standby':
    case 'takeover':
      // Haresources mode hands groups over, whereas crm mode switches the standby of this node on or off.
      return manager.move(state, command, requestId);
    case 'cleanup':
      // `reprobe` is a refresh: it also ends the locks that `shutdown-lock` has put on the resource.
      if (command.reprobe === true) clearShutdownLocks(state, command.group);
      // In crm mode the cleanup is sent to the peer too. The result is true if it was meant for the peer alone.
      if (forwardCleanup(state, command)) return replyToCommand(state, requestId, undefined);
      return cleanup(state, command, requestId, who, manager);
    case 'failures':
      // Sets a fail count, in crm mode.
      return replyToCommand(state, requestId, setFailures(state, command));
    case 'unmanage':
    case 'setStandby':
    case 'manage':
      return replyToCommand(state, requestId, runOrForward(state, command, who));
    case 'confirmOff':
      return confirmPeerOff(state, command, requestId, who);
    case 'fence':
      return orderFencing(state, command, requestId, who);
    case 'acknowledgeSplit':
      return acknowledgeSplit(state, requestId);
    case 'outdatePeer':
      // DRBD asks that the peer's copy be marked as outdated.
      return outdatePeer(state, command.resource, command.timeoutMs, requestId);
    case 'askClient':
      // `cl_status clientstatus` asks whether a Heartbeat client, such as ipfail, runs on the peer.
      return queryPeerClient(state, command.client, requestId);
    case 'attribute':
      return changeAttributeOn(state, command, requestId);
    case 'say':
      // A script's own message is sent to the cluster, for the hooks.
      return sendScriptMessage(state, command.message, requestId);
  }
}

/**
 * Clears the failures on this node. If the peer is down after a failed stop, the cleanup also confirms that the group
 * no longer runs there. Without `key`, it applies to all groups. `who` names the administrator. A group's `ownership`
 * is its state on this node.
 */
export function cleanup(
  state: NodeState,
  { group: key, reprobe }: Pick<Extract<NodeCommand, { verb: 'cleanup' }>, 'group' | 'reprobe'>,
  requestId: number,
  who: string,
  manager: Manager,
): void {
  const groups = state.groups.filter(
    (group) => key === undefined || matchesResourceName(state, group.configuration.key, key),
  );
  // Only an administrator has checked that a resource is no longer running.
  const isByHand = !isRepairAuthor(who);
  const isRemovedOnPeer = isByHand && cleanUpRemovedOnPeer(state, key);
  // A node without a CIB cannot know which names exist, and may have failures from a previous daemon.
  if (groups.length === 0 && !isRemovedOnPeer && key !== undefined && state.options.awaitsCib !== true) {
    replyToCommand(state, requestId, noSuchGroup(state, key));
    return;
  }
  let stopFailedAtPeerKey: string | undefined;
  for (const group of groups) {
    const ownership = group.ownership;
    clearMonitorFailures(state, group);
    group.retry = undefined;
    // Repeated failures delay the next start or stop. After a cleanup, both may be tried at once.
    for (const action of ['start', 'stop'] as const) endBackOff(state, group, action);
    // The event `cleanup` forgets a failed start, and repeats a failed stop.
    if (isByHand && ownership === 'stopFailed' && hasReliableMonitor(state, group)) probeAfterFailedStop(state, group);
    else if (ownership === 'startFailed' || ownership === 'stopFailed') sendToGroup(state, group, { type: 'cleanup' });
    // Resources that a reload added, but whose start failed, get another attempt.
    clearLeftOut(state, group);
    // The administrator may have repaired, started or stopped a failed resource by hand, or installed its software.
    if (reprobe === true || hasFailedHere(state, group)) probeAfterCleanup(state, group);
    if (ownership === 'stopped' && state.peer.presence === 'up' && group.stopFailedAtPeer)
      stopFailedAtPeerKey = group.configuration.key;
    // The peer's failed stop blocks a start here. The administrator's confirmation lifts that block.
    if (isByHand && state.peer.presence !== 'up' && group.stopFailedAtPeer) group.confirmedStoppedBy = who;
    // The two address alarms say that another host answered for the address, before or after its start.
    for (const code of ['group-stop-failed', 'address-in-use', 'address-shared'])
      endAlarm(state, code, group.configuration.key);
  }
  manager.clearFailures(state, key);
  if (isByHand)
    endWaits(
      state,
      groups.map((group) => group.key),
    );
  // A full cleanup also enables the fence devices that were disabled after a false confirmation.
  if (key === undefined) trustDevicesAgain(state);
  // These alarms say that a failed stop prevented a shutdown, and that the resources were stopped because the daemon
  // was dead or hung.
  endAlarm(state, 'leave-refused');
  endAlarm(state, 'guardian-acted');
  // The file of failed stops is rewritten, so that the next daemon does not restore those that were just cleared.
  persistFailedStops(state);
  state.effects.push({
    type: 'log',
    level: 'notice',
    message: { code: 'cleanup-done', fields: { group: key ?? 'all', who } },
  });
  // While the peer is up, only the peer can confirm that the group has stopped.
  const problem = { code: 'cleanup-at-peer', fields: { group: stopFailedAtPeerKey ?? '', peer: state.options.peer } };
  // In crm mode the peer has been sent the same cleanup, so the administrator need not repeat it there.
  const isForwarded = traitsOf(state).forwardsCleanup(state);
  replyToCommand(state, requestId, stopFailedAtPeerKey === undefined || isForwarded ? undefined : problem);
}

/**
 * Returns whether a probe can establish that the resource has stopped, so that the failed stop need not be repeated.
 * That needs an agent of crm mode (the kind `call`). A Promoted role (`roleOf` names its instance) cannot be probed by
 * itself.
 */
function hasReliableMonitor(state: NodeState, { configuration: { resources, roleOf } }: GroupState): boolean {
  return (
    traitsOf(state).probesOnCleanup(state) && roleOf === undefined && resources.every(({ kind }) => kind === 'call')
  );
}

/** Changes an attribute of this node, or forwards the change to the peer. Only a node itself writes its attributes. */
function changeAttributeOn(
  state: NodeState,
  { verb: _, node, ...change }: Extract<NodeCommand, { verb: 'attribute' }>,
  requestId: number,
): void {
  const { self, peer } = state.options;
  if (node === undefined || node === self) {
    const changed = changeAttribute(state, change);
    return replyToCommand(state, requestId, changed.ok ? undefined : changed.problem);
  }
  if (node !== peer)
    return replyToCommand(state, requestId, { code: 'node-unknown', fields: { node, nodes: `${self} ${peer}` } });
  if (state.peer.presence !== 'up')
    return replyToCommand(state, requestId, { code: 'attribute-node-not-there', fields: { node, name: change.name } });
  askPeerToChange(state, change);
  replyToCommand(state, requestId, undefined);
}

/** Clears the record of a past split brain, which the status shows until an administrator acknowledges it. */
function acknowledgeSplit(state: NodeState, requestId: number): void {
  state.split = undefined;
  const recordId = state.nextRecordId++;
  state.effects.push({ type: 'persist', recordId, name: 'split.json', content: JSON.stringify({ groups: [] }) });
  replyToCommand(state, requestId, undefined);
}

function sendScriptMessage(state: NodeState, message: Message, requestId: number): void {
  const problem = stageOf(state) === 'left' ? notAMember(state) : checkScriptMessage(message);
  if (problem === undefined) state.effects.push({ type: 'send', message });
  replyToCommand(state, requestId, problem);
}

const notAMember = (state: NodeState): Problem => ({ code: 'not-a-member', fields: { stage: stageOf(state) } });
