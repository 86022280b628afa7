#!/bin/sh
# Run once on the first node. Creates a database beside Debian's own, and leaves it running so that the other node can copy it.
#   create-database.sh PASSWORD    the password for replication
set -eu
password=$1
home=/var/lib/postgresql
bin=$(dirname "$(printf '%s\n' /usr/lib/postgresql/*/bin/initdb | sort -V | tail -n 1)")

cd /
runuser -u postgres -- "$bin/initdb" --pgdata="$home/paf" --auth-local=peer --auth-host=scram-sha-256 --data-checksums
cat >> "$home/paf/postgresql.conf" <<CONF
listen_addresses = '*'
unix_socket_directories = '/run/postgresql'
logging_collector = on
log_directory = '$home/paf-log'
wal_keep_size = 256MB
wal_receiver_timeout = 5s
wal_sender_timeout = 5s
wal_retrieve_retry_interval = 1s
# With '*', pg_basebackup would count as the replica too.
synchronous_standby_names = '"node1", "node2"'
include '$home/paf-node.conf'
CONF
echo "CREATE ROLE replicator LOGIN REPLICATION PASSWORD '$password';" |
  runuser -u postgres -- "$bin/postgres" --single -D "$home/paf" -c synchronous_commit=local postgres > /dev/null
runuser -u postgres -- "$bin/pg_ctl" --pgdata="$home/paf" --log="$home/paf-log/first-start.log" start
