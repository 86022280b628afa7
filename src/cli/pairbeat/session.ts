/**
 * What every `pairbeat` subcommand receives: a `Session` with the terminal and the services, and helpers for the common
 * options `--json`, `--ha-dir` and `--run-dir`.
 */
import type { Command } from 'commander';
import type { ConformanceReport } from '../../core/agent-kit/conformance.ts';
import type { AgentMetaData } from '../../core/agent-kit/meta-data.ts';
import type { Problem, Result } from '../../core/base/result.ts';
import type { Authentication, Configuration } from '../../core/config/configuration.ts';
import type { HistoryEvent } from '../../core/journal/history/event.ts';
import type { JournalEntry } from '../../core/journal/records.ts';
import type { HaresourcesCluster } from '../../core/migration/import-cib.ts';
import type { InstalledScripts } from '../../core/migration/resource.ts';
import type { Hashes } from '../../core/transport/auth/mac.ts';
import type { DemoOutcome, DemoRequest, DemoStart } from '../../protocol/demo.ts';
import { type Directories, directoriesFrom } from '../../protocol/directories.ts';
import type { FenceProbeReport } from '../../protocol/fence-probe.ts';
import type { LinkTestReport } from '../../protocol/link-test.ts';
import type { CibChoice, ProveAnswer, ProveQuestion } from '../../protocol/prove-report.ts';
import type { MetricSettings, WebSettings } from '../../protocol/serve-options.ts';
import type { Invocation } from '../common/report.ts';
import type { Terminal } from '../common/terminal.ts';
import type { SeenDatagram } from './observe/observation.ts';

/**
 * The work that needs the daemon's code or system adapters. src/bin/pairbeat-main.ts supplies it, and imports each part
 * on first use.
 */
export interface PairbeatServices {
  readonly version: string;
  /** Used by `observe` to verify and decrypt packets. */
  readonly hashes: Hashes;
  /**
   * For `check`: checks the configuration files, passes the report to `write`, and returns the exit code. `asHeartbeat`
   * judges them as Heartbeat 3 would, and `node` as that node would. `refusal` is the running daemon's reason to refuse
   * a reload, namely that a resource could not start.
   */
  check(
    options: {
      directory?: string;
      runDir?: string;
      asHeartbeat: boolean;
      json: boolean;
      columns?: number;
      node?: string;
      refusal?: Problem;
    },
    write: (text: string) => void,
  ): Promise<number>;
  /** Returns why a resource, written as in haresources, could not start on this machine, or undefined if it could. */
  whyCannotStart(haDir: string, word: string): Promise<string | undefined>;
  /** For `import`: reads haresources and ha.cf, and finds the scripts installed on this machine. */
  readHaresources(haDir: string): Promise<Result<HaresourcesSource>>;
  /** For `ra`. Problem codes: ra-unknown, ra-no-meta-data. */
  readonly agents: AgentKit;
  /** For `observe` and `check --peer`: loads the links, nodes and port, and the keys if they are readable. */
  loadLinks(haDir: string): Promise<Result<LinkPlan>>;
  /** For `link-test` when no daemon is running. `peerWaitMs` limits the wait for the test to begin on the peer. */
  testLinksAlone(
    haDir: string,
    options: { durationMs: number; port: number; peerWaitMs: number; signal: AbortSignal },
  ): Promise<Result<LinkTestReport>>;
  /** For `fence-status` when no daemon is running. */
  probeFenceDevices(directories: Pick<Directories, 'haDir' | 'stateDir'>): Promise<Result<FenceProbeReport>>;
  /** For `replay` and `timeline`: opens a journal's directory, or one of the files (segments) in it. */
  openJournal(path: string): Promise<Result<AsyncIterable<JournalEntry>>>;
  /**
   * For `timeline`: returns the history events of both nodes from `sinceMs` on, and the time of this node's oldest
   * event. A journal of an earlier release has neither.
   */
  readHistory(path: string, sinceMs: number): Promise<{ events: readonly HistoryEvent[]; beginsMs?: number }>;
  /**
   * Writes the records since `sinceSeconds` (seconds since 1970) to a new file as one segment, and returns their
   * number.
   */
  exportJournal(path: string, file: string, sinceSeconds: number): Promise<Result<number>>;
  /**
   * For `report`: builds an archive for troubleshooting that covers the last `hours`. It includes the output of
   * `status` and `check`, and the peer's archive if `peer` is given. Problem codes: report-failed.
   */
  collectReport(options: {
    readonly directories: Directories;
    readonly hours: number;
    readonly status: string;
    readonly check: string;
    readonly peer?: Buffer | undefined;
  }): Promise<
    Result<{ readonly bytes: Buffer; readonly files: readonly string[]; readonly warning: string | undefined }>
  >;
  /** For `unit`: returns the systemd unit with the paths of this installation. */
  unitFile(name: 'heartbeat' | 'pairbeat-serve' | 'pairbeat-web'): Promise<string>;
  /** For `web-user` and `unit`: returns the ID of a local group, if it exists. */
  groupId?(name: string): Promise<number | undefined>;
  /** For `serve`: the web page, metrics and health over HTTP. Problem codes: serve-address-unusable, web-*. */
  serve(
    options: WebSettings &
      MetricSettings & {
        readonly runDir: string;
        readonly address: string;
        readonly port: number;
      },
  ): Promise<Result<{ readonly address: string; readonly port: number; close(): Promise<void> }>>;
  /**
   * For `prove`: simulates failures with the files in `directory`. Errors in the files are returned as findings, as
   * `check` prints them.
   */
  prove(directory: string, options: ProveQuestion, cib: CibChoice): Promise<ProveAnswer>;
  /**
   * For `demo`: runs it to its end. With a web page, it calls `started` once the pair serves. Problem codes:
   * demo-failed, demo-not-running, serve-address-unusable.
   */
  demo(request: DemoRequest, started: (start: DemoStart) => void): Promise<Result<DemoOutcome>>;
  /** For `gmetric`: returns the number of metrics sent. Problem codes: gmetric-missing, gmetric-failed. */
  sendToGanglia(
    options: MetricSettings & {
      readonly runDir: string;
      readonly program: string;
      readonly conf?: string;
      readonly everySeconds: number;
    },
  ): Promise<Result<number>>;
  /**
   * For `observe`: passes every UDP datagram on this device and port to `see`. `dropped` counts those that the kernel
   * lost.
   */
  capture(
    device: string,
    port: number,
    see: (datagram: SeenDatagram) => void,
  ): Promise<Result<{ dropped(): number; close(): void }>>;
}

export interface AgentKit {
  list(): Promise<readonly string[]>;
  describe(agent: string): Promise<Result<AgentMetaData>>;
  /** Runs the conformance test, which starts and stops the resource unless it is already running. */
  walk(agent: string, parameters: Readonly<Record<string, string>>): Promise<Result<ConformanceReport>>;
}

export interface HaresourcesSource {
  readonly cluster: HaresourcesCluster;
  /** Tells which resource scripts, init scripts and agents are installed on this machine. */
  readonly places: InstalledScripts;
}

/**
 * The part of the configuration that `loadLinks` returns. `digestLines` are the normalized settings that the nodes
 * compare.
 */
export interface LinkPlan extends Pick<Configuration, 'nodes' | 'links' | 'udpport' | 'digest' | 'digestLines'> {
  readonly authentication?: Authentication;
}

export interface Session {
  readonly terminal: Terminal;
  readonly services: PairbeatServices;
  /** Sets the exit code of the command. */
  finish(code: number): void;
  /** Runs another command of `pairbeat`, and returns its exit code. */
  run(words: readonly string[]): Promise<number>;
}

/** The session of a subcommand that needs no services. */
export type QuerySession = Omit<Session, 'services' | 'run'>;

export interface CommonOptions {
  readonly json?: boolean;
  readonly haDir?: string;
  readonly stateDir?: string;
  readonly runDir?: string;
}

/** Adds `--json`, `--ha-dir` and `--run-dir` to a subcommand. */
export function withCommonOptions(command: Command): Command {
  return command
    .option('--json', 'print JSON: {apiVersion, request, ..., status: {code, message}}')
    .option('--ha-dir <dir>', 'configuration directory (PAIRBEAT_HA_DIR, /etc/ha.d)')
    .option('--run-dir <dir>', 'run directory of the daemon (PAIRBEAT_RUN_DIR, /run/heartbeat)');
}

/** Returns what is needed to print a result or a problem: the command's name, the format and the terminal. */
export function invocationOf(session: QuerySession, name: string, options: CommonOptions): Invocation {
  return { request: `pairbeat ${name}`, json: options.json === true, terminal: session.terminal };
}

export function directoriesOf(session: QuerySession, options: CommonOptions): Directories {
  return directoriesFrom(options, session.terminal.environment);
}
