/**
 * Lists the renamed properties and values of `NodeState`, the daemon's whole decision state. A checkpoint is a copy of
 * that state in the journal, from which `pairbeat replay` starts. The names are only data here. The list exists so that
 * the checkpoints of older journals still restore and their digests can still be compared (checkpoint.ts applies the
 * list, with the functions of renaming.ts).
 *
 * To rename a field, append one line. Never change, reorder or remove a released line: a checkpoint records how many
 * lines existed when it was written, and only the later ones are applied to it, in order. So `in` uses the names that
 * were current when its line was added. Lines under `options` also apply to the settings of a recorded `reconfigure`
 * event. Other events and all effects keep their recorded names for ever (`../recorded-names.ts`).
 *
 * Examples:
 *   { in: 'peer', from: 'old', to: 'new' }                        renames a property
 *   { in: 'groups.*.monitor', from: 'old', to: 'part.new' }       moves it into a sub-object, for every group
 *   { in: 'handover', property: 'phase', from: 'old', to: 'new' } renames a string value
 */
import type { Rename } from './renaming.ts';

export const formerNames: readonly Rename[] = [
  { in: '', from: 'life', to: 'membership' },
  { in: '', from: 'reportSaid', to: 'published.report' },
  { in: '', from: 'reportContent', to: 'published.reportContent' },
  { in: '', from: 'listsSaid', to: 'published.listsDigest' },
  { in: '', from: 'listsAtVersion', to: 'published.listsVersion' },
  { in: '', from: 'ackSent', to: 'published.ack' },
  { in: '', from: 'digestSent', to: 'published.configurationDigest' },
  { in: '', from: 'holdSent', to: 'published.heldClasses' },
  { in: '', from: 'statusSent', to: 'published.status' },
  { in: '', from: 'addressesSent', to: 'published.addresses' },
  { in: '', from: 'attributesSent', to: 'published.attributes' },
  { in: '', from: 'peerStatusTold', to: 'published.peerStatus' },
  { in: '', from: 'marksRecorded', to: 'persisted.takenUnfenced' },
  { in: '', from: 'stuckRecorded', to: 'persisted.stopFailedAtPeer' },
  { in: '', from: 'unmanagedRecorded', to: 'persisted.unmanaged' },
  { in: 'groups.*', from: 'marked', to: 'takenUnfenced' },
  { in: 'groups.*', from: 'operatorWord', to: 'confirmedStoppedBy' },
  { in: 'groups.*', from: 'stuckAtPeer', to: 'stopFailedAtPeer' },
  { in: 'groups.*', from: 'isAway', to: 'isSentToPeer' },
  { in: 'groups.*', from: 'claimedAtVersion', to: 'heldAtVersion' },
  { in: 'groups.*', from: 'goesOn', to: 'awaitsPeerReload' },
  { in: 'groups.*', from: 'told', to: 'notifyVariables' },
  { in: 'groups.*', from: 'isLeftAlone', to: 'isMonitorSuspended' },
  { in: 'groups.*', from: 'lettingGoOf', to: 'releasedProbeResult' },
  { in: 'groups.*', from: 'found', to: 'probe' },
  { in: 'groups.*', from: 'isComing', to: 'isArriving' },
  { in: 'groups.*', from: 'going', to: 'beingRemoved' },
  { in: 'groups.*', from: 'downBehind', to: 'stoppedDependents' },
  ...probeResultRenames('groups.*', 'releasedProbeResult'),
  { in: 'groups.*.probe', from: 'asked', to: 'pending' },
  { in: 'groups.*.probe', from: 'told', to: 'isReported' },
  { in: 'groups.*.probe', from: 'keeps', to: 'keepsHere' },
  { in: 'groups.*.probe', from: 'isStuck', to: 'followsFailedStop' },
  { in: 'groups.*.probe', from: 'lookAgainUs', to: 'nextProbeUs' },
  { in: 'groups.*.probe.pending.*', from: 'again', to: 'isRetry' },
  { in: 'groups.*.monitor.watches.*', from: 'said', to: 'lastResult' },
  { in: 'groups.*.monitor.watches.*', from: 'saidUs', to: 'lastResultUs' },
  { in: 'groups.*.monitor.watches.*', from: 'askedUs', to: 'checkedUs' },
  { in: 'groups.*.monitor.watches.*', from: 'answers', to: 'resultCount' },
  { in: 'groups.*.monitor.watches.*', from: 'turns', to: 'lastRunUs' },
  { in: 'groups.*.monitor', from: 'asking', to: 'recheck' },
  { in: 'groups.*.monitor.recheck', from: 'of', to: 'indexes' },
  { in: 'crm', from: 'givenUp', to: 'abortedPlan' },
  { in: 'crm', from: 'owed', to: 'plansToNotify' },
  { in: 'crm', from: 'judgedLife', to: 'fenceListGeneration' },
  { in: 'crm', from: 'leftAlone', to: 'suspendedMonitors' },
  { in: 'crm', from: 'callsOf', to: 'callsGeneration' },
  { in: 'crm', from: 'heardUs', to: 'peerFailureSeenUs' },
  { in: 'crm', from: 'waiting', to: 'shutdownLocks' },
  { in: 'crm', from: 'asked', to: 'pendingQuestion' },
  ...reportRenames('peer.report'),
  ...reportRenames('peer.overheard'),
  ...reportRenames('published.report'),
  { in: '', from: 'rest', to: 'idle' },
  { in: 'options', from: 'unmanaged', to: 'awaitsCib' },
  { in: 'ownAddresses', from: 'told', to: 'cached' },
  { in: 'attributes', from: 'telling', to: 'outgoing' },
  { in: 'attributes', from: 'heard', to: 'incoming' },
  { in: 'carrier', from: 'outlook', to: 'reachability' },
  { in: 'reach', from: 'classicCount', to: 'heartbeat3Count' },
  { in: 'reach', from: 'classicTold', to: 'heartbeat3CountSent' },
  { in: 'peer', from: 'deafSinceUs', to: 'notReceivingSinceUs' },
  { in: 'peer', from: 'deafReportedUs', to: 'notReceivingReportedUs' },
  { in: 'peer', from: 'deafSteadilyUs', to: 'notReceivingForUs' },
  { in: 'peer', from: 'classic', to: 'heartbeat3' },
  { in: 'peer', from: 'overheard', to: 'latestReport' },
  { in: 'fencing', from: 'word', to: 'confirmation' },
  { in: 'fencing', from: 'wordTold', to: 'publishedReportKey' },
  { in: 'fencing', from: 'peerSaid', to: 'peerReportText' },
  { in: 'fencing', from: 'peerWord', to: 'peerReport' },
  { in: 'fencing', from: 'wishId', to: 'selfFenceRequestId' },
  { in: 'fencing', from: 'calledBack', to: 'cancelled' },
  { in: 'fencing', from: 'struck', to: 'lastFenced' },
  { in: 'fencing', from: 'livedThrough', to: 'survivedGeneration' },
  { in: 'fencing', from: 'lookUs', to: 'nextPowerPollUs' },
  { in: 'fencing', from: 'looks', to: 'powerPolls' },
  { in: 'fencing', from: 'isPeerToEnd', to: 'mustFencePeer' },
  { in: 'fencing.cancelled', from: 'told', to: 'isReported' },
  { in: 'fencing.confirmation', from: 'strikesAfter', to: 'attemptsBeforeInsisting' },
  { in: 'attributes.outgoing', from: 'said', to: 'sent' },
  { in: 'attributes.outgoing', from: 'isThere', to: 'isPeerMember' },
  { in: 'peer.heartbeat3', from: 'startingSaidUs', to: 'startingSentUs' },
  { in: 'peer.heartbeat3', from: 'lettingGo', to: 'releasing' },
  { in: '', from: 'stuckUnnamed', to: 'deferredFailedStops' },
  { in: 'options.crm', from: 'lettingGo', to: 'stopOrder' },
  { in: 'options.crm.stopOrder.*', from: 'restsOn', to: 'dependsOn' },
  { in: 'formerOrder.*', from: 'restsOn', to: 'dependsOn' },
  { in: 'options.crm.resources.*', from: 'rivals', to: 'exclusiveWith' },
  { in: 'options.crm.resources.*', from: 'isSwitchedOff', to: 'isDisabled' },
  { in: 'options.groups.*', from: 'rivals', to: 'exclusiveWith' },
  { in: 'groups.*.configuration', from: 'rivals', to: 'exclusiveWith' },
  { in: 'groups.*.wanted', from: 'rivals', to: 'exclusiveWith' },
  { in: 'groups.*.inFlight', from: 'told', to: 'metaAttributes' },
  { in: 'crm.plan', from: 'notices', to: 'notifications' },
  { in: 'crm.abortedPlan', from: 'notices', to: 'notifications' },
  { in: 'crm.plansToNotify.*', from: 'notices', to: 'notifications' },
  { in: 'peer.report.crm', from: 'notices', to: 'notifications' },
  { in: 'peer.latestReport.crm', from: 'notices', to: 'notifications' },
  { in: 'published.report.crm', from: 'notices', to: 'notifications' },
  { in: 'crm.calls.*', from: 'words', to: 'signature' },
  { in: 'fencing.devices.*', from: 'saidUs', to: 'repliedUs' },
  { in: 'fencing.power', from: 'saidUs', to: 'repliedUs' },
  { in: 'fencing.peerReport', from: 'saidUs', to: 'repliedUs' },
  { in: '', from: 'twins', to: 'resourceHolderHistory' },
  { in: 'fencing', from: 'pairNeedsProof', to: 'pairRule.kind' },
  { in: 'fencing', from: 'pairNeedsEnforcement', to: 'pairRule.needsEnforcement' },
  { in: 'fencing.pairRule', property: 'kind', from: false, to: 'silence' },
  { in: 'fencing.pairRule', property: 'kind', from: true, to: 'proof' },
];

/**
 * Returns the renames for a report at this path. A report is what a node tells its peer about the state of each
 * resource group. It used to hold the one-letter codes of the wire format, and now holds their names. Like a released
 * line, this function must never change.
 */
function reportRenames(report: string): Rename[] {
  const statements = `${report}.groups.*`;
  const states = {
    '-': 'stopped',
    o: 'offered',
    x: 'startFailed',
    s: 'starting',
    r: 'running',
    p: 'stopping',
    f: 'stopFailed',
    u: 'unknown',
    m: 'migrating',
    a: 'migrated',
  };
  return [
    { in: statements, from: 'letter', to: 'ownership' },
    ...Object.entries(states).map(([from, to]) => ({ in: statements, property: 'ownership', from, to })),
    { in: statements, from: 'marked', to: 'takenUnfenced' },
    { in: statements, from: 'found', to: 'probeResult' },
    ...probeResultRenames(statements, 'probeResult'),
    { in: `${statements}.resources.*`, from: 'claimed', to: 'reserved' },
    { in: `${report}.crm`, from: 'isFit', to: 'canCoordinate' },
    { in: `${report}.crm`, from: 'leftAlone', to: 'suspendedMonitors' },
    { in: `${report}.crm`, from: 'called', to: 'formerNames' },
    { in: `${report}.crm`, from: 'wantsToEnd', to: 'requestsFencing' },
  ];
}

/**
 * Returns the lines that turn the letter of a probe result into its name. Like a released line, it must never change. A
 * probe checks whether a group's resources are already running on a node.
 */
function probeResultRenames(path: string, property: string): Rename[] {
  const results = { '?': 'probing', a: 'address', s: 'service', '-': 'nothing' };
  return Object.entries(results).map(([from, to]) => ({ in: path, property, from, to }));
}
