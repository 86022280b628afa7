/** Connects an event history to the driver of a virtual service, with a flight recorder whose records are discarded. */
import type { Engine } from '../../../../src/core/engine.ts';
import { afterSteps } from '../../../../src/daemon/crm/store-link.ts';
import type { DriverPorts } from '../../../../src/daemon/driver/driver-ports.ts';
import type { EventHistory } from '../../../../src/daemon/history/event-history.ts';
import { createFlightRecorder, type FlightRecorder } from '../../../../src/daemon/journal/flight-recorder.ts';
import { describeLine } from '../../../../src/messages/catalogue.ts';

export function historyPorts(
  history: EventHistory,
  engine: Engine,
  afterStep: () => void,
): Pick<DriverPorts, 'journal'> & Pick<FlightRecorder, 'lastFailover'> {
  const sink = history.watching({ append: () => undefined, isSegmentDue: () => false, beginSegment: () => undefined });
  const recorder = createFlightRecorder({ self: engine.node.options.self, engine, sink, describeLine });
  engine.observer = recorder.observer;
  return {
    lastFailover: (nowUs) => history.lastFailover(recorder.lastFailover(nowUs)),
    journal: afterSteps(recorder, () => {
      afterStep();
      history.afterStep();
    }),
  };
}
