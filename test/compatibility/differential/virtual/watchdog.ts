/** The watchdog device of a virtual machine. Its timer outlives the processes, as that of a real device does. */

import type { WatchdogSystem } from '../../../../src/agent-host/guardian/watchdog.ts';
import { failure, success } from '../../../../src/core/base/result.ts';
import { softdog } from '../../../../src/core/config/runtime/watchdog-driver.ts';

export class VirtualWatchdog {
  /** Without its driver, the device cannot be opened. */
  hasDriver = true;
  readonly #reset: () => void;
  #seconds = 60;
  #timer: NodeJS.Timeout | undefined;

  constructor(reset: () => void) {
    this.#reset = reset;
  }

  readonly open: WatchdogSystem['open'] = () => {
    if (!this.hasDriver) return failure('watchdog-unavailable', { device: '/dev/watchdog', reason: 'ENOENT' });
    this.#feed();
    return success({
      driver: softdog,
      noWayOut: false,
      timeoutSeconds: () => this.#seconds,
      setTimeoutSeconds: (seconds) => {
        this.#seconds = seconds;
        this.#feed();
        return success(seconds);
      },
      feed: () => success(void this.#feed()),
      release: () => this.disarm(),
    });
  };

  disarm(): void {
    clearTimeout(this.#timer);
  }

  #feed(): void {
    this.disarm();
    this.#timer = setTimeout(this.#reset, this.#seconds * 1000);
  }
}
