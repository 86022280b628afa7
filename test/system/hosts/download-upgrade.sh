#!/bin/sh
# download-upgrade.sh LAYERS FOLDER SUITE: makes FOLDER an apt repository with the packages that upgrade the image LAYERS to SUITE.
# It runs in mount and pid namespaces of its own.
set -eu
layers=$1 folder=$2 suite=$3
work=$folder/work root=$folder/work/root
mkdir -p "$work/upper" "$work/work" "$root"
mount -t overlay -o "lowerdir=$layers,upperdir=$work/upper,workdir=$work/work" overlay "$root"
rm -f "$root/etc/resolv.conf"
cp /etc/resolv.conf "$root/etc/"
sed -i "s/ [a-z]* main\$/ $suite main/" "$root/etc/apt/sources.list"
chroot "$root" apt-get update -qq
chroot "$root" apt-get dist-upgrade -qq -y --download-only --no-install-recommends
for file in "$root"/var/cache/apt/archives/*.deb; do
	# apt would decode the escaped colon of an epoch.
	name=$(basename "$file" | tr % _)
	cp "$file" "$folder/$name"
	dpkg-deb --field "$file"
	printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "$name" "$(stat -c %s "$file")" "$(sha256sum <"$file" | cut -d' ' -f1)"
done >"$folder/Packages"
umount "$root"
rm -r --one-file-system "$work"
