/** The benchmark contender Pacemaker with Corosync, with one address and no fencing, as in its tutorials. */
import { eventually, waitTimeoutMs } from '../../src/demo/lab/expect.ts';
import type { Host } from '../../src/demo/lab/host.ts';
import type { Lab } from '../../src/demo/lab/lab.ts';
import { missingPrograms, RealPacemaker } from '../compatibility/pacemaker/real-pacemaker.ts';
import type { Contender, ContenderFactory, Timers } from './contender.ts';
import { addressCib } from './pairbeat-crm.ts';

/** The nodes' addresses on the lab's private network. */
export const places = [
  { name: 'node1', address: '192.168.1.6' },
  { name: 'node2', address: '192.168.1.8' },
];

export const pacemaker: ContenderFactory = {
  name: 'pacemaker',
  unavailable: ({ keepaliveMs }) => {
    const missing = missingPrograms();
    if (missing.length > 0) return `not installed: ${missing.join(', ')}`;
    return keepaliveMs < 100 ? 'Corosync loses its token by itself at such timers' : undefined;
  },
  create: (_lab, timers) => createPacemaker(timers),
};

/** With two nodes, corosync.conf(5) permits any `consensus` above `join`, which is 50 ms. */
const shortestConsensusMs: number = 51;

/** By default, Corosync reports a failure only after 2.2 deadtimes. This contender does so after about one. */
export const pacemakerTuned: ContenderFactory = {
  ...pacemaker,
  create: (_lab, timers) => createPacemaker(timers, shortestConsensusMs),
};

function createPacemaker({ deadtimeMs }: Timers, consensusMs?: number): Contender {
  const nodes = new Map<string, RealPacemaker>();
  const on = (host: Host, ...argv: readonly string[]): Promise<string> => nodes.get(host.name)!.run(...argv);
  return {
    name: 'pacemaker',
    start: async (host) => {
      const node = new RealPacemaker(host, deadtimeMs, consensusMs);
      nodes.set(host.name, node);
      await node.install(places, addressCib);
      await node.start();
    },
    stop: async (host) => nodes.get(host.name)?.stop(),
    standby: async (host) => void (await on(host, 'crm_standby', '-N', host.name, '-v', 'on')),
    takeBack: async (lab) => void (await on(lab.host('node1'), 'crm_standby', '-N', 'node1', '-D')),
    settled: (lab) => bothOnline(lab, on),
  };
}

export async function bothOnline(
  lab: Lab,
  on: (host: Host, ...argv: readonly string[]) => Promise<string>,
): Promise<void> {
  for (const host of lab.hosts) {
    await eventually(
      `${host.name} sees both nodes`,
      () => on(host, 'crm_mon', '-1'),
      (text) => /Online: \[ node1 node2 \]/.test(text),
      waitTimeoutMs,
    );
  }
}
