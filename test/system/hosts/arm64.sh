#!/bin/bash
# arm64.sh BASE EMULATION TARBALL: installs the arm64 tarball on two nodes, and moves an address. Each node is a chroot of
# the image BASE, whose only files for arm64 are its C and C++ libraries. EMULATION is the result of unpack-arm64.sh.
set -euo pipefail
# In a user namespace, the emulator is registered only for this script.
[ $$ -eq 1 ] || exec unshare --map-root-user --mount --net --pid --fork --kill-child --mount-proc "$0" "$@"
base=$1 emulation=$2 address=10.0.0.100
exec 3<"$3"
mount -t tmpfs work /mnt
mount -t tmpfs run /run
mkdir /mnt/binfmt /mnt/tarball
tar -xz --strip-components=1 -C /mnt/tarball <&3
mount -t binfmt_misc binfmt /mnt/binfmt
# The number of the machine is at byte 18 of an ELF file.
echo ":arm64:M:18:\\xb7\\x00\\x01\\x00\\x00\\x00::$emulation/qemu/usr/bin/qemu-aarch64:F" >/mnt/binfmt/register
trap '[ $? -eq 0 ] || tail -n 40 /mnt/node?/log /mnt/node?/root/var/log/ha-log >&2' EXIT

# This processor has no pointer authentication, which is slow to emulate.
environment=(PATH=/usr/sbin:/usr/bin QEMU_CPU=cortex-a72)
on() { nsenter --net="/run/netns/$1" --uts="/mnt/$1/uts" chroot "/mnt/$1/root" env -i "${environment[@]}" setsid --wait "${@:2}"; }
has_address() { [ -n "$(ip -n "$1" -o address show to $address)" ]; }
await() {
	local end=$((SECONDS + 600))
	until "$@"; do
		[ $SECONDS -lt $end ] || { echo "timed out: $*" >&2; exit 1; }
		sleep 1
	done
}

ip link add switch up type bridge
ip address add 10.0.0.9/24 dev switch
key=$(od -An -N16 -tx1 /dev/urandom | tr -d ' ')
for number in 1 2; do
	node=node$number root=/mnt/node$number/root
	mkdir -p /mnt/$node/{upper,work,root}
	mount -t overlay -o "lowerdir=$emulation/glibc:$base,upperdir=/mnt/$node/upper,workdir=/mnt/$node/work,userxattr" overlay $root
	for folder in dev proc; do mount --rbind /$folder $root/$folder; done
	mount --bind /mnt/tarball $root/srv
	touch /mnt/$node/uts
	unshare --uts=/mnt/$node/uts hostname $node
	ip netns add $node
	ip link add $node up master switch type veth peer name eth0 address 02:00:00:00:00:0$number netns $node
	ip -n $node address add 10.0.0.$number/24 dev eth0
	for device in lo eth0; do ip -n $node link set $device up; done
	nsenter --net=/run/netns/$node mount -t sysfs sysfs $root/sys
	on $node /srv/install >&2
	printf '%s\n' 'logfile /var/log/ha-log' 'node node1 node2' "ucast eth0 10.0.0.$((3 - number))" 'keepalive 2' 'deadtime 120' \
		'initdead 300' 'auto_failback off' 'realtime off' >$root/etc/ha.d/ha.cf
	echo "node1 $address/24/eth0" >$root/etc/ha.d/haresources
	(umask 077 && printf 'auth 1\n1 sha256 %s\n' "$key" >$root/etc/ha.d/authkeys)
done

# Prints the hardware address that answers the client.
answerer() {
	ip neigh flush dev switch
	(: </dev/tcp/$address/9) 2>/dev/null || true
	ip neigh show $address | awk '{ print $5 }'
}

echo "architecture $(on node1 /usr/lib/pairbeat/runtime/libexec/node -p process.arch)"
for node in node1 node2; do on $node heartbeat -f >/mnt/$node/log 2>&1 & done
await has_address node1
echo "before $(answerer)"
on node1 hb_standby >&2
await has_address node2
echo "after $(answerer)"
has_address node1 || echo 'released yes'
