/**
 * The same small cluster in both modes, on the virtual pair: the resources `data` and `web` run together on node1, and
 * each node can fence the other. The tests of this folder do something to it, and read what an operator would see.
 */
import { expect } from 'vitest';
import type { NodeName } from '../../compatibility/differential/story.ts';
import { crm, pairbeat } from '../../compatibility/differential/virtual/commands.ts';
import { nodeNames, type VirtualPair, withVirtualPair } from '../../compatibility/differential/virtual/pair.ts';

export const modes = ['haresources', 'crm'] as const;
export type Mode = (typeof modes)[number];

export interface SiteOptions {
  readonly hasFencing?: boolean;
  readonly witness?: 'etcd' | 'qnetd';
  /** By default, a pair with a witness has watchdogs. */
  readonly hasWatchdog?: boolean;
  /** Changes the machines before their services start. */
  readonly prepare?: (pair: VirtualPair) => void;
  /** Further lines of the crm configuration. */
  readonly more?: readonly string[];
}

export const primitive = (id: string): string => `primitive ${id} ocf:test:Recorder op monitor interval=2s`;

const baseTimers = ['realtime off', 'keepalive 500ms', 'deadtime 2000ms', 'warntime 1500ms', 'initdead 4000ms'];

const addresses = { etcd: 'https://witness.example:2379', qnetd: 'witness.example' };

/** Long enough for a failover with fencing, and for the repeated attempts after a failure. */
const settleMs = 20_000;

export function withSite<Value>(mode: Mode, options: SiteOptions, use: (site: Site) => Promise<Value>): Promise<Value> {
  const { hasFencing = true, more = [], witness, hasWatchdog = witness !== undefined } = options;
  const timers = [...baseTimers, ...(hasWatchdog ? ['watchdog /dev/watchdog'] : [])];
  const arbitration =
    witness === undefined ? 'fence_delay 1000ms' : `witness ${witness} ${addresses[witness]} name=site`;
  const pairbeatConf = `${arbitration}\nfence_probe_interval 5\nalert_mail ops@example.com\n`;
  const texts =
    mode === 'crm'
      ? { timing: [...timers, 'crm respawn'].join('\n'), haresources: '', pairbeatConf, autoFailback: 'legacy' }
      : {
          timing: [...timers, ...(hasFencing ? ['stonith_host * fence_strip ip=strip'] : [])].join('\n'),
          haresources: 'node1 OCF::Recorder::data OCF::Recorder::web\n',
          pairbeatConf: `${pairbeatConf}monitor_interval 2\n`,
        };
  const configuration = [
    hasFencing ? 'primitive strip stonith:fence_strip params pcmk_host_list="node1 node2"' : '',
    `property stonith-enabled=${hasFencing}`,
    ...[primitive('data'), primitive('web'), 'group service data web', 'location home service 50: node1', ...more],
  ];
  return withVirtualPair(texts, async (pair) => {
    const site = new Site(mode, pair);
    options.prepare?.(pair);
    await pair.start(...nodeNames);
    await pair.pass(5000);
    if (mode === 'crm') await site.crm('-F configure', `${configuration.join('\n')}\ncommit\n`);
    await pair.pass(5000);
    expect(site.nodesRunning('web'), pair.log).toEqual(['node1']);
    return use(site);
  });
}

export class Site {
  readonly mode: Mode;
  readonly pair: VirtualPair;
  /** The name by which commands and `/primary` know the group of `data` and `web`. */
  readonly group: string;

  constructor(mode: Mode, pair: VirtualPair) {
    this.mode = mode;
    this.pair = pair;
    this.group = mode === 'crm' ? 'service' : 'OCF::Recorder::data';
  }

  /** Runs a crm command on node1, which must succeed. */
  async crm(line: string, input = ''): Promise<string> {
    const result = await crm(this.pair, 'node1', line.split(' '), input);
    expect(result.code, `crm ${line}: ${result.error}`).toBe(0);
    return result.out;
  }

  /** Runs a pairbeat command, which must succeed. */
  async pairbeat(line: string, node: NodeName = 'node1'): Promise<string> {
    const result = await pairbeat(this.pair, node, ...line.split(' '));
    expect(result.code, `pairbeat ${line}: ${result.error}`).toBe(0);
    return result.out;
  }

  /** Kills a resource, and makes each later start on that node fail. */
  breakResource(node: NodeName, resource: string): void {
    this.pair.fail(node, resource, 'start');
    this.pair.machines[node].running.delete(resource);
  }

  /** Returns where the resource really runs, according to its agent. */
  nodesRunning(resource: string): NodeName[] {
    return nodeNames.filter((node) => this.pair.machines[node].running.has(resource));
  }

  settle(): Promise<void> {
    return this.pair.pass(settleMs);
  }
}
