#!/usr/bin/env bash
# Unpacks the `crm_simulate` of another Debian release into a folder, with its dependencies, and prints the path of a script
# that runs it. Nothing is installed. The scheduler tests use it when PAIRBEAT_CRM_SIMULATE holds that path (docs/internals/scheduler-agreement.md).
#
#   scripts/other-crm-simulate.sh FOLDER [RELEASE]     RELEASE is a name such as trixie. The default is sid.
set -euo pipefail

folder=$(realpath -m "${1:?usage: $0 FOLDER [RELEASE]}")
release=${2:-sid}
mkdir -p "$folder"/{lists/partial,archives/partial,unpacked}
: > "$folder/status"

uri=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' 'Label: Debian' | sort -u | head -n 1)
if [ -z "$uri" ]; then
  echo 'No Debian archive is configured. Run apt-get update and try again.' >&2
  exit 1
fi
keyring=/usr/share/keyrings/debian-archive-keyring.gpg
echo "deb [signed-by=$keyring] $uri $release main" > "$folder/sources.list"

apt_options=(
  -o "Dir::Etc::sourcelist=$folder/sources.list" -o Dir::Etc::sourceparts=/nonexistent
  -o "Dir::State::lists=$folder/lists" -o "Dir::State::status=$folder/status"
  -o "Dir::Cache::archives=$folder/archives" -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache=
)
apt-get "${apt_options[@]}" -qq update >&2
apt-get "${apt_options[@]}" -qq -y --download-only --no-install-recommends install pacemaker-cli-utils >&2
for package in "$folder"/archives/*.deb; do dpkg-deb -x "$package" "$folder/unpacked"; done
rm -rf "$folder"/{lists,archives}

# Up to Debian 12, the C library is in /lib and most others are in /usr/lib.
libc=$(dirname "$(find "$folder/unpacked" -name 'libc.so.6' | head -n 1)")
libraries=$libc:$folder/unpacked/usr/lib/$(basename "$libc")
program=$folder/crm_simulate
cat > "$program" <<END
#!/bin/sh
export PCMK_schema_directory='$folder/unpacked/usr/share/pacemaker'
exec '$libc'/ld-linux-*.so.* --library-path '$libraries' '$folder/unpacked/usr/sbin/crm_simulate' "\$@"
END
chmod +x "$program"
"$program" --version >&2
echo "$program"
