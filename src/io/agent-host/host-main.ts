/**
 * The agent host: a process of its own that runs agents, knows what it started, and outlives the daemon as guardian.
 * It is kept small (its memory is the price of every fork) and imports little. One daemon at a time speaks to it.
 */

import { randomBytes } from 'node:crypto';
import { mkdirSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Problem } from '../../core/base/result.ts';
import type { StopOrderTable } from '../../core/config/resources/stop-order.ts';
import type { WatchdogView } from '../../core/config/runtime/watchdog.ts';
import type { FenceProbe, GuardianTerms, InventoryEntry, Operation, OutdateCall } from '../../ports/agents.ts';
import type { LogLevel } from '../../ports/log.ts';
import { readPlainFile, replacePlainFile } from '../files/plain-file.ts';
import { listenToNetwork } from '../netlink/listen.ts';
import { createNetworkTools, nativeNetwork } from '../netlink/network-tools.ts';
import { createClock } from '../system/clock.ts';
import { endProcess } from '../system/end-process.ts';
import { nodeHashes } from '../system/hashes.ts';
import { collectGarbage } from '../system/heap.ts';
import { rebootMachine } from '../system/reboot.ts';
import { keepPaceToOurselves } from '../system/start-priority.ts';
import { openWatchdogDevice } from '../system/watchdog-device.ts';
import { agentEnvironment } from './agent-environment.ts';
import { type BeatWord, createBeatWord } from './beat-word.ts';
import { createCallMemory, lastLettingGo } from './call-memory.ts';
import { createExecutor } from './executor.ts';
import { createFailfast } from './failfast.ts';
import { createFencer, daemonMarker, reapFencing } from './fencing/fencer.ts';
import { createGuardian } from './guardian.ts';
import { openMouth } from './guardian-mouth.ts';
import { createGuardianSpeech } from './guardian-speech.ts';
import { eventLoopTimers } from './guardian-timers.ts';
import { createHookRunner } from './hook-runner.ts';
import { watchFaults } from './host-faults.ts';
import { type HostFiles, hostFiles, isLockSound, lockWithin } from './host-files.ts';
import { createHostLog } from './host-log.ts';
import { type FromHost, hostProtocolVersion, type ToHost } from './host-messages.ts';
import { createHostPriority } from './host-priority.ts';
import { type HostSettings, unsetSettings } from './host-settings.ts';
import { createInventory } from './inventory.ts';
import { type LeftBehind, leftBehind } from './left-behind.ts';
import { groupsLeftRunning, isLeftRunning, markLeftRunning } from './left-running.ts';
import { runOutdate } from './outdate.ts';
import { createOwnRunner } from './own-runner.ts';
import { processRecord } from './process-identity.ts';
import { type InventoryRecord, openRecordFile } from './record-file.ts';
import { createServiceRecord } from './service-record.ts';
import { createServiceRunner } from './service-runner.ts';
import { createSessions, type Session } from './sessions.ts';
import { createUpkeep } from './upkeep.ts';
import { warmUp } from './warm-up.ts';
import { createWatchdog } from './watchdog.ts';

const lockPatienceMs = 2000;
const lastHooksMs = 10_000;
/** Shorter than the next host waits for the lock. */
const lastTasksMs = 1500;
/** What a daemon may take that starts again on purpose, as far as the watchdog is concerned. */
const bridgeSeconds = 30;
/** A stop may take an hour; a host that is broken has not that long. */
const longestFaultMs = 60_000;

export async function runAgentHost(runDir: string): Promise<void> {
  keepPaceToOurselves();
  const files = hostFiles(runDir);
  if (!(await lockWithin(files.lock, lockPatienceMs))) return;
  process.umask(0o022);
  process.chdir('/');
  const log = createHostLog(files.log);
  const before = await leftBehind(files, log);
  reportReaped(log, reapFencing(files.identity));
  replacePlainFile(files.identity, JSON.stringify({ pid: process.pid, startTime: startTime() }), 0o600);
  serve(files, before, log);
}

function serve(files: HostFiles, before: LeftBehind, writeLog: (level: LogLevel, message: Problem) => void): void {
  const clock = createClock();
  const sessions = createSessions(files.socket);
  const log = (level: LogLevel, message: Problem): void => {
    writeLog(level, message);
    sessions.current()?.send({ type: 'log', level, message });
  };
  let settings: HostSettings | undefined;
  let formerOrder: StopOrderTable | undefined;
  let recordFileBroken = false;
  const recordFile = openRecordFile(files.inventory, before.entries.map(asRecord), (reason) => {
    if (!recordFileBroken) log('error', { code: 'host-inventory-unwritable', fields: { reason } });
    recordFileBroken = true;
  });
  const inventory = createInventory(recordFile, before.entries, () => upkeep.inventoryChanged());
  const withFormerCalls = createCallMemory(files.calls, inventory.entries, (reason) =>
    log('error', { code: 'host-inventory-unwritable', fields: { reason } }),
  );
  const net = createNetworkTools({ remembering: true });
  const own = createOwnRunner({
    net,
    nowUs: clock.nowUs,
    haDir: () => settings?.haDir ?? '',
    settings: () => settings ?? unsetSettings,
    conflictCheck: () => settings?.conflictCheck ?? true,
    entries: inventory.entries,
    peerAddresses: () => upkeep.peerAddresses(),
    pingAddresses: () => upkeep.pingAddresses(),
    log,
    conflict: (conflict) => sessions.current()?.send({ type: 'conflict', conflict }),
  });
  const upkeep = createUpkeep({ inventory, own, listen: listenToNetwork, nowMs: () => clock.nowUs() / 1000 });
  const executor = createExecutor({
    clock,
    inventory,
    own,
    tokenPrefix: `${process.pid}.${startTime()}`,
    settings: () => settings ?? unsetSettings,
  });
  const hooks = createHookRunner(() => settings ?? unsetSettings, log);
  const watchdog = createWatchdog({
    clock,
    open: openWatchdogDevice,
    log,
    changed: (view) => sessions.current()?.send(watchdogMessage(view)),
  });
  const fencer = createFencer({
    nowMs: () => clock.nowUs() / 1000,
    devices: () => settings?.fenceDevices ?? [],
    haDir: () => settings?.haDir ?? '',
    toolsDir: () => settings?.fenceToolsDir ?? '',
    secretsDir: dirname(files.identity),
    marker: files.identity,
    log,
  });
  /** Attempts end with the daemon that wanted them, also those that it makes itself while there is no host. */
  const endFencing = (): void => {
    fencer.endAll();
    if ((settings?.fenceDevices ?? []).length > 0) reportReaped(log, reapFencing(daemonMarker(files.identity)));
  };
  const failfast = createFailfast({
    askToSaveLog() {
      sessions.current()?.send({ type: 'saveLog' });
      return sessions.current() !== undefined;
    },
    rebootMachine,
  });
  const services = createServiceRunner({
    clock,
    record: createServiceRecord(files.services),
    environment: () => agentEnvironment(settings ?? unsetSettings, 'service'),
    log,
    changed: (views) => sessions.current()?.send({ type: 'services', services: views }),
    reboot: (failed) => {
      // The addresses first: whatever the reboot takes, nobody is served by half a machine.
      guardian.act();
      void failfast.reboot((problem) => {
        log('critical', problem);
        failed();
      });
    },
  });
  /** Programs end with their host, unless a daemon comes back meanwhile. */
  const endUnless = (wanted: () => boolean): void =>
    services.stopAll(() => {
      if (wanted()) return;
      rmSync(files.socket, { force: true });
      void Promise.race([own.end(), delay(lastTasksMs)]).then(() => endProcess(0));
    });
  /** The last hooks tell of the end itself; a daemon that comes back meanwhile keeps the host. */
  const endAfterHooks = (dismissedBy: Session): void => {
    void hooks.idleWithin(lastHooksMs).then(() => {
      const wanted = (): boolean => ![undefined, dismissedBy].includes(sessions.current());
      if (!wanted()) endUnless(wanted);
    });
  };
  let ended = endedBefore(files);
  const speech = createGuardianSpeech({
    clock,
    hashes: nodeHashes,
    entropy: randomBytes(32).toString('hex'),
    held: () => ({ groups: new Set(inventory.entries().map(({ group }) => group)), busy: executor.busyGroups() }),
    leftRunning: () => groupsLeftRunning(inventory.entries(), settings?.lettingGo),
    knowsAll: () => !before.lost,
    ended: () => ended,
    end(incarnation) {
      ended = incarnation;
      try {
        replacePlainFile(files.ended, incarnation, 0o600);
        return isLockSound(files.lock);
      } catch (error) {
        log('error', { code: 'host-inventory-unwritable', fields: { reason: String(error) } });
        return false;
      }
    },
    open: openMouth,
    every(intervalMs, run) {
      const timer = setInterval(run, intervalMs);
      return () => clearInterval(timer);
    },
  });
  /** Of the daemon that introduced itself last. */
  let beats: BeatWord | undefined;
  const guardian = createGuardian({
    clock,
    timers: eventLoopTimers,
    inventory,
    executor,
    speech,
    notedBeatUs: () => beats?.read(),
    servesAddress: (entry) => own.releasesAtOnce(entry),
    stopTimeoutMs: () => settings?.stopTimeoutMs ?? unsetSettings.stopTimeoutMs,
    lettingGo: () => settings?.lettingGo,
    log,
    acted: (remaining) => sessions.current()?.send({ type: 'guardianActed', inventory: remaining }),
    couldNotLetGo: () => watchdog.condemn(),
    onlyUnmanagedLeft: () => watchdog.release(),
    silent: () => fencer.endAll(),
    nothingLeft: () => endUnless(() => sessions.current() !== undefined),
    isConnected: () => sessions.current() !== undefined,
  });

  const run = (session: Session, operation: Operation): void => {
    if (operation.action === 'start' || operation.action === 'migrate_from') {
      guardian.startBegins();
      if (guardian.hasActed() || speech.isOver() || failfast.isPending()) {
        session.refuse(operation, 'the guardian has stopped everything', clock.nowUs());
        return;
      }
    }
    executor.submit(operation, (result) => session.send({ type: 'result', result }));
  };

  const outdate = async (session: Session, call: OutdateCall): Promise<void> => {
    const exitCode = await runOutdate(call, settings ?? unsetSettings);
    session.send({ type: 'outdated', id: call.id, ...(exitCode === undefined ? {} : { exitCode }) });
  };

  const probeFenceDevice = async (session: Session, probe: FenceProbe): Promise<void> => {
    const result = await fencer.probe(probe);
    if (result !== undefined) session.send({ type: 'fenceDeviceProbed', result });
  };

  const handle = (session: Session, message: ToHost): void => {
    switch (message.type) {
      case 'hello':
        // Of a daemon that this one supersedes.
        fencer.endAll();
        formerOrder = lastLettingGo(files.calls);
        settings = withFormerCalls(message.settings);
        mkdirSync(settings.agentStateDir, { recursive: true });
        speech.greet(message.voice);
        upkeep.hear(message.voice);
        priority.take(message.terms);
        greet(session, message.terms, message.settings.lettingGo);
        session.send({ type: 'services', services: services.views() });
        watchdog.configureFromNextKeepalive(settings.watchdog);
        session.send(watchdogMessage(watchdog.view()));
        break;
      case 'terms':
        settings = withFormerCalls(message.settings);
        guardian.terms(message.terms.deadtimeMs, message.terms.marginMs);
        break;
      case 'voice':
        speech.give(message.voice);
        upkeep.hear(message.voice);
        break;
      case 'order':
        inventory.reorder(message.group, message.resources);
        break;
      case 'rename':
        for (const [former, present] of inventory.rename(message.renamed)) own.renamed(former, present);
        break;
      case 'run':
        run(session, message.operation);
        break;
      case 'keep':
        guardian.startBegins();
        for (const operation of message.operations) inventory.keep(operation);
        break;
      case 'release':
        executor.release(message.operations, (result) => session.send({ type: 'result', result }));
        break;
      case 'hook':
        hooks.submit(message.call, () => {
          if (message.number !== undefined) session.send({ type: 'hookEnded', number: message.number });
        });
        break;
      case 'services':
        services.configure(message.services);
        break;
      case 'retryServices':
        services.retry();
        break;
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
        guardian.beat(message.sentUs);
        watchdog.progress();
        break;
      case 'ping':
        session.send({ type: 'pong', number: message.number });
        break;
      case 'guardianSeen':
        guardian.seen();
        break;
      case 'logSaved':
        failfast.logSaved();
        break;
      case 'dismiss':
        fencer.endAll();
        if (message.keep) watchdog.bridge(bridgeSeconds);
        if (message.keep || !inventory.entries().every((entry) => isLeftRunning(entry, settings?.lettingGo))) break;
        watchdog.release();
        // A daemon has given up its start. The guardian reports the end of the one before it, and then ends this process.
        if (speech.isForPredecessor()) break;
        speech.fallSilent();
        endAfterHooks(session);
    }
  };
  /** With a word of its own for this daemon, once that of the one before has been read for the last time. */
  const greet = (session: Session, terms: GuardianTerms, order: StopOrderTable = {}): void => {
    const abilities = { fences: true, power: true, crm: true, maintenance: true } as const;
    const answer = { type: 'hello', version: hostProtocolVersion, hello: hello(order), ...abilities } as const;
    beats?.close();
    beats = createBeatWord();
    guardian.greeted(terms.deadtimeMs, terms.marginMs);
    // Last: the daemon notes its first keepalive as soon as it knows where, and that one counts by these terms.
    session.send(beats === undefined ? answer : { ...answer, beats: beats.place });
  };
  let spokenTo = false;
  const hello = (order: StopOrderTable) => {
    const adopted = spokenTo;
    spokenTo = true;
    const held = inventory.entries();
    const lettingGo = held.some(({ group }) => order[group] === undefined) ? settings?.lettingGo : undefined;
    return {
      hostPid: process.pid,
      adopted,
      inventory: markLeftRunning(markLeftRunning(held, formerOrder), settings?.lettingGo),
      ...(lettingGo === undefined ? {} : { lettingGo }),
      ...(before.lost ? { inventoryLost: true } : {}),
      guardianActed: guardian.hasActedSinceKeepalive() || speech.isOver(),
      lastBeatUs: guardian.lastBeatUs(),
      promisedDeadtimeMs: guardian.promisedDeadtimeMs(),
    };
  };

  watchFaults(process, {
    log,
    letGo: guardian.act,
    patienceMs: () => Math.min(longestFaultMs, settings?.stopTimeoutMs ?? unsetSettings.stopTimeoutMs),
    exit: endProcess,
  });
  for (const signal of ['SIGHUP', 'SIGINT'] as const) process.on(signal, () => undefined);
  // Sent to everything when the machine goes down. With a daemon, that one decides.
  process.on('SIGTERM', () => {
    if (sessions.current() === undefined) guardian.act();
  });
  sessions.listen(handle, () => {
    endFencing();
    guardian.disconnected();
  });
  // Or the first full collection falls into one of the first operations. With something to guard there is no time for it.
  const tidy = (): void => (inventory.isEmpty() && !executor.isBusy() ? collectGarbage() : undefined);
  const rehearsed = nativeNetwork() ? warmUp(net, clock, unsetSettings).then(tidy) : Promise.resolve();
  const priority = createHostPriority(rehearsed, clock, log, () => sessions.current()?.pid);
}

function endedBefore(files: HostFiles): string | undefined {
  try {
    return readPlainFile(files.ended, 256)?.toString();
  } catch {
    return undefined;
  }
}

const watchdogMessage = (view: WatchdogView | undefined): FromHost => ({
  type: 'watchdog',
  ...(view === undefined ? {} : { watchdog: view }),
});

function asRecord(entry: InventoryEntry): InventoryRecord {
  return { key: `${entry.group} ${entry.resource.written}`, entry };
}

function reportReaped(log: (level: LogLevel, message: Problem) => void, processes: readonly number[]): void {
  if (processes.length > 0) log('warning', { code: 'fencing-reaped', fields: { processes: processes.join(' ') } });
}

function startTime(): number {
  return processRecord(process.pid)?.startTime ?? 0;
}
