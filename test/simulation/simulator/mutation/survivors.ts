/**
 * Lists the generated mutants that no test catches, each with a judgement. `npm test -- mutants --generated` fails
 * on a survivor that is not listed, and reports entries that are now caught or no longer exist.
 */
export interface Judgement {
  /** The key of the mutant, as `guards.ts` defines it. */
  readonly mutant: string;
  /**
   * `equivalent`: no run can distinguish the mutant from the product. `harmless`: it differs only in something that the
   * product does not promise, such as a log line or a tie on one microsecond. `open`: it should be caught, and is not.
   */
  readonly judgement: 'equivalent' | 'harmless' | 'open';
  readonly why: string;
}

export const survivors: readonly Judgement[] = [
  {
    mutant:
      'src/core/node/fencing/intent-state.ts answerTo: own.attempts < theirs.intent.attempts => own.attempts <= theirs.intent.attempts',
    judgement: 'equivalent',
    why: 'Equal numbers take the other branch.',
  },
  {
    mutant:
      'src/core/node/fencing/intent.ts hasLowerName: compareText(options.self, options.peer) < 0 => compareText(options.self, options.peer) <= 0',
    judgement: 'equivalent',
    why: 'The two nodes never have the same name.',
  },
  {
    mutant:
      'src/core/lease/fallback.ts settleFallback: awayWitness !== undefined && awayWitness !== witness => awayWitness !== witness',
    judgement: 'equivalent',
    why: 'Without a fallback, the record is replaced by an equal one.',
  },
  {
    mutant:
      'src/core/lease/fallback.ts trackOutage: usableSinceUs !== undefined && (witness.last?.askedUs ?? 0) >= usableSinceUs + backAfterUs => (witness.last?.askedUs ?? 0) >= usableSinceUs + backAfterUs',
    judgement: 'equivalent',
    why: 'Without that time the sum is NaN, so the comparison is false too.',
  },
  {
    mutant:
      "src/core/node/host-events.ts leaseChanged: fallback === 'pending' || fallback === 'active' => fallback === 'active'",
    judgement: 'harmless',
    why: 'For `pending`, `probeFenceDevices` has just asked the same devices for the power, unless the node has left.',
  },
  {
    mutant: 'src/core/lease/binding.ts keepTo: bound === undefined => false',
    judgement: 'equivalent',
    why: 'It is called only with a witness and a peer that is up, and then the node has bound itself.',
  },
  {
    mutant: 'src/core/lease/binding.ts announce: bound === undefined || terms === undefined => terms === undefined',
    judgement: 'equivalent',
    why: 'A node that is not bound has no terms.',
  },
  {
    mutant:
      'src/core/lease/source.ts hasPeerChosen: received === undefined || chosenId(received.source?.choice) !== id => chosenId(received.source?.choice) !== id',
    judgement: 'equivalent',
    why: 'The only caller has returned already if no message was received.',
  },
  {
    mutant: 'src/core/lease/survivor.ts endSeizure: isSeizing === true => true',
    judgement: 'equivalent',
    why: 'Without the flag, the record is replaced by an equal one.',
  },
  {
    mutant: 'src/core/lease/turn.ts isActiveNode: facts.serves > peerServes => facts.serves >= peerServes',
    judgement: 'equivalent',
    why: 'The numbers are compared only if they differ.',
  },
  {
    mutant:
      'src/core/lease/turn.ts isActiveNode: compareText(facts.self, facts.peer) < 0 => compareText(facts.self, facts.peer) <= 0',
    judgement: 'equivalent',
    why: 'The two nodes never have the same name.',
  },
  {
    mutant:
      'src/core/lease/exchange.ts sendLeaseMessage: compareText(facts.self, facts.peer) < 0 => compareText(facts.self, facts.peer) <= 0',
    judgement: 'equivalent',
    why: 'The two nodes never have the same name.',
  },
  {
    mutant:
      "src/core/node/unresponsive-fencing.ts settleUnresponsiveFencing: fencing.unresponsivePeer === 'due' && peer.presence !== 'silent' => peer.presence !== 'silent'",
    judgement: 'equivalent',
    why: 'In this branch, a demand that is not due is absent already.',
  },
  {
    mutant: 'src/core/node/ownership/gate.ts effectiveOwner: ownerByUs < ownerByPeer => ownerByUs <= ownerByPeer',
    judgement: 'equivalent',
    why: 'If both names are the same, it does not matter which one is returned.',
  },
  {
    mutant:
      'src/core/node/membership/membership.ts peerHeard: event.generation !== peer.generation || event.uuid !== peer.uuid => true',
    judgement: 'harmless',
    why: 'The report from before a silence is discarded one message early. No decision may use it until it is repeated, and the keepalive that ends the silence repeats it.',
  },
  {
    mutant:
      'src/core/node/membership/membership.ts peerSilent: event.linkViewVersion < peer.linkViewVersion => event.linkViewVersion <= peer.linkViewVersion',
    judgement: 'equivalent',
    why: 'The transport raises the version with every silence, so it is never the same.',
  },
  {
    mutant:
      'src/core/node/membership/membership.ts peerDoesNotHearUs: untilUs <= waitsUntilUs(state) => untilUs < waitsUntilUs(state)',
    judgement: 'equivalent',
    why: 'If the times are equal, the wait is set to its present value.',
  },
  {
    mutant: "src/core/node/membership/membership.ts peerMessage: peer.presence === 'never' => true",
    judgement: 'equivalent',
    why: 'After the earlier conditions the presence is `never` or `up`, and the alarm is raised only while it is `never`.',
  },
  {
    mutant: "src/core/node/membership/membership.ts peerLeft: state.peer.presence !== 'up' => false",
    judgement: 'equivalent',
    why: 'A shutdown announcement arrives only through peerMessage, which refuses it from a peer that is silent or has left, and otherwise sets the presence to `up`.',
  },
  {
    mutant:
      'src/core/node/membership/membership.ts settleMembership: peer.fresh && peer.report !== undefined => peer.fresh',
    judgement: 'equivalent',
    why: 'A peer becomes fresh only through a report, which is kept for as long as it is fresh.',
  },
  {
    mutant:
      'src/core/node/membership/membership.ts settleMembership: peer.fresh && peer.report !== undefined => peer.report !== undefined',
    judgement: 'harmless',
    why: "The node would join just before the peer's next report. Every start still requires a fresh report.",
  },
  {
    mutant:
      'src/core/node/membership/membership.ts readReport: report.version >= peer.latestReport.version => report.version > peer.latestReport.version',
    judgement: 'equivalent',
    why: 'Two reports of one version are the same report.',
  },
  {
    mutant:
      "src/core/node/host-events.ts boot: event.hello.inventoryLost === true && group.ownership === 'stopped' => event.hello.inventoryLost === true",
    judgement: 'harmless',
    why: 'An adopted group would be stopped first too, and a failed stop stays failed.',
  },
  {
    mutant:
      "src/core/node/host-events.ts settlePaused: !state.rejoinDue || state.rejoinAsked || stageOf(state) === 'left' => !state.rejoinDue || state.rejoinAsked",
    judgement: 'harmless',
    why: 'A process that has left exits within milliseconds, and one more generation does no harm.',
  },
  {
    mutant: "src/core/node/host-events.ts releaseAndRejoin: !again || group.ownership !== 'stopping' => !again",
    judgement: 'harmless',
    why: 'At a second event for the same stall, everything was already released, and nothing can have been started since.',
  },
  {
    mutant:
      "src/core/node/host-events.ts releaseAndRejoin: isHeld(group.ownership) && group.ownership !== 'stopFailed' => isHeld(group.ownership)",
    judgement: 'equivalent',
    why: 'A group whose stop has failed stays as it is when it becomes suspect.',
  },
  {
    mutant: 'src/core/node/groups/split-brain.ts settleDisputes: yielding.length > 0 => true',
    judgement: 'equivalent',
    why: 'Nothing is done for no groups.',
  },
  {
    mutant: 'src/core/node/groups/split-brain.ts settleDisputes: yielding.length > 0 => yielding.length >= 0',
    judgement: 'equivalent',
    why: 'Nothing is done for no groups.',
  },
  {
    mutant:
      'src/core/node/groups/split-brain.ts mustYield: compareText(state.options.uuid, state.peer.uuid) > 0 => compareText(state.options.uuid, state.peer.uuid) >= 0',
    judgement: 'equivalent',
    why: 'Two nodes never have the same UUID: a packet with ours raises an alarm (S17, no impostor).',
  },
  {
    mutant:
      "src/core/node/groups/split-brain.ts isHeldBehindOneWayLink: peer.presence !== 'up' || peer.fresh || peer.notReceivingSinceUs === undefined => peer.presence !== 'up' || peer.fresh",
    judgement: 'equivalent',
    why: 'Without a start time, no duration can be long enough.',
  },
  {
    mutant:
      "src/core/node/groups/split-brain.ts isHeldBehindOneWayLink: peer.presence !== 'up' || peer.fresh => peer.fresh",
    judgement: 'equivalent',
    why: 'The one-way link flag is never set for an absent peer, because silence and a stall both clear it.',
  },
  {
    mutant:
      'src/core/node/fencing/precedence.ts delayBeforeFirstAttemptMs: compareText(state.options.self, state.options.peer) < 0 => compareText(state.options.self, state.options.peer) <= 0',
    judgement: 'equivalent',
    why: 'The two nodes have different names.',
  },
  {
    mutant: 'src/core/node/fencing/precedence.ts delayBeforeFirstAttemptMs: ours > theirs => ours >= theirs',
    judgement: 'equivalent',
    why: 'This comparison is reached only if the two values differ.',
  },
  {
    mutant:
      'src/core/node/fencing/workflow.ts startAttempt: settings !== undefined && devices.length > 0 => settings !== undefined',
    judgement: 'equivalent',
    why: 'It asserts a condition that its only caller has just checked.',
  },
  {
    mutant:
      'src/core/node/fencing/workflow.ts startAttempt: settings !== undefined && devices.length > 0 => devices.length > 0',
    judgement: 'equivalent',
    why: 'It asserts a condition that its only caller has just checked.',
  },
  {
    mutant: 'src/core/node/fencing/workflow.ts startAttempt: devices.length > 0 => devices.length >= 0',
    judgement: 'equivalent',
    why: 'It asserts a condition that its only caller has just checked.',
  },
  {
    mutant:
      'src/core/node/fencing/proof.ts namesUsAsFenced: fencedText !== undefined && /^[0-9a-f]{1,12}$/.test(fencedText) => /^[0-9a-f]{1,12}$/.test(fencedText)',
    judgement: 'equivalent',
    why: 'An absent field does not match the pattern.',
  },
  {
    mutant:
      "src/core/node/fencing/workflow.ts fenceResult: attempt.requestId === state.fencing.requestId && fencePhaseOf(state.fencing) === 'attempting' => fencePhaseOf(state.fencing) === 'attempting'",
    judgement: 'equivalent',
    why: 'There is one attempt at a time, and a request is `attempting` only with one of its own.',
  },
  {
    mutant:
      "src/core/node/fencing/workflow.ts isPeerGone: stageOf(state) !== 'paused' && (state.peer.presence === 'silent' || state.peer.presence === 'never') => (state.peer.presence === 'silent' || state.peer.presence === 'never')",
    judgement: 'equivalent',
    why: 'A stall resets fencing itself, and a node that is not a member begins no attempt.',
  },
  {
    mutant:
      'src/core/node/groups/start-facts.ts awaitsResources: !isListSettled(group) && reservationsOf(createListContext(state), group).length > 0 => reservationsOf(createListContext(state), group).length > 0',
    judgement: 'equivalent',
    why: 'A settled list has no reservations. The first operand only saves building the context.',
  },
  {
    mutant: 'src/core/node/groups/exclusive-roles.ts outranks: role.key < other.key => role.key <= other.key',
    judgement: 'equivalent',
    why: 'Two roles never have the same key.',
  },
  {
    mutant:
      'src/core/node/groups/roles.ts checkRoleFromExitCode: configuration.roleOf !== undefined || ![...runningCodes, ...promotedCodes].includes(exitCode) => ![...runningCodes, ...promotedCodes].includes(exitCode)',
    judgement: 'equivalent',
    why: 'A role has no role of its own, so the search that follows finds none.',
  },
  {
    mutant: 'src/core/node/groups/probe-verdict.ts winsTieBreak: lead > 0 => lead >= 0',
    judgement: 'equivalent',
    why: 'The lead is not 0 here.',
  },
  {
    mutant: 'src/core/lease/takeover.ts peerEndedBy: endUs === undefined => false',
    judgement: 'equivalent',
    why: 'Both comparisons with `undefined` that follow are false, so no timer is set and the result is the same.',
  },
  {
    mutant:
      'src/core/lease/takeover.ts endByWitnessUs: vote === undefined || peerTerms.witness !== id => peerTerms.witness !== id',
    judgement: 'equivalent',
    why: 'The caller has a vote and holds no cession, so the vote is that of the witness.',
  },
  {
    mutant: "src/core/lease/vote.ts readAnswer: answer.ok && answer.holder === 'peer' => answer.holder === 'peer'",
    judgement: 'equivalent',
    why: 'A failed answer has no holder.',
  },
  {
    mutant: 'src/core/lease/cession.ts settleCession: isOffered => true',
    judgement: 'equivalent',
    why: 'A recall gets this far only while `hasCeded` is set.',
  },
  {
    mutant:
      "src/core/node/fencing/fencing-state.ts needsEnforcement: pairRule.kind === 'proof' && pairRule.needsEnforcement === true => pairRule.needsEnforcement === true",
    judgement: 'equivalent',
    why: 'Only a rule of the kind `proof` has that field.',
  },
  {
    mutant: 'src/core/node/fencing/manual-confirmation.ts answer: confirmation !== undefined => true',
    judgement: 'equivalent',
    why: 'Every caller has just seen the pending confirmation, and accepting it does not remove it.',
  },
  {
    mutant:
      "src/core/node/fencing/pair-rule.ts ownFencingReport: settings === undefined || policy === 'silence' => policy === 'silence'",
    judgement: 'equivalent',
    why: 'Without settings, the policy is `silence`.',
  },
  {
    mutant:
      'src/core/node/fencing/pair-rule.ts readSurvivedGeneration: lastFenced === undefined || lived === undefined => lastFenced === undefined',
    judgement: 'equivalent',
    why: 'An absent field is parsed as NaN, which differs from every generation.',
  },
  {
    mutant:
      'src/core/node/fencing/pair-rule.ts decode: match === null || ability === undefined => ability === undefined',
    judgement: 'equivalent',
    why: 'Without a match, no ability is found.',
  },
  {
    mutant: 'src/core/node/fencing/precedence.ts delayBeforeFirstAttemptMs: lead > 0 => lead >= 0',
    judgement: 'equivalent',
    why: 'The lead is not 0 here.',
  },
  {
    mutant:
      "src/core/node/fencing/predecessor.ts followsClosely: contact.kind === 'lost' && isWithin(contact.atUs, pendingForUs) => isWithin(contact.atUs, pendingForUs)",
    judgement: 'equivalent',
    why: 'A contact of the kind `known` has no `atUs`, and a comparison with NaN is false.',
  },
  {
    mutant:
      "src/core/node/fencing/sbd.ts sbdFields: daemon.kind === 'watching' && daemon.isTwoStage => daemon.isTwoStage",
    judgement: 'equivalent',
    why: 'Only a daemon that is watching has that field.',
  },
  {
    mutant:
      'src/core/node/fencing/unfencing.ts settleUnfencing: unfencing.wasFenced && ownStorageDevices(state).every(({ isUnfenced }) => isUnfenced) => ownStorageDevices(state).every(({ isUnfenced }) => isUnfenced)',
    judgement: 'equivalent',
    why: 'The alarm is raised only together with `wasFenced`, so without it there is nothing to clear.',
  },
  {
    mutant:
      'src/core/node/fencing/unfencing.ts noteUnfencing: failure !== undefined && device.failure === failure => device.failure === failure',
    judgement: 'equivalent',
    why: 'The value is read only if there is a failure.',
  },
  {
    mutant:
      "src/core/node/fencing/workflow.ts startAttempt: state.peer.presence !== 'up' && (state.peer.presence !== 'left' || hasLeftResourcesRunning(state)) => (state.peer.presence !== 'left' || hasLeftResourcesRunning(state))",
    judgement: 'equivalent',
    why: 'It weakens only an assertion. A peer that is up is a target only on demand, which the assertion accepts too.',
  },
  {
    mutant:
      "src/core/node/fencing/workflow.ts startAttempt: isFencingDemanded(state) && state.peer.presence === 'up' => state.peer.presence === 'up'",
    judgement: 'equivalent',
    why: 'It weakens only an assertion. A peer that is up is a target only on demand.',
  },
  {
    mutant:
      'src/core/node/ownership/facts.ts isStalePeerAlive: peer.refusedUntilUs !== undefined && nowUs < peer.refusedUntilUs => nowUs < peer.refusedUntilUs',
    judgement: 'equivalent',
    why: 'A comparison with `undefined` is false.',
  },
  {
    mutant:
      "src/core/node/groups/split-brain.ts settleDisputes: group.ownership !== 'running' && group.ownership !== 'starting' && group.disputedSinceUs === undefined => false",
    judgement: 'equivalent',
    why: 'It only saves work: a group that is neither active nor disputed can neither yield nor begin or end a dispute.',
  },
  {
    mutant:
      "src/core/node/host-events.ts needsProbe: group.ownership === 'stopped' && !isAgentNameInInventory(hello.inventory, group.key) => !isAgentNameInInventory(hello.inventory, group.key)",
    judgement: 'equivalent',
    why: 'At boot, a group without inventory entries is stopped.',
  },
  {
    mutant: 'src/core/node/host-events.ts hostReady: group.probe === undefined => true',
    judgement: 'equivalent',
    why: 'A group that is being probed is `unknown`, which agrees with every inventory.',
  },
  {
    mutant:
      "src/core/node/recovery/arbiter.ts arbitrate: complaint.restart === 'now' && restartedUs !== undefined => complaint.restart === 'now'",
    judgement: 'equivalent',
    why: 'Without a restart, the next operand compares with NaN, and is false.',
  },
];
