#!/bin/sh
# make-disk.sh LAYERS KERNEL FOLDER: writes FOLDER/disk, an ext4 file system with the image LAYERS and the modules of KERNEL.
# It runs in mount and pid namespaces of its own.
set -eu
layers=$1 kernel=$2 folder=$3 here=$(dirname "$0")
root=$folder/root units=$folder/root/etc/systemd/system
mkdir "$folder/upper" "$folder/work" "$root"
mount -t overlay -o "lowerdir=$layers,upperdir=$folder/upper,workdir=$folder/work" overlay "$root"
cp -a "$kernel/usr/lib/uml/modules" "$root/usr/lib/"
chroot "$root" depmod "$(ls "$kernel/usr/lib/uml/modules")"
cp -r "$here/guest" "$root/"
install -m 755 "$here/../fence_strip" "$root/usr/sbin/"
cd "$root"
mkdir -p mnt/shared etc/systemd/journald.conf.d etc/systemd/system-generators "$units/systemd-udev-trigger.service.d"
rm -rf etc/hostname usr/sbin/policy-rc.d var/lib/apt/lists/* var/cache/apt/*.bin var/cache/apt/archives/*.deb
: >etc/machine-id
: >etc/resolv.conf
printf '%s\n' '127.0.0.1 localhost' '192.168.122.101 node1' '192.168.122.102 node2' >etc/hosts
# Otherwise drbdadm reports each new installation to its makers.
[ ! -e etc/drbd.d/global_common.conf ] || sed -i 's/usage-count yes/usage-count no/' etc/drbd.d/global_common.conf

# The client keeps the console, so a power cut loses no line of the log.
printf '%s\n' '[Journal]' Storage=volatile ReadKMsg=no ForwardToConsole=yes >etc/systemd/journald.conf.d/console.conf
cat >"$units/commands.service" <<END
[Service]
Environment=HOME=/root LANG=C.UTF-8
ExecStart=/usr/bin/perl /guest/commands.pl
IgnoreSIGPIPE=no
TasksMax=infinity
END
ln -s ../commands.service "$units/multi-user.target.wants/"

# Each process costs time here, so a boot starts only what the tests need.
printf '%s\n' '[Service]' ExecStart= 'ExecStart=udevadm trigger --action=add --subsystem-match=block --sysname-match=ubd*' \
	>"$units/systemd-udev-trigger.service.d/disks.conf"
for name in systemd-binfmt systemd-pstore systemd-random-seed systemd-journal-flush systemd-journal-catalog-update \
	systemd-hwdb-update systemd-update-done systemd-sysusers systemd-firstboot systemd-remount-fs systemd-udev-load-credentials \
	systemd-tmpfiles-setup-dev-early systemd-tmpfiles-setup-dev kmod-static-nodes modprobe@ ldconfig getty-static \
	e2scrub_reap lvm2-monitor blk-availability systemd-logind sshd-keygen; do
	ln -sf /dev/null "$units/$name.service"
done
for unit in getty.target timers.target proc-sys-fs-binfmt_misc.automount dev-hugepages.mount dev-mqueue.mount \
	sys-kernel-debug.mount sys-kernel-tracing.mount sys-kernel-config.mount sys-fs-fuse-connections.mount; do
	ln -sf /dev/null "$units/$unit"
done
for generator in usr/lib/systemd/system-generators/systemd-*; do
	[ "${generator##*/}" = systemd-fstab-generator ] || ln -s /dev/null "etc/systemd/system-generators/${generator##*/}"
done

cd /
mkfs.ext4 -q -E lazy_itable_init=0,lazy_journal_init=0 -d "$root" "$folder/disk" 4G
umount "$root"
rm -r "$folder/upper" "$folder/work" "$root"
