/**
 * Runs the scheduler for the daemon, inside the planner process, which stores the CIB. The daemon sends a
 * `CrmQuestion`, which describes both nodes and their resources. This service turns it into a CIB status section, runs
 * the scheduler, and returns a `CrmPlan`: the tasks to execute, the nodes to fence, and why the remaining resources
 * stay stopped. The planner creates a new service for each configuration.
 */

import type { Cib, Primitive } from '../core/cib/model.ts';
import type { CrmLimits, CrmPlan, CrmQuestion, IdleResource } from '../core/node/crm-plan.ts';
import { fenceActionOf } from '../core/scheduler/actions/fencing.ts';
import { CibReader } from '../core/scheduler/cluster-state/cib-reader.ts';
import { readClusterState } from '../core/scheduler/cluster-state/read-cluster-state.ts';
import { explain } from '../core/scheduler/explain/explain.ts';
import type { ClusterState, Decision, Environment } from '../core/scheduler/model.ts';
import { decide } from '../core/scheduler/simulate.ts';
import { StatusEditor } from '../core/scheduler/simulation/status-editor.ts';
import { withHarmlessBans } from './carrier.ts';
import { withCheckBans } from './checks.ts';
import { withNodes } from './cib-nodes.ts';
import { hasProvingDevice, unusedDevices } from './fence-devices.ts';
import { notificationsOf } from './notifications.ts';
import { isFenceDevice, tasksOf } from './plan-tasks.ts';
import { postpone, withAssumedStates } from './postponed.ts';
import { primitiveFor } from './resource-keys.ts';
import { primitivesById, withStatus } from './status-section.ts';
import { withUnfencingBans } from './unfencing.ts';
import { primitiveIdOfKey, withoutUnmanagedOrphans, withUnmanaged } from './unmanaged.ts';

export class PlanService {
  readonly #cib: Cib;
  readonly #environment: Environment;
  /** A device that is stopped or banned prevents a takeover, which the gate enforces, but no other action. */
  readonly #hasDevice: boolean;
  /** The configuration without any status, which provides the parameter digests. */
  readonly #withoutStatus: ClusterState;

  /** @param nodes - the names of the cluster's nodes, which the CIB may not list yet. */
  constructor(cib: Cib, environment: Environment, nodes: readonly string[] = []) {
    this.#cib = withNodes(withoutFenceDevices(cib), nodes);
    this.#environment = environment;
    this.#hasDevice = hasProvingDevice(cib);
    this.#withoutStatus = readClusterState({ ...this.#cib, status: { nodes: [], tickets: [] } }, environment);
  }

  /**
   * Returns `cib`, which must be a document of this configuration, with a status section for `question`. `isForDisplay`
   * selects the form for tools such as `crm_mon`, which also shows pending operations and started fence devices.
   * Otherwise the result is input for the scheduler.
   */
  withStatus(cib: Cib, question: CrmQuestion, nowS: number, isForDisplay = true): Cib {
    const environment = { ...this.#environment, nowS };
    // The daemon proposes to ban an address from a node whose network device has lost its carrier. Each ban is tried on
    // the CIB that a real plan would use, and is kept only if it stops no resource.
    const planned = (): Cib => (isForDisplay ? this.#schedulerInput(question).cib : cib);
    const decideFor = (tried: CrmQuestion): Decision =>
      decide(this.#status(planned(), tried, nowS, false), environment);
    // The bans for failing checks are tried on top of those, so a lost carrier takes precedence.
    const checked = withCheckBans(withHarmlessBans(question, decideFor), this.#withoutStatus, decideFor);
    const withStatusSection = this.#status(cib, checked, nowS, isForDisplay);
    return isForDisplay ? withDevicesStarted(withStatusSection, environment) : withStatusSection;
  }

  #status(cib: Cib, question: CrmQuestion, nowS: number, isForDisplay: boolean): Cib {
    return withStatus(cib, question, {
      isForDisplay,
      nowS,
      failureTimeoutMsOf: (id) => primitiveFor(this.#withoutStatus, id)?.options.failureTimeoutMs ?? 0,
      digestOf: (id, name, intervalMs, task) => {
        const primitive = primitiveFor(this.#withoutStatus, id);
        const node = this.#withoutStatus.nodes.find((candidate) => candidate.name === name);
        if (primitive === undefined || node === undefined) return '';
        return primitive.digestOf(node, intervalMs, task);
      },
    });
  }

  /** Returns the configuration and the question as the scheduler gets them. */
  #schedulerInput(question: CrmQuestion): { readonly cib: Cib; readonly visible: CrmQuestion } {
    // `unmanaged` lists what the daemon treats as unmanaged although the CIB does not say so, as after `pairbeat
    // unmanage`.
    const configured = question.canFence || this.#hasDevice ? withFenceDevice(this.#cib) : this.#cib;
    const unmanagedIds = new Set(question.nodes.flatMap(({ unmanaged = [] }) => unmanaged.map(primitiveIdOfKey)));
    // The scheduler would stop an unmanaged resource that is no longer configured as an orphan, so `visible` hides it.
    const visible = withoutUnmanagedOrphans(question, configured, unmanagedIds);
    const allUnmanagedIds = new Set([...unmanagedIds, ...this.#failedStopsInContainers(question)]);
    return { cib: withUnfencingBans(withUnmanaged(configured, allUnmanagedIds), question), visible };
  }

  decide(question: CrmQuestion, nowS: number): Decision {
    const { cib, visible } = this.#schedulerInput(question);
    return decide(this.withStatus(cib, visible, nowS, false), { ...this.#environment, nowS });
  }

  answer(question: CrmQuestion, nowS: number): CrmPlan {
    const decision = this.decide(withAssumedStates(question), nowS);
    const { keys, transition } = postpone(decision, question);
    // This is the next time at which the plan may change by itself, for example through a date rule.
    const { recheckAtS } = decision.cluster;
    const notifications = notificationsOf({ ...decision, transition });
    const fence = nodesToFence(decision);
    return {
      id: question.id,
      tasks: tasksOf({ ...decision, transition }),
      ...(keys.length === 0 ? {} : { postponed: keys }),
      ...(fence.length === 0 ? {} : { fence }),
      ...(Object.keys(notifications).length === 0 ? {} : { notifications }),
      idle: stoppedResourcesOf(decision),
      ...(recheckAtS === undefined
        ? {}
        : { recheckInMs: new CibReader(this.#cib, { ...this.#environment, nowS }).waitMsUntil(recheckAtS) }),
      ...limitsOf(new CibReader(this.#cib, { ...this.#environment, nowS })),
    };
  }

  /**
   * Returns the resources inside containers whose stop has failed. The daemon does not retry such a stop before a
   * cleanup. The scheduler would restart the container in every plan, so they are passed to it as unmanaged.
   */
  #failedStopsInContainers({ nodes }: CrmQuestion): string[] {
    return nodes
      .flatMap(({ resources }) => Object.keys(resources).filter((key) => resources[key] === 'stop-failed'))
      .filter((key) => primitiveFor(this.#withoutStatus, key)?.options.meta.has('container'))
      .map(primitiveIdOfKey);
  }
}

/** The exit code OCF_ERR_CONFIGURED. */
const notConfigured = 6;

/**
 * Shows each fence device as started on the node that the scheduler would choose. Pairbeat never starts a device,
 * because any node can use it. But Pacemaker users expect it to run somewhere, and a tool that waits for an idle
 * cluster would wait for that start. A device that no node uses is shown as stopped after a failed start, with the
 * reason, because it protects nothing.
 */
function withDevicesStarted(cib: Cib, environment: Environment): Cib {
  if (![...primitivesById(cib).values()].some(({ class: standard }) => standard === 'stonith')) return cib;
  const status = new StatusEditor(cib, environment.nowS);
  const unused = unusedDevices(cib);
  for (const { task, resource, node } of decide(cib, environment).transition) {
    if (task !== 'start' || node === undefined || resource?.kind !== 'primitive' || !resource.fenceDevice) continue;
    const { name, class: standard, type } = resource;
    const record = { node: node.name, resource: name, agent: { class: standard, type }, intervalMs: 0, rc: 0 };
    const digest = { 'op-digest': resource.digestOf(node, 0, task) };
    const why = unused.get(primitiveIdOfKey(name));
    if (why === undefined) {
      status.record({ ...record, task, extraAttributes: digest });
      continue;
    }
    // This exit code keeps the scheduler from trying the other node.
    status.record({ ...record, task, rc: notConfigured, extraAttributes: { ...digest, 'exit-reason': why } });
    status.record({ ...record, task: 'stop', extraAttributes: digest });
  }
  return status.finish();
}

/**
 * Removes the fence devices, which the daemon does not run as resources. It reports in each question whether it can
 * fence.
 */
function withoutFenceDevices(cib: Cib): Cib {
  const resources = cib.configuration.resources.filter(
    (resource) => resource.kind !== 'primitive' || resource.class !== 'stonith',
  );
  return { ...cib, configuration: { ...cib.configuration, resources } };
}

/** Adds a placeholder device. The scheduler only needs to know that one exists. */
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

/** Returns the limits on parallel tasks that the configuration sets. 0 and negative numbers mean no limit. */
function limitsOf({ clusterOptionReader: { count } }: CibReader): Pick<CrmPlan, 'limits'> {
  const all: Required<CrmLimits> = {
    total: count('batch-limit'),
    perNode: count('node-action-limit'),
    migrations: count('migration-limit'),
  };
  const set = Object.entries(all).filter(([, limit]) => limit > 0);
  return set.length === 0 ? {} : { limits: Object.fromEntries(set) };
}

/** Returns the nodes that the transition fences. The action `on` is unfencing, which does not count. */
function nodesToFence({ transition, cluster }: Decision): string[] {
  return transition.flatMap((action) =>
    action.task === 'fence' && action.node !== undefined && fenceActionOf(action, cluster.options) !== 'on'
      ? [action.node.name]
      : [],
  );
}

/**
 * Returns the resources that are stopped or placed on no node, and that the plan does not start, each with the
 * scheduler's explanation for the status.
 */
function stoppedResourcesOf(decision: Decision): CrmPlan['idle'] {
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
    .map(({ id }) => ({ resource: id, ...reasonOf(decision, id) }));
}

/** The reason is only for display, so a bug in it must not cost the plan. Each new planner would meet it again. */
function reasonOf(decision: Decision, id: string): Omit<IdleResource, 'resource'> {
  try {
    const { sentence = '', advice } = explain(decision, id) ?? {};
    return { why: sentence, ...(advice === undefined ? {} : { advice }) };
  } catch (error) {
    return { why: `The reason is unknown because of a bug in Pairbeat (${String(error)}).` };
  }
}
