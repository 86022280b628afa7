/**
 * Hand-written mutants for the rules of a pair with a witness, at least one for each. The simulator's seeds with a
 * witness must catch those that name no test. `npm test -- mutants witness` runs just these.
 */
import type { Mutant } from './mutant-list.ts';

const mutants: readonly Omit<Mutant, 'needsWitness'>[] = [
  {
    name: "the peer's echo renews no lease, so an outage of the witness stops the resources",
    file: 'src/core/lease/exchange.ts',
    find: 'extendLease(step, echoUs);',
    replace: 'if (state.witness.problem === undefined) extendLease(step, echoUs);',
  },
  {
    name: 'a node keeps its resources when its lease ends',
    file: 'src/core/node/host-events.ts',
    find: 'const hasEnded = view?.isValid === false &&',
    replace: 'const hasEnded = state.nowUs < 0 && view?.isValid === false &&',
  },
  {
    name: 'the watchdog is fed without a lease',
    file: 'src/agent-host/lease/lease-enforcer.ts',
    find: 'if (!this.#needsWatchdog() || this.#isValid()) this.#system.watchdog.feedIfArmed();',
    replace: 'this.#system.watchdog.feedIfArmed();',
  },
  {
    name: 'the watchdog resets a node that has stopped everything',
    file: 'src/agent-host/lease/lease-enforcer.ts',
    find: 'return this.#lease !== undefined && this.#hasServed && this.#isAtStake();',
    replace: 'return this.#lease !== undefined && this.#hasServed;',
  },
  {
    name: 'the winner does not wait for the end of the lease',
    file: 'src/core/lease/takeover.ts',
    find: 'return state.nowUs >= endUs ?',
    replace: 'return state.nowUs >= 0 ?',
  },
  {
    name: 'the standby asks for the vote before the node that serves',
    file: 'src/core/lease/turn.ts',
    find: 'asksFirst(step) ? first : second;',
    replace: 'asksFirst(step) ? second : first;',
  },
  {
    name: 'a node fences without the vote',
    file: 'src/core/node/fencing/witness.ts',
    find: 'return !lease.hasVote ||',
    replace: 'return',
  },
  {
    name: 'the standby keeps its vote while the witness is lost',
    file: 'src/core/lease/cession.ts',
    find: 'return isWitnessLost === true &&',
    replace: 'return state.nowUs < 0 && isWitnessLost === true &&',
  },
  {
    name: 'a node that boots alone competes for a vote without state',
    file: 'src/core/lease/vote.ts',
    find: 'return facts.hasWaitedForPeer && (facts.witness?.keepsState === true || !facts.waitsForAll);',
    replace: 'return facts.hasWaitedForPeer;',
  },
  {
    name: 'a vote counts from any server',
    file: 'src/core/lease/source.ts',
    find: "return choice.kind === 'agreed' && (choice.id === source?.id || choice.id === source?.formerId);",
    replace: "return choice.kind === 'agreed' && source !== undefined;",
    test: 'test/simulation/simulator/witness-source.test.ts',
  },
  {
    name: 'the derived wait leaves out the enforcement',
    file: 'src/core/config/runtime/lease-timing.ts',
    find: '(leaseMs + enforcementMs(enforcement, leaseMs))',
    replace: '(leaseMs + 0 * enforcementMs(enforcement, leaseMs))',
  },
  {
    name: 'the wait ignores that the death of the agent host feeds the watchdog',
    file: 'src/core/config/runtime/lease-timing.ts',
    find: 'const watchdogCountdowns = 2;',
    replace: 'const watchdogCountdowns = 1;',
    test: 'test/simulation/simulator/watchdog-terms.test.ts',
  },
  {
    name: 'a node weakens the watchdog on which its peer relies',
    file: 'src/core/lease/reliance.ts',
    find: "if (enforcement.kind !== 'watchdog')",
    replace: "if (enforcement.kind !== 'watchdog' || enforcement.timeoutMs > 0)",
    test: 'test/simulation/simulator/watchdog-terms.test.ts',
  },
  {
    name: 'a pair without enforcement reports PROTECTED',
    file: 'src/core/node/status/witness-protection.ts',
    find: "if (acceptsUnenforced(state)) return 'unenforced';",
    replace: "if (acceptsUnenforced(state)) return 'enforced';",
  },
];

export const mutantsOfWitness: readonly Mutant[] = mutants.map((mutant) => ({
  ...mutant,
  name: `witness: ${mutant.name}`,
  needsWitness: true,
}));
