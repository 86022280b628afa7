/** What the agents of a clone with notify=true are told: which of its instances are where, and what is about to happen to them. */
import type { CrmNotice, CrmNotify } from '../core/node/crm-plan.ts';
import { type Clone, type Decision, type Primitive, promoted, type Step } from '../core/scheduler/model.ts';
import { primitivesOf } from '../core/scheduler/resource-queries.ts';
import { keyOf } from './things.ts';

/** By the key of each instance, for all that a clone consists of. */
export function noticesOf({ facts, transition }: Decision): Record<string, CrmNotice> {
  const clones = facts.resources.filter((resource) => resource.kind === 'clone' && resource.notify) as readonly Clone[];
  const notices: Record<string, CrmNotice> = {};
  for (const clone of clones) {
    const leaves = primitivesOf(clone);
    for (const key of new Set(leaves.map(keyOf)))
      notices[key] = noticeOf(
        leaves.filter((leaf) => keyOf(leaf) === key || clone.unique),
        transition,
        facts.nodes.filter(({ online }) => online).map(({ name }) => name),
        clone.promotable,
      );
  }
  return notices;
}

function noticeOf(
  instances: readonly Primitive[],
  transition: readonly Step[],
  nodes: readonly string[],
  hasRoles: boolean,
): CrmNotice {
  const about = (task: Step['task']): string[] =>
    transition.flatMap((step) => {
      const instance = instances.find((each) => each === step.resource);
      return step.task !== task || instance === undefined || step.node === undefined
        ? []
        : [`${instance.id}@${step.node.name}`];
    });
  const running = (isWanted: (rung: number) => boolean): string[] =>
    instances.flatMap(({ id, active }) =>
      active.filter(({ rung }) => isWanted(rung)).map(({ node }) => `${id}@${node.name}`),
    );
  return {
    start: about('start'),
    stop: about('stop'),
    promote: about('promote'),
    demote: about('demote'),
    active: running(() => true),
    inactive: instances.filter(({ active }) => active.length === 0).map(({ id }) => `${id}@`),
    promoted: running((rung) => rung === promoted),
    unpromoted: running((rung) => hasRoles && rung < promoted),
    available: nodes.map((name) => `@${name}`),
  };
}

const occasions: Readonly<Record<string, CrmNotify['operation']>> = {
  start: 'start',
  running: 'start',
  stop: 'stop',
  stopped: 'stop',
  promote: 'promote',
  promoted: 'promote',
  demote: 'demote',
  demoted: 'demote',
};

/** From the key of the step: `db:0_post_notify_running_0 node1`. */
export function notifyOf({ key }: Step): CrmNotify | undefined {
  const [, type, occasion = ''] = /_(pre|post)_notify_([a-z]+)_0 /.exec(key) ?? [];
  const operation = occasions[occasion];
  return operation === undefined ? undefined : { type: type === 'pre' ? 'pre' : 'post', operation };
}
