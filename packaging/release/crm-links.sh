#!/bin/sh
# crm-links update|remove: links crm, crm_mon and the related commands into /usr/bin, unless other software provides them.
# No package owns the links, so Pairbeat conflicts with neither Pacemaker nor Corosync.
set -eu
private=/usr/lib/pairbeat/bin

is_own_link() { [ -L "$1" ] && [ "$(readlink "$1")" = "$private/${1##*/}" ]; }

case "${1:-}" in
update) wanted=yes ;;
remove) wanted=no ;;
*)
	echo "usage: $0 update|remove" >&2
	exit 2
	;;
esac

for folder in /usr/sbin /usr/bin /usr/local/sbin /usr/local/bin; do
	for name in crm crm_mon; do
		[ ! -e "$folder/$name" ] || [ "$folder/$name" -ef "$private/$name" ] || wanted=no
	done
done

for program in "$private"/crm* "$private/cibadmin" "$private/attrd_updater" "$private/stonith_admin"; do
	link=/usr/bin/${program##*/}
	if [ "$wanted" = no ]; then
		! is_own_link "$link" || rm "$link"
	elif [ ! -e "$link" ] && [ ! -L "$link" ]; then
		ln -s "$program" "$link"
	fi
done
