/**
 * Connects the daemon to the agent host, and starts a host if none is running (for `host-client.ts`). A host that is
 * slow to start or to answer is waited for without a timeout. One that hangs (`hang-watch.ts`) or has exited is
 * replaced, a limited number of times.
 *
 * The agent host is the separate process that runs resource agents and outlives the daemon. It holds a lock file, so
 * that only one runs, and writes its process ID to a file: that is the recorded host.
 */
import type { Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { isStillRunning, processRecord } from '../process/process-identity.ts';
import { type HangWatch, samplerOf, watchForHang } from '../system/hang-watch.ts';
import { readActivity, readScheduling } from '../system/scheduling.ts';
import type { HostFiles } from './host-files.ts';
import { killHost, launchHost, reachHost, recordedHost } from './host-launch.ts';

export interface ConnectOptions<Connection> {
  /** The path of the host's program. */
  readonly entry: string;
  readonly runDir: string;
  readonly files: HostFiles;
  /**
   * Exchanges the hello messages. `closed`: the host has closed the connection. `unusable`: it hangs, or uses another
   * protocol.
   */
  greet(socket: Socket): Promise<Connection | 'closed' | 'unusable'>;
  /** Returns the factor by which the limits for a hang are currently extended. */
  hangFactor(): number;
  /** A host that was starting has been killed because it hung. */
  hung(): void;
  /** Called when a starting host is overdue but does not hang. */
  slow(): void;
}

/** `connectHost` gives up after this many failed launches, or after `greetingsMax` connections without a hello. */
const launchesMax = 2;
const greetingsMax = 6;
/**
 * A starting host counts as hung once it has been stopped by a signal, has slept, or has used the CPU for this long.
 * The sleep limit is the longest, because the host may wait for its predecessor's lock and processes.
 */
const startLimits = { stoppedMs: 10_000, asleepMs: 30_000, cpuMs: 20_000 };
const shortestPollMs = 5;
const longestPollMs = 100;

/** Rejects if no host can be started. */
export async function connectHost<Connection extends object>(options: ConnectOptions<Connection>): Promise<Connection> {
  const { files } = options;
  const beganMs = performance.now();
  let launch: Launch | undefined;
  let launches = 0;
  let closures = 0;
  const checkRecordedHost = recordedHostCheck(options);
  try {
    for (let greetings = 0; greetings < greetingsMax;) {
      // There is no socket if nothing listens yet, or if the listener is neither root nor this daemon's user.
      const socket = await reachHost(files);
      if (socket !== undefined) {
        greetings += 1;
        const host = recordedHost(files);
        const connection = await options.greet(socket);
        if (typeof connection === 'object') return connection;
        // One closed connection is tolerated, because a healthy host disconnects a daemon that stalled before its
        // hello.
        if (connection === 'unusable' || ++closures > 1) killHost(host);
      } else if (launch === undefined || launch.failure !== undefined) {
        // A launch that only lost the lock to a host that is still starting or exiting is not counted.
        if (launch !== undefined && checkRecordedHost() === 'wait') launches -= 1;
        if (launches >= launchesMax) break;
        launches += 1;
        launch = launchWatched(options);
      }
      // The poll interval grows with the time waited: 5 ms in the first second, and 100 ms after 20 s.
      await delay(Math.min(longestPollMs, Math.max(shortestPollMs, (performance.now() - beganMs) / 200)));
    }
  } finally {
    launch?.watch.stop();
  }
  throw new Error(`the agent host does not start: ${launch?.failure ?? 'it does not answer'}; see ${files.log}`);
}

/**
 * Returns a check for a recorded host that holds the lock but does not listen. The check kills that host if it is
 * stopped by a signal or has used too much CPU time. It answers `wait` if the host is still working, and `launch`
 * otherwise.
 */
function recordedHostCheck({ files, hangFactor }: ConnectOptions<unknown>): () => 'wait' | 'launch' {
  let first: { readonly pid: number; readonly cpuUs: number } | undefined;
  return () => {
    const host = recordedHost(files);
    if (host === undefined || !isStillRunning(host)) return 'launch';
    // The process state from /proc. `runnable` means that the host is on a CPU or waits for one.
    const activity = readActivity(host.pid);
    const cpuUs = readScheduling(host.pid)?.cpuUs ?? 0;
    if (first?.pid !== host.pid) first = { pid: host.pid, cpuUs };
    const hangs = activity === 'stopped' || cpuUs - first.cpuUs >= startLimits.cpuMs * hangFactor() * 1000;
    if (hangs) killHost(host);
    return activity === 'runnable' && !hangs ? 'wait' : 'launch';
  };
}

interface Launch {
  /** Set once the process has ended or has been killed. */
  failure: string | undefined;
  readonly watch: HangWatch;
}

function launchWatched({ entry, runDir, files, hangFactor, hung, slow }: ConnectOptions<unknown>): Launch {
  const ended = (reason: string): void => {
    launch.failure ??= reason;
    launch.watch.stop();
  };
  const pid = launchHost(entry, runDir, files, ended);
  const identity = pid === undefined ? undefined : processRecord(pid);
  const factor = hangFactor();
  const { stoppedMs, asleepMs, cpuMs } = startLimits;
  const launch: Launch = {
    failure: undefined,
    watch: watchForHang({
      // The watch reads the state and CPU time of the process periodically, and compares them with the limits.
      sample: samplerOf(pid),
      limits: { stoppedMs: stoppedMs * factor, asleepMs: asleepMs * factor, cpuMs: cpuMs * factor },
      slow,
      hangs(reason) {
        killHost(identity);
        hung();
        ended(reason);
      },
    }),
  };
  return launch;
}
