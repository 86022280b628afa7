/**
 * The archive that a virtual machine unpacks over its image at the first boot: the contents of Pairbeat's packages, the
 * scripts in guest/, and the configuration of one suite.
 */
import { randomBytes } from 'node:crypto';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { projectRoot } from '../../support/project-root.ts';
import { must, script } from '../hosts/commands.ts';

export interface Configuration {
  /** Lines for ha.cf, in addition to those for the nodes, links, timers and fence device. */
  readonly haCf: readonly string[];
  /** In seconds. Default: 60. */
  readonly deadtime?: number;
  /** Default: true. */
  readonly hasFenceDevice?: boolean;
  /** Contents by absolute path. */
  readonly files: Readonly<Record<string, string>>;
}

/** Returns a file of docs/recipes. The machines have the recipes' names, addresses and devices, so nothing is replaced. */
export function recipeFile(path: string): string {
  return readFileSync(join(projectRoot, 'docs/recipes', path), 'utf8');
}

/** The timers are those of a very slow machine. */
const haCf = [
  'logfacility none',
  'node node1 node2',
  'ucast eth0 192.168.122.101',
  'ucast eth0 192.168.122.102',
  'bcast eth1',
  'keepalive 2',
  'initdead 600',
  'realtime off',
];
/** A fenced machine stays off, so that a case can look at the survivor alone. */
const pairbeatConf = ['fence_action off', 'fence_delay 15', 'fence_timeout 120', 'status_timeout 120'];

/** Builds the archive in `folder` and returns its path. */
export async function packPayload(folder: string, packages: readonly string[], suite: Configuration): Promise<string> {
  const tree = join(folder, 'payload');
  const write = (path: string, text: string, mode = 0o644): void => {
    mkdirSync(dirname(join(tree, path)), { recursive: true });
    writeFileSync(join(tree, path), text, { mode });
  };
  mkdirSync(tree, { recursive: true });
  for (const file of packages) await must(['dpkg-deb', '--extract', file, tree]);
  cpSync(join(projectRoot, 'test/system/kernel/guest'), join(tree, 'guest'), { recursive: true });
  write('/usr/sbin/fence_strip', readFileSync(script('fence_strip'), 'utf8'), 0o755);
  write('/etc/hosts', '127.0.0.1 localhost\n192.168.122.101 node1\n192.168.122.102 node2\n');
  write('/etc/ha.d/authkeys', `auth 1\n1 sha256 ${randomBytes(32).toString('hex')}\n`, 0o600);
  const { deadtime = 60 } = suite;
  const timers = [`warntime ${deadtime / 2}`, `deadtime ${deadtime}`];
  const fencing = suite.hasFenceDevice === false ? [] : ['stonith_host * fence_strip delay=0'];
  write('/etc/ha.d/ha.cf', `${[...haCf, ...timers, ...fencing, ...suite.haCf].join('\n')}\n`, 0o600);
  write('/etc/ha.d/pairbeat.conf', `${pairbeatConf.join('\n')}\n`);
  for (const [path, text] of Object.entries(suite.files)) write(path, text);
  await must(['tar', '--owner=0', '--group=0', '-C', tree, '-cf', `${tree}.tar`, '.']);
  return `${tree}.tar`;
}
