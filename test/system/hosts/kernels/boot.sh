#!/bin/bash
# boot.sh LIBRARIES FOLDER KERNEL ARGUMENT... number=N: pid 1 of the namespaces of one boot. It exits with 129 if the host reboots.
set -eu
libraries=$1 folder=$2
shift 2
last=${!#}
# Each system call switches between two processes, which is quicker on one processor.
taskset -pc $((${last#number=} % $(nproc))) $$ >/dev/null || true
rm -rf "$folder/uml"
# At a reboot the kernel runs its own argv[0], but keeps its network devices open. So that program only reports the reboot.
printf '#!/bin/sh\nexit 129\n' >"$folder/reboot"
chmod +x "$folder/reboot"
# The kernel needs a C library that is at least as new as Debian 13's.
mount --bind "$libraries" /usr/lib/x86_64-linux-gnu
(exec -a "$folder/reboot" "$@" "uml_dir=$folder/uml")
exit
