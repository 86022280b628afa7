#!/bin/sh
# Installs or upgrades Pairbeat from the unpacked tarball. Under the name "uninstall", it removes that installation.
# If it is interrupted, run it again.
set -eu
umask 022
PATH=/usr/sbin:/usr/bin:/sbin:/bin
here=$(cd "$(dirname "$0")" && pwd)
product=/usr/lib/pairbeat
record=$product/installed-files

refuse() { echo "pairbeat: $* Nothing was changed." >&2; exit 1; }
exists() { [ -e "$1" ] || [ -L "$1" ]; }
programs() { grep -v '^/etc/' "$here/files"; }

# Deletes the files named on standard input, and those of Pairbeat's folders that become empty.
delete() {
	while read -r file; do
		rm -f "$file" "$file.pairbeat-new"
		while file=${file%/*} && case $file in /usr/*/pairbeat* | /usr/*/heartbeat) rmdir "$file" 2>/dev/null ;; *) false ;; esac; do :; done
	done
}

check() {
	[ -f "$here/files" ] || refuse "Run this script in the unpacked tarball."
	while read -r file; do
		exists "$here/root$file" || refuse "$here/root$file is missing. Unpack the tarball again."
	done <"$here/files"
	output=$("$here/root$product/runtime/libexec/node" --version 2>&1) ||
		refuse "The included Node.js does not run here ($(echo "$output" | head -n 1)). It needs: @REQUIREMENTS@."
	for file in $(programs | grep -vxF -f "$1"); do
		! exists "$file" || refuse "$file belongs to another installation. Remove that one first."
	done
}

copy() {
	[ -d "${1%/*}" ] || mkdir -p "${1%/*}" || return
	if [ -L "$here/root$1" ]; then
		ln -sfn "$(readlink "$here/root$1")" "$1.pairbeat-new"
	elif [ -x "$here/root$1" ]; then
		install -m 755 "$here/root$1" "$1.pairbeat-new"
	else
		install -m 644 "$here/root$1" "$1.pairbeat-new"
	fi
}

# Agents start Pairbeat's commands during an upgrade. So all files are copied first, and then renamed, beginning with
# those that are new. Existing files in /etc are kept.
replace_files() {
	added='' replaced=''
	while read -r file; do
		if ! exists "$file"; then
			added="$added $file"
		elif [ "${file#/etc/}" = "$file" ]; then
			replaced="$replaced $file"
		fi
	done <"$here/files"
	for file in $added $replaced; do
		copy "$file" && continue
		printf '%s.pairbeat-new\n' $added $replaced | delete
		refuse "$file cannot be written. Correct the error above, and run this script again."
	done
	[ -f "$record" ] || touch /run/pairbeat.installing
	programs >>"$record"
	sync -f "$product"
	for file in $added $replaced; do mv -fT "$file.pairbeat-new" "$file"; done
	grep -vxF -f "$here/files" "$record" | delete
	programs >"$record.new"
	mv -f "$record.new" "$record"
	sync -f "$product"
}

case "${1:-}" in
'') ;;
-h | --help)
	echo "As root, ./install installs or upgrades Pairbeat in /usr, and $product/uninstall removes it. Neither has options."
	exit 0
	;;
*) refuse "This script takes no arguments." ;;
esac
[ "$(id -u)" -eq 0 ] || refuse "Run this script as root."
if dpkg-query -S "$product/package.json" >/dev/null 2>&1 || rpm -q pairbeat >/dev/null 2>&1; then
	refuse "Pairbeat is installed as a package. Use the package manager to upgrade or remove it."
fi

if [ "${0##*/}" = uninstall ]; then
	[ -f "$record" ] || refuse "Pairbeat was not installed from the tarball."
	[ ! -x "$product/setup" ] || "$product/setup" remove
	{ echo "$product/setup"; grep -vxF "$product/uninstall" "$record"; echo "$record"; echo "$product/uninstall"; } | delete
	[ ! -d /run/systemd/system ] || systemctl daemon-reload
	sync -f /usr/lib /etc/
	echo "pairbeat: removed. The files in /etc, /var/lib/heartbeat and the logs were kept."
else
	if [ -f "$record" ]; then check "$record"; else check /dev/null; fi
	replace_files
	mkdir -p /etc/ha.d/resource.d
	"$product/setup" configure
	sync -f /usr/lib /etc/
	echo "pairbeat: installed. To remove it, run: $product/uninstall"
fi
