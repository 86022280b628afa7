/** Connects the parts of this folder to the running daemon. */

import type { Engine } from '../../core/engine.ts';
import type { HostEnforcement } from '../../core/lease/host-lease.ts';
import { createDurableFiles } from '../../io/files/durable-file.ts';
import { bootId } from '../../io/system/boot-id.ts';
import { listedDriver, machineIdentity } from '../../io/system/watchdog-facts.ts';
import type { AgentHost } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import type { StatusReport } from '../../protocol/status.ts';
import type { PeerChannel } from '../peer/channel.ts';
import { ResetMeter } from './reset-meter.ts';
import { ResetTest } from './reset-test.ts';
import { decodeTestMessage, encodeTestMessage, type TestMessage } from './test-message.ts';
import { canPeerContinueAlone, planTest } from './test-plan.ts';
import { TestRecords } from './test-records.ts';
import { WatchdogReliance } from './watchdog-reliance.ts';

export interface NodeWatchdogParts {
  readonly stateDir: string;
  readonly engine: Engine;
  readonly host: Pick<AgentHost, 'testWatchdog'>;
  readonly clock: Clock;
  readonly log: Log;
  readonly channel: PeerChannel;
  readonly deliver: (enforcement: HostEnforcement) => void;
  readonly status: () => StatusReport;
  readonly statusChanged: () => void;
}

export interface NodeWatchdog {
  readonly records: TestRecords;
  readonly reliance: WatchdogReliance;
  readonly test: ResetTest;
}

export function createNodeWatchdog(parts: NodeWatchdogParts): NodeWatchdog {
  const { engine, clock, channel } = parts;
  const nowMs = (): number => clock.nowUs() / 1000;
  const send = (content: TestMessage): void => channel.notify('watchdog', encodeTestMessage(content));
  const records = new TestRecords(createDurableFiles(parts.stateDir), machineIdentity());
  const reliance = new WatchdogReliance({ records, listedDriver, deliver: parts.deliver });
  const meter = new ResetMeter();
  const test = new ResetTest({
    records,
    send,
    nowMs,
    log: parts.log,
    bootId: bootId(),
    intervalMs: channel.hasSerialLink ? 1000 : 200,
    plan: () => planTest(engine.node, parts.status(), reliance.view),
    canPeerContinueAlone: () => canPeerContinueAlone(engine.node),
    setTesting: (isTesting) => parts.host.testWatchdog?.(isTesting),
    isTesting: () => reliance.view?.isTesting === true,
    outcomeChanged() {
      reliance.update();
      parts.statusChanged();
    },
  });
  channel.listen('watchdog', (text) => {
    const content = decodeTestMessage(text);
    if (content === undefined) return;
    const answer = meter.receive(content, nowMs());
    if (answer !== undefined) send(answer);
    test.receive(content);
  });
  return { records, reliance, test };
}
