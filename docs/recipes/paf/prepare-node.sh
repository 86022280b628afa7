#!/bin/sh
# Run once on each node. Writes the settings that differ between the nodes, outside the data directory, so that a copy keeps them.
#   prepare-node.sh ADDRESS PEER NETWORK PASSWORD
# These are the service address, the other node's own address, the clients' network, and a password for replication.
set -eu
address=$1 peer=$2 network=$3 password=$4
home=/var/lib/postgresql

write() { install -o postgres -g postgres -m 0600 /dev/null "$home/$1" && cat > "$home/$1"; }

install -d -o postgres -g postgres -m 0700 "$home/paf-log"
printf '*:*:*:replicator:%s\n' "$password" | write .pgpass
# The agent recognises a replica by its application_name, which must be the node's name.
write paf-node.conf <<CONF
primary_conninfo = 'host=$address user=replicator passfile=$home/.pgpass connect_timeout=2 application_name=$(uname -n)'
hba_file = '$home/paf-hba.conf'
CONF
# Only the peer may replicate. A demoted node has the address for a moment, and must not follow itself.
write paf-hba.conf <<HBA
local all all peer
host replication replicator $peer/32 scram-sha-256
host all all $network scram-sha-256
HBA
