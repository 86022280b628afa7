#!/bin/sh
# On each node, once: the agent, its part of the configuration, an empty database, and in it the account by which the nodes follow each other.
#   prepare-node.sh NUMBER PASSWORD      1 on one node, 2 on the other; the same password on both
set -eu
number=$1 password=$2
home=/var/lib/mysql
here=$(dirname "$0")

if [ -n "$(ls -A $home)" ]; then
  echo "$home is not empty: nothing was changed. What Debian has made there goes with: rm -rf $home/*" >&2
  exit 1
fi
install -d -o mysql -g mysql /run/mysqld /var/log/mysql
install -D "$here/mariadb" /usr/lib/ocf/resource.d/recipe/mariadb
sed "s/NUMBER/$number/" "$here/pair.cnf" > /etc/mysql/mariadb.conf.d/90-pair.cnf
log=/var/log/mysql/prepare-node.log
trap '[ $? = 0 ] || echo "The database was not prepared: see $log." >&2' EXIT
mariadb-install-db --user=mysql --datadir="$home" --skip-log-bin --skip-test-db > $log 2>&1
# Both nodes write the same first transactions, as if one had them from the other: so they can follow each other from there.
mariadbd --user=mysql --datadir="$home" --skip-networking --server-id=1 --rpl-semi-sync-master-enabled=OFF --silent-startup >> $log 2>&1 &
mariadb-admin --wait=60 --silent ping > /dev/null
mariadb <<SQL
CREATE USER replicator@'%' IDENTIFIED BY '$password';
GRANT ALL ON *.* TO replicator@'%';
SET GLOBAL gtid_slave_pos = @@gtid_binlog_pos;
SQL
mariadb-admin shutdown
wait
