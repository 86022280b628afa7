/** One case in progress: the faults that it has caused, their repairs, and the facts for the judge. */
import { ask } from '../../../../src/client/connection.ts';
import type { StatusReport } from '../../../../src/protocol/status.ts';
import type { NodeFacts, WorldFacts } from '../../../support/recovery-judge.ts';
import { waitUntil, within } from '../../hosts/commands.ts';
import type { Host } from '../../hosts/host.ts';
import type { StripOrder } from '../../hosts/power-strip.ts';
import type { Site } from '../../hosts/site.ts';
import type { Command } from '../pair.ts';
import type { Installation } from './installation.ts';
import type { Plan } from './selection.ts';

type History = { -readonly [Key in Exclude<keyof NodeFacts, 'hasPower' | `reaches${string}`>]: boolean };

/** The timeout of the operator's own steps, whose speed is not judged. */
export const stepTimeoutMs = 60_000;

const newHistory = (): History => ({
  isRunning: false,
  startedOnFullDisk: false,
  isInStandby: false,
  hasFailedStop: false,
  hasFailedStart: false,
  startedAlone: false,
  knowsPeerIsOff: false,
  hasCededVote: false,
  wasOutlived: false,
  ranUnmanaged: false,
});

/** A daemon's answer paces the operator. It excuses nothing. */
export async function statusOf(host: Host): Promise<StatusReport | undefined> {
  const status = await ask(host.path('/run/heartbeat'), 'status', {});
  return status.ok ? status.value : undefined;
}

export class World {
  readonly installation: Installation;
  readonly site: Site;
  readonly plan: Plan;
  readonly active: Host;
  readonly passive: Host;
  readonly target: Host;
  readonly other: Host;
  linksWork = true;
  isWitnessUp = true;
  hasFallenBack = false;
  isInMaintenance = false;
  fullDisk: Host | undefined;
  /** The failover time that the daemons have announced for a pair with a witness. */
  leaseMs = 0;
  /** When a daemon was last seen to be starting. A busy machine lengthens a boot, so the bound counts from here. */
  startingAtMs = 0;
  readonly #histories = [newHistory(), newHistory()] as const;
  readonly #repairs: (() => unknown)[] = [];
  readonly #listeners: (() => void)[] = [];

  constructor(installation: Installation, plan: Plan) {
    const { site } = installation;
    this.installation = installation;
    this.site = site;
    this.plan = plan;
    this.active = site.hosts[plan.activeIndex];
    this.passive = site.peerOf(this.active);
    this.target = this[plan.target];
    this.other = site.peerOf(this.target);
    for (const host of site.hosts) this.#follow(host);
  }

  historyOf(host: Host): History {
    return this.#histories[host === this.site.hosts[0] ? 0 : 1];
  }

  get isInContact(): boolean {
    return this.linksWork && this.#histories.every((node) => node.isRunning && !node.startedOnFullDisk);
  }

  facts(): WorldFacts {
    const { site, plan, hasFallenBack, isInMaintenance, linksWork } = this;
    const { mode, protection, witness } = plan;
    const factsOf = (host: Host): NodeFacts => ({
      ...this.historyOf(host),
      hasPower: host.hasPower,
      reachesFenceDevice: site.strip.isReachable,
      reachesWitness: this.isWitnessUp,
    });
    const nodes = [factsOf(site.hosts[0]), factsOf(site.hosts[1])] as const;
    return { mode, protection, ...(witness && { witness }), hasFallenBack, isInMaintenance, linksWork, nodes };
  }

  noteStart(host: Host): void {
    const history = this.historyOf(host);
    history.isRunning = true;
    history.startedAlone = true;
    history.startedOnFullDisk = this.fullDisk === host;
    for (const node of this.#histories) node.knowsPeerIsOff = false;
    if (this.isInContact) for (const node of this.#histories) node.startedAlone = node.wasOutlived = false;
    const hasStarted = async (): Promise<boolean> => {
      this.startingAtMs = performance.now();
      return !history.isRunning || history.startedOnFullDisk || (await statusOf(host)) !== undefined;
    };
    void within(stepTimeoutMs, hasStarted, 200);
  }

  noteEnd(host: Host): void {
    const history = this.historyOf(host);
    history.isRunning = false;
    history.hasCededVote = false;
    // In haresources mode, a group is unmanaged only as long as its daemon runs.
    if (this.plan.mode === 'haresources' && host === this.active) this.isInMaintenance = false;
  }

  /** Records that the host's peer has proof of its end. */
  noteKnownOff(host: Host): void {
    this.historyOf(this.site.peerOf(host)).knowsPeerIsOff = true;
    this.historyOf(host).wasOutlived = true;
  }

  async stopService(host: Host): Promise<void> {
    const downs = this.installation.observer.downs(host);
    const { code } = await host.run(['systemctl', 'stop', 'heartbeat'], { timeoutMs: stepTimeoutMs });
    if (code === 124) throw new Error(`"systemctl stop heartbeat" has not returned on ${host.name}.`);
    // The node may have been fenced meanwhile.
    if (this.installation.observer.downs(host) > downs) return;
    if (this.isInContact) this.noteKnownOff(host);
    this.noteEnd(host);
  }

  async startService(host: Host): Promise<void> {
    if (!host.isUp) return;
    await host.run(['systemctl', 'reset-failed', 'heartbeat']);
    await host.run(['systemctl', 'start', '--no-block', 'heartbeat']);
    this.noteStart(host);
  }

  /** Types a command until it succeeds. */
  async type(host: Host, { argv, input = '' }: Command): Promise<void> {
    let refusal = '';
    const succeeds = async (): Promise<boolean> => {
      const { code, stdout, stderr } = await host.run(argv, { input, timeoutMs: stepTimeoutMs });
      refusal = `"${argv.join(' ')}" on ${host.name} exits with ${code}: ${(stderr || stdout).trim().slice(0, 300)}`;
      return code === 0;
    };
    if (!(await within(stepTimeoutMs / 2, succeeds, 1500))) throw new Error(refusal);
  }

  async untilStatus(host: Host, what: string, holds: (status: StatusReport) => boolean): Promise<void> {
    const isReported = async (): Promise<boolean> => {
      const status = await statusOf(host);
      return status !== undefined && holds(status);
    };
    await waitUntil(`${host.name} reports that ${what}`, stepTimeoutMs, isReported, 300);
  }

  repairLater(repair: () => unknown): void {
    this.#repairs.push(repair);
  }

  /** Ends every lasting fault except those of the power and of the cluster service. */
  async repair(): Promise<void> {
    for (const repair of this.#repairs.splice(0)) await repair();
  }

  async powerOff(): Promise<void> {
    // An order that the strip has accepted may still power a host on, so this is done twice.
    for (let round = 0; round < 2; round++) await this.site.both((host) => host.powerOff());
    await this.repair();
  }

  close(): void {
    for (const remove of this.#listeners) remove();
  }

  #follow(host: Host): void {
    const { strip } = this.site;
    this.historyOf(host).isRunning = host.isUp;
    const onUp = (): void => this.noteStart(host);
    const onDown = (): void => {
      this.noteEnd(host);
      this.historyOf(host).hasFailedStop = false;
    };
    const onOrder = ({ order, target }: StripOrder): void => {
      if (order !== 'off' || target !== host.name) return;
      this.noteKnownOff(host);
      this.historyOf(host).ranUnmanaged = false;
    };
    host.on('up', onUp).on('down', onDown);
    strip.on('order', onOrder);
    this.#listeners.push(() => {
      host.off('up', onUp).off('down', onDown);
      strip.off('order', onOrder);
    });
  }
}
