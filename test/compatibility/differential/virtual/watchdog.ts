/** The watchdog device of a virtual machine. Its timer outlives the processes, as that of a real device does. */

import type { WatchdogSystem } from '../../../../src/agent-host/guardian/watchdog.ts';
import { failure, success } from '../../../../src/core/base/result.ts';
import { softdog, type WatchdogDriver } from '../../../../src/core/config/runtime/watchdog-driver.ts';

export class VirtualWatchdog {
  /** Without its driver, the device cannot be opened. */
  hasDriver = true;
  driver: WatchdogDriver = softdog;
  readonly #reset: () => void;
  #seconds = 60;
  #isOpen = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(reset: () => void) {
    this.#reset = reset;
  }

  readonly open: WatchdogSystem['open'] = () => {
    if (!this.hasDriver) return failure('watchdog-unavailable', { device: '/dev/watchdog', reason: 'ENOENT' });
    if (this.#isOpen) return failure('watchdog-unavailable', { device: '/dev/watchdog', reason: 'EBUSY' });
    this.#isOpen = true;
    this.#feed();
    return success({
      driver: this.driver,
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

  /** The end of the agent host closes the device without the magic character, which feeds it and leaves it armed. */
  hostEnded(): void {
    if (this.#isOpen) this.#feed();
    this.#isOpen = false;
  }

  disarm(): void {
    this.#isOpen = false;
    clearTimeout(this.#timer);
  }

  #feed(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(this.#reset, this.#seconds * 1000);
  }
}
