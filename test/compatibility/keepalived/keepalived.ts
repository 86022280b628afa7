/** Runs the installed keepalived on the hosts of a lab. Its state is read only to know when an election is over. */
import { readFileSync, rmSync } from 'node:fs';
import { eventually } from '../../../src/demo/lab/expect.ts';
import type { Lab } from '../../../src/demo/lab/lab.ts';
import { execOrThrow, type LabProcess } from '../../../src/demo/lab/processes.ts';
import { type NodeName, peerOf, type Sample } from './sample.ts';
import { type Product, waitFor } from './site.ts';

/** An instance on one node, in the file that keepalived writes at the signal JSON. */
interface Router {
  readonly data: {
    readonly iname: string;
    readonly state: number;
    readonly effective_priority: number;
    readonly nopreempt: boolean;
  };
  readonly stats: { readonly advert_sent: number };
}

const states = { backup: 1, master: 2, fault: 3 } as const;
/** A backup with a higher priority takes over within four adverts and the `preempt_delay`, if it does so at all. */
const preemptionAdverts = 12;

export class Keepalived implements Product {
  readonly #lab: Lab;
  readonly #sample: Sample;
  readonly #daemons = new Map<NodeName, LabProcess>();
  readonly #program: string;
  #jsonSignal = 0;

  constructor(lab: Lab, sample: Sample, program: string) {
    this.#program = program;
    this.#lab = lab;
    this.#sample = sample;
  }

  async boot(first: NodeName): Promise<void> {
    this.#jsonSignal = Number(await execOrThrow(this.#program, ['--signum=JSON']));
    await this.start(first);
    await this.settled();
    await this.start(peerOf(first));
  }

  async start(node: NodeName): Promise<void> {
    const options = [
      '--dont-fork',
      '--log-console',
      '--no-syslog',
      '--vrrp',
      '--use-file',
      this.#sample.mainFiles[node],
    ];
    // Like Pairbeat's daemon, it gets a priority at which a busy machine does not delay its adverts.
    const daemon = await this.#lab
      .host(node)
      .spawn(['nice', '-n', '-15', this.#program, ...options], { env: { TMPDIR: '/run' } });
    await waitFor(`keepalived starts on ${node}`, daemon.output, (log) => log.includes('Startup complete'));
    this.#daemons.set(node, daemon);
  }

  async stop(node: NodeName): Promise<void> {
    this.#daemons.get(node)?.kill('SIGTERM');
    await this.#daemons.get(node)?.exited;
    this.#daemons.delete(node);
  }

  /** Time is counted in adverts since the last change of a state or a priority. */
  async settled(): Promise<void> {
    const summary = (routers: readonly Router[]): string =>
      routers.map(({ data }) => `${data.state} ${data.effective_priority}`).join();
    let atChange: readonly Router[] = [];
    let readings = 0;
    const isOver = (routers: readonly Router[]): boolean => {
      if (summary(routers) !== summary(atChange)) [atChange, readings] = [routers, 0];
      readings++;
      return routers.every(({ data, stats }, at) => {
        const peer = routers.find((other) => other.data !== data && other.data.iname === data.iname)?.data;
        // An instance in the fault state sends nothing. With `init_fail`, it leaves that state after some runs.
        if (data.state !== states.master)
          return peer?.state === states.master || (data.state === states.fault && readings > 8);
        const mayPreempt =
          peer?.state === states.backup && !peer.nopreempt && peer.effective_priority >= data.effective_priority;
        const adverts = stats.advert_sent - (atChange[at]?.stats.advert_sent ?? 0);
        return peer?.state !== states.master && adverts >= (mayPreempt ? preemptionAdverts : 2);
      });
    };
    const read = async (): Promise<Router[]> =>
      (await Promise.all([...this.#daemons].map(([node, daemon]) => this.#routersOf(node, daemon)))).flat();
    await waitFor('keepalived ends its elections', read, isOver);
  }

  async #routersOf(node: NodeName, daemon: LabProcess): Promise<Router[]> {
    const file = this.#lab.host(node).path('/run/keepalived.json');
    rmSync(file, { force: true });
    process.kill(daemon.pid, this.#jsonSignal);
    const read = (): Router[] => {
      try {
        return JSON.parse(readFileSync(file, 'utf8')) as Router[];
      } catch {
        // The file is not complete yet.
        return [];
      }
    };
    return eventually(`keepalived writes its state on ${node}`, read, (routers) => routers.length > 0);
  }
}
