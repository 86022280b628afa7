/** One question of the daemon, answered by the policy: what is to be done now, in which order, and why the rest is not. */
import type { Cib, Primitive } from '../core/cib/model.ts';
import type { CrmPlan, CrmQuestion, CrmTask } from '../core/node/crm-plan.ts';
import { fenceActionOf } from '../core/scheduler/actions/fencing.ts';
import { readClusterState } from '../core/scheduler/cluster-state/read-cluster-state.ts';
import { explain } from '../core/scheduler/explain/explain.ts';
import type { Action, ClusterState, Decision, Environment, Resource } from '../core/scheduler/model.ts';
import { decide } from '../core/scheduler/simulate.ts';
import { StatusEditor } from '../core/scheduler/simulation/status-editor.ts';
import { withHarmlessBans } from './carrier.ts';
import { withNodes } from './cib-nodes.ts';
import { notificationsOf, notifyOf } from './notifications.ts';
import { primitiveFor, resourceKeyOf, roleKey } from './resource-keys.ts';
import { primitivesById, withStatus } from './status-section.ts';
import { primitiveIdOfKey, withoutUnmanagedOrphans, withUnmanaged } from './unmanaged.ts';

/** To promote is to start the role, to demote to stop it. */
const tasks: Partial<Record<Action['task'], CrmTask['task']>> = {
  start: 'start',
  stop: 'stop',
  promote: 'start',
  demote: 'stop',
  clear_failcount: 'forget',
  notify: 'notify',
  migrate_to: 'migrate',
  migrate_from: 'arrive',
};

export class PlanService {
  readonly #cib: Cib;
  readonly #environment: Environment;
  /** As it is configured, with no status at all: for the digests of parameters. */
  readonly #bare: ClusterState;

  /** @param nodes - the members, also where the configuration does not name them yet. */
  constructor(cib: Cib, environment: Environment, nodes: readonly string[] = []) {
    this.#cib = withNodes(withoutFenceDevices(cib), nodes);
    this.#environment = environment;
    this.#bare = readClusterState({ ...this.#cib, status: { nodes: [], tickets: [] } }, environment);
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
    const byHand = new Set(question.nodes.flatMap(({ unmanaged = [] }) => unmanaged.map(primitiveIdOfKey)));
    const told = withoutUnmanagedOrphans(question, configured, byHand);
    const handsOff = new Set([...byHand, ...this.#stuckInContainers(question)]);
    return { cib: withUnmanaged(configured, handsOff), told };
  }

  answer(question: CrmQuestion, nowS: number): CrmPlan {
    const { cib, told } = this.#asPlanned(question);
    const decision = decide(this.withStatus(cib, told, nowS, false), { ...this.#environment, nowS });
    const { recheckAtS } = decision.cluster;
    const notices = notificationsOf(decision);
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
      .map(primitiveIdOfKey);
  }
}

/**
 * Every node that can uses the fence devices, and the daemons ask them. Whoever knows Pacemaker expects each to run somewhere, and
 * whoever waits until nothing is left to do would wait for that: so each is where the policy would have it.
 */
function withDevicesInUse(cib: Cib, environment: Environment): Cib {
  if (![...primitivesById(cib).values()].some(({ class: standard }) => standard === 'stonith')) return cib;
  const draft = new StatusEditor(cib, environment.nowS);
  for (const { task, resource, node } of decide(cib, environment).transition) {
    if (task !== 'start' || node === undefined || resource?.kind !== 'primitive' || !resource.fenceDevice) continue;
    const { name, class: standard, type } = resource;
    const record = { node: node.name, resource: name, agent: { class: standard, type }, intervalMs: 0, rc: 0 };
    draft.record({ ...record, task, extraAttributes: { 'op-digest': resource.digestOf(node, 0, task) } });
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

function fencedBy({ transition, cluster }: Decision): string[] {
  return transition.flatMap((action) =>
    action.task === 'fence' && action.node !== undefined && fenceActionOf(action, cluster.options) !== 'on'
      ? [action.node.name]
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
  const before = new Map<Action, Prerequisites>();
  for (const action of decision.transition) {
    const earlier = (decision.after.get(action) ?? []).flatMap((each) => before.get(each) ?? []);
    const after = withoutEarlier(found, new Set(earlier.flatMap((each) => [...each.tasks])));
    const fencing = action.task === 'fence' || earlier.some((each) => each.fencing);
    const task = tasks[action.task];
    const { resource, node } = action;
    const lostStops = new Set(earlier.flatMap((each) => each.lostStops));
    if (task === 'stop' && action.implied && resource?.kind === 'primitive' && !isFenceDevice(resource))
      lostStops.add(thingOf(resource, action.task));
    if (
      task === undefined ||
      action.implied ||
      node === undefined ||
      resource === undefined ||
      isFenceDevice(resource)
    ) {
      before.set(action, { tasks: after, fencing, lostStops: [...lostStops] });
      continue;
    }
    const notify = notifyOf(action);
    found.push({
      task,
      resource: resource.kind === 'primitive' ? thingOf(resource, action.task) : resource.id,
      node: node.name,
      ...(notify === undefined ? {} : { notify }),
      after: [...after],
      ...(fencing ? { afterFencing: true, afterLostStops: [...lostStops] } : {}),
    });
    // A notification is delivered without waiting for the lost node, so the tasks behind it wait themselves.
    const open = task === 'notify' ? [...lostStops] : [];
    before.set(action, { tasks: new Set([found.length - 1]), fencing, lostStops: open });
  }
  return found;
}

function thingOf(primitive: Resource & { readonly kind: 'primitive' }, task: Action['task']): string {
  const key = resourceKeyOf(primitive);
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
  const { cluster, placement, resolutions, actions } = decision;
  const isStarted = (id: string): boolean =>
    actions.some(
      (action) =>
        action.task === 'start' && action.resource?.id === id && resolutions.get(action)?.outcome === 'scheduled',
    );
  return cluster.primitives
    .filter((primitive) => !isFenceDevice(primitive))
    .filter((primitive) => primitive.active.length === 0 || placement.assignments.get(primitive)?.node === undefined)
    .filter(({ id }) => !isStarted(id))
    .map(({ id }) => ({ resource: id, why: explain(decision, id)?.sentence ?? '' }));
}
