/** The entry of the policy: a CIB and its surroundings in, what would be done and why out, and how it would be then. */
import type { Cib } from '../cib/model.ts';
import type { Answer } from './answer.ts';
import { withReasons } from './explain/due.ts';
import { readFacts } from './facts/facts.ts';
import type { OperationSpec } from './inject/operation-spec.ts';
import type { Decision, Environment, Facts } from './model.ts';
import { plan } from './needs/plan.ts';
import { type Played, play } from './play/play.ts';
import { actionEntries, transitionEntries } from './steps/entries.ts';
import { nodeStates, resourceTable } from './tables.ts';
import { place } from './wishes/place.ts';

export interface Simulation {
  readonly decision: Decision;
  readonly answer: Answer;
  readonly played: Played;
  /** The played CIB as the next decision would find it. */
  readonly after: Facts;
}

/** Changes nothing and remembers nothing: the same CIB and the same time give the same decision. */
export function decide(cib: Cib, environment: Environment): Decision {
  const facts = readFacts(cib, environment);
  return plan(facts, place(facts));
}

/** @param failures - operations that are to fail on the way. */
export function simulate(cib: Cib, environment: Environment, failures: readonly OperationSpec[] = []): Simulation {
  const decision = decide(cib, environment);
  const played = play(decision, failures);
  const after = readFacts(played.cib, environment);
  const left = new Set(played.left);
  const answer: Answer = {
    nodesBefore: nodeStates(decision.facts),
    nodes: nodeStates(after),
    actions: withReasons(decision, actionEntries(decision)),
    current: resourceTable(decision.facts),
    revised: resourceTable(after, true),
    transition: transitionEntries({ ...decision, transition: decision.transition.filter((step) => !left.has(step)) }),
  };
  return { decision, answer, played, after };
}
