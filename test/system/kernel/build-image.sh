#!/bin/bash
# build-image.sh LAYERS FOLDER NODE: turns the overlay LAYERS (folders separated by colons, the uppermost first) into the files
# `disk`, `vmlinux` and `initrd` in FOLDER, from which QEMU boots. It runs in a mount namespace of its own.
set -eu
layers=$1 folder=$2 node=$3
root=$folder/root tree=$folder/tree
mkdir -p "$root" "$folder/upper" "$folder/work" "$tree"/{bin,dev,root}
mount -t overlay -o "lowerdir=$layers,upperdir=$folder/upper,workdir=$folder/work" overlay "$root"

# A build from the Node.js project has a startup snapshot, and starts much faster in emulation than Debian's.
cp "$node" "$root/usr/bin/node.new"
if chroot "$root" /usr/bin/node.new -e 0 2>/dev/null; then mv "$root/usr/bin/node.new" "$root/usr/bin/node"; else rm "$root/usr/bin/node.new"; fi

# QEMU boots an unpacked kernel directly. zstd fails on the bytes that follow the packed kernel, after it has written all of it.
packed=$(LC_ALL=C grep -obUaP '\x28\xb5\x2f\xfd' "$root"/boot/vmlinuz-* | head -n 1 | cut -d: -f1)
tail -c "+$((packed + 1))" "$root"/boot/vmlinuz-* | zstd -dcq >"$folder/vmlinux" 2>/dev/null || [ -s "$folder/vmlinux" ]

# The initrd loads the drivers and mounts the disk. At the first boot it unpacks the archive on the third disk (payload.ts).
cp "$root/usr/bin/busybox" "$tree/bin/"
modules=$(chroot "$root" modprobe -S "$(ls "$root/usr/lib/modules")" --show-depends -a virtio_pci virtio_blk crc32c_generic ext4 virtio_net)
{
	echo '#!/bin/busybox sh'
	for module in $(awk '$1 == "insmod" && !/intel/ && !seen[$2]++ { print $2 }' <<<"$modules"); do
		name=$(basename "$module" .xz)
		xz -dc "$root$module" >"$tree/$name"
		echo "busybox insmod /$name"
	done
	echo 'busybox mount -t ext4 -o noatime /dev/vda /root && busybox mount -t devtmpfs dev /root/dev'
} | sed '1a busybox mount -t devtmpfs dev /dev' >"$tree/init"
cat >>"$tree/init" <<'END'
[ -e /root/guest/init ] || { busybox chroot /root /usr/bin/tar --keep-directory-symlink --no-overwrite-dir -xf /dev/vdc && busybox sync; }
exec busybox switch_root /root /bin/bash /guest/init
END
chmod +x "$tree/init"
(cd "$tree" && find . | cpio --quiet -o -H newc) >"$folder/initrd"

rm -rf "$root"/usr/share/{doc,man,locale} "$root"/var/lib/apt/lists "$root"/boot
: >"$root/etc/resolv.conf"
mke2fs -q -t ext4 -E lazy_itable_init=0 -d "$root" "$folder/disk" 2G
umount "$root"
rm -rf "$root" "$tree" "$folder/upper" "$folder/work"
