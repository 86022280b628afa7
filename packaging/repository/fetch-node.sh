#!/bin/sh
# fetch-node.sh FOLDER [MIRROR]: unpacks the official Node.js of the file node-version into FOLDER/x64 and FOLDER/arm64.
set -eu
folder=${1:?Name a folder for the two builds of Node.js.}
version=$(cat "$(dirname "$0")/node-version")
source=${2:-https://nodejs.org/dist}/v$version
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

fetch() { curl --fail --silent --show-error --location --retry 3 --output "$work/$1" "$source/$1"; }

fetch SHASUMS256.txt
for arch in x64 arm64; do
	file=node-v$version-linux-$arch.tar.gz
	fetch "$file"
	(cd "$work" && grep -qxF "$(sha256sum "$file")" SHASUMS256.txt) || {
		echo "fetch-node.sh: $file does not match $source/SHASUMS256.txt, so nothing was unpacked." >&2
		exit 1
	}
done
for arch in x64 arm64; do
	mkdir -p "$folder/$arch"
	tar -xzf "$work/node-v$version-linux-$arch.tar.gz" -C "$folder/$arch" --strip-components=1 --no-same-owner
done
