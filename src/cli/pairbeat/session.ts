/** What every subcommand of `pairbeat` is given, and the two questions that most of them ask. */
import type { Command } from 'commander';
import type { ConformanceReport } from '../../core/agent-kit/conformance.ts';
import type { AgentMetaData } from '../../core/agent-kit/meta-data.ts';
import type { Problem, Result } from '../../core/base/result.ts';
import type { Authentication, Configuration } from '../../core/config/configuration.ts';
import type { JournalEntry } from '../../core/journal/records.ts';
import type { HaresourcesCluster } from '../../core/migration/import-cib.ts';
import type { InstalledScripts } from '../../core/migration/resource.ts';
import type { Hashes } from '../../core/transport/auth/mac.ts';
import { type Directories, directoriesFrom } from '../../protocol/directories.ts';
import type { FenceProbeReport } from '../../protocol/fence-probe.ts';
import type { LinkTestReport } from '../../protocol/link-test.ts';
import type { ProveAnswer, ProveQuestion } from '../../protocol/prove-report.ts';
import type { Invocation } from '../common/report.ts';
import type { Terminal } from '../common/terminal.ts';
import type { SeenDatagram } from './observe/observation.ts';

/** What tools cannot do themselves, because it lies in the daemon or next to the kernel; the entry point brings it. */
export interface PairbeatServices {
  readonly version: string;
  /** To verify and open packets. */
  readonly hashes: Hashes;
  check(
    options: {
      directory?: string;
      asHeartbeat: boolean;
      json: boolean;
      columns?: number;
      node?: string;
      refusal?: Problem;
    },
    write: (text: string) => void,
  ): Promise<number>;
  /** Why a resource, as haresources writes it, could not start on this machine. */
  whyCannotStart(haDir: string, word: string): Promise<string | undefined>;
  /** For `import`: what haresources and ha.cf say, and what this machine has for it. */
  readHaresources(haDir: string): Promise<Result<HaresourcesSource>>;
  /** For `ra`. Problem codes: ra-unknown, ra-no-meta-data. */
  readonly agents: AgentKit;
  /** For `observe`: links, nodes and port, and the keys where they may be read. */
  loadLinks(haDir: string): Promise<Result<LinkPlan>>;
  /** For `link-test` where no daemon runs. */
  testLinksAlone(
    haDir: string,
    options: { durationMs: number; port: number; patienceMs: number; signal: AbortSignal },
  ): Promise<Result<LinkTestReport>>;
  /** For `fence-status` where no daemon runs. */
  probeFenceDevices(directories: Pick<Directories, 'haDir' | 'stateDir'>): Promise<Result<FenceProbeReport>>;
  /** For `replay` and `timeline`: one segment of a journal, or the directory of one. */
  openJournal(path: string): Promise<Result<AsyncIterable<JournalEntry>>>;
  /** Writes what happened since then (seconds of the wall clock) into a new file, as one segment. Answers its records. */
  exportJournal(path: string, file: string, sinceSeconds: number): Promise<Result<number>>;
  /** For `report`. Problem codes: report-failed. */
  collectReport(options: {
    readonly directories: Directories;
    readonly hours: number;
    readonly status: string;
    readonly check: string;
    readonly peer?: Buffer | undefined;
  }): Promise<Result<{ readonly bytes: Buffer; readonly files: readonly string[] }>>;
  /** For `unit`: the text for this installation. */
  unitFile(name: 'heartbeat' | 'pairbeat-serve'): Promise<string>;
  /** For `serve`: metrics and health over HTTP. Problem codes: serve-address-unusable. */
  serve(options: {
    readonly runDir: string;
    readonly address: string;
    readonly port: number;
  }): Promise<Result<{ readonly address: string; readonly port: number; close(): Promise<void> }>>;
  /** For `prove`: seeds of simulated failures. The findings are errors of the files, as `check` shows them. */
  prove(directory: string, options: ProveQuestion): Promise<ProveAnswer>;
  /** For `gmetric`: answers how many figures were handed over. Problem codes: gmetric-missing, gmetric-failed. */
  tellGanglia(options: {
    readonly runDir: string;
    readonly program: string;
    readonly conf?: string;
    readonly everySeconds: number;
  }): Promise<Result<number>>;
  capture(
    device: string,
    port: number,
    see: (datagram: SeenDatagram) => void,
  ): Promise<Result<{ dropped(): number; close(): void }>>;
}

export interface AgentKit {
  list(): Promise<readonly string[]>;
  describe(agent: string): Promise<Result<AgentMetaData>>;
  /** Starts it and stops it, unless it runs already. */
  walk(agent: string, parameters: Readonly<Record<string, string>>): Promise<Result<ConformanceReport>>;
}

export interface HaresourcesSource {
  readonly cluster: HaresourcesCluster;
  readonly places: InstalledScripts;
}

export interface LinkPlan extends Pick<Configuration, 'nodes' | 'links' | 'udpport' | 'digestLines'> {
  readonly authentication?: Authentication;
}

export interface Session {
  readonly terminal: Terminal;
  readonly services: PairbeatServices;
  /** The exit code of the subcommand that ran. */
  finish(code: number): void;
}

export interface CommonOptions {
  readonly json?: boolean;
  readonly haDir?: string;
  readonly stateDir?: string;
  readonly runDir?: string;
}

/** Adds what every subcommand has. */
export function withCommonOptions(command: Command): Command {
  return command
    .option('--json', 'print JSON: {apiVersion, request, ..., status: {code, message}}')
    .option('--ha-dir <dir>', 'configuration directory (PAIRBEAT_HA_DIR, /etc/ha.d)')
    .option('--run-dir <dir>', 'run directory of the daemon (PAIRBEAT_RUN_DIR, /run/heartbeat)');
}

export function invocationOf(session: Session, name: string, options: CommonOptions): Invocation {
  return { request: `pairbeat ${name}`, json: options.json === true, terminal: session.terminal };
}

export function directoriesOf(session: Session, options: CommonOptions): Directories {
  return directoriesFrom(options, session.terminal.environment);
}
