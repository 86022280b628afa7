# Starts crm_mon, cibadmin, crm_resource or crm_node. The script that is installed under such a name sources this file, with the
# installation's folder `dist` in $1, the command's name in $2, and its arguments after them.
#
# If a planner runs, query.pl lets it answer a read-only command line, which saves starting Node.js. A shell cannot connect to a socket,
# and Perl starts in a twentieth of Node's time. Everything else is passed to the full program.
pairbeat_dist=$1 pairbeat_name=$2
shift 2

may_ask_planner() {
  [ -S "${PAIRBEAT_RUN_DIR:-/run/heartbeat}/query.sock" ] && [ -x /usr/bin/perl ] && [ -z "${CIB_shadow:-}" ] || return 1
  # These variables would load other code into Perl, or change how it reads and writes.
  [ -z "${PERL5OPT+set}${PERLIO+set}${PERL_UNICODE+set}" ] || return 1
  # The planner must not be kept busy with arbitrary files. The exception is how stock agents read the status:
  # CIB_file=<(cibadmin -Q) crm_mon -1
  case $pairbeat_name:${CIB_file:-} in
    "$pairbeat_name":) ;;
    crm_mon:/dev/stdin | crm_mon:/dev/fd/*) [ -n "${OCF_RESOURCE_INSTANCE:-}" ] && [ -p "$CIB_file" ] ;;
    *) return 1 ;;
  esac
}

# Without PERL_BADLANG, Perl warns of a locale that is not installed.
if may_ask_planner; then PERL_BADLANG=0 exec /usr/bin/perl -f "$pairbeat_dist/commands/query.pl" "$pairbeat_dist" "$pairbeat_name" "$@"; fi
exec ${PAIRBEAT_NODE:+"$PAIRBEAT_NODE"} "$pairbeat_dist/bin/$pairbeat_name.js" "$@"
