#!/bin/sh
# On a node whose copy is missing or behind: takes all of it from the other node, which goes on working.
#   copy-from-primary.sh ADDRESS PASSWORD    the address of the cluster, and the password for the replication
# It must not run here: say "crm node standby NODE" before, and "crm node online NODE" afterwards.
set -eu
address=$1 password=$2
home=/var/lib/postgresql
bin=$(dirname "$(printf '%s\n' /usr/lib/postgresql/*/bin/initdb | sort -V | tail -n 1)")

if runuser -u postgres -- "$bin/pg_ctl" --pgdata="$home/pair" status > /dev/null 2>&1; then
  echo "PostgreSQL runs here: nothing was changed." >&2
  exit 1
fi
install -d -o postgres -g postgres -m 0700 "$home/tmp"
install -d -o postgres -g postgres /run/postgresql
printf '*:*:*:replicator:%s\n' "$password" > "$home/.pgpass"
chown postgres:postgres "$home/.pgpass"
chmod 0600 "$home/.pgpass"
rm -rf "$home/pair.new"
runuser -u postgres -- env PGPASSFILE="$home/.pgpass" \
  "$bin/pg_basebackup" --host="$address" --username=replicator --pgdata="$home/pair.new" --wal-method=stream --checkpoint=fast
rm -rf "$home/pair"
mv "$home/pair.new" "$home/pair"
# The agent leaves it where a primary has ended without a goodbye.
rm -f "$home/tmp/PGSQL.lock"
# The wrapper's record of writes that only this node had belongs to the replaced copy.
rm -f "$home/tmp/catch-up"
