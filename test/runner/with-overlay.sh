#!/bin/sh
# with-overlay.sh FOLDER COMMAND...: runs the command with the unpacked packages in FOLDER laid over /usr, /etc and /var/lib.
# The caller provides a mount namespace. Written files are kept in memory and disappear with it.
set -e
unpacked=$1 memory=$1.memory
shift
mount --make-rprivate /
mkdir -p "$memory"
mount -t tmpfs overlay "$memory"
for place in usr etc var/lib; do
	[ -d "$unpacked/$place" ] || continue
	mkdir -p "$memory/$place/upper" "$memory/$place/work"
	mount -t overlay overlay -o "lowerdir=$unpacked/$place:/$place,upperdir=$memory/$place/upper,workdir=$memory/$place/work" "/$place"
done
# The packages have their units in /lib, which is a link to usr/lib on the machine.
if [ -d "$unpacked/lib" ]; then cp -a "$unpacked/lib/." /usr/lib/; fi
exec "$@"
