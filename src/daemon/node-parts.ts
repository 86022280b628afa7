/** The parts that `startup/start-daemon.ts` creates before the node starts. */

import type { Configuration } from '../core/config/configuration.ts';
import type { Engine } from '../core/engine.ts';
import type { Journal } from '../io/journal/journal.ts';
import type { Logger } from '../io/log/logger.ts';
import type { AgentHost } from '../ports/agents.ts';
import type { Clock } from '../ports/clock.ts';
import type { Network } from '../ports/network.ts';
import type { NetworkWatch } from '../ports/network-watch.ts';
import type { Ping } from '../ports/ping.ts';
import type { Directories } from '../protocol/directories.ts';
import type { LiveConfiguration } from './configuration/live-configuration.ts';
import type { CrmMode } from './crm/crm-mode.ts';
import type { DriverPorts } from './driver/driver-ports.ts';
import type { EventHistory } from './history/event-history.ts';
import type { FlightRecorder } from './journal/flight-recorder.ts';
import type { PendingWrites } from './state/pending-writes.ts';
import type { Records } from './state/records.ts';
import type { RunRecord } from './state/run-record.ts';

export interface NodeParts {
  /** The same object as `live.configuration`. A reload changes its properties, so they must not be copied. */
  readonly configuration: Configuration;
  readonly live: LiveConfiguration;
  readonly directories: Directories;
  readonly clock: Clock;
  readonly log: Logger;
  /** Hides the known secrets in a text from an agent. */
  readonly maskOutput?: (text: string) => string;
  readonly network: Network;
  readonly networkWatch: NetworkWatch;
  readonly host: AgentHost;
  readonly ping: Ping;
  readonly records: Records;
  readonly writes: PendingWrites;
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
