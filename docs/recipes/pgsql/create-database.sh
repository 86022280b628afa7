#!/bin/sh
# On the first node, once: a database of its own beside whatever the distribution has made. It asks nothing and starts nothing.
#   create-database.sh NETWORK PASSWORD      e.g. 192.168.1.0/24, and a password for the replication
set -eu
network=$1 password=$2
home=/var/lib/postgresql
bin=$(dirname "$(printf '%s\n' /usr/lib/postgresql/*/bin/initdb | sort -V | tail -n 1)")

install -d -o postgres -g postgres -m 0700 "$home/tmp"
install -d -o postgres -g postgres /run/postgresql
runuser -u postgres -- "$bin/initdb" --pgdata="$home/pair" --auth-local=peer --auth-host=scram-sha-256 --data-checksums
cat >> "$home/pair/postgresql.conf" <<CONF
listen_addresses = '*'
unix_socket_directories = '/run/postgresql'
wal_level = replica
wal_log_hints = on
wal_keep_size = 256MB
hot_standby = on
wal_receiver_timeout = 5s
wal_sender_timeout = 5s
CONF
cat >> "$home/pair/pg_hba.conf" <<HBA
host replication replicator $network scram-sha-256
host all all $network scram-sha-256
HBA
# For the day on which this node follows the other one.
printf '*:*:*:replicator:%s\n' "$password" > "$home/.pgpass"
chown postgres:postgres "$home/.pgpass"
chmod 0600 "$home/.pgpass"
echo "CREATE ROLE replicator LOGIN REPLICATION PASSWORD '$password';" |
  runuser -u postgres -- "$bin/postgres" --single -D "$home/pair" postgres > /dev/null
