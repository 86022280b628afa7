#!/usr/bin/env bash
# `npm test -- deb PACKAGE [EARLIER-PACKAGE]` installs, upgrades and removes the package on two Debian 13 hosts with systemd, which run in
# namespaces. A client sends requests all the time and records which host answers. Its lost requests are printed but do not fail the test,
# because a busy machine also loses requests.
# The script needs root. On the first run, debootstrap downloads the system into $TRY_ROOT.
set -u
cd "$(dirname "${BASH_SOURCE[0]}")/.."
new=$(realpath "${1:?npm test -- deb PACKAGE [EARLIER-PACKAGE]}")
old=$(realpath "${2:-$new}")
base=${TRY_ROOT:-/var/tmp/pairbeat-debian13}
work=$(mktemp -d /tmp/pairbeat-try-XXXXXX)
address=192.168.77.100
passed=0 failed=0
declare -A init

skip() { echo "skipped: $*"; echo '0 passed, 0 failed, 1 skipped'; rm -rf "$work"; exit 0; }
[ "$(id -u)" = 0 ] || skip 'it makes namespaces and mounts: run it as root'
for tool in debootstrap ip nsenter unshare; do command -v "$tool" >/dev/null || skip "there is no $tool here"; done

if [ ! -e "$base/ready" ]; then
	rm -rf "$base"
	debootstrap --variant=minbase --include=systemd,dbus,iproute2,nodejs trixie "$base" >"$work/debootstrap.log" ||
		skip "debootstrap failed: $(tail -n 1 "$work/debootstrap.log")"
	touch "$base/ready"
fi

tidy() {
	[ -z "${client:-}" ] || kill "$client"
	for name in "${!init[@]}"; do kill -KILL "${init[$name]}"; done
	sleep 1
	umount -l "$work"/node?/root
	ip netns del pbtry-client
	ip link del pbtry
	rm -rf "$work"
} 2>/dev/null
trap tidy EXIT

# Copies the package pairbeat into a folder, and pairbeat-crm if the same version lies beside it.
copy_packages() {
	local crm
	crm=$(dirname "$1")/pairbeat-crm_$(dpkg-deb --field "$1" Version)_all.deb
	mkdir -p "$2" && cp "$1" "$2/"
	[ ! -e "$crm" ] || cp "$crm" "$2/"
}

# Each host runs systemd as process 1 in its own namespaces. Its disk is an overlay on the shared base system.
boot() {
	local name=$1 number=$2 root=$work/$1/root
	mkdir -p "$work/$name"/{upper,work,root}
	mount -t overlay overlay -o "lowerdir=$base,upperdir=$work/$name/upper,workdir=$work/$name/work" "$root"
	mkdir -p "$root/etc/ha.d" "$root/outside"
	printf '%s\n' 'logfile /var/log/ha-log' 'keepalive 200ms' 'warntime 1' 'deadtime 3' 'initdead 8' 'bcast eth0' \
		'auto_failback off' 'node node1 node2' >"$root/etc/ha.d/ha.cf"
	echo "node1 $address/24/eth0" >"$root/etc/ha.d/haresources"
	(umask 077 && printf 'auth 1\n1 sha256 only-for-the-hosts-of-this-test\n' >"$root/etc/ha.d/authkeys")
	copy_packages "$new" "$root/srv/new"
	copy_packages "$old" "$root/srv/old"
	unshare -m -u -i -n -p -C --fork --kill-child bash -c '
		cd "$0" && hostname "$1" && echo "$1" >etc/hostname && mount --make-rprivate /
		mount -t proc proc proc && mount -t sysfs sysfs sys && mount -t cgroup2 cgroup2 sys/fs/cgroup && mount -t tmpfs tmpfs dev
		for device in null zero full random urandom tty; do touch "dev/$device"; mount --bind "/dev/$device" "dev/$device"; done
		mkdir dev/pts dev/shm && mount -t devpts devpts dev/pts -o newinstance,ptmxmode=0666 && ln -s pts/ptmx dev/ptmx
		mount -t tmpfs tmpfs run && mount -t tmpfs tmpfs tmp && pivot_root . outside && umount -l /outside
		exec env -i container=namespaces PATH=/usr/sbin:/usr/bin /lib/systemd/systemd' "$root" "$name" >"$work/$name/console" 2>&1 &
	local parent=$!
	until init[$name]=$(cat "/proc/$parent/task/$parent/children") && [ -n "${init[$name]}" ]; do sleep 0.1; done
	init[$name]=${init[$name]// /}
	ip link add "pbtry$number" type veth peer name eth0 netns "${init[$name]}"
	ip link set "pbtry$number" master pbtry up
	nsenter -t "${init[$name]}" -n sh -c "ip addr add 192.168.77.$number/24 brd + dev eth0; ip link set eth0 up; ip link set lo up"
}
on() { nsenter -t "${init[$1]}" -a "${@:2}"; }
owns() { on "$1" ip -4 -o address show eth0 | grep -q " $address/"; }
until_true() { for _ in $(seq 400); do "$@" >/dev/null 2>&1 && return; sleep 0.3; done; return 1; }
check() {
	local what=$1
	if "${@:2}"; then passed=$((passed + 1)); echo "ok      $what"; else failed=$((failed + 1)); echo "FAILED  $what"; fi
}
not() { ! "$@"; }
answerers() { grep '"event":"answers"' "$work/client" | grep -o '"mac":"[^"]*"' | sort -u | wc -l; }
one_answerer() { [ "$(answerers)" = 1 ]; }

ip link add pbtry type bridge && ip link set pbtry up
ip netns add pbtry-client
ip link add pbtryc type veth peer name eth0 netns pbtry-client
ip link set pbtryc master pbtry up
ip -n pbtry-client address add 192.168.77.9/24 dev eth0
ip -n pbtry-client link set eth0 up
boot node1 1
boot node2 2
for name in node1 node2; do until_true on "$name" systemctl is-active multi-user.target; done

for name in node1 node2; do on "$name" dpkg -i -R /srv/old | sed "s/^/        $name: /"; done
check 'after the installation node1 has the address' until_true owns node1
check 'the nodes hear each other' until_true on node2 cl_status nodestatus node1
ip netns exec pbtry-client node dist/bin/lab-probe.js eth0 "$address" 20000 >"$work/client" 2>&1 < <(sleep infinity) &
client=$!
until_true grep -q '"event":"answers"' "$work/client"
on node1 ip monitor address >"$work/changes" &
monitor=$!
for name in node1 node2; do on "$name" dpkg -i -R /srv/new | sed "s/^/        $name: /"; done
check 'an upgrade of both moves nothing' owns node1
check 'the address was there all the time' not grep -q "$address" "$work/changes"
check 'and nobody else answered for it' one_answerer
kill "$monitor"
on node1 dpkg --purge pairbeat-crm pairbeat | sed 's/^/        node1: /'
check 'a removal hands the address over' owns node2
check 'and leaves none behind' not owns node1
check 'nor a process' not on node1 sh -c 'grep -la "[p]airbeat\|[h]eartbeat" /proc/[0-9]*/cmdline'
check 'nor state, but the files of the administrator' on node1 sh -c '[ ! -e /var/lib/heartbeat ] && [ -s /etc/ha.d/ha.cf ]'
sed 's/^/        client: /' "$work/client" | tail -n 8
echo "$passed passed, $failed failed"
[ "$failed" = 0 ]
