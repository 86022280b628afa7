/**
 * The files that `pairbeat ra new` writes: a working OCF resource agent, and a script that runs its conformance test.
 * The agent is plain shell without a library, so it runs under any cluster manager and starts quickly. As written, it
 * manages a `sleep` process.
 */

export const isAgentName = (name: string): boolean => /^[A-Za-z][A-Za-z0-9_-]{0,63}$/.test(name);

export const agentTemplate = (name: string): string => `#!/bin/sh
# ${name}: a resource agent. Try it with "pairbeat ra test ./${name}".
# Exit codes: 0 success or running, 7 not running, 1 failed, 3 unimplemented, 5 not installed, 6 not configured.

program=\${OCF_RESKEY_program-/bin/sleep 1000000}   # it must stay in the foreground
set -f                                             # do not expand a * in its arguments
pidfile=\${HA_RSCTMP:-/run/resource-agents}/${name}-\${OCF_RESOURCE_INSTANCE:-default}.pid

refuse() { echo "ocf-exit-reason:$2" >&2; exit "$1"; }
# Process IDs are reused, so also check that the process has our instance name in its environment.
running() {
  pid=$(cat "$pidfile" 2>/dev/null) && grep -qz "^OCF_RESOURCE_INSTANCE=$OCF_RESOURCE_INSTANCE$" "/proc/$pid/environ" 2>/dev/null
}

case "$1" in
start)
  running && exit 0
  $program </dev/null >/dev/null 2>&1 &
  echo $! >"$pidfile" || refuse 1 "$pidfile cannot be written"
  sleep 0.1; running || refuse 1 "$program ended at once" ;;
stop)
  running && kill "$pid"
  while running; do sleep 0.1; done
  rm -f "$pidfile" ;;
monitor | status) running || exit 7 ;;
validate-all) command -v \${program%% *} >/dev/null || refuse 5 "\${program%% *} is not installed" ;;
meta-data) cat <<'END' ;;
<?xml version="1.0"?>
<!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
<resource-agent name="${name}" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">Describe the service and its requirements here.</longdesc>
  <shortdesc lang="en">${name}</shortdesc>
  <parameters>
    <parameter name="program">
      <longdesc lang="en">The program, with its arguments.</longdesc><shortdesc lang="en">Program</shortdesc>
      <content type="string" default="/bin/sleep 1000000"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="20s"/><action name="stop" timeout="20s"/><action name="monitor" timeout="20s" interval="10s"/>
    <action name="validate-all" timeout="5s"/><action name="meta-data" timeout="5s"/>
  </actions>
</resource-agent>
END
*) exit 3 ;;
esac
`;

export const testTemplate = (name: string): string => `#!/bin/sh
# Checks that ${name} follows the OCF API. Pass parameters as arguments: program="/bin/sleep 5000".
exec pairbeat ra test "$(dirname "$0")/${name}" "$@"
`;
