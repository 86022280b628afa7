/**
 * Produces the "due to ..." texts of the transition summary, which say why a resource stops or restarts, or why an
 * action is blocked. The texts imitate `crm_simulate`, because scripts and administrators know them. For example:
 * `required db start`, or `unrunnable db start`.
 *
 * The cause of an action is either a dependency on other actions, which has a `kind` and is followed further, or a
 * final reason, which names a `rule`.
 */

import type { Action, Decision } from '../model.ts';
import type { ActionEntry } from '../report/report.ts';
import { describeReason } from './reason-texts.ts';

const ruleTexts: Readonly<Record<string, string>> = {
  'no-quorum': 'no quorum',
  definition: 'resource definition change',
  'multiple-active': 'being multiply active',
};

/** The texts for the reasons to fence a node. */
const fencingTexts: Readonly<Record<string, string>> = {
  'never-seen': 'node is unclean',
  'membership-lost': 'peer is no longer part of the cluster',
  'controller-lost': 'peer process is no longer available',
};

/** The text for any reason that comes from scores. `pairbeat simulate --why` gives the details. */
const noNodeText = 'node availability';

/** Adds `reason` to the entries for fencing, stops, restarts and blocked starts. Ordinary starts and moves get none. */
export function withReasons(decision: Decision, entries: readonly ActionEntry[]): ActionEntry[] {
  const actions = new Map<string, Action>();
  for (const action of decision.actions)
    if (action.task !== 'monitor' && action.resource?.kind === 'primitive')
      actions.set(`${action.task} ${action.resource.id} ${action.node?.name ?? ''}`, action);
  return entries.map((entry) => {
    const { blocked, ...rest } = entry;
    const { action: entryAction, node, instance, resource = '', from, to } = rest;
    if (entryAction === 'fence') {
      const fence = decision.cluster.nodes.find(({ name }) => name === node)?.fence;
      return fence === undefined ? entry : { ...entry, reason: fencingTexts[fence.rule] ?? describeReason(fence) };
    }
    const id = instance ?? resource;
    // A stop or restart is explained by its stop on the old node, and any other blocked entry by its start.
    const isStop = entryAction === 'stop' || entryAction === 'restart';
    const action = isStop ? actions.get(`stop ${id} ${from}`) : blocked ? actions.get(`start ${id} ${to}`) : undefined;
    const reason = action === undefined ? undefined : dueTo(decision, action);
    return reason === undefined ? entry : { ...rest, reason, ...(blocked ? { blocked } : {}) };
  });
}

/** Returns the text for one action, or undefined if nothing else causes it, as with the start of a stopped resource. */
export function dueTo({ resolutions, cluster }: Decision, action: Action): string | undefined {
  let cause = resolutions.get(action)?.cause ?? action.why;
  const seen = new Set<object>();
  while (cause !== undefined && 'kind' in cause && !seen.has(cause)) {
    seen.add(cause);
    const [other]: readonly Action[] = cause.others;
    if (other === undefined) return ruleTexts[cause.why.rule] ?? noNodeText;
    if (other.task === 'fence') return 'node offline';
    const description = describeAction(other);
    if (description !== undefined)
      return `${resolutions.get(other)?.outcome === 'blocked' ? 'unrunnable' : 'required'} ${description}`;
    cause = resolutions.get(other)?.cause;
  }
  if (cause === undefined || 'kind' in cause) return undefined;
  if (cause.rule === 'no-quorum' && cluster.options.noQuorumPolicy === 'freeze') return 'quorum freeze';
  return ruleTexts[cause.rule] ?? noNodeText;
}

/** Returns a text such as `web start` or `web-clone running`, or undefined for an internal pseudo-action. */
function describeAction({ key, task, resource }: Action): string | undefined {
  if (task !== 'pseudo') return `${resource?.id ?? key} ${task}`;
  const [, name, event] = /^(\S+)_([a-z]+)_0$/.exec(key) ?? [];
  return name === undefined ? undefined : `${name} ${event}`;
}
