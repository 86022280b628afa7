/**
 * The hardware's (or softdog's) last word over this machine. It is kept by the agent host and not by the daemon, because
 * the host knows what is held and outlives a daemon that is restarted within the deadtime: such a restart resets nothing.
 *
 * There is no timer in here. The device is written to when the daemon reports that a keepalive has gone out, and never
 * else: that takes the daemon's one thread, which runs both machines of the core, the way to this process, and this
 * process. When any of them hangs or is gone, the machine is reset after the device's timeout, whether the guardian let
 * go or not. When the guardian could not let go of something, no keepalive counts any more.
 */
import type { Problem, Result } from '../../core/base/result.ts';
import type { WatchdogSettings, WatchdogView } from '../../core/config/runtime/watchdog.ts';
import type { WatchdogDevice } from '../../io/system/watchdog-device.ts';
import type { Clock } from '../../ports/clock.ts';
import type { LogLevel } from '../../ports/log.ts';

export interface WatchdogSystem {
  readonly clock: Clock;
  open(device: string): Result<WatchdogDevice>;
  log(level: LogLevel, message: Problem): void;
  changed(view: WatchdogView | undefined): void;
}

export interface Watchdog {
  /** Of the daemon that introduces itself; undefined: it wants none (any more). */
  configure(settings: WatchdogSettings | undefined): void;
  /** As `configure`, but an armed device stays as it is until the next keepalive: a daemon that fails to start must not disarm it. */
  configureFromNextKeepalive(settings: WatchdogSettings | undefined): void;
  /** A keepalive of this node has gone out. */
  keepaliveSent(): void;
  /** Something is still held that should have been let go: let the device do its work. */
  stopFeeding(): void;
  /**
   * The daemon ends on purpose to start again, and what is held goes on: the device is to wait for that long besides.
   * One that cannot is let go until the next keepalive; the guardian watches meanwhile.
   */
  extendForRestart(seconds: number): void;
  /** The daemon ends on purpose, and nothing is held. */
  release(): void;
  view(): WatchdogView | undefined;
}

/** A driver may be loaded later than the daemon is started. */
const openAgainUs = 60_000_000;
/** A device that waits for less time than this many keepalives would reset a healthy machine. */
const keepalivesInTimeout = 3;

export function createWatchdog(system: WatchdogSystem): Watchdog {
  let settings: WatchdogSettings | undefined;
  let view: WatchdogView | undefined;
  let device: WatchdogDevice | undefined;
  let openNotBeforeUs = 0;
  let isFeedingStopped = false;
  let writeErrorLogged = false;
  let isExtended = false;
  let deferred: { readonly wanted: WatchdogSettings | undefined } | undefined;

  const setView = (next: WatchdogView | undefined): void => {
    view = next;
    system.changed(view);
  };

  const release = (): void => {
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
      if (!isRetry) system.log('error', opened.problem);
      return setView({ device: path, state: 'unavailable', reason: String(opened.problem.fields['reason']) });
    }
    device = opened.value;
    const set = device.setTimeoutSeconds(timeoutSeconds);
    const effective = set.ok ? set.value : device.timeoutSeconds();
    if (!set.ok) {
      const fields = { device: path, seconds: timeoutSeconds, reason: set.problem };
      system.log('warning', { code: 'watchdog-timeout', fields });
    }
    if (effective !== undefined && effective * 1000 < keepalivesInTimeout * keepaliveMs) {
      release();
      system.log('error', { code: 'watchdog-too-short', fields: { device: path, seconds: effective, keepaliveMs } });
      return setView({ device: path, state: 'unavailable', reason: `it waits only ${effective} s` });
    }
    const withTimeout = effective === undefined ? {} : { timeoutSeconds: effective };
    system.log('notice', {
      code: 'watchdog-armed',
      fields: { device: path, ...(effective === undefined ? {} : { seconds: effective }) },
    });
    setView({ device: path, state: 'armed', ...withTimeout });
    if (device.noWayOut) system.log('warning', { code: 'watchdog-no-way-out', fields: logFields(view) });
  };

  const logFields = (armed: WatchdogView | undefined): Problem['fields'] => ({
    device: armed?.device ?? '',
    ...(armed?.timeoutSeconds === undefined ? {} : { seconds: armed.timeoutSeconds }),
  });

  const watchdog: Watchdog = {
    configureFromNextKeepalive(wanted) {
      if (device === undefined) watchdog.configure(wanted);
      else deferred = { wanted };
    },
    configure(wanted) {
      deferred = undefined;
      if (wanted?.device !== settings?.device || wanted?.timeoutSeconds !== settings?.timeoutSeconds) {
        // Another device or another time: the old one is not left to fire.
        if (!isFeedingStopped) release();
        openNotBeforeUs = 0;
      }
      if (isExtended && wanted !== undefined) device?.setTimeoutSeconds(wanted.timeoutSeconds);
      isExtended = false;
      settings = wanted;
      if (wanted === undefined) return isFeedingStopped ? undefined : setView(undefined);
      if (device === undefined && !isFeedingStopped) setView({ device: wanted.device, state: 'waiting' });
    },
    keepaliveSent() {
      if (deferred !== undefined) watchdog.configure(deferred.wanted);
      if (settings === undefined || isFeedingStopped) return;
      if (device === undefined) open(settings);
      const fed = device?.feed();
      if (fed === undefined || fed.ok) {
        writeErrorLogged = false;
        return;
      }
      if (!writeErrorLogged) system.log('error', fed.problem);
      writeErrorLogged = true;
    },
    stopFeeding() {
      if (device === undefined || isFeedingStopped) return;
      isFeedingStopped = true;
      const seconds = view?.timeoutSeconds;
      system.log('critical', {
        code: 'watchdog-condemned',
        fields: { device: settings?.device ?? '', ...(seconds === undefined ? {} : { seconds }) },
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
      if (!isFeedingStopped) release();
      openNotBeforeUs = 0;
    },
    view: () => view,
  };
  return watchdog;
}
