/** The actions of the Volume agent. A stop or demotion needs no configuration file, because it uses `drbdsetup`. */
import { type DrbdState, isConnected, isDiskless, isPrimary, procDrbd } from '../../src/core/volume/drbd-state.ts';
import { handlerRepeatMs, holdsWrites, repairFor, scores } from '../../src/core/volume/rules.ts';
import {
  drbdDevice,
  drbdFile,
  drbdName,
  isEncrypted,
  linkOf,
  linkText,
  markerNames,
} from '../../src/core/volume/settings.ts';
import { type AgentResult, ocf } from '../context.ts';
import { done, failed, notInstalled, notRunning } from '../define-agent.ts';
import { attach } from './attach.ts';
import { endUsers } from './end-users.ts';
import { type Instance, isDone } from './instance.ts';
import { adjustSync, mount } from './mount.ts';
import { avoidsPeer, dropSilentPeer } from './silent-peer.ts';

const retryUs = 10_000_000;
const handshakeUs = 8_000_000;
const catchUpUs = 15_000_000;
const slowCommandUs = 25_000_000;

/** A disk may appear late at boot, and a diverged peer refuses each connection, so attempts are repeated, but slowly. */
function isDue({ context, settings }: Instance, what: string): boolean {
  const last = context.memory(`volume ${settings.minor} ${what}`, () => ({ us: Number.NEGATIVE_INFINITY }));
  if (context.nowUs() - last.us < retryUs) return false;
  last.us = context.nowUs();
  return true;
}

/** Only the agent connects, because a command's attempt would compete with its own. */
async function connect(instance: Instance): Promise<void> {
  const marker = instance.marker('discard');
  const discards = marker.read() !== undefined && instance.peerScore() === scores.primary;
  marker.erase();
  await instance.link(discards ? 'discard' : 'connect');
}

/** Follows the parameters, and repairs the encryption after a flush of the kernel's tables or a change of authkeys. */
async function keepLink(instance: Instance, state: DrbdState): Promise<void> {
  const { settings, node } = instance;
  const [present, wanted] = [instance.encryptedLink(), isEncrypted(settings) ? linkText(linkOf(settings, node)) : ''];
  // A connection keeps its former addresses, which are no longer encrypted.
  if (present && wanted && present !== wanted) await instance.drbdadm('disconnect', '--force');
  // A takeover would wait for the program, so it does not run while the peer is lost.
  const isBroken = wanted !== '' && isDue(instance, 'link') && !isConnected(state) && instance.peerRuns();
  if (present !== wanted || isBroken) await instance.link();
}

async function repeatHandler(instance: Instance, state: DrbdState): Promise<void> {
  const { context, settings } = instance;
  const held = context.memory<{ sinceUs?: number | undefined }>(`volume ${settings.minor} held`, () => ({}));
  held.sinceUs = holdsWrites(state) ? (held.sinceUs ?? context.nowUs()) : undefined;
  if (held.sinceUs === undefined || context.nowUs() - held.sinceUs < 1000 * handlerRepeatMs) return;
  held.sinceUs = undefined;
  await instance.drbdadm('disconnect', '--force');
  await instance.link('connect');
}

async function repair(instance: Instance, state: DrbdState, isStart = false): Promise<void> {
  const attached = instance.marker('attached');
  if (attached.read() === undefined && state.disk === 'Diskless' && (isStart || isDue(instance, 'attach')))
    await attach(instance);
  const now = instance.state() ?? state;
  if (!isDiskless(now.disk) && attached.read() === undefined) attached.write(String(instance.context.nowUs()));
  if (isConnected(now) || isPrimary(now)) instance.marker('diverged').erase();
  // A killed command may have left these.
  if (instance.peerScore() > 0) instance.marker('force').erase();
  if (isConnected(now) || isPrimary(now)) instance.marker('discard').erase();
  await repeatHandler(instance, now);
  await dropSilentPeer(instance, now);
  const action = repairFor(now, instance.peerScore());
  if (action === 'disconnect') await instance.drbdadm('disconnect', '--force');
  else if (action === 'outdate') await instance.drbdadm(action);
  else if (action === 'connect' && (isStart || (!avoidsPeer(instance) && isDue(instance, action))))
    await connect(instance);
  else await keepLink(instance, now);
}

/** A missing disk does not fail the start, so that the status can name it and a command can replace it. */
export async function start(instance: Instance): Promise<AgentResult> {
  const { context, settings, node } = instance;
  const { minor, directory, disks } = settings;
  if (disks[node] === undefined) return { exitCode: ocf.configured, reason: `The parameter disks lacks ${node}.` };
  const version = (): string | undefined => /^version: (\S+)/.exec(context.machine.file(procDrbd).read() ?? '')?.[1];
  if (version() === undefined) await instance.run('modprobe', 'drbd');
  if (!version()?.startsWith('8.4.'))
    return notInstalled(`The kernel module drbd 8.4 is needed, but this node has ${version() ?? 'none'}.`);
  const isMounted = instance.mountOptions().length > 0;
  // A restored configuration can bring back a volume whose disk systemd has mounted since its removal.
  if (!isMounted && isDone(await instance.run('mountpoint', '-q', directory)))
    return failed(`Another file system is mounted at ${directory}.`);
  instance.writeConfiguration();
  if (instance.state() === undefined) {
    for (const name of markerNames) instance.marker(name).erase();
    const created = await instance.register();
    if (!isDone(created)) return created;
  }
  if (!isMounted && !isDone(await instance.run('chattr', '+i', directory))) {
    await instance.run('mkdir', '-p', directory);
    await instance.run('chattr', '+i', directory);
  }
  const state = instance.state();
  if (state === undefined) return failed(`DRBD does not list the device ${minor}.`);
  await repair(instance, state, true);
  await instance.publishScore();
  return done;
}

function noteMounted(instance: Instance): void {
  try {
    instance.marker('mounted').write(instance.recordedErrors());
  } catch {
    // A full /run must not fail a takeover. The next monitor tries again.
  }
}

export async function monitor(instance: Instance): Promise<AgentResult> {
  const state = instance.state();
  if (state !== undefined) {
    instance.writeConfiguration();
    if (!instance.isRegistered() && isDue(instance, 'register')) await instance.register();
    await repair(instance, state);
  }
  await instance.publishScore();
  if (state === undefined || !isPrimary(state)) return state === undefined ? notRunning : done;
  if (state.disk !== 'UpToDate' && state.peerDisk !== 'UpToDate') return failed('No disk with current data is left.');
  const options = instance.mountOptions();
  if (options.length === 0) return failed(`${instance.settings.directory} is no longer mounted.`);
  const [before, errors] = [
    Number(instance.marker('mounted').read() ?? Number.POSITIVE_INFINITY),
    Number(instance.recordedErrors()),
  ];
  if (errors < before) noteMounted(instance);
  // The status reports it, and the check of the file system needs a primary.
  if (instance.isDamaged()) return { exitCode: ocf.promoted };
  // After an error, the kernels of Debian 12 and 13 refuse all writes, but list the same options.
  if (errors > before || options.some((option) => ['ro', 'emergency_ro', 'shutdown'].includes(option)))
    return failed('The file system accepts no more writes. "journalctl -k" shows why.');
  if (!state.isSuspended) await adjustSync(instance);
  return { exitCode: ocf.promoted };
}

/** The time at which an action gives up, so that it still ends within its timeout. */
const deadlineUs = ({ context }: Instance): number => context.nowUs() + 800 * (context.timeoutMs ?? 60_000);

async function awaitState(instance: Instance, endUs: number, test: (state: DrbdState) => boolean): Promise<boolean> {
  for (let state = instance.state(); state !== undefined; state = instance.state()) {
    if (test(state)) return true;
    if (instance.context.nowUs() >= endUs) break;
    await instance.context.sleep(200);
  }
  return false;
}

async function becomePrimary(instance: Instance, before: DrbdState): Promise<AgentResult> {
  const { settings, facts, context } = instance;
  const endUs = deadlineUs(instance);
  // A promotion holds up DRBD's handshake, so a peer that has just returned connects first.
  if (instance.peerRuns() && before.peerDisk === 'DUnknown')
    await awaitState(instance, context.nowUs() + handshakeUs, isConnected);
  // A crashed primary that has returned first sends the blocks that it was writing. A failure would interrupt that.
  const isCatchingUp = (now: DrbdState): boolean =>
    isConnected(now) && !isDiskless(now.disk) && now.disk !== 'UpToDate';
  await awaitState(instance, context.nowUs() + catchUpUs, (now) => !isCatchingUp(now));
  const state = instance.state() ?? before;
  if (!instance.mayBePromoted(state)) {
    await instance.publishScore();
    return failed(`This copy may lack writes: DRBD is ${state.connection}, ${state.disk}/${state.peerDisk}.`);
  }
  // DRBD would need seconds to notice what the cluster knows already.
  if (isConnected(state) && facts?.peerIs === 'ended') await instance.drbdadm('disconnect', '--force');
  const beganUs = context.nowUs();
  const force = instance.isForced(state) ? ['--force'] : [];
  const promoted = await instance.run('drbdsetup', 'primary', String(settings.minor), ...force);
  // The kernel keeps calling a slow fence handler after the command has timed out.
  const isPending = !isDone(promoted) && context.nowUs() - beganUs >= slowCommandUs;
  return isPending && (await awaitState(instance, endUs, isPrimary)) ? done : promoted;
}

export async function promote(instance: Instance): Promise<AgentResult> {
  const state = instance.state();
  if (state === undefined) return failed('The instance is not started, so it cannot be promoted.');
  const promoted = isPrimary(state) ? done : await becomePrimary(instance, state);
  if (!isDone(promoted)) return promoted;
  instance.marker('force').erase();
  await instance.context.detach(() => instance.publishScore());
  if (instance.mountOptions().length > 0) return done;
  const mounted = await mount(instance);
  if (isDone(mounted)) noteMounted(instance);
  return mounted;
}

/** The services have stopped by now, so whatever still uses the folder is killed. Otherwise the node would be fenced. */
async function release(instance: Instance): Promise<AgentResult> {
  const { context, settings } = instance;
  const device = drbdDevice(settings.minor);
  const endUs = deadlineUs(instance);
  const isMounted = (): boolean => instance.mountOptions().length > 0;
  // A frozen file system would keep the device after its unmount, and could then no longer be thawed.
  if (isMounted() && instance.marker('mounted').read() !== undefined)
    await instance.run('fsfreeze', '--unfreeze', settings.directory);
  instance.marker('mounted').erase();
  for (;;) {
    const state = instance.state();
    if (state === undefined || !isPrimary(state)) return done;
    if (isMounted()) await instance.run('umount', '--all-targets', '--recursive', device);
    const demoted = await instance.run('drbdsetup', 'secondary', String(settings.minor));
    if (isDone(demoted) || context.nowUs() > endUs) return demoted;
    await endUsers(instance);
    await context.sleep(200);
  }
}

export async function demote(instance: Instance): Promise<AgentResult> {
  const before = instance.state();
  // Only as a primary does a diskless node refuse a peer with stale data.
  if (before !== undefined && isDiskless(before.disk) && !isConnected(before))
    await instance.drbdadm('disconnect', '--force');
  const released = await release(instance);
  // The guardian demotes when the daemon hangs, so the result must not wait for the daemon.
  await instance.context.detach(() => instance.publishScore());
  return released;
}

export async function stop(instance: Instance): Promise<AgentResult> {
  const { context, settings } = instance;
  const endUs = deadlineUs(instance);
  const released = await release(instance);
  if (!isDone(released)) return released;
  // The marker stays if the disk has failed, so that `pairbeat remove` does not keep it. A write could fail the stop.
  const last = instance.state();
  if (last !== undefined && !isDiskless(last.disk)) instance.marker('attached').erase();
  // DRBD is busy for as long as a promotion waits for the fence handler.
  while (instance.state() !== undefined) {
    const { reason } = await instance.run('drbdsetup', 'down', drbdName(settings.minor));
    if (instance.state() === undefined) break;
    if (context.nowUs() > endUs) return failed(reason ?? 'DRBD is still up.');
    await context.sleep(1000);
  }
  for (const name of markerNames) if (name !== 'attached') instance.marker(name).erase();
  try {
    context.machine.file(drbdFile(settings.minor)).erase();
  } catch {
    // A read-only /etc must not fail the stop.
  }
  await context.detach(() => instance.publishScore());
  return done;
}

/** A connection has the addresses with which it was made. The monitor makes a new one. */
export async function reload(instance: Instance): Promise<AgentResult> {
  const state = instance.state();
  if (state === undefined) return notRunning;
  if (!isConnected(state)) await instance.drbdadm('disconnect', '--force');
  instance.writeConfiguration();
  await keepLink(instance, state);
  return done;
}
