/** Once a node has the evidence for a start, it does not wait for `initdead` (10 s here) or for an operator. */
import { describe, expect, it } from 'vitest';
import { conditionProblems } from '../../../src/core/node/status/condition.ts';
import { describeWithAdvice } from '../../../src/messages/catalogue.ts';
import type { SimulatedCase } from './recovery/cases.ts';
import { Site } from './recovery/site.ts';
import { accidentSteps, stateSteps } from './recovery/steps.ts';

type Choice = Pick<SimulatedCase, 'mode' | 'protection' | 'state'>;

/** Returns a pair whose passive node has been brought into the state. */
function siteIn(choice: Choice): Site {
  const roles = { first: 'node1', holder: 'passive', target: 'active', endsFirst: 'accident' } as const;
  const site = new Site({ ...choice, ...roles, accident: 'service-restart', workload: 'addresses' });
  for (const machine of site.world.machines) machine.powerOn();
  site.wait(5);
  stateSteps[choice.state](site, site.active.other);
  site.wait(8);
  expectServer(site, 'node1');
  return site;
}

function expectServer({ world, observer }: Site, name: string | undefined): void {
  expect(world.violation).toBeUndefined();
  expect(observer.server?.name).toBe(name);
}

const firstLineOf = ({ active }: Site): string =>
  describeWithAdvice(conditionProblems(active.daemon!.engine.node)[0]!.problem);

describe.each(['haresources', 'crm'] as const)('in %s mode', (mode) => {
  describe.each([
    ['none', 'peer-stopped'],
    ['device', 'peer-stopped'],
    ['etcd', 'peer-stopped'],
    ['qnetd', 'peer-stopped'],
    ['device', 'peer-fenced'],
    ['device', 'confirmed-off'],
    ['etcd', 'confirmed-off'],
    ['qnetd', 'confirmed-off'],
  ] as const)('a lone node (%s, %s) that reaches no device and no witness', (protection, state) => {
    function loneSite(): Site {
      const site = siteIn({ mode, protection, state });
      site.cutDevices(site.active);
      site.cutWitness(site.active);
      return site;
    }

    it('keeps serving through a restart in place, and serves again after each restart of the service', () => {
      const site = loneSite();
      accidentSteps.upgrade(site, site.active);
      site.wait(30, () => site.observer.server === undefined);
      expectServer(site, 'node1');
      for (let count = 0; count < 2; count++) {
        accidentSteps['service-restart'](site, site.active);
        site.wait(3);
        expectServer(site, 'node1');
      }
    });

    it('waits for its peer after a longer stop, until the command in its status is run', () => {
      const site = loneSite();
      const start = site.stopService(site.active);
      site.wait(6);
      start();
      site.wait(8);
      expectServer(site, undefined);
      if (protection !== 'none') expect(firstLineOf(site)).toContain('pairbeat confirm-off node2');
      site.confirmOff(site.active);
      site.wait(8);
      expectServer(site, 'node1');
    });
  });

  it.each(['none', 'device', 'etcd'] as const)(
    'a carrier that was lost for a moment does not delay a takeover (%s)',
    (protection) => {
      const site = siteIn({ mode, protection, state: 'healthy' });
      for (const isOut of [true, false]) {
        site.world.network.plug([site.active.other.name], isOut);
        site.wait(0.3);
      }
      // Without protection, only a packet of the peer shows that the network works again.
      if (protection === 'none') site.wait(1);
      site.cutPower(site.active);
      site.wait(8);
      expectServer(site, 'node2');
    },
  );

  describe.each([
    ['device', 'peer-stopped'],
    ['device', 'peer-fenced'],
    ['etcd', 'peer-stopped'],
    ['qnetd', 'peer-stopped'],
  ] as const)('restarts of a lone node (%s, %s) start nothing twice', (protection, state) => {
    it.each(['node1', 'node2', 'both'])('if the peer returns while the packets of %s are lost', (senders) => {
      const site = siteIn({ mode, protection, state: 'healthy' });
      const bringBack = stateSteps[state](site, site.active.other);
      site.wait(3);
      const mend = site.cutLinks(site.world.machines.filter(({ name }) => [name, 'both'].includes(senders)));
      const start = site.stopService(site.active);
      bringBack?.();
      site.wait(1);
      start();
      site.wait(12);
      accidentSteps['service-restart'](site, site.active);
      site.wait(12);
      mend();
      site.wait(30, () => site.observer.server !== undefined);
      expect(site.world.violation).toBeUndefined();
      expect(site.observer.server).toBeDefined();
    });
  });

  it.each(['peer-stopped', 'confirmed-off'] as const)('a stall ends the evidence (%s) on a full disk too', (state) => {
    const site = siteIn({ mode, protection: 'device', state });
    site.cutDevices(site.active);
    site.active.disk.isFull = true;
    site.active.hang();
    site.wait(10);
    site.active.thaw();
    site.wait(3);
    accidentSteps['service-restart'](site, site.active);
    site.wait(5);
    expectServer(site, undefined);
  });

  it('nodes that have stopped together do not both rely on the shutdown of the other', () => {
    const site = siteIn({ mode, protection: 'device', state: 'healthy' });
    const { machines } = site.world;
    for (const { daemon } of machines) daemon?.requestStop();
    site.wait(10, () => machines.every(({ daemon }) => daemon === undefined));
    site.cutLinks();
    for (const machine of machines) machine.startDaemon();
    site.wait(15);
    expectServer(site, undefined);
  });

  it('a node without a lease names the witness in its first status line', () => {
    const site = siteIn({ mode, protection: 'etcd', state: 'healthy' });
    site.cutWitness(site.active);
    site.cutLinks();
    site.wait(20);
    expect(firstLineOf(site)).toContain('node2 is not heard, and the witness does not answer either');
  });
});
