#!/bin/sh
# remove-cgroups.sh PID: removes the control groups of the hosts that the process PID had, and any that a killed run left behind.
# It runs in a mount namespace of its own. The kernel refuses to remove a control group that still has a process.
mount -t cgroup2 cgroup2 /mnt || exit 1
for group in /mnt/pairbeat-hosts-*; do
	owner=${group##*-}
	[ -d "$group" ] && { [ "$owner" = "$1" ] || [ ! -d "/proc/$owner" ]; } || continue
	# A process that waits for a hung disk ends only when the disk continues.
	for device in $(losetup --list --output NAME,BACK-FILE | awk -v file="/${group##*/}$" '$2 ~ file { print $1 }'); do
		mount -t ext4 "$device" /media && { fsfreeze --unfreeze /media; umount /media; }
	done 2>/dev/null
	for _ in 1 2 3 4 5 6 7 8 9 10; do
		find "$group" -depth -type d -delete 2>/dev/null && break
		sleep 0.5
	done
done
exit 0
