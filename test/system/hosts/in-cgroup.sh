#!/bin/sh
# in-cgroup.sh CGROUP COMMAND...: runs a command in a control group.
echo $$ >"$1/cgroup.procs" || exit 125
shift
exec "$@"
