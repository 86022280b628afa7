/** The states and accidents of the recovery matrix. Each returns its repair, unless it ends by itself. */
import type { Repair } from '../../../../src/simulator/faults/fault.ts';
import { cleanUp } from '../../../../src/simulator/faults/operator.ts';
import type { Machine } from '../../../../src/simulator/world/machine.ts';
import { restartInPlace } from '../../../../src/simulator/world/restart-in-place.ts';
import { nodeNames } from '../../../../src/simulator/world/setup.ts';
import type { SimulatedCase } from './cases.ts';
import { fallbackS } from './observer.ts';
import { type Site, together } from './site.ts';

type Step = (site: Site, machine: Machine) => Repair | undefined;

function restart(site: Site, machine: Machine): undefined {
  const { daemon } = machine;
  if (daemon === undefined) return;
  restartInPlace(daemon, 700);
  site.wait(20, () => daemon.restart === undefined || (daemon.ended && machine.daemon !== undefined));
  site.wait(1.5);
}

const cutArbiters = (site: Site, machine: Machine): Repair =>
  together([site.cutWitness(machine), site.cutDevices(machine)]);

function lasting(site: Site, seconds: number, repairs: readonly Repair[]): undefined {
  site.wait(seconds);
  together(repairs)();
}

export const stateSteps: Readonly<Record<SimulatedCase['state'], Step>> = {
  healthy: () => undefined,
  standby: (site, machine) => {
    if (site.kind.mode === 'crm') {
      site.commit(machine, { standby: machine.name });
      return () => site.commitEverywhere({ standby: undefined });
    }
    site.moveFrom(machine);
    return () => machine.daemon?.command({ verb: 'takeover', scope: 'local' });
  },
  maintenance: (site, machine) => {
    const { machines, setup } = site.world;
    if (site.kind.mode === 'crm') site.commit(machine, { isInMaintenance: true });
    else {
      for (const { key } of setup.groups) machine.daemon?.command({ verb: 'unmanage', group: key, at: 'now' });
      site.observer.of(machine).isUnmanaged = true;
    }
    return () => {
      for (const each of machines) if (each.daemon?.runs) site.endMaintenance(each);
    };
  },
  'peer-stopped': (site, machine) => site.stopService(machine),
  'peer-fenced': (site, machine) => {
    machine.hang();
    site.wait(13, () => !machine.powered);
    return site.cutPower(machine);
  },
  // After a power failure of the whole site, one node returns, without its fence device and its witness.
  'confirmed-off': (site, machine) => {
    const reconnect = cutArbiters(site, machine.other);
    const powerOn = site.cutPower(machine);
    lasting(site, 2, [site.cutPower(machine.other)]);
    site.wait(9);
    site.confirmOff(machine.other);
    site.wait(6);
    return () => {
      reconnect();
      lasting(site, 4, [powerOn]);
    };
  },
  'restarted-in-place': restart,
  // The machine has booted with the previous release.
  'mixed-releases': () => undefined,
  'full-disk': (_, { disk }) => {
    disk.isFull = true;
    return () => {
      disk.isFull = false;
    };
  },
  // A pair without a witness loses its fence device instead.
  'witness-away': (site, machine) => {
    const { machines, witness } = site.world;
    const affected = site.kind.holder === 'both' ? machines : [machine];
    const repairs = affected.map((each) => (witness === undefined ? site.cutDevices(each) : site.cutWitness(each)));
    site.wait(site.kind.protection === 'device-and-witness' ? fallbackS : 4);
    return together(repairs);
  },
  'one-way-link': (site, machine) => site.cutLinks([machine.other]),
  'command-half-done': (site, machine) => {
    const { world } = site;
    site.moveFrom(machine);
    const untilUs = world.nowUs + 2_000_000;
    while (site.observer.server === machine && world.nowUs < untilUs && world.violation === undefined) site.wait(0.001);
    if (site.observer.server === machine) world.violate('recovery', 'the move does not begin');
    return undefined;
  },
};

export const accidentSteps: Readonly<Record<SimulatedCase['accident'], Step>> = {
  'power-cut': (site, machine) => site.cutPower(machine),
  hang: (_, machine) => {
    if (machine.powered) machine.hang();
    return () => machine.thaw();
  },
  split: (site) => site.cutLinks(),
  'short-isolation': (site, machine) => lasting(site, 4, [site.cutLinks(), cutArbiters(site, machine)]),
  'switch-reboot': (site) => {
    const { network, machines } = site.world;
    const cuts = [site.cutLinks(), ...machines.map((machine) => cutArbiters(site, machine))];
    network.plug(nodeNames, true);
    return lasting(site, 15, [...cuts, () => network.plug(nodeNames, false)]);
  },
  'all-killed': (site, machine) => {
    machine.killDaemon();
    machine.killHost(0);
    return lasting(site, 1, [() => machine.startDaemon()]);
  },
  'service-restart': (site, machine) => {
    const history = site.observer.of(machine);
    const { knowsPeerIsOff } = history;
    lasting(site, 0.7, [site.stopService(machine)]);
    site.observer.sample();
    // A prompt restart is no reason to wait for a peer that is known to be off.
    history.knowsPeerIsOff = knowsPeerIsOff;
    return undefined;
  },
  upgrade: (site, machine) => {
    machine.version = 'present';
    return restart(site, machine);
  },
  'pair-restart': (site, machine) => {
    for (const start of [site.stopService(machine), site.stopService(machine.other)]) lasting(site, 2, [start]);
    return undefined;
  },
  'failed-stop': (site, machine) => {
    const { world, observer } = site;
    if (observer.server === machine.other) {
      site.moveFrom(machine.other);
      site.wait(3);
    }
    for (const { key, resources } of world.setup.groups.slice(-1))
      machine.agents.broken.set(`${key}#${resources.length - 1}`, 'stop');
    site.moveFrom(machine);
    return () => cleanUp(world, machine, undefined);
  },
  'network-restart': (site, machine) => {
    const { network } = site.world;
    for (const each of [machine, machine.other]) {
      if (each !== machine) site.wait(6);
      network.setDevice(each, false);
      lasting(site, 3, [() => network.setDevice(each, true)]);
    }
    return undefined;
  },
};
