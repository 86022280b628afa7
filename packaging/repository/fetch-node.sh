#!/bin/sh
# fetch-node.sh FOLDER [MIRROR]: unpacks the official Node.js of the file node-version into FOLDER/x64 and FOLDER/arm64.
set -eu
folder=${1:?Name a folder for the two builds of Node.js.}
version=$(cat "$(dirname "$0")/node-version")
checksums=$(dirname "$0")/node-checksums
source=${2:-https://nodejs.org/dist}/v$version
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

fetch() { curl --fail --silent --show-error --location --retry 3 --output "$work/$1" "$source/$1"; }

# The checksums are stored here, because whoever could change an archive on the server could also change its list.
for arch in x64 arm64; do
	file=node-v$version-linux-$arch.tar.gz
	fetch "$file"
	grep -qxF "$(cd "$work" && sha256sum "$file")" "$checksums" || {
		echo "fetch-node.sh: $file does not match $checksums, so nothing was unpacked." >&2
		exit 1
	}
done
for arch in x64 arm64; do
	mkdir -p "$folder/$arch"
	tar -xzf "$work/node-v$version-linux-$arch.tar.gz" -C "$folder/$arch" --strip-components=1 --no-same-owner
done
