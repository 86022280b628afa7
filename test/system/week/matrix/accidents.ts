/** Causes each accident of the matrix. A passing one is over when the function returns. */
import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { waitUntil } from '../../hosts/commands.ts';
import { type Host, signal } from '../../hosts/host.ts';
import { links } from '../../hosts/network.ts';
import { programs } from '../events.ts';
import { timing } from '../timing.ts';
import { cutLinks, hang, orderAgent } from './faults.ts';
import { stepTimeoutMs, type World } from './world.ts';

/** Longer than a lease, so that a node without a network gives up its resources. */
const outageMs = 2 * timing.deadtime;

export async function strike(world: World): Promise<void> {
  const { plan, site, installation, target, other } = world;
  switch (plan.accident) {
    case 'power-cut':
      return target.powerOff();
    case 'hang':
      return hang(world, target);
    case 'split':
      return cutLinks(world);
    case 'short-isolation':
      await site.network.isolate(target);
      await sleep(outageMs);
      return site.network.isolate(undefined);
    case 'switch-reboot':
      for (const host of site.hosts) for (const link of links) await site.network.pull(host, link);
      await sleep(outageMs);
      for (const link of links) await site.network.plug(other, link);
      await sleep(timing.deadtime);
      for (const link of links) await site.network.plug(target, link);
      return;
    case 'all-killed':
      return killAll(world);
    case 'service-restart':
      await world.stopService(target);
      return world.startService(target);
    case 'upgrade':
      return installation.install(target, site.packageFile);
    case 'pair-restart':
      for (const host of [target, other]) await world.stopService(host);
      for (const host of [target, other]) await world.startService(host);
      return;
    case 'failed-stop':
      return failStop(world);
    case 'network-restart':
      for (const host of [target, other]) await restartNetwork(host);
      return;
    case 'silent-name-server':
      return silenceNameServer(world);
  }
}

/** The silence has an effect only on a new connection and in a failover, so this causes both where it can. */
async function silenceNameServer(world: World): Promise<void> {
  const { installation, plan, target, other } = world;
  installation.firstNameServer.isSilent = true;
  world.repairLater(() => Object.assign(installation.firstNameServer, { isSilent: false }));
  const server = installation.serverOf(plan);
  if (server !== undefined && world.isWitnessUp && world.isInContact) {
    await server.stop().then(server.start);
    await sleep(outageMs);
    await world.untilStatus(
      other,
      'it reaches the witness',
      ({ witness }) => witness?.reachable === true && witness.cededBy === undefined,
    );
  }
  if (world.historyOf(other).isRunning) await target.powerOff();
}

/** systemd starts the daemon again. */
function killAll(world: World): void {
  const { target, installation } = world;
  const processes = target.processesOf('heartbeat.service');
  if (processes.length === 0) throw new Error(`${target.name} has no process to kill.`);
  for (const program of programs) installation.observer.note(target, `killed ${program}`);
  for (const name of ['SIGSTOP', 'SIGKILL'] as const) for (const { pid } of processes) signal(pid, name);
  world.noteEnd(target);
  world.noteStart(target);
}

/** The monitor fails, and so does the stop that follows. */
async function failStop(world: World): Promise<void> {
  const { target } = world;
  const order = orderAgent(world, 'fail-stop-app');
  world.historyOf(target).hasFailedStop = true;
  target.write('/run/week/app.sick', '');
  await waitUntil('the stop has failed', stepTimeoutMs, () => !existsSync(order));
}

/** The device, the addresses and the routes are away for a while, and systemd-networkd then restores its own. */
async function restartNetwork(host: Host): Promise<void> {
  const step = async (...argv: string[]): Promise<void> => {
    if (host.isUp) await host.run(argv);
  };
  await step('systemctl', 'stop', 'systemd-networkd.socket', 'systemd-networkd');
  await step('ip', 'link', 'delete', 'lan');
  await step('ip', '-4', 'address', 'flush', 'dev', 'eth0');
  if (host.isUp) await sleep(timing.monitorInterval + timing.keepalive);
  await step('systemctl', 'start', 'systemd-networkd');
  await waitUntil(
    `${host.name} has its network again`,
    stepTimeoutMs,
    () => !host.isUp || host.hasAddress(host.address),
  );
}
