/** Opens the interfaces through which other programs reach the daemon: the control sockets, and the FIFO for scripts. */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { failure, type Result } from '../core/base/result.ts';
import { attributeRefusal } from '../core/node/attributes/reserved-attributes.ts';
import { hasClient } from '../core/node/clients/client-queries.ts';
import { peerCredentials } from '../io/system/peer-credentials.ts';
import { cibSocket } from '../protocol/cib-messages.ts';
import { querySocket } from '../protocol/query-messages.ts';
import { clientAccess } from './control/client-access.ts';
import { createControlHandler } from './control/control-handler.ts';
import { type ControlServer, createControlServer } from './control/control-server.ts';
import { probeAsUsed } from './control/fence-probe.ts';
import { LinkQualityMeter } from './control/link-quality.ts';
import { createLinkTester } from './control/link-test.ts';
import { openScriptFifo } from './control/script-messages.ts';
import { standbyRefusal } from './control/standby-refusal.ts';
import type { NodeComponents } from './node-components.ts';
import type { NodeParts } from './node-parts.ts';
import { membershipReport } from './status/membership-report.ts';
import { configurationReport, shownConfigurationReport } from './status/status-report.ts';
import { productVersion } from './version.ts';

export interface ControlledNode {
  readonly isBooted: () => boolean;
  /** Requests a clean stop. */
  readonly stop: () => void;
  readonly fault: (error: unknown) => void;
}

export function openControlSockets(
  parts: NodeParts,
  components: NodeComponents,
  node: ControlledNode,
): Promise<Result<ControlServer>> {
  const { directories, configuration, log, clock, recorder, engine } = parts;
  const begin = (durationMs: number): void =>
    components.driver.feed({ to: 'transport', event: { type: 'linkTest', nowUs: clock.nowUs(), durationMs } });
  const meter = new LinkQualityMeter({ transport: engine.transport, begin, nowMs: () => clock.nowUs() / 1000 });
  const linkTester = createLinkTester(configuration, engine.transport, begin, meter);
  const perform = createControlHandler({
    driver: { ...components.driver, requestStop: node.stop },
    administration: components.administration,
    self: engine.node.options.self,
    peer: engine.node.options.peer,
    standbyRefusal: () => standbyRefusal(engine),
    attributeRefusal: (change, isRoot) => attributeRefusal(engine.node, change, isRoot),
    hasClient: (name) => hasClient(engine.node, name),
    retryRespawnPrograms: () => {
      components.supervision.retry();
      components.notifier.clearUnfinished();
    },
    noteWork: (note) => components.alerts.noteWork(note),
    clearAlertAlarms: () => components.alerts.clearAlarms(),
    nowMs: () => Math.round(clock.nowUs() / 1000),
    msUntilKeepalive: () => (engine.transport.nextKeepaliveUs - clock.nowUs()) / 1000,
    parameters: () => configuration.parameters,
    reload: (options) => components.change.reload(options),
    restart: (who) => components.alerts.save().then(() => components.change.restart(who)),
    timeline: (count) => recorder.timeline(clock.nowUs(), count),
    history: parts.history,
    failures: components.failures,
    status: () => components.status(),
    whenStatusIsCurrent: () => parts.crm?.whenOutlookIsCurrent(),
    membership: () => membershipReport(parts.engine.node),
    configuration: ({ isRoot }) =>
      isRoot ? configurationReport(parts.engine.node) : shownConfigurationReport(parts.engine),
    linkTest: (durationMs) => linkTester.run(durationMs),
    linkQuality: () => meter.report(),
    reloadKeys: (options) => components.syncFiles().then(() => components.reloadKeys(options)),
    probeFence: (asksPower) => probeAsUsed(components.fenceProber, () => parts.engine.node, asksPower),
    setupRelay: components.setupRelay,
    readiness: components.readiness,
    unitGuard: components.units?.guard,
    unitRecords: components.unitRecords,
    healthFailover: components.hostWatch.setting,
    watchdogTest: components.watchdog.test,
    requests: components.requests,
    switchOnPeer: () => components.fenceProber.switchOn(),
  });
  const handle = components.answers.wrap(perform);
  return createControlServer({
    runDir: directories.runDir,
    node: configuration.localNode,
    version: productVersion,
    log,
    fault: node.fault,
    credentials: peerCredentials,
    access: clientAccess(configuration.clients),
    areOperatorsReadOnly: () => parts.crm?.areOperatorsReadOnly === true,
    // The sockets are open a moment before the node knows what already runs here.
    handle: (...call) => (node.isBooted() ? handle(...call) : Promise.resolve(failure('daemon-starting'))),
  });
}

/** Returns the function that closes the FIFO. */
export function openFifo(parts: NodeParts, components: NodeComponents): () => void {
  const { directories, log, clock, crm } = parts;
  return openScriptFifo({
    file: join(directories.stateDir, 'fifo'),
    driver: components.driver,
    administration: components.administration,
    attributeRefusal: (change) => attributeRefusal(parts.engine.node, change, true),
    // Queues a permanent attribute from an agent, to be committed to the CIB.
    keepPermanent: crm === undefined ? undefined : (request) => crm.keepPermanent(request),
    received: parts.attributeReceived,
    log,
    nowMs: () => Math.round(clock.nowUs() / 1000),
  });
}

/** Called at a clean stop. Commands take a socket that refuses connections for a planner that restarts, and wait for it. */
export function removePlannerSockets(runDir: string): void {
  for (const { name } of [cibSocket, querySocket]) rmSync(join(runDir, name), { force: true });
}
