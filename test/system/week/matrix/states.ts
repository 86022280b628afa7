/** Brings a healthy pair into each state of the matrix. A state that removes a node removes the target's peer. */
import { waitUntil } from '../../hosts/commands.ts';
import { crm } from '../pair.ts';
import { runsGroup } from './client.ts';
import { groupOf } from './configuration.ts';
import { cutLinks, fillDisk, hang, orderAgent, stopWitness } from './faults.ts';
import { stepTimeoutMs, type World } from './world.ts';

export async function enterState(world: World): Promise<void> {
  const { plan, active, passive, other } = world;
  const isCrm = plan.mode === 'crm';
  switch (plan.state) {
    case 'healthy':
    case 'mixed-releases':
      return;
    case 'standby':
      await world.type(active, isCrm ? crm('node', 'standby', active.name) : { argv: ['hb_standby'] });
      world.historyOf(active).isInStandby = isCrm;
      return waitUntil('the group has moved', stepTimeoutMs, () => runsGroup(passive, plan));
    case 'maintenance':
      world.isInMaintenance = true;
      world.historyOf(active).ranUnmanaged = isCrm;
      return world.type(
        active,
        isCrm ? crm('-w', 'maintenance', 'on') : { argv: ['pairbeat', 'unmanage', groupOf(plan)] },
      );
    case 'peer-stopped':
      return world.stopService(other);
    case 'peer-fenced':
      // Without a device, the end of the lease takes the place of the fencing.
      if (!plan.hasDevice) return other.powerOff();
      hang(world, other);
      return waitUntil(`${other.name} is fenced`, stepTimeoutMs, () => !other.isUp);
    case 'confirmed-off':
      return confirmAfterOutage(world);
    case 'restarted-in-place':
      return world.type(active, { argv: ['heartbeat', '-R'] });
    case 'full-disk':
      return fillDisk(world, passive);
    case 'witness-away':
      await stopWitness(world);
      if (world.plan.hasDevice) return awaitFallback(world);
      world.historyOf(active).hasCededVote = true;
      return world.untilStatus(
        active,
        'its peer has ceded its vote',
        ({ witness }) => witness?.cededBy === passive.name,
      );
    case 'one-way-link':
      return cutLinks(world, passive);
    case 'command-half-done':
      return beginCommand(world);
  }
}

/** The whole site loses its power, and only the target comes back. */
async function confirmAfterOutage(world: World): Promise<void> {
  const { site, target, other } = world;
  await site.both((host) => host.powerOff());
  site.strip.isReachable = false;
  world.repairLater(() => Object.assign(site.strip, { isReachable: true }));
  await stopWitness(world);
  await target.powerOn();
  await world.untilStatus(target, 'it runs', () => true);
  await world.type(target, { argv: ['pairbeat', 'confirm-off', other.name, '--yes'] });
  world.noteKnownOff(other);
}

/** Types a command on the target, and returns as soon as the group has begun to stop. */
async function beginCommand(world: World): Promise<void> {
  const { plan, target, active, passive } = world;
  orderAgent(world, 'slow', '1\n');
  const inCrmMode =
    target === active ? crm('resource', 'restart', 'web') : crm('resource', 'move', 'web', passive.name);
  void target.run(plan.mode === 'crm' ? inCrmMode.argv : [target === active ? 'hb_standby' : 'hb_takeover', '--wait']);
  await waitUntil('the command stops the group', stepTimeoutMs, () => !runsGroup(active, plan), 5);
}

async function awaitFallback(world: World): Promise<void> {
  world.hasFallenBack = true;
  await world.site.both((host) =>
    world.untilStatus(host, 'the pair relies on its fence devices', ({ witness }) => witness?.fallback === 'active'),
  );
}
