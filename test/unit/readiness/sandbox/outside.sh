#!/bin/bash
# Builds the "host" of one test in new namespaces, and runs the test's script there. Its root is an overlay in memory,
# so a sandbox with a broken barrier reaches only what the test has made.
# Usage: outside.sh PRODUCT NODE_MODULES NODE SCRIPT
set -eu
[ $$ = 1 ]
mount -t tmpfs -o size=400m stage /sys
mkdir /sys/upper /sys/work /sys/root
mount -t overlay -o lowerdir=/,upperdir=/sys/upper,workdir=/sys/work outside /sys/root
cd /sys/root
for folder in dev run tmp var/log usr/local; do mount -t tmpfs -o mode=755,size=400m outside $folder; done
mkdir dev/shm usr/local/sbin tmp/work run/pairbeat
for device in null:3 zero:5 full:7 random:8 urandom:9 disk:5; do mknod -m 666 "dev/${device%:*}" c 1 "${device#*:}"; done
mknod -m 666 dev/tty c 1 3
ln -s /proc/self/fd dev/fd
mount -t proc proc proc
cp -r "$1" usr/local/product
mkdir usr/local/product/node_modules
touch usr/local/sbin/node
mount --bind -o ro "$2" usr/local/product/node_modules
mount --bind -o ro "$3" usr/local/sbin/node
pivot_root . .
umount --lazy .
cd /tmp/work
mount --make-rshared /
ip link set lo up
rm -f /etc/fstab

program() { mkdir -p "${1%/*}" && rm -f "$1" && printf '#!/bin/sh\n%s\n' "$2" >"$1" && chmod 755 "$1"; }
# A real systemd would change the kernel's settings if a barrier were broken.
program /usr/lib/systemd/systemd 'mkdir -p /run/systemd; touch /run/systemd/private; exec sleep infinity'
program /usr/local/sbin/systemctl 'touch /tmp/work/systemctl-ran'
program /usr/local/sbin/systemd-run 'while [ "${1#--}" != "$1" ]; do echo "${1#--property=}" >>/tmp/work/scope; shift; done; exec "$@"'
# Usage: inside SCRIPT [OPTIONS], with the options of caller.ts as JSON.
program /usr/local/sbin/inside 'exec node /usr/local/product/dist/bin/caller.js "$@"'

eventually() { until "$@" >/dev/null 2>&1; do sleep 0.05; done; }
sleeper() { pgrep -xf 'sleep 999'; }
no_sleeper() { ! sleeper; }
# Starts a sandbox with a daemon in it, and sets $caller.
start() {
  inside 'setsid sleep 999 & wait' "$@" &
  caller=$!
  eventually sleeper
}
# The attempt is made outside too, which shows that only the sandbox stops it.
attempt() {
  local script="if ($1) >/dev/null 2>&1; then echo reached; else echo stopped; fi"
  inside "$script" "${@:2}"
  sh -c "$script"
}
# Usage: listen ADDRESS, and then `attempt "$connect"`. The address is that of Node's `listen`.
listen() {
  node -e "net.createServer((one) => one.destroy()).listen($1, () => fs.writeFileSync('listens', ''))" &
  eventually test -e listens
  connect="node -e 'net.connect($1, () => process.exit(0))'"
}
# Usage: volume FOLDER [SOURCE]. It mounts a file system with the file `data` over a folder with the file `beneath`.
volume() { mkdir -p "$1" && touch "$1/beneath" && mount -t tmpfs "${2:-volume}" "$1" && echo old >"$1/data"; }
# Sets the available memory in MiB. The file is never shorter, so a reader always finds a number.
available() {
  printf 'MemAvailable: %12d kB\n' $(($1 * 1024)) 1<>/run/meminfo
  mountpoint -q /proc/meminfo || mount --bind /run/meminfo /proc/meminfo
}
# Other programs of the machine must not end a test's sandbox.
available 4000

set +eu
eval "$4"
