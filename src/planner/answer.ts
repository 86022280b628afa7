/** One question of the daemon, answered by the policy: what is to be done now, in which order, and why the rest is not. */
import type { Cib, Primitive } from '../core/cib/model.ts';
import type { CrmPlan, CrmQuestion, CrmTask } from '../core/node/crm-plan.ts';
import { explain } from '../core/scheduler/explain/explain.ts';
import { readFacts } from '../core/scheduler/facts/facts.ts';
import { StatusDraft } from '../core/scheduler/inject/status-draft.ts';
import type { Decision, Environment, Facts, Resource, Step } from '../core/scheduler/model.ts';
import { decide } from '../core/scheduler/simulate.ts';
import { fenceActionOf } from '../core/scheduler/steps/fencing.ts';
import { primitiveOf, withHandsOff, withoutRemoved } from './by-hand.ts';
import { withHarmlessBans } from './carrier.ts';
import { withNodes } from './named-nodes.ts';
import { noticesOf, notifyOf } from './notices.ts';
import { primitivesById, withStatus } from './situation.ts';
import { keyOf, primitiveFor, roleKey } from './things.ts';

/** To promote is to start the role, to demote to stop it. */
const tasks: Partial<Record<Step['task'], CrmTask['task']>> = {
  start: 'start',
  stop: 'stop',
  promote: 'start',
  demote: 'stop',
  clear_failcount: 'forget',
  notify: 'notify',
  migrate_to: 'migrate',
  migrate_from: 'arrive',
};

export class Adviser {
  readonly #cib: Cib;
  readonly #environment: Environment;
  /** As it is configured, with no status at all: for the digests of parameters. */
  readonly #bare: Facts;

  /** @param nodes - the members, also where the configuration does not name them yet. */
  constructor(cib: Cib, environment: Environment, nodes: readonly string[] = []) {
    this.#cib = withNodes(withoutFenceDevices(cib), nodes);
    this.#environment = environment;
    this.#bare = readFacts({ ...this.#cib, status: { nodes: [], tickets: [] } }, environment);
  }

  /** The status section as tools read it, in any document of this configuration. */
  withStatus(cib: Cib, question: CrmQuestion, nowS: number, isForPeople = true): Cib {
    const environment = { ...this.#environment, nowS };
    const planned = (): Cib => (isForPeople ? this.#asPlanned(question).cib : cib);
    const checked = withHarmlessBans(question, (tried) =>
      decide(this.#status(planned(), tried, nowS, false), environment),
    );
    const told = this.#status(cib, checked, nowS, isForPeople);
    return isForPeople ? withDevicesInUse(told, environment) : told;
  }

  #status(cib: Cib, question: CrmQuestion, nowS: number, isForPeople: boolean): Cib {
    return withStatus(cib, question, {
      isForPeople,
      nowS,
      digestOf: (id, name, intervalMs, task) => {
        const primitive = primitiveFor(this.#bare, id);
        const node = this.#bare.nodes.find((each) => each.name === name);
        if (primitive === undefined || node === undefined) return '';
        return primitive.digestOf(node, intervalMs, task);
      },
    });
  }

  /** The configuration and the question as the scheduler gets them. */
  #asPlanned(question: CrmQuestion): { readonly cib: Cib; readonly told: CrmQuestion } {
    const configured = question.canFence ? withFenceDevice(this.#cib) : this.#cib;
    const byHand = new Set(question.nodes.flatMap(({ unmanaged = [] }) => unmanaged.map(primitiveOf)));
    const told = withoutRemoved(question, configured, byHand);
    const handsOff = new Set([...byHand, ...this.#stuckInContainers(question)]);
    return { cib: withHandsOff(configured, handsOff), told };
  }

  answer(question: CrmQuestion, nowS: number): CrmPlan {
    const { cib, told } = this.#asPlanned(question);
    const decision = decide(this.withStatus(cib, told, nowS, false), { ...this.#environment, nowS });
    const { recheckAtS } = decision.facts;
    const notices = noticesOf(decision);
    const fence = fencedBy(decision);
    return {
      id: question.id,
      tasks: tasksOf(decision),
      ...(fence.length === 0 ? {} : { fence }),
      ...(Object.keys(notices).length === 0 ? {} : { notices }),
      idle: idleOf(decision),
      ...(recheckAtS === undefined ? {} : { recheckInMs: Math.max(1, recheckAtS - nowS) * 1000 }),
    };
  }

  /**
   * A node that has given up a stop does not try it again before a cleanup. The policy would restart the container for it in
   * every plan, so it is told to leave those alone.
   */
  #stuckInContainers({ nodes }: CrmQuestion): string[] {
    return nodes
      .flatMap(({ resources }) => Object.keys(resources).filter((key) => resources[key] === 'stop-failed'))
      .filter((key) => primitiveFor(this.#bare, key)?.options.meta.has('container'))
      .map(primitiveOf);
  }
}

/**
 * Every node that can uses the fence devices, and the daemons ask them. Whoever knows Pacemaker expects each to run somewhere, and
 * whoever waits until nothing is left to do would wait for that: so each is where the policy would have it.
 */
function withDevicesInUse(cib: Cib, environment: Environment): Cib {
  if (![...primitivesById(cib).values()].some(({ class: standard }) => standard === 'stonith')) return cib;
  const draft = new StatusDraft(cib, environment.nowS);
  for (const { task, resource, node } of decide(cib, environment).transition) {
    if (task !== 'start' || node === undefined || resource?.kind !== 'primitive' || !resource.fenceDevice) continue;
    const { name, class: standard, type } = resource;
    const record = { node: node.name, resource: name, agent: { class: standard, type }, intervalMs: 0, rc: 0 };
    draft.record({ ...record, task, more: { 'op-digest': resource.digestOf(node, 0, task) } });
  }
  return draft.finish();
}

/** Devices stand in ha.cf, and the daemon says whether one can be used. */
function withoutFenceDevices(cib: Cib): Cib {
  const resources = cib.configuration.resources.filter(
    (resource) => resource.kind !== 'primitive' || resource.class !== 'stonith',
  );
  return { ...cib, configuration: { ...cib.configuration, resources } };
}

/** One of ha.cf, which the daemon uses by itself: for the policy it is enough that there is one. */
function withFenceDevice(cib: Cib): Cib {
  const device: Primitive = {
    kind: 'primitive',
    id: 'ha.cf',
    class: 'stonith',
    type: 'ha.cf',
    meta: [],
    params: [],
    utilization: [],
    operations: [],
  };
  const { configuration } = cib;
  return { ...cib, configuration: { ...configuration, resources: [...configuration.resources, device] } };
}

const isFenceDevice = (resource: Resource): boolean => resource.kind === 'primitive' && resource.fenceDevice;

function fencedBy({ transition, facts }: Decision): string[] {
  return transition.flatMap((step) =>
    step.task === 'fence' && step.node !== undefined && fenceActionOf(step, facts.options) !== 'on'
      ? [step.node.name]
      : [],
  );
}

interface Prerequisites {
  readonly tasks: ReadonlySet<number>;
  readonly fencing: boolean;
  /** Stops and demotions that the fencing implies, except those that one of `tasks` already waits for. */
  readonly lostStops: readonly string[];
}

/** Of the transition only what a node does; what lies between two such steps becomes one arrow. */
function tasksOf(decision: Decision): CrmTask[] {
  const found: CrmTask[] = [];
  /** What must be over before whatever follows a step. */
  const before = new Map<Step, Prerequisites>();
  for (const step of decision.transition) {
    const earlier = (decision.after.get(step) ?? []).flatMap((each) => before.get(each) ?? []);
    const after = withoutEarlier(found, new Set(earlier.flatMap((each) => [...each.tasks])));
    const fencing = step.task === 'fence' || earlier.some((each) => each.fencing);
    const task = tasks[step.task];
    const { resource, node } = step;
    const lostStops = new Set(earlier.flatMap((each) => each.lostStops));
    if (task === 'stop' && step.implied && resource?.kind === 'primitive' && !isFenceDevice(resource))
      lostStops.add(thingOf(resource, step.task));
    if (task === undefined || step.implied || node === undefined || resource === undefined || isFenceDevice(resource)) {
      before.set(step, { tasks: after, fencing, lostStops: [...lostStops] });
      continue;
    }
    const notify = notifyOf(step);
    found.push({
      task,
      resource: resource.kind === 'primitive' ? thingOf(resource, step.task) : resource.id,
      node: node.name,
      ...(notify === undefined ? {} : { notify }),
      after: [...after],
      ...(fencing ? { afterFencing: true, afterLostStops: [...lostStops] } : {}),
    });
    // A notification is delivered without waiting for the lost node, so the tasks behind it wait themselves.
    const open = task === 'notify' ? [...lostStops] : [];
    before.set(step, { tasks: new Set([found.length - 1]), fencing, lostStops: open });
  }
  return found;
}

function thingOf(primitive: Resource & { readonly kind: 'primitive' }, task: Step['task']): string {
  const key = keyOf(primitive);
  return task === 'promote' || task === 'demote' ? roleKey(key) : key;
}

/** What another one of them waits for need not be named. */
function withoutEarlier(found: readonly CrmTask[], tasks: ReadonlySet<number>): Set<number> {
  const implied = new Set<number>();
  const imply = (at: number): void => {
    for (const before of found[at]!.after) {
      if (implied.has(before)) continue;
      implied.add(before);
      imply(before);
    }
  };
  for (const at of tasks) imply(at);
  return new Set([...tasks].filter((at) => !implied.has(at)).sort((one, other) => one - other));
}

function idleOf(decision: Decision): CrmPlan['idle'] {
  const { facts, placement, verdicts, steps } = decision;
  const isStarted = (id: string): boolean =>
    steps.some((step) => step.task === 'start' && step.resource?.id === id && verdicts.get(step)?.outcome === 'done');
  return facts.primitives
    .filter((primitive) => !isFenceDevice(primitive))
    .filter((primitive) => primitive.active.length === 0 || placement.seats.get(primitive)?.node === undefined)
    .filter(({ id }) => !isStarted(id))
    .map(({ id }) => ({ resource: id, why: explain(decision, id)?.sentence ?? '' }));
}
