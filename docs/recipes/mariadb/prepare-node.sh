#!/bin/sh
# On each node, once: the agent, its part of the configuration, and the same data, with the account by which the nodes follow each other.
#   prepare-node.sh 1 PASSWORD     on the node that has the data
#   prepare-node.sh 2 ARCHIVE      on its peer, with a tar archive of the first node's prepared /var/lib/mysql
set -eu
number=$1
home=/var/lib/mysql
here=$(dirname "$0")
refuse() {
  echo "$1 Nothing was changed." >&2
  exit 1
}

case $number in
  1) password=$2 ;;
  2) tar -tf "$2" ./pair.index > /dev/null || refuse "$2 is not an archive of a prepared $home." ;;
  *) refuse 'The first argument is 1 or 2.' ;;
esac
! mariadb-admin --silent ping > /dev/null 2>&1 || refuse 'MariaDB is running. Stop it first.'
install -d -o mysql -g mysql /run/mysqld /var/log/mysql
install -D "$here/mariadb" /usr/lib/ocf/resource.d/recipe/mariadb
sed "s/NUMBER/$number/" "$here/pair.cnf" > /etc/mysql/mariadb.conf.d/90-pair.cnf

if [ "$number" = 2 ]; then
  if [ -n "$(ls -A $home)" ]; then
    kept=$home.before-pair-$(date +%Y%m%dT%H%M%S)
    mkdir -m 700 "$kept"
    # The folder itself may be a mount point.
    find $home -mindepth 1 -maxdepth 1 -exec mv -t "$kept" {} +
    echo "The former data of this node is in $kept."
  fi
  tar -C $home -xf "$2"
  sync -f $home
  exit
fi

log=/var/log/mysql/prepare-node.log
trap '[ $? = 0 ] || echo "The database was not prepared: see $log." >&2' EXIT
[ -d $home/mysql ] || mariadb-install-db --user=mysql --datadir="$home" --skip-log-bin --skip-test-db > $log 2>&1
# The copy has these transactions too, so either node can follow the other from there.
mariadbd --user=mysql --datadir="$home" --skip-networking --rpl-semi-sync-master-enabled=OFF --silent-startup >> $log 2>&1 &
mariadb-admin --wait=60 --silent ping > /dev/null
mariadb <<SQL
CREATE OR REPLACE USER replicator@'%' IDENTIFIED BY '$password';
GRANT ALL ON *.* TO replicator@'%';
SET GLOBAL gtid_slave_pos = @@gtid_binlog_pos;
SQL
mariadb-admin shutdown
wait
