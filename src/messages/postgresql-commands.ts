/** The messages of `pairbeat add postgresql` and `pairbeat postgresql promote`. */
import type { MessageTable } from './template.ts';

export const postgresqlCommandMessages = {
  'postgresql-needs-root': {
    what: 'Only root can run this command.',
    advice: 'Repeat it with sudo.',
  },
  'postgresql-needs-crm': {
    what: 'Replicated PostgreSQL needs crm mode, and this pair is in haresources mode.',
    advice: 'Move to crm mode first, with "pairbeat import haresources".',
  },
  'postgresql-needs-fencing': {
    what: 'The pair has neither a fence device for each node nor a witness that watchdogs enforce.',
    meaning: 'After a network failure, both nodes could accept writes.',
    advice:
      'Run "pairbeat add fencing" (docs/configure/fencing.md), or run "pairbeat add witness" with "--watchdog auto".',
  },
  'postgresql-weak-key': {
    what: 'The key in authkeys is too weak to encrypt the messages to the peer.',
    advice: 'Change to an aes256gcm key, as docs/configure/security.md describes.',
  },
  'postgresql-node-unavailable': {
    what: '{node} is {state}.',
    meaning: 'The set-up needs both nodes online, and neither in standby nor in maintenance.',
    advice: 'Check "pairbeat status", bring the node back, and repeat the command.',
  },
  'postgresql-node-too-old': {
    what: 'The daemon or the agent host of {node} is from a release without the PostgreSQL agent.',
    advice: 'Upgrade Pairbeat on {node}, and run "systemctl restart heartbeat" there.',
  },
  'postgresql-tls-needs-replica': {
    what: '{resource} has no current replica, so its encryption cannot be tested.',
    advice: 'Repeat "pairbeat upgrade" when "pairbeat status" shows a current replica.',
  },
  'postgresql-tls-failed': {
    what: 'The replication of PostgreSQL did not work with TLS, so its former settings are restored.',
    advice: 'Correct the error in {log} on both nodes, and repeat "pairbeat upgrade".',
  },
  'postgresql-plain-clients': {
    what: 'The replication is encrypted, but the rule for clients stays, because the new one would refuse these clients of {node}: {clients}.',
    advice:
      'Reconnect them with TLS as ordinary users, or give them a rule above the marked one in {file} on both nodes. Then repeat "pairbeat upgrade".',
  },
  'postgresql-peer-not-lost': {
    what: 'This node does not report {peer} as offline, so the database was not released.',
    advice: 'Run "pairbeat resume" on the host where "pairbeat add postgresql" was typed. It restores both hosts.',
  },
  'postgresql-busy': {
    what: 'Another "pairbeat add postgresql" is running on {node}.',
    advice: 'Wait until it has ended.',
  },
  'postgresql-not-installed': {
    what: 'The server of PostgreSQL[ {version}] is not installed on {node}[, which has version {found}].',
    meaning: 'Both nodes need the same major version, 13 or later.',
    advice:
      'Install it there with "apt install postgresql[-{version}]". On Enterprise Linux, run "dnf install postgresql-server", and on the host of the command also "postgresql-setup --initdb".',
  },
  'postgresql-several-clusters': {
    what: '{node} has several PostgreSQL clusters: {clusters}.',
    advice: 'Choose one with --cluster.',
  },
  'postgresql-no-such-cluster': {
    what: '{node} has no initialized PostgreSQL cluster {cluster}.',
    advice:
      'Choose one from "pg_lsclusters" with --cluster, or create it with pg_createcluster. On Enterprise Linux, run "postgresql-setup --initdb".',
  },
  'postgresql-cluster-unusable': {
    what: 'A PostgreSQL cluster on {node} cannot be used.',
    meaning: '{reason}',
    advice: 'Remove the cause, or choose another cluster with --cluster.',
  },
  'postgresql-already-managed': {
    what: 'The resource {resource} already manages the cluster {cluster}.',
    advice:
      'If it is replicated, give its own address. If not, stop and delete that resource first. For a second database, create another cluster with pg_createcluster.',
  },
  'postgresql-is-standby': {
    what: 'The cluster {cluster} on {node} is a standby.',
    advice: 'Run the command on the node of its primary, or promote it first.',
  },
  'postgresql-peer-has-data': {
    what: 'The cluster {cluster} on {node} is in the way of the replica, and has {userData}.',
    meaning: 'Data on the peer is never overwritten.',
    advice:
      'Save what you need from it, remove it there (on Debian with "pg_dropcluster --stop"), and repeat the command.',
  },
  'postgresql-data-on-peer': {
    what: 'The data is on {node}: its cluster {cluster} has {userData}.',
    meaning: 'Data on the peer is never overwritten.',
    advice: 'Run the command on {node}.',
  },
  'postgresql-directory-occupied': {
    what: '{path} on {node} is not empty, and cannot be set aside.',
    advice: 'Move its contents away, and repeat the command.',
  },
  'postgresql-peer-lacks': {
    what: '{node} lacks {what}.',
    meaning: 'The database needs it there after a failover.',
    advice: 'Install or copy it, and repeat the command.',
  },
  'postgresql-collations-differ': {
    what: 'The database may sort text with {library} {needed}, and {node} has {found}.',
    meaning: 'After a failover, indexes could miss rows or admit duplicates.',
    advice:
      'Install the same release of the operating system on both nodes. If the server is stopped, start it for an exact check.',
  },
  'postgresql-open-rule': {
    what: 'The rule "{rule}" of {file} admits a whole network without a password.',
    meaning: 'The server now listens only on this host, and the set-up would open it to that network.',
    advice:
      "Remove the rule, or change its method to scram-sha-256. If you want this access, first set listen_addresses = '*' yourself.",
  },
  'postgresql-no-space': {
    what: '{node} has {freeMb} MB of free space for {path}, and the database needs {neededMb} MB.',
    advice: 'Free some space, and repeat the command.',
  },
  'postgresql-settings-too-large': {
    what: 'The folder of postgresql.conf is too large to send to the peer.',
    meaning: 'The limit is about 40 kB after compression.',
    advice:
      'Move files that PostgreSQL does not read out of that folder. Keep a large included file elsewhere, on both nodes.',
  },
  'postgresql-no-network': {
    what: 'The nodes have no network in common for replication.',
    meaning: '{addresses}.',
    advice: 'Give each node a permanent address that the other can reach.',
  },
  'postgresql-port-in-use': {
    what: 'Another server uses TCP port {port} on {node}.',
    advice: 'Stop it, or give the database another port in postgresql.conf.',
  },
  'postgresql-port-blocked': {
    what: '{from} cannot connect to TCP port {port} of {node}.',
    meaning: 'A firewall probably blocks the port, which replication and the clients need.',
    advice:
      'Open it on both nodes: "ufw allow {port}/tcp", or "firewall-cmd --add-port={port}/tcp" with and without --permanent.',
  },
  'postgresql-address-unsuitable': {
    what: 'The address {address} belongs to the resource {resource}, which is cloned, stopped, unmanaged or banned from a node.',
    meaning: 'It could not follow the primary.',
    advice: 'Choose another address, or change that resource.',
  },
  'postgresql-address-taken': {
    what: 'The address {address} leads to the database {resource}, but --cluster or --name means another.',
    advice: 'Leave those options out, or give a second database its own address and cluster.',
  },
  'postgresql-id-taken': {
    what: 'The configuration already has the ID {id}.',
    advice: 'Choose another name with --name.',
  },
  'postgresql-not-on-primary': {
    what: 'This node does not run the primary of {resource}.',
    meaning: 'Only the primary is known to have every write.',
    advice: 'Run the command on the node where "pairbeat status" shows {resource} as promoted.',
  },
  'postgresql-unlogged-tables': {
    what: 'The database has unlogged tables, such as {table}.',
    meaning: 'The set-up would empty them, and so would every later restart and move.',
    advice: 'Keep their rows with "ALTER TABLE ... SET LOGGED", or add --discard-unlogged.',
  },
  'postgresql-former-attributes': {
    what: 'These constraints read attributes that only the stock agent sets: {constraints}.',
    meaning: 'After the conversion, they could keep a resource stopped.',
    advice: 'Delete them first. docs/recipes/postgresql/pgpool.crm shows how to keep an address on the replica.',
  },
  'postgresql-start-options': {
    what: '{resource} starts the server with the options "{options}", which the new agent would not pass.',
    advice: 'Move them to postgresql.conf on both nodes, and remove them from the resource.',
  },
  'postgresql-options-ignored': {
    what: '--allow and --strict have no effect, because {resource} is already set up.',
    advice: 'Edit pg_hba.conf on both nodes, or run "crm resource param {resource} set strict true".',
  },
  'postgresql-not-confirmed': {
    what: 'The command was not confirmed.',
    advice: 'Answer the question on a terminal, or add --yes.',
  },
  'postgresql-interrupted': {
    what: 'The command was interrupted.',
    advice: 'Repeat it to continue.',
  },
  'postgresql-step-failed': {
    what: 'A step of the set-up failed[ on {node}].',
    meaning: '{reason}',
    advice: 'Remove the cause, and repeat the command.',
  },
  'postgresql-not-ready': {
    what: 'The database {resource} has not {goal}.',
    meaning: '{reason}',
    advice: 'See "pairbeat status" and the log of PostgreSQL on both nodes.',
  },
  'postgresql-no-such-resource': {
    what: 'No resource[ named {resource}] uses the agent ocf:pairbeat:PostgreSQL.',
    advice: '"pairbeat status" lists the resources.',
  },
  'postgresql-several-resources': {
    what: 'There are several databases: {resources}.',
    advice: 'Name one, as in "pairbeat postgresql promote RESOURCE".',
  },
  'postgresql-peer-is-primary': {
    what: '{peer} runs the primary of {resource}.',
    advice: 'To move the primary without a loss, use "pairbeat move".',
  },
  'postgresql-peer-may-be-primary': {
    what: '{peer} is not known to be off, and may run the primary of {resource}.',
    advice:
      'Bring it back. If that is impossible, switch it off, run "pairbeat confirm-off {peer}", and repeat the command.',
  },
  'postgresql-promotion-refused': {
    what: 'The copy of {resource} on this node was not promoted.',
    meaning: '{reason}',
    advice: '"pairbeat status" shows the state of both copies.',
  },
} as const satisfies MessageTable;
