/**
 * Starts and stops the components of the daemon (`node-components.ts`). `bringUp` has the order of the start.
 * Every way in which the daemon ends is also here: a failed start, a clean stop, and a broken invariant.
 *
 * The core is the daemon's pure logic, which takes events and returns effects. It has two state machines: the transport
 * (packets and keepalives) and the node machine (membership, fencing and resources). The agent host is the separate
 * process that runs resource agents. It outlives the daemon, and its guardian stops the resources if the daemon dies or
 * hangs.
 */

import { type Result, success } from '../core/base/result.ts';
import { isHostRunning } from '../io/agent-host/host-launch.ts';
import { endProcess } from '../io/system/end-process.ts';
import { notifyServiceManager } from '../io/system/notify.ts';
import type { ControlServer } from './control/control-server.ts';
import { followDrbd } from './health/drbd-reports.ts';
import { NodeComponents } from './node-components.ts';
import { openControlSockets, openFifo, removePlannerSockets } from './node-interfaces.ts';
import type { NodeParts } from './node-parts.ts';
import { removePidFiles, writePidFiles } from './pid-files.ts';
import { handleSignals } from './signals.ts';
import { startWarmUp } from './startup/background-warm-up.ts';
import { prepareBoot } from './startup/prepare-boot.ts';

/**
 * EX_SOFTWARE, the exit code after a broken invariant. The service manager restarts the daemon, and meanwhile the
 * guardian watches the resources.
 */
const exitFault = 70;

export class RunningNode {
  readonly #parts: NodeParts;
  readonly #components: NodeComponents;
  #control: ControlServer | undefined;
  #closeFifo = (): void => {};
  #stopDrbdReports = (): void => {};
  #booted = false;
  #stopAsked = false;

  constructor(parts: NodeParts) {
    this.#parts = parts;
    this.#components = new NodeComponents(parts, {
      leave: (code, keepHost) => void this.#leave(code, keepHost),
      fault: (error) => this.#fault(error),
      control: () => this.#control,
    });
  }

  /** Starts the node, and resolves when it has begun to send keepalives. After a failure, no packet has been sent. */
  async bringUp(): Promise<Result<void>> {
    const components = this.#components;
    process.on('uncaughtException', (error) => this.#fault(error));
    process.on('unhandledRejection', (error) => this.#fault(error));
    const syncing = components.syncFiles();
    // A new agent host is slow to start, so it is started first. A running one is contacted only when the sockets are
    // open, because the guardian of an earlier release stops reporting to the peer at that moment, even if this start
    // then fails.
    let connecting = isHostRunning(this.#parts.directories.runDir) ? undefined : components.connectHost();
    const opened = await components.openLinks();
    if (!opened.ok) return this.#abortStart(opened, connecting);
    components.openPing();
    components.witness.update();
    const served = await openControlSockets(this.#parts, components, {
      isBooted: () => this.#booted,
      stop: () => this.#stop(),
      fault: (error) => this.#fault(error),
    });
    if (!served.ok) return this.#abortStart(served, connecting);
    this.#control = served.value;
    connecting ??= components.connectHost();
    // The warm-up simulates failovers, so that the JIT compiler has compiled that code. It runs before the daemon takes
    // its real-time priority: the kernel throttles a real-time thread that runs for most of a second, which is longer
    // than a short deadtime. A daemon that must adopt resources in time finishes the warm-up afterwards.
    const warmUp = startWarmUp(this.#parts.configuration, this.#parts.log);
    const [connected, loaded] = await Promise.all([connecting, components.unitRecords.load()]);
    if (!connected.ok) return this.#abortStart(connected, connecting);
    if (!loaded.ok) return this.#abortStart(loaded, connecting);
    this.#handleSignals();
    // `adopted`: the agent host is that of an earlier daemon, so resources may be running.
    if (connected.value.adopted) warmUp.continueInBackground();
    else await Promise.all([warmUp.done, syncing, components.startStop.run('pre-start')]);
    const reachability = connected.value.adopted
      ? components.networkEvents.open()
      : await prepareBoot(components, this.#parts.network);
    components.supervision.applyPriority(() => components.hostPid);
    // After `heartbeat -R`, the peer still applies the longer deadtime of the restart, until a keepalive announces the
    // configured one.
    const promisedMs = connected.value.promisedDeadtimeMs ?? 0;
    const isLonger = promisedMs > this.#parts.configuration.timing.deadtimeMs;
    if (isLonger) components.change.advertise(promisedMs);
    // `begin` records that this daemon runs, and returns whether the previous one crashed, stopped or restarted.
    const persisted = { ...this.#parts.records, predecessor: this.#parts.runRecord.begin() };
    components.driver.boot(connected.value, persisted, reachability);
    if (isLonger) components.change.advertise(this.#parts.configuration.timing.deadtimeMs);
    this.#booted = true;
    components.unitRecords.begin();
    components.checks.update();
    components.requests.begin();
    components.timerRuns.begin();
    components.notifier.begin(connected.value.inventory.map(({ group }) => group));
    components.notifier.afterStep();
    // The agent host's reports were queued until the boot, and are delivered now.
    components.hostEvents.begin();
    const { crmDriver: driver, channel, activity } = components;
    this.#parts.crm?.connect({ ...this.#parts, driver, channel, activity });
    components.networkEvents.follow(() => components.change.reviewLinks());
    components.troubleWatch.begin();
    components.files.begin();
    components.units?.begin();
    components.readiness.begin();
    components.diskFencing.open();
    components.hostWatch.begin();
    components.publishBuild();
    this.#stopDrbdReports = followDrbd(components.activity, { ...this.#parts, driver: components.driver });
    void components.watchdog.test.resume();
    this.#closeFifo = openFifo(this.#parts, components);
    void components.alerts.open();
    if (this.#stopAsked) void components.startStop.run('pre-stop').then(() => components.driver.requestStop());
    // A `heartbeat` command that started the daemon in the background returns when it finds the pid file.
    writePidFiles(components.pidFiles, this.#parts.log);
    notifyServiceManager(`READY=1\nSTATUS=${this.#parts.configuration.localNode} is up`);
    // The 0 is the exit code of the start, which the script receives as it did from Heartbeat's init script.
    if (!connected.value.adopted) void components.startStop.run('post-start', 0);
    return success(undefined);
  }

  /**
   * Closes everything that would keep the process alive after a failed start, and ends the agent host if it holds no
   * resources.
   */
  async #abortStart<Failed extends Result<never>>(failed: Failed, connecting?: Promise<unknown>): Promise<Failed> {
    this.#components.driver.close();
    this.#parts.network.close();
    this.#parts.ping.close();
    this.#components.witness.close();
    await this.#control?.close();
    await connecting;
    // With `true`, the agent host would stay for the next daemon even without resources.
    this.#parts.host.dismiss(false);
    return failed;
  }

  #handleSignals(): void {
    const reload = (): void => void this.#components.change.reload({ who: 'SIGHUP' });
    handleSignals({ log: this.#parts.log, stop: () => this.#stop(), reload });
  }

  /**
   * Requests a clean stop. If the node has not booted yet, it stops as soon as it knows which resources already run
   * here.
   */
  #stop(): void {
    const wasRequested = this.#stopAsked;
    this.#stopAsked = true;
    if (this.#booted && !wasRequested)
      void this.#components.startStop.run('pre-stop').then(() => this.#components.driver.requestStop());
  }

  /**
   * Ends the daemon after its resources have stopped. Keepalives continue until the respawn programs have stopped too,
   * so that the peer does not declare this node dead. With `keepHost`, the agent host stays for the next daemon.
   */
  async #leave(code: number, keepHost: boolean): Promise<void> {
    const components = this.#components;
    const { host, network } = this.#parts;
    notifyServiceManager('STOPPING=1');
    components.requests.close();
    components.timerRuns.close();
    components.checks.close();
    components.hostWatch.close();
    this.#stopDrbdReports();
    components.units?.close();
    components.readiness.close();
    components.unitRecords.close();
    components.notifier.stop();
    await Promise.all([components.supervision.end(), components.alerts.finish(), components.watchdog.test.close()]);
    // The agent host runs this hook to its end even after it has been dismissed.
    void components.startStop.run('post-stop', code);
    host.dismiss(keepHost);
    this.#parts.runRecord.end('stop');
    network.close();
    components.networkEvents.close();
    this.#parts.crm?.close();
    removePlannerSockets(this.#parts.directories.runDir);
    components.troubleWatch.close();
    components.files.close();
    components.diskFencing.close();
    this.#closeFifo();
    this.#parts.ping.close();
    components.witness.close();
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
    this.#components.driver.close();
    removePidFiles(this.#components.pidFiles);
    this.#parts.journal.flushSync();
    this.#parts.log.flushSync();
    endProcess(code);
  }
}
