/**
 * Decides whether the peer may rely on this node's watchdog. It stands between the agent host's report of its
 * enforcement and the lease machine, because only the daemon knows the outcome of the reset test.
 */
import { isDeepStrictEqual } from 'node:util';
import type { WatchdogView } from '../../core/config/runtime/watchdog.ts';
import { resetSeconds, unlistedDriver, type WatchdogDriver } from '../../core/config/runtime/watchdog-driver.ts';
import type { HostEnforcement } from '../../core/lease/host-lease.ts';
import type { WatchdogReport } from '../../protocol/supervision-report.ts';
import type { TestRecords } from './test-records.ts';

export interface RelianceParts {
  readonly records: Pick<TestRecords, 'doubtAbout' | 'lastTest'>;
  /** Identifies the device of an agent host that is too old to do so. */
  readonly listedDriver: (device: string) => WatchdogDriver | undefined;
  readonly deliver: (enforcement: HostEnforcement) => void;
}

export class WatchdogReliance {
  readonly #parts: RelianceParts;
  #view: WatchdogView | undefined;
  /** Defined while the device is open. */
  #driver: WatchdogDriver | undefined;
  #reported: HostEnforcement | undefined;
  #delivered: HostEnforcement | undefined;

  constructor(parts: RelianceParts) {
    this.#parts = parts;
  }

  get view(): WatchdogView | undefined {
    return this.#view;
  }

  viewChanged(view: WatchdogView | undefined): void {
    const isOpen = view?.state === 'armed' || view?.state === 'condemned';
    this.#view = view;
    this.#driver = isOpen ? (view.driver ?? this.#parts.listedDriver(view.device) ?? unlistedDriver) : undefined;
    this.update();
  }

  enforcementReported(enforcement: HostEnforcement): void {
    this.#reported = enforcement;
    this.#delivered = undefined;
    this.update();
  }

  /** The report of a lost host must not be delivered again for its successor. Its end has fed the device, which ends a test. */
  hostLost(): void {
    this.#reported = undefined;
    if (this.#view === undefined) return;
    const { isTesting: _isTesting, ...view } = this.#view;
    this.#view = view;
  }

  /** Delivers the enforcement if its judgement has changed. */
  update(): void {
    const judged = this.#reported && this.#judge(this.#reported);
    if (judged === undefined || isDeepStrictEqual(judged, this.#delivered)) return;
    this.#delivered = judged;
    this.#parts.deliver(judged);
  }

  report(): WatchdogReport | undefined {
    if (this.#view === undefined) return undefined;
    const { driver: _driver, ...view } = this.#view;
    const driver = this.#driver;
    if (driver === undefined) return view;
    const doubt = this.#parts.records.doubtAbout(driver);
    const lastTest = this.#parts.records.lastTest(driver);
    return {
      ...view,
      ...(driver.identity === '' ? {} : { identity: driver.identity }),
      ...(view.timeoutSeconds === undefined ? {} : { resetSeconds: resetSeconds(driver, view.timeoutSeconds) }),
      ...(doubt && { doubt }),
      ...(lastTest && { lastTest }),
    };
  }

  /** Returns undefined until the host has described the device, which it does in its next message. */
  #judge(reported: HostEnforcement): HostEnforcement | undefined {
    const { watchdogMs, limitsAddresses } = reported;
    if (this.#driver && this.#parts.records.doubtAbout(this.#driver)) return { limitsAddresses };
    if (watchdogMs === undefined) return reported;
    if (this.#driver === undefined) return undefined;
    // A host that names no driver reports the bare timeout.
    if (this.#view?.driver !== undefined) return reported;
    return { ...reported, watchdogMs: resetSeconds(this.#driver, watchdogMs / 1000) * 1000 };
  }
}
