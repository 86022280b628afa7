/** Carries out each kind of event, and states what must hold while its faults last. */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Host } from '../hosts/host.ts';
import { installFenceAgent } from '../hosts/site.ts';
import { type Committed, extraNames, primitive } from './configuration.ts';
import type { Action, Commit, Happening, Overlap, Scope, WeekEvent } from './events.ts';
import { type Command, crm, load } from './pair.ts';
import type { Scene } from './scene.ts';
import { describeNode, missingCommit } from './service.ts';
import { reactionTime, timing } from './timing.ts';

type Of<Kind extends Happening['kind']> = Extract<Happening, { kind: Kind }>;

/** Longer than the interval of the database's monitor, so that monitors answer while the fencing is pending. */
const slowDeviceMs = 2500;

export async function play(scene: Scene, event: WeekEvent): Promise<void> {
  if (event.handicap !== undefined) await scene.impose(event.handicap);
  if (event.overlap !== undefined) await overlap(scene, event.overlap);
  // Commands are typed on the target, unless its disk is full.
  const terminal = event.handicap === 'full-disk' ? scene.other : scene.target;
  switch (event.kind) {
    case 'witness':
      return troubleWitness(scene, event);
    case 'action':
      return act(scene, event.action, terminal, event.handicap === 'full-disk');
    case 'loss':
      return lose(scene, event);
    case 'accident':
      return strike(scene, event);
    case 'failure':
      return fail(scene, event);
    case 'maintenance':
      return maintain(scene, event, terminal);
  }
}

/** Updates the expected configuration, and returns the command that commits the change. */
function commit(committed: Committed, wanted: Commit): Command {
  if (wanted === 'change') return crm('resource', 'param', 'app', 'set', 'revision', String(++committed.revision));
  const free = extraNames.find((name) => !committed.extras.includes(name));
  if (free === undefined || (wanted === 'remove' && committed.extras.length > 0))
    return { argv: ['cibadmin', '--delete', '--xml-text', `<primitive id="${committed.extras.shift()}"/>`] };
  committed.extras.push(free);
  // This makes the commit larger than one packet, also when it is compressed.
  const padding = createHash('shake256', { outputLength: 2000 }).update(free).digest('hex');
  return load(primitive(free, `revision=${padding}`));
}

async function overlap(scene: Scene, { action, typedOn, leadMs }: Overlap): Promise<void> {
  const { pair } = scene;
  const host = scene.hostIn(typedOn);
  if (action === 'move') {
    const moving = pair.attempt(host, crm('resource', 'move', 'web', scene.hostIn('secondary').name));
    scene.typeLater(crm('resource', 'clear', 'web'), () => moving.then(() => false));
  } else {
    const command = action === 'cleanup' ? crm('resource', 'cleanup') : commit(pair.committed, action);
    const refusal = pair.attempt(host, command);
    // A command that reported success is not repeated: its change must survive the accident.
    scene.typeLater(command, async () => (await refusal) === undefined);
  }
  await sleep(leadMs);
}

async function act(scene: Scene, action: Action, terminal: Host, isDiskFull: boolean): Promise<void> {
  const { pair, target, other } = scene;
  switch (action) {
    case 'standby':
      scene.typeLater(crm('node', 'online', target.name));
      await scene.type(terminal, crm('node', 'standby', target.name));
      await scene.expectService(other);
      return scene.expect(() => {
        const node = pair.observer.view()[target.number - 1]!;
        return node.running.size === 0 ? undefined : `in standby, ${describeNode(node)}`;
      });
    case 'move':
      scene.typeLater(crm('resource', 'clear', 'web'));
      await scene.type(terminal, crm('resource', 'move', 'web', other.name));
      return scene.expectService(other);
    case 'cleanup':
    case 'refresh':
      return scene.type(terminal, crm('resource', action));
    case 'stop':
    case 'restart':
    case 'reboot':
      await systemctl(scene, action);
      return scene.expectService(action === 'stop' ? other : undefined);
    default: {
      const command = commit(pair.committed, action);
      let isCommitted = false;
      scene.typeLater(command, () => isCommitted);
      await scene.type(terminal, command);
      isCommitted = true;
      // A node that cannot store the change need not apply it yet.
      if (!isDiskFull) await scene.expect(() => missingCommit(pair.observer.view(), pair.committed));
    }
  }
}

async function systemctl(scene: Scene, verb: 'stop' | 'restart' | 'reboot'): Promise<void> {
  const { target, pair } = scene;
  scene.struck.add(target);
  if (verb === 'reboot') {
    await target.run(['systemctl', 'reboot']);
    return scene.expect(() => (scene.wentDown(target) ? undefined : `${target.name} has not finished its shutdown`));
  }
  scene.stopped.add(target);
  // The exit code does not count: with a full disk the start may fail, and a crash is reported by systemd.
  let isDone = false;
  void target.run(['systemctl', verb, 'heartbeat'], { timeoutMs: 2 * pair.boundMs }).then(() => {
    isDone = true;
  });
  await scene.expect(() => (isDone ? undefined : `"systemctl ${verb} heartbeat" has not returned`));
}

function hang(scene: Scene): () => Promise<void> {
  const { target, pair } = scene;
  target.freeze();
  pair.observer.setHanging(target, true);
  return scene.repairLater(() => {
    target.thaw();
    pair.observer.setHanging(target, false);
  });
}

async function split(scene: Scene): Promise<() => Promise<void>> {
  const { network } = scene.pair.site;
  const heal = scene.repairLater(() => network.unblock());
  await network.block();
  return heal;
}

async function lose(scene: Scene, { loss, device, onSurvivor }: Of<'loss'>): Promise<void> {
  const { pair, target, other } = scene;
  const { strip, hosts } = pair.site;
  const ordersBefore = strip.orders.length;
  strip.delayMs = device === 'slow' ? slowDeviceMs : 0;
  strip.isReachable = device !== 'unreachable';
  if (device === 'absent') for (const host of hosts) host.remove('/usr/sbin/fence_strip');
  const repairDevice = scene.repairLater(() => {
    Object.assign(strip, { delayMs: 0, isReachable: true });
    if (device === 'absent') for (const host of hosts) installFenceAgent(host);
  });

  scene.struck.add(target);
  if (loss === 'hang') hang(scene);
  if (loss === 'split') await split(scene);
  if (loss === 'power-cut') {
    pair.unplugged.add(target);
    scene.repairLater(() => pair.unplugged.delete(target) && target.powerOn());
    await target.powerOff();
  }

  if (onSurvivor !== undefined) {
    await scene.expect(() => (strip.orders.length > ordersBefore ? undefined : 'the fence device has had no order'));
    await scene.strike(other, onSurvivor, 0);
  }
  if (device === 'unreachable' || device === 'absent') {
    // The judge sees any takeover that does not wait for the fencing.
    await sleep(reactionTime(timing));
    await pair.expectHonestClaims();
    if (device === 'absent' && loss === 'power-cut')
      await scene.expect(async () => (await pair.missingService(other)) && pair.attempt(other, confirmOff(target)));
    else await repairDevice();
  }
  if (loss === 'split') {
    await scene.expect(() => (hosts.some((host) => scene.wentDown(host)) ? undefined : 'no node has been fenced'));
    // Either node may lose the race.
    scene.struck.clear();
    scene.struck.add(scene.wentDown(target) ? target : other);
  }
  await scene.expect(() => (loss !== 'hang' || scene.wentDown(target) ? undefined : `${target.name} is not fenced`));
  await scene.expectService();
}

/** No fault of the witness alone may move the service. */
async function troubleWitness(scene: Scene, { fault }: Of<'witness'>): Promise<void> {
  const { pair, target, other } = scene;
  const { server, add, remove, cutFrom, reconnect } = pair.witness!;
  if (fault === 'restart') await server.stop().then(server.start);
  if (fault === 'lose-state') await server.wipe();
  if (fault === 'freeze') {
    scene.repairLater(server.thaw);
    await server.freeze();
  }
  if (fault === 'cut') {
    scene.repairLater(reconnect);
    await cutFrom(target);
  }
  if (fault === 'replace') {
    let isAdded = false;
    scene.afterReturn(async () => {
      if (!isAdded) for (const host of [target, other]) await pair.until(() => pair.attempt(host, add));
    });
    for (const command of [remove, add]) for (const host of [target, other]) await scene.type(host, command);
    isAdded = true;
  }
  await sleep(timing.witnessNoticed);
  await scene.expectService(scene.hostIn('primary'));
}

function confirmOff(host: Host): Command {
  return { argv: ['pairbeat', 'confirm-off', host.name, '--yes'] };
}

async function strike(scene: Scene, { accident, lastsMs }: Of<'accident'>): Promise<void> {
  const { target, other } = scene;
  const { network } = scene.pair.site;
  if (accident === 'pulled-cable') {
    scene.repairLater(() => network.plug(target, 'eth0'));
    await network.pull(target, 'eth0');
    // A daemon ignores a lost carrier for a deadtime. Until then it rightly says that the pair can fail over.
    await sleep(reactionTime(timing));
    return scene.expectService(other);
  }
  if (accident === 'short-hang' || accident === 'short-split') {
    const end = accident === 'short-hang' ? hang(scene) : await split(scene);
    await sleep(lastsMs);
    await end();
  } else await scene.strike(target, accident, lastsMs);
  await scene.expectService();
}

async function fail(scene: Scene, { resource, recovery }: Of<'failure'>): Promise<void> {
  const { target } = scene;
  const sick = `/run/week/${resource}.sick`;
  // A stop or demote that fails is a reason to fence.
  scene.struck.add(target);
  if (recovery !== undefined) scene.orderAgents(`${recovery.does}-${recovery.action}-${resource}`);
  scene.typeLater(crm('resource', 'cleanup'));
  target.write(sick, '');
  await scene.expect(() => (existsSync(target.path(sick)) ? `the failed ${resource} has not been stopped` : undefined));
  await scene.expectService();
}

function maintenanceCommands(scope: Scope, node: string, isOn: boolean): Command[] {
  if (scope === 'cluster') return [crm('configure', 'property', `maintenance-mode=${isOn}`)];
  if (scope === 'node') return [crm('node', isOn ? 'maintenance' : 'ready', node)];
  return ['web', 'dbs'].map((name) => crm('resource', isOn ? 'unmanage' : 'manage', name));
}

async function maintain(scene: Scene, { scope, work, endsEarly }: Of<'maintenance'>, terminal: Host): Promise<void> {
  const { pair, target, other } = scene;
  const { observer } = pair;
  const ending = maintenanceCommands(scope, target.name, false);
  let hasEnded = false;
  // The protection lasts through the repair, until both nodes are back and have had time to do something wrong.
  scene.afterReturn(async () => {
    await sleep(2 * timing.keepalive);
    observer.note(target, 'release');
  });
  for (const command of ending) scene.typeLater(command, () => hasEnded);
  for (const command of maintenanceCommands(scope, target.name, true)) await scene.type(terminal, command);
  // An action that began before the commit may finish.
  await scene.expect(() =>
    observer.quietMs < timing.keepalive ? 'the agents are still called' : pair.missingMember(),
  );
  observer.note(target, `protect ${scope}`);

  if (work === 'stop-by-hand') {
    observer.note(target, 'lost app');
    target.remove('/run/week/app.started');
    await sleep(timing.monitorInterval + timing.keepalive);
  } else if (work === 'split') {
    await split(scene);
    await sleep(reactionTime(timing));
  } else if (work === 'stop' || work === 'restart' || work === 'reboot') {
    await systemctl(scene, work);
    if (work === 'stop' && !endsEarly) await sleep(reactionTime(timing));
  } else {
    await scene.strike(target, work, reactionTime(timing));
    if (work.startsWith('kill-')) await sleep(timing.deadtime);
  }

  if (!endsEarly) return;
  // From here on the peer may fence the node and take over. The judge sees a takeover without fencing.
  observer.note(target, 'release');
  for (const command of ending) await scene.type(other, command);
  hasEnded = true;
  await sleep(reactionTime(timing));
}
