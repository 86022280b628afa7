/** Connects the parts of this folder to the running daemon. */

import type { Engine, EngineEvent } from '../../core/engine.ts';
import type { HostEnforcement } from '../../core/lease/host-lease.ts';
import type { Message } from '../../core/transport/codec/message.ts';
import { createDurableFiles } from '../../io/files/durable-file.ts';
import { bootId } from '../../io/system/boot-id.ts';
import { listedDriver, machineIdentity } from '../../io/system/watchdog-facts.ts';
import type { AgentHost } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import type { StatusReport } from '../../protocol/status.ts';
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
  readonly feed: (event: EngineEvent) => void;
  readonly deliver: (enforcement: HostEnforcement) => void;
  readonly status: () => StatusReport;
  readonly statusChanged: () => void;
}

export interface NodeWatchdog {
  readonly records: TestRecords;
  readonly reliance: WatchdogReliance;
  readonly test: ResetTest;
  /** Returns false if the peer's message is meant for the history. */
  receive(message: Message): boolean;
}

export function createNodeWatchdog(parts: NodeWatchdogParts): NodeWatchdog {
  const { engine, clock } = parts;
  const nowMs = (): number => clock.nowUs() / 1000;
  const send = (content: TestMessage): void => {
    const { peer, options } = engine.node;
    if (peer.presence !== 'up' || peer.product !== 'pairbeat') return;
    const message = encodeTestMessage(content);
    parts.feed({ to: 'transport', event: { type: 'send', nowUs: clock.nowUs(), message, dest: options.peer } });
  };
  const records = new TestRecords(createDurableFiles(parts.stateDir), machineIdentity());
  const reliance = new WatchdogReliance({ records, listedDriver, deliver: parts.deliver });
  const meter = new ResetMeter();
  const test = new ResetTest({
    records,
    send,
    nowMs,
    log: parts.log,
    bootId: bootId(),
    // Every message also travels on the serial links, where it must leave room for the keepalives.
    intervalMs: (engine.transport.options.serialLinks?.length ?? 0) > 0 ? 1000 : 200,
    plan: () => planTest(engine.node, parts.status(), reliance.view),
    canPeerContinueAlone: () => canPeerContinueAlone(engine.node),
    setTesting: (isTesting) => parts.host.testWatchdog?.(isTesting),
    isTesting: () => reliance.view?.isTesting === true,
    outcomeChanged() {
      reliance.update();
      parts.statusChanged();
    },
  });
  return {
    records,
    reliance,
    test,
    receive(message) {
      const content = decodeTestMessage(message);
      if (content === undefined) return false;
      const answer = meter.receive(content, nowMs());
      if (answer !== undefined) send(answer);
      test.receive(content);
      return true;
    },
  };
}
