/** Plays stories on a running pair, with the commands that Pacemaker and Pairbeat both have. */
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { within } from '../../system/hosts/commands.ts';
import { type Host, textOf } from '../../system/hosts/host.ts';
import type { Site } from '../../system/hosts/site.ts';
import type { Manager } from './cluster.ts';
import { notableLines, type Observation, type StepObservation, statusLines } from './observation.ts';
import { type Configuration, configurationXml, describeStep, type Step, type Story } from './story.ts';

/** A step is over when nothing is pending and the agent has had no notable call for this time. */
export const quietMs = 1200;
export const boundMs = 40_000;
const replace = ['cibadmin', '--replace', '-o', 'configuration', '--xml-pipe'];

export class Player {
  readonly #site: Site;
  readonly #manager: Manager;
  /** The hosts whose cluster service runs. */
  readonly #members = new Set<Host>();
  readonly #faults: string;
  readonly #log: string;
  #nodes = '';
  #played = 0;
  #trouble: string[] = [];

  constructor(site: Site, manager: Manager) {
    this.#site = site;
    this.#manager = manager;
    this.#faults = join(site.shared, 'faults');
    this.#log = join(site.shared, 'calls');
    for (const host of site.hosts) host.on('down', () => this.#members.delete(host));
  }

  async play(story: Story): Promise<Observation> {
    await this.#reset();
    const steps: StepObservation[] = [];
    for (const step of story.steps) {
      const linesBefore = this.#lines().length;
      const ordersBefore = this.#site.strip.orders.length;
      this.#trouble = [];
      await this.#perform(step);
      const isOnlyPrepared = step.kind === 'repair' || (step.kind === 'fault' && step.action !== 'monitor');
      if (!isOnlyPrepared) await this.#settle();
      const orders = this.#site.strip.orders.slice(ordersBefore).filter(({ order }) => order === 'off');
      const fenced = [...new Set(orders.map(({ target }) => target))];
      steps.push({ step: describeStep(step), log: this.#lines().slice(linesBefore), fenced, trouble: this.#trouble });
    }
    return { steps, status: await this.#status() };
  }

  get #prefix(): string {
    return `s${this.#played}_`;
  }

  /** Commands run on node2 while it is a member, because most stories harm node1. */
  get #console(): Host {
    return this.#site.hosts.findLast((host) => this.#members.has(host)) ?? this.#site.hosts[1];
  }

  /** Brings both nodes back, and leaves only the fence device. It throws if that fails, since later results would be wrong. */
  async #reset(): Promise<void> {
    this.#trouble = [];
    this.#repair();
    const empty: Configuration = { resources: [] };
    const isFirst = this.#nodes === '';
    // Emptied first, so that a returning node finds nothing to take back.
    if (!isFirst) await this.#commit(empty);
    const absent = this.#site.hosts.filter((host) => !this.#members.has(host));
    await Promise.all(absent.map((host) => this.#join(host)));
    if (isFirst) {
      this.#nodes = await this.#console.must(['cibadmin', '-Q', '-o', 'nodes']);
      // Just after its first start, Pairbeat may still be writing its own first configuration, and asks to try again.
      const input = configurationXml(empty, this.#nodes);
      await this.#until('the first commit', async () => (await this.#console.run(replace, { input })).code === 0);
    }
    const isClean = async (): Promise<boolean> => {
      await this.#console.run(['crm_resource', '--wait'], { timeoutMs: boundMs });
      const left = (await this.#status()).filter((line) => !/^node \w+ online$/.test(line));
      if (left.length > 0) await this.#console.run(['crm_resource', '--cleanup']);
      return left.every((line) => line.startsWith('fail count'));
    };
    await this.#until('the reset', isClean);
    if (this.#trouble.length > 0) throw new Error(`The pair could not be reset: ${this.#trouble.join('; ')}`);
    this.#played += 1;
    writeFileSync(this.#log, '');
  }

  async #perform(step: Step): Promise<void> {
    if (step.kind === 'commit') return this.#commit(step.configuration);
    if (step.kind === 'command') return this.#command(step.argv);
    if (step.kind === 'repair') return this.#repair();
    const host = this.#site.hosts.find(({ name }) => name === step.node)!;
    if (step.kind === 'fault') {
      const file = join(this.#faults, `${step.node}.${this.#prefix}${step.resource}.${step.action}`);
      const before = this.#lines().length;
      writeFileSync(file, `${step.result} ${step.repeat}\n`);
      if (step.action !== 'monitor') return;
      // A resource that is not monitored there never meets the fault, which must not strike in a later step.
      await within(8000, () => this.#lines().length > before);
      if (step.repeat === 'once' && existsSync(file)) rmSync(file, { force: true });
    } else if (step.kind === 'start-service') await this.#join(host);
    else if (step.kind === 'stop-service') {
      this.#members.delete(host);
      const { code } = await host.run(['systemctl', 'stop', ...this.#manager.services], { timeoutMs: boundMs });
      if (code !== 0) this.#trouble.push('the service did not stop');
    } else {
      await host.powerOff();
      await this.#until('fencing', () => host.isUp);
    }
  }

  #repair(): void {
    rmSync(this.#faults, { recursive: true, force: true });
    mkdirSync(this.#faults);
  }

  async #join(host: Host): Promise<void> {
    await host.powerOn();
    const start = ['systemctl', 'start', ...this.#manager.services];
    await this.#until('the start of the service', async () => (await host.run(start)).code === 0);
    const isOnline = async (): Promise<boolean> =>
      (await this.#status(host)).filter((line) => /^node \w+ online/.test(line)).length === 2;
    await this.#until('the join', isOnline, 3 * boundMs);
    this.#members.add(host);
  }

  #commit(configuration: Configuration): Promise<void> {
    const xml = configurationXml(configuration, this.#nodes);
    return this.#command(replace, xml);
  }

  async #command(argv: readonly string[], input = ''): Promise<void> {
    const named = (text: string): string => text.replaceAll('%', this.#prefix);
    const { code, stderr } = await this.#console.run(argv.map(named), { input: named(input), timeoutMs: boundMs });
    if (code === 0) return;
    process.stderr.write(stderr);
    this.#trouble.push(`${argv[0]} exited with ${code}`);
  }

  /** Waits until `crm_resource --wait` returns without a notable call meanwhile. */
  async #settle(): Promise<void> {
    let count = -1;
    let changedAtMs = 0;
    const isQuiet = (): boolean => {
      const now = this.#lines().length;
      if (now !== count) changedAtMs = performance.now();
      count = now;
      return performance.now() - changedAtMs >= quietMs;
    };
    await this.#until('the end of the step', async () => {
      if (!isQuiet()) return false;
      const before = count;
      const { code } = await this.#console.run(['crm_resource', '--wait', '--timeout', '15s']);
      return (code === 0 || (await this.#isIdle())) && isQuiet() && count === before;
    });
  }

  /** After a failed promotion, Pacemaker's `crm_resource --wait` never returns although its coordinator is idle. */
  async #isIdle(): Promise<boolean> {
    const coordinator = /node\d/.exec((await this.#console.run(['crmadmin', '-D'])).stdout)?.[0];
    if (coordinator === undefined) return false;
    return (await this.#console.run(['crmadmin', '-S', coordinator])).stdout.includes('S_IDLE');
  }

  async #until(what: string, holds: () => boolean | Promise<boolean>, ms = boundMs): Promise<void> {
    if (!(await within(ms, holds, 200))) this.#trouble.push(`waited in vain for ${what}`);
  }

  #lines(): string[] {
    const own = notableLines(textOf(this.#log)).filter((line) => line.includes(this.#prefix));
    return own.map((line) => line.replaceAll(this.#prefix, ''));
  }

  async #status(host = this.#console): Promise<string[]> {
    const { stdout } = await host.run(['crm_mon', '-1', '--failcounts', '--output-as=xml'], { timeoutMs: boundMs });
    const isOfEarlierStory = (line: string): boolean => /^fail count s\d+_/.test(line);
    return statusLines(stdout.replaceAll(this.#prefix, '')).filter((line) => !isOfEarlierStory(line));
  }
}
