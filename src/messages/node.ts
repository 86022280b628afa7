/**
 * Message texts of the node state machine: the peer's membership, starts and stops of resources, handovers, split
 * brain, and the reasons why a start is refused. Both modes use them. The field `{group}` holds a line of haresources,
 * or in crm mode the ID of a resource. `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

const membership: MessageTable = {
  'peer-heard': { what: '{peer} is online (generation {generation}).' },
  'peer-returned': {
    what: '{peer} is sending keepalives again after {silentMs} ms of silence, and it was not restarted.',
    meaning: 'The links between the nodes were down, or the peer was stalled for that long.',
    advice: 'Check "pairbeat status" for the state of the links and for a SPLIT, and find out why the links failed.',
  },
  'peer-silent': {
    what: '{peer} has been silent for {silentMs} ms; its deadtime is {deadtimeMs} ms.',
    meaning:
      'It is declared dead. This node takes over its resources: after fencing it or waiting for its lease if the pair has a fence device or a witness, and otherwise at once.',
    advice: 'If it is still running, check the links between the nodes.',
  },
  'peer-daemon-gone': {
    what: 'The heartbeat daemon of {peer} has exited or hangs, and its guardian process is stopping its resources.',
    meaning: 'Each resource starts here only after it has stopped there.',
    advice: 'Check the log of {peer} for the reason why the daemon exited or hung, then start it again.',
  },
  'peer-still-stopping': {
    what: 'The guardian of {peer} is still stopping resources[: {groups}].',
    meaning: 'This node starts them as soon as they have stopped there.',
    advice: 'If this takes too long, find the process on {peer} that does not stop.',
  },
  'peer-could-not-stop': {
    what: '{peer} could not stop {groups}, and its daemon is no longer running.',
    meaning: 'It may still run there, so it is not started here.',
    advice: 'Stop it there by hand, make sure that it has stopped, then run "pairbeat cleanup" on this node.',
  },
  'peer-all-stopped': { what: 'The guardian of {peer} has stopped all resources there.' },
  'peer-leaving': { what: '{peer} is shutting down and hands its resources over.' },
  'peer-left': { what: '{peer} has shut down cleanly.', meaning: 'This node takes over its resources at once.' },
  'peer-is-heartbeat': {
    what: '{peer} runs Heartbeat 3.',
    meaning:
      'The nodes form one cluster. Heartbeat 3 cannot move single groups: it moves all local or all foreign groups together.',
  },
  'declared-dead-by-peer': {
    what: '{peer} has declared this node dead and is starting its resources, although this node receives the keepalives of {peer}.',
    meaning: 'This node stops all its resources at once, and then rejoins as if it had been restarted.',
    advice: 'Check for a firewall or a one-way fault on the links from this node to {peer}.',
  },
  joined: { what: 'This node has formed a cluster with {peer}.' },
  'joined-alone': {
    what: 'No keepalive from {peer} arrived within initdead, so this node continues alone.',
    meaning: 'This node cannot know whether {peer} is running any resources.',
  },
  'peer-state-is-old': {
    what: '{peer} came back with an outdated generation ({generation}): its state directory was probably restored from a backup or a snapshot.',
    meaning:
      'The peer is alive, so there is no takeover, but its reports are ignored. After one deadtime it gets a new generation and joins automatically.',
  },
  'own-state-is-old': {
    what: "{peer} rejects this node's generation as outdated: the state directory of this node was probably restored from a backup or a snapshot.",
    meaning: 'After one deadtime {peer} gives this node a new generation, and it joins automatically.',
  },
  'peer-identity-twice': {
    what: 'Two machines identify themselves as {peer}: one is a clone of the other (generation {generation}).',
    meaning: 'This node accepts the machine that it saw first. The second machine cannot join and starts no resources.',
    advice: 'Stop heartbeat on the clone, empty its /var/lib/heartbeat, and give it another name.',
  },
  'own-identity-twice': {
    what: '{peer} accepts another machine as {node}. This machine is a clone of it, or has been replaced by it.',
    meaning: 'No resource is started on this machine, even if {peer} fails.',
    advice: 'Run "systemctl disable --now heartbeat" on this machine, and remove its /etc/ha.d.',
  },
  'own-pause': {
    what: 'This node stalled for {gapMs} ms, longer than its deadtime of {deadtimeMs} ms.',
    meaning: 'The peer may have taken over during the stall, so this node released all its addresses first.',
    advice:
      'Check for a suspended virtual machine, a snapshot, swapping or an overloaded host. A longer deadtime tolerates longer stalls.',
  },
  rejoined: { what: 'This node has rejoined as a new incarnation (generation {generation}).' },
  'evidence-peerConfirmedStopped': { what: '{peer} reported that it does not run it.' },
  'evidence-peerShutDown': { what: '{peer} had shut down cleanly.' },
  'evidence-guardianStopped': { what: 'The daemon of {peer} had exited, and its guardian had stopped it there.' },
  'evidence-unprotected': {
    what: '{peer} was silent for more than {deadtimeMs} ms; it was not fenced and may still run it (UNPROTECTED).',
  },
  'evidence-operator': { what: '{who} confirmed that it does not run on the peer.' },
  'evidence-shared': { what: 'It is a clone, of which each node has its own instance.' },
  'evidence-migration': { what: 'It was migrated live from {peer}.' },
};

const groups: MessageTable = {
  'group-starting': {
    what: 'Starting {group} here: {evidence}.',
    whatOfRole: 'Promoting {group} here; as to the Promoted role, {evidence}.',
    values: {
      evidence: {
        peerConfirmedStopped: 'the peer reported that it does not run it',
        peerShutDown: 'the peer has shut down cleanly',
        guardianStopped: "the peer's daemon has exited, and its guardian has stopped it there",
        peerFenced: 'a fence device has confirmed that the peer is off',
        leaseEnded: "this node has the witness's vote, and the peer's lease has ended",
        unprotected: 'the peer is silent; it was not fenced and may still run it (UNPROTECTED)',
        operator: 'an operator confirmed that it does not run on the peer',
        shared: 'it is a clone, of which each node has its own instance',
        migration: 'it is being migrated live from the peer',
      },
    },
  },
  'group-running': {
    what: '{group} runs here, {tookMs} ms after the decision.',
    whatOfRole: '{group} is promoted here, {tookMs} ms after the decision.',
  },
  'group-stopped': { what: '{group} is stopped here.', whatOfRole: '{group} is demoted here.' },
  'group-adopted': { what: '{group} was already running here and continues without a restart.' },
  'found-running-at-boot': {
    what: '{group} was found running here at boot ({outcome}), although heartbeat had not started it.',
    meaning: 'This node now counts as running it. Another program may start it when the machine boots.',
    advice: 'Disable its services at boot ("systemctl disable[ {units}]"), because heartbeat must start and stop them.',
  },
  'found-running-stray': {
    what: '{group} was found running here, although the cluster had not started it.',
    whatOfRole: '{group} was found promoted here, although the cluster had not promoted it.',
    meaning: 'This node now counts as running it, and either keeps it or stops it.',
    advice:
      'Find out who started it: an administrator, another service, or the init system at boot. Only the cluster may start and stop it.',
  },
  'found-left-running': {
    what: '{group} is left from an earlier run of heartbeat, which ended without stopping it.',
    meaning: 'The peer may have taken it over since then, so it is stopped unless this node can safely keep it.',
    advice: 'If nobody killed heartbeat, the log before this start shows why it ended.',
  },
  'found-state-unknown': {
    what: 'It is not known whether {group} runs here, because the record of the agent host is damaged.',
    meaning: 'It is stopped before anything starts.',
  },
  'found-running-kept': {
    what: '{group} was running here before heartbeat was started for the first time, so it is left running.',
    meaning: 'Its stopped resources are started when the peer joins, or after initdead.',
  },
  'found-kept': { what: '{group} stays on this node, and its running resources continue without a restart.' },
  'found-released': {
    what: '{group} is being stopped here, because {peer} runs it or may be running it.',
    meaning: 'The same service must not run on both nodes.',
  },
  'found-without-its-base': {
    what: '{group} runs here without {resource}, which must start before it. It is stopped and then started in the right order.',
    meaning: 'Data that it wrote in the meantime may be in the wrong place.',
  },
  'group-start-failed': {
    what: '{group} could not be started[: {reason}].',
    whatOfRole: '{group} could not be promoted[: {reason}].',
    meaning: 'It was stopped again, and the peer may run it.',
    advice: 'Fix the cause, then run "pairbeat cleanup {group}".',
  },
  'retry-delayed': {
    what: 'The {action} of {group} has failed {failures} times in a row. The next attempt follows in {delayMs} ms.',
    meaning: 'The delay doubles with each failure, up to 15 s, so that a failing agent does not load the node.',
    advice: 'The log has the reason of each failure. Remove the cause; "pairbeat cleanup {group}" ends the delay.',
  },
  'group-stop-failed': {
    what: '{group} could not be stopped[: {reason}].',
    whatOfRole: '{group} could not be demoted[: {reason}].',
    meaning: 'It may still run here, so the peer does not start it.',
    advice: 'Stop it by hand, make sure that it has stopped, then run "pairbeat cleanup {group}".',
  },
  'operation-failed': {
    what: '{action} of {resource} in {group}: {outcome}[, {reason}] (exit code {exitCode}).',
  },
  'cleanup-done': { what: '{who} cleared the failures of {group}.' },
  'no-such-group': {
    what: 'There is no resource or group named {group}.',
    advice: '[Did you mean {nearest}? ][The known names are: {groups}. ]"pairbeat status" shows where they run.',
  },
  leaving: { what: 'Shutting down: this node hands its resources over first.' },
  'leave-refused': {
    what: 'This node cannot shut down, because {group} could not be stopped.',
    meaning: 'If this node left, the peer would start it a second time.',
    advice: 'Stop it by hand, make sure that it has stopped, then run "pairbeat cleanup".',
  },
  'host-lost': {
    what: 'The agent host (the process that runs resource agents) was lost[: {reason}].',
    meaning: 'The results of its running operations are unknown. The daemon starts a new agent host.',
  },
  'host-ready': { what: 'The agent host is ready (pid {pid}).' },
};

const handoverReasons = {
  standby: 'requested on this node',
  peer: 'requested by the peer',
  failback: 'failback to the node that haresources names',
  ipfail: 'the peer reaches more ping nodes',
};

const handover: MessageTable = {
  'handover-asked': { what: 'Handing over ({scope}): {reason}.', values: { reason: handoverReasons } },
  'handover-done': { what: 'Handed over ({scope}) in {tookMs} ms: {reason}.', values: { reason: handoverReasons } },
  'handover-failed': {
    what: 'The handover ({scope}; {reason}) ended after {tookMs} ms: {problem}.',
    values: { reason: handoverReasons },
  },
  'handover-not-taken': {
    what: '{peer} requested a handover ({scope}), and this node refused it.',
    meaning:
      '{peer} keeps its resources. Either they failed to start here before, or another start or stop is in progress.',
    advice: 'Check "pairbeat status". After a failed start, fix the cause and run "pairbeat cleanup".',
  },
  'class-follows-failed-group': {
    what: '{group} cannot be started here, so all groups of its class ({scope}) move to {peer}.',
    meaning: '{peer} runs Heartbeat 3, which takes over a whole class of groups and never a single group.',
    advice: 'Fix the cause of the failed start, then run "pairbeat cleanup {group}".',
  },
  'class-orphaned': {
    what: 'The groups of {peer} are not running on any node, so this node requests them.',
    meaning: 'They had been handed over to this node, which was then restarted. Heartbeat 3 would leave them stopped.',
  },
  'peer-legacy': {
    what: 'With "auto_failback legacy", groups cannot be handed over to {peer}, which runs Heartbeat 3.',
    meaning: 'Nothing was changed.',
    advice: 'Set "auto_failback on" or "auto_failback off" on both nodes, and restart them one after the other.',
  },
  'handover-in-progress': {
    what: 'A handover is already in progress.',
    meaning: 'Nothing was changed by this request.',
    advice: 'Wait until it is done ("pairbeat status"), then repeat the command.',
  },
  'transition-in-progress': {
    what: 'A resource is being started or stopped.',
    meaning: 'Nothing was changed by this request.',
    advice: 'Wait until "pairbeat status" shows no resource starting or stopping, then repeat the command.',
  },
  'handover-ignored': {
    what: '{peer} has not answered the handover request ({scope}). This node repeats the request for up to {forMs} ms.',
    meaning: 'Heartbeat 3 ignores such requests while it handles another one.',
    advice: 'If the peer\'s log keeps showing "Standby in progress", restart heartbeat on {peer}.',
  },
  'takeover-awaited': {
    what: '{peer} has taken over the resources of this node and may still be starting them.',
    meaning: 'They fail back when the peer reports that it is done, or after {waitMs} ms at the latest.',
  },
  'handover-timeout': {
    what: '{peer} did not finish the handover in time.',
    meaning: 'The resources that it started run there. The others stayed on their node or moved back.',
    advice: 'Check "pairbeat status" and the log of {peer}.',
  },
  'not-a-member': {
    what: 'This node is not a member of the cluster now[ ({stage})].',
    meaning: 'Nothing was changed.',
    advice: 'Wait until it has joined ("pairbeat status"). A node that starts without its peer joins after initdead.',
  },
  'peer-not-there': {
    what: '{peer} is dead or has never been seen.',
    meaning: 'Nothing was changed, because a handover needs both nodes.',
    advice: 'Bring {peer} back first. To stop the resources on this node anyway, use "heartbeat -k".',
  },
  'peer-not-ready': {
    what: '{peer} is online, but has not joined yet or is still probing its resources.',
    meaning: 'Nothing was changed.',
    advice: 'Wait a few seconds and repeat the command.',
  },
  'peer-cannot-run': {
    what: '{peer} has failed to start these resources before.',
    meaning: 'Nothing was changed, because a handover would only interrupt them.',
    advice: 'Fix the cause on {peer}, then run "pairbeat cleanup" there.',
  },
  'peer-does-not-name': {
    what: 'The haresources file of {peer} does not contain {groups}.',
    meaning: 'Nothing was changed, because {peer} would never start it.',
    advice: 'Make /etc/ha.d/haresources the same on both nodes, then run "pairbeat reload" on each.',
  },
  'peer-could-not-start': {
    what: '{peer} could not start {group}.',
    meaning: 'This node starts it again if it can.',
    advice: 'Check the log of {peer} for the reason.',
  },
  'peer-stop-failed': {
    what: '{peer} could not stop {group}.',
    meaning: 'It may still run there, so this node does not start it.',
    advice: 'Stop it there by hand, make sure that it has stopped, then run "pairbeat cleanup {group}".',
  },
  'peer-refused': {
    what: '{peer} refused the handover.',
    meaning: 'The resources stay where they are.',
    advice: 'The peer is busy or shutting down. Check "pairbeat status" there.',
  },
  'peer-asked-first': {
    what: '{peer} requested a handover at the same moment, and its request has priority.',
    advice: 'Repeat the command when that handover is done.',
  },
  'peer-gone': {
    what: '{peer} failed or shut down during the handover.',
    meaning: 'This node decides again where the resources run.',
    advice: 'Check "pairbeat status".',
  },
  'peer-takes-classes': {
    what: '{peer} runs Heartbeat 3, which hands over groups only by class: all, local or foreign.',
    meaning: 'Nothing was changed: a single group cannot be handed over between these two nodes.',
    advice: 'Use "hb_standby local" (or foreign, or all), or install Pairbeat on {peer} too.',
  },
  'nothing-to-give': {
    what: 'No resource in that scope ({scope}) runs on this node.',
    meaning: 'Nothing was changed.',
    advice: '"pairbeat status" shows where each resource runs.',
  },
  'nothing-to-take': {
    what: 'No resource in that scope ({scope}) runs on {peer}.',
    meaning: 'Nothing was changed.',
    advice: '"pairbeat status" shows where each resource runs.',
  },
};

const split: MessageTable = {
  'split-found': {
    what: 'Split brain: {group} runs here and on {peer}.',
    meaning: 'Both nodes ran it while they were out of contact. One of them stops it now.',
  },
  'split-yielded': { what: '{group} is being stopped here, and {peer} keeps it.' },
  'split-healed': { what: '{group} runs on only one node again: {keeper}.' },
  'configuration-differs': {
    what: 'The configuration of {peer} differs from the configuration of this node.',
    meaning: 'While both nodes are online, a resource that only one of them has configured is not started.',
    advice:
      '"pairbeat status" shows the differing lines. Make the files the same, and reload heartbeat on the node whose files you changed.',
  },
  'cleanup-at-peer': {
    what: '{group} could not be stopped on {peer}, and {peer} is online.',
    meaning: 'Only that node can check whether it is still running.',
    advice: 'Run "pairbeat cleanup {group}" on {peer}.',
  },
  'split-record': {
    what: 'Split brain: during a partition[ of {forMs} ms], these ran on both nodes: {groups}.',
    meaning: 'Each node may have written data that the other does not have.',
    advice: 'Compare the data of both nodes, then run "pairbeat acknowledge-split".',
  },
};

const startRefusals: MessageTable = {
  'start-refused-unknown-to-peer': {
    what: "Not started: the peer's haresources has no such group.",
    meaning: 'The peer may run the same address or service as part of another group.',
    advice: 'Make haresources the same on both nodes and restart heartbeat.',
  },
  'start-refused-resources-reserved': {
    what: 'Not started: a change of the configuration is still moving or renaming its resources.',
  },
  'start-refused-no-instance': { what: 'Not promoted: its instance does not run on this node, or is unmanaged.' },
  'start-refused-backing-off': { what: 'Not started: the delay after its last failed start has not passed.' },
  'start-refused-may-run-at-peer': { what: 'Not started: its group may also run on the peer.' },
  'start-refused-withheld': { what: 'Not started: its data here may be older, or the peer may still run it.' },
  'start-refused-lease-terms': { what: 'Not started: the peer may still assume that this node runs only addresses.' },
  'start-refused-cut-off': {
    what: 'Not started: this node has lost its network carrier, which may be why it does not hear the peer.',
  },
  'start-refused-exclusive-role': { what: 'Not promoted: another instance of the clone may be promoted.' },
  'start-refused-probe-not-seen': {
    what: 'Not kept yet: the peer does not know that it was found here, and may be starting it.',
  },
  'start-refused-not-member': { what: 'Not started: this node is not a member of the cluster.' },
  'start-refused-not-stopped-here': { what: 'Not started: it is not in a stopped state on this node ({letter}).' },
  'start-refused-peer-not-seen': { what: 'Not started: the peer has not been seen yet, and initdead has not expired.' },
  'start-refused-no-fresh-report': { what: 'Not started: the peer has not reported yet which resources it runs.' },
  'start-refused-withdrawal-not-seen': { what: 'Not started: it was offered to the peer, which may be starting it.' },
  'start-refused-held-by-peer': { what: 'Not started: it is active on the peer ({letter}).' },
  'start-refused-not-offered': { what: 'Not started: it belongs to the peer, which has not offered it ({letter}).' },
  'start-refused-peer-refused': {
    what: "Not started: the peer is running, but one node rejects the other's generation as outdated (restored from a backup, or cloned?).",
  },
  'start-refused-peer-still-stopping': {
    what: "Not started: the peer's daemon has exited, and its guardian is still stopping the resource there.",
  },
  'start-refused-failed-stop-at-peer': {
    what: 'Not started: the peer could not stop it and may still run it.',
    advice: 'Make sure that it has stopped there, then run "pairbeat cleanup" on this node.',
  },
};

export const nodeMessages: MessageTable = { ...membership, ...groups, ...handover, ...split, ...startRefusals };
