#!/bin/sh
# Replaces this node's database with a copy of the primary's. Run it while Pairbeat is stopped on this node.
#   copy-from-primary.sh PEER    the other node's own address
set -eu
peer=$1
home=/var/lib/postgresql
bin=$(dirname "$(printf '%s\n' /usr/lib/postgresql/*/bin/initdb | sort -V | tail -n 1)")

cd /
if runuser -u postgres -- "$bin/pg_isready" --quiet --host=/run/postgresql; then
  echo "PostgreSQL is running on this node. Nothing was changed." >&2
  exit 1
fi
rm -rf "$home/paf.new"
runuser -u postgres -- env PGPASSFILE="$home/.pgpass" \
  "$bin/pg_basebackup" --host="$peer" --username=replicator --pgdata="$home/paf.new" --wal-method=stream --checkpoint=fast
rm -rf "$home/paf"
mv "$home/paf.new" "$home/paf"
