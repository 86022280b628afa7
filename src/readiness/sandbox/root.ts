/** Replaces the root of this mount namespace by overlays of the host's file systems, whose writes stay in memory. */
import * as fs from 'node:fs';
import { O_PATH } from '../../io/files/plain-file.ts';
import { bindReadOnly, call, mount, mountFlags } from './calls.ts';
import type { Order } from './order.ts';

/** Only this namespace sees the mount there, so no folder is created on the host, and none can be left behind. */
const stage = '/sys';
const root = `${stage}/root`;
const devices = ['null', 'zero', 'full', 'random', 'urandom', 'tty'];
/** Root may change the whole machine through these without any capability. */
const kernelSettings = ['sys', 'sysrq-trigger', 'irq', 'bus', 'fs', 'scsi', 'acpi', 'driver', 'mtrr', 'pressure'];
const globalFileSystems = [
  '/sys/kernel/config',
  '/sys/kernel/debug',
  '/sys/kernel/tracing',
  '/sys/fs/bpf',
  '/proc/sys/fs/binfmt_misc',
];
/** An overlay passes no socket. The servers of users and host names only answer questions. */
const nameServices = [
  '/run/nscd/socket',
  '/run/nslcd/socket',
  '/run/samba/winbindd/pipe',
  '/run/systemd/resolve/io.systemd.Resolve',
  '/var/lib/sss/pipes/nss',
];
const MNT_DETACH = 2;
const { readOnly, noSuid, noDevices, noExec } = mountFlags;
const copiedOptions: Readonly<Record<string, number>> = { ro: readOnly, nosuid: noSuid, noexec: noExec };

export function enterRoot({ shown, hidden, writableBytes, network, hasSystemd }: Order<unknown>): void {
  mount('tmpfs', stage, 'tmpfs', 0, `size=${writableBytes},mode=700`);
  fs.mkdirSync(root);
  for (const [at, { path, options }] of shown.entries())
    if (path === '/' || fs.existsSync(root + path)) overlay(path, options, `${stage}/${at}`);
  for (const path of hidden) ifPresent(() => mount('tmpfs', root + path, 'tmpfs', noDevices, 'size=1m,mode=755'));
  if (network === 'host') for (const path of nameServices) ifPresent(() => bindReadOnly(path, root + path));
  mountDevices(`${root}/dev`, writableBytes);
  mount('proc', `${root}/proc`, 'proc', noSuid | noDevices | noExec);
  mount('sysfs', `${root}/sys`, 'sysfs', readOnly | noSuid | noDevices | noExec);
  if (hasSystemd) mount('cgroup2', `${root}/sys/fs/cgroup`, 'cgroup2', noSuid | noDevices | noExec);
  for (const path of kernelSettings.map((name) => `${root}/proc/${name}`).filter(fs.existsSync))
    bindReadOnly(path, path);
  // Services mount these by themselves if they are absent, and no namespace separates them from the host's.
  for (const path of globalFileSystems) ifPresent(() => mount('tmpfs', root + path, 'tmpfs', readOnly));
  // These settings belong to the sandbox's own network.
  if (network !== 'host') mount('/proc/sys/net', `${root}/proc/sys/net`, '', mountFlags.bind);
  process.chdir(root);
  call('int pivot_root(str, str)', '.', '.');
  call('int umount2(str, int)', '.', MNT_DETACH);
  process.chdir('/');
}

/** Sets up a barrier whose object may be absent on this host. Any other error ends the sandbox. */
export function ifPresent(step: () => void): void {
  try {
    step();
  } catch (error) {
    if (!/^(ENOENT|ENOTDIR)$/.test((error as NodeJS.ErrnoException).code ?? '')) throw error;
  }
}

function overlay(path: string, options: readonly string[], layer: string): void {
  const lower = fs.openSync(path, O_PATH);
  try {
    const status = fs.fstatSync(lower);
    const source = `/proc/self/fd/${lower}`;
    if (!status.isDirectory()) return status.isFile() ? bindReadOnly(source, root + path) : undefined;
    for (const name of ['upper', 'work']) fs.mkdirSync(`${layer}/${name}`, { recursive: true });
    // The overlay's top folder has the attributes of the upper layer.
    fs.chownSync(`${layer}/upper`, status.uid, status.gid);
    fs.chmodSync(`${layer}/upper`, status.mode);
    const flags = options.reduce((all, option) => all | (copiedOptions[option] ?? 0), noDevices as number);
    const layers = `lowerdir=${source},upperdir=${layer}/upper,workdir=${layer}/work`;
    // A service may rename a folder that exists on the host.
    mount('overlay', root + path, 'overlay', flags, `${layers},redirect_dir=on`);
  } catch (error) {
    // Overlays refuse some file systems, such as those that ignore case. Nothing of such a one is then reachable.
    if (path === '/' || !fs.existsSync(layer) || (error as NodeJS.ErrnoException).code !== 'EINVAL') throw error;
  } finally {
    fs.closeSync(lower);
  }
}

function mountDevices(folder: string, sharedBytes: number): void {
  mount('tmpfs', folder, 'tmpfs', noSuid | noDevices, 'size=1m,mode=755');
  for (const name of devices.filter((one) => fs.existsSync(`/dev/${one}`))) {
    fs.writeFileSync(`${folder}/${name}`, '');
    bindReadOnly(`/dev/${name}`, `${folder}/${name}`);
  }
  for (const name of ['pts', 'shm']) fs.mkdirSync(`${folder}/${name}`);
  mount('devpts', `${folder}/pts`, 'devpts', noSuid | noExec, 'newinstance,ptmxmode=666,max=64');
  mount('tmpfs', `${folder}/shm`, 'tmpfs', noSuid | noDevices, `size=${sharedBytes}`);
  const links = { ptmx: 'pts/ptmx', fd: '/proc/self/fd', stdin: 'fd/0', stdout: 'fd/1', stderr: 'fd/2' };
  for (const [name, target] of Object.entries(links)) fs.symlinkSync(target, `${folder}/${name}`);
}
