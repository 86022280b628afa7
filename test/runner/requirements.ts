/** What suites and benchmarks need of the machine, and how the runner finds out whether it is there. */

import { spawnSync } from 'node:child_process';
import { machine } from 'node:os';
import { findCommand } from '../../src/demo/lab/enter.ts';
import {
  firstStableRelease,
  oldestRelease,
  previousRelease,
  secondStableRelease,
  whyNoRelease,
} from '../support/release-sources.ts';
import { whyNoHosts } from '../system/hosts/enter.ts';
import { whyNoKernels } from '../system/hosts/kernels/image.ts';
import { whyNoLab } from '../system/lab/program.ts';
import { whyNoHeartbeat3 } from './heartbeat3.ts';
import { describeMissing, installMissing, type SystemFiles } from './system-packages.ts';

interface Requirement {
  readonly purpose: string;
  readonly files?: SystemFiles;
  /** Returns the reason why the requirement is not met although its files exist. */
  readonly whyNot?: () => string | undefined;
}

const labFiles: SystemFiles = {
  ip: 'iproute2',
  nft: 'nftables',
  unshare: 'util-linux',
  nsenter: 'util-linux',
  setpriv: 'util-linux',
  mount: 'mount',
  hostname: 'hostname',
};

const table = {
  namespaces: { purpose: 'Root, or user namespaces', files: labFiles, whyNot: whyNoLab },
  root: {
    purpose: 'Root, for loop devices and the users of servers',
    whyNot: () => (process.getuid?.() === 0 ? undefined : 'the tests need root'),
  },
  hosts: {
    purpose: "Root, loop devices and a Debian mirror, for hosts with systemd and Pairbeat's package",
    files: {
      ...labFiles,
      'mkfs.ext4': 'e2fsprogs',
      debootstrap: 'debootstrap',
      'dpkg-buildpackage': 'dpkg-dev',
      dh: 'debhelper',
    },
    whyNot: whyNoHosts,
  },
  kernels: { purpose: 'An x86-64 machine with /dev/net/tun, for hosts with their own kernels', whyNot: whyNoKernels },
  rpm: { purpose: 'The tools that build and check an RPM', files: { rpmbuild: 'rpm', rpmlint: 'rpmlint' } },
  signing: {
    purpose: 'The tools that build, index and sign a release',
    files: {
      'dpkg-buildpackage': 'dpkg-dev',
      dh: 'debhelper',
      'apt-ftparchive': 'apt-utils',
      gpg: 'gpg',
      'gpg-agent': 'gpg-agent',
      rpmsign: 'rpm',
      createrepo_c: 'createrepo-c',
      curl: 'curl',
      git: 'git',
    },
  },
  compiler: {
    purpose: 'A C compiler, for the simulated watchdog',
    files: { gcc: 'gcc', '/usr/include/unistd.h': 'libc6-dev' },
  },
  conda: {
    purpose: 'micromamba, which fetches actionlint, and other versions of Node.js and PostgreSQL',
    whyNot: () => (findCommand('micromamba') === undefined ? 'micromamba is missing' : undefined),
  },
  binfmt: {
    purpose: 'Linux 6.7 or newer, where a user namespace can have its own emulators',
    files: { '/usr/aarch64-linux-gnu/lib/libatomic.so.1': 'libatomic1-arm64-cross' },
    whyNot: () =>
      spawnSync('unshare', ['--map-root-user', '--mount', 'mount', '-t', 'binfmt_misc', 'none', '/mnt']).status === 0
        ? undefined
        : 'a user namespace cannot mount binfmt_misc here',
  },
  history: {
    purpose: 'A git clone that has the earlier releases',
    whyNot: () =>
      [previousRelease, secondStableRelease, firstStableRelease, oldestRelease].map(whyNoRelease).find(Boolean),
  },
  heartbeat: { purpose: 'Heartbeat 3, which the runner unpacks without installing it', whyNot: whyNoHeartbeat3 },
  utilities: {
    purpose: 'Common commands and shells',
    files: {
      ps: 'procps',
      strace: 'strace',
      ping: 'iputils-ping',
      openssl: 'openssl',
      perl: 'perl-base',
      groff: 'groff-base',
      fish: 'fish',
      zsh: 'zsh',
    },
  },
  agents: {
    purpose: "The distribution's resource agents",
    files: {
      '/usr/lib/ocf/resource.d/heartbeat/Dummy': 'resource-agents',
      '/usr/lib/ocf/resource.d/pacemaker/Dummy': 'pacemaker-resource-agents',
    },
  },
  witnesses: {
    purpose: 'The witness servers',
    files: { etcd: 'etcd-server', 'corosync-qnetd': 'corosync-qnetd', certutil: 'libnss3-tools' },
  },
  chromium: {
    purpose: 'A browser; the variable CHROMIUM names another build',
    files: process.env['CHROMIUM'] ? {} : { chromium: 'chromium' },
  },
  ipmi: {
    purpose: 'A BMC simulator and its fence agents',
    files: { ipmi_sim: 'openipmi', ipmitool: 'ipmitool', fence_ipmilan: 'fence-agents', stonith: 'cluster-glue' },
  },
  services: {
    purpose: 'The servers that the recipes and the stock agents manage',
    files: {
      nginx: 'nginx-light',
      haproxy: 'haproxy',
      ldirectord: 'ldirectord',
      pg_ctlcluster: 'postgresql',
      pgpool: 'pgpool2',
      mariadbd: 'mariadb-server',
      'redis-server': 'redis-server',
      drbdadm: 'drbd-utils',
      fuser: 'psmisc',
      'mkfs.ext4': 'e2fsprogs',
      modprobe: 'kmod',
      xmllint: 'libxml2-utils',
    },
  },
  crm_simulate: {
    purpose: "Pacemaker's scheduler",
    files: { crm_simulate: 'pacemaker-cli-utils', '/usr/bin/time': 'time' },
  },
  pacemaker: {
    purpose: 'Pacemaker and Corosync',
    files: { corosync: 'corosync', pacemakerd: 'pacemaker', crm_mon: 'pacemaker-cli-utils' },
  },
  faketime: {
    purpose: 'A library that changes the wall clock of one process',
    files: { [`/usr/lib/${machine()}-linux-gnu/faketime/libfaketimeMT.so.1`]: 'libfaketime' },
  },
  keepalived: { purpose: 'keepalived', files: { keepalived: 'keepalived' } },
  qemu: {
    purpose: 'Virtual machines and their disks',
    files: {
      'qemu-system-x86_64': 'qemu-system-x86',
      'qemu-img': 'qemu-utils',
      mke2fs: 'e2fsprogs',
      cpio: 'cpio',
      xz: 'xz-utils',
      zstd: 'zstd',
    },
  },
} satisfies Record<string, Requirement>;

export type RequirementName = keyof typeof table;
export const requirements: Readonly<Record<RequirementName, Requirement>> = table;

/** These options have the same meaning in every program that has them. */
const optionNeeds = new Map<string, readonly RequirementName[]>([
  ['--peers', ['keepalived', 'heartbeat']],
  ['--pacemaker', ['pacemaker']],
  ['--witness', ['witnesses']],
]);

export function requirementsOfOptions(args: readonly string[]): RequirementName[] {
  return args.flatMap((arg) => optionNeeds.get(arg.replace(/=.*/, '')) ?? []);
}

export function installRequirements(names: readonly RequirementName[]): Promise<void> {
  return installMissing(filesOf(names));
}

/** Returns the reason why this machine does not meet the requirements, if there is one. */
export function whyUnmet(names: readonly RequirementName[]): string | undefined {
  return describeMissing(filesOf(names)) ?? names.map((name) => requirements[name].whyNot?.()).find(Boolean);
}

function filesOf(names: readonly RequirementName[]): SystemFiles {
  return Object.assign({}, ...names.map((name) => requirements[name].files));
}
