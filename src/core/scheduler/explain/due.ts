/** `due to ...`: why something is done or held back, in the words that readers of crm_simulate know. */
import type { ActionEntry } from '../answer.ts';
import type { Decision, Step } from '../model.ts';
import { causeOf } from './phrases.ts';

const known: Readonly<Record<string, string>> = {
  'no-quorum': 'no quorum',
  definition: 'resource definition change',
  'multiple-active': 'being multiply active',
};

const fencings: Readonly<Record<string, string>> = {
  'never-seen': 'node is unclean',
  'membership-lost': 'peer is no longer part of the cluster',
  'controller-lost': 'peer process is no longer available',
};

/** Everything that speaks against a place; which it is says `--why`. */
const noPlace = 'node availability';

/** Starts and moves speak for themselves; who stops, restarts or is held back wants to know why. */
export function withReasons(decision: Decision, entries: readonly ActionEntry[]): ActionEntry[] {
  const steps = new Map<string, Step>();
  for (const step of decision.steps)
    if (step.task !== 'monitor' && step.resource?.kind === 'primitive')
      steps.set(`${step.task} ${step.resource.id} ${step.node?.name ?? ''}`, step);
  return entries.map((entry) => {
    const { blocked, ...rest } = entry;
    const { action, node, instance, resource = '', from, to } = rest;
    if (action === 'fence') {
      const fence = decision.facts.nodes.find(({ name }) => name === node)?.fence;
      return fence === undefined ? entry : { ...entry, reason: fencings[fence.rule] ?? causeOf(fence) };
    }
    const id = instance ?? resource;
    const isStop = action === 'stop' || action === 'restart';
    const step = isStop ? steps.get(`stop ${id} ${from}`) : blocked ? steps.get(`start ${id} ${to}`) : undefined;
    const reason = step === undefined ? undefined : dueTo(decision, step);
    return reason === undefined ? entry : { ...rest, reason, ...(blocked ? { blocked } : {}) };
  });
}

/** Undefined where a step is done for its own sake, such as the start of something that is to run. */
export function dueTo({ verdicts, facts }: Decision, step: Step): string | undefined {
  let cause = verdicts.get(step)?.cause ?? step.why;
  const seen = new Set<object>();
  while (cause !== undefined && 'bond' in cause && !seen.has(cause)) {
    seen.add(cause);
    const [other]: readonly Step[] = cause.others;
    if (other === undefined) return known[cause.why.rule] ?? noPlace;
    if (other.task === 'fence') return 'node offline';
    const deed = deedOf(other);
    if (deed !== undefined) return `${verdicts.get(other)?.outcome === 'held' ? 'unrunnable' : 'required'} ${deed}`;
    cause = verdicts.get(other)?.cause;
  }
  if (cause === undefined || 'bond' in cause) return undefined;
  if (cause.rule === 'no-quorum' && facts.options.noQuorumPolicy === 'freeze') return 'quorum freeze';
  return known[cause.rule] ?? noPlace;
}

/** `web start`, `web-clone running`; undefined for a mark that only serves the solver. */
function deedOf({ key, task, resource }: Step): string | undefined {
  if (task !== 'mark') return `${resource?.id ?? key} ${task}`;
  const [, name, done] = /^(\S+)_([a-z]+)_0$/.exec(key) ?? [];
  return name === undefined ? undefined : `${name} ${done}`;
}
