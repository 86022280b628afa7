/**
 * The daemon's client of the agent host, the separate process that runs agents (`src/agent-host`). It implements the
 * `AgentHost` port: it connects to a running host or starts one, forwards operations, and replaces a host that dies or
 * hangs. Two things must work even without a host, so the client can do them in the daemon's own process: releasing
 * addresses and fencing.
 *
 * The host outlives the daemon, and its guardian stops the resources if the daemon dies or hangs. In messages to the
 * host, `credentials` carries the keys and links with which the guardian then reports to the peer, and `services` are
 * the programs of the `respawn` and `failfast` lines of ha.cf.
 */

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { PacketFilter } from '../../../resource-agents/context.ts';
import { success } from '../../core/base/result.ts';
import type { RespawnConfiguration } from '../../core/config/configuration.ts';
import type { FenceDevice } from '../../core/config/fencing/fence-device.ts';
import { clusterAddressType } from '../../core/config/resources/cluster-address.ts';
import type { StopOrderTable } from '../../core/config/resources/stop-order.ts';
import type { WatchdogSettings } from '../../core/config/runtime/watchdog.ts';
import { type TuningFor, tuningFor } from '../../core/config/tuning.ts';
import type { HostEnforcement } from '../../core/lease/host-lease.ts';
import type {
  AgentHost,
  AgentHostHandlers,
  GuardianCredentials,
  GuardianSettings,
  HookOutcome,
  HostHello,
  Operation,
} from '../../ports/agents.ts';
import type { Log } from '../../ports/log.ts';
import type { AgentCall } from '../../ports/planner.ts';
import { createBuiltInRunner } from '../agents/built-in/runner.ts';
import { markAdopted } from '../agents/fallback-markers.ts';
import type { HostSettings } from '../agents/host-settings.ts';
import { createFencer, daemonMarker, reapFencing } from '../fencing/fencer.ts';
import { createNetworkTools } from '../netlink/network-tools.ts';
import { isStillRunning, type ProcessIdentity, processRecord } from '../process/process-identity.ts';
import { createBackoff } from '../system/backoff.ts';
import { createClock } from '../system/clock.ts';
import { createFenceDispatcher } from './fence-dispatcher.ts';
import { connectHost } from './host-connect.ts';
import { type HostConnection, openHostConnection } from './host-connection.ts';
import { hostFiles } from './host-files.ts';
import { builtHostEntry, killHost, recordedHost } from './host-launch.ts';
import type { LeaseOrder } from './host-messages.ts';
import { createPendingOperations } from './pending-operations.ts';

export interface AgentHostOptions extends Partial<TuningFor<'agentHost'>> {
  readonly runDir: string;
  readonly haDir: string;
  readonly stateDir: string;
  /** Environment variables for agents, under the names that the agents see (`HA_LOGFILE` and so on). */
  readonly environment: Readonly<Record<string, string>>;
  readonly log: Log;
  /**
   * Masks the secrets in an agent's output. The host masks only those that it gave to that agent, and a host of an older
   * release masks none.
   */
  readonly maskOutput?: (line: string) => string;

  readonly initDir?: string;
  readonly ocfRoot?: string;

  readonly watchdog?: WatchdogSettings;
  readonly fenceDevices?: readonly FenceDevice[];
  /** Crm mode: the agent and parameters of each resource, under the name by which its operations refer to them. */
  readonly calls?: Readonly<Record<string, AgentCall>>;
  /** Crm mode: the order and timeouts with which the guardian stops resources when the daemon is gone. */
  readonly stopOrder?: StopOrderTable;
  /** The path of the built program that the host process runs. */
  readonly hostEntry?: string;
}

/**
 * How long to wait for the host's result of an address release, which normally takes a millisecond. After that, the
 * result of the local release is reported.
 */
const releaseTimeoutMs = 50;
/**
 * The pause before a lost host is replaced. The first three losses get no pause, because the resources have no guardian
 * meanwhile. After that the pause doubles from 250 ms up to 10 s. The count begins anew after 30 s without a loss.
 */
const relaunchPauseMs = { none: 0, first: 250, most: 10_000, free: 3, quietMs: 30_000 };
/**
 * Multiplies the time for which a host may fail to answer before it counts as hung. It rises from 1 to 2 and 4 with
 * each hang, in case the limits are too short for this machine, and returns to 1 after five minutes without a hang.
 */
const hangLimitFactor = { none: 1, first: 2, most: 4, quietMs: 300_000 };
/** A host that stays slow is reported again after this time. */
const slowReportUs = 60_000_000;

export function createAgentHost(initial: AgentHostOptions): AgentHost {
  let options = initial;
  const files = hostFiles(options.runDir);
  const clock = createClock();
  const mask = (line: string): string => options.maskOutput?.(line) ?? line;
  // Runs Pairbeat's own address agents in this process, only for `releaseLocally`.
  const builtIn = createBuiltInRunner({
    net: createNetworkTools(),
    // The daemon leaves the firewall rules of a released address in place. They have no effect without the address, and
    // this host or the next removes them.
    filter: noPacketFilter,
    nowUs: clock.nowUs,
    haDir: () => options.haDir,
    // This runner only removes addresses, so it never checks whether another machine uses one.
    conflictCheck: () => false,
    log: (level, message) => options.log.write(level, message),
    conflict: () => undefined,
  });
  // Gives each operation exactly one result. `isFollowed` tells the daemon that more messages have already arrived, so
  // that it can put off its decisions until the last.
  const pending = createPendingOperations(clock, (result, isFollowed) =>
    connected?.handlers.result(
      result.reason === undefined ? result : { ...result, reason: mask(result.reason) },
      isFollowed,
    ),
  );
  let connected: { readonly guardianSettings: GuardianSettings; readonly handlers: AgentHostHandlers } | undefined;
  let connection: HostConnection | undefined;
  /**
   * The host process that this daemon connected to last. If the identity file names a different process, that host
   * serves another daemon.
   */
  let hostProcess: ProcessIdentity | undefined;
  // Runs fence devices in this process while no host is available. The next host leaves these attempts alone; the next
  // daemon kills them.
  const localFencer = createFencer({
    nowMs: () => clock.nowUs() / 1000,
    devices: () => options.fenceDevices ?? [],
    haDir: () => options.haDir,
    toolsDir: () => fenceToolsDir(options),
    secretsDir: options.runDir,
    marker: daemonMarker(files.identity),
    log: (level, message) => options.log.write(level, message),
  });
  // Sends each fencing attempt or device test to the host if it can run it, and to `localFencer` otherwise.
  const fences = createFenceDispatcher({
    connection: () => (connection?.canFence() === true ? connection : undefined),
    localFencer,
    fenced: (result) => connected?.handlers.fenced?.({ ...result, detail: mask(result.detail) }),
    probed: (result) => connected?.handlers.fenceDeviceProbed?.({ ...result, detail: mask(result.detail) }),
  });
  let respawnPrograms: readonly RespawnConfiguration[] | undefined;
  /** This daemon is exiting or has been replaced by another, so a lost host is not replaced. */
  let dismissed = false;
  const relaunchPause = createBackoff(relaunchPauseMs);
  const hangFactor = createBackoff(hangLimitFactor);
  let slowReportedUs = Number.NEGATIVE_INFINITY;
  const reportSlow = (): void => {
    if (clock.nowUs() - slowReportedUs < slowReportUs) return;
    slowReportedUs = clock.nowUs();
    options.log.write('warning', { code: 'host-slow', fields: {} });
  };
  /**
   * The starts and repeated ARP announcements that were sent to the host, which could bring an address up. Completed
   * ones are removed when the next is added.
   */
  let starts: readonly Operation[] = [];
  /** The host that `replaceForMaintenance` has killed, so that it is killed only once. */
  let replaced: ProcessIdentity | undefined;
  let credentials: GuardianCredentials | undefined;
  let leaseOrder: LeaseOrder | undefined;
  /** The callbacks that wait for the end of a hook, by hook number. */
  const hooks = new Map<number, (outcome?: HookOutcome, logged?: HookOutcome) => void>();
  let hookNumber = 0;
  const hookEnded = (number: number, outcome?: HookOutcome, logged?: HookOutcome): void => {
    hooks.get(number)?.(outcome?.said === undefined ? outcome : { ...outcome, said: mask(outcome.said) }, logged);
    hooks.delete(number);
  };

  /** Sends the list of respawn programs. A host that replaces a lost one needs it again. */
  const sendRespawnPrograms = (): void => {
    if (respawnPrograms !== undefined) connection?.send({ type: 'services', services: respawnPrograms });
  };

  /** Connects to a host, starting one if necessary, and exchanges the hello messages. */
  const open = async (guardianSettings: GuardianSettings, handlers: AgentHostHandlers): Promise<HostHello> => {
    mkdirSync(options.runDir, { recursive: true });
    return connectHost<HostHello>({
      entry: options.hostEntry ?? builtHostEntry,
      runDir: options.runDir,
      files,
      hangFactor: hangFactor.value,
      hung: hangFactor.recordFailure,
      slow: reportSlow,
      async greet(socket) {
        const settings = hostSettingsOf(options);
        const opened = openHostConnection(
          socket,
          guardianSettings,
          settings,
          hangFactor.value(),
          connectionHandlers(handlers),
          credentials,
          leaseOrder,
        );
        const [sentOptions, sentCredentials, sentLeaseOrder] = [options, credentials, leaseOrder];
        const hello = await opened.hello;
        if (typeof hello !== 'object') return hello;
        if (!opened.isOpen()) return 'closed';
        connection = opened;
        hostProcess = processRecord(hello.hostPid);
        // The lease, the settings or the credentials may have changed while the daemon waited for a slow host.
        if (leaseOrder !== sentLeaseOrder) connection.send({ type: 'lease', ...leaseOrder });
        if (connected !== undefined && (options !== sentOptions || connected.guardianSettings !== guardianSettings))
          connection.send({
            type: 'settings',
            guardianSettings: connected.guardianSettings,
            settings: hostSettingsOf(options),
          });
        if (credentials !== undefined && credentials !== sentCredentials)
          connection.send({ type: 'credentials', credentials });
        return hello;
      },
    });
  };

  /**
   * Kills fence programs that an earlier daemon ran in its own process. It must be called before this daemon's first
   * fencing attempt.
   */
  const reapForeignFencing = (): void => {
    if ((options.fenceDevices ?? []).length === 0) return;
    const processes = reapFencing(daemonMarker(files.identity));
    if (processes.length > 0)
      options.log.write('warning', { code: 'fencing-reaped', fields: { processes: processes.join(' ') } });
  };

  const connectionHandlers = (handlers: AgentHostHandlers) => ({
    result: pending.answer,
    guardianActed: (inventory: Parameters<AgentHostHandlers['guardianActed']>[0]) => handlers.guardianActed(inventory),
    syncLog: async () => handlers.syncLog?.(),
    outdated: (id: number, exitCode: number | undefined) => handlers.outdated?.(id, exitCode),
    conflict: (conflict: Parameters<NonNullable<AgentHostHandlers['conflict']>>[0]) => handlers.conflict?.(conflict),
    watchdog: (view: Parameters<NonNullable<AgentHostHandlers['watchdog']>>[0]) => handlers.watchdog?.(view),
    enforcement: (enforcement: HostEnforcement) => handlers.enforcement?.(enforcement),
    services: (views: Parameters<NonNullable<AgentHostHandlers['services']>>[0]) => handlers.services?.(views),
    log: (level: Parameters<Log['write']>[0], message: Parameters<Log['write']>[1]) =>
      options.log.write(level, message),
    hookEnded,
    slow: reportSlow,
    hung: hangFactor.recordFailure,
    fenced: fences.answered,
    fenceDeviceProbed: (result: Parameters<NonNullable<AgentHostHandlers['fenceDeviceProbed']>>[0]) =>
      handlers.fenceDeviceProbed?.({ ...result, detail: mask(result.detail) }),
    closed: (reason: string, superseded: boolean) => void onHostLost(reason, superseded, handlers),
  });

  /**
   * Returns whether another daemon's host is running. This happens if this daemon was suspended, another daemon
   * replaced it, and that one started a new host.
   */
  const belongsToAnotherDaemon = (recorded: ProcessIdentity | undefined): boolean =>
    recorded !== undefined && recorded.pid !== hostProcess?.pid && isStillRunning(recorded);

  /** Handles a closed connection. `superseded` means that the host is alive and now serves another daemon. */
  const onHostLost = async (reason: string, superseded: boolean, handlers: AgentHostHandlers): Promise<void> => {
    connection = undefined;
    // The lost host will never report the end of its hooks, so their callers are released now.
    for (const number of [...hooks.keys()]) hookEnded(number);
    // Fencing attempts in that host, like the operations below, end as `unknown`: they may or may not have acted.
    fences.hostLost(reason);
    if (dismissed || connected === undefined) return;
    if (superseded || belongsToAnotherDaemon(recordedHost(files))) {
      // The host now serves another daemon of this node, so this daemon must neither kill it nor reconnect.
      dismissed = true;
      localFencer.endAll();
      pending.answerAll('unknown', reason);
      return handlers.lost(reason);
    }
    // The host may only be hung or stopped. It is killed so that it cannot carry out old operations when it wakes up.
    killHost(hostProcess);
    pending.answerAll('unknown', reason);
    handlers.lost(reason);
    while (!dismissed) {
      relaunchPause.recordFailure();
      if (relaunchPause.value() > 0) await delay(relaunchPause.value());
      if (dismissed) return;
      try {
        const hello = await open(connected.guardianSettings, handlers);
        sendRespawnPrograms();
        // The hello lists the resources that the new host has taken over from the lost one.
        if (!dismissed) handlers.ready(hello);
        return;
      } catch (error) {
        options.log.write('error', { code: 'host-start-failed', fields: { reason: String(error) } });
      }
    }
  };

  return {
    async connect(guardianSettings, handlers) {
      reapForeignFencing();
      const hello = await open(guardianSettings, handlers);
      connected = { guardianSettings, handlers };
      return hello;
    },
    run(operation) {
      if (operation.action === 'start' || operation.action === 'announce')
        starts = [...starts.filter(pending.has), operation];
      pending.add(operation);
      if (connection === undefined)
        setImmediate(() => pending.answerOne(operation, 'unknown', 'the agent host is being restarted'));
      else connection.send({ type: 'run', operation });
    },
    // Tells the host about resources that were found running, so that its guardian stops them too. No agent is called.
    keep(operations) {
      const settings = hostSettingsOf(options);
      connection?.send({ type: 'keep', operations: operations.map((operation) => markAdopted(settings, operation)) });
    },
    releaseAddresses(operations) {
      for (const operation of operations) pending.add(operation);
      connection?.send({ type: 'release', operations });
      void releaseLocally(operations);
    },
    // Runs an rc.d script or an alert program. Without a host it is skipped, but `ended` is still called.
    runHook(call, ended) {
      const type = call.runAs === undefined ? 'hook' : 'hookAsUser';
      if (ended === undefined || connection === undefined) {
        connection?.send({ type, call });
        if (ended !== undefined) setImmediate(ended);
        return;
      }
      hookNumber += 1;
      // A check takes no outcome from the log, which does not tell a failure from a program that could not be run.
      hooks.set(hookNumber, (outcome, logged) => ended(call.isQuiet === true ? outcome : (outcome ?? logged)));
      connection.send({ type, call, number: hookNumber });
    },
    setRespawnPrograms(wanted) {
      respawnPrograms = wanted;
      sendRespawnPrograms();
    },
    retryRespawnPrograms() {
      connection?.send({ type: 'retryServices' });
    },
    // Runs `drbdadm outdate` at the peer's request. Without a host, the answer has no exit code.
    outdate(call) {
      if (connection === undefined) setImmediate(() => connected?.handlers.outdated?.(call.id, undefined));
      else connection.send({ type: 'outdate', call });
    },
    fence: fences.fence,
    endFence: fences.endFence,
    probeFenceDevice: fences.probe,
    reconfigure({ guardianSettings, ...changes }) {
      options = { ...options, ...changes };
      if (connected === undefined) return;
      connected = { ...connected, guardianSettings: guardianSettings ?? connected.guardianSettings };
      connection?.send({
        type: 'settings',
        guardianSettings: connected.guardianSettings,
        settings: hostSettingsOf(options),
      });
    },
    // Sends the new order of a group's resources, which the guardian stops from last to first. Each is identified by
    // its text in haresources (`written`).
    reorder(group, resources) {
      connection?.send({ type: 'order', group, resources: resources.map(({ written }) => written) });
    },
    // Moves running resources to a group of another name, without restarting them.
    rename(renamed) {
      connection?.send({ type: 'rename', renamed });
    },
    setGuardianCredentials(newCredentials) {
      credentials = newCredentials;
      connection?.send({ type: 'credentials', credentials });
    },
    testWatchdog: (isTesting) => connection?.send({ type: 'testWatchdog', isTesting }),
    resetByWatchdog: () => connection?.send({ type: 'resetByWatchdog' }),
    setLease(lease) {
      leaseOrder = lease === undefined ? {} : { lease };
      connection?.send({ type: 'lease', ...leaseOrder });
    },
    keepaliveSent(sentUs) {
      connection?.keepaliveSent(sentUs);
      if (connection?.supportsUnmanaged() === false) replaceForMaintenance();
    },
    // The daemon exits in order. With `keep` it is only restarting, and the host stays for the next daemon. Otherwise
    // the host exits too, unless managed resources still run.
    dismiss(keep) {
      dismissed = true;
      localFencer.endAll();
      connection?.end({ type: 'dismiss', keep });
      connection = undefined;
    },
  };

  /**
   * Replaces an agent host of an older release, whose guardian would stop unmanaged resources (maintenance mode). The
   * host is killed only if some resource is unmanaged and no operation or hook is in progress. Its successor takes over
   * the list of running resources.
   */
  function replaceForMaintenance(): void {
    if (!pending.isEmpty() || hooks.size > 0 || hostProcess === undefined || hostProcess === replaced) return;
    if (!Object.values(options.stopOrder ?? {}).some(({ isUnmanaged }) => isUnmanaged)) return;
    replaced = hostProcess;
    options.log.write('notice', { code: 'host-replaced-for-maintenance', fields: {} });
    killHost(hostProcess);
  }

  /**
   * Releases the addresses in this process at once, in parallel with the host. The host's result, if it arrives in
   * time, is the one that is reported.
   */
  async function releaseLocally(operations: readonly Operation[]): Promise<void> {
    // A cluster address is active on both nodes, as with CLUSTERIP, and each of its resources serves one share of the
    // clients. Only the host knows which other shares run here, and a local release would remove them all.
    const isLeftToHost = ({ resource }: Operation): boolean =>
      connection !== undefined && resource.type === clusterAddressType;
    // The argument `true` makes the stop urgent: the agent waits for nothing.
    const outcomes = await Promise.all(
      operations.map(async (operation) =>
        isLeftToHost(operation) ? { operation } : { operation, ...(await builtIn.run(operation, true)) },
      ),
    );
    const startedUs = clock.nowUs();
    if (connection !== undefined) await delay(releaseTimeoutMs);
    const unanswered = outcomes.filter(({ operation }) => pending.has(operation));
    if (unanswered.length === 0) return;
    // A slow host is left alive, unless it could still bring one of these addresses up, or only it can release one.
    const isAtRisk = (release: Operation): boolean =>
      isLeftToHost(release) ||
      starts.some((start) => pending.has(start) && start.resource.written === release.resource.written);
    if (connection !== undefined && unanswered.some(({ operation }) => isAtRisk(operation))) killHost(hostProcess);
    for (const { operation } of unanswered) {
      // The release is repeated, in case the host added the address again in the meantime. `gone` is dropped, because
      // it only serves the host's own list of running resources.
      const { gone: _, ...result } = await builtIn.run(operation, true);
      pending.answer({ id: operation.id, ...result, startedUs, finishedUs: clock.nowUs() });
    }
  }
}

const noPacketFilter: PacketFilter = {
  load: async () => success(undefined),
  show: async () => success(''),
  setReceiveAddress: async () => success(undefined),
  connections: () => 0,
};

function hostSettingsOf(options: AgentHostOptions): HostSettings {
  return {
    haDir: options.haDir,
    initDir: options.initDir ?? '/etc/init.d',
    ocfRoot: options.ocfRoot ?? '/usr/lib/ocf',
    agentStateDir: `${options.runDir}/agents`,
    environment: options.environment,
    conflictCheck: true,
    // The guardian's timeout for stopping one resource, unless `stopOrder` gives one.
    stopTimeoutMs: 30_000,
    // The tuning settings of the configuration that are meant for the host. They override the defaults above.
    ...tuningFor('agentHost', options),
    ...(options.watchdog === undefined ? {} : { watchdog: options.watchdog }),
    fenceDevices: options.fenceDevices ?? [],
    ...(options.calls === undefined ? {} : { calls: options.calls }),
    ...(options.stopOrder === undefined ? {} : { stopOrder: options.stopOrder }),
    fenceToolsDir: fenceToolsDir(options),
  };
}

/**
 * Returns the directory for the helper that cluster-glue's fence scripts call. It is in the state directory, because
 * /run is often mounted so that nothing can be run from it.
 */
const fenceToolsDir = ({ stateDir }: AgentHostOptions): string => join(stateDir, 'fencing');
