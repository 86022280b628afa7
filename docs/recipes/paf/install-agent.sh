#!/bin/sh
# Installs the agent of Debian's resource-agents-paf without the package, which depends on Pacemaker and Corosync.
#   install-agent.sh [DIRECTORY]    the OCF root, by default /usr/lib/ocf
set -eu
ocf=${1:-/usr/lib/ocf}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# apt downloads as its own user, if that user exists and may write here.
chown _apt "$work" 2> /dev/null || true
(cd "$work" && apt-get download -qq resource-agents-paf)
dpkg-deb --extract "$work"/resource-agents-paf_*.deb "$work/files"
mkdir -p "$ocf"
cp -R "$work/files/usr/lib/ocf/." "$ocf"
