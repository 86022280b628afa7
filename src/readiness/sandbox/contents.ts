/** Prepares the files of a sandbox that has become the root, so that nothing here can reach the host. */
import {
  closeSync,
  constants,
  type Dirent,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { readStart } from '../../io/files/file-start.ts';
import { bindReadOnly, mount, mountFlags } from './calls.ts';
import { ifPresent } from './root.ts';

const entriesMax = 20_000;
const rotated = /[.-]\d+(\.\w+)?$|\.(gz|xz|zst|bz2|old)$/;

export const bootTarget: string = 'pairbeat-sandbox.target';
/** Nothing of the host's boot runs: no mounts, no device setup, no network manager and no login prompts. */
const bootTargets =
  /^(sysinit|basic|sockets|timers|paths|swap|getty|cryptsetup|multi-user|(local|remote)-fs(-pre)?|network(-online|-pre)?|time-(set|sync)|nss-(user-)?lookup)\.target\.(wants|requires|upholds)$/;
const masked = ['heartbeat.service', 'pairbeat-free-units.service', 'pairbeat-resume.service', 'tmp.mount'];
const control = '/run/systemd/system.control';
const withoutSysAdmin = '/usr/bin/setpriv --bounding-set=-sys_admin --inh-caps=-sys_admin --';
const unitFolders = ['/etc', '/usr/local/lib', '/usr/lib', '/lib', '/run'].map((base) => `${base}/systemd/system`);

/** For steps that are no barrier. */
export function attempt(step: () => void): void {
  try {
    step();
  } catch {}
}

const remove = (path: string): void => ifPresent(() => rmSync(path, { recursive: true, force: true }));

function entriesIn(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    return [];
  }
}

/** Visits what is not a folder, the upper levels first. It follows no link. */
function walk(top: string, visit: (path: string, entry: Dirent) => void): void {
  const folders = [top];
  let left = entriesMax;
  for (const folder of folders)
    for (const entry of left > 0 ? entriesIn(folder) : []) {
      left -= 1;
      if (entry.isDirectory()) folders.push(join(folder, entry.name));
      else visit(join(folder, entry.name), entry);
    }
}

const cover = (folder: string): void =>
  ifPresent(() => mount('tmpfs', folder, 'tmpfs', mountFlags.noDevices, 'size=16m,mode=755'));

export function emptyLogs(others: readonly string[]): void {
  // With `O_TRUNC`, the overlay copies the owner and the mode, but no data.
  const empty = (path: string): void =>
    attempt(() => {
      const status = lstatSync(path);
      if (status.isFile() && status.size > 0) closeSync(openSync(path, constants.O_WRONLY | constants.O_TRUNC));
    });
  cover('/var/log/journal');
  walk('/var/log', (path) => rotated.test(path) || empty(path));
  for (const path of others) empty(path);
}

/** Removes the state of the host's systemd and of its running services, and leaves a systemd that starts only its journal and its D-Bus. */
export function prepareBoot(runDir: string): void {
  for (const folder of [runDir, '/run/udev', '/run/log', '/run/user', '/run/credentials', '/run/dbus']) cover(folder);
  for (const { name } of entriesIn('/run/systemd'))
    if (!/^(system|resolve|generator(\.\w+)?)$/.test(name)) remove(`/run/systemd/${name}`);
  walk('/run', (path, entry) => {
    if ((entry.isSocket() && !path.startsWith('/run/systemd/')) || /(\.pid|\.lock|\/pid)$/.test(path))
      attempt(() => remove(path));
  });
  // The units that the host has generated stay, such as those of init scripts.
  const generated = ['', '.early', '.late'].map((suffix) => `/run/systemd/generator${suffix}`);
  // Some file systems need neither a device nor a network, such as a hypervisor's shared folder.
  remove('/etc/fstab');
  for (const folder of ['/etc/systemd/system', '/run/systemd/system', ...generated])
    for (const { name } of entriesIn(folder))
      if (/\.(mount|automount|swap)(\.|$)/.test(name)) remove(join(folder, name));
  for (const folder of [...unitFolders, ...generated])
    for (const { name } of entriesIn(folder)) if (bootTargets.test(name)) remove(join(folder, name));
  mkdirSync(control, { recursive: true });
  for (const unit of masked) symlinkSync('/dev/null', join(control, unit));
  const wanted = 'basic.target systemd-journald.service systemd-journald-dev-log.socket dbus.socket dbus.service';
  write(join(control, bootTarget), `[Unit]\nWants=${wanted}\nAfter=${wanted}\n`);
  write('/run/systemd/journald.conf.d/zz-pairbeat.conf', '[Journal]\nStorage=volatile\nReadKMsg=no\nAudit=no\n');
  withholdSysAdmin([...unitFolders, ...generated]);
}

/** systemd keeps the capability, and so can still set up `PrivateTmp=` and the like before it starts a program. */
function withholdSysAdmin(folders: readonly string[]): void {
  // With the other settings, systemd would mount a new /proc, in which the kernel's settings are writable.
  const settings = 'CapabilityBoundingSet=~CAP_SYS_ADMIN\nProtectProc=default\nProcSubset=all\nPrivatePIDs=no\n';
  for (const type of ['Service', 'Socket', 'Mount'])
    write(`${control}/${type.toLowerCase()}.d/zzz-pairbeat.conf`, `[${type}]\n${settings}`);
  // systemd applies no limit to a command with the prefix "+", or under `PermissionsStartOnly=`.
  const limit = (path: string): void => {
    const text = readStart(path, 65_536);
    const isExempt = (name: string, prefix: string): boolean =>
      prefix.includes('+') || (/^PermissionsStartOnly *= *(1|y|t|on)/m.test(text) && !/ExecStart\b/.test(name));
    const limited = text.replace(
      /^([ \t]*Exec[CRS](?!earch)\w+[ \t]*=[ \t]*)([-:+!@]*)([^-:+!@\s]\S*)( +\S+)?/gm,
      (all, name, prefix, program, next = '') =>
        isExempt(name, prefix)
          ? `${name}${prefix.replace('@', '')}${withoutSysAdmin} ${program}${prefix.includes('@') ? '' : next}`
          : all,
    );
    if (limited === text || text.includes(withoutSysAdmin)) return;
    write(`/run/systemd/limited${path}`, limited);
    bindReadOnly(`/run/systemd/limited${path}`, path);
  };
  for (const folder of folders) walk(folder, limit);
}

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, 'latin1');
}
