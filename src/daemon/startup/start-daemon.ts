/**
 * Starts the daemon from a checked configuration; the `heartbeat` command calls it. It creates the parts in dependency
 * order (log, planner, node identity, stored records, core, links, agent host client, journal), and hands them to
 * `RunningNode`. The first packet is sent only after the new generation number is on disk and the agent host has
 * reported which resources already run.
 *
 * The agent host is the separate process that runs resource agents and outlives the daemon. The planner is the process
 * in crm mode that stores the CIB and runs the scheduler. The core is the daemon's pure logic: it takes events and
 * returns effects, and does no I/O. The generation increases with every run of the daemon. In the run directory,
 * `known` has the node attributes as files for agents to read.
 */

import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { type Problem, type Result, success } from '../../core/base/result.ts';
import { usPerSecond } from '../../core/base/types.ts';
import type { Configuration } from '../../core/config/configuration.ts';
import { type WatchdogSettings, watchdogTimeoutSeconds } from '../../core/config/runtime/watchdog.ts';
import { tuningFor } from '../../core/config/tuning.ts';
import { journalShares } from '../../core/journal/history/event.ts';
import { packetStarts } from '../../core/transport/auth/packet.ts';
import { testAuthentication } from '../../core/transport/auth/self-test.ts';
import { makeDirectoryDurably } from '../../durable/files.ts';
import { createAgentHost } from '../../io/agent-host/host-client.ts';
import { isHostRunning } from '../../io/agent-host/host-launch.ts';
import { createAttributeFiles, forgetPermanentFiles } from '../../io/files/attribute-files.ts';
import { createDurableFiles } from '../../io/files/durable-file.ts';
import { nextGeneration, readIdentity } from '../../io/files/node-identity.ts';
import { PendingAttributes } from '../../io/files/pending-attributes.ts';
import { createSpares, withSpares } from '../../io/files/spare-files.ts';
import { createJournal } from '../../io/journal/journal.ts';
import { createLogger, type Logger } from '../../io/log/logger.ts';
import { maskMessage } from '../../io/log/masked-message.ts';
import { createNetworkWatch } from '../../io/netlink/network-watch.ts';
import { createNetwork } from '../../io/network.ts';
import { createPing } from '../../io/ping/ping.ts';
import { lastConfigured } from '../../io/planner/last-configured.ts';
import { createPlanner } from '../../io/planner/planner.ts';
import { isPhysicalHost } from '../../io/process/physical-host.ts';
import { createClock } from '../../io/system/clock.ts';
import { nodeHashes } from '../../io/system/hashes.ts';
import { clearStaleSocket, prepareRunDirectory } from '../../io/system/listen.ts';
import { readLoadAverage } from '../../io/system/load.ts';
import { describeLine } from '../../messages/catalogue.ts';
import type { Directories } from '../../protocol/directories.ts';
import { controlSockets } from '../../protocol/sockets.ts';
import { agentEnvironment } from '../configuration/agent-environment.ts';
import { DaemonSecrets } from '../configuration/daemon-secrets.ts';
import { createLiveConfiguration } from '../configuration/live-configuration.ts';
import { clientAccess } from '../control/client-access.ts';
import { CrmMode } from '../crm/crm-mode.ts';
import { createEngine } from '../engine-factory.ts';
import { EventHistory } from '../history/event-history.ts';
import { observedLog } from '../history/observed-log.ts';
import { createFlightRecorder } from '../journal/flight-recorder.ts';
import { RunningNode } from '../running-node.ts';
import { PendingWrites } from '../state/pending-writes.ts';
import { openRecords, readBootId } from '../state/records.ts';
import { createRunRecord } from '../state/run-record.ts';
import { productVersion } from '../version.ts';
import { essentialFiles, keepReserve, retryWhileDiskFull } from './full-disk.ts';

export interface DaemonOptions {
  readonly directories: Directories;
  readonly configuration: Configuration;
  /** The warnings about the configuration, which are written to the log. */
  readonly warnings: readonly Problem[];
}

/** Resolves once the node is up. The process then runs until it is stopped. */
export async function startDaemon(options: DaemonOptions): Promise<Result<void>> {
  const { directories } = options;
  // The run directory is secured before any socket in it is used, because it may have belonged to another user.
  const prepared = prepareRunDirectory(directories.runDir);
  if (!prepared.ok) return prepared;
  makeDirectoryDurably(directories.stateDir, 0o755);
  // This check precedes the creation of all parts, so that a second daemon never touches the generation, ports or agent
  // host of a running one.
  const free = await findRunningDaemon(directories.runDir);
  if (!free.ok) return free;
  const isPhysical = isPhysicalHost();
  const clock = createClock();
  const secrets = new DaemonSecrets();
  secrets.learnConfiguration(options.configuration);
  const journalDirectory = join(directories.stateDir, 'journal');
  const { journalMaxBytes, journalSegments } = options.configuration.tuning;
  const { segmentBytes, historyBytes } = journalShares(journalMaxBytes, journalSegments);
  const history = new EventHistory({
    directory: journalDirectory,
    node: options.configuration.localNode,
    historyBytes,
    maskOutput: secrets.maskOutput,
    nowUs: () => clock.nowUs(),
    // The log is created below, because it passes its messages to the history.
    log: { write: (level, message): void => log.write(level, message) },
  });
  const logger = createLogger({
    maskOutput: secrets.maskOutput,
    configuration: options.configuration.logging,
    messageText: describeLine,
    identifier: 'heartbeat',
  });
  const log = observedLog(logger, history);
  for (const warning of options.warnings) log.write('warning', warning);
  // The cryptographic functions are checked against known results, because a broken library could accept any packet.
  const selfTest = testAuthentication(options.configuration.authentication, nodeHashes);
  if (!selfTest.ok) return refuse(log, selfTest.problem);
  const crm = await openCrmMode(options, secrets, log, () => clock.nowUs());
  // All parts share this one configuration object, which a reload updates in place.
  const live = createLiveConfiguration(crm?.apply(options.configuration) ?? options.configuration, (next) =>
    secrets.learnConfiguration(next),
  );
  const { configuration } = live;
  const files = withSpares();
  // With `hbgenmethod time` (`fromClock`), the generation is raised to the wall clock if that is higher.
  const numbering = { wallSeconds: () => clock.wallSeconds(), fromClock: configuration.generationFromClock, files };
  const firstStart = !(await readIdentity(directories.stateDir)).ok;
  const identity = await retryWhileDiskFull(directories.stateDir, log, () =>
    nextGeneration(directories.stateDir, {
      ...numbering,
      onDamage: (problem) => log.child('disk').write('error', problem),
    }),
  );
  if (!identity.ok) return refuse(log, identity.problem);
  await createSpares(directories.stateDir, essentialFiles);
  const writes = new PendingWrites();
  const disk = writes.watching(
    createDurableFiles(directories.stateDir, {
      files,
      onDamage: (problem) => log.child('disk').write('error', problem),
    }),
  );
  await history.lostCommits.open(disk, log);
  await history.lastDrill.open(disk, log);
  // The records are what earlier daemons stored, such as failed stops. The callback is for later: a running daemon
  // needs another generation after it has hung for a deadtime, or when the peer demands one of `atLeast`.
  const laterGeneration = async (atLeast = 0): Promise<Result<number>> => {
    const next = await nextGeneration(directories.stateDir, { ...numbering, atLeast });
    return next.ok ? success(next.value.generation) : next;
  };
  const records = await openRecords(disk, laterGeneration, directories.runDir);
  if (!records.ok) return refuse(log, records.problem);
  const engine = createEngine(configuration, {
    uuid: identity.value.uuid,
    generation: identity.value.generation,
    persistedPeers: records.value.persistedPeers,
    seed: randomBytes(4).readUInt32LE(),
    entropy: randomBytes(32).toString('hex'),
    wallSeconds: clock.wallSeconds(),
    loadAverage: readLoadAverage(),
    isPhysical: await isPhysical,
  });
  if (!engine.ok) return refuse(log, engine.problem);
  const network = createNetwork(configuration.links, {
    nowUs: () => clock.nowUs(),
    // Only datagrams that begin like a Heartbeat packet are accepted.
    starts: packetStarts,
    // With `detour`, keepalives may take any IP route to this port while all links are down.
    detourPort: configuration.tuning.detour ? configuration.udpport : undefined,
  });
  const host = createAgentHost({
    runDir: directories.runDir,
    haDir: directories.haDir,
    stateDir: directories.stateDir,
    environment: agentEnvironment(configuration, directories),
    log: log.child('agent-host'),
    maskOutput: secrets.maskOutput,
    ...tuningFor('agentHost', configuration.tuning),
    fenceDevices: configuration.fencing?.devices ?? [],
    // Crm mode: `calls` has the agent and parameters of each resource, and `stopOrder` the order in which the agent
    // host stops the resources if this daemon dies.
    ...(crm === undefined ? {} : { calls: crm.calls }),
    ...(configuration.crm?.stopOrder === undefined ? {} : { stopOrder: configuration.crm.stopOrder }),
    ...watchdogSettings(configuration),
  });
  const journal = createJournal({
    directory: journalDirectory,
    maxBytes: segmentBytes,
    segments: journalSegments,
    nowUs: () => clock.nowUs(),
    wallSeconds: () => clock.wallSeconds(),
    version: productVersion,
    secrets: secrets.inJournal,
    onProblem: (problem) => log.child('journal').write('warning', problem),
  });
  const recorder = createFlightRecorder({
    self: configuration.localNode,
    engine: engine.value,
    sink: history.watching(journal),
    describeLine: (message) => describeLine(maskMessage(message, secrets.maskOutput)),
    learnSecrets: (event) => secrets.learnEvent(event),
    onFault: (problem) => log.child('journal').write('error', problem),
  });
  // Each journal file begins with a snapshot of the core's state, from which a replay can start.
  journal.checkpoint(() => recorder.checkpoint());
  journal.beforeFlush(() => recorder.flush());
  // The core calls this observer at each step, so that the journal can be replayed.
  engine.value.observer = recorder.observer;
  const attributes = openAttributeFiles(directories.runDir, engine.value.node.options, log);
  const processStartedUs = clock.nowUs() - Math.round(process.uptime() * usPerSecond);
  const node = new RunningNode({
    ...options,
    configuration,
    live,
    clock,
    log,
    network,
    networkWatch: createNetworkWatch(),
    host,
    ping: createPing(),
    writes,
    // `inherited` has this node's attributes as an earlier daemon of this boot left them.
    records: { ...records.value, firstStart, attributes: attributes.inherited },
    // The run record is a file from which the next daemon learns whether this one crashed or ended on purpose.
    runRecord: createRunRecord({ runDir: directories.runDir, bootId: readBootId(), processStartedUs, clock, log }),
    engine: engine.value,
    journal,
    recorder,
    history,
    maskOutput: secrets.maskOutput,
    attributeChanged: attributes.write,
    // A receipt tells a waiting script that its attribute change has been applied.
    attributeReceived: attributes.writeReceipt,
    ...(crm === undefined ? {} : { crm }),
  });
  // Creates a file that reserves disk space. A later start on a full disk deletes it, to be able to store its
  // generation.
  keepReserve(directories.stateDir);
  const up = await node.bringUp();
  return up.ok ? up : refuse(log, up.problem);
}

/**
 * In crm mode, starts the planner and waits for the CIB, which defines the resources. Returns undefined in haresources
 * mode.
 */
async function openCrmMode(
  { configuration, directories }: DaemonOptions,
  secrets: DaemonSecrets,
  log: Logger,
  nowUs: () => number,
): Promise<CrmMode | undefined> {
  // The permanent attributes that the previous planner published may be outdated.
  forgetPermanentFiles(join(directories.runDir, 'known'));
  if (configuration.resourceManager !== 'crm') return undefined;
  const directory = join(directories.stateDir, 'crm');
  makeDirectoryDurably(directory, 0o700);
  const planner = createPlanner({
    directory,
    node: configuration.localNode,
    peer: configuration.nodes.find((node) => node !== configuration.localNode),
    runDir: directories.runDir,
    access: clientAccess(configuration.clients),
  });
  const hasRunningAgentHost = isHostRunning(directories.runDir);
  const { runDir } = directories;
  // `owed` keeps the permanent attributes that agents have set and that are not yet committed to the CIB.
  const pendingAttributes = new PendingAttributes(join(runDir, 'owed'), (error) =>
    reportUnwritable(runDir, log, error),
  );
  const crm = new CrmMode({
    planner,
    log: log.child('planner'),
    nowUs,
    // The configuration that the previous daemon received. It is used until the planner answers.
    last: lastConfigured(runDir),
    pendingAttributes,
    hasRunningAgentHost,
    learnSecrets: (found) => secrets.learn(found),
  });
  await crm.open();
  return crm;
}

/** Opens the files from which agents read node attributes without having to start a Node.js process. */
function openAttributeFiles(runDir: string, nodes: { readonly self: string; readonly peer: string }, log: Logger) {
  return createAttributeFiles(join(runDir, 'known'), nodes, (error) => reportUnwritable(runDir, log, error));
}

function reportUnwritable(directory: string, log: Logger, { code, message }: NodeJS.ErrnoException): void {
  log.write('warning', { code: 'attribute-files-unwritable', fields: { directory, error: code ?? message } });
}

/** Fails if a daemon answers on the status socket. That is more reliable than a pid file, which may be missing. */
function findRunningDaemon(runDir: string): Promise<Result<void>> {
  return clearStaleSocket(join(runDir, controlSockets.read.name));
}

function watchdogSettings({ watchdog, timing }: Configuration): { watchdog?: WatchdogSettings } {
  if (watchdog === undefined) return {};
  const { deadtimeMs, keepaliveMs } = timing;
  return { watchdog: { device: watchdog, timeoutSeconds: watchdogTimeoutSeconds(deadtimeMs), keepaliveMs } };
}

function refuse(log: Logger, problem: Problem): Result<void> {
  log.write('critical', problem);
  log.flushSync();
  return { ok: false, problem };
}
