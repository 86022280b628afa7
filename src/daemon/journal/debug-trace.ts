/**
 * Logs every event and effect of the core at debug level 2 and above, by wrapping the driver's journal. Keys are never
 * logged. Packets are logged from level 3, and only with their size.
 *
 * The driver is the daemon's main loop: it feeds events to the pure core, and executes the effects that the core
 * returns.
 */
import type { EngineEffect, EngineEvent } from '../../core/engine.ts';
import type { Logger } from '../../io/log/logger.ts';
import type { DriverJournal } from '../driver/driver-ports.ts';

const decisionsLevel = 2;
const packetsLevel = 3;
const detailLimit = 500;

export function withDebugTrace(journal: DriverJournal, log: Logger): DriverJournal {
  return {
    // These two are passed on without a trace: a step of a failover's timeline, and the notice that the driver is idle.
    milestone: (record) => journal.milestone(record),
    settled: (nowUs) => journal.settled(nowUs),
    event(nowUs, event) {
      journal.event(nowUs, event);
      if (log.debugLevel() >= decisionsLevel) traceEvent(event, log);
    },
    effect(nowUs, effect) {
      journal.effect(nowUs, effect);
      if (log.debugLevel() >= decisionsLevel) traceEffect(effect, log);
    },
  };
}

/** `to` names the state machine of the core that receives the event. */
function traceEvent({ to, event }: EngineEvent, log: Logger): void {
  if (event.type === 'datagram') {
    if (log.debugLevel() < packetsLevel) return;
    const { link, source, bytes } = event;
    return log.write('debug', { code: 'debug-received', fields: { link, source, bytes: bytes.length } });
  }
  // These routine events would only clutter the log. `environment` brings the wall clock and the load average every
  // second, and `socketsDrained` confirms that no packet waits unread.
  if (event.type === 'environment' || event.type === 'socketsDrained') return;
  // `keysChanged` holds keys. `send` is an outgoing message, which may hold parts of the CIB with passwords.
  const detail = event.type === 'keysChanged' || event.type === 'send' ? '' : brief(event);
  log.write('debug', { code: 'debug-event', fields: { to, type: event.type, detail } });
}

function traceEffect(effect: EngineEffect, log: Logger): void {
  // A log effect reaches the log anyway.
  if (effect.type === 'log') return;
  if (effect.type !== 'transmit') {
    return log.write('debug', { code: 'debug-effect', fields: { type: effect.type, detail: brief(effect) } });
  }
  if (log.debugLevel() >= packetsLevel)
    log.write('debug', { code: 'debug-sent', fields: { link: effect.link, bytes: effect.bytes.length } });
}

function brief(value: object): string {
  const { type: _type, nowUs: _nowUs, ...rest } = value as Record<string, unknown>;
  return JSON.stringify(rest).slice(0, detailLimit);
}
