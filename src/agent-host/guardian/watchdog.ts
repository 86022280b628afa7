/**
 * Manages the watchdog device (hardware or softdog), which resets the machine unless it is fed in time. It belongs to
 * the agent host, the process that runs resource agents and outlives the daemon, so a quick restart of the daemon
 * causes no reset. The guardian is the part of that process that stops the resources if the daemon dies or hangs.
 *
 * There is no timer here. Apart from once before a planned restart, the device is fed only when the daemon reports a
 * keepalive, which proves that the daemon, the connection and this process all work. If any of them hangs or dies, the
 * machine is reset after the device's timeout, even if the guardian has stopped the resources. After a failed stop by
 * the guardian, the device is never fed again.
 *
 * In a pair with a witness, `lease/lease-enforcer.ts` decides instead when the device is fed.
 *
 * The status shows the device as `waiting` (for the first keepalive), `armed`, `unavailable`, or `condemned` (no longer
 * fed, so the reset is coming).
 */

import type { Problem, Result } from '../../core/base/result.ts';
import type { WatchdogSettings, WatchdogView } from '../../core/config/runtime/watchdog.ts';
import { resetSeconds } from '../../core/config/runtime/watchdog-driver.ts';
import type { WatchdogDevice } from '../../io/system/watchdog-device.ts';
import type { Clock } from '../../ports/clock.ts';
import type { LogLevel } from '../../ports/log.ts';

export interface WatchdogSystem {
  readonly clock: Clock;
  open(device: string): Result<WatchdogDevice>;
  log(level: LogLevel, message: Problem): void;
  /** Called with the state that the status shows, or with undefined if no watchdog is configured. */
  changed(view: WatchdogView | undefined): void;
}

export interface Watchdog {
  /** Applies a daemon's settings. Undefined means that no watchdog is wanted. */
  configure(settings: WatchdogSettings | undefined): void;
  /**
   * Like `configure`, but an armed device stays as it is until the next keepalive, because a daemon that fails to start
   * must not disarm it.
   */
  configureFromNextKeepalive(settings: WatchdogSettings | undefined): void;
  /** Feeds the device, and opens it first if necessary. */
  keepaliveSent(): void;
  /**
   * Like `keepaliveSent`, under a lease order. New settings that disarm the device or lengthen its timeout wait for
   * `mayWeaken`, because the peer counts on the timeout that it knows.
   */
  feedUnderLease(mayWeaken: boolean): void;
  /** Shortens the timeout of an open device that would reset later than this. The configured timeout then waits. */
  limitTo(limitMs: number): void;
  /** Makes `feedUnderLease` open the device as a killed agent host had it. The configured settings then wait. */
  inherit(armed: WatchdogSettings): void;
  /** Returns the settings under which the device is armed, for `inherit`. */
  armedSettings(): WatchdogSettings | undefined;
  /** Like `promisedMs`, but without regard to the settings that wait. */
  armedMs(): number | undefined;
  /** Feeds an open device, and changes nothing else. */
  feedIfArmed(): void;
  /**
   * Returns the time within which the device resets the machine, both now and under the settings that wait. Undefined if
   * there is no such time, or it is unknown.
   */
  promisedMs(): number | undefined;
  /**
   * Stops feeding the device for good, so that it resets the machine. It is called when the guardian could not stop a
   * resource, or when the peer asks for the reset. `code` names the log message.
   */
  stopFeeding(code?: 'watchdog-condemned' | 'watchdog-reset-requested'): void;
  /**
   * Extends the timeout by `seconds` for a planned restart of the daemon, during which the resources keep running. A
   * device that does not accept the longer timeout is disarmed until the next keepalive; the guardian still watches
   * meanwhile.
   */
  extendForRestart(seconds: number): void;
  /** Disarms the device, when no managed resource is held any more and the daemon has shut down or is gone. */
  release(): void;
  /** Feeds an armed device once more, and then not until `endTest`. The caller makes sure that no resource is held. */
  beginTest(): void;
  endTest(): void;
  view(): WatchdogView | undefined;
}

/**
 * How long to wait before another attempt to open the device. Its driver may be loaded after the daemon has started.
 */
const openAgainUs = 60_000_000;
/** The timeout must cover at least this many keepalives, or the device would reset a healthy machine. */
const keepalivesInTimeout = 3;

export function createWatchdog(system: WatchdogSystem): Watchdog {
  let settings: WatchdogSettings | undefined;
  let view: WatchdogView | undefined;
  let device: WatchdogDevice | undefined;
  /** The earliest time of the next attempt to open the device. With 0, the next keepalive opens it. */
  let openNotBeforeUs = 0;
  let isFeedingStopped = false;
  let writeErrorLogged = false;
  /** The device has the longer timeout of `extendForRestart`. */
  let isExtended = false;
  /** The settings that wait for the next keepalive. `reopens`: the open device has not taken their timeout as it is. */
  let deferred: { readonly wanted: WatchdogSettings | undefined; readonly reopens?: true } | undefined;
  let inherited: WatchdogSettings | undefined;
  /** The limit that the open device has been asked to keep, so that a refused request is not repeated. */
  let requestedLimitMs: number | undefined;

  const setView = (next: WatchdogView | undefined): void => {
    view = next;
    system.changed(view);
  };

  /** Disarms and closes the device. Unlike the method of the same name, it does so unconditionally. */
  const release = (): void => {
    // With the driver's `nowayout`, closing does not disarm the device, so the machine will be reset.
    if (device?.noWayOut === true) system.log('critical', { code: 'watchdog-goes-on', fields: logFields(view) });
    device?.release();
    device = undefined;
  };

  const open = ({ device: path, timeoutSeconds, keepaliveMs }: WatchdogSettings): void => {
    const nowUs = system.clock.nowUs();
    if (nowUs < openNotBeforeUs) return;
    const isRetry = openNotBeforeUs > 0;
    openNotBeforeUs = nowUs + openAgainUs;
    const opened = system.open(path);
    if (!opened.ok) {
      // The failure is logged once, and not at every retry.
      if (!isRetry) system.log('error', opened.problem);
      return setView({ device: path, state: 'unavailable', reason: String(opened.problem.fields['reason']) });
    }
    device = opened.value;
    requestedLimitMs = undefined;
    const set = device.setTimeoutSeconds(timeoutSeconds);
    // The driver may round or refuse the timeout, so the one in force counts. It is undefined if it cannot be read.
    const effective = set.ok ? set.value : device.timeoutSeconds();
    if (!set.ok) {
      const fields = { device: path, seconds: timeoutSeconds, reason: set.problem };
      system.log('warning', { code: 'watchdog-timeout', fields });
    }
    if (effective !== undefined && effective * 1000 < keepalivesInTimeout * keepaliveMs) {
      release();
      system.log('error', { code: 'watchdog-too-short', fields: { device: path, seconds: effective, keepaliveMs } });
      return setView({ device: path, state: 'unavailable', reason: `its timeout is only ${effective} s` });
    }
    const withTimeout = effective === undefined ? {} : { timeoutSeconds: effective };
    system.log('notice', {
      code: 'watchdog-armed',
      fields: { device: path, ...(effective === undefined ? {} : { seconds: resetSeconds(device.driver, effective) }) },
    });
    setView({ device: path, state: 'armed', driver: device.driver, ...withTimeout });
    if (device.noWayOut) system.log('warning', { code: 'watchdog-no-way-out', fields: logFields(view) });
  };

  const logFields = (armed: WatchdogView | undefined): Problem['fields'] => ({
    device: armed?.device ?? '',
    ...(armed?.timeoutSeconds === undefined ? {} : { seconds: armed.timeoutSeconds }),
  });

  const feed = (): void => {
    if (view?.isTesting) return;
    const fed = device?.feed();
    if (fed === undefined || fed.ok) {
      writeErrorLogged = false;
      return;
    }
    if (!writeErrorLogged) system.log('error', fed.problem);
    writeErrorLogged = true;
  };

  /** Returns the waiting settings, if the device can stay armed while they are applied. */
  const deferredInPlace = (): WatchdogSettings | undefined =>
    deferred?.reopens === undefined && deferred?.wanted?.device === settings?.device ? deferred?.wanted : undefined;

  /** Returns the time until the reset that this timeout would give on the open device, if that can be promised. */
  const promiseMsFor = (timeoutSeconds: number): number | undefined =>
    device?.driver.hasMagicClose === true ? resetSeconds(device.driver, timeoutSeconds) * 1000 : undefined;

  const promisedSeconds = (): number | undefined => {
    const seconds = view?.timeoutSeconds;
    if (device === undefined || isExtended || seconds === undefined) return undefined;
    if (deferred === undefined || isFeedingStopped) return seconds;
    const wanted = deferredInPlace()?.timeoutSeconds;
    if (wanted === undefined) return undefined;
    return wanted === settings?.timeoutSeconds ? seconds : Math.max(seconds, wanted);
  };

  const applyUnderLease = (wanted: WatchdogSettings | undefined, mayWeaken: boolean): void => {
    if (device === undefined) return watchdog.configure(wanted);
    const [next, promised, seconds] = [deferredInPlace(), promisedSeconds(), view?.timeoutSeconds];
    if (next !== undefined && next.timeoutSeconds === settings?.timeoutSeconds) return watchdog.configure(next);
    if (next === undefined || promised === undefined || seconds === undefined)
      return mayWeaken ? watchdog.configure(wanted) : undefined;
    if (promised > seconds && !mayWeaken) return;
    const set = device.setTimeoutSeconds(next.timeoutSeconds);
    if (set.ok && set.value <= promised && set.value * 1000 >= keepalivesInTimeout * next.keepaliveMs) {
      [settings, deferred] = [next, undefined];
      return setView({ device: next.device, state: 'armed', driver: device.driver, timeoutSeconds: set.value });
    }
    if (set.ok) device.setTimeoutSeconds(seconds);
    deferred = { wanted, reopens: true };
  };

  const openInherited = (armed: WatchdogSettings): void => {
    inherited = undefined;
    open(armed);
    if (device !== undefined) [settings, deferred] = [armed, { wanted: settings }];
    else if (settings?.device !== armed.device) {
      openNotBeforeUs = 0;
      watchdog.configure(settings);
    }
  };

  const watchdog: Watchdog = {
    configureFromNextKeepalive(wanted) {
      if (device === undefined) watchdog.configure(wanted);
      else deferred = { wanted };
    },
    configure(wanted) {
      deferred = undefined;
      if (wanted?.device !== settings?.device || wanted?.timeoutSeconds !== settings?.timeoutSeconds) {
        // The device or its timeout has changed. The old one is disarmed, so that it does not reset the machine.
        if (!isFeedingStopped) release();
        openNotBeforeUs = 0;
      }
      // The planned restart is over, so the normal timeout applies again.
      if (isExtended && wanted !== undefined) device?.setTimeoutSeconds(wanted.timeoutSeconds);
      isExtended = false;
      settings = wanted;
      if (wanted === undefined) return isFeedingStopped ? undefined : setView(undefined);
      if (device === undefined && !isFeedingStopped) setView({ device: wanted.device, state: 'waiting' });
    },
    keepaliveSent() {
      if (inherited !== undefined) openInherited(inherited);
      if (deferred !== undefined) watchdog.configure(deferred.wanted);
      if (settings === undefined || isFeedingStopped) return;
      if (device === undefined) open(settings);
      feed();
    },
    feedUnderLease(mayWeaken) {
      if (isFeedingStopped) return;
      // The restart began before there was an order.
      if (isExtended && settings !== undefined)
        isExtended = device?.setTimeoutSeconds(settings.timeoutSeconds).ok === false;
      if (deferred !== undefined) applyUnderLease(deferred.wanted, mayWeaken);
      if (inherited !== undefined) {
        openInherited(inherited);
        if (deferred !== undefined) applyUnderLease(deferred.wanted, false);
      }
      if (settings !== undefined && device === undefined) open(settings);
      feed();
    },
    limitTo(limitMs) {
      const armedMs = watchdog.armedMs();
      if (armedMs === undefined || armedMs <= limitMs || limitMs === requestedLimitMs || isFeedingStopped) return;
      if (settings === undefined || view?.timeoutSeconds === undefined) return;
      requestedLimitMs = limitMs;
      const timeoutSeconds = Math.max(1, Math.floor((view.timeoutSeconds * limitMs) / armedMs));
      const set = device?.setTimeoutSeconds(timeoutSeconds);
      if (set?.ok !== true) return;
      deferred ??= { wanted: settings };
      // Under a lease, a timer feeds the device, so the timeout need not cover any keepalives.
      settings = { ...settings, timeoutSeconds, keepaliveMs: 0 };
      setView({ ...view, timeoutSeconds: set.value });
    },
    inherit(armed) {
      inherited = armed;
    },
    armedSettings: () => (device === undefined ? inherited : settings),
    armedMs: () => (isExtended || view?.timeoutSeconds === undefined ? undefined : promiseMsFor(view.timeoutSeconds)),
    feedIfArmed() {
      if (!isFeedingStopped) feed();
    },
    promisedMs() {
      const seconds = promisedSeconds();
      return seconds === undefined ? undefined : promiseMsFor(seconds);
    },
    stopFeeding(code = 'watchdog-condemned') {
      if (device === undefined || isFeedingStopped) return;
      isFeedingStopped = true;
      const seconds = view?.timeoutSeconds;
      system.log('critical', {
        code,
        fields: {
          device: settings?.device ?? '',
          ...(seconds === undefined ? {} : { seconds: resetSeconds(device.driver, seconds) }),
        },
      });
      if (view !== undefined) setView({ ...view, state: 'condemned' });
    },
    extendForRestart(seconds) {
      if (settings === undefined || device === undefined || isFeedingStopped) return;
      const wanted = settings.timeoutSeconds + seconds;
      const set = device.setTimeoutSeconds(wanted);
      isExtended = set.ok && set.value >= wanted;
      if (isExtended) return void device.feed();
      release();
      openNotBeforeUs = 0;
    },
    release() {
      // After a failed stop the reset must happen, because a resource may still be running here.
      if (!isFeedingStopped) release();
      openNotBeforeUs = 0;
    },
    beginTest() {
      if (device === undefined || view?.state !== 'armed' || deferred !== undefined || isExtended) return;
      feed();
      setView({ ...view, isTesting: true });
    },
    endTest() {
      if (!view?.isTesting) return;
      const { isTesting: _isTesting, ...armed } = view;
      setView(armed);
      watchdog.feedIfArmed();
    },
    view: () => view,
  };
  return watchdog;
}
