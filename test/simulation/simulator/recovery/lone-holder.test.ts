/** Tests lasting faults that need more steps than a case of the matrix has. */
import { describe, expect, it } from 'vitest';
import { worstFailoverMs } from '../../../../src/core/config/runtime/lease-timing.ts';
import { conditionProblems } from '../../../../src/core/node/status/condition.ts';
import { describeWithAdvice } from '../../../../src/messages/catalogue.ts';
import type { Machine } from '../../../../src/simulator/world/machine.ts';
import type { SimulatedCase } from './cases.ts';
import { Site } from './site.ts';
import { accidentSteps } from './steps.ts';

/** Boots a pair in which node1 serves. `fenced` collects the targets of all fence attempts. */
function boot(kind: Pick<SimulatedCase, 'mode' | 'protection' | 'workload'>) {
  const site = new Site({
    state: 'healthy',
    accident: 'split',
    target: 'active',
    holder: 'active',
    endsFirst: 'accident',
    first: 'node1',
    ...kind,
  });
  const { world } = site;
  const fenced: string[] = [];
  world.addChecker({
    effect(_world, _daemon, effect) {
      if (effect.type === 'fence') fenced.push(effect.target);
    },
  });
  const serverAfter = (seconds: number): string | undefined => {
    site.wait(seconds);
    expect(world.violation).toBeUndefined();
    return site.observer.server?.name;
  };
  for (const machine of world.machines) machine.powerOn();
  expect(serverAfter(4)).toBe('node1');
  return { site, fenced, serverAfter, node1: world.machines[0], node2: world.machines[1] };
}

const unenforced = { protection: 'device-and-witness', workload: 'no-watchdog' } as const;

describe.each(['haresources', 'crm'] as const)('without a watchdog in %s mode, the holder of the vote', (mode) => {
  it('spares a peer behind a one-way link while it serves, and fences it once after a restart', () => {
    const { site, fenced, serverAfter, node1 } = boot({ mode, ...unenforced });
    site.cutLinks([node1]);
    expect([serverAfter(20), fenced]).toEqual(['node1', []]);
    accidentSteps['service-restart'](site, node1);
    expect([serverAfter(50), fenced]).toEqual(['node1', ['node2']]);
  });

  it('fences a peer that it hears once, and takes over', () => {
    const { site, fenced, serverAfter, node1, node2 } = boot({ mode, ...unenforced });
    site.cutWitness(node1);
    site.cutLinks([node2]);
    expect([serverAfter(50), fenced]).toEqual(['node2', ['node1']]);
  });

  it('starts nothing while the device fails, and stops fencing when the link works again', () => {
    const { site, fenced, serverAfter, node1, node2 } = boot({ mode, ...unenforced });
    site.cutWitness(node1);
    site.cutDevices(node2);
    const repair = site.cutLinks([node2]);
    expect(serverAfter(20)).toBeUndefined();
    repair();
    expect(serverAfter(8)).toBeDefined();
    expect(fenced.splice(0)).toContain('node1');
    serverAfter(35);
    expect(fenced).toEqual([]);
  });
});

it.each(['a split', 'a one-way link'])('two nodes in standby do not keep resetting each other in %s', (fault) => {
  const { site, fenced, serverAfter, node1, node2 } = boot({ mode: 'crm', ...unenforced });
  site.commit(node1, { standby: 'both' });
  serverAfter(3);
  site.cutLinks(fault === 'a split' ? [node1, node2] : [node1]);
  serverAfter(120);
  expect(fenced.toSorted()).toEqual(['node1', 'node2']);
});

const statusOf = ({ daemon }: Machine): string =>
  conditionProblems(daemon!.engine.node)
    .map(({ problem }) => describeWithAdvice(problem))
    .join(' ');

describe.each(['etcd', 'qnetd'] as const)('with %s, a node that may not serve', (protection) => {
  it.each([
    ['gives the vote back although it runs a replica', 'promotable', undefined, 'node1'],
    ['gives the vote back although it monitors the network', 'addresses', 'ethmonitor', 'node1'],
    ['keeps the vote for a clone that may store data', 'addresses', 'rabbitmq-cluster', undefined],
  ] as const)('%s', (_, workload, cloned, server) => {
    const { site, serverAfter, node1, node2 } = boot({ mode: 'crm', protection, workload });
    site.commit(node1, { banned: 'node2', cloned });
    serverAfter(3);
    const reconnect = site.cutWitness(node1);
    site.cutLinks();
    serverAfter(15);
    reconnect();
    expect(serverAfter(30)).toBeUndefined();
    expect([...site.world.truth.all(node2.index)]).toHaveLength(1);
    expect(serverAfter(45)).toBe(server);
    expect(statusOf(node2).includes("keeps the witness's vote, so node1 cannot start it")).toBe(server === undefined);
    site.commit(node2, { banned: undefined });
    expect(serverAfter(5)).toBe(server ?? 'node2');
  });

  it('runs its replica again if the peer is dead, and then keeps the vote for longer', () => {
    const { site, serverAfter, node1, node2 } = boot({ mode: 'crm', protection, workload: 'promotable' });
    site.commit(node1, { banned: 'node2' });
    serverAfter(3);
    const { generation } = node2.daemon!.engine.node;
    site.cutPower(node1);
    serverAfter(175);
    expect(node2.daemon!.engine.node.generation).toBe(generation + 1);
    site.commit(node2, { banned: undefined });
    expect(serverAfter(2)).toBe('node2');
  });
});

describe.each(['keeps running', 'restarts'])('an unprotected node that %s, unheard by its peer in standby,', (how) => {
  it.each([
    ['crm node online node2', 'node2'],
    ['systemctl stop heartbeat', 'node1'],
  ])('names "%s", which ends the wait', (command, server) => {
    const { site, serverAfter, node1, node2 } = boot({ mode: 'crm', protection: 'none', workload: 'service' });
    site.cutLinks([node1]);
    serverAfter(10);
    site.commit(node2, { standby: 'node2' });
    if (how === 'restarts') accidentSteps['service-restart'](site, node1);
    expect(serverAfter(20)).toBeUndefined();
    expect(statusOf(node1)).toContain(command);
    if (server === 'node2') site.commit(node2, { standby: undefined });
    else site.stopService(node2);
    expect(serverAfter(8)).toBe(server);
  });
});

describe.each(['haresources', 'crm'] as const)(
  'in %s mode, a survivor with qnetd whose processes are killed',
  (mode) => {
    function killedFor(seconds: number): ReturnType<typeof boot> {
      const pair = boot({ mode, protection: 'qnetd', workload: 'addresses' });
      pair.site.cutPower(pair.node2);
      pair.serverAfter(15);
      pair.node1.killDaemon();
      pair.node1.killHost(0);
      pair.site.wait(seconds);
      pair.node1.startDaemon();
      return pair;
    }

    it('serves again if its daemon returns at once', () => {
      expect(killedFor(1).serverAfter(20)).toBe('node1');
    });

    it('asks for a confirmation after a longer break, in which the peer may have served', () => {
      const { serverAfter, node1 } = killedFor(6);
      expect(serverAfter(25)).toBeUndefined();
      expect(statusOf(node1)).toContain('pairbeat confirm-off node2');
    });
  },
);

it.each(['etcd', 'qnetd'] as const)(
  'a node in standby passes the vote of %s on within the documented time',
  (protection) => {
    const { site, serverAfter, node1 } = boot({ mode: 'crm', protection, workload: 'addresses' });
    site.commit(node1, { standby: 'node2' });
    serverAfter(3);
    const reconnect = site.cutWitness(node1);
    site.cutLinks();
    expect(serverAfter(5)).toBeUndefined();
    reconnect();
    const returnMs = 3 * 2000 + worstFailoverMs(2000, { kind: 'lifetime' }, protection === 'etcd');
    expect(serverAfter(site.observer.boundUs / 1e6 + returnMs / 1000 - 5)).toBe('node1');
  },
);

it('sends at most four datagrams for each keepalive on a link that works in one direction', () => {
  const { site, serverAfter, node1 } = boot({ mode: 'haresources', protection: 'etcd', workload: 'addresses' });
  site.cutLinks([node1]);
  serverAfter(10);
  accidentSteps['service-restart'](site, node1);
  serverAfter(20);
  const sent = new Map<string, number>();
  site.world.addChecker({
    stepped(_world, { machine }, _event, effects) {
      for (const effect of effects.filter((each) => each.type === 'transmit')) {
        const path = `${machine.name} ${effect.link} ${effect.to}`;
        sent.set(path, (sent.get(path) ?? 0) + 1);
      }
    },
  });
  const keepalives = 20;
  serverAfter((keepalives * site.world.setup.keepaliveMs) / 1000);
  expect(Math.max(...sent.values())).toBeGreaterThanOrEqual(keepalives);
  expect(Math.max(...sent.values())).toBeLessThanOrEqual(4 * keepalives);
});
