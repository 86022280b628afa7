#!/bin/sh
# add-packages.sh BASE FOLDER PACKAGE...: installs Debian packages into FOLDER/upper, an overlay of BASE. Starts and enables nothing.
# It runs in mount and pid namespaces of its own.
set -eu
base=$1 folder=$2
shift 2
root=$folder/root
mkdir "$folder/upper" "$folder/work" "$root"
mount -t overlay -o "lowerdir=$base,upperdir=$folder/upper,workdir=$folder/work" overlay "$root"
mount -t proc proc "$root/proc"
mount --rbind /dev "$root/dev"
rm -f "$root/etc/resolv.conf"
cp /etc/resolv.conf "$root/etc/"
printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d"
chmod +x "$root/usr/sbin/policy-rc.d"
wanted=$root/etc/systemd/system/multi-user.target.wants
before=$(ls "$wanted")
export DEBIAN_FRONTEND=noninteractive LC_ALL=C.UTF-8
chroot "$root" apt-get update -qq
chroot "$root" apt-get install -qq -y --no-install-recommends -o Dpkg::Options::=--force-unsafe-io "$@"
chroot "$root" apt-get clean
rm "$root/usr/sbin/policy-rc.d"
for unit in "$wanted"/*; do
	echo "$before" | grep -qxF "${unit##*/}" || rm "$unit"
done
