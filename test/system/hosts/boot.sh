#!/bin/sh
# boot.sh ROOT NAME SHARED BOOT_ID: pid 1 of a host's namespaces. Mounts what a kernel and an initrd provide, and becomes systemd.
set -eu
root=$1 name=$2 shared=$3 boot_id=$4
echo "$name" >/proc/sys/kernel/hostname
mount --bind "$root" "$root"
cd "$root"
mount -t proc proc proc
# With a read-only /sys, systemd leaves the devices of the real machine alone.
mount -t sysfs -o ro sysfs sys
mount -t cgroup2 cgroup2 sys/fs/cgroup
mount -t tmpfs -o mode=755 tmpfs dev
cp -a /dev/null /dev/zero /dev/full /dev/random /dev/urandom /dev/tty dev/
mkdir dev/pts dev/shm
mount -t devpts -o newinstance,ptmxmode=0666 devpts dev/pts
ln -s pts/ptmx dev/ptmx
ln -s /proc/self/fd dev/fd
mount -t tmpfs -o mode=755 tmpfs run
mount -t tmpfs tmpfs tmp
mount --bind "$shared" mnt/shared
# The kernel has one boot ID for all namespaces, but each boot of a host needs its own.
echo "$boot_id" >run/boot_id
mount --bind run/boot_id proc/sys/kernel/random/boot_id
pivot_root . outside
umount -l /outside
exec env -i container=namespaces PATH=/usr/sbin:/usr/bin /lib/systemd/systemd
