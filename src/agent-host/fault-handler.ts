/**
 * Handles an uncaught exception or rejection in the agent host. Node would exit at once, and the resources would keep
 * running with no guardian to stop them. So the error is logged, the guardian stops the resources, and only then does
 * the process exit. A connected daemon starts a new host, which reads the inventory.
 *
 * The agent host is the separate process that runs resource agents. It outlives the daemon, and its guardian stops the
 * resources if the daemon dies or hangs. The inventory is the agent host's list of the resources that it has started
 * and not stopped.
 */
import type { Problem } from '../core/base/result.ts';
import type { LogLevel } from '../ports/log.ts';

export interface FaultSystem {
  log(level: LogLevel, message: Problem): void;
  /** Removes the service IP addresses from this node, stops the other resources, and then calls `done`. */
  releaseAll(done: () => void): void;
  /** Returns how long to wait for `releaseAll`, which a broken host may never finish. */
  releaseTimeoutMs(): number;
  exit(code: number): void;
}

/** The part of `process` that this file needs. */
export interface FaultSource {
  on(event: 'uncaughtException' | 'unhandledRejection', listener: (reason: unknown) => void): unknown;
}

/** EX_SOFTWARE of sysexits(3). */
const exitSoftware = 70;
/** More errors than this indicate a loop, and the process exits at once. */
const maximumFaults = 20;

export function handleUncaughtErrors(source: FaultSource, system: FaultSystem): void {
  let faults = 0;
  const exit = (): void => system.exit(exitSoftware);

  const onFault = (reason: unknown): void => {
    faults += 1;
    if (faults > maximumFaults) return exit();
    try {
      system.log('critical', { code: 'host-fault', fields: { reason: textOf(reason) } });
    } catch {
      // The log itself may be broken. Releasing the resources matters more.
    }
    // A further error during the release must not restart it.
    if (faults > 1) return;
    setTimeout(exit, system.releaseTimeoutMs());
    try {
      system.releaseAll(exit);
    } catch (error) {
      onFault(error);
    }
  };

  source.on('uncaughtException', onFault);
  source.on('unhandledRejection', onFault);
}

/** Returns the message and the stack as one log line of limited length. */
function textOf(reason: unknown): string {
  const text = reason instanceof Error ? (reason.stack ?? reason.message) : String(reason);
  return text.replace(/\s+/g, ' ').slice(0, 1000);
}
