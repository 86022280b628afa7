/**
 * Runs Pairbeat on the two hosts of a lab. It starts and stops the daemons as an administrator would, and reads their
 * status.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ask } from '../../client/connection.ts';
import { productFile } from '../../io/system/product-files.ts';
import type { StatusReport } from '../../protocol/status.ts';
import { eventually, waitTimeoutMs } from './expect.ts';
import type { Host } from './host.ts';
import type { Lab } from './lab.ts';
import { type ExecResult, type LabProcess, pidInside } from './processes.ts';
import { installSeed, type SeedOptions } from './seed.ts';

const bin = productFile('dist/bin');

/** Returns the argument array that runs one of the product's programs. */
export function program(name: string, ...args: readonly string[]): string[] {
  return programIn(bin, name, args);
}

function programIn(binDirectory: string, name: string, args: readonly string[]): string[] {
  return [process.execPath, join(binDirectory, `${name}.js`), ...args];
}

export class Pair {
  readonly lab: Lab;
  readonly options: SeedOptions;
  private readonly binDirectory: string;
  private readonly daemons = new Map<string, LabProcess>();

  /** Configures both hosts. `binDirectory` selects another build of the programs. */
  constructor(lab: Lab, options: SeedOptions, binDirectory = bin) {
    this.binDirectory = binDirectory;
    this.lab = lab;
    this.options = options;
    for (const host of lab.hosts) installSeed(host, options);
  }

  /** Starts the daemon in the foreground, as a service manager does. */
  async start(host: Host): Promise<LabProcess> {
    const daemon = await host.spawn(programIn(this.binDirectory, 'heartbeat', ['-f']));
    this.daemons.set(host.name, daemon);
    return daemon;
  }

  async startBoth(): Promise<void> {
    await Promise.all(this.lab.hosts.map((host) => this.start(host)));
    await this.settled();
  }

  daemon(host: Host): LabProcess {
    const daemon = this.daemons.get(host.name);
    if (daemon === undefined) throw new Error(`no daemon was started on ${host.name}`);
    return daemon;
  }

  /**
   * Returns the agent host's process ID in the lab's namespace. It does not match by arguments, which a newly forked
   * child shares.
   */
  async agentHostPid(host: Host): Promise<number> {
    const { hostPid } = (await this.status(host))!;
    return host.processes().find(({ pid }) => pidInside(pid) === hostPid)!.pid;
  }

  /** Sends SIGTERM as a service manager does, and returns the daemon's exit code. */
  async stop(host: Host): Promise<number | null> {
    const daemon = this.daemon(host);
    daemon.kill('SIGTERM');
    return (await daemon.exited).code;
  }

  run(host: Host, name: string, ...args: readonly string[]): Promise<ExecResult> {
    return host.exec(programIn(this.binDirectory, name, args), { timeoutMs: waitTimeoutMs });
  }

  /** Returns the status, or `undefined` while the daemon does not answer. */
  async status(host: Host): Promise<StatusReport | undefined> {
    if (!host.running) return undefined;
    const runDirectory = host.path('/run/heartbeat');
    if (!existsSync(runDirectory)) return undefined;
    const answer = await ask(runDirectory, 'status', {}, { timeoutMs: 20_000 });
    return answer.ok ? (answer.value as StatusReport) : undefined;
  }

  /**
   * Waits until every running host sees all of them as active and no group is in transition. That is also true just
   * before a first start, a failback or a planner's answer, so wait for the expected event first.
   */
  async settled(timeoutMs = waitTimeoutMs): Promise<void> {
    const hosts = this.lab.hosts.filter((one) => one.running && this.daemons.has(one.name));
    // Check twice: the first host may have been asked just before it began an action, and the second before it learned
    // of it.
    for (const host of [...hosts, ...hosts]) {
      await eventually(
        `${host.name} sees both nodes active and its groups at rest`,
        () => this.status(host),
        (report) => report !== undefined && isAtRest(report),
        timeoutMs,
      );
    }
  }

  /** Returns the calls of the web server's script on a host, oldest first, with their time since boot. */
  httpdActions(host: Host): Array<{ readonly atUs: number; readonly action: string }> {
    const file = join(host.logDirectory, 'httpd-actions');
    if (!existsSync(file)) return [];
    const lines = readFileSync(file, 'utf8').trim().split('\n').filter(Boolean);
    return lines.map((line) => {
      const [seconds, action] = line.split(' ');
      return { atUs: Number(seconds) * 1e6, action: action! };
    });
  }

  httpdRuns(host: Host): boolean {
    return host.running && existsSync(host.path('/run/httpd.running'));
  }
}

function isAtRest(report: StatusReport): boolean {
  const moving = report.groups.some((group) =>
    Object.values(group.holdings).some((word) => word.endsWith('ing') && word !== 'running'),
  );
  return report.nodes.every((node) => node.status === 'active') && report.resourceStatus !== 'transition' && !moving;
}
