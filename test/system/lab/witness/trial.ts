/**
 * A pair with a witness and one address, on which a test plays rounds of one failure. The nodes have a single link,
 * `eth1`. The observer is on the service network, which no test cuts, so it sees both nodes during a split.
 */
import { worstFailoverMs } from '../../../../src/core/config/runtime/lease-timing.ts';
import { eventually, expectEqual } from '../../../../src/demo/lab/expect.ts';
import type { Host } from '../../../../src/demo/lab/host.ts';
import type { Lab } from '../../../../src/demo/lab/lab.ts';
import { sleep } from '../../../../src/demo/lab/machine.ts';
import { Pair } from '../../../../src/demo/lab/pair.ts';
import { installPowerSwitch, type PowerSwitch } from '../../../../src/demo/lab/power-switch.ts';
import type { Observer } from '../../../../src/demo/lab/probe.ts';
import { installSeed, seedAddress } from '../../../../src/demo/lab/seed.ts';
import type { WitnessReport } from '../../../../src/protocol/witness-status.ts';
import type { WitnessServer } from '../../../unit/io/witness/witness-server.ts';
import { watchRemovals } from '../address-watch.ts';
import { writeCib } from '../crm.lab.test.ts';
import { type LabWitness, untilProtected, untilStatus, type WitnessKind, witnessDevice } from './server.ts';

export interface TrialOptions {
  readonly kind: WitnessKind;
  readonly mode: 'haresources' | 'crm';
  readonly deadtimeMs: number;
  /** The nodes can also fence each other with the lab's power switch. */
  readonly hasDevice?: boolean;
}

export const link = { device: 'eth1' } as const;
export const pathToWitness = { device: witnessDevice } as const;

/** Several pairs run at once, so the observer asks less often than in other tests. */
const observeEveryMs = 10;

const fenceLine = 'stonith_host * fence_lab password=secret';

const addressCib = `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9"><configuration>
<crm_config/><nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
<resources><primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="vip-a">
<nvpair id="vip-ip" name="ip" value="${seedAddress}"/><nvpair id="vip-mask" name="cidr_netmask" value="24"/>
<nvpair id="vip-nic" name="nic" value="eth0"/></instance_attributes>
<operations><op id="vip-m" name="monitor" interval="1s"/></operations></primitive></resources><constraints/>
<rsc_defaults><meta_attributes id="defaults"><nvpair id="sticky" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>
</configuration><status/></cib>
`;

export class Trial {
  readonly options: TrialOptions;
  readonly lab: Lab;
  readonly server: WitnessServer;
  readonly pair: Pair;
  readonly power: PowerSwitch | undefined;
  readonly observer: Observer;
  /** The longest time from a failure until the other node begins to start the address. */
  readonly failoverMs: number;
  /** For each host, the kernel's notifications that the address was removed since the host booted. */
  private readonly removals = new Map<Host, () => string[]>();

  private constructor(lab: Lab, { server, line }: LabWitness, options: TrialOptions, observer: Observer) {
    const { kind, mode, deadtimeMs } = options;
    this.options = options;
    this.lab = lab;
    this.server = server;
    this.observer = observer;
    this.failoverMs = worstFailoverMs(deadtimeMs, { kind: 'lifetime' }, kind === 'etcd');
    this.pair = new Pair(lab, {
      keepaliveMs: Math.round(deadtimeMs / 5),
      deadtimeMs,
      // The address stays where a round has left it, so the nodes change roles and a repair is short.
      autoFailback: 'off',
      links: [`bcast ${link.device}`],
      authkeys: 'auth 1\n1 sha256 a-key-for-the-lab-of-some-length\n',
      haresources: mode === 'crm' ? '' : `node1 IPaddr::${seedAddress}/24/eth0\n`,
      extra: [...(mode === 'crm' ? ['crm respawn'] : []), ...(options.hasDevice ? [fenceLine] : [])],
      pairbeatConf: `detour off\n${options.hasDevice ? 'fence_action off\n' : ''}${line}`,
    });
    this.power = options.hasDevice ? installPowerSwitch(lab) : undefined;
    if (mode === 'crm') for (const host of lab.hosts) writeCib(host, addressCib);
  }

  static async open(lab: Lab, witness: LabWitness, options: TrialOptions): Promise<Trial> {
    return new Trial(lab, witness, options, await lab.observe(seedAddress, observeEveryMs));
  }

  /** Boots the host if it is off, and starts its daemon. */
  async start(host: Host): Promise<void> {
    if (!host.running) {
      await host.boot();
      this.removals.delete(host);
    }
    if (!this.removals.has(host)) this.removals.set(host, await watchRemovals(host));
    await this.pair.start(host);
  }

  /** Sets `initdead` to its minimum for the daemons that start from now on, and returns it. */
  shortenInitdead(): number {
    const initdeadMs = 2 * this.options.deadtimeMs;
    for (const host of this.lab.hosts) installSeed(host, { ...this.pair.options, initdeadMs });
    return initdeadMs;
  }

  /** Waits until the pair is whole and PROTECTED, and returns the roles of the nodes. */
  async whole(): Promise<{ readonly active: Host; readonly standby: Host }> {
    await untilProtected(this.pair);
    const active = await this.owner();
    return { active, standby: this.lab.hosts.find((host) => host !== active)! };
  }

  /** Waits until the observer gets answers from one host only, or from this one only, and returns that host. */
  async owner(expected?: Host): Promise<Host> {
    const sinceUs = this.lab.nowUs();
    const [name] = await eventually(
      `only ${expected?.name ?? 'one node'} answers for the address`,
      () => this.ownersSince(Math.max(sinceUs, this.lab.nowUs() - 200_000)),
      (names) => names.length === 1 && (expected === undefined || names[0] === expected.name),
    );
    return this.lab.host(name!);
  }

  async ownersSince(sinceUs: number): Promise<string[]> {
    return [...new Set((await this.observer.owners(sinceUs)).map(({ owner }) => owner))];
  }

  /** Waits until the host has taken over, and returns the time from `sinceUs` until its first answer. */
  async takeover(host: Host, sinceUs: number): Promise<number> {
    await this.owner(host);
    const first = (await this.observer.owners(sinceUs)).find(({ owner }) => owner === host.name)!;
    return (first.fromUs - sinceUs) / 1000;
  }

  /** Returns a function that tells whether the host has lost the address since this call, however briefly. */
  watch(host: Host): () => boolean {
    const removals = this.removals.get(host)!;
    const before = removals().length;
    return () => removals().length > before;
  }

  /** Runs the steps, and checks that the host keeps the address throughout and that no other host answers. */
  async undisturbed(host: Host, steps: () => Promise<unknown>): Promise<void> {
    const [sinceUs, wasInterrupted] = [this.lab.nowUs(), this.watch(host)];
    await steps();
    expectEqual(wasInterrupted(), false, `${host.name} has lost the address`);
    await this.owner();
    expectEqual(await this.ownersSince(sinceUs), [host.name], 'the nodes that have answered');
  }

  /** Waits until a lease that was not renewed would have ended, and a takeover would have happened. */
  outlastLease(): Promise<void> {
    return sleep(this.failoverMs + 500);
  }

  /** Waits until the witness section of the host's status satisfies the condition. */
  until(host: Host, sentence: string, condition: (report: WitnessReport) => boolean): Promise<void> {
    return untilStatus(this.pair, host, sentence, ({ witness }) => witness !== undefined && condition(witness));
  }

  untilVote(host: Host): Promise<void> {
    return this.until(host, 'it has the vote', ({ voteHolder }) => voteHolder === host.name);
  }

  /** Returns the IDs of all of Pairbeat's processes on the host. The only other process is the lab's `ip monitor`. */
  processes(host: Host): number[] {
    return host.processes().flatMap(({ pid, argv }) => (argv.includes('monitor') && argv[0] === 'ip' ? [] : [pid]));
  }

  /** Returns whether the host has the address without a lifetime. */
  async isPermanent(host: Host): Promise<boolean> {
    return (await host.exec(['ip', '-oneline', 'address', 'show', 'to', seedAddress, 'permanent'])).stdout !== '';
  }

  /** Runs one of Pairbeat's commands, which must succeed. */
  async run(host: Host, name: string, ...args: readonly string[]): Promise<void> {
    const { code, stdout, stderr } = await this.pair.run(host, name, ...args);
    expectEqual(code, 0, `the exit code of ${name} ${args.join(' ')}, which printed "${stdout}${stderr}"`);
  }
}
