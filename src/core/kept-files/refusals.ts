/** The paths that `pairbeat add files` never copies. */
import { isWithin } from './entries.ts';

export type PathRefusal = 'malformed' | 'wide' | 'host' | 'cluster' | 'system' | 'data';

const under = (folder: string, names: string): string[] => names.split(/\s+/).map((name) => `${folder}/${name}`);

/** A path is refused if it is one of these, lies in one, or contains one. */
const refused: readonly (readonly [PathRefusal, readonly string[]])[] = [
  [
    'cluster',
    [
      ...under('/etc', 'ha.d heartbeat default/heartbeat default/sbd corosync postgresql systemd'),
      ...under('/var/lib', 'heartbeat pacemaker'),
    ],
  ],
  [
    'host',
    under(
      '/etc',
      `hostname hosts machine-id passwd shadow group gshadow subuid subgid fstab crypttab mtab lvm mdadm network netplan
      NetworkManager sysconfig/network-scripts iscsi/initiatorname.iscsi krb5.keytab ssh/ssh_host_`,
    ),
  ],
  [
    'system',
    [
      ...under('', 'proc sys dev run boot bin sbin lib lib64'),
      ...under('/usr', 'bin sbin lib lib64 libexec local/lib/node_modules'),
      ...under('/var', 'run lock log cache spool lib/dpkg lib/rpm lib/systemd lib/dbus'),
    ],
  ],
  ['data', under('/var/lib', 'postgresql pgsql mysql redis mongodb etcd docker containers libvirt')],
];

/** `clusterFolders` are the directories of this node, which may be others than the usual ones. */
export function refusalOf(path: string, clusterFolders: readonly string[]): PathRefusal | undefined {
  if (!/^(\/(?!\.\.?(\/|$))[^/\p{Cc}]+)*\/?$/u.test(path) || /^$|.\/$/.test(path) || path.length > 200)
    return 'malformed';
  if (path.lastIndexOf('/') === 0) return 'wide';
  if (/\/ssh_host_[^/]*$/.test(path)) return 'host';
  const overlaps = (other: string): boolean => isWithin(other, path) || isWithin(path, other);
  return clusterFolders.some(overlaps) ? 'cluster' : refused.find(([, paths]) => paths.some(overlaps))?.[0];
}

/** Recognizes a database by the name or the first bytes of a file. NSS keeps certificates in SQLite. */
export const isDatabaseFile = (name: string, start: string): boolean =>
  /(^|\/)(PG_VERSION|ibdata1|aria_log_control|WiredTiger|dump\.rdb|data\.mdb)$/.test(name) ||
  (start.startsWith('SQLite format 3\0') && !/(^|\/)(cert9|key4)\.db$/.test(name));
