/**
 * Crm mode in the daemon: starts the planner, puts what the cluster's configuration says in the place of haresources, and carries
 * questions and answers between the core and the planner.
 */

import { isDeepStrictEqual } from 'node:util';
import { groupKey, usPerMs } from '../../core/base/types.ts';
import type {
  AlertAgent,
  Configuration,
  GroupConfiguration,
  ResourceConfiguration,
} from '../../core/config/configuration.ts';
import { type CrmConfiguration, type CrmResource, promotedRole } from '../../core/config/crm-configuration.ts';
import { clusterAddressType } from '../../core/config/resources/cluster-address.ts';
import type { Engine } from '../../core/engine.ts';
import type { PermanentChange } from '../../core/node/clients/script-messages.ts';
import { situationNow } from '../../core/node/crm/question.ts';
import type { CrmQuestion } from '../../core/node/crm-plan.ts';
import type { NodeEvent } from '../../core/node/events.ts';
import type { Message } from '../../core/transport/codec/message.ts';
import type { PendingAttributes } from '../../io/files/pending-attributes.ts';
import { nodeHashes } from '../../io/system/hashes.ts';
import type { AgentHost } from '../../ports/agents.ts';
import type { Log } from '../../ports/log.ts';
import type { AgentCall, Configured, Planner } from '../../ports/planner.ts';
import type { LiveConfiguration } from '../configuration/live-configuration.ts';
import type { Driver } from '../driver/driver.ts';
import { nodeSettings } from '../engine-factory.ts';
import { withFencing } from './crm-fencing.ts';
import { FailoverPlanCache } from './failover-plan-cache.ts';
import { StoreLink } from './store-link.ts';

/** How long a start waits for the configuration. Without one nothing runs, and the node is a member all the same. */
const firstAnswerMs = 10_000;
/** How soon after a change it is known what to do if the other node were gone. */
const planRefreshIntervalMs = 1000;

export interface CrmModeParts {
  readonly planner: Planner;
  readonly log: Log;
  readonly nowUs: () => number;
  /** What the planner of the daemon before this one told last: holds until there is an answer. */
  readonly last?: Configured | undefined;
  /** What scripts have handed over to be committed. */
  readonly pendingAttributes: PendingAttributes;
  /** Its agent host is still there, and waits for a keepalive. */
  readonly hasRunningAgentHost?: boolean;
}

/** Of the daemon that runs. */
export interface RunningDaemonParts {
  readonly driver: Pick<Driver, 'feed'>;
  readonly host: Pick<AgentHost, 'reconfigure'>;
  readonly live: LiveConfiguration;
  readonly engine: Engine;
}

export class CrmMode {
  readonly #parts: CrmModeParts;
  #running: RunningDaemonParts | undefined;
  #link: StoreLink | undefined;
  #configured: Configured | undefined;
  #calls: Readonly<Record<string, AgentCall>> = {};
  #onFirstAnswer = (): void => undefined;
  #planRefreshTimer: NodeJS.Timeout | undefined;
  readonly #failoverPlans: FailoverPlanCache;

  constructor(parts: CrmModeParts) {
    this.#parts = parts;
    this.#failoverPlans = new FailoverPlanCache({
      situation: () => this.#situation(),
      ask: (question) => parts.planner.requestPlan(question),
      isTwoNode: () => this.#running?.live.configuration.tuning.twoNode === true,
      nowMs: () => parts.nowUs() / usPerMs,
    });
  }

  /**
   * Resolves with the first answer, whatever it is: a configuration, or why there is none. Where something may run that an earlier
   * daemon has started, at once: it would be let go of meanwhile.
   */
  async open(): Promise<void> {
    await this.#firstAnswer();
    if (this.#configured === undefined && this.#parts.last !== undefined) this.#remember(this.#parts.last);
  }

  #firstAnswer(): Promise<void> {
    const { planner, log, nowUs, pendingAttributes, hasRunningAgentHost = false } = this.#parts;
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, hasRunningAgentHost ? 0 : firstAnswerMs);
      this.#onFirstAnswer = () => {
        clearTimeout(timer);
        resolve();
      };
      planner.open({
        configured: (configured) => {
          const isKnown = isDeepStrictEqual(configured, this.#configured);
          if (!isKnown) this.#remember(configured);
          this.#onFirstAnswer();
          if (!isKnown) this.#activateConfiguration();
        },
        planned: (plan) => {
          if (!this.#failoverPlans.acceptPlan(plan)) this.#feedNode({ type: 'planned', nowUs: nowUs(), plan });
        },
        situation: () => this.#situation(),
        attributesSettled: (ids) => {
          pendingAttributes.settle(ids);
          planner.setPendingAttributes(pendingAttributes.list);
        },
        toPeer: (body) => this.#link?.toPeer(body),
        problem: (problem) => {
          log.write(problem.code === 'configuration-caught-up' ? 'notice' : 'error', problem);
          this.#onFirstAnswer();
        },
        lost: (reason) => {
          log.write('warning', { code: 'planner-lost', fields: { reason } });
          this.#failoverPlans.clear();
          this.#feedNode({ type: 'plannerLost', nowUs: nowUs() });
        },
      });
      // Of the daemon before this one.
      if (pendingAttributes.list.length > 0) planner.setPendingAttributes(pendingAttributes.list);
    });
  }

  #remember(configured: Configured): void {
    this.#configured = configured;
    this.#calls = { ...this.#calls, ...configured.calls };
  }

  /** The node has booted. */
  connect({ driver, host, live, engine }: RunningDaemonParts): void {
    const { planner, nowUs } = this.#parts;
    this.#running = { driver, host, live, engine };
    this.#link = new StoreLink({ planner, engine, hashes: nodeHashes, driver, nowUs });
    this.#link.reportPairState();
    this.#planRefreshTimer = setInterval(() => this.#failoverPlans.refresh(), planRefreshIntervalMs).unref();
    // It came when the start had ceased to wait for it.
    if (this.#configured !== undefined && live.configuration.crm !== this.#configured.configuration)
      this.#activateConfiguration();
  }

  /** After each step of the core. */
  afterStep(): void {
    this.#link?.reportPairState();
  }

  /** Of the configuration store there. */
  fromPeer(message: Message): void {
    this.#link?.fromPeer(message);
  }

  #situation(): CrmQuestion | undefined {
    return this.#running === undefined ? undefined : situationNow(this.#running.engine.node);
  }

  #feedNode(event: NodeEvent): void {
    this.#running?.driver.feed({ to: 'node', event });
  }

  /** The host knows what to call before the core asks for it. What runs is stopped with what it was started with. */
  #activateConfiguration(): void {
    if (this.#running === undefined) return;
    const { host, live } = this.#running;
    const devices = live.configuration.fencing?.devices ?? [];
    live.replace(this.apply(live.configuration));
    const { crm, fencing } = live.configuration;
    host.reconfigure({
      calls: this.#calls,
      fenceDevices: fencing?.devices ?? [],
      ...(crm?.lettingGo === undefined ? {} : { lettingGo: crm.lettingGo }),
    });
    const settings = nodeSettings(live.configuration, devices);
    this.#feedNode({ type: 'reconfigure', nowUs: this.#parts.nowUs(), settings });
  }

  get calls(): Readonly<Record<string, AgentCall>> {
    return this.#calls;
  }

  /** The configuration of this node with the resources of the cluster in it. */
  apply(configuration: Configuration): Configuration {
    if (this.#configured === undefined) return configuration;
    const { configuration: crm, fencing, alerts } = this.#configured;
    return withAlerts(withResources(withFencing(configuration, fencing), crm), alerts);
  }

  ask(question: CrmQuestion): void {
    const { planner, nowUs } = this.#parts;
    const plan = this.#failoverPlans.cachedPlanFor(question);
    if (plan === undefined) planner.requestPlan(question);
    else this.#feedNode({ type: 'planned', nowUs: nowUs(), plan });
  }

  /** False: it was not taken. */
  keepPermanent(request: PermanentChange): boolean {
    const { pendingAttributes, planner } = this.#parts;
    const isTaken = pendingAttributes.add(request);
    if (isTaken) planner.setPendingAttributes(pendingAttributes.list);
    return isTaken;
  }

  reload(): void {
    this.#parts.planner.reload();
  }

  close(): void {
    clearInterval(this.#planRefreshTimer);
    this.#parts.planner.close();
  }
}

function withAlerts(configuration: Configuration, alerts: readonly AlertAgent[]): Configuration {
  const { alerting } = configuration;
  const others = alerting.targets.filter((target) => target.kind !== 'agent' || target.isOfCluster !== true);
  return { ...configuration, alerting: { ...alerting, targets: [...others, ...alerts] } };
}

export function withResources(configuration: Configuration, crm: CrmConfiguration): Configuration {
  const groups = crm.resources.map(
    (resource, index): GroupConfiguration => ({
      key: groupKey(resource.id),
      // Who coordinates owns everything; until that is known, nobody else does.
      owner: configuration.localNode,
      index,
      resources: [resourceEntryFor(resource)],
      ...(resource.isShared === true ? { isShared: true } : {}),
      ...(resource.roleOf === undefined ? {} : { roleOf: groupKey(resource.roleOf) }),
      ...(resource.rivals === undefined ? {} : { rivals: resource.rivals.map(groupKey) }),
    }),
  );
  const intervalsMs = Object.fromEntries(crm.resources.map(({ id, monitors }) => [id, monitors?.[0]?.intervalMs ?? 0]));
  const monitoring = { ...configuration.tuning.monitoring, intervalMs: 0, intervalsMs };
  // What follows a failed stop is for the configuration to say, and until it is known nothing else is decided on either node.
  const tuning = { ...configuration.tuning, monitoring, stopRetryMax: 1 };
  return { ...configuration, groups, crm, tuning };
}

/** Addresses are served by the own agent, as in haresources: stock agents would cost a tenth of a second of each takeover. */
function resourceEntryFor({ id, agent, call, address, clusterAddress, roleOf }: CrmResource): ResourceConfiguration {
  if (clusterAddress !== undefined)
    return {
      written: `${clusterAddressType}::${clusterAddress}`,
      kind: 'script',
      type: clusterAddressType,
      args: clusterAddress.split('::'),
    };
  if (address !== undefined)
    return { written: `IPaddr2::${address}`, kind: 'script', type: 'IPaddr2', args: [address] };
  return { written: id, kind: 'call', type: agent, args: roleOf === undefined ? [call] : [call, promotedRole] };
}
