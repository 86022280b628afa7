#!/bin/sh
# mount-disk.sh FILE DISK LAYERS ROOT: mounts the ext4 in FILE on DISK, and its overlay of LAYERS on ROOT. It replaces earlier mounts.
set -eu
file=$1 disk=$2 layers=$3 root=$4
if old=$(findmnt --noheadings --output SOURCE --mountpoint "$disk"); then
	# An open file can keep the old device alive, whose cached blocks would later overwrite newer ones.
	blockdev --flushbufs "$old"
	umount --lazy "$root" "$disk"
fi
mkdir -p "$disk" "$root"
device=$(losetup --find --show "$file")
# The kernel detaches a mounted device when its last mount ends.
trap 'losetup --detach "$device"' EXIT
# By default, ext4 hides a missing fsync: it commits every 5 s, and writes a file's data when the file replaces another one.
mount -t ext4 -o commit=600,noauto_da_alloc,noinit_itable "$device" "$disk"
# On a full disk, the overlay would be read-only.
rm -f "$disk/ballast"
mkdir -p "$disk/upper" "$disk/work"
sync "$disk"
mount -t overlay -o "lowerdir=$layers,upperdir=$disk/upper,workdir=$disk/work" overlay "$root"
