/**
 * The ledger of past safety and liveness bugs, each with the regression test that fails without its fix. The test is a
 * scenario, a unit or lab test, or the complete simulation plan that found the bug. A stored plan stays valid when
 * seeds are drawn differently. `mutant` names the entry of `mutant-list.ts` that reintroduces the bug.
 */
export interface LedgerEntry {
  /** A description of the bug. */
  readonly what: string;
  readonly found: FoundBy;
  /** The name of a file in test/simulation/scenarios, without `.txt`. */
  readonly scenario?: string;
  /** The seed that found the bug. Its plan is in `ledger/SEED.json`. */
  readonly seed?: number;
  /** The path of a unit or lab test. */
  readonly test?: string;
  /** A part of the title of that test. */
  readonly named?: string;
  readonly mutant?: string;
  /** The reason why the bug has no regression test. */
  readonly open?: string;
}

/**
 * How the bug was found. `real Heartbeat`: in a pair with Heartbeat 3.0.6 (test/compatibility/peers). `hostile input`: by floods,
 * greedy clients or damaged files. `mutants`: by a mutant that survived. `use`: by using the product or reading its
 * code.
 */
export type FoundBy = 'simulator' | 'lab' | 'real Heartbeat' | 'hostile input' | 'mutants' | 'use';

export const ledger: readonly LedgerEntry[] = [
  {
    what: 'a node that returned during a takeover by Heartbeat 3 never got a failback: it announced itself stable only once, while the peer was too busy to check auto_failback',
    found: 'real Heartbeat',
    test: 'test/unit/core/node/haresources/heartbeat3/takeover-under-way.test.ts',
    named:
      'becomes stable again a few times while the peer keeps its groups, since a busy Heartbeat does not fail back',
  },
  {
    what: "a service that was started at boot and exited before the node decided about it stayed in the agent host's inventory (seed 233 with restored disks)",
    found: 'simulator',
    test: 'test/unit/core/node/groups/probe.test.ts',
    named: 'is stopped anyway, because it would otherwise stay in the inventory of the guardian',
  },
  {
    what: "both nodes found the same service running at boot and both stopped it, because the owner mistook the peer's stop for ownership",
    found: 'lab',
    test: 'test/unit/core/node/groups/probe.test.ts',
    named: 'the owner keeps a group that its faster peer is already releasing',
  },
  {
    what: 'a group failed back while its owner was still stopping what the boot had started, and was down for that time',
    found: 'lab',
    test: 'test/unit/core/node/haresources/handover.test.ts',
    named: 'waits until the owner has stopped the copies that its init system started',
  },
  {
    what: 'on a slow and failing disk, record writes were queued faster than they finished, and the generation of a returning peer waited behind them for minutes (seed 20023718 of the long run)',
    found: 'simulator',
    test: 'test/unit/daemon/state/coalescing-writer.test.ts',
    named: 'of one file are coalesced: one is in progress, and only the newest waits',
  },
  {
    what: 'over a one-way link, a node ignored the reports of a peer that an operator had falsely confirmed as off, and both ran the address until the link recovered (seed 20006772 of the long run)',
    found: 'simulator',
    test: 'test/unit/core/node/groups/split-brain.test.ts',
    named: 'that believes us to be off counts by its unaddressed reports since then, not by earlier ones',
  },
  {
    what: 'an address ran on both nodes despite fencing: a reload moved it into a group of the live node while the peer was silent and not yet fenced (seed 10009236 of the long run)',
    found: 'simulator',
    test: 'test/unit/core/node/groups/reconfigure.test.ts',
    named: 'with fencing, an added resource is not started while the absent peer is not confirmed to be off',
  },
  {
    what: "a daemon that was suspended for an hour after fencing its peer trusted the old confirmation, although the peer had returned and taken over with an operator's confirmation",
    found: 'use',
    test: 'test/unit/core/node/fencing/workflow.test.ts',
    named: 'a daemon that %s waits for its peer, which may have returned and taken over',
  },
  {
    what: 'two nodes that had just joined both started a group: a reload made one its owner while the other, still the owner by its own file, started it on an earlier report (seed 10001792 of the long run)',
    found: 'simulator',
    test: 'test/unit/core/node/groups/reconfigure.test.ts',
    named: 'waits for the peer to acknowledge the change, because earlier reports may have permitted a start there',
    mutant: "a change of a group's owner needs no acknowledgement from the peer",
  },
  {
    what: 'two nodes that stalled at the same time refused each other forever',
    scenario: 'both-pause',
    seed: 11,
    found: 'simulator',
    mutant: "two nodes that stall at once wait for each other's old incarnation",
  },
  {
    what: "a failed write of the peer's generation was never retried",
    scenario: 'disk-fails-at-peer-restart',
    seed: 30,
    found: 'simulator',
    mutant: 'a failed write of a generation is not retried',
  },
  {
    what: 'a stall made a node forget the failed stop of its peer',
    scenario: 'stop-failure-then-stall',
    seed: 103,
    found: 'simulator',
    mutant: 'a failed stop on the peer is forgotten when contact is lost',
  },
  {
    what: 'a daemon adopted resources that no guardian had watched',
    scenario: 'unguarded-leftovers',
    seed: 9,
    found: 'simulator',
    mutant: 'resources that no guardian watched are adopted',
  },
  {
    what: 'a restarted daemon forgot that it had taken a group over without fencing, and kept it when the partition ended',
    scenario: 'daemon-restart-in-a-split',
    seed: 13,
    found: 'simulator',
    mutant: 'the unfenced flag is lost with the daemon',
  },
  {
    what: 'a daemon adopted what its guardian was still stopping',
    scenario: 'daemon-restart-while-guardian-acts',
    seed: 225,
    found: 'simulator',
  },
  {
    what: 'a daemon adopted what its predecessor was stopping',
    scenario: 'daemon-restart-during-stop',
    seed: 6629,
    found: 'simulator',
  },
  {
    what: "an operator's confirmation about a silent peer was used after the peer had reported again",
    seed: 150,
    found: 'simulator',
    mutant: "an operator's confirmation overrides a later report of the peer",
  },
  {
    what: 'a handover ended while the result of its stop was unknown, and the taker waited for an hour',
    scenario: 'host-crash-during-handover',
    seed: 479,
    found: 'simulator',
  },
  {
    what: 'a handover waited for a group that had come back and failed',
    seed: 6084,
    found: 'simulator',
    mutant: 'the taker waits for a handover that the giver has abandoned',
  },
  {
    what: 'a node continued an unfenced start of a group that the returned peer could not stop',
    scenario: 'split-with-failed-stop',
    seed: 3755,
    found: 'simulator',
  },
  {
    what: 'an old report of a peer that had been silent cleared the unfenced flag of a group',
    seed: 4468,
    found: 'simulator',
  },
  {
    what: 'a restart of the peer during a split brain counted as its resolution',
    seed: 5513,
    found: 'simulator',
    mutant: "a split brain counts as resolved when the peer's state is unknown",
  },
  { what: 'the guardian stopped what the daemon had rightly started again', seed: 899, found: 'simulator' },
  {
    what: 'a node that was leaving kept groups that it did not run',
    scenario: 'stop-failure-on-leaving',
    seed: 1862,
    found: 'simulator',
  },
  {
    what: 'a restarted peer behind a one-way link ran the same group as this node, and neither yielded',
    scenario: 'one-way-loss-at-boot',
    found: 'simulator',
    mutant: 'a one-way link is ignored',
  },
  {
    what: 'a record that could not be written kept its old content, and the next daemon trusted it',
    seed: 56782,
    found: 'simulator',
  },
  {
    what: 'a node started the next resource of a group although the peer had reported a failed stop of that group',
    seed: 55204,
    found: 'simulator',
  },
  {
    what: 'a group was unmanaged while a handover to the peer was being requested, and was stopped anyway',
    scenario: 'unmanage-while-asking',
    found: 'simulator',
  },
  { what: 'both nodes yielded, one of them because of a long outdated report', seed: 100798, found: 'simulator' },
  {
    what: "the daemon crashed when an operator confirmed that the peer was off while a device's result was being written to disk",
    test: 'test/unit/core/node/fencing/workflow.test.ts',
    named: "is reported as not needed while a device's confirmation is being written",
    found: 'simulator',
  },
  {
    what: 'replayed packets at 20,000 a second were each parsed in full, so keepalives were lost in the full buffer',
    test: 'test/unit/core/transport/auth/admission.test.ts',
    named: 'is heard beside a flood of its own packets, repeated',
    found: 'hostile input',
  },
  {
    what: "an unprivileged user who sent endless requests delayed the daemon's keepalives, and it grew by 150 MB in two seconds",
    test: 'test/unit/daemon/control/request-queue.test.ts',
    named: 'limits the requests per second for all clients together',
    found: 'hostile input',
  },
  {
    what: 'an inventory that was damaged, or truncated by a full disk, was treated as empty',
    test: 'test/unit/io/agent-host/inventory-file.test.ts',
    named: 'when it is truncated before its last line',
    found: 'hostile input',
  },
  {
    what: 'a node with an unreadable generation took a new one from the clock, which may be lower',
    test: 'test/unit/daemon/state/malformed-state.test.ts',
    named: 'all files are %s: the start is refused',
    found: 'hostile input',
  },
  {
    what: 'a truncated hb_generation was read as a lower generation',
    test: 'test/unit/daemon/state/malformed-state.test.ts',
    named: 'is truncated at any length: the generation still grows',
    found: 'hostile input',
  },
  {
    what: 'a FIFO in place of a state file made the daemon hang at its start',
    test: 'test/unit/daemon/state/malformed-state.test.ts',
    named: 'the generation never drops, and the UUID never changes silently',
    found: 'hostile input',
  },
  {
    what: 'a stop that could not fork a process failed at once, and blocked its group',
    test: 'test/unit/agent-host/runners/script-runner.test.ts',
    named: 'is retried until it can, and its stop succeeds',
    found: 'hostile input',
  },
  {
    what: 'a report built before the receiver restarted acknowledged versions of the earlier incarnation, and blocked the failback',
    found: 'simulator',
    mutant: 'a report addressed to another incarnation counts as fresh',
  },
  {
    what: 'the agent host listed a stopping resource as running, and the daemon adopted it',
    found: 'simulator',
    test: 'test/unit/agent-host/inventory/inventory.test.ts',
    named: 'does not list a stopping resource as running, and keeps a failed stop during its retry',
  },
  {
    what: 'a node that stalled while it was shutting down never reported its failed stop',
    found: 'simulator',
    scenario: 'pause-while-leaving',
  },
  {
    what: 'a node that learned of one stall from both its clock and its guardian stopped a stopping group again',
    found: 'simulator',
    scenario: 'guardian-acted-daemon-stopped',
    mutant: 'a second stall event stops a stopping group again',
  },
  {
    what: 'a part of a group was started while the group might run on the peer',
    found: 'simulator',
    mutant: 'a part of a group starts although the group may run on the peer',
  },
  {
    what: 'a group waited forever for a resource that another group could not stop',
    found: 'simulator',
    test: 'test/unit/core/node/groups/reconfigure.test.ts',
    named: 'a group starts without a resource that another group failed to stop',
  },
  {
    what: 'a booting node declared a peer dead that was sending keepalives but not receiving them',
    found: 'lab',
    scenario: 'one-way-loss-at-boot',
    test: 'test/unit/core/transport/auth/identity.test.ts',
    named: 'drops what was meant for an earlier incarnation of this node',
  },
  {
    what: 'a node yielded after a brief one-way fault',
    found: 'simulator',
    scenario: 'one-way-loss',
  },
  {
    what: 'several addresses of one subnet were released at once, and the kernel brought one of them back',
    found: 'lab',
    test: 'test/system/lab/agents/address.lab.test.ts',
    named: 'several addresses of one subnet are released at once',
  },
  {
    what: 'a start that waited for a process when the guardian acted ran afterwards',
    found: 'use',
    test: 'test/unit/agent-host/runners/executor.test.ts',
    named: 'drops a start that was waiting for a slot when the guardian acted, and does not hold its resource',
  },
  {
    what: 'the guardian used the longer deadtime of a restarted daemon before the peer knew of it',
    found: 'use',
    test: 'test/unit/agent-host/guardian/guardian.test.ts',
    named: 'acts by the old deadtime when a new daemon with a longer one has sent no keepalive yet',
    mutant: 'a longer deadtime applies before the peer has acknowledged it',
  },
  {
    what: 'heartbeat -k waited for a zombie process',
    found: 'lab',
    test: 'test/unit/cli/heartbeat/heartbeat-command.test.ts',
    named: 'counts a zombie as exited, as in a container without init',
  },
  {
    what: 'a restart in place was counted as part of the preceding failover',
    found: 'use',
    test: 'test/unit/core/journal/waterfall.test.ts',
    named: 'is not made longer by a start in place half a minute later',
  },
  {
    what: 'an invalid address could not be stopped, and blocked its group',
    found: 'use',
    test: 'test/unit/io/agents/built-in/runner.test.ts',
    named: 'stops %s, which can never have started, so that an invalid entry does not block the group',
  },
  {
    what: 'garbage that looked encrypted cost more CPU time than its budget was charged',
    found: 'use',
    test: 'test/unit/core/transport/auth/admission.test.ts',
    named: 'of encrypted packets with new salts is limited to a quarter as many, which cost the same time',
  },
  {
    what: 'a fenced peer without resources never learned that it had been fenced',
    found: 'lab',
    test: 'test/unit/core/node/fencing/workflow.test.ts',
    named: 'a target that held nothing learns of it too',
  },
  {
    what: 'a leaving node announced itself as dead, so Heartbeat 3 took its later packets for a return and restarted itself',
    found: 'real Heartbeat',
    test: 'test/unit/core/node/leave.test.ts',
    named: 'stays active until the end with a Heartbeat 3 peer, which would take `dead` for a death',
  },
  {
    what: 'a lost resource report was retransmitted after a newer one, and Heartbeat 3 accepted the older',
    found: 'real Heartbeat',
    test: 'test/unit/core/transport/reliability/retransmission.test.ts',
    named: 'retransmits the newest resource claim under an old number, so that an outdated claim never arrives last',
  },
  {
    what: 'a node that owns no group did not answer when Heartbeat 3 offered it its empty class',
    found: 'real Heartbeat',
    test: 'test/unit/core/node/haresources/heartbeat3/empty-class.test.ts',
    named: 'takes it back with the whole handshake, and sends `done` only after the giver has',
  },
  {
    what: 'after a split brain, a node introduced itself before Heartbeat 3 had restarted, and both were down for a while',
    found: 'real Heartbeat',
    test: 'test/unit/core/node/haresources/heartbeat3/after-a-split.test.ts',
    named: 'does not send `starting` before the peer has had time to restart, which would trigger a failback first',
  },
  {
    what: 'a node waited forever for a handover that Heartbeat 3 had abandoned',
    found: 'real Heartbeat',
    test: 'test/unit/core/node/haresources/heartbeat3/given-up.test.ts',
    named: 'a handover that Heartbeat 3 has abandoned ends, and the next one is answered',
    mutant: 'a handover that Heartbeat 3 abandoned never ends',
  },
  {
    what: "a device that had answered an earlier request was not used again until that request's timeout",
    found: 'mutants',
    test: 'test/unit/core/node/fencing/workflow-edges.test.ts',
    named: 'is not used again before it has replied, and that reply proves nothing',
  },
  {
    what: 'an attempt to fence outlived the daemon that requested it, and could have powered off a peer that had returned',
    found: 'use',
    test: 'test/unit/agent-host/main.test.ts',
    named: 'ends a fencing attempt together with its daemon, and powers nothing off afterwards',
    mutant: 'an attempt to fence outlives the daemon that requested it',
  },
  {
    what: 'a device that does nothing, only checks, or only cuts off storage made the pair PROTECTED and was trusted',
    found: 'use',
    test: 'test/unit/core/config/check/fencing.test.ts',
    named: '%s gives no protection, and is reported',
    mutant: 'a device that cannot prove power-off counts as a fence device',
  },
  {
    what: "a torn hb_uuid became the node's identity, although the copy with a checksum differed",
    found: 'use',
    test: 'test/unit/io/files/node-identity.test.ts',
    named: 'keeps the uuid when its file is torn',
    mutant: 'a torn UUID is preferred to the copy with a valid checksum',
  },
  {
    what: 'a file system ran on both nodes while its owner reported PROTECTED: only its ha.cf had a fence device, and the peer took over without fencing',
    found: 'use',
    test: 'test/unit/core/node/fencing/pair-rule.test.ts',
    named: 'keeps the node without a device from taking over on silence alone',
    mutant: 'a node without fence devices takes over unfenced although its peer has some',
  },
  {
    what: 'a reload that removed the failing fence device from ha.cf started the resources of the silent peer',
    found: 'use',
    test: 'test/unit/core/node/fencing/pair-rule.test.ts',
    named: 'while the peer is silent starts nothing',
    mutant: 'a reload that removes the fence devices permits an unfenced takeover during a silence',
  },
  {
    what: 'a mistaken operator started everything a second time, although the fence device reported the peer as ON',
    found: 'use',
    test: 'test/unit/core/node/fencing/manual-confirmation.test.ts',
    named: 'is refused while the device reports ON',
    mutant: "an operator's confirmation overrides a device that reports ON",
  },
  {
    what: 'a slow device powered a node off seconds after the nodes were in contact again',
    found: 'use',
    test: 'test/unit/core/node/fencing/manual-confirmation.test.ts',
    named: 'is cancelled, and no node is fenced',
    mutant: 'an attempt to fence continues when its target sends keepalives again',
  },
  {
    what: 'after a partition in which both nodes were powered off, the first with power waited for an operator',
    found: 'use',
    test: 'test/unit/core/node/fencing/manual-confirmation.test.ts',
    named: 'starts its resources when the device reports the peer as OFF',
    mutant: 'after both nodes were powered off, neither serves without an operator',
  },
  {
    what: "a daemon that was restarted during a partition fenced the node that had taken over on an operator's confirmation",
    found: 'use',
    test: 'test/unit/core/node/fencing/manual-confirmation.test.ts',
    named: 'waits despite the proof of a previous daemon, if the gap was longer than its deadtime',
    mutant: "an earlier daemon's confirmation lets a node that starts alone fence",
  },
  {
    what: 'a promoted instance was demoted while it was unmanaged',
    found: 'simulator',
    test: 'test/unit/core/node/crm/changed-clones.test.ts',
    named: 'and unmanaged as %s keeps its instance and role until it is managed again',
  },
  {
    what: 'a renamed resource kept running although the peer, behind a one-way link, had started it under its old name',
    found: 'simulator',
    test: 'test/unit/core/node/groups/renaming/rename-group.test.ts',
    named: 'a resource that is renamed while a restarted peer does not receive this node %s',
  },
  {
    what: 'a generation that a failing disk had not stored locked out the peer forever after a restore from backup',
    found: 'simulator',
    test: 'test/unit/core/transport/auth/identity.test.ts',
    named: 'blocks an older one only while it keeps sending, since the peer may be restored from a backup',
  },
  {
    what: 'a daemon without a configuration stopped a resource before its dependent, because an agent host had died long before',
    found: 'simulator',
    test: 'test/unit/core/node/crm/manager.test.ts',
    named: 'probes a resource that has run since before an earlier agent host died, and does not stop it (S10)',
  },
  {
    what: 'a fence attempt that the end of the lease had overtaken was not cancelled, and reset the peer after its return',
    found: 'simulator',
    seed: 100000023,
  },
  {
    what: 'a node without a lease went on counting on a vote of qnetd that it had given up, and fenced with it',
    found: 'simulator',
    seed: 110000056,
  },
  {
    what: "a repeated confirm-off ended the daemon if the peer's lease had ended and a device reported ON (seed 110000910)",
    found: 'simulator',
    test: 'test/unit/core/lease/witnessed-pair.test.ts',
    named: 'refuses a repeated confirmation for a peer whose lease has ended, but which has power',
  },
  {
    what: 'on a path with a small MTU, a node that was restored from a backup never rejoined, because the parts of its keepalives were dropped as replays (seed 110501930 in crm mode)',
    found: 'simulator',
    test: 'test/unit/core/transport/reliability/datagram-size.test.ts',
    named: 'a node that was restored from a backup learns that it is rejected, and proves that it is alive',
  },
  {
    what: "etcd lost the active node's vote early in a split, and the standby created a new record and won the vote too (seed 110005309)",
    found: 'simulator',
    test: 'test/unit/core/lease/witnessed-pair.test.ts',
    named: 'gives the standby no vote when etcd loses its data just after the active node has won it',
  },
  {
    what: 'with a witness, removing the fence devices while the peer was silent permitted a takeover without enforcement (seed 110201801)',
    found: 'simulator',
    test: 'test/unit/core/lease/witnessed-pair.test.ts',
    named: 'has removed the devices while the peer is silent',
  },
  {
    what: 'an attempt to fence that a manual confirmation had overtaken was not cancelled, and reset the peer after its return (seed 110005319)',
    found: 'simulator',
    test: 'test/unit/core/node/fencing/manual-confirmation.test.ts',
    named: 'cancels the attempt that it has overtaken when the peer returns',
  },
  {
    what: 'without fencing, a node started an unmanaged resource that its peer had reported only over a one-way link (seed 200478 in crm mode)',
    found: 'simulator',
    test: 'test/unit/core/node/crm/unmanaged-one-way.test.ts',
    named: 'does not start a resource that a peer behind a one-way link has left running',
  },
];
