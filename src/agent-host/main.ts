/**
 * The main program of the agent host, the process that runs agents, hooks, respawn programs and fence devices for the
 * daemon. It records what it has started in an inventory and outlives the daemon, so that its guardian can stop the
 * resources if the daemon dies or hangs.
 *
 * This file creates the components and dispatches the daemon's messages (`src/io/agent-host/host-messages.ts`) to them.
 * One daemon is served at a time. The process imports little, because its memory size determines the cost of every
 * fork.
 *
 * In messages, `credentials` carries the keys and links with which the guardian reports to the peer, `beat` reports a
 * keepalive, and `services` are the `respawn` and `failfast` programs of ha.cf. An incarnation is one run of a daemon;
 * once the guardian has reported it as ended, no start is accepted for it.
 */

import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { typesOfProvider } from '../../resource-agents/registry.ts';
import type { Problem } from '../core/base/result.ts';
import type { StopOrderTable } from '../core/config/resources/stop-order.ts';
import type { WatchdogView } from '../core/config/runtime/watchdog.ts';
import type { HostLease } from '../core/lease/host-lease.ts';
import { type HostFiles, hostFiles, isLockIntact, lockWithin } from '../io/agent-host/host-files.ts';
import { hostProtocolVersion, type MessageFromHost, type MessageToHost } from '../io/agent-host/host-messages.ts';
import { type InventoryRecord, openInventoryFile } from '../io/agent-host/inventory-file.ts';
import { createKeepaliveTimestamp, type KeepaliveTimestamp } from '../io/agent-host/keepalive-timestamp.ts';
import { agentEnvironment } from '../io/agents/agent-environment.ts';
import { createBuiltInRunner } from '../io/agents/built-in/runner.ts';
import { type HostSettings, initialHostSettings } from '../io/agents/host-settings.ts';
import { inventoryKey } from '../io/agents/inventory-key.ts';
import { systemctlWith } from '../io/agents/systemctl.ts';
import { runtimeUnitDirectory } from '../io/agents/unit-drop-in.ts';
import { installedBuild } from '../io/files/installed-build.ts';
import { readPlainFile, replacePlainFile } from '../io/files/plain-file.ts';
import { promoteSecondaries } from '../io/netlink/address-lifetimes.ts';
import { listenToNetwork } from '../io/netlink/listen.ts';
import { createNetworkTools, nativeNetwork } from '../io/netlink/network-tools.ts';
import { processRecord } from '../io/process/process-identity.ts';
import { createClock } from '../io/system/clock.ts';
import { endProcess } from '../io/system/end-process.ts';
import { nodeHashes } from '../io/system/hashes.ts';
import { releaseStartupMemory } from '../io/system/heap.ts';
import { rebootMachine } from '../io/system/reboot.ts';
import { resetPriorityOfChildren } from '../io/system/start-priority.ts';
import { openWatchdogDevice } from '../io/system/watchdog-device.ts';
import type { FenceProbe, GuardianSettings, InventoryEntry, Operation, OutdateCall } from '../ports/agents.ts';
import type { LogLevel } from '../ports/log.ts';
import { handleUncaughtErrors } from './fault-handler.ts';
import { createHostFencer, killFenceProgramsOfPredecessor } from './fencing/host-fencer.ts';
import { createGuardian } from './guardian/guardian.ts';
import { createGuardianSender } from './guardian/guardian-sender.ts';
import { openGuardianSockets } from './guardian/guardian-sockets.ts';
import { eventLoopTimers } from './guardian/guardian-timers.ts';
import { groupsLeftRunning, isLeftRunning, markLeftRunning } from './guardian/left-running.ts';
import { createWatchdog } from './guardian/watchdog.ts';
import { createHostLog } from './host-log.ts';
import { createHostPriority } from './host-priority.ts';
import { createCallStore, storedStopOrder } from './inventory/call-store.ts';
import { createInventory } from './inventory/inventory.ts';
import { type InheritedInventory, takeOverFromPredecessor } from './inventory/predecessor.ts';
import { AddressLimiter } from './lease/address-limiter.ts';
import { createHeldAddresses } from './lease/held-addresses.ts';
import { KeepaliveLease } from './lease/keepalive-lease.ts';
import { LeaseEnforcer } from './lease/lease-enforcer.ts';
import { createLeaseRecord, readLeaseRecord } from './lease/lease-record.ts';
import { createFailfast } from './respawn/failfast.ts';
import { createRespawnRecord } from './respawn/respawn-record.ts';
import { createRespawnRunner } from './respawn/respawn-runner.ts';
import { runOutdate } from './runners/drbd-outdate.ts';
import { createExecutor } from './runners/executor.ts';
import { createHookRunner } from './runners/hook-runner.ts';
import { createNetworkRefresher } from './runners/network-refresher.ts';
import { RunningUnits } from './runners/running-units.ts';
import { createSessions, type Session } from './sessions.ts';
import { warmUp } from './warm-up.ts';

const lockTimeoutMs = 2000;
const finalHooksTimeoutMs = 10_000;
/**
 * How long built-in agents may clean up at exit. It must be shorter than `lockTimeoutMs`, for which the next host
 * waits.
 */
const finalTasksTimeoutMs = 1500;
/** The time by which the watchdog's timeout is extended for a planned restart of the daemon. */
const plannedRestartSeconds = 30;
/** After an uncaught error the host waits at most this long for the stops, even if the stop timeout is longer. */
const faultReleaseTimeoutMaxMs = 60_000;

/** `runtimeUnitDir` is the directory for the drop-ins of systemd resources. Only tests name another one. */
export async function runAgentHost(runDir: string, runtimeUnitDir = runtimeUnitDirectory): Promise<void> {
  // This process may run with real-time priority, which agents and their services must not inherit.
  resetPriorityOfChildren();
  const files = hostFiles(runDir);
  // Only one host may run. If another one keeps the lock, this one exits.
  if (!(await lockWithin(files.lock, lockTimeoutMs))) return;
  process.umask(0o022);
  process.chdir('/');
  const log = createHostLog(files.log);
  // Reads the previous host's inventory, and kills the processes of the operations that it left unfinished.
  const predecessor = await takeOverFromPredecessor(files, log);
  killFenceProgramsOfPredecessor(files, log);
  // A daemon finds this process through this file. The start time tells it from a later process with the same ID.
  const build = installedBuild();
  const identity = { pid: process.pid, startTime: startTime(), agents: typesOfProvider('pairbeat'), build };
  replacePlainFile(files.identity, JSON.stringify(identity), 0o600);
  serve(files, existsSync(runtimeUnitDir) ? { runtimeUnitDir, runDir } : undefined, predecessor, log);
}

/** Creates the host's components, and serves daemons on the socket until the process exits. */
function serve(
  files: HostFiles,
  systemd: HostSettings['systemd'],
  predecessor: InheritedInventory,
  writeLog: (level: LogLevel, message: Problem) => void,
): void {
  const clock = createClock();
  const sessions = createSessions(files.socket);
  const log = (level: LogLevel, message: Problem): void => {
    writeLog(level, message);
    sessions.current()?.send({ type: 'log', level, message });
  };
  let settings: HostSettings | undefined;
  /**
   * The stop order from before the current daemon connected. It tells which resources the guardian has left running.
   */
  let formerOrder: StopOrderTable | undefined;
  let isInventoryFileBroken = false;
  const inventoryFile = openInventoryFile(files.inventory, predecessor.entries.map(asRecord), (reason) => {
    if (!isInventoryFileBroken) log('error', { code: 'host-inventory-unwritable', fields: { reason } });
    isInventoryFileBroken = true;
  });
  const inventory = createInventory(inventoryFile, predecessor.entries, () => {
    networkRefresher.inventoryChanged();
    limiter.inventoryChanged();
    if (!inventory.isEmpty()) watchdog.endTest();
  });
  // Completes a daemon's settings with the agents and parameters (`calls`) of resources that still run here but are no
  // longer configured, so that they can be stopped.
  const withFormerCalls = createCallStore(files.calls, inventory.entries, (reason) =>
    log('error', { code: 'host-inventory-unwritable', fields: { reason } }),
  );
  const net = createNetworkTools({ cached: true });
  const builtIn = createBuiltInRunner({
    net: { ...net, addAddress: (address) => limiter.addAddress(address) },
    nowUs: clock.nowUs,
    haDir: () => settings?.haDir ?? '',
    settings: () => settings ?? initialHostSettings,
    conflictCheck: () => settings?.conflictCheck ?? true,
    entries: inventory.entries,
    peerAddresses: () => networkRefresher.peerAddresses(),
    pingAddresses: () => networkRefresher.pingAddresses(),
    log,
    // An agent has found that another machine answers for an address that it has just added.
    conflict: (conflict) => sessions.current()?.send({ type: 'conflict', conflict }),
  });
  // Lets built-in agents repair their resources when this machine's network changes.
  const networkRefresher = createNetworkRefresher({
    inventory,
    builtIn,
    listen: listenToNetwork,
    nowMs: () => clock.nowUs() / 1000,
  });
  const executor = createExecutor({
    clock,
    inventory,
    builtIn,
    admit: (operation) => enforcer.admit(operation),
    tokenPrefix: `${process.pid}.${startTime()}`,
    settings: () => ({ ...(settings ?? initialHostSettings), systemd }),
  });
  const hooks = createHookRunner(() => settings ?? initialHostSettings, log);
  const watchdog = createWatchdog({
    clock,
    open: openWatchdogDevice,
    log,
    changed: (view) => sessions.current()?.send(watchdogMessage(view)),
  });
  const limiter: AddressLimiter = new AddressLimiter({
    net,
    timers: eventLoopTimers,
    nowUs: clock.nowUs,
    held: createHeldAddresses(inventory.entries, () => settings ?? initialHostSettings),
    hasServed: () => enforcer.hasServed || keepaliveLease.isInForce,
    awaitRenewal: () => keepaliveLease.awaitRenewal(),
    exclusive: builtIn.exclusive,
    promoteSecondaries,
    log,
    passed: () => enforcer.reportChanges(),
  });
  const keepaliveLease: KeepaliveLease = new KeepaliveLease({
    limiter,
    nowUs: clock.nowUs,
    guardianDeadlineUs: () => guardian.deadlineUs(),
    pause: delay,
  });
  const enforcer: LeaseEnforcer = new LeaseEnforcer(
    {
      clock,
      timers: eventLoopTimers,
      watchdog,
      addresses: keepaliveLease,
      activeGroups: () => [...inventory.entries().map(({ group }) => group), ...executor.changingGroups()],
      report: (enforcement) => sessions.current()?.send({ type: 'enforcement', enforcement }),
    },
    { ...readLeaseRecord(files.lease), hasResources: !inventory.isEmpty(), isInventoryLost: predecessor.lost },
  );
  const recordLease = createLeaseRecord(files.lease, watchdog.armedSettings, (reason) =>
    log('error', { code: 'host-inventory-unwritable', fields: { reason } }),
  );
  // The record of a predecessor that held nothing is obsolete.
  recordLease(enforcer.lease);
  const orderLease = (lease: HostLease | undefined): void => {
    recordLease(lease);
    enforcer.order(lease);
    // The order may have opened the watchdog, or changed its timeout.
    recordLease(lease);
  };
  const fencer = createHostFencer(files, () => settings ?? initialHostSettings, clock, log);
  const failfast = createFailfast({
    requestLogSync() {
      sessions.current()?.send({ type: 'saveLog' });
      return sessions.current() !== undefined;
    },
    rebootMachine,
  });
  const respawnRunner = createRespawnRunner({
    clock,
    record: createRespawnRecord(files.services),
    environment: () => agentEnvironment(settings ?? initialHostSettings, 'service'),
    log,
    changed: (views) => sessions.current()?.send({ type: 'services', services: views }),
    reboot: (failed) => {
      // The addresses are released first, so that no client is served by a broken machine while the reboot is pending.
      guardian.act();
      void failfast.reboot((problem) => {
        log('critical', problem);
        failed();
      });
    },
  });
  /** Stops the respawn programs and exits, unless a daemon has connected meanwhile. */
  const exitUnless = (isNeeded: () => boolean): void =>
    respawnRunner.stopAll(() => {
      if (isNeeded()) return;
      rmSync(files.socket, { force: true });
      if (!enforcer.hostExits()) recordLease(undefined);
      const manager = systemctlWith(agentEnvironment(settings ?? initialHostSettings, 'hook'));
      const units = systemd && new RunningUnits(systemd.runtimeUnitDir, systemd.runDir, manager);
      const restored = units?.restoreRestarts().catch(() => undefined);
      // The lock is free once the last order has been applied, which may have made addresses permanent.
      const finalTasks = Promise.all([builtIn.end(), builtIn.exclusive(async () => undefined), restored]);
      void Promise.race([finalTasks, delay(finalTasksTimeoutMs)]).then(() => endProcess(0));
    });
  /**
   * Exits after the last hooks, which announce the shutdown, have run. If a new daemon connects meanwhile, the host
   * stays.
   */
  const exitAfterHooks = (dismissedBy: Session): void => {
    void hooks.idleWithin(finalHooksTimeoutMs).then(() => {
      const isNeeded = (): boolean => ![undefined, dismissedBy].includes(sessions.current());
      if (!isNeeded()) exitUnless(isNeeded);
    });
  };
  let endedIncarnation = readEndedIncarnation(files);
  const sender = createGuardianSender({
    clock,
    hashes: nodeHashes,
    entropy: randomBytes(32).toString('hex'),
    held: () => ({ groups: new Set(inventory.entries().map(({ group }) => group)), busy: executor.busyGroups() }),
    leftRunning: () => groupsLeftRunning(inventory.entries(), settings?.stopOrder),
    // `lost` means that the previous host's inventory file was damaged, so unknown resources may be running.
    isInventoryComplete: () => !predecessor.lost,
    endedIncarnation: () => endedIncarnation,
    endIncarnation(incarnation) {
      endedIncarnation = incarnation;
      try {
        replacePlainFile(files.ended, incarnation, 0o600);
        // If the lock file was replaced, a second host may be running that has not seen this record.
        return isLockIntact(files.lock);
      } catch (error) {
        log('error', { code: 'host-inventory-unwritable', fields: { reason: String(error) } });
        return false;
      }
    },
    open: openGuardianSockets,
    every(intervalMs, run) {
      const timer = setInterval(run, intervalMs);
      return () => clearInterval(timer);
    },
  });
  /** The keepalive timestamp shared with the daemon that connected last. */
  let keepaliveTimestamp: KeepaliveTimestamp | undefined;
  const guardian = createGuardian({
    clock,
    timers: eventLoopTimers,
    inventory,
    executor,
    sender,
    sharedKeepaliveUs: () => keepaliveTimestamp?.read(),
    isAddress: (entry) => builtIn.isAddress(entry),
    stopTimeoutMs: () => settings?.stopTimeoutMs ?? initialHostSettings.stopTimeoutMs,
    stopOrder: () => settings?.stopOrder,
    log,
    acted: (remaining) => sessions.current()?.send({ type: 'guardianActed', inventory: remaining }),
    releaseFailed: () => watchdog.stopFeeding(),
    onlyUnmanagedLeft: () => enforcer.onlyUnmanagedLeft(),
    // Fencing attempts are cancelled, because the daemon that wanted them is dead or hangs.
    deadlinePassed: () => fencer.endAllButDeviceTests(),
    nothingLeft: () => exitUnless(() => sessions.current() !== undefined),
    isConnected: () => sessions.current() !== undefined,
  });

  const run = (session: Session, operation: Operation): void => {
    if (operation.action === 'start' || operation.action === 'migrate_from') {
      // A start arms the guardian's deadline, even if the daemon has sent no keepalive yet.
      guardian.startBegins();
      // Starts are refused until the daemon has acknowledged that the guardian stopped the resources, and while a
      // `failfast` reboot is pending.
      if (guardian.hasActed() || sender.isIncarnationEnded() || failfast.isPending()) {
        session.refuse(operation, 'the guardian has stopped everything', clock.nowUs());
        return;
      }
    }
    executor.submit(operation, (result) => session.send({ type: 'result', result }));
  };

  const outdate = async (session: Session, call: OutdateCall): Promise<void> => {
    const exitCode = await runOutdate(call, settings ?? initialHostSettings);
    session.send({ type: 'outdated', id: call.id, ...(exitCode === undefined ? {} : { exitCode }) });
  };

  const probeFenceDevice = async (session: Session, probe: FenceProbe): Promise<void> => {
    const result = await fencer.probe(probe);
    if (result !== undefined) session.send({ type: 'fenceDeviceProbed', result });
  };

  const handle = (session: Session, message: MessageToHost): void => {
    if (endsWatchdogTest(message)) watchdog.endTest();
    switch (message.type) {
      case 'hello':
        // Any running fencing attempt was requested by the previous daemon, and must not outlive it.
        fencer.endAll();
        formerOrder = storedStopOrder(files.calls);
        settings = withFormerCalls(message.settings);
        mkdirSync(settings.agentStateDir, { recursive: true });
        sender.daemonConnected(message.credentials);
        // Built-in agents learn the addresses of the peer and the ping nodes from the credentials.
        networkRefresher.setCredentials(message.credentials);
        priority.apply(message.guardianSettings);
        enforcer.daemonConnected();
        answerHello(session, message.guardianSettings, message.settings.stopOrder, message.leaseOrder ?? enforcer);
        session.send({ type: 'services', services: respawnRunner.views() });
        watchdog.configureFromNextKeepalive(settings.watchdog);
        if (message.guardianSettings.limitsAddresses === true) keepaliveLease.enable();
        if (message.leaseOrder !== undefined) orderLease(message.leaseOrder.lease);
        keepaliveLease.renew();
        session.send(watchdogMessage(watchdog.view()));
        break;
      case 'testWatchdog':
        if (!message.isTesting) watchdog.endTest();
        else if (inventory.isEmpty() && [...executor.changingGroups()].length === 0) watchdog.beginTest();
        break;
      case 'resetByWatchdog':
        watchdog.stopFeeding('watchdog-reset-requested');
        break;
      case 'lease':
        orderLease(message.lease);
        break;
      case 'settings':
        settings = withFormerCalls(message.settings);
        guardian.setDeadtime(message.guardianSettings.deadtimeMs, message.guardianSettings.marginMs);
        keepaliveLease.renew();
        break;
      case 'credentials':
        sender.setCredentials(message.credentials);
        networkRefresher.setCredentials(message.credentials);
        break;
      // A reload has changed the order of a group's resources, which the guardian stops from last to first.
      case 'order':
        inventory.reorder(message.group, message.resources);
        break;
      // Running resources now belong to a group of another name. No agent is called.
      case 'rename':
        for (const [former, present] of inventory.rename(message.renamed)) builtIn.renamed(former, present);
        break;
      case 'run':
        run(session, message.operation);
        break;
      // The daemon has found these resources running. From now on the guardian is responsible for them.
      case 'keep':
        guardian.startBegins();
        for (const operation of message.operations) inventory.keep(operation);
        break;
      // Removes IP addresses at once, ahead of every other operation.
      case 'release':
        executor.release(message.operations, (result) => session.send({ type: 'result', result }));
        break;
      // Runs an rc.d script or an alert program. With a `number`, the daemon waits for its end.
      case 'hook':
      case 'hookAsUser':
        hooks.submit(message.call, (outcome) => {
          if (message.number !== undefined)
            session.send({ type: 'hookEnded', number: message.number, ...(outcome && { outcome }) });
        });
        break;
      case 'services':
        respawnRunner.configure(message.services);
        break;
      // Starts again the respawn programs that were given up after too many exits.
      case 'retryServices':
        respawnRunner.retry();
        break;
      // Runs `drbdadm outdate` at the peer's request.
      case 'outdate':
        void outdate(session, message.call);
        break;
      case 'fence':
        void fencer.fence(message.call).then((result) => session.send({ type: 'fenced', result }));
        break;
      case 'endFence':
        fencer.end(message.attempt);
        break;
      case 'probeFenceDevice':
        void probeFenceDevice(session, message.probe);
        break;
      case 'beat':
        guardian.keepaliveSent(message.sentUs);
        enforcer.keepaliveSent();
        keepaliveLease.renew();
        break;
      // The daemon checks that this process still responds. This has nothing to do with ping nodes.
      case 'ping':
        session.send({ type: 'pong', number: message.number });
        break;
      // The daemon acknowledges `guardianActed`, so starts are accepted again.
      case 'guardianSeen':
        guardian.actionAcknowledged();
        break;
      // The daemon's log is on disk, so a `failfast` reboot need not wait any longer.
      case 'logSaved':
        failfast.logSaved();
        break;
      // The daemon exits in order.
      case 'dismiss':
        fencer.endAll();
        // With `keep`, the daemon restarts in place, and the resources keep running.
        if (message.keep) {
          enforcer.restartBegins(plannedRestartSeconds);
          keepaliveLease.renew();
          break;
        }
        // While a managed resource is held, the guardian and the watchdog must stay.
        if (!inventory.entries().every((entry) => isLeftRunning(entry, settings?.stopOrder))) break;
        enforcer.daemonLeft();
        // The daemon has given up before it began to send. The guardian still reports the end of the previous daemon,
        // and then ends this process.
        if (sender.isForPredecessor()) break;
        sender.stopSending();
        exitAfterHooks(session);
    }
  };
  /**
   * Answers a daemon's hello. The answer names (in `beats`) new shared memory, to which this daemon writes the time of
   * each keepalive. `hello` must be called before the old memory is closed, because it reads the previous daemon's last
   * keepalive from there.
   */
  const answerHello = (
    session: Session,
    guardianSettings: GuardianSettings,
    order: StopOrderTable | undefined,
    { lease }: { readonly lease?: HostLease | undefined },
  ): void => {
    // Hosts of older releases lack these: running fence devices, querying the peer's power state, crm mode, and leaving
    // unmanaged resources running.
    const capabilities = { fences: true, power: true, crm: true, maintenance: true } as const;
    const answer = {
      type: 'hello',
      version: hostProtocolVersion,
      hello: hello(order ?? {}, lease),
      ...capabilities,
    } as const;
    keepaliveTimestamp?.close();
    keepaliveTimestamp = createKeepaliveTimestamp();
    guardian.daemonConnected(guardianSettings.deadtimeMs, guardianSettings.marginMs);
    // The answer is sent last. The daemon writes its first keepalive as soon as it knows where, and the new deadtime
    // must already apply then.
    session.send(keepaliveTimestamp === undefined ? answer : { ...answer, beats: keepaliveTimestamp.location });
  };
  let hasHadDaemon = false;
  const hello = (order: StopOrderTable, lease: HostLease | undefined) => {
    // Tells the daemon that an earlier daemon has used this host.
    const adopted = hasHadDaemon;
    hasHadDaemon = true;
    const held = inventory.entries();
    // If a held resource is missing from the daemon's stop order, the daemon gets the host's, which still includes it.
    const stopOrder = held.some(({ group }) => order[group] === undefined) ? settings?.stopOrder : undefined;
    return {
      hostPid: process.pid,
      adopted,
      // A resource counts as left running if it was unmanaged for the previous daemon or is for this one.
      inventory: markLeftRunning(markLeftRunning(held, formerOrder), settings?.stopOrder),
      ...(stopOrder === undefined ? {} : { stopOrder }),
      ...(predecessor.lost ? { inventoryLost: true } : {}),
      guardianActed: guardian.hasActedSinceKeepalive() || sender.isIncarnationEnded(),
      lastBeatUs: guardian.lastKeepaliveUs(),
      // The deadtime that was last announced to the peer.
      promisedDeadtimeMs: guardian.promisedDeadtimeMs(),
      ...(lease === undefined ? {} : { lease }),
    };
  };

  handleUncaughtErrors(process, {
    log,
    releaseAll: guardian.act,
    releaseTimeoutMs: () =>
      Math.min(faultReleaseTimeoutMaxMs, settings?.stopTimeoutMs ?? initialHostSettings.stopTimeoutMs),
    exit: endProcess,
  });
  // These signals are ignored, because the host must not end while it guards resources.
  for (const signal of ['SIGHUP', 'SIGINT'] as const) process.on(signal, () => undefined);
  // Every process gets SIGTERM when the machine shuts down. If a daemon is connected, it handles the shutdown.
  process.on('SIGTERM', () => {
    if (sessions.current() === undefined) guardian.act();
  });
  sessions.listen(handle, () => {
    // Unlike `endAll`, this also kills the fence programs that the daemon ran in its own process.
    fencer.daemonDisconnected();
    guardian.disconnected();
  });
  // Collects garbage after the warm-up, so that the first full collection does not delay an early operation. It is
  // skipped if there is anything to guard.
  const collectGarbageIfIdle = (): void =>
    inventory.isEmpty() && !executor.isBusy() ? releaseStartupMemory() : undefined;
  // The warm-up rehearses an address start, so that the first takeover is fast. It is skipped without netlink
  // (`nativeNetwork`), because every call would then run a command.
  const warmedUp = nativeNetwork()
    ? warmUp(net, clock, initialHostSettings).then(collectGarbageIfIdle)
    : Promise.resolve();
  // With `realtime on`, the host runs one level above the daemon after the warm-up, so that a daemon in an endless loop
  // cannot starve its guardian.
  const priority = createHostPriority(warmedUp, clock, log, () => sessions.current()?.pid);
}

function readEndedIncarnation(files: HostFiles): string | undefined {
  try {
    return readPlainFile(files.ended, 256)?.toString();
  } catch {
    return undefined;
  }
}

/** A test must not reset a node that gets a resource, and needs the daemon that has begun it. */
function endsWatchdogTest(message: MessageToHost): boolean {
  if (message.type === 'run') return ['start', 'migrate_from'].includes(message.operation.action);
  return ['keep', 'hello', 'dismiss'].includes(message.type);
}

const watchdogMessage = (view: WatchdogView | undefined): MessageFromHost => ({
  type: 'watchdog',
  ...(view === undefined ? {} : { watchdog: view }),
});

function asRecord(entry: InventoryEntry): InventoryRecord {
  return { key: inventoryKey(entry), entry };
}

function startTime(): number {
  return processRecord(process.pid)?.startTime ?? 0;
}
