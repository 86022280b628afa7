/**
 * One run of the cluster service on a virtual machine. It wires the daemon's real parts together as `start-daemon.ts` and
 * `node-components.ts` do, in either mode, but without sockets, signals, hooks and a journal.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { failure, type Result, success } from '../../../../src/core/base/result.ts';
import type { DatagramLink } from '../../../../src/core/config/configuration.ts';
import { type WatchdogView, watchdogTimeoutSeconds } from '../../../../src/core/config/runtime/watchdog.ts';
import { tuningFor } from '../../../../src/core/config/tuning.ts';
import { attributeRefusal } from '../../../../src/core/node/attributes/reserved-attributes.ts';
import type { NodeEvent } from '../../../../src/core/node/events.ts';
import type { NodeState } from '../../../../src/core/node/state.ts';
import { Activity } from '../../../../src/daemon/activity.ts';
import { watchVerdict } from '../../../../src/daemon/alerts/verdict-watcher.ts';
import { AlertWatcher } from '../../../../src/daemon/alerts/watcher.ts';
import { guardianSettingsOf } from '../../../../src/daemon/configuration/guardian-settings.ts';
import { createLiveConfiguration } from '../../../../src/daemon/configuration/live-configuration.ts';
import type { Administration } from '../../../../src/daemon/control/cluster-administration.ts';
import { type ControlHandlerOptions, createControlHandler } from '../../../../src/daemon/control/control-handler.ts';
import { createFenceProber } from '../../../../src/daemon/control/fence-probe.ts';
import { createScriptMessages } from '../../../../src/daemon/control/script-messages.ts';
import { standbyRefusal } from '../../../../src/daemon/control/standby-refusal.ts';
import { CrmMode } from '../../../../src/daemon/crm/crm-mode.ts';
import { createAgentHostEvents } from '../../../../src/daemon/driver/agent-host-events.ts';
import { createDriver, type Driver } from '../../../../src/daemon/driver/driver.ts';
import { EarlierFailures } from '../../../../src/daemon/failures/earlier-failures.ts';
import { HostWatch } from '../../../../src/daemon/health/host-watch.ts';
import { EventHistory } from '../../../../src/daemon/history/event-history.ts';
import { PeerChannel } from '../../../../src/daemon/peer/channel.ts';
import { defaultWeightAndSite } from '../../../../src/daemon/state/host-cache.ts';
import { openRecords } from '../../../../src/daemon/state/records.ts';
import { membershipReport } from '../../../../src/daemon/status/membership-report.ts';
import { buildStatus, configurationReport } from '../../../../src/daemon/status/status-report.ts';
import { TroubleWatch } from '../../../../src/daemon/status/trouble-watch.ts';
import { statusLine } from '../../../../src/daemon/supervision/status-line.ts';
import { UnitRecords } from '../../../../src/daemon/units/unit-records.ts';
import { initialHostSettings } from '../../../../src/io/agents/host-settings.ts';
import { PendingAttributes } from '../../../../src/io/files/pending-attributes.ts';
import { describeLine } from '../../../../src/messages/catalogue.ts';
import type { Disk } from '../../../../src/ports/disk.ts';
import type { HostProbe } from '../../../../src/ports/host-probes.ts';
import type { Log } from '../../../../src/ports/log.ts';
import type { Network } from '../../../../src/ports/network.ts';
import type { PlainFiles } from '../../../../src/ports/plain-files.ts';
import type { Alert } from '../../../../src/protocol/alerts.ts';
import { cibSocket } from '../../../../src/protocol/cib-messages.ts';
import { controlSockets } from '../../../../src/protocol/sockets.ts';
import type { StatusReport } from '../../../../src/protocol/status.ts';
import type { Cable } from '../../../support/fakes/fake-network.ts';
import { configurationOf, createFollowingClock, engineOf, type Texts } from '../../../unit/daemon/fake-daemon.ts';
import type { NodeName } from '../story.ts';
import { type Endpoints, endpoints } from './boundaries.ts';
import { historyPorts } from './history.ts';
import type { Vary } from './pace.ts';
import { type After, type HostSurroundings, valueIn, virtualAgentHost, virtualPlanner } from './processes.ts';
import { runRecorder, type Shared } from './recorder.ts';
import type { VirtualWitness } from './witness.ts';

/** Packets take time, so that the reports of the two nodes can cross. */
const networkMs = 3;

export interface Machine extends HostSurroundings {
  readonly name: NodeName;
  readonly runDir: string;
  readonly ocfRoot: string;
  /** The files of /etc/ha.d, which also select the mode. */
  readonly texts: Texts;
  readonly cable: Cable;
  /** The network devices whose packets are lost. */
  readonly cutDevices: ReadonlySet<string>;
  readonly shared: Shared;
  readonly vary: Vary;
  readonly witness: VirtualWitness;
  readonly running: Map<string, number>;
  /** The state directory. */
  readonly files: Map<string, Uint8Array>;
  generation: number;
  /** No version of the CIB can be stored. */
  isDiskFull?: boolean;
  /** If they are set before the start, the service examines its host with them. */
  probes?: readonly HostProbe[];
  /** What systemd's journal has after a failed start. */
  unitError?: string;
  /** If it is set before the start, the service keeps an event history in this directory. */
  journalDirectory?: string;
  writeLog(line: string): void;
  /** Reports a broken invariant. */
  fault(error: unknown): void;
}

export class Service {
  node: NodeState | undefined;
  readonly #machine: Machine;
  /** The alerts that this daemon has detected. They are not delivered. */
  readonly alerts: Alert[] = [];
  #hasEnded = false;
  #close = (): void => undefined;
  history: EventHistory | undefined;
  requestStop = (): void => undefined;
  command: Driver['command'] | undefined;
  /** Stops announcing a capability, as an earlier release would. */
  dropCapability = (_name: string): void => undefined;
  coordinator = (): string | undefined => undefined;
  /** The line that `systemctl status` would show. */
  statusLine = (): string => '';
  /** A virtual machine has no units to check, so a test gives the results. */
  readiness: StatusReport['readiness'];
  observe: UnitRecords['observe'] = () => undefined;

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Ends all three processes at once. */
  end(): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    endpoints.delete(this.#machine.runDir);
    this.#close();
    this.#machine.watchdog.hostEnded();
  }

  readonly #after: After = (ms, task) => void setTimeout(() => this.#hasEnded || task(), ms);

  #disk(folder: string): Disk & PlainFiles {
    const { files } = this.#machine;
    const later = <Value>(work: () => Value): Promise<Result<Value>> =>
      new Promise((resolve) => this.#after(1, () => resolve(success(work()))));
    const write = (name: string, bytes: Uint8Array) => later(() => void files.set(join(folder, name), bytes));
    return {
      read: (name: string) => later(() => files.get(join(folder, name))),
      write,
      replace: async (file, bytes) =>
        this.#machine.isDiskFull ? failure('disk-full', { file, unchanged: true }) : write(file, bytes),
      remove: (name) => later(() => void files.delete(join(folder, name))),
      sync: () => later(() => undefined),
    };
  }

  async #openCrmMode(peer: NodeName, log: Log, nowUs: () => number): Promise<CrmMode> {
    const { name, runDir, vary, fault } = this.#machine;
    const planner = virtualPlanner(this.#disk('crm'), name, peer, runDir, this.#after, vary);
    const pendingAttributes = new PendingAttributes(join(runDir, 'owed'), fault);
    const crm = new CrmMode({ planner, log, nowUs, pendingAttributes });
    await crm.open();
    return crm;
  }

  async start(): Promise<void> {
    const machine = this.#machine;
    const { name, runDir, ocfRoot, fault } = machine;
    const after = this.#after;
    const own: Endpoints = {};
    endpoints.set(runDir, own);
    const peer = name === 'node1' ? 'node2' : 'node1';
    const clock = createFollowingClock();
    const { nowUs } = clock;
    const { journalDirectory: directory } = machine;
    const history =
      directory === undefined ? undefined : new EventHistory({ directory, node: name, historyBytes: 8 << 20, nowUs });
    this.history = history;
    const log: Log = {
      write(level, message) {
        machine.writeLog(describeLine(message));
        history?.logged(level, message);
      },
    };
    await history?.lostCommits.open(this.#disk('records'), log);
    const parsed = configurationOf(name, machine.texts);
    const crm = parsed.resourceManager === 'crm' ? await this.#openCrmMode(peer, log, nowUs) : undefined;
    // The crm shell tells the mode by which sockets exist.
    for (const socket of [controlSockets.read, ...(crm === undefined ? [] : [cibSocket])])
      writeFileSync(join(runDir, socket.name), '');
    const live = createLiveConfiguration(crm?.apply(parsed) ?? parsed);
    const { configuration } = live;
    const firstStart = machine.generation === 0;
    const nextGeneration = (atLeast = 0): number => {
      machine.generation = Math.max(machine.generation + 1, atLeast);
      return machine.generation;
    };
    const records = valueIn(await openRecords(this.#disk('records'), async (least) => success(nextGeneration(least))));
    const engine = engineOf(configuration, nextGeneration(100), records.persistedPeers);
    const links = configuration.links as readonly DatagramLink[];
    const station = machine.cable.plugIn(name === 'node1' ? '10.0.1.1' : '10.0.1.2', links);
    const delayMs = machine.vary(networkMs);
    const network: Network = {
      ...station,
      transmit(link, bytes) {
        const isCut = links.some(({ id, device }) => id === link && machine.cutDevices.has(device));
        if (!isCut) setTimeout(station.transmit, delayMs, link, Uint8Array.from(bytes));
      },
    };
    const { deadtimeMs, keepaliveMs } = configuration.timing;
    const watchdog = { device: '/dev/watchdog', timeoutSeconds: watchdogTimeoutSeconds(deadtimeMs), keepaliveMs };
    let watchdogView: WatchdogView | undefined;
    const settings = {
      ...initialHostSettings,
      ...tuningFor('agentHost', configuration.tuning),
      ocfRoot,
      initDir: join(ocfRoot, 'init.d'),
      ...(configuration.watchdog === undefined ? {} : { watchdog }),
      environment: { PAIRBEAT_RUN_DIR: runDir, HA_LOGFACILITY: 'daemon' },
      ...(crm === undefined ? {} : { calls: crm.calls }),
    };
    const host = virtualAgentHost(settings, clock, machine, after);
    const ignored = (): void => undefined;
    const send = (alert: Alert): void => void this.alerts.push(alert);
    const activity = new Activity();
    const afterStep = (): void => {
      if (!activity.afterStep(engine)) return;
      unitRecords.afterStep();
      crm?.afterStep();
    };
    const journal = { event: ignored, effect: ignored, milestone: ignored, settled: afterStep };
    const channel: PeerChannel = new PeerChannel({ engine, clock, driver: () => driver });
    const unitRecords = new UnitRecords({ node: () => engine.node, log, channel, activity, disk: this.#disk('units') });
    this.observe = (observations) => unitRecords.observe(observations);
    const failures = new EarlierFailures({
      ...{ engine, channel, activity, log, nowUs },
      driver: () => driver,
      disk: this.#disk('records'),
      readiness: () => this.readiness ?? [],
      readError: async () => machine.unitError,
    });
    const recording = history && historyPorts(history, engine, afterStep);
    const driver: Driver = createDriver(engine, {
      ...{ clock, log, network, host, records, fault },
      witness: {
        ask: (request, timeoutMs) =>
          new Promise((resolve) => {
            const asked = machine.witness.ask(configuration.witness!.kind, name, request, timeoutMs);
            void asked.then((answer) => after(0, () => resolve(answer)));
          }),
      },
      ping: { send: ignored },
      journal: failures.wrapJournal(new AlertWatcher(engine, send).wrapJournal(journal)),
      loadAverage: () => '0.1',
      ownDeadtime: ignored,
      guardianIdentity: ignored,
      // Every virtual fence device is a power strip.
      unfence: ({ id, device }) =>
        after(1, () =>
          driver.feed({
            to: 'node',
            event: { type: 'unfenceResult', nowUs: clock.nowUs(), id, device, outcome: 'power', detail: '' },
          }),
        ),
      clusterEvent: ignored,
      ask: (question) => crm?.ask(question),
      peerMessage: (message) => channel.receive(message),
      exit: () => after(1, () => this.end()),
      ...(recording && { journal: recording.journal }),
    });
    history?.connect(engine, channel);
    const watch: TroubleWatch = new TroubleWatch({
      activity,
      engine,
      channel,
      crm,
      nowUs,
      log,
      failures,
      alarms: () => [],
      places: settings,
      witness: () => configuration.witness && { ...configuration.witness, credentialsDirectory: runDir },
      watchdog: () => watchdogView,
    });
    const hostWatch = new HostWatch({
      ...{ engine, channel, activity, clock, log },
      disk: this.#disk('health'),
      probes: () => machine.probes ?? [],
      modelOf: (node) => status(node).cluster,
    });
    this.requestStop = driver.requestStop;
    this.command = driver.command;
    this.dropCapability = (dropped) => {
      const { options } = engine.transport;
      engine.transport.options = { ...options, capabilities: options.capabilities.filter((one) => one !== dropped) };
    };
    this.node = engine.node;
    this.coordinator = () => engine.node.crm?.coordinator;
    this.#close = () => {
      for (const part of [driver, network, crm, watch, hostWatch, unitRecords]) part?.close();
    };

    // Reloads, keys, link tests and the node list are left out of these two.
    const nowMs = (): number => Math.round(nowUs() / 1000);
    const administration = {} as Administration;
    const prober = createFenceProber(configuration, peer, host, clock);
    const status = (node = engine.node): StatusReport =>
      buildStatus({
        ...{
          engine: { ...engine, node },
          configuration,
          nowUs: nowUs(),
          version: '0',
          pid: 1,
          hostPid: 2,
          counters: {},
        },
        crm,
        troubles: watch.troubles,
        readiness: this.readiness,
        failedLinks: new Set(),
        lastFailover: recording?.lastFailover(nowUs()),
        weightAndSiteOf: () => defaultWeightAndSite,
      });
    this.statusLine = () => statusLine(status());
    const handle = createControlHandler({
      ...{ driver, nowMs, self: name, peer, status, failures, unitRecords },
      whenStatusIsCurrent: () => crm?.whenOutlookIsCurrent(),
      standbyRefusal: () => standbyRefusal(engine),
      healthFailover: hostWatch.setting,
      attributeRefusal: (change, isRoot) => attributeRefusal(engine.node, change, isRoot),
      probeFence: () => prober.run(),
      membership: () => membershipReport(engine.node),
      configuration: (_caller) => configurationReport(engine.node),
    } as Partial<ControlHandlerOptions> as ControlHandlerOptions);
    const model = () => (this.#hasEnded || configuration.alerting.targets.length === 0 ? undefined : status().cluster);
    watchVerdict({ activity, node: name, model, send, nowMs, disk: this.#disk('alerts') });
    const caller = { rights: 'admin', isOperator: true, who: 'root', gone: new AbortController().signal };
    own.control = (verb, args) =>
      handle(...([verb, args, caller] as Parameters<typeof handle>)) as Promise<Result<unknown>>;
    const receipts: (() => void)[] = [];
    const fifo = createScriptMessages({
      ...{ file: 'fifo', driver, administration, log, nowMs },
      keepPermanent: crm === undefined ? undefined : (request) => crm.keepPermanent(request),
      attributeRefusal: (change) => attributeRefusal(engine.node, change, true),
      received: (receipt) => receipts[Number(receipt)]!(),
    });
    const setAttribute = (attribute: string, value: number): Promise<void> =>
      new Promise((resolve) => {
        const receipt = receipts.push(resolve) - 1;
        fifo.data(Buffer.from(`>>>\nt=pbattribute\nname=${attribute}\nreceipt=${receipt}\nvalue=${value}\n<<<\n`));
      });
    own.agent = (command) => runRecorder({ ...machine, after, setAttribute }, command);

    await network.open({
      datagram: (link, bytes, source) =>
        driver.feed({ to: 'transport', event: { type: 'datagram', nowUs: nowUs(), link, bytes, source } }),
      linkProblem: ignored,
      linkRecovered: ignored,
    });
    const feed = (event: NodeEvent): void => driver.feed({ to: 'node', event });
    const events = createAgentHostEvents((event) => driver.feed(event), clock);
    const fencing = prober.handlers(feed, clock);
    const hello = await host.connect(guardianSettingsOf(configuration), {
      ...events.handlers,
      ...fencing,
      watchdog(view) {
        watchdogView = view;
      },
    });
    await unitRecords.load();
    driver.boot(hello, { ...records, firstStart });
    unitRecords.begin();
    events.begin();
    crm?.connect({ driver, channel, host, live, engine, activity });
    watch.begin();
    if (machine.probes !== undefined) hostWatch.begin();
  }
}
