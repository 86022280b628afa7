/**
 * Wires the running daemon together, from the parts that `startup/start-daemon.ts` has created. The network, the agent
 * host, the control sockets and signals all feed the driver, which runs the core. `bringUp` has the order of the start.
 * Every way in which the daemon ends is also here: a failed start, a clean stop, and a broken invariant.
 *
 * The core is the daemon's pure logic, which takes events and returns effects. It has two state machines: the transport
 * (packets and keepalives) and the node machine (membership, fencing and resources). The agent host is the separate
 * process that runs resource agents. It outlives the daemon, and its guardian stops the resources if the daemon dies or
 * hangs.
 */

import { join } from 'node:path';
import { failure, type Problem, type Result, success } from '../core/base/result.ts';
import type { Configuration } from '../core/config/configuration.ts';
import type { Engine, EngineEvent } from '../core/engine.ts';
import { hasClient } from '../core/node/clients/client-queries.ts';
import { peerStatus } from '../core/node/cluster-events.ts';
import { isHostRunning } from '../io/agent-host/host-launch.ts';
import { createDurableFiles } from '../io/files/durable-file.ts';
import type { Journal } from '../io/journal/journal.ts';
import type { Logger } from '../io/log/logger.ts';
import { endProcess } from '../io/system/end-process.ts';
import { readLoadAverage } from '../io/system/load.ts';
import { notifyServiceManager, withoutStartTimeout } from '../io/system/notify.ts';
import { peerCredentials } from '../io/system/peer-credentials.ts';
import { connectWitness } from '../io/witness/connection.ts';
import type { AgentHost, AgentHostHandlers, HostHello } from '../ports/agents.ts';
import type { Clock } from '../ports/clock.ts';
import type { Network } from '../ports/network.ts';
import type { NetworkWatch } from '../ports/network-watch.ts';
import type { Ping } from '../ports/ping.ts';
import type { Directories } from '../protocol/directories.ts';
import type { KeysReport } from '../protocol/schemas.ts';
import type { StatusReport } from '../protocol/status.ts';
import { Activity } from './activity.ts';
import { type Alerts, createAlerts, deferredAlerts } from './alerts/alerts.ts';
import { AlertWatcher } from './alerts/watcher.ts';
import { Checks } from './checks/checks.ts';
import { Notifier } from './checks/notifier.ts';
import { guardianCredentialsOf, guardianSettingsOf } from './configuration/guardian-settings.ts';
import type { LiveConfiguration } from './configuration/live-configuration.ts';
import { clientAccess } from './control/client-access.ts';
import { type Administration, createAdministration } from './control/cluster-administration.ts';
import { createControlHandler } from './control/control-handler.ts';
import { type ControlServer, createControlServer } from './control/control-server.ts';
import { createFenceProber, type FenceProber } from './control/fence-probe.ts';
import { LinkQualityMeter } from './control/link-quality.ts';
import { createLinkTester } from './control/link-test.ts';
import { openScriptFifo } from './control/script-messages.ts';
import type { CrmMode } from './crm/crm-mode.ts';
import { afterSteps } from './crm/store-link.ts';
import { type AgentHostEvents, createAgentHostEvents } from './driver/agent-host-events.ts';
import { createDiskFencing, type DiskFencing } from './driver/disk-fencing.ts';
import { createDriver, type Driver } from './driver/driver.ts';
import type { DriverPorts } from './driver/driver-ports.ts';
import { createNetworkEvents, type NetworkEvents } from './driver/network-events.ts';
import type { EventHistory } from './history/event-history.ts';
import { createHooks, type Hooks } from './hooks/hooks.ts';
import { createStartStop, type StartStop } from './hooks/start-stop.ts';
import { withDebugTrace } from './journal/debug-trace.ts';
import type { FlightRecorder } from './journal/flight-recorder.ts';
import { pidFilesOf, removePidFiles, writePidFiles } from './pid-files.ts';
import { type ChangeKeysOptions, changeKeys } from './reload/change-keys.ts';
import { type ConfigurationChange, createConfigurationChange } from './reload/configuration-change.ts';
import { handleSignals } from './signals.ts';
import { startWarmUp } from './startup/background-warm-up.ts';
import { createHostCache, type HostCache } from './state/host-cache.ts';
import type { Records } from './state/records.ts';
import type { RunRecord } from './state/run-record.ts';
import { membershipReport } from './status/membership-report.ts';
import { buildStatus, configurationReport } from './status/status-report.ts';
import { TroubleWatch } from './status/trouble-watch.ts';
import { createMachineSupervision, type MachineSupervision } from './supervision/machine-supervision.ts';
import { productVersion } from './version.ts';
import { WitnessLink } from './witness-link.ts';

export interface NodeParts {
  /** The same object as `live.configuration`. A reload changes its properties, so they must not be copied. */
  readonly configuration: Configuration;
  readonly live: LiveConfiguration;
  readonly directories: Directories;
  readonly clock: Clock;
  readonly log: Logger;
  readonly network: Network;
  readonly networkWatch: NetworkWatch;
  readonly host: AgentHost;
  readonly ping: Ping;
  readonly records: Records;
  readonly runRecord: RunRecord;
  readonly engine: Engine;
  readonly journal: Journal;
  readonly recorder: FlightRecorder;
  readonly history: EventHistory;
  readonly attributeChanged: DriverPorts['attributeChanged'];
  /** Confirms to an agent's script that its attribute change, which carried this ID, has been applied. */
  readonly attributeReceived: (receipt: string) => void;
  readonly crm?: CrmMode;
}

/**
 * EX_SOFTWARE, the exit code after a broken invariant. The service manager restarts the daemon, and meanwhile the
 * guardian watches the resources.
 */
const exitFault = 70;

export class RunningNode {
  readonly #parts: NodeParts;
  readonly #activity = new Activity();
  readonly #driver: Driver;
  readonly #hooks: Hooks;
  readonly #alerts: Alerts;
  readonly #checks: Checks;
  readonly #notifier: Notifier;
  /** Runs the optional script `resource.d/startstop` before and after the daemon's start and stop. */
  readonly #startStop: StartStop;
  /** Heartbeat's file `hostcache`, with the weight and site of each node. */
  readonly #hostCache: HostCache;
  readonly #hostEvents: AgentHostEvents;
  readonly #administration: Administration;
  readonly #failedLinks = new Set<string>();
  readonly #pidFiles: readonly string[];
  /** Looks after the respawn programs, the watchdog device and the scheduling priority. */
  readonly #supervision: MachineSupervision;
  readonly #troubleWatch: TroubleWatch;
  readonly #fenceProber: FenceProber;
  /** Observes the `sbd` daemon, and unfences this node. */
  readonly #diskFencing: DiskFencing;
  /** Carries out reloads and restarts in place. */
  readonly #change: ConfigurationChange;
  readonly #networkEvents: NetworkEvents;
  readonly #witness: WitnessLink;
  #control: ControlServer | undefined;
  #closeFifo = (): void => {};
  #hostPid = 0;
  #booted = false;
  #stopAsked = false;

  constructor(parts: NodeParts) {
    this.#parts = parts;
    const activity = this.#activity;
    this.#pidFiles = pidFilesOf(parts.directories.runDir);
    this.#hooks = createHooks({
      configuration: () => parts.configuration,
      host: parts.host,
      // Without a peer, the hooks in rc.d get HA_DONTASK, so that they do not wait for its answer.
      alone: () => parts.engine.node.peer.presence !== 'up',
      log: parts.log,
    });
    this.#notifier = new Notifier({ ...parts, node: () => parts.engine.node });
    this.#checks = new Checks({
      ...parts,
      network: () => this.#networkEvents.view(),
      nowMs: () => parts.clock.nowUs() / 1000,
      attributes: () => parts.engine.node.attributes.own,
      setAttribute: (name, value) =>
        void this.#driver.command({ verb: 'attribute', name, ...(value === undefined ? {} : { value }) }, 'a check'),
    });
    this.#startStop = createStartStop(parts.configuration.directory, parts.host, parts.log);
    this.#supervision = createMachineSupervision({ ...parts, activity }, () => this.#status());
    const { self, peer } = parts.engine.node.options;
    this.#fenceProber = createFenceProber(parts.configuration, peer, parts.host);
    this.#diskFencing = createDiskFencing({
      ...parts,
      activity,
      node: () => parts.engine.node,
      feed: (event) => this.#driver.feed({ to: 'node', event }),
    });
    this.#hostCache = createHostCache({
      stateDir: parts.directories.stateDir,
      nodes: [self, peer],
      uuidOf: (node) => (node === self ? parts.engine.node.options.uuid : parts.engine.node.peer.uuid),
      log: parts.log,
    });
    this.#alerts = createAlerts({
      ...parts,
      activity,
      configuration: () => parts.configuration,
      runDir: parts.directories.runDir,
      disk: createDurableFiles(parts.directories.stateDir),
      nowMs: () => parts.clock.nowUs() / 1000,
      model: () => this.#status().cluster,
    });
    const alerts = new AlertWatcher(parts.engine, deferredAlerts(this.#alerts.send, parts.log));
    this.#witness = new WitnessLink(
      () => parts.configuration.witness,
      (witness) => connectWitness(witness, { self, peer }, { onExit: (problem) => parts.log.write('error', problem) }),
    );
    this.#driver = createDriver(parts.engine, {
      ...parts,
      witness: this.#witness,
      // Alerts, the debug log and crm mode observe the core by wrapping the recorder that writes the journal.
      journal: afterSteps(alerts.wrapJournal(withDebugTrace(parts.recorder, parts.log)), () => {
        parts.history.afterStep();
        if (!activity.afterStep(parts.engine)) return;
        parts.crm?.afterStep();
        this.#notifier.afterStep();
      }),
      loadAverage: () => readLoadAverage(),
      unfence: (effect) => this.#diskFencing.unfence(effect),
      // The guardian needs the deadtime that the peer applies to this node, and the identity under which it reports to
      // the peer if this daemon dies.
      ownDeadtime: (deadtimeMs) =>
        parts.host.reconfigure({ guardianSettings: guardianSettingsOf(parts.configuration, deadtimeMs) }),
      guardianIdentity: (identity) => parts.host.setGuardianCredentials(guardianCredentialsOf(identity, parts)),
      // Crm mode: requests for a plan, and the peer's messages that replicate the CIB, go to the scheduler's process.
      ask: (question) => parts.crm?.ask(question),
      storeMessage: (message) => {
        if (!this.#troubleWatch.receive(message)) parts.crm?.fromPeer(message);
      },
      historyMessage: (message) => parts.history.fromPeer(message),
      attributeChanged: alerts.wrapAttributeListener(parts.attributeChanged),
      clusterEvent: (event) => {
        this.#hostCache.onClusterEvent(event);
        this.#hooks.onClusterEvent(event);
      },
      keepaliveSent: () => this.#supervision.keepaliveSent(),
      exit: (code, keepHost) => void this.#leave(code, keepHost),
      fault: (error) => this.#fault(error),
    });
    parts.history.connect(parts.engine, this.#driver);
    this.#troubleWatch = new TroubleWatch({
      activity,
      engine: parts.engine,
      driver: this.#driver,
      alarms: () =>
        [...this.#supervision.report().alarms, ...parts.history.lostCommits.alarms(), ...this.#notifier.alarms].map(
          ({ problem }) => problem,
        ),
      witness: () => parts.configuration.witness,
      watchdog: () => this.#supervision.report().watchdog,
      crm: parts.crm,
      places: { haDir: parts.directories.haDir, initDir: '/etc/init.d', ocfRoot: '/usr/lib/ocf' },
      nowUs: () => parts.clock.nowUs(),
      log: parts.log,
    });
    this.#hostEvents = createAgentHostEvents((event) => this.#driver.feed(event), parts.clock);
    this.#networkEvents = createNetworkEvents({ ...parts, watch: parts.networkWatch, driver: this.#driver });
    this.#change = createConfigurationChange({
      ...parts,
      driver: { ...this.#driver, feed: (event) => this.#feedChange(event) },
      hooks: this.#hooks,
      pidFiles: this.#pidFiles,
      reloadKeys: (options) => this.reloadKeys(options),
      openPing: () => this.#openPing(),
      fault: (error) => this.#fault(error),
    });
    this.#administration = createAdministration({
      self,
      peer,
      peerStatus: () => peerStatus(parts.engine.node),
      hostCache: this.#hostCache,
      command: (command, who) => this.#driver.command(command, who),
      log: parts.log,
    });
  }

  /** Starts the node, and resolves when it has begun to send keepalives. After a failure, no packet has been sent. */
  async bringUp(): Promise<Result<void>> {
    process.on('uncaughtException', (error) => this.#fault(error));
    process.on('unhandledRejection', (error) => this.#fault(error));
    // A new agent host is slow to start, so it is started first. A running one is contacted only when the sockets are
    // open, because the guardian of an earlier release stops reporting to the peer at that moment, even if this start
    // then fails.
    let connecting = isHostRunning(this.#parts.directories.runDir) ? undefined : this.#connectHost();
    const opened = await this.#openLinks();
    if (!opened.ok) return this.#abortStart(opened, connecting);
    this.#openPing();
    this.#witness.update();
    const served = await this.#openControlSockets();
    if (!served.ok) return this.#abortStart(served, connecting);
    this.#control = served.value;
    connecting ??= this.#connectHost();
    // The warm-up simulates failovers, so that the JIT compiler has compiled that code. It runs before the daemon takes
    // its real-time priority: the kernel throttles a real-time thread that runs for most of a second, which is longer
    // than a short deadtime. A daemon that must adopt resources in time finishes the warm-up afterwards.
    const warmUp = startWarmUp(this.#parts.configuration, this.#parts.log);
    const connected = await connecting;
    if (!connected.ok) return this.#abortStart(connected, connecting);
    this.#handleSignals();
    // `adopted`: the agent host is that of an earlier daemon, so resources may be running.
    if (connected.value.adopted) warmUp.continueInBackground();
    else await Promise.all([warmUp.done, this.#startStop.run('pre-start')]);
    this.#supervision.applyPriority(() => this.#hostPid);
    // After `heartbeat -R`, the peer still applies the longer deadtime of the restart, until a keepalive announces the
    // configured one.
    const promisedMs = connected.value.promisedDeadtimeMs ?? 0;
    const isLonger = promisedMs > this.#parts.configuration.timing.deadtimeMs;
    if (isLonger) this.#change.advertise(promisedMs);
    // `begin` records that this daemon runs, and returns whether the previous one crashed, stopped or restarted.
    const persisted = { ...this.#parts.records, predecessor: this.#parts.runRecord.begin() };
    this.#driver.boot(connected.value, persisted, this.#networkEvents.open());
    if (isLonger) this.#change.advertise(this.#parts.configuration.timing.deadtimeMs);
    this.#booted = true;
    this.#checks.update();
    this.#notifier.begin(connected.value.inventory.map(({ group }) => group));
    this.#notifier.afterStep();
    // The agent host's reports were queued until the boot, and are delivered now.
    this.#hostEvents.begin();
    this.#parts.crm?.connect({ ...this.#parts, driver: this.#driver, activity: this.#activity });
    this.#troubleWatch.begin();
    this.#diskFencing.open();
    this.#openScriptFifo();
    void this.#alerts.open();
    if (this.#stopAsked) void this.#startStop.run('pre-stop').then(() => this.#driver.requestStop());
    // A `heartbeat` command that started the daemon in the background returns when it finds the pid file.
    writePidFiles(this.#pidFiles, this.#parts.log);
    notifyServiceManager(`READY=1\nSTATUS=${this.#parts.configuration.localNode} is up`);
    // The 0 is the exit code of the start, which the script receives as it did from Heartbeat's init script.
    if (!connected.value.adopted) void this.#startStop.run('post-start', 0);
    return success(undefined);
  }

  /**
   * Feeds an event from a reload, and then evaluates the network again, because the new configuration may use other
   * devices.
   */
  #feedChange(event: EngineEvent): void {
    this.#driver.feed(event);
    if (event.event.type !== 'reconfigure') return;
    setImmediate(() => {
      this.#networkEvents.reevaluate();
      this.#checks.update();
      this.#witness.update();
    });
  }

  async #openLinks(): Promise<Result<void>> {
    const { network, clock, log } = this.#parts;
    const failed = (link: string, problem: Problem): void => {
      this.#failedLinks.add(link);
      log.write('warning', { code: problem.code, fields: { ...problem.fields, link } });
    };
    const opened = await network.open({
      datagram: (link, bytes, source) =>
        this.#driver.feed({ to: 'transport', event: { type: 'datagram', nowUs: clock.nowUs(), link, bytes, source } }),
      linkProblem: failed,
      linkRecovered: (link) => {
        this.#failedLinks.delete(link);
        log.write('notice', { code: 'link-recovered', fields: { link } });
      },
    });
    if (!opened.ok) return opened;
    for (const { link, problem } of opened.value)
      log.write('warning', { code: problem.code, fields: { ...problem.fields, link } });
    return success(undefined);
  }

  #openPing(): void {
    const { ping, clock, engine, log } = this.#parts;
    const targets = engine.node.reach.nodes.flatMap((node) => node.options.targets);
    const problems = ping.open(targets, {
      answered: (address) =>
        this.#driver.feed({ to: 'node', event: { type: 'pingAnswer', nowUs: clock.nowUs(), address } }),
      problem: (problem) => log.write('warning', problem),
    });
    for (const problem of problems) log.write('warning', problem);
  }

  /**
   * Closes everything that would keep the process alive after a failed start, and ends the agent host if it holds no
   * resources.
   */
  async #abortStart<Failed extends Result<never>>(failed: Failed, connecting?: Promise<unknown>): Promise<Failed> {
    this.#driver.close();
    this.#parts.network.close();
    this.#parts.ping.close();
    this.#witness.close();
    await this.#control?.close();
    await connecting;
    // With `true`, the agent host would stay for the next daemon even without resources.
    this.#parts.host.dismiss(false);
    return failed;
  }

  async #connectHost(): Promise<Result<HostHello>> {
    const { host, clock, configuration, log } = this.#parts;
    const handlers: AgentHostHandlers = {
      ...this.#hostEvents.handlers,
      ready: (hello) => {
        this.#hostPid = hello.hostPid;
        this.#hostEvents.handlers.ready(hello);
      },
      ...this.#supervision.handlers,
      ...this.#fenceProber.handlers((event) => this.#driver.feed({ to: 'node', event }), clock),
      // The agent host asks for this before it resets the machine.
      syncLog: () => log.save(),
    };
    try {
      // systemd's start timeout is extended during this wait. `connect` detects by itself if the agent host is stuck.
      const hello = await withoutStartTimeout(host.connect(guardianSettingsOf(configuration), handlers));
      this.#hostPid = hello.hostPid;
      return success(hello);
    } catch (error) {
      return failure('host-start-failed', { reason: error instanceof Error ? error.message : String(error) });
    }
  }

  #openControlSockets(): Promise<Result<ControlServer>> {
    const { directories, configuration, log, clock, recorder, engine } = this.#parts;
    const begin = (durationMs: number): void =>
      this.#driver.feed({ to: 'transport', event: { type: 'linkTest', nowUs: clock.nowUs(), durationMs } });
    const meter = new LinkQualityMeter({ transport: engine.transport, begin, nowMs: () => clock.nowUs() / 1000 });
    const linkTester = createLinkTester(configuration, engine.transport, begin, meter);
    const handle = createControlHandler({
      driver: { ...this.#driver, requestStop: () => this.#stop() },
      administration: this.#administration,
      self: engine.node.options.self,
      peer: engine.node.options.peer,
      hasClient: (name) => hasClient(engine.node, name),
      retryRespawnPrograms: () => this.#supervision.retry(),
      nowMs: () => Math.round(clock.nowUs() / 1000),
      msUntilKeepalive: () => (engine.transport.nextKeepaliveUs - clock.nowUs()) / 1000,
      parameters: () => configuration.parameters,
      reload: (options) => this.#change.reload(options),
      restart: (who) => this.#alerts.save().then(() => this.#change.restart(who)),
      timeline: (count) => recorder.timeline(clock.nowUs(), count),
      history: this.#parts.history,
      status: () => this.#status(),
      whenStatusIsCurrent: () => this.#parts.crm?.whenOutlookIsCurrent(),
      membership: () => membershipReport(this.#parts.engine.node),
      configuration: () => configurationReport(this.#parts.engine.node),
      linkTest: (durationMs) => linkTester.run(durationMs),
      linkQuality: () => meter.report(),
      reloadKeys: (options) => this.reloadKeys(options),
      probeFence: () => this.#fenceProber.run(),
      switchOnPeer: () => this.#fenceProber.switchOn(),
    });
    return createControlServer({
      runDir: directories.runDir,
      node: configuration.localNode,
      version: productVersion,
      log,
      fault: (error) => this.#fault(error),
      credentials: peerCredentials,
      access: clientAccess(configuration.clients),
      areOperatorsReadOnly: () => this.#parts.crm?.areOperatorsReadOnly === true,
      // The sockets are open a moment before the node knows what already runs here.
      handle: (...call) => (this.#booted ? handle(...call) : Promise.resolve(failure('daemon-starting'))),
    });
  }

  #openScriptFifo(): void {
    const { directories, log, clock, crm } = this.#parts;
    this.#closeFifo = openScriptFifo({
      file: join(directories.stateDir, 'fifo'),
      driver: this.#driver,
      administration: this.#administration,
      // Queues a permanent attribute from an agent, to be committed to the CIB.
      keepPermanent: crm === undefined ? undefined : (request) => crm.keepPermanent(request),
      received: this.#parts.attributeReceived,
      log,
      nowMs: () => Math.round(clock.nowUs() / 1000),
    });
  }

  /** Applies the current authkeys file. On failure nothing changes, and the reason is logged. */
  reloadKeys(options: ChangeKeysOptions): Promise<Result<KeysReport>> {
    const { directories, engine, log } = this.#parts;
    return changeKeys({ haDir: directories.haDir, engine, log, feed: (event) => this.#driver.feed(event) }, options);
  }

  #status(): StatusReport {
    const { clock, recorder, network } = this.#parts;
    const nowUs = clock.nowUs();
    const supervision = this.#supervision.report();
    return buildStatus({
      ...this.#parts,
      nowUs,
      version: productVersion,
      pid: process.pid,
      hostPid: this.#hostPid,
      failedLinks: this.#failedLinks,
      lastDrill: this.#parts.history.lastDrill.report(),
      lastFailover: recorder.lastFailover(nowUs),
      counters: { ...this.#control?.counters(), kernelDropped: network.dropped?.() ?? 0 },
      weightAndSiteOf: (node) => this.#hostCache.weightAndSiteOf(node),
      supervision: {
        ...supervision,
        alarms: [...supervision.alarms, ...this.#parts.history.lostCommits.alarms(), ...this.#notifier.alarms],
      },
      troubles: this.#troubleWatch.troubles,
    });
  }

  #handleSignals(): void {
    const reload = (): void => void this.#change.reload({ who: 'SIGHUP' });
    handleSignals({ log: this.#parts.log, stop: () => this.#stop(), reload });
  }

  /**
   * Requests a clean stop. If the node has not booted yet, it stops as soon as it knows which resources already run
   * here.
   */
  #stop(): void {
    const wasRequested = this.#stopAsked;
    this.#stopAsked = true;
    if (this.#booted && !wasRequested) void this.#startStop.run('pre-stop').then(() => this.#driver.requestStop());
  }

  /**
   * Ends the daemon after its resources have stopped. Keepalives continue until the respawn programs have stopped too,
   * so that the peer does not declare this node dead. With `keepHost`, the agent host stays for the next daemon.
   */
  async #leave(code: number, keepHost: boolean): Promise<void> {
    const { host, network } = this.#parts;
    notifyServiceManager('STOPPING=1');
    this.#checks.close();
    this.#notifier.stop();
    await Promise.all([this.#supervision.end(), this.#alerts.finish()]);
    // The agent host runs this hook to its end even after it has been dismissed.
    void this.#startStop.run('post-stop', code);
    host.dismiss(keepHost);
    this.#parts.runRecord.end('stop');
    network.close();
    this.#networkEvents.close();
    this.#parts.crm?.close();
    this.#troubleWatch.close();
    this.#diskFencing.close();
    this.#closeFifo();
    this.#parts.ping.close();
    this.#witness.close();
    void Promise.resolve(this.#control?.close()).finally(() => setImmediate(() => this.#end(code)));
  }

  /**
   * Exits at once, without cleanup and without notifying the peer. The guardian releases the resources in time (S19,
   * defined failure).
   */
  #fault(error: unknown): void {
    const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
    this.#parts.log.write('critical', { code: 'broken-invariant', fields: { error: text } });
    this.#end(exitFault);
  }

  #end(code: number): void {
    this.#driver.close();
    removePidFiles(this.#pidFiles);
    this.#parts.journal.flushSync();
    this.#parts.log.flushSync();
    endProcess(code);
  }
}
