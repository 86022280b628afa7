/**
 * Creates the components of the running daemon and connects them. The network, the agent host and the operator's
 * commands all feed the driver, which runs the core. `running-node.ts` starts and stops the components in order.
 *
 * The core is the daemon's pure logic, which takes events and returns effects. The agent host is the separate process
 * that runs resource agents. It outlives the daemon, and its guardian stops the resources if the daemon dies or hangs.
 */

import { failure, type Problem, type Result, success } from '../core/base/result.ts';
import type { EngineEvent } from '../core/engine.ts';
import { peerStatus } from '../core/node/cluster-events.ts';
import type { NodeState } from '../core/node/state.ts';
import { hasSystemd } from '../io/agents/unit-drop-in.ts';
import { isLocked } from '../io/files/command-lock.ts';
import { createDurableFiles } from '../io/files/durable-file.ts';
import { timerStamps } from '../io/files/timer-stamps.ts';
import { endSandboxes } from '../io/process/sandbox-permit.ts';
import { bootId } from '../io/system/boot-id.ts';
import { readLoadAverage } from '../io/system/load.ts';
import { withoutStartTimeout } from '../io/system/notify.ts';
import { connectWitness } from '../io/witness/connection.ts';
import type { AgentHostHandlers, HostHello } from '../ports/agents.ts';
import type { KeysReport } from '../protocol/schemas.ts';
import type { StatusReport } from '../protocol/status.ts';
import { Activity } from './activity.ts';
import { type Alerts, createAlerts, deferredAlerts } from './alerts/alerts.ts';
import { withoutExpectedWarnings } from './alerts/planned-work.ts';
import { AlertWatcher } from './alerts/watcher.ts';
import { Checks } from './checks/checks.ts';
import { Notifier } from './checks/notifier.ts';
import { FileWatch } from './configuration/file-watch.ts';
import { guardianCredentialsOf, guardianSettingsOf } from './configuration/guardian-settings.ts';
import { configurationSyncer } from './configuration/sync-files.ts';
import { ContactWatch } from './contact/contact-watch.ts';
import { runContactProbe } from './contact/run-probe.ts';
import { type Administration, createAdministration } from './control/cluster-administration.ts';
import type { ControlServer } from './control/control-server.ts';
import { DurableAnswers } from './control/durable-answers.ts';
import { createFenceProber, type FenceProber } from './control/fence-probe.ts';
import type { SetupRelay } from './control/setup-relay.ts';
import { createSetupRelay } from './control/setup-steps.ts';
import { pairFactsWriter } from './crm/pair-facts.ts';
import { afterSteps } from './crm/store-link.ts';
import { type AgentHostEvents, createAgentHostEvents } from './driver/agent-host-events.ts';
import { createDiskFencing, type DiskFencing } from './driver/disk-fencing.ts';
import { createDriver, type Driver } from './driver/driver.ts';
import { createNetworkEvents, type NetworkEvents } from './driver/network-events.ts';
import { EarlierFailures } from './failures/earlier-failures.ts';
import { readUnitError } from './failures/read-error.ts';
import { HostWatch } from './health/host-watch.ts';
import { realProbes } from './health/real-probes.ts';
import { createHooks, type Hooks } from './hooks/hooks.ts';
import { createStartStop, type StartStop } from './hooks/start-stop.ts';
import { withDebugTrace } from './journal/debug-trace.ts';
import type { NodeParts } from './node-parts.ts';
import { PeerChannel } from './peer/channel.ts';
import { pidFilesOf } from './pid-files.ts';
import { isTakeoverNear } from './readiness/late-peer.ts';
import { nodeReadiness } from './readiness/node-readiness.ts';
import type { Readiness } from './readiness/readiness.ts';
import { type ChangeKeysOptions, changeKeys } from './reload/change-keys.ts';
import { type ConfigurationChange, createConfigurationChange } from './reload/configuration-change.ts';
import { servicePrograms } from './requests/programs.ts';
import { Requests } from './requests/requests.ts';
import { createHostCache, type HostCache } from './state/host-cache.ts';
import { buildStatus } from './status/status-report.ts';
import { TroubleWatch } from './status/trouble-watch.ts';
import { buildAttribute, buildAttributeValue } from './status/upgrade-report.ts';
import { createMachineSupervision, type MachineSupervision } from './supervision/machine-supervision.ts';
import { CopyAfterStop } from './units/copy-after-stop.ts';
import { markedIfDeleted } from './units/deleted-stop.ts';
import { ManagedUnits } from './units/managed-units.ts';
import { TimerRuns } from './units/timer-runs.ts';
import { unitPrograms } from './units/unit-programs.ts';
import { UnitRecords } from './units/unit-records.ts';
import { productVersion } from './version.ts';
import { createNodeWatchdog, type NodeWatchdog } from './watchdog/node-watchdog.ts';
import { witnessContext } from './witness-context.ts';
import { WitnessLink } from './witness-link.ts';

/** What the components need of `running-node.ts`. */
export interface LifeCycle {
  /** Ends the daemon after its resources have stopped. */
  readonly leave: (code: number, keepHost: boolean) => void;
  /** Ends the daemon at once, after a broken invariant. */
  readonly fault: (error: unknown) => void;
  /** Returns undefined until the control sockets are open. */
  readonly control: () => ControlServer | undefined;
}

export class NodeComponents {
  readonly #parts: NodeParts;
  readonly #lifeCycle: LifeCycle;
  readonly activity = new Activity();
  readonly driver: Driver;
  readonly channel: PeerChannel;
  readonly #hooks: Hooks;
  readonly alerts: Alerts;
  readonly checks: Checks;
  readonly hostWatch: HostWatch;
  readonly notifier: Notifier;
  readonly requests: Requests;
  readonly timerRuns: TimerRuns;
  readonly #copyAfterStop: CopyAfterStop;
  /** Runs the optional script `resource.d/startstop` before and after the daemon's start and stop. */
  readonly startStop: StartStop;
  /** Heartbeat's file `hostcache`, with the weight and site of each node. */
  readonly #hostCache: HostCache;
  readonly hostEvents: AgentHostEvents;
  readonly administration: Administration;
  readonly #failedLinks = new Set<string>();
  readonly pidFiles: readonly string[];
  /** Looks after the respawn programs, the watchdog device and the scheduling priority. */
  readonly supervision: MachineSupervision;
  readonly watchdog: NodeWatchdog;
  readonly files: FileWatch;
  readonly failures: EarlierFailures;
  readonly troubleWatch: TroubleWatch;
  readonly setupRelay: SetupRelay;
  /** It is undefined on a machine without systemd. */
  readonly units: ManagedUnits | undefined;
  readonly unitRecords: UnitRecords;
  readonly readiness: Readiness;
  readonly answers: DurableAnswers;
  readonly syncFiles: () => Promise<void>;
  readonly fenceProber: FenceProber;
  /** Observes the `sbd` daemon, and unfences this node. */
  readonly diskFencing: DiskFencing;
  /** Carries out reloads and restarts in place. */
  readonly change: ConfigurationChange;
  readonly networkEvents: NetworkEvents;
  readonly witness: WitnessLink;
  /** The process ID of the agent host, or 0 before its greeting. */
  hostPid = 0;

  constructor(parts: NodeParts, lifeCycle: LifeCycle) {
    this.#parts = parts;
    this.#lifeCycle = lifeCycle;
    this.channel = new PeerChannel({ ...parts, driver: () => this.driver });
    const { activity, channel } = this;
    this.pidFiles = pidFilesOf(parts.directories.runDir);
    this.#hooks = createHooks({
      configuration: () => parts.configuration,
      host: parts.host,
      // Without a peer, the hooks in rc.d get HA_DONTASK, so that they do not wait for its answer.
      alone: () => parts.engine.node.peer.presence !== 'up',
      work: () => this.alerts.work,
      log: parts.log,
    });
    this.notifier = new Notifier({ ...parts, node: () => parts.engine.node, changed: () => activity.noteChange() });
    this.checks = new Checks({
      ...parts,
      network: () => this.networkEvents.view(),
      nowMs: () => parts.clock.nowUs() / 1000,
      attributes: () => parts.engine.node.attributes.own,
      setAttribute: (name, value) =>
        void this.driver.command({ verb: 'attribute', name, ...(value === undefined ? {} : { value }) }, 'a check'),
    });
    this.startStop = createStartStop(parts.configuration.directory, parts.host, parts.log);
    this.watchdog = createNodeWatchdog({
      ...parts,
      stateDir: parts.directories.stateDir,
      channel,
      deliver: (enforcement) => this.hostEvents.handlers.enforcement?.(enforcement),
      status: () => this.status(),
      statusChanged: () => activity.noteChange(),
    });
    this.supervision = createMachineSupervision({ ...parts, activity, watchdog: this.watchdog.reliance }, () =>
      this.status(),
    );
    const { self, peer } = parts.engine.node.options;
    this.setupRelay = createSetupRelay(parts, channel);
    if (hasSystemd(parts.directories.runDir))
      this.units = new ManagedUnits({ ...parts, activity, channel, programs: unitPrograms(parts.host) });
    const disk = createDurableFiles(parts.directories.stateDir);
    this.unitRecords = new UnitRecords({ node: () => parts.engine.node, log: parts.log, channel, disk, activity });
    this.readiness = nodeReadiness(parts, {
      observe: (observations) => this.unitRecords.observe(observations),
      activity,
      channel,
      resources: () => this.status().cluster?.resources ?? [],
      performStep: (request) => this.setupRelay.run(request),
    });
    this.syncFiles = configurationSyncer(parts.directories);
    this.answers = new DurableAnswers({
      channel,
      writes: parts.writes,
      awaitsMessages: () => (parts.engine.transport.peer?.window.missing.size ?? 0) > 0,
    });
    this.fenceProber = createFenceProber(parts.configuration, peer, parts.host);
    this.diskFencing = createDiskFencing({
      ...parts,
      isWatchdogReliable: (driver) => this.watchdog.records.doubtAbout(driver) === undefined,
      activity,
      node: () => parts.engine.node,
      feed: (event) => this.driver.feed({ to: 'node', event }),
    });
    this.#hostCache = createHostCache({
      stateDir: parts.directories.stateDir,
      nodes: [self, peer],
      onSave: (saved) => void parts.writes.note('hostcache', saved),
      uuidOf: (node) => (node === self ? parts.engine.node.options.uuid : parts.engine.node.peer.uuid),
      log: parts.log,
    });
    this.alerts = createAlerts({
      ...parts,
      activity,
      configuration: () => parts.configuration,
      runDir: parts.directories.runDir,
      disk: createDurableFiles(parts.directories.stateDir),
      nowMs: () => parts.clock.nowUs() / 1000,
      model: () => this.status().cluster,
      toPeer: (message) => channel.notify('delivered', message),
      workHost: {
        bootId: bootId(),
        hasPeerLeft: () => parts.engine.node.peer.presence === 'left',
        isCommandRunning: () => isLocked(parts.directories.runDir),
        recheck: () => this.readiness.noteChange(),
      },
    });
    channel.listen('delivered', (message) => this.alerts.receive(message));
    const alerts = new AlertWatcher(parts.engine, deferredAlerts(this.alerts.send, parts.log));
    this.witness = new WitnessLink(
      () => parts.configuration.witness,
      (witness) =>
        connectWitness(
          witness,
          { self, peer },
          {
            onExit: (problem) => parts.log.write('error', problem),
            stateDirectory: parts.directories.stateDir,
            context: witnessContext(parts),
          },
        ),
    );
    this.files = new FileWatch({
      haDir: parts.directories.haDir,
      node: self,
      keys: () => parts.engine.transport.authentication,
      nowUs: () => parts.clock.nowUs(),
      changed: () => activity.noteChange(),
    });
    this.failures = new EarlierFailures({
      ...parts,
      activity,
      channel,
      driver: () => this.driver,
      disk: parts.writes.watching(createDurableFiles(parts.directories.stateDir)),
      nowUs: () => parts.clock.nowUs(),
      readiness: () => this.readiness.nodes,
      readError: async (resource, sinceMs) => this.units && readUnitError(parts.host, resource, sinceMs),
    });
    const writePairFacts = parts.crm && pairFactsWriter(parts.directories.runDir);
    this.driver = createDriver(parts.engine, {
      ...parts,
      host: {
        ...parts.host,
        run: (operation) => {
          if (['start', 'stop', 'promote', 'demote'].includes(operation.action)) endSandboxes(parts.directories.runDir);
          this.units?.beforeOperation(operation);
          const marked = markedIfDeleted(parts.engine.node, operation);
          this.timerRuns.beforeOperation(marked);
          this.#copyAfterStop.beforeOperation(marked);
          parts.host.run(marked);
          this.requests.monitor.beforeOperation(operation);
        },
      },
      witness: this.witness,
      log: withoutExpectedWarnings(parts.log, this.alerts.work),
      // Alerts, the debug log and crm mode observe the core by wrapping the recorder that writes the journal.
      journal: afterSteps(
        this.failures.wrapJournal(alerts.wrapJournal(withDebugTrace(parts.recorder, parts.log))),
        () => {
          parts.history.afterStep();
          if (!activity.afterStep(parts.engine)) return;
          writePairFacts?.(parts.engine.node);
          this.unitRecords.afterStep();
          this.units?.afterStep();
          this.timerRuns.afterStep();
          parts.crm?.afterStep();
          this.notifier.afterStep();
        },
      ),
      loadAverage: () => readLoadAverage(),
      unfence: (effect) => this.diskFencing.unfence(effect),
      // The guardian needs the deadtime that the peer applies to this node, and the identity under which it reports to
      // the peer if this daemon dies.
      ownDeadtime: (deadtimeMs) =>
        parts.host.reconfigure({ guardianSettings: guardianSettingsOf(parts.configuration, deadtimeMs) }),
      guardianIdentity: (identity) => parts.host.setGuardianCredentials(guardianCredentialsOf(identity, parts)),
      // Crm mode: requests for a plan go to the scheduler's process.
      ask: (question) => parts.crm?.ask(question),
      peerMessage: (message) => channel.receive(message),
      attributeChanged: alerts.wrapAttributeListener(parts.attributeChanged),
      clusterEventAtOnce: (event) => this.#hostCache.onClusterEvent(event),
      clusterEvent: (event) => this.#hooks.onClusterEvent(event),
      keepaliveSent: () => {
        this.supervision.keepaliveSent();
        if (isTakeoverNear(parts.engine, parts.clock.nowUs())) endSandboxes(parts.directories.runDir);
      },
      exit: lifeCycle.leave,
      fault: lifeCycle.fault,
    });
    parts.history.connect(parts.engine, channel);
    this.hostWatch = new HostWatch({
      ...parts,
      probes: (volumes) => realProbes(parts, volumes),
      modelOf: (node) => this.status(node).cluster,
      disk: createDurableFiles(parts.directories.stateDir),
      activity,
      channel,
    });
    this.troubleWatch = new TroubleWatch({
      activity,
      engine: parts.engine,
      channel,
      alarms: () =>
        [
          ...(this.units?.alarms.list() ?? []),
          ...this.supervision.report().alarms,
          ...parts.history.lostCommits.alarms(),
          ...(parts.crm?.alarms ?? []),
          ...this.notifier.alarms,
          ...this.alerts.alarms(),
          ...this.files.alarms,
        ].map(({ problem }) => problem),
      failures: this.failures,
      contact: new ContactWatch({
        ...parts,
        activity,
        probe: (peer) => runContactProbe(parts, peer),
        nowUs: () => parts.clock.nowUs(),
      }),
      witness: () => parts.configuration.witness,
      watchdog: () => this.supervision.report().watchdog,
      crm: parts.crm,
      places: { haDir: parts.directories.haDir, initDir: '/etc/init.d', ocfRoot: '/usr/lib/ocf' },
      nowUs: () => parts.clock.nowUs(),
      log: parts.log,
    });
    this.requests = new Requests({
      ...parts,
      activity,
      channel,
      disk: createDurableFiles(parts.directories.stateDir),
      programs: servicePrograms(parts.host, parts.directories.runDir),
    });
    this.timerRuns = new TimerRuns({
      node: () => parts.engine.node,
      stamps: timerStamps(),
      programs: servicePrograms(parts.host, parts.directories.runDir),
      publish: (name, value) => channel.publish(name, value),
      activity,
      wallMs: Date.now,
      log: parts.log,
    });
    this.#copyAfterStop = new CopyAfterStop({
      node: () => parts.engine.node,
      directories: parts.directories,
      performStep: (request) => this.setupRelay.run(request),
    });
    this.hostEvents = createAgentHostEvents((event) => this.driver.feed(event), parts.clock);
    this.networkEvents = createNetworkEvents({ ...parts, watch: parts.networkWatch, driver: this.driver });
    this.change = createConfigurationChange({
      ...parts,
      driver: { ...this.driver, feed: (event) => this.#feedChange(event) },
      hooks: this.#hooks,
      networkView: () => this.networkEvents.view(),
      syncFiles: this.syncFiles,
      pidFiles: this.pidFiles,
      reloadKeys: (options) => this.reloadKeys(options),
      reloaded: () => this.files.check('applied'),
      openPing: () => this.openPing(),
      fault: lifeCycle.fault,
    });
    this.administration = createAdministration({
      self,
      peer,
      peerStatus: () => peerStatus(parts.engine.node),
      hostCache: this.#hostCache,
      command: (command, who) => this.driver.command(command, who),
      log: parts.log,
    });
  }

  /** A commit may add an address, of which the kernel tells nothing on the node that does not start it. */
  readonly crmDriver = {
    feed: (event: EngineEvent): void => {
      this.driver.feed(event);
      if (event.event.type === 'reconfigure') setImmediate(() => this.networkEvents.reevaluate());
    },
  };

  /**
   * Feeds an event from a reload, and then evaluates the network again, because the new configuration may use other
   * devices.
   */
  #feedChange(event: EngineEvent): void {
    this.driver.feed(event);
    if (event.event.type !== 'reconfigure') return;
    setImmediate(() => {
      this.networkEvents.reevaluate();
      this.checks.update();
      this.witness.update();
    });
  }

  async openLinks(): Promise<Result<void>> {
    const { network, clock, log } = this.#parts;
    const failed = (link: string, problem: Problem): void => {
      this.#failedLinks.add(link);
      log.write('warning', { code: problem.code, fields: { ...problem.fields, link } });
    };
    const opened = await network.open({
      datagram: (link, bytes, source) =>
        this.driver.feed({ to: 'transport', event: { type: 'datagram', nowUs: clock.nowUs(), link, bytes, source } }),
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

  openPing(): void {
    const { ping, clock, engine, log } = this.#parts;
    const targets = engine.node.reach.nodes.flatMap((node) => node.options.targets);
    const problems = ping.open(targets, {
      answered: (address) =>
        this.driver.feed({ to: 'node', event: { type: 'pingAnswer', nowUs: clock.nowUs(), address } }),
      problem: (problem) => log.write('warning', problem),
    });
    for (const problem of problems) log.write('warning', problem);
  }

  async connectHost(): Promise<Result<HostHello>> {
    const { host, clock, configuration, log } = this.#parts;
    const handlers: AgentHostHandlers = {
      ...this.hostEvents.handlers,
      result: (result, isFollowed) => {
        this.requests.monitor.afterResult(result.id);
        this.#copyAfterStop.afterResult(result, (wasDelayed) =>
          this.hostEvents.handlers.result(result, isFollowed && !wasDelayed),
        );
      },
      ready: (hello) => {
        this.hostPid = hello.hostPid;
        this.hostEvents.handlers.ready(hello);
        setImmediate(() => this.publishBuild());
      },
      lost: (reason) => {
        this.watchdog.reliance.hostLost();
        this.hostEvents.handlers.lost(reason);
      },
      enforcement: (enforcement) => this.watchdog.reliance.enforcementReported(enforcement),
      ...this.supervision.handlers,
      ...this.fenceProber.handlers((event) => this.driver.feed({ to: 'node', event }), clock),
      // The agent host asks for this before it resets the machine.
      syncLog: () => log.save(),
    };
    // The outcome of the watchdog's test must be known before the host reports its enforcement.
    await this.watchdog.records.open();
    try {
      // systemd's start timeout is extended during this wait. `connect` detects by itself if the agent host is stuck.
      const hello = await withoutStartTimeout(host.connect(guardianSettingsOf(configuration), handlers));
      this.hostPid = hello.hostPid;
      return success(hello);
    } catch (error) {
      return failure('host-start-failed', { reason: error instanceof Error ? error.message : String(error) });
    }
  }

  publishBuild(): void {
    const { engine, directories } = this.#parts;
    if (engine.node.hostReady) this.channel.publish(buildAttribute, buildAttributeValue(directories.runDir));
  }

  /** Applies the current authkeys file. On failure nothing changes, and the reason is logged. */
  reloadKeys(options: ChangeKeysOptions): Promise<Result<KeysReport>> {
    const { directories, engine, log } = this.#parts;
    return changeKeys({ haDir: directories.haDir, engine, log, feed: (event) => this.driver.feed(event) }, options);
  }

  status(node: NodeState = this.#parts.engine.node): StatusReport {
    const { clock, recorder, network } = this.#parts;
    const nowUs = clock.nowUs();
    const supervision = this.supervision.report();
    return buildStatus({
      ...this.#parts,
      engine: { ...this.#parts.engine, node },
      nowUs,
      version: productVersion,
      pid: process.pid,
      hostPid: this.hostPid,
      failedLinks: this.#failedLinks,
      lastDrill: this.#parts.history.lastDrill.report(),
      readiness: this.readiness.nodes,
      rehearsal: this.#parts.crm && this.readiness.rehearsal,
      unitGuard: this.units?.report(),
      isWitnessOpen: this.witness.isOpen,
      requests: this.requests.setting.current(),
      lastFailover: this.#parts.history.lastFailover(recorder.lastFailover(nowUs)),
      counters: { ...this.#lifeCycle.control()?.counters(), kernelDropped: network.dropped?.() ?? 0 },
      weightAndSiteOf: (node) => this.#hostCache.weightAndSiteOf(node),
      supervision: {
        ...supervision,
        alarms: [
          ...(this.units?.alarms.list() ?? []),
          ...supervision.alarms,
          ...this.#parts.history.lostCommits.alarms(),
          ...this.notifier.alarms,
          ...this.alerts.alarms(),
          ...this.files.alarms,
        ],
      },
      troubles: this.troubleWatch.troubles,
    });
  }
}
