/**
 * The mutants which show that each checker still works despite its exceptions (src/simulator/checkers/exceptions.ts).
 * The checker `by` must catch the change in the situation. Each of `exceptions` is then made to apply always, and that
 * violation must disappear. `npm test -- mutants checker` runs just these.
 */
import type { Mutant } from './mutant-list.ts';

type Change = Pick<Mutant, 'name' | 'file' | 'find' | 'replace'>;

interface Entry extends Required<Pick<Mutant, 'by' | 'situation' | 'exceptions'>>, Pick<Mutant, 'isInShortRun'> {
  /** The change to the product, or the name of another mutant whose change is used. */
  readonly change: Change | string;
}

const entries: readonly Entry[] = [
  {
    by: 'S1',
    change: 'an unknown result of a fence device counts as confirmed',
    situation: 'fencing: a partition with slow devices',
    exceptions: [
      'S1: the resource is a clone',
      'S1: one of the two starts was unprotected',
      'S1: the start follows a false confirmation',
    ],
    isInShortRun: true,
  },
  {
    by: 'S1',
    change: 'a node takes over when fencing times out',
    situation: 'fencing: a partition with unreachable devices',
    exceptions: ['S1: a pair with devices had a suspension', 'S1: a pair with devices had a false confirmation'],
  },
  {
    by: 'S1',
    change: 'witness: the derived wait leaves out the enforcement',
    situation: 'witness: the active node hangs',
    exceptions: ['S1: a suspension holds up the enforcement of a lease'],
  },
  {
    by: 'S1',
    change: 'a resource added by a reload starts while the silent peer is not yet fenced',
    situation: 'witness: a resource of a hung node is moved',
    exceptions: [
      'S1: an added resource has outlived an unenforced lease',
      'S1: a resource is added without contact or fencing',
      'S1: a resource is added to a group that was taken unfenced',
    ],
    isInShortRun: true,
  },
  {
    by: 'S1',
    change: {
      name: 'witness: the status counts a lease that nothing enforces as protection',
      file: 'src/core/node/status/witness-protection.ts',
      find: "return 'unenforced';",
      replace: "return 'enforced';",
    },
    situation: 'witness: the active node hangs without a watchdog',
    exceptions: ['S1: the status has promised no protection', 'S1: an assumption of PROTECTED has failed'],
    isInShortRun: true,
  },
  {
    by: 'S1',
    change: 'neither node yields after a split brain',
    situation: 'a partition ends',
    exceptions: [
      'S1: a failed stop prolongs the overlap',
      'S1: every path is cut',
      'S1: the nodes define the resource differently',
    ],
  },
  {
    by: 'S1',
    change: 'the simulated guardian never acts',
    situation: 'a daemon is killed',
    exceptions: [
      'S1: the guardian was frozen',
      'S1: a last keepalive has ended a partition',
      'S1: the last keepalive was lost',
      "S1: the guardian's agents are faulty",
      'S1: the address could not be stopped earlier',
      'S1: an earlier release has overlooked an unmanaged address',
    ],
  },
  {
    by: 'S1',
    change: {
      name: 'the guardian sends no reports',
      file: 'src/agent-host/guardian/guardian-sender.ts',
      find: 'transmit(credentials, holds);',
      replace: '',
    },
    situation: 'a daemon is killed',
    exceptions: ['S1: the guardian knows no reader of its reports'],
  },
  {
    by: 'S2',
    change: 'an unknown result of a fence device counts as confirmed',
    situation: 'fencing: a partition with slow devices',
    exceptions: ['S2: the agent host refuses the start'],
  },
  {
    by: 'S2',
    change: {
      name: 'the gate ignores what the peer holds',
      file: 'src/core/node/ownership/gate.ts',
      find: 'const { ownership } = peer.statement;',
      replace: "const ownership = peer.statement.ownership === 'stopping' ? 'offered' : peer.statement.ownership;",
    },
    situation: 'a group is handed over',
    exceptions: ['S2: no report can show the takeover yet'],
  },
  {
    by: 'S2',
    change: 'witness: the derived wait leaves out the enforcement',
    situation: 'witness: the active node hangs',
    exceptions: [
      'S2: a suspension holds up the enforcement of a lease',
      'S2: the confirmation was false',
      "S2: the peer's start was unprotected",
    ],
  },
  {
    by: 'S2',
    change: 'a resource added by a reload starts while the silent peer is not yet fenced',
    situation: 'witness: a resource of a hung node is moved',
    exceptions: ['S2: the added resource is a clone', 'S2: the added resource is unprotected'],
  },
  {
    by: 'S2',
    change: 'witness: the winner does not wait for the end of the lease',
    situation: 'witness: the active node is cut off without a watchdog',
    exceptions: ['S2: an unenforced lease has ended'],
  },
  {
    by: 'S2',
    change: 'the peer is declared dead without draining the sockets',
    situation: 'a keepalive waits in the socket when the deadtime expires',
    exceptions: ['S2: the keepalive races with the deadtime', 'S2: the keepalive could be a replay'],
  },
  {
    by: 'S5',
    change: 'both nodes fence without a delay',
    situation: 'fencing: a partition',
    exceptions: [
      'S5: a vote replaces the delay',
      'S5: no delay is configured',
      'S5: the state changed just before the partition',
    ],
    isInShortRun: true,
  },
  {
    by: 'S5',
    change: 'witness: a node fences without the vote',
    situation: 'witness: a partition with fence devices',
    exceptions: ['S5: an operator has ordered the fencing', 'S5: the peer has ceded its vote'],
    isInShortRun: true,
  },
  {
    by: 'S6',
    change: {
      name: 'a peer that shut down with unmanaged resources is fenced without an order',
      file: 'src/core/node/fencing/maintenance.ts',
      find: "return peer.presence === 'left' || managedAgainAtPeer(state).length === 0;",
      replace: "return peer.presence !== 'left' && managedAgainAtPeer(state).length === 0;",
    },
    situation: 'crm: a node with unmanaged resources shuts down',
    exceptions: [
      'S6: an operator has ordered the fencing',
      'S6: an operator fences a peer that left resources running',
    ],
  },
  {
    by: 'S6',
    change: {
      name: "the peer's unmanaged resources count as managed again",
      file: 'src/core/node/ownership/unmanaged-at-peer.ts',
      find: '.filter((key) => !isUnmanagedOnPeer(state, key))',
      replace: '.slice()',
    },
    situation: 'crm: a daemon with unmanaged resources is killed',
    exceptions: [
      "S6: a resource that the peer's guardian left is managed again",
      'S6: the peer was never heard',
      'S6: the peer reports a failure',
      'S6: an outvoted peer without a watchdog does not respond',
    ],
    isInShortRun: true,
  },
  {
    by: 'S6',
    change: {
      name: 'witness: a heard peer is fenced although its watchdog enforces its lease',
      file: 'src/core/node/fencing/unenforced-peer.ts',
      find: "lease?.isValid === true && lease.peerEndedBy === 'none'",
      replace: 'lease?.hasVote === true',
    },
    situation: 'witness: the active node hears nothing and has a watchdog',
    exceptions: ['S6: an outvoted peer without a watchdog does not respond'],
  },
  {
    by: 'S6',
    change: {
      name: 'witness: a heard peer is fenced although its addresses have expired',
      file: 'src/core/lease/takeover.ts',
      find: "kind === 'lifetime' && facts.resources?.areAllAddresses !== true",
      replace: "kind === 'lifetime'",
    },
    situation: 'witness: the active node hears nothing and has only an address',
    exceptions: ['S6: an outvoted peer without a watchdog does not respond'],
  },
  {
    by: 'S7',
    change: {
      name: 'witness: a node that boots alone fences with the vote of qnetd',
      file: 'src/core/lease/vote.ts',
      find: '(facts.witness?.keepsState === true || !facts.waitsForAll)',
      replace: 'true',
    },
    situation: 'witness: a node without a watchdog boots alone',
    exceptions: ['S7: a witness with state has given its vote'],
  },
  {
    by: 'S7',
    change: {
      name: 'witness: a daemon inherits the vote however late it follows a crash',
      file: 'src/core/node/fencing/predecessor.ts',
      find: 'Math.max(hello.lastBeatUs, end.aliveUs ?? beganUs)',
      replace: 'followedUs',
    },
    situation: "witness: the daemon of qnetd's survivor restarts after a long pause",
    exceptions: ['S7: the daemon follows one that was released'],
  },
  {
    by: 'S7',
    change: 'an unknown result of a fence device counts as confirmed',
    situation: 'fencing: wait_for_all is turned on during an attempt that fails',
    exceptions: ['S7: a fencing from before wait_for_all has succeeded'],
    isInShortRun: true,
  },
  {
    by: 'S7',
    change: 'a node takes over when fencing times out',
    situation: 'fencing: a daemon restarts alone after a long pause',
    exceptions: [
      'S7: a witness with state has given its vote',
      'S7: the peer has ceded its vote',
      'S7: the daemon follows one that was released',
      'S7: the group already runs here',
      'S7: a device has reported the peer as off',
    ],
  },
  {
    by: 'S7',
    change: "a daemon relies on the peer's shutdown however late it follows",
    situation: 'fencing: the last node is stopped for a while',
    exceptions: ['S7: the daemon follows one that was released'],
  },
  {
    by: 'S9',
    change: 'a failed stop on the peer is forgotten when contact is lost',
    situation: 'a node crashes after a failed stop',
    exceptions: [
      'S9: the resource is a clone',
      'S9: the peer reports that the failure has ended',
      'S9: the evidence shows that the resource has stopped',
    ],
    isInShortRun: true,
  },
  {
    by: 'S10',
    change: {
      name: 'a transition ignores the order of its stops',
      file: 'src/core/node/crm/plan-runner.ts',
      find: '!task.after.every((before) => plan.done.has(before))',
      replace: "(task.task !== 'stop' && !task.after.every((before) => plan.done.has(before)))",
    },
    situation: 'crm: a node shuts down',
    exceptions: [
      'S10: the agent host cannot keep a constraint',
      'S10: the CIB makes the dependent unmanaged',
      'S10: a command has made the dependent unmanaged',
    ],
    isInShortRun: true,
  },
  {
    by: 'S10',
    change: 'a leaving node stops the dependencies of an unmanaged resource',
    situation: 'crm: a node with an unmanaged member shuts down',
    exceptions: ['S10: the guardian knows the dependent as managed', 'S10: the peer runs a pinned resource too'],
  },
  {
    by: 'S10',
    change: 'a group is stopped in start order',
    situation: 'a group is handed over',
    exceptions: ['S10: a reload changes the group', 'S10: the guardian has stopped the group'],
  },
  {
    by: 'S10',
    change: {
      name: 'a start skips a resource of the group',
      file: 'src/core/node/groups/group-machine.ts',
      find: 'at: ({ context }) => nextToStart(context)',
      replace: 'at: ({ context }) => context.size - 1',
    },
    situation: 'a group is handed over',
    exceptions: [
      'S10: the node runs the oldest release',
      'S10: the agent host refuses the start',
      'S10: a reload removes the earlier resource',
    ],
  },
  {
    by: 'S10',
    change: {
      name: 'a demotion stops the instance instead',
      file: 'src/core/node/groups/roles.ts',
      find: 'if (role === undefined) stopGroup(state, group, after);',
      replace:
        'if (role === undefined) stopGroup(state, findGroup(state, group.configuration.roleOf ?? group.key)!, after);',
    },
    situation: 'crm: a node with a promoted instance shuts down',
    exceptions: ['S10: the demotion has failed'],
  },
  {
    by: 'S14',
    change: 'the directory is not synced after a rename',
    situation: 'a node reboots',
    exceptions: ['S14: the disk was restored from a backup', 'S14: the current copy is corrupted'],
  },
  {
    by: 'S15',
    change: 'a packet is accepted whatever its MAC is',
    situation: 'a packet is forged',
    exceptions: ['S15: the daemon is booting or has stalled'],
  },
  {
    by: 'S18',
    change: {
      name: 'a stop is retried without a limit',
      file: 'src/core/node/groups/group-machine.ts',
      find: "target: 'retrying', actions: [countAttempt, 'armRetry'] }, { target: 'stopFailed', actions: 'stopFailedForGood' }",
      replace: "target: 'retrying', actions: [countAttempt, 'armRetry'] }, { target: 'retrying', actions: 'armRetry' }",
    },
    situation: 'crm: a stop keeps failing',
    exceptions: ['S18: the retries of a stop are configured', 'S18: the failure was under an earlier agent host'],
  },
  {
    by: 'S18',
    change: {
      name: 'a datagram may exceed the smallest MTU',
      file: 'src/core/transport/codec/limits.ts',
      find: 'datagramBytes: 1232',
      replace: 'datagramBytes: 1472',
    },
    situation: 'a pair with many groups starts',
    exceptions: ['S18: the peer may be unable to join parts', 'S18: the node runs an earlier release'],
  },
  {
    by: 'S20',
    change: 'a pair is PROTECTED although the peer cannot fence',
    situation: 'fencing: only one node has a device',
    exceptions: ['S20: a witness protects the pair', 'S20: the node runs an earlier release'],
  },
  {
    by: 'S20',
    change: 'a group is stopped in start order',
    situation: 'a group is handed over',
    exceptions: ['S20: the guardian has stopped the group', 'S20: an operation on the group is in progress'],
  },
  {
    by: 'S21',
    change: 'a lost peer is fenced in maintenance mode',
    situation: 'crm: a partition in maintenance mode',
    exceptions: ['S21: an operator has ordered the fencing'],
  },
  {
    by: 'S21',
    change: 'the guardian stops unmanaged resources',
    situation: 'crm: a daemon with unmanaged resources is killed',
    exceptions: ['S21: the guardian has another configuration', 'S21: the peer runs the resource too'],
  },
  {
    by: 'S21',
    change: 'an unmanaged group is still monitored',
    situation: 'a group is unmanaged',
    exceptions: [
      'S21: the node is joining, stalled or leaving',
      'S21: the event overrides the unmanaged state',
      'S21: the node runs the oldest release',
      "S21: only the clone's other role is monitored",
      'S21: the node has lost a split brain',
    ],
  },
  {
    by: 'F2',
    change: 'after a stall the addresses are released only in stop order',
    situation: 'a machine is suspended during a partition',
    exceptions: [
      'F2: the address is unmanaged',
      'F2: an agent is working on the address',
      'F2: the stop has failed',
      'F2: the daemon does not know of the address',
    ],
  },
  {
    by: 'L1',
    change: {
      name: 'the owner of a group waits for an offer too',
      file: 'src/core/node/ownership/gate.ts',
      find: 'if (!isOwner && !isOffered(ownership))',
      replace: 'if (!isOffered(ownership))',
    },
    situation: 'a pair starts',
    exceptions: [
      'L1: a resource has failed in crm mode',
      'L1: an added resource has failed to start',
      'L1: a stop has failed in the former group',
      'L1: the group has failed',
    ],
  },
  {
    by: 'L1',
    change: 'a reload does not stop a removed resource',
    situation: 'a resource is removed',
    exceptions: ['L1: a removed resource could not be stopped'],
  },
  {
    by: 'lease',
    change: 'witness: a node keeps its resources when its lease ends',
    situation: 'witness: the active node is cut off without a watchdog',
    exceptions: ['lease: a confirmation was false', 'lease: the resource is a clone or unmanaged'],
  },
  {
    by: 'outside',
    change: {
      name: 'the replies of a ping node are forgotten',
      file: 'src/core/node/ping/ping-nodes.ts',
      find: 'if (lateUs > intervalUs) node.heardUs',
      replace: 'node.heardUs = 1; if (false) node.heardUs',
    },
    situation: 'a node with a ping node runs undisturbed',
    exceptions: ['outside: the machine is frozen'],
  },
  {
    by: 'reference',
    change: 'witness: the winner does not wait for the end of the lease',
    situation: 'witness: the active node is cut off without a watchdog',
    exceptions: ['reference: an unenforced lease has ended'],
  },
  {
    by: 'reference',
    change: {
      name: 'a daemon stores the shutdown of a peer that has returned',
      file: 'src/core/node/fencing/departure.ts',
      find: "peer.presence !== 'left' || peer.departedUs === undefined",
      replace: 'peer.departedUs === undefined',
    },
    situation: 'fencing: a daemon restarts after its peer has shut down and returned',
    exceptions: [],
  },
  {
    by: 'reference',
    change: 'the peer starts a group only because its owner has not started it yet',
    situation: 'a pair starts',
    exceptions: ['reference: the group was found running'],
  },
  {
    by: 'split',
    change: 'an unfenced takeover is not reported to the peer',
    situation: 'a partition ends',
    exceptions: [
      'split: the peer could not stop the group',
      'split: the link is one-way',
      'split: a daemon died before it stored its takeover',
      "split: the start followed an operator's confirmation",
      'split: a fence device reported falsely',
      'split: the stored takeovers may be outdated',
    ],
  },
  {
    by: 'watchdog',
    change: 'witness: the watchdog resets a node that has stopped everything',
    situation: 'witness: the active node is cut off',
    exceptions: ['watchdog: the processes hang'],
  },
];

export function mutantsOfExceptions(others: readonly Change[]): Mutant[] {
  return entries.map(({ change, ...entry }) => {
    const found = typeof change === 'string' ? others.find(({ name }) => name === change) : change;
    if (found === undefined) throw new Error(`there is no mutant "${change}"`);
    const { name, file, find, replace } = found;
    return { ...entry, name: `checker ${entry.by}: ${name}`, file, find, replace };
  });
}
