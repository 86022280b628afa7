/** The parameters of the PostgreSQL agent, which its instance manager reads too. */
import type { ParameterDefinition, ParameterValues } from '../define-agent.ts';

export const parameters = {
  pgdata: { description: 'The data directory. It can be left out if the node has only one database cluster.' },
  config: { description: 'The path of postgresql.conf. Default: in /etc/postgresql, or else in the data directory.' },
  bindir: { description: "The directory of PostgreSQL's programs. Default: that of the data directory's version." },
  system_user: { description: 'The user that runs the server.', defaultValue: 'postgres' },
  replication_user: {
    description: 'The database role with which each node connects to its peer.',
    defaultValue: 'pairbeat_replication',
  },
  replication_password: { description: 'The password of that role.' },
  passfile: { description: 'A password file of the system user, instead of replication_password.' },
  hosts: {
    description:
      'The addresses for replication, as in "node1=10.0.0.1 node2=10.0.0.2". Default: those of the cluster links.',
    reloadable: true,
  },
  strict: {
    description: 'Whether commits wait while there is no replica. Otherwise the primary continues alone.',
    type: 'boolean',
    defaultValue: 'false',
    reloadable: true,
  },
  max_retained_wal: {
    description:
      'The most WAL that is kept for an absent peer, in MB, GB or TB. Beyond it, the peer needs a full copy.',
    defaultValue: '4GB',
  },
  replica_timeout: {
    description: 'The seconds for which commits wait for a replica that does not answer.',
    type: 'integer',
    defaultValue: '5',
  },
} as const satisfies Record<string, ParameterDefinition>;

export type ParameterName = keyof typeof parameters;
export type Values = ParameterValues<ParameterName>;

export function megabytesOf(size: string): number | undefined {
  const [, number, unit = 'M'] = /^(\d{1,9}) ?(?:([MGT])B)?$/i.exec(size) ?? [];
  return number === undefined ? undefined : Number(number) * 1024 ** 'MGT'.indexOf(unit.toUpperCase());
}

const entriesOf = (hosts: string): string[] => hosts.split(/\s+/).filter((entry) => entry !== '');

export const hostsOf = (hosts: string, node: string): string[] =>
  entriesOf(hosts)
    .filter((entry) => entry.toLowerCase().startsWith(`${node.toLowerCase()}=`))
    .flatMap((entry) => entry.slice(node.length + 1).split(','));

/** Returns an error message, or undefined if the values are valid. */
export function checkParameters(values: Values): string | undefined {
  const path = (['pgdata', 'config', 'bindir', 'passfile'] as const).find((name) => /^[^/]/.test(values[name]));
  if (path !== undefined) return `${path} must be a full path, not "${values[path]}".`;
  if (values.replication_password !== '' && values.passfile !== '')
    return 'Set either replication_password or passfile, not both.';
  const host = entriesOf(values.hosts).find((entry) => !/^[\w.-]+=[\w.:%-]+(,[\w.:%-]+)*$/.test(entry));
  if (host !== undefined) return `Each entry of hosts must be NODE=ADDRESS, not "${host}".`;
  const megabytes = megabytesOf(values.max_retained_wal) ?? 0;
  if (megabytes < 32 || megabytes > 2 ** 30)
    return `max_retained_wal must be a size from 32MB to 1024TB, such as 4GB, not "${values.max_retained_wal}".`;
  const seconds = Number(values.replica_timeout);
  return seconds < 1 || seconds > 3600 ? `replica_timeout must be from 1 to 3600 seconds, not ${seconds}.` : undefined;
}
