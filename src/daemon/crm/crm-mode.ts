/**
 * The daemon's side of crm mode. The planner is a child process that holds the CIB and runs the scheduler. This file
 * starts it, and turns each configuration that it sends into the groups and settings that haresources would otherwise
 * provide. It also passes the core's requests for a plan to the planner, and the plans back to the core.
 *
 * The planners of both nodes replicate the CIB through their configuration stores. `StoreLink` carries their messages
 * over the daemon's links, and its `reportPairState` tells the local store whether the peer is there.
 *
 * The core is the daemon's pure logic: it takes events and returns effects, and does no I/O. It manages each resource,
 * and each promoted role, as a group of one. The agent host is the separate process that runs resource agents. It
 * outlives the daemon, and its guardian stops the resources if the daemon dies or hangs. A call is the agent and the
 * parameters of one resource.
 */

import { isDeepStrictEqual } from 'node:util';
import type { Problem } from '../../core/base/result.ts';
import { groupKey, usPerMs } from '../../core/base/types.ts';
import type {
  AlertAgent,
  Configuration,
  GroupConfiguration,
  ResourceConfiguration,
} from '../../core/config/configuration.ts';
import { type CrmConfiguration, type CrmResource, promotedRole } from '../../core/config/crm-configuration.ts';
import { clusterAddressType } from '../../core/config/resources/cluster-address.ts';
import { type StopOrderTable, withUnmanagedFlag } from '../../core/config/resources/stop-order.ts';
import { leaseTiming, takeoverWaitMs } from '../../core/config/runtime/lease-timing.ts';
import { watchdogTimeoutSeconds } from '../../core/config/runtime/watchdog.ts';
import type { Engine } from '../../core/engine.ts';
import { pairLacksWatchdog, promisedResetMs } from '../../core/lease/reliance.ts';
import type { PermanentChange } from '../../core/node/clients/script-messages.ts';
import { isQuiet, situationNow } from '../../core/node/crm/question.ts';
import type { CrmQuestion } from '../../core/node/crm-plan.ts';
import type { NodeEvent } from '../../core/node/events.ts';
import { keptForUnmanaged } from '../../core/node/groups/maintenance.ts';
import { safeguardsOf } from '../../core/protection/last-protection.ts';
import { protectionLoss } from '../../core/protection/protection-loss.ts';
import { storeMessageType } from '../../core/transport/auth/store-messages.ts';
import type { PendingAttributes } from '../../io/files/pending-attributes.ts';
import { nodeHashes } from '../../io/system/hashes.ts';
import type { AgentHost } from '../../ports/agents.ts';
import type { Log } from '../../ports/log.ts';
import type { Outline, Outlook } from '../../ports/outlook.ts';
import type { AgentCall, Configured, Planner } from '../../ports/planner.ts';
import type { Activity } from '../activity.ts';
import type { LiveConfiguration } from '../configuration/live-configuration.ts';
import type { DaemonAlarm } from '../daemon-alarms.ts';
import type { Driver } from '../driver/driver.ts';
import { nodeSettings } from '../engine-factory.ts';
import type { PeerChannel } from '../peer/channel.ts';
import { withFencing } from './crm-fencing.ts';
import { FailoverPlanCache } from './failover-plan-cache.ts';
import { changesTowardsFencing, enablingChanges } from './fencing-when-ready.ts';
import { keptCalls } from './kept-calls.ts';
import { OutlookCache } from './outlook-cache.ts';
import { StoreLink } from './store-link.ts';

/**
 * How long the daemon's start waits for the configuration. After that, the node joins the cluster without resources.
 */
const firstAnswerMs = 10_000;
/** The interval at which, after a change, the precomputed failover plan is checked and, if outdated, recomputed. */
const planRefreshIntervalMs = 1000;

/** The planner's messages that are no errors. With `configuration-caught-up`, a version has reached the disk late. */
const plannerLogLevels: Readonly<Record<string, 'notice' | 'warning'>> = {
  'configuration-caught-up': 'notice',
  'configuration-committed': 'notice',
  'temporary-change-reverted': 'warning',
  'rollback-resolved': 'notice',
  // Every new pair begins without a configuration.
  'crm-configuration-missing': 'notice',
  'configuration-commit-refused': 'warning',
  'request-refused': 'warning',
  'cib-over-limit': 'warning',
};

export interface CrmModeParts {
  readonly planner: Planner;
  readonly log: Log;
  readonly nowUs: () => number;
  /** The last configuration that the previous daemon received. It is used until the planner answers. */
  readonly last?: Configured | undefined;
  /** The permanent attributes that scripts have set and that are not committed to the CIB yet. */
  readonly pendingAttributes: PendingAttributes;
  /** Called with the secrets of each configuration, before it is put to use. */
  readonly learnSecrets?: (secrets: readonly string[]) => void;
  /**
   * True if the previous daemon's agent host is still running. Its guardian stops the resources unless a keepalive is
   * sent soon.
   */
  readonly hasRunningAgentHost?: boolean;
}

/** The parts that exist only once the node has booted. */
export interface RunningDaemonParts {
  readonly driver: Pick<Driver, 'feed'>;
  readonly channel: Pick<PeerChannel, 'listen' | 'sendMessage'>;
  readonly host: Pick<AgentHost, 'reconfigure'>;
  readonly live: LiveConfiguration;
  readonly engine: Engine;
  readonly activity: Activity;
}

export class CrmMode {
  readonly #parts: CrmModeParts;
  #running: RunningDaemonParts | undefined;
  #link: StoreLink | undefined;
  #configured: Configured | undefined;
  #calls: Readonly<Record<string, AgentCall>> = {};
  #protectionLoss: CrmQuestion['protectionLoss'];
  #alarms: readonly DaemonAlarm[] = [];
  /** The stop order that the agent host has, and the managed resources that it flags as unmanaged. */
  #sentOrder: { readonly table: StopOrderTable | undefined; readonly kept: string } | undefined;
  /** The configuration in which this daemon has last asked for a step towards `stonith-enabled=true`. */
  #fencingStepIn: Configured | undefined;
  #onFirstAnswer = (): void => undefined;
  #stopRefreshing = (): void => undefined;
  readonly #failoverPlans: FailoverPlanCache;
  readonly #outlooks: OutlookCache;

  constructor(parts: CrmModeParts) {
    this.#parts = parts;
    this.#failoverPlans = new FailoverPlanCache({
      // The situation is the current state of both nodes and their resources, in the form of a request for a plan.
      situation: () => this.#situation(),
      ask: (question) => parts.planner.requestPlan(question),
      // The cache plans ahead for the loss of the peer, and must know whether this node alone would have quorum.
      isTwoNode: () => this.#isTwoNode(),
      nowMs: () => parts.nowUs() / usPerMs,
    });
    this.#outlooks = new OutlookCache({
      situation: () => this.#situation(),
      activity: () => this.#activity(),
      isTwoNode: () => this.#isTwoNode(),
      ask: (question, isTwoNode) => parts.planner.requestOutlook(question, isTwoNode),
      nowMs: () => parts.nowUs() / usPerMs,
    });
  }

  /** With a witness, `two_node` has no effect: a lone node takes over only with the vote, and then has quorum. */
  #isTwoNode(): boolean {
    const configuration = this.#running?.live.configuration;
    return configuration?.witness !== undefined || configuration?.tuning.twoNode === true;
  }

  #activity(): 'planning' | 'acting' | 'idle' {
    const { node } = this.#running!.engine;
    if (node.crm?.pendingQuestion !== undefined) return 'planning';
    return node.crm?.plan === undefined && isQuiet(node) ? 'idle' : 'acting';
  }

  /** The planner's alarm about a commit that it could not roll back, if there is one. */
  get alarms(): readonly DaemonAlarm[] {
    return this.#alarms;
  }

  #updateAlarms(problem: Problem): void {
    if (!['rollback-failed', 'rollback-delayed', 'rollback-resolved'].includes(problem.code)) return;
    this.#alarms = problem.code === 'rollback-resolved' ? [] : [{ problem, sinceUs: this.#parts.nowUs() }];
    this.#running?.activity.noteChange();
  }

  /** The planner's description of the configuration, for the status. */
  get outline(): Outline | undefined {
    return this.#configured?.outline;
  }

  /** The scheduler's answer to what would survive the loss of a node, unless it is missing or outdated. */
  get outlook(): Outlook | undefined {
    return this.#outlooks.outlook;
  }

  whenOutlookIsCurrent(): Promise<void> {
    return this.#outlooks.whenCurrent();
  }

  /**
   * Starts the planner, and resolves at its first answer, which is a configuration or an error. If resources of a
   * previous daemon may be running, it does not wait, because the guardian would stop them meanwhile.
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
        // A plan that the failover cache requested in advance stays in that cache. Any other answers a request of the
        // core.
        planned: (plan) => {
          if (!this.#failoverPlans.acceptPlan(plan)) this.#feedNode({ type: 'planned', nowUs: nowUs(), plan });
          this.#running?.activity.noteChange();
        },
        assessed: (id, outlook) => {
          this.#outlooks.accept(id, outlook);
          this.#running?.activity.noteChange();
        },
        situation: () => this.#situationForTools(),
        // The planner has committed these queued attributes, or has rejected them for good.
        attributesSettled: (ids) => {
          pendingAttributes.settle(ids);
          planner.setPendingAttributes(pendingAttributes.list);
        },
        toPeer: (body) => this.#link?.toPeer(body),
        problem: (problem) => {
          log.write(plannerLogLevels[problem.code] ?? 'error', problem);
          this.#updateAlarms(problem);
          this.#onFirstAnswer();
        },
        lost: (reason) => {
          log.write('warning', { code: 'planner-lost', fields: { reason } });
          // The next planner reports them again.
          this.#alarms = [];
          this.#failoverPlans.clear();
          this.#outlooks.clear();
          this.#feedNode({ type: 'plannerLost', nowUs: nowUs() });
        },
      });
      // These were left by the previous daemon.
      if (pendingAttributes.list.length > 0) planner.setPendingAttributes(pendingAttributes.list);
    });
  }

  /**
   * Stores the configuration. Earlier calls are kept, because a removed or changed resource must still be stopped with
   * its old parameters. The name of a call contains a digest of its parameters, so a changed call does not replace it.
   */
  #remember(configured: Configured): void {
    this.#configured = configured;
    this.#parts.learnSecrets?.(configured.secrets ?? []);
    this.#calls = keptCalls(this.#calls, configured.calls, configured.configuration.stopOrder);
  }

  /** Connects to the running node after it has booted. */
  connect({ driver, channel, host, live, engine, activity }: RunningDaemonParts): void {
    this.#running = { driver, channel, host, live, engine, activity };
    this.#link = new StoreLink({ planner: this.#parts.planner, engine, hashes: nodeHashes, channel });
    channel.listen(storeMessageType, (_, message) => this.#link?.fromPeer(message));
    this.#link.reportPairState();
    this.#stopRefreshing = activity.follow({ intervalMs: planRefreshIntervalMs, run: () => this.#refreshPlans() });
    this.#sentOrder = { table: live.configuration.crm?.stopOrder, kept: '' };
    this.#updateGuardian();
    // The configuration arrived after the start had stopped waiting for it.
    if (this.#configured !== undefined && live.configuration.crm !== this.#configured.configuration)
      this.#activateConfiguration();
  }

  /** Returns the time until a plan is due without a change, for example because of a time-based rule. */
  #refreshPlans(): number {
    // The failover plan is requested first, because a takeover may wait for it.
    this.#failoverPlans.refresh();
    this.#outlooks.refresh();
    return Math.min(this.#failoverPlans.msUntilDue, this.#outlooks.msUntilDue);
  }

  /** Called after each step of the core that may have changed the state of the pair. */
  afterStep(): void {
    this.#link?.reportPairState();
    this.#updateGuardian();
    this.#enableFencingWhenReady();
  }

  #enableFencingWhenReady(): void {
    const [configured, node] = [this.#configured, this.#running?.engine.node];
    if (configured?.fencingWhenReady === undefined || configured === this.#fencingStepIn) return;
    if (node?.options.crm?.digest !== configured.configuration.digest) return;
    const changes = changesTowardsFencing(node, configured.fencingWhenReady.firstDeviceWorks);
    if (changes.length === 0) return;
    const { pendingAttributes, planner, log } = this.#parts;
    this.#fencingStepIn = configured;
    if (!changes.every((change) => pendingAttributes.add(change))) return;
    planner.setPendingAttributes(pendingAttributes.list);
    if (changes === enablingChanges) log.write('notice', { code: 'init-fencing-enabled', fields: {} });
  }

  /**
   * Tells the guardian to leave the dependencies of running unmanaged resources alone. They are flagged as unmanaged,
   * which the agent host of an older release understands too.
   */
  #updateGuardian(): void {
    if (this.#running === undefined) return;
    const { engine, host } = this.#running;
    const table = engine.node.options.crm?.stopOrder;
    if (table === undefined) return;
    const keys = keptForUnmanaged(engine.node);
    const kept = keys.join(' ');
    if (table === this.#sentOrder?.table && kept === this.#sentOrder.kept) return;
    this.#sentOrder = { table, kept };
    host.reconfigure({ stopOrder: withUnmanagedFlag(table, keys, true) });
  }

  #situation(): CrmQuestion | undefined {
    return this.#running === undefined ? undefined : situationNow(this.#running.engine.node);
  }

  /** Adds the witness, on which it depends whether a CIB needs a fence device and may rely on a watchdog. */
  #situationForTools(): CrmQuestion | undefined {
    const known = this.#situation();
    if (known === undefined || this.#running === undefined) return undefined;
    const { configuration } = this.#running.live;
    const { fencing } = configuration.files ?? configuration;
    const inFiles = safeguardsOf(configuration, fencing, pairLacksWatchdog(this.#running.engine.lease));
    const situation = { ...known, inFiles, ...(this.#protectionLoss && { protectionLoss: this.#protectionLoss }) };
    if (configuration.witness === undefined) return situation;
    const { deadtimeMs } = configuration.timing;
    const promisedMs = promisedResetMs(this.#running.engine.lease);
    const watchdog = { kind: 'watchdog', timeoutMs: promisedMs ?? 1000 * watchdogTimeoutSeconds(deadtimeMs) } as const;
    const waitMs = takeoverWaitMs(watchdog, leaseTiming(deadtimeMs).leaseMs);
    return { ...situation, witness: { hasWatchdog: configuration.watchdog !== undefined, waitMs } };
  }

  #feedNode(event: NodeEvent): void {
    this.#running?.driver.feed({ to: 'node', event });
  }

  /**
   * Applies the latest configuration. The agent host gets the agent calls before the core can request them. It also
   * keeps the earlier calls, so that a running resource is stopped with the parameters that it was started with.
   */
  #activateConfiguration(): void {
    if (this.#running === undefined) return;
    const { host, live, engine } = this.#running;
    // These are the fence devices before the change, from which `nodeSettings` tells which ones are new.
    const devices = live.configuration.fencing?.devices ?? [];
    const after = this.apply(live.configuration);
    this.#noteProtectionLoss(live.configuration, after, engine);
    live.replace(after);
    const { crm, fencing } = live.configuration;
    host.reconfigure({
      calls: this.#calls,
      fenceDevices: fencing?.devices ?? [],
      ...(crm?.stopOrder === undefined ? {} : { stopOrder: crm.stopOrder }),
    });
    this.#sentOrder = { table: crm?.stopOrder, kept: '' };
    const settings = nodeSettings(live.configuration, devices);
    this.#feedNode({ type: 'reconfigure', nowUs: this.#parts.nowUs(), settings });
  }

  /** Logs the warning, and keeps it for the planner, which passes it to the tool that has made the commit. */
  #noteProtectionLoss(before: Configuration, after: Configuration, { lease }: Engine): void {
    const warning = protectionLoss({ before, after, when: 'now', lacksWatchdog: pairLacksWatchdog(lease) });
    if (warning !== undefined) {
      this.#parts.log.write('warning', warning);
      this.#protectionLoss = { replaced: before.crm?.digest ?? '', warning };
    }
    if (this.#protectionLoss?.replaced === after.crm?.digest) this.#protectionLoss = undefined;
  }

  /** Whether `enable-acl=true` leaves all changes to root. */
  get areOperatorsReadOnly(): boolean {
    return this.#configured?.areOperatorsReadOnly === true;
  }

  get calls(): Readonly<Record<string, AgentCall>> {
    return this.#calls;
  }

  /** Returns the configuration from the files, extended by the resources, fencing and alerts of the CIB. */
  apply(configuration: Configuration): Configuration {
    if (this.#configured === undefined) return configuration;
    const { configuration: crm, fencing, alerts } = this.#configured;
    return withAlerts(withResources(withFencing(configuration, fencing), crm), alerts);
  }

  /**
   * Handles the core's request for a plan. A plan that was computed in advance for this situation is delivered at once.
   */
  ask(question: CrmQuestion): void {
    const { planner, nowUs } = this.#parts;
    const plan = this.#failoverPlans.cachedPlanFor(question);
    if (plan === undefined) planner.requestPlan(question);
    else this.#feedNode({ type: 'planned', nowUs: nowUs(), plan });
  }

  /** Queues a permanent attribute for the planner to commit. Returns false if it was not accepted. */
  keepPermanent(request: PermanentChange): boolean {
    const { pendingAttributes, planner } = this.#parts;
    const isTaken = pendingAttributes.add(request);
    if (isTaken) planner.setPendingAttributes(pendingAttributes.list);
    return isTaken;
  }

  /** Makes the planner read the CIB again, after a reload of the daemon's files. */
  reload(): void {
    this.#parts.planner.reload();
  }

  close(): void {
    this.#stopRefreshing();
    this.#parts.planner.close();
  }
}

/** Replaces the alert agents of the previous CIB (`isOfCluster`), and keeps the recipients from pairbeat.conf. */
export function withAlerts(configuration: Configuration, alerts: readonly AlertAgent[]): Configuration {
  const { alerting } = configuration;
  const others = alerting.targets.filter((target) => target.kind !== 'agent' || target.isOfCluster !== true);
  return { ...configuration, alerting: { ...alerting, targets: [...others, ...alerts] } };
}

export function withResources(configuration: Configuration, crm: CrmConfiguration): Configuration {
  const groups = crm.resources.map(
    (resource, index): GroupConfiguration => ({
      key: groupKey(resource.id),
      // This is a placeholder: in crm mode the coordinator (Pacemaker's DC) places every resource.
      owner: configuration.localNode,
      index,
      resources: [resourceEntryFor(resource)],
      // `isShared`: a clone instance that may run on both nodes. `roleOf`: the instance whose promoted role this is.
      // `exclusiveWith`: the promoted roles of other instances, which must not be active together with this one.
      ...(resource.isShared === true ? { isShared: true } : {}),
      ...(resource.roleOf === undefined ? {} : { roleOf: groupKey(resource.roleOf) }),
      ...(resource.exclusiveWith === undefined ? {} : { exclusiveWith: resource.exclusiveWith.map(groupKey) }),
    }),
  );
  // A resource is monitored only if the CIB gives it a monitor operation. An interval of 0 turns monitoring off.
  const intervalsMs = Object.fromEntries(crm.resources.map(({ id, monitors }) => [id, monitors?.[0]?.intervalMs ?? 0]));
  const monitoring = { ...configuration.tuning.monitoring, intervalMs: 0, intervalsMs };
  // A stop gets one attempt in total. The CIB decides what follows a failure, and both nodes wait for that decision.
  const tuning = { ...configuration.tuning, monitoring, stopRetryMax: 1 };
  return { ...configuration, groups, crm, tuning };
}

/**
 * Returns the haresources entry that stands for a CIB resource. Addresses use the built-in agent, because an external
 * agent would add a tenth of a second to each takeover.
 */
function resourceEntryFor({ id, agent, call, address, clusterAddress, roleOf }: CrmResource): ResourceConfiguration {
  // `clusterAddress` is one part of a cloned address that both nodes serve (CLUSTERIP).
  if (clusterAddress !== undefined)
    return {
      written: `${clusterAddressType}::${clusterAddress}`,
      kind: 'script',
      type: clusterAddressType,
      args: clusterAddress.split('::'),
    };
  if (address !== undefined)
    return { written: `IPaddr2::${address}`, kind: 'script', type: 'IPaddr2', args: [address] };
  // `written` is the name that messages show. With `kind: 'call'`, the agent host looks up the agent's parameters under
  // the first argument, so that they stay out of the core.
  return { written: id, kind: 'call', type: agent, args: roleOf === undefined ? [call] : [call, promotedRole] };
}
